package io.ringsim.streaming;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.Behavior;
import io.ringsim.data.Bytes;
import io.ringsim.data.Cell;
import io.ringsim.data.Key;
import io.ringsim.data.Partition;
import io.ringsim.data.PartitionQuery;
import io.ringsim.data.Row;
import io.ringsim.data.TableId;
import io.ringsim.data.TableMetadata;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Partitioner;
import io.ringsim.runtime.Randomness;
import io.ringsim.spi.LocalStore;
import io.ringsim.spi.Tracing;
import io.ringsim.storage.Coverage;
import io.ringsim.storage.Storage;
import io.ringsim.storage.disk.CorruptFileException;
import io.ringsim.storage.disk.SimulatedDisk;
import io.ringsim.storage.engine.EngineSettings;
import io.ringsim.storage.engine.StorageEngine;
import io.ringsim.storage.engine.TableDirectories;
import io.ringsim.storage.sstable.SSTableId;
import io.ringsim.storage.sstable.SSTableOrigin;
import io.ringsim.storage.sstable.SSTableWriter;
import io.ringsim.storage.table.TableQuarantinedException;
import io.ringsim.storage.table.TableStore;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/** Simulated disks with real rows. Each node starts with its own rows, the same number in every table. */
final class RowDisks implements RandomStreams.Disks {
    private static final int SSTABLES = 3;
    private static final Bytes ROW = Bytes.utf8("row");
    private static final Bytes COLUMN = Bytes.utf8("value");

    private final List<TableId> tables;
    private final EngineSettings settings;
    private final int keysPerTable;
    private final int valueBytes;
    private final SortedMap<NodeId, SimulatedDisk> disks = new TreeMap<>();
    private final SortedMap<NodeId, StorageEngine> engines = new TreeMap<>();
    /** The tables of nodes that have only a subset of the schema. */
    final SortedMap<NodeId, List<TableId>> schema = new TreeMap<>();

    /** The nodes on which a delete has failed, so that only a restart cleans up. */
    private final Set<NodeId> refused = new TreeSet<>();

    RowDisks(List<TableId> tables, EngineSettings settings, int keysPerTable, int valueBytes) {
        this.tables = tables;
        this.settings = settings;
        this.keysPerTable = keysPerTable;
        this.valueBytes = valueBytes;
    }

    /** Returns the node's store. The node's first disk is populated with its initial rows. */
    Behavior<LocalStore.Command> store(NodeId node) {
        boolean isNew = !disks.containsKey(node);
        var disk = disks.computeIfAbsent(node, any -> SimulatedDisk.empty());
        return Storage.create(new Storage.Setup(
                disk,
                disk::takeCost,
                Partitioner.MURMUR3,
                schema.getOrDefault(node, tables).stream()
                        .map(TableMetadata::standard)
                        .toList(),
                settings,
                SSTableWriter.Options.DEFAULT,
                any -> "",
                engine -> {
                    engines.put(node, engine);
                    if (isNew) {
                        load(node, engine);
                    }
                }));
    }

