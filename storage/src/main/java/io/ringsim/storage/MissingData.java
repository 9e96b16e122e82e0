package io.ringsim.storage;

import io.ringsim.ring.Partitioner;
import io.ringsim.storage.disk.Disk;
import io.ringsim.storage.disk.Inventory;
import io.ringsim.storage.engine.TableDirectories;
import io.ringsim.storage.table.TableStore;
import java.io.IOException;
import java.util.SortedMap;
import java.util.TreeMap;

/** Compares a node's disk with its {@link Inventory}. */
public final class MissingData {
    /** The way in which a path has lost data. */
    public enum Loss {
        MISSING("is missing"),
        OLDER_COPY("is an older copy");

        private final String description;

        Loss(String description) {
            this.description = description;
        }

        /** Returns the words that follow the path in a message. */
        public String description() {
            return description;
        }
    }

    private MissingData() {}

    /** Returns the paths that have lost data. Changes nothing and does not lock the disk, so the node may be running. */
    public static SortedMap<String, Loss> find(Disk disk, Partitioner partitioner) throws IOException {
        var problems = new TreeMap<String, Loss>();
        for (var entry : Inventory.read(disk).entrySet()) {
            var path = entry.getKey();
            boolean isMissing = isTable(path) ? disk.list(path).isEmpty() : !disk.exists(path);
            if (isMissing) {
                problems.put(path, Loss.MISSING);
            } else if (isTable(path) && TableStore.isOlder(disk, path, partitioner, entry.getValue())) {
                problems.put(path, Loss.OLDER_COPY);
            }
        }
        if (hasLostRecord(disk)) {
            problems.clear();
            problems.put(NodeRecordFile.NAME, Loss.MISSING);
            return problems;
        }
        if (problems.isEmpty()) {
            return problems;
        }

        // A running node may have freed a segment or dropped a table during the comparison. Read the inventory again,
        // and the schema, so that such paths are not reported.
        problems.keySet().retainAll(Inventory.read(disk).keySet());
        var schema = new NodeRecordFile(disk, partitioner).read().metadata().schema();
        if (schema.isPresent()) {
            // The store opens a table without its directory as incomplete everywhere.
            problems.entrySet()
                    .removeIf(problem -> isTable(problem.getKey())
                            && (problem.getValue() == Loss.MISSING
                                    || schema.get().isObsolete(TableDirectories.parse(problem.getKey()))));
        }
        return problems;
    }

    /** Accepts all losses. Keeps only the tables whose directories are missing in the inventory, if the store will mark them as incomplete. */
    public static void accept(Disk disk, Partitioner partitioner) throws IOException {
        var vanished = new TreeMap<String, Long>();
        for (var entry : Inventory.read(disk).entrySet()) {
            if (isTable(entry.getKey()) && disk.list(entry.getKey()).isEmpty()) {
                vanished.put(entry.getKey(), entry.getValue());
            }
        }
        if (vanished.isEmpty()
                || new NodeRecordFile(disk, partitioner)
                        .read()
                        .metadata()
                        .schema()
                        .isEmpty()) {
            Inventory.delete(disk);
        } else {
            Inventory.write(disk, vanished);
        }
    }

    /** A node saves its record before it stores any row, and deletes the record only after the inventory. */
    private static boolean hasLostRecord(Disk disk) throws IOException {
        return Inventory.read(disk).keySet().stream().anyMatch(MissingData::isTable)
                && !disk.exists(NodeRecordFile.NAME);
    }

    private static boolean isTable(String path) {
        return path.startsWith(TableDirectories.ROOT + "/");
    }
}
