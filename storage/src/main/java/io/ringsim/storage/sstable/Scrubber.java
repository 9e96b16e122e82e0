package io.ringsim.storage.sstable;

import io.ringsim.data.Key;
import io.ringsim.data.TableMetadata;
import io.ringsim.data.TableOptions.Compression;
import io.ringsim.probe.Assertion;
import io.ringsim.ring.Partitioner;
import io.ringsim.ring.Token;
import io.ringsim.ring.TokenRange;
import io.ringsim.storage.disk.CorruptFileException;
import io.ringsim.storage.disk.Disk;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Copies the readable partitions of a corrupt SSTable, like Cassandra's {@code SortedTableScrubber}. Any component may be
 * corrupt, truncated or missing. Not thread-safe.
 *
 * <p>The index gives the key and position of each partition, so a corrupt chunk costs only the partitions in it. Without
 * its index block, the data is read in sequence, and a corrupt chunk costs the rest of that block. Without the summary or
 * the statistics, the whole file counts as one such block.
 */
public final class Scrubber implements Closeable {
    /** Sizes the Bloom filter of the copy if the statistics are lost. */
    private static final int ASSUMED_PARTITION_BYTES = 64;

    private interface Read<T> {
        T run() throws IOException;
    }

    private final Disk disk;
    private final Function<Component, String> paths;
    private final TableMetadata table;
    private final Partitioner partitioner;
    private final Optional<Statistics> statistics;
    private final Optional<Summary> summary;
    private final Optional<DataFile> data;
    private final Optional<DataCursor> cursor;
    private final LostTokens lost;

    /** @throws CorruptFileException if the SSTable belongs to another table, whose partitions must not be copied */
    public Scrubber(Disk disk, String directory, SSTableId id, TableMetadata table, Partitioner partitioner)
            throws IOException {
        this.disk = disk;
        this.paths = component -> SSTableFiles.path(directory, id, component);
        this.table = table;
        this.partitioner = partitioner;
        this.lost = new LostTokens(partitioner.minimum());
        this.statistics = ifReadable(() -> Statistics.read(disk, paths.apply(Component.STATISTICS)));
        if (statistics.isPresent()) {
            statistics.get().check(table, partitioner, paths.apply(Component.STATISTICS));
        }
        this.summary = statistics.isEmpty() ? Optional.empty() : ifReadable(() -> readSummary(statistics.get()));
        this.data = ifReadable(this::openData);
        this.cursor = data.map(file -> new DataCursor(file, new ReadBuffers()));
    }

    /** Returns empty if a file is corrupt or missing. Any other failure may be temporary, and must not cost data. */
    @SuppressWarnings("PMD.PreserveStackTrace") // rethrows the unwrapped IOException
    private static <T> Optional<T> ifReadable(Read<T> read) throws IOException {
        try {
            return Optional.of(read.run());
        } catch (CorruptFileException | NoSuchFileException unreadable) {
            return Optional.empty();
        } catch (UncheckedIOException wrapped) {
            if (wrapped.getCause() instanceof CorruptFileException) {
                return Optional.empty();
            }
            throw wrapped.getCause();
        }
    }

    private ByteBuffer readBody(Component component) throws IOException {
        return SmallFile.read(disk, paths.apply(component), component, SmallFile.LIMIT)
                .body();
    }

    private Summary readSummary(Statistics stored) throws IOException {
        long indexSize = stored.part(Component.INDEX).orElseThrow().size();
        return Summary.read(
                readBody(Component.SUMMARY),
                partitioner,
                indexSize,
                stored.content().partitions(),
                paths.apply(Component.SUMMARY));
    }

    /** Opens the data file. If its header is corrupt, assumes that the table's options have not changed. */
    private DataFile openData() throws IOException {
        var path = paths.apply(Component.DATA);
        var header = ifReadable(() -> DataFile.readHeader(disk, path))
                .orElseGet(() -> new DataHeader(
                        table.options().compression(), table.options().chunkLength()));
        boolean hasComputedOffsets =
                header.compression() == Compression.NONE && !disk.exists(paths.apply(Component.COMPRESSION_INFO));
        var chunks = hasComputedOffsets
                ? ChunkTable.uncompressed(uncompressedLength(header), header.chunkLength(), path)
                : ChunkTable.read(readBody(Component.COMPRESSION_INFO), header.chunkLength(), path);
        return new DataFile(FileView.of(disk.openRead(path)), header.compression(), chunks);
    }

    private long uncompressedLength(DataHeader header) throws IOException {
        try (var file = disk.openRead(paths.apply(Component.DATA))) {
            long stored = Math.max(0, file.size() - DataHeader.BYTES);
            long chunks = 1 + (stored - 1) / (header.chunkLength() + ChunkTable.CHECK_BYTES);
            return statistics
                    .map(known -> known.content().dataLength())
                    .orElse(stored - chunks * ChunkTable.CHECK_BYTES);
        }
    }