    private void load(NodeId node, StorageEngine engine) {
        try {
            for (var table : engine.tables().all()) {
                for (int i = 0; i < SSTABLES; i++) {
                    load(node, table, i);
                }
            }
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    private void load(NodeId node, TableStore table, int first) throws IOException {
        var keys = keys(node);
        try (var writer = table.newIngestWriter(1 + keysPerTable / SSTABLES)) {
            for (int i = first; i < keys.size(); i += SSTABLES) {
                writer.append(row(table.table().id(), keys.get(i)).read(table.table()));
            }
            table.ingest(List.of(writer.finish(SSTableOrigin.NONE)));
        }
    }

    /** Returns the node's initial rows, in order. */
    private List<Key> keys(NodeId node) {
        var keys = new TreeSet<Key>();
        for (int i = 0; i < keysPerTable; i++) {
            keys.add(Key.of(Partitioner.MURMUR3, Bytes.utf8(node + " " + i)));
        }
        return List.copyOf(keys);
    }

    /** Returns incompressible bytes. */
    private Partition row(TableId table, Key key) {
        var value = new byte[valueBytes];
        Randomness.of(1).fork(table + " " + key.bytes().toUtf8()).nextBytes(value);
        return Partition.of(key, Row.of(ROW, Cell.live(COLUMN, 1, Bytes.wrap(value))));
    }

    SimulatedDisk disk(NodeId node) {
        return Objects.requireNonNull(disks.get(node));
    }

    StorageEngine engine(NodeId node) {
        return Objects.requireNonNull(engines.get(node));
    }

    @Override
    public String injectFault(NodeId node, Randomness random) {
        var faults = disk(node).faults();
        refused.add(node);
        return switch (random.nextInt(6)) {
            case 0 -> {
                faults.setReadOnly(random.withProbability(0.5));
                yield "read-only " + node;
            }
            case 1 -> {
                faults.noSpaceFrom(disk(node).operations() + random.nextInt(300));
                yield "disk full " + node;
            }
            case 2 -> {
                faults.clearNoSpace();
                yield "space again " + node;
            }
            case 3 -> {
                double factor = random.pick(List.of(1.0, 100.0, 1e4));
                faults.slowDown(factor);
                yield "disk of " + node + " slow by " + factor;
            }
            case 4 -> {
                faults.setFailingForces(random.withProbability(0.5));
                yield "failing forces " + node;
            }
            default -> "rot of " + rot(node, random);
        };
    }

    private String rot(NodeId node, Randomness random) {
        try {
            var table = random.pick(tables);
            var directory = TableDirectories.pathOf(table);
            var files = disk(node).list(directory).stream()
                    .filter(name -> SSTableId.ofData(name).isPresent())
                    .toList();
            if (files.isEmpty()) {
                return "nothing";
            }
            var path = directory + "/" + random.pick(files);
            try (var file = disk(node).openRead(path)) {
                disk(node).flip(path, random.nextLong(file.size()), random.nextInt(Byte.SIZE));
            }
            return node + ":" + path;
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    /** Returns the path of an SSTable's data file. */
    String firstData(NodeId node, TableId table) throws IOException {
        var directory = TableDirectories.pathOf(table);
        return directory
                + "/"
                + disk(node).list(directory).stream()
                        .filter(name -> SSTableId.ofData(name).isPresent())
                        .sorted()
                        .findFirst()
                        .orElseThrow();
    }

    @Override
    public void crashed(NodeId node, Randomness random) {
        disks.put(
                node,
                random.withProbability(0.5)
                        ? disk(node).crash(random)
                        : disk(node).restart());
    }

    @Override
    public void repair(NodeId node) {
        var faults = disk(node).faults();
        faults.setReadOnly(false);
        faults.clearNoSpace();
        faults.setFailingForces(false);
        faults.slowDown(1);
    }

    /** Returns true if the node's disk never had a fault. */
    boolean isWell(NodeId node) {
        return !refused.contains(node);
    }

    /**
     * Counts how many of one node's initial rows in the ranges are intact on another node. The count is unknown for a
     * corrupt table.
     */
    record Rows(long expected, long found, boolean known) {}

    Rows rows(NodeId from, NodeId at, TableId table, Coverage ranges) {
        var keys =
                keys(from).stream().filter(key -> ranges.contains(key.token())).toList();
        int found = 0;
        try {
            for (var key : keys) {
                var read = engine(at).read(PartitionQuery.all(table, key), Tracing.NONE);
                if (!read.isEmpty()) {
                    assertThat(read).isEqualTo(row(table, key));
                    found++;
                }
            }
            return new Rows(keys.size(), found, true);
        } catch (CorruptFileException | TableQuarantinedException corrupt) {
            return new Rows(keys.size(), found, false);
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    /** Returns the files in a node's table directory that belong to no live SSTable. */
    List<String> leftovers(NodeId node, TableId table) {
        try {
            var names = disk(node).list(TableDirectories.pathOf(table));
            var left = new ArrayList<>(
                    names.stream().filter(name -> name.endsWith(".tmp")).toList());
            var data = names.stream()
                    .filter(name -> SSTableId.ofData(name).isPresent())
                    .toList();
            if (data.size() != engine(node).table(table).sstableCount()) {
                left.addAll(data);
            }
            return left;
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }
}
