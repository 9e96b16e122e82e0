package io.ringsim.storage.sstable;

import io.ringsim.data.Key;
import io.ringsim.storage.disk.CorruptFileException;
import io.ringsim.storage.disk.Disk;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.CRC32;
import java.util.zip.CRC32C;
import java.util.zip.Checksum;

/**
 * Verifies an entire SSTable. Checks every checksum, that the components belong together, that keys and rows are in
 * order, and that the index, column indexes, Bloom filter and statistics match the data.
 */
public final class SSTableVerifier {
    private static final int READ_BYTES = 1 << 20;

    /**
     * A corruption that the verifier found.
     *
     * @param corrupt the exception with the file, the offset, the problem and the remedy
     */
    public record Problem(CorruptFileException corrupt) {}

    private final Disk disk;
    private final String directory;
    private final SSTableId id;
    private final List<Problem> problems = new ArrayList<>();

    private SSTableVerifier(Disk disk, String directory, SSTableId id) {
        this.disk = disk;
        this.directory = directory;
        this.id = id;
    }

    /**
     * Verifies an SSTable and returns its problems, or an empty list if it is intact.
     *
     * @throws IOException if a read fails for a reason other than corruption
     */
    public static List<Problem> verify(Disk disk, String directory, SSTableId id) throws IOException {
        var verifier = new SSTableVerifier(disk, directory, id);
        verifier.verify();
        return List.copyOf(verifier.problems);
    }

    /** A check that throws at the first problem. */
    private interface Check {
        void run() throws IOException;
    }

    @SuppressWarnings("PMD.PreserveStackTrace") // rethrows the unwrapped IOException
    private boolean check(Check check) throws IOException {
        try {
            check.run();
            return true;
        } catch (CorruptFileException corrupt) {
            problems.add(new Problem(corrupt));
        } catch (UncheckedIOException failed) {
            if (!(failed.getCause() instanceof CorruptFileException corrupt)) {
                throw failed.getCause();
            }
            problems.add(new Problem(corrupt));
        }
        return false;
    }

    private void verify() throws IOException {
        var statistics = new ArrayList<Statistics>(1);
        if (!check(() -> statistics.add(readStatistics()))) {
            return;
        }
        var stored = statistics.get(0);
        for (var component : stored.allComponents()) {
            check(() -> verify(component, stored));
        }
        if (problems.isEmpty()) {
            check(() -> {
                try (var files = OpenFiles.open(disk, directory, id, stored)) {
                    verify(files);
                }
            });
        }
    }

    private Statistics readStatistics() throws IOException {
        var path = path(Component.STATISTICS);
        try {
            return Statistics.read(disk, path);
        } catch (NoSuchFileException missing) {
            throw Header.corrupt(path, 0, "the file is missing", missing);
        }
    }

    private void verify(Component component, Statistics stored) throws IOException {
        var path = path(component);
        if (!disk.exists(path)) {
            throw Header.corrupt(path, 0, "the file is missing");
        }
        switch (component) {
            case DATA -> verifyWhole(path, new CRC32(), stored.part(component).orElseThrow());
            case INDEX -> verifyWhole(path, new CRC32C(), stored.part(component).orElseThrow());
            case SUMMARY, FILTER, COMPRESSION_INFO -> {
                var part = stored.part(component).orElseThrow();
                var file = SmallFile.read(disk, path, component);
                if (file.check() != part.check() || file.size() != part.size()) {
                    throw Header.corrupt(path, 0, "the file is intact, but belongs to another SSTable");
                }
            }
            case DIGEST -> {
                long digest = stored.part(Component.DATA).orElseThrow().check() & 0xFFFF_FFFFL;
                if (!SSTableFiles.readText(disk, path).equals(Long.toString(digest))) {
                    throw Header.corrupt(path, 0, "the digest does not match that of the data, " + digest);
                }
            }
            case TOC -> SSTableFiles.checkContents(disk, path, stored.allComponents());
            case STATISTICS -> {}
        }
    }

