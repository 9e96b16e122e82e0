package io.ringsim.bench.storage;

import io.ringsim.bench.harness.BenchFolder;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.rocksdb.BlockBasedTableConfig;
import org.rocksdb.BloomFilter;
import org.rocksdb.CompressionType;
import org.rocksdb.FlushOptions;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteOptions;

/**
 * RocksDB as a baseline, configured with LZ4 block compression, a Bloom filter of 10 bits per key, concurrent memtable
 * writes, its default block cache, memory-mapped reads and no compaction.
 */
final class RocksDbBaseline implements AutoCloseable {
    private final BenchFolder folder = BenchFolder.create("rocksdb");
    /** The native resources, in the reverse order of their creation. */
    private final List<AutoCloseable> resources = new ArrayList<>();

    private final WriteOptions writeOptions;
    private final RocksDB rocks;

    private RocksDbBaseline(int blockBytes, long memtableBytes, boolean sync) {
        try {
            RocksDB.loadLibrary();
            var bloom = closeLater(new BloomFilter(10));
            var options = closeLater(new Options())
                    .setCreateIfMissing(true)
                    .setCompressionType(CompressionType.LZ4_COMPRESSION)
                    .setWriteBufferSize(memtableBytes)
                    .setMaxWriteBufferNumber(2)
                    .setAllowConcurrentMemtableWrite(true)
                    .setEnablePipelinedWrite(true)
                    .setDisableAutoCompactions(true)
                    .setLevel0SlowdownWritesTrigger(1_000)
                    .setLevel0StopWritesTrigger(1_000)
                    .setAllowMmapReads(true)
                    .setTableFormatConfig(
                            new BlockBasedTableConfig().setBlockSize(blockBytes).setFilterPolicy(bloom));
            writeOptions = closeLater(new WriteOptions()).setSync(sync);
            rocks = closeLater(RocksDB.open(options, folder.path().toString()));
        } catch (RocksDBException e) {
            throw new IllegalStateException(e);
        }
    }

    /**
     * Opens an empty database.
     *
     * @param memtableBytes the memtable size that triggers a flush; up to twice as much may be in memory
     * @param sync whether a put waits for fsync, rather than only for the write to the operating system
     */
    static RocksDbBaseline open(int blockBytes, long memtableBytes, boolean sync) {
        return new RocksDbBaseline(blockBytes, memtableBytes, sync);
    }

    private <T extends AutoCloseable> T closeLater(T resource) {
        resources.add(0, resource);
        return resource;
    }

    void put(SampleRows rows, int index) throws IOException {
        try {
            rocks.put(writeOptions, rows.key(index), rows.value(index));
        } catch (RocksDBException e) {
            throw new IOException(e);
        }
    }

    void flush() {
        try (var options = new FlushOptions().setWaitForFlush(true)) {
            rocks.flush(options);
        } catch (RocksDBException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Reads a row, and returns the length of its value. */
    int get(SampleRows rows, int index) throws IOException {
        try {
            var value = rocks.get(rows.key(index));
            return value == null ? 0 : value.length;
        } catch (RocksDBException e) {
            throw new IOException(e);
        }
    }

    @Override
    public void close() {
        for (var resource : resources) {
            closeUnchecked(resource);
        }
        folder.close();
    }

    private static void closeUnchecked(AutoCloseable resource) {
        try {
            resource.close();
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }
}
