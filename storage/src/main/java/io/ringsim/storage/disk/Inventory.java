package io.ringsim.storage.disk;

import io.ringsim.data.Bytes;
import io.ringsim.runtime.disk.DiskPath;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The file that lists where a node keeps acknowledged data: its commit log segments, and the directories of its tables. A
 * deleted segment or directory leaves no other trace, so a host compares the disk with this list before it starts the node.
 *
 * <p>A path is added to the list only after it is durable, and is deleted from the disk only after it has been removed
 * from the list. A crash therefore never makes a listed path appear missing. A host {@linkplain #create creates} the file.
 * If the file does not exist when a store opens, the store keeps no list. Thread-safe.
 */
public final class Inventory {
    /**
     * The name of the file in the node's directory. Each line has a version, which never decreases, and a path. Since
     * format 3, a first line has the checksum of the others.
     */
    public static final String NAME = "inventory";

    /** The instance for a disk without an inventory file. It ignores all changes. */
    private static final Inventory NONE = new Inventory(/* disk= */ null, new TreeMap<>());

    private static final Pattern LINE = Pattern.compile("(\\d{1,18}) (.+)");
    private static final String CHECKSUM = "crc=";
    private static final String REMEDY = "check that no other file of the node is missing, and delete it";
    private static final int MAX_BYTES = 16 << 20;

    private final @Nullable Disk disk;
    /** The version of each path: the number of a segment, or the version of a table's manifest. */
    private SortedMap<String, Long> versions;
    /** Whether the file has the {@link #versions}. False after a write that failed or did not fit on the disk. */
    private boolean isWritten = true;

    private Inventory(@Nullable Disk disk, SortedMap<String, Long> versions) {
        this.disk = disk;
        this.versions = versions;
    }

    /** Creates an empty list, unless the node has one. */
    public static void create(Disk disk) throws IOException {
        if (!disk.exists(NAME)) {
            write(disk, new TreeMap<>());
        }
    }

    /** Deletes the list, before the data is deleted on purpose or after its loss was accepted. */
    public static void delete(Disk disk) throws IOException {
        disk.delete(NAME);
        disk.syncDirectory(DiskPath.ROOT);
    }

    /** Opens the list for the store that has locked the disk. */
    public static Inventory open(Disk disk) throws IOException {
        return disk.exists(NAME) ? new Inventory(disk, read(disk)) : NONE;
    }

    /** Returns the listed paths, each with the version that it has reached. Empty if the node has no list. */
    public static SortedMap<String, Long> read(Disk disk) throws IOException {
        var versions = new TreeMap<String, Long>();
        if (disk.exists(NAME)) {
            var text = new String(
                    WholeFiles.read(disk, NAME, /* minBytes= */ 0, MAX_BYTES, REMEDY), StandardCharsets.UTF_8);
            if (text.startsWith(CHECKSUM) && !text.equals(withChecksum(text.substring(text.indexOf('\n') + 1)))) {
                throw new CorruptFileException(NAME, 0, "checksum mismatch", REMEDY);
            }
            var line = LINE.matcher(text);
            while (line.find()) {
                versions.put(line.group(2), Long.parseLong(line.group(1)));
            }
        }
        return versions;
    }

    private static String withChecksum(String lines) {
        return CHECKSUM + HexFormat.of().toHexDigits(Bytes.utf8(lines).crc32c()) + "\n" + lines;
    }

    /** Replaces the entries below a directory. Blocks until a change is durable. */
    public synchronized void replace(String directory, Map<String, Long> entries) throws IOException {
        // The paths in the directory end before the character that follows '/'.
        if (disk == null
                || (isWritten
                        && versions.subMap(directory + "/", directory + "0").equals(entries))) {
            return;
        }
        var newVersions = new TreeMap<>(versions);
        newVersions.keySet().removeIf(path -> path.startsWith(directory + "/"));
        newVersions.putAll(entries);
        if (!isWritten || !newVersions.equals(versions)) {
            isWritten = false; // in case the write throws
            isWritten = write(disk, newVersions);
            versions = newVersions;
        }
    }

    /**
     * Replaces the file and returns true. If the disk is full, deletes the file instead and returns false, because the
     * commit log must be able to free a segment on a full disk.
     */
    public static boolean write(Disk disk, SortedMap<String, Long> versions) throws IOException {
        var text = new StringBuilder();
        versions.forEach(
                (path, version) -> text.append(version).append(' ').append(path).append('\n'));
        try {
            WholeFiles.replace(disk, NAME, withChecksum(text.toString()).getBytes(StandardCharsets.UTF_8));
            return true;
        } catch (NoSpaceLeftException full) {
            delete(disk);
            return false;
        }
    }
}