    private long dataLength() {
        return statistics
                .map(known -> known.content().dataLength())
                .or(() -> data.map(file -> file.table().dataLength()))
                .orElse(0L);
    }

    public long expectedPartitions() {
        return statistics.map(known -> known.content().partitions()).orElse(dataLength() / ASSUMED_PARTITION_BYTES);
    }

    /** Appends every readable partition to the writer. Returns ranges that have the tokens of all others. */
    public List<TokenRange> copyTo(SSTableWriter writer) throws IOException {
        copyAll(writer);
        var ranges = lost.ranges();
        boolean isAccounted = !ranges.isEmpty() || statistics.isEmpty() || writer.partitions() == expectedPartitions();
        Assertion.SALVAGE_ACCOUNTS_FOR_PARTITIONS.require(
                isAccounted, "%s kept only %s", table.id(), writer.partitions());
        return ranges;
    }

    private void copyAll(SSTableWriter writer) throws IOException {
        var lastToken = statistics.map(known -> known.last().token()).orElse(partitioner.minimum());
        if (summary.isEmpty()) {
            // An SSTable is never empty, so a length of 0 means that the data is gone.
            copyInSequence(0, Math.max(1, dataLength()), lastToken, writer);
            return;
        }
        var blocks = summary.get();
        var indexFile = ifReadable(() -> FileView.of(disk.openRead(paths.apply(Component.INDEX))));
        try (var index = indexFile
                .map(file -> new IndexFile(file, blocks, partitioner, expectedPartitions(), dataLength()))
                .orElse(null)) {
            for (int block = 0; block < blocks.size(); block++) {
                boolean isLast = block + 1 == blocks.size();
                var keys = readKeys(index, block);
                if (keys.isPresent()) {
                    copyIndexed(keys.get(), writer);
                } else {
                    lost.skipTo(blocks.key(block).token());
                    copyInSequence(
                            blocks.position(block),
                            isLast ? dataLength() : blocks.position(block + 1),
                            isLast ? lastToken : blocks.key(block + 1).token(),
                            writer);
                }
            }
        }
    }

    private static Optional<SortedMap<Long, Key>> readKeys(@Nullable IndexFile index, int block) throws IOException {
        return index == null ? Optional.empty() : ifReadable(() -> index.keysByPosition(block));
    }

    private void copyIndexed(SortedMap<Long, Key> keysByPosition, SSTableWriter writer) throws IOException {
        for (var entry : keysByPosition.entrySet()) {
            var key = entry.getValue();
            if (verify(entry.getKey()).filter(found -> found.key().equals(key)).isPresent()) {
                copy(entry.getKey(), writer);
            } else {
                lost.addKey(key.token());
            }
        }
    }

    /** Copies the partitions between two positions. An unreadable one hides the start of the next, so the rest is lost. */
    private void copyInSequence(long from, long to, Token lastToken, SSTableWriter writer) throws IOException {
        for (long position = from; position < to; ) {
            var found = verify(position);
            if (found.isEmpty()) {
                lost.addUpTo(lastToken);
                return;
            }
            copy(position, writer);
            position = found.get().end();
        }
    }

    private record Verified(Key key, long end) {}

    /** Reads the whole partition at a position, because a writer cannot take back a part of one. */
    private Optional<Verified> verify(long position) throws IOException {
        return data.isEmpty()
                ? Optional.empty()
                : ifReadable(() -> {
                    var scanner = scannerAt(position);
                    var partition = scanner.next();
                    while (partition.hasNext()) {
                        partition.nextData();
                    }
                    long end = scanner.endOfPartition();
                    // The cells of a large row are read lazily, so their chunks are not verified yet.
                    var chunks = cursor.orElseThrow();
                    for (chunks.seek(position); chunks.position() < end; ) {
                        chunks.skip(chunks.limitToChunkEnd(end - chunks.position()));
                    }
                    return new Verified(partition.key(), end);
                });
    }

    private void copy(long position, SSTableWriter writer) throws IOException {
        var partition = scannerAt(position).next();
        writer.append(partition);
        lost.addIntactKey(partition.key().token());
    }

    private PartitionScanner scannerAt(long position) {
        var everything = new TokenRange(partitioner.minimum(), partitioner.minimum());
        var section = new SSTableSection(everything, position, position + 1, /* partitions= */ 1);
        return new PartitionScanner(data.orElseThrow(), cursor.orElseThrow(), table, partitioner, List.of(section));
    }

    @Override
    public void close() throws IOException {
        if (data.isPresent()) {
            data.get().close();
        }
    }
}
