package io.ringsim.storage.sstable;

import io.ringsim.data.Key;
import io.ringsim.data.TableMetadata;
import io.ringsim.data.TableOptions.Compression;
import io.ringsim.data.UnfilteredRows;
import io.ringsim.probe.Assertion;
import io.ringsim.ring.Partitioner;
import io.ringsim.ring.Token.BigIntegerToken;
import io.ringsim.ring.Token.BytesToken;
import io.ringsim.ring.Token.LongToken;
import io.ringsim.storage.disk.Disk;
import io.ringsim.storage.disk.WriteBehind;
import java.io.Closeable;
import java.io.IOException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes one SSTable. Append partitions in key order, then call {@link #finish}. Until then the files have temporary
 * names, and closing the writer deletes them. Not thread-safe.
 */
public final class SSTableWriter implements Closeable {
    /**
     * The options of a writer.
     *
     * @param portable whether the files must be byte-identical on every machine; if false, a faster native compression
     *     library may be used
     * @param dataBuffer the bytes that are buffered before a write to the data file
     * @param indexBuffer the bytes that are buffered before a write to the index file
     */
    public record Options(WriteBehind writeBehind, boolean portable, int dataBuffer, int indexBuffer) {
        private static final int DEFAULT_DATA_BUFFER = 1 << 20;

        public static final Options DEFAULT = new Options(WriteBehind.NONE, /* portable= */ true);

        /** Creates options with the default buffer sizes. */
        public Options(WriteBehind writeBehind, boolean portable) {
            this(writeBehind, portable, DEFAULT_DATA_BUFFER, IndexWriter.DEFAULT_BUFFER);
        }

        public Options withBuffers(int data, int index) {
            return new Options(writeBehind, portable, data, index);
        }
    }

    private static final Logger LOG = LoggerFactory.getLogger(SSTableWriter.class);

    private final SSTableId id;
    private final TableMetadata table;
    private final ChunkWriter data;
    private final Optional<BloomFilter> filter;
    private final ContentStatistics statistics;
    private final NewComponents components;
    private final int indexBuffer;
    private @Nullable IndexWriter index;
    private @Nullable Key first;
    private @Nullable Key last;
    /** Set during each write, so that it stays set if the write throws and leaves a partial partition. */
    private boolean broken;

    private boolean closed;

    private SSTableWriter(
            Disk disk, String directory, SSTableId id, TableMetadata table, long expectedPartitions, Options options)
            throws IOException {
        this.id = id;
        this.table = table;
        this.components = new NewComponents(disk, directory, id, table, options.writeBehind());
        this.statistics = new ContentStatistics(table.comparator());
        var header = new DataHeader(
                loadableCompression(table, options), table.options().chunkLength());
        double falsePositiveTarget = table.options().bloomFilterChance();
        this.filter = falsePositiveTarget < 1
                ? Optional.of(BloomFilter.withCapacity(expectedPartitions, falsePositiveTarget))
                : Optional.empty();
        this.data = new ChunkWriter(components.create(Component.DATA), header, options);
        this.indexBuffer = options.indexBuffer();
    }

    /**
     * Creates a writer for a new SSTable.
     *
     * @param expectedPartitions the estimated number of partitions, which sizes the Bloom filter
     */
    public static SSTableWriter create(
            Disk disk, String directory, SSTableId id, TableMetadata table, long expectedPartitions, Options options)
            throws IOException {
        return new SSTableWriter(disk, directory, id, table, expectedPartitions, options);
    }

    /**
     * Appends a partition. Returns false, and writes nothing, if the partition is empty.
     *
     * @throws IllegalStateException if the key or a row is out of order
     */
    public boolean append(UnfilteredRows partition) throws IOException {
        var key = partition.key();
        checkAppendable(key);
        broken = true;
        boolean written = write(key, partition);
        broken = false;
        return written;
    }

    /**
     * Copies the scanner's current partition without decoding it. None of its rows may have been read.
     *
     * @param source the statistics of the source SSTable, which must contain no tombstones or expiring cells
     * @return false, without writing, if the partition is wide enough to need a column index
     */
    public boolean appendVerbatim(Key key, PartitionScanner scanner, SSTableStats source) throws IOException {
        checkAppendable(key);
        long start = data.position();
        broken = true;
        int rows = scanner.copy(data, table.options().columnIndexSize());
        broken = false;
        if (rows < 0) {
            return false;
        }
        statistics.addVerbatim(rows, source);
        addToIndex(key, start, Optional.empty());
        return true;
    }

    private void checkAppendable(Key key) {
        if (broken || closed) {
            throw new IllegalStateException(
                    "SSTable " + id + " accepts no more partitions: the writer is closed, or an earlier append failed");
        }
        if (last != null) {
            Assertion.SSTABLES_ARE_SORTED.require(last.compareTo(key) < 0, "%s is out of order after %s", key, last);
        }
    }

    private boolean write(Key key, UnfilteredRows partition) throws IOException {
        long start = data.position();
        var partitionWriter = new PartitionWriter(data, table, statistics, partition);
        while (partition.hasNext()) {
            partitionWriter.add(partition.nextData());
        }
        if (!partitionWriter.finish()) {
            return false;
        }
        addToIndex(key, start, partitionWriter.columns());
        return true;
    }

    private void addToIndex(Key key, long start, Optional<ColumnIndex> columns) throws IOException {
        getOrCreateIndex(key).add(key, start, data.position() - start, columns);
        filter.ifPresent(bits -> bits.add(key));
        if (first == null) {
            first = key;
        }
        last = key;
    }

    private IndexWriter getOrCreateIndex(Key key) throws IOException {
        if (index == null) {
            index = new IndexWriter(components.create(Component.INDEX), partitionerOf(key), indexBuffer);
        }
        return index;
    }

    private static Partitioner partitionerOf(Key key) {
        var token = key.token();
        if (token instanceof LongToken) {
            return Partitioner.MURMUR3;
        } else if (token instanceof BigIntegerToken) {
            return Partitioner.RANDOM;
        }
        return token instanceof BytesToken ? Partitioner.BYTE_ORDERED : Partitioner.ORDER_PRESERVING;
    }

    /** Returns the number of partitions written so far. */
    public long partitions() {
        return statistics.partitions();
    }

    /** Returns the uncompressed size of the data written so far, in bytes. */
    public long position() {
        return data.position();
    }

    /**
     * Completes and fsyncs the SSTable, which is durable when this method returns. An earlier crash leaves only
     * incomplete files, which the next start deletes.
     *
     * @throws IllegalStateException if no partition was written
     */
    public SSTableReader finish(SSTableOrigin origin) throws IOException {
        boolean isUnusable = broken || closed;
        if (isUnusable || first == null || last == null || index == null) {
            throw new IllegalStateException("SSTable " + id
                    + " cannot be finished: the writer is empty, closed or has failed; close it instead");
        }
        broken = true;
        long dataSize = data.finish();
        index.finish();
        var reader = components.complete(new NewComponents.Content(
                first,
                last,
                statistics.finish(data.position(), dataSize, origin),
                data.digest(),
                index,
                filter,
                data.isCompressed() ? Optional.of(data.serializeChunkTable()) : Optional.empty()));
        closed = true;
        LOG.debug("wrote SSTable {} of {}: {} bytes, write calls: {}", id, table.id(), dataSize, data.writes());
        return reader;
    }

    /** Aborts the SSTable and deletes its files. Does nothing after a successful {@link #finish}. */
    @Override
    public void close() throws IOException {
        if (closed) {
            return;
        }
        closed = true;
        data.abandon();
        components.delete();
    }

    /**
     * Returns the table's compression, or none if its library cannot be loaded. Another node may have accepted such a
     * schema, and flushes and the commit log replay must still succeed here.
     */
    private static Compression loadableCompression(TableMetadata table, Options options) {
        try {
            Compressor.of(table.options().compression(), options.portable());
            return table.options().compression();
        } catch (IOException failure) {
            LOG.warn("writing an uncompressed SSTable of {}: {}", table.id(), failure.getMessage());
            return Compression.NONE;
        }
    }
}
