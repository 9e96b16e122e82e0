package io.ringsim.storage.sstable;

import static java.util.Objects.requireNonNull;

import io.ringsim.data.Key;
import io.ringsim.data.UnfilteredRows;
import io.ringsim.storage.disk.CorruptFileException;
import io.ringsim.storage.disk.Disk;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.zip.CRC32;
import java.util.zip.CRC32C;
import java.util.zip.Checksum;
import org.jspecify.annotations.Nullable;

/**
 * Verifies an entire SSTable. Checks every checksum, that the components belong together, that keys and rows are in
 * order, and that the index, column indexes, Bloom filter and statistics match the data.
 */
public final class SSTableVerifier {
    private static final int READ_BYTES = 1 << 20;

    private final Disk disk;
    private final String directory;
    private final SSTableId id;
    private final BooleanSupplier isCancelled;
    private final List<CorruptFileException> problems = new ArrayList<>();
    private @Nullable Key lastIndexedKey;

    private SSTableVerifier(Disk disk, String directory, SSTableId id, BooleanSupplier isCancelled) {
        this.isCancelled = isCancelled;
        this.disk = disk;
        this.directory = directory;
        this.id = id;
    }

    /**
     * Verifies an SSTable and returns its problems, or an empty list if it is intact.
     *
     * @throws IOException if a read fails for a reason other than corruption
     */
    public static List<CorruptFileException> verify(Disk disk, String directory, SSTableId id) throws IOException {
        var verifier = new SSTableVerifier(disk, directory, id, () -> false);
        verifier.runCheck(verifier::verifyAll);
        return List.copyOf(verifier.problems);
    }

    /**
     * Verifies each file of an SSTable against its checksum, like {@link #verify}, but decodes no row.
     *
     * @param isCancelled checked before each read; if it returns true, the method throws an {@link IOException}
     */
    public static List<CorruptFileException> verifyChecksums(
            Disk disk, String directory, SSTableId id, BooleanSupplier isCancelled) throws IOException {
        var verifier = new SSTableVerifier(disk, directory, id, isCancelled);
        verifier.runCheck(verifier::verifyComponents);
        return List.copyOf(verifier.problems);
    }

    /** A check that throws at the first problem. */
    private interface Check {
        void run() throws IOException;
    }

    /** Runs a check, and records the corruption that it finds. */
    @SuppressWarnings("PMD.PreserveStackTrace") // rethrows the unwrapped IOException
    private void runCheck(Check check) throws IOException {
        try {
            check.run();
        } catch (CorruptFileException corrupt) {
            problems.add(corrupt);
        } catch (NoSuchFileException missing) {
            problems.add(Header.corrupt(missing.getFile(), 0, "the file is missing", missing));
        } catch (UncheckedIOException wrapped) {
            if (!(wrapped.getCause() instanceof CorruptFileException corrupt)) {
                throw wrapped.getCause();
            }
            problems.add(corrupt);
        }
    }

    /** Verifies each file by itself and, if all are intact, their content. Corrupt statistics end the verification. */
    private void verifyAll() throws IOException {
        var stored = verifyComponents();
        if (problems.isEmpty()) {
            try (var files = OpenFiles.open(disk, directory, id, stored)) {
                verifyContent(files);
            }
        }
    }

    private Statistics verifyComponents() throws IOException {
        var stored = Statistics.read(disk, path(Component.STATISTICS));
        for (var component : stored.allComponents()) {
            runCheck(() -> verifyComponent(component, stored));
        }
        return stored;
    }

    private void verifyComponent(Component component, Statistics stored) throws IOException {
        var path = path(component);
        switch (component) {
            case DATA ->
                verifyChecksum(path, new CRC32(), stored.part(component).orElseThrow());
            case INDEX ->
                verifyChecksum(path, new CRC32C(), stored.part(component).orElseThrow());
            case SUMMARY, FILTER, COMPRESSION_INFO ->
                SmallFile.read(disk, path, component, stored.part(component).orElseThrow());
            case DIGEST -> {
                var data = stored.part(Component.DATA).orElseThrow(() -> Header.corrupt(path, 0, "there is no data"));
                long digest = Integer.toUnsignedLong(data.checksum());
                if (!SSTableFiles.readText(disk, path).equals(Long.toString(digest))) {
                    throw Header.corrupt(path, 0, "the digest does not match that of the data, " + digest);
                }
            }
            case TOC -> SSTableFiles.checkToc(disk, path, stored.allComponents());
            case STATISTICS -> {}
        }
    }

