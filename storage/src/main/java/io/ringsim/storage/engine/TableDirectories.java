package io.ringsim.storage.engine;

import io.ringsim.data.TableId;
import io.ringsim.storage.disk.Disk;
import io.ringsim.storage.table.TableStore;
import java.io.IOException;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The directories of the tables. Each incarnation has its own, which is deleted after a drop or truncation.
 *
 * <p>A dropped or truncated incarnation rejects all requests at once. When its running writes have finished, it gets a
 * manifest without SSTables whose flushed position is the end of the log, so replay skips its mutations. Its files are
 * deleted when streams and compactions release them, and its directory last, or at the next startup.
 */
public final class TableDirectories {
    private static final Logger LOG = LoggerFactory.getLogger(TableDirectories.class);

    /** The directory of the live tables, relative to the root of the disk. */
    public static final String ROOT = "data";

    /** Matches {@link TableId#uniqueName}: {@code TABLE@CREATED.TRUNCATIONS}, optionally with {@code -TAG} in hexadecimal. */
    private static final Pattern UNIQUE_NAME =
            Pattern.compile("(\\S+)@([0-9]{1,9})\\.([0-9]{1,9})(?:-([0-7]?[0-9a-f]{1,7}))?");

    private TableDirectories() {}

    /** Returns the directory of a table, relative to the root of the disk. */
    public static String pathOf(TableId table) {
        return ROOT + "/" + table.keyspace() + "/" + table.uniqueName();
    }

    /**
     * Deletes the directories that a crash or a running stream left behind after a drop or truncation. The caller must
     * hold the disk lock. Failures are logged.
     */
    public static void deleteObsolete(Disk disk, Predicate<TableId> isObsolete) {
        try {
            for (var keyspace : subdirectories(disk, ROOT)) {
                for (var name : subdirectories(disk, ROOT + "/" + keyspace)) {
                    if (isObsolete.test(parse(keyspace, name))) {
                        delete(disk, ROOT + "/" + keyspace + "/" + name);
                    }
                }
            }
        } catch (IOException failure) {
            LOG.warn("could not delete the files of a dropped table until the next startup: {}", failure.getMessage());
        }
    }

    /** Returns the table and incarnation of a directory, given its path from the root of the disk. */
    public static TableId parse(String path) {
        var names = path.split("/", 3);
        return parse(names[1], names[names.length - 1]);
    }

    /** Returns the table and incarnation that the name of a table's directory identifies. */
    public static TableId parse(String keyspace, String name) {
        var parts = UNIQUE_NAME.matcher(name);
        if (!parts.matches()) {
            return new TableId(keyspace, name);
        }
        var incarnation = new TableId.Incarnation(
                Integer.parseInt(parts.group(2)),
                Integer.parseInt(parts.group(3)),
                parts.group(4) == null ? 0 : Integer.parseInt(parts.group(4), 16));
        return new TableId(keyspace, parts.group(1), incarnation);
    }

    /** Deletes the directory of a dropped table, unless readers or streams still use it. Returns true if it is gone. */
    static boolean deleteIfUnused(Disk disk, TableId table) {
        try {
            boolean isUnused = hasOnlyManifests(disk, pathOf(table));
            if (isUnused) {
                delete(disk, pathOf(table));
            }
            return isUnused;
        } catch (IOException failure) {
            LOG.warn("could not delete the directory {}, will retry later: {}", pathOf(table), failure.getMessage());
            return false;
        }
    }

    private static boolean hasOnlyManifests(Disk disk, String directory) throws IOException {
        for (var name : disk.list(directory)) {
            boolean isDirectory = name.endsWith("/");
            boolean hasNoData =
                    isDirectory ? hasOnlyManifests(disk, child(directory, name)) : TableStore.isManifest(name);
            if (!hasNoData) {
                return false;
            }
        }
        return true;
    }

    /** Deletes a directory and all its content. */
    public static void delete(Disk disk, String directory) throws IOException {
        for (var name : disk.list(directory)) {
            if (name.endsWith("/")) {
                delete(disk, child(directory, name));
            } else {
                disk.delete(directory + "/" + name);
            }
        }
        if (disk.exists(directory)) {
            disk.syncDirectory(directory);
        }
        disk.delete(directory);
    }

    private static String child(String directory, String listedName) {
        return directory + "/" + listedName.substring(0, listedName.length() - 1);
    }

    /** Returns the sorted names of the directories in a directory. */
    public static List<String> subdirectories(Disk disk, String directory) throws IOException {
        return disk.list(directory).stream()
                .filter(name -> name.endsWith("/"))
                .map(name -> name.substring(0, name.length() - 1))
                .filter(name -> !name.isBlank())
                .toList();
    }
}
