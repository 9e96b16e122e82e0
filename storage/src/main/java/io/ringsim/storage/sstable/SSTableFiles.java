package io.ringsim.storage.sstable;

import io.ringsim.storage.disk.Disk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/**
 * Operations on a directory of SSTables. An SSTable is complete exactly when its TOC file exists: the TOC is renamed
 * into place last, and deleted first.
 */
public final class SSTableFiles {
    private static final int MAX_TEXT_BYTES = 1024;

    private SSTableFiles() {}

    static String path(String directory, SSTableId id, Component component) {
        return join(directory, id.fileName(component));
    }

    static String join(String directory, String name) {
        return directory.isEmpty() ? name : directory + "/" + name;
    }

    /** Returns the IDs of the complete SSTables in a directory, sorted. */
    public static List<SSTableId> list(Disk disk, String directory) throws IOException {
        return completeIds(disk.list(directory));
    }

    /** Returns the IDs of the complete SSTables in a directory listing, sorted. */
    public static List<SSTableId> completeIds(List<String> names) {
        var complete = new ArrayList<SSTableId>();
        for (var name : names) {
            var file = SSTableId.parse(name);
            if (file.isPresent() && file.get().isCurrent(Component.TOC)) {
                complete.add(file.get().id());
            }
        }
        complete.sort(null);
        return complete;
    }

    /**
     * Deletes the files of unfinished and partly deleted SSTables. Must not run while an SSTable is being written in
     * the directory.
     *
     * @return the names of the deleted files
     */
    public static List<String> cleanTemporary(Disk disk, String directory) throws IOException {
        var complete = list(disk, directory);
        var deleted = new ArrayList<String>();
        for (var name : disk.list(directory)) {
            boolean isIncomplete = SSTableId.parse(name)
                    .filter(file -> file.version().equals(Header.VERSION) && !complete.contains(file.id()))
                    .isPresent();
            if (isIncomplete || SSTableId.isTemporary(name)) {
                disk.delete(join(directory, name));
                deleted.add(name);
            }
        }
        if (!deleted.isEmpty()) {
            disk.syncDirectory(directory);
        }
        return deleted;
    }

    /**
     * Deletes all files of an SSTable. If a crash interrupts the deletion, the next start deletes the rest.
     */
    public static void delete(Disk disk, String directory, SSTableId id, Collection<Component> components)
            throws IOException {
        disk.delete(path(directory, id, Component.TOC));
        disk.syncDirectory(directory);
        for (var component : components) {
            disk.delete(path(directory, id, component));
        }
    }

    /** Links the files of an SSTable under another id, the TOC last. Does not fsync the directory. */
    public static void link(Disk disk, String from, SSTableId id, String to, SSTableId newId) throws IOException {
        for (var component : Component.values()) {
            if (disk.exists(path(from, id, component))) {
                disk.link(path(from, id, component), path(to, newId, component));
            }
        }
    }

    /** Returns the content of a TOC file: one component name per line. */
    static ByteBuffer formatToc(Collection<Component> components) {
        var text = new StringBuilder();
        components.forEach(component -> text.append(component.suffix()).append('\n'));
        return ByteBuffer.wrap(text.toString().getBytes(StandardCharsets.US_ASCII));
    }

    /** Checks that the TOC file lists exactly the expected components. */
    static void checkToc(Disk disk, String path, Collection<Component> expected) throws IOException {
        var expectedText = StandardCharsets.US_ASCII.decode(formatToc(expected)).toString();
        if (!readText(disk, path).equals(expectedText)) {
            throw Header.corrupt(path, 0, "the TOC does not match the components listed in the statistics");
        }
    }

    static String readText(Disk disk, String path) throws IOException {
        try (var file = disk.openRead(path)) {
            if (file.size() > MAX_TEXT_BYTES) {
                throw Header.corrupt(path, MAX_TEXT_BYTES, "the file is too large: " + file.size() + " bytes");
            }
            var text = ByteBuffer.allocate((int) file.size());
            file.readFully(text, 0);
            return StandardCharsets.ISO_8859_1.decode(text.flip()).toString();
        }
    }
}
