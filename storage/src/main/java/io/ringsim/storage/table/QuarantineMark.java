package io.ringsim.storage.table;

import io.ringsim.storage.disk.CorruptFileException;
import io.ringsim.storage.disk.Disk;
import io.ringsim.storage.disk.WholeFiles;
import io.ringsim.storage.sstable.SSTableFiles;
import io.ringsim.storage.sstable.SSTableId;
import io.ringsim.storage.sstable.SSTableVerifier;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/**
 * The marker file {@value #NAME} in the directory of a quarantined table, which preserves the quarantine across
 * restarts. It names the corrupt file. At startup, that file's SSTable is verified, or all SSTables if the file is not
 * an SSTable component. The quarantine ends if the verification finds no corruption, because the operator has restored
 * or removed the corrupt files.
 */
record QuarantineMark(Disk disk, String directory) {
    private static final String NAME = "quarantined";
    private static final int MAX_BYTES = 4 << 10;

    private String path() {
        return directory + "/" + NAME;
    }

    /** Writes and fsyncs the marker, unless it already exists. */
    void write(CorruptFileException cause) throws IOException {
        if (disk.exists(path())) {
            return;
        }
        WholeFiles.write(
                disk, path(), (cause.path() + "\n" + cause.getMessage() + "\n").getBytes(StandardCharsets.UTF_8));
        disk.syncDirectory(directory);
    }

    void remove() throws IOException {
        if (disk.exists(path())) {
            disk.delete(path());
            disk.syncDirectory(directory);
        }
    }

    /** Verifies the suspect SSTables and returns the first corruption. Removes the marker if there is none. */
    Optional<CorruptFileException> verifyAndRemoveIfRepaired() throws IOException {
        if (!disk.exists(path())) {
            return Optional.empty();
        }
        for (var suspect : suspects()) {
            var problems = SSTableVerifier.verify(disk, directory, suspect);
            if (!problems.isEmpty()) {
                return Optional.of(problems.get(0));
            }
        }
        remove();
        return Optional.empty();
    }

    private List<SSTableId> suspects() throws IOException {
        var sstables = SSTableFiles.list(disk, directory);
        var corruptId = read().lines().findFirst().flatMap(QuarantineMark::sstableOf);
        if (corruptId.isEmpty()) {
            return sstables;
        }
        return sstables.stream().filter(corruptId.get()::equals).toList();
    }

    /** Returns the SSTable of a corrupt file, or empty if the file is no SSTable component. */
    static Optional<SSTableId> sstableOf(String path) {
        return SSTableId.ofFile(path.substring(path.lastIndexOf('/') + 1));
    }

    private String read() throws IOException {
        try (var file = disk.openRead(path())) {
            var bytes = ByteBuffer.allocate((int) Math.min(MAX_BYTES, file.size()));
            file.readFully(bytes, 0);
            return StandardCharsets.UTF_8.decode(bytes.flip()).toString();
        }
    }
}