    private void verifyChecksum(String path, Checksum checksum, Statistics.Part expected) throws IOException {
        try (var file = disk.openRead(path)) {
            long size = file.size();
            if (size != expected.size()) {
                throw Header.corrupt(
                        path,
                        Math.min(size, expected.size()),
                        "the file has " + size + " bytes, but the statistics record " + expected.size());
            }
            var buffer = ByteBuffer.allocate((int) Math.min(READ_BYTES, size));
            for (long offset = 0; offset < size; ) {
                if (isCancelled.getAsBoolean()) {
                    throw new IOException(path + ": the verification was cancelled");
                }
                buffer.clear().limit((int) Math.min(buffer.capacity(), size - offset));
                file.readFully(buffer, offset);
                offset += buffer.position();
                checksum.update(buffer.flip());
            }
            if ((int) checksum.getValue() != expected.checksum()) {
                throw Header.corrupt(path, 0, "the checksum of the whole file does not match");
            }
        }
    }

    /** Reads the index and the data side by side, and recomputes the statistics. */
    private void verifyContent(OpenFiles files) throws IOException {
        var stored = files.statistics();
        var table = stored.table();
        var scanner = new PartitionScanner(
                files.data(), table, stored.partitioner(), List.of(files.wholeSection(stored.partitioner())));
        var content = new ContentStatistics(table.comparator());
        long end = files.index().forEach(new ReadBuffers(), (key, entry) -> {
            verifyRows(files, readIndexedPartition(files, scanner, key, entry), entry, content);
            lastIndexedKey = key;
        });

        if (scanner.hasNext()) {
            throw indexCorrupt(files, "the index has fewer partitions than the data");
        }
        if (end != files.index().size()) {
            throw Header.corrupt(path(Component.INDEX), end, "unexpected bytes after the last index block");
        }
        verifyStatistics(stored, content, requireNonNull(lastIndexedKey));
    }

    /** Returns the scanner's next partition, after checking that the index entry and the Bloom filter agree with it. */
    private UnfilteredRows readIndexedPartition(OpenFiles files, PartitionScanner scanner, Key key, IndexEntry entry)
            throws CorruptFileException {
        if (!scanner.hasNext() || scanner.position() != entry.position()) {
            throw indexCorrupt(
                    files,
                    "key " + key + " is at position " + entry.position() + " in the index, but at " + scanner.position()
                            + " in the data");
        }
        var partition = scanner.next();
        if (!partition.key().equals(key)) {
            throw indexCorrupt(files, "the index has key " + key + " where the data has " + partition.key());
        }
        if (files.filter().isPresent() && !files.filter().get().mayContain(key)) {
            throw Header.corrupt(path(Component.FILTER), Header.BYTES, "the Bloom filter does not contain key " + key);
        }
        return partition;
    }

    /** Checks the rows of a partition against its column index, and adds them to the statistics. */
    private void verifyRows(OpenFiles files, UnfilteredRows partition, IndexEntry entry, ContentStatistics content)
            throws CorruptFileException {
        content.addPartition(partition.deletion());
        content.addStatic(partition.staticRowData());
        var blocks = new BlockCheck(files.statistics().table().comparator(), entry.columns());
        while (partition.hasNext()) {
            var item = partition.nextData();
            content.add(item);
            blocks.add(item);
        }
        var problem = blocks.finish();
        if (problem.isPresent()) {
            throw indexCorrupt(files, "the column index of key " + partition.key() + ": " + problem.get());
        }
    }

    private CorruptFileException indexCorrupt(OpenFiles files, String problem) {
        return Header.corrupt(files.index().path(), Header.BYTES, problem);
    }

    private void verifyStatistics(Statistics stored, ContentStatistics counted, Key last) throws CorruptFileException {
        var recorded = stored.content();
        var actual = counted.finish(recorded.dataLength(), recorded.dataFileSize(), recorded.origin());
        boolean isExact = actual.rows() == recorded.rows()
                && actual.cells() == recorded.cells()
                && actual.tombstones() == recorded.tombstones()
                && actual.minTimestamp() == recorded.minTimestamp()
                && actual.maxTimestamp() == recorded.maxTimestamp()
                && actual.minLocalDeletionTime() == recorded.minLocalDeletionTime()
                && actual.maxLocalDeletionTime() == recorded.maxLocalDeletionTime();
        boolean isWithinBounds = recorded.estimated()
                && actual.minTimestamp() >= recorded.minTimestamp()
                && actual.maxTimestamp() <= recorded.maxTimestamp()
                && actual.minLocalDeletionTime() >= recorded.minLocalDeletionTime()
                && actual.maxLocalDeletionTime() <= recorded.maxLocalDeletionTime();
        boolean keysMatch = last.equals(stored.last()) && actual.partitions() == recorded.partitions();
        boolean contentMatches = isExact || isWithinBounds;
        if (!keysMatch || !contentMatches) {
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