    private void verifyWhole(String path, Checksum check, Statistics.Part expected) throws IOException {
        try (var file = disk.openRead(path)) {
            long size = file.size();
            if (size != expected.size()) {
                throw Header.corrupt(
                        path,
                        Math.min(size, expected.size()),
                        "the file has " + size + " bytes, but the statistics record " + expected.size());
            }
            var buffer = ByteBuffer.allocate((int) Math.min(READ_BYTES, size));
            for (long at = 0; at < size; ) {
                buffer.clear().limit((int) Math.min(buffer.capacity(), size - at));
                file.readFully(buffer, at);
                at += buffer.position();
                check.update(buffer.flip());
            }
            if ((int) check.getValue() != expected.check()) {
                throw Header.corrupt(path, 0, "the checksum of the whole file does not match");
            }
        }
    }

    private void verify(OpenFiles files) throws IOException {
        var stored = files.statistics();
        var table = stored.table();
        var data = files.data();
        var scanner =
                new PartitionScanner(data, table, stored.partitioner(), List.of(files.whole(stored.partitioner())));
        var content = new ContentStatistics(table.comparator());
        var lastKey = new ArrayList<Key>(1);
        long end = files.index().forEach(new ReadBuffers(), (key, entry) -> {
            if (!scanner.hasNext() || scanner.position() != entry.position()) {
                throw indexCorrupt(
                        files,
                        "key " + key + " is at position " + entry.position() + " in the index, but at "
                                + scanner.position() + " in the data");
            }
            var partition = scanner.next();
            if (!partition.key().equals(key)) {
                throw indexCorrupt(files, "the index has key " + key + " where the data has " + partition.key());
            }
            if (files.filter().isPresent() && !files.filter().get().mayContain(key)) {
                throw Header.corrupt(
                        path(Component.FILTER), Header.BYTES, "the Bloom filter does not contain key " + key);
            }
            content.addPartition(partition.deletion());
            content.addStatic(partition.staticRowData());
            var blocks = new BlockCheck(table.comparator(), entry.columns());
            while (partition.hasNext()) {
                var item = partition.nextData();
                content.add(item);
                blocks.add(item);
            }
            blocks.finish().ifPresent(problem -> {
                throw new UncheckedIOException(indexCorrupt(files, "the column index of key " + key + ": " + problem));
            });
            if (lastKey.isEmpty()) {
                lastKey.add(key);
            } else {
                lastKey.set(0, key);
            }
        });
        if (scanner.hasNext()) {
            throw indexCorrupt(files, "the index has fewer partitions than the data");
        }
        if (end != files.index().size()) {
            throw Header.corrupt(path(Component.INDEX), end, "unexpected bytes after the last index block");
        }
        verify(stored, content, lastKey.get(0));
    }

    private CorruptFileException indexCorrupt(OpenFiles files, String problem) {
        return Header.corrupt(files.index().path(), Header.BYTES, problem);
    }

    private void verify(Statistics stored, ContentStatistics counted, Key last) throws CorruptFileException {
        var recorded = stored.content();
        var actual = counted.finish(recorded.dataLength(), recorded.dataFileSize(), recorded.origin());
        boolean same = actual.rows() == recorded.rows()
                && actual.cells() == recorded.cells()
                && actual.tombstones() == recorded.tombstones()
                && actual.minTimestamp() == recorded.minTimestamp()
                && actual.maxTimestamp() == recorded.maxTimestamp()
                && actual.minLocalDeletionTime() == recorded.minLocalDeletionTime()
                && actual.maxLocalDeletionTime() == recorded.maxLocalDeletionTime();
        boolean within = recorded.estimated()
                && actual.minTimestamp() >= recorded.minTimestamp()
                && actual.maxTimestamp() <= recorded.maxTimestamp()
                && actual.minLocalDeletionTime() >= recorded.minLocalDeletionTime()
                && actual.maxLocalDeletionTime() <= recorded.maxLocalDeletionTime();
        if (!last.equals(stored.last()) || actual.partitions() != recorded.partitions() || !(same || within)) {
            throw Header.corrupt(
                    path(Component.STATISTICS),
                    Header.BYTES,
                    "the statistics do not match the data: " + recorded + " instead of " + actual);
        }
    }

    private String path(Component component) {
        return SSTableFiles.path(directory, id, component);
    }
}
