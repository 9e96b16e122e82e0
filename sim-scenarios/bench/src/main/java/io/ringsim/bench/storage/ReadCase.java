package io.ringsim.bench.storage;

import io.ringsim.bench.harness.Alternation;
import io.ringsim.data.TableOptions.Compression;
import io.ringsim.spi.Tracing;
import io.ringsim.storage.engine.EngineSettings;
import io.ringsim.storage.engine.SyncMode;
import io.ringsim.storage.table.MemtableLimits;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.SplittableRandom;

/**
 * Measures single-threaded point reads with uniformly random keys. All rows are in one SSTable, which is in the page
 * cache.
 */
final class ReadCase implements AutoCloseable {
    private static final long BASELINE_MEMTABLE_BYTES = 1L << 30;
    private static final EngineSettings NO_AUTOMATIC_FLUSH = EngineSettings.defaults()
            .withSync(SyncMode.periodic())
            .withMemtables(new MemtableLimits(Long.MAX_VALUE, Long.MAX_VALUE, Duration.ofDays(1)))
            .withCompaction(PutCase.NO_COMPACTION)
            .withMemory(Long.MAX_VALUE)
            .withCleanupThreshold(1);

    private final SampleRows rows;
    private final int reads;
    private final RealEngine engine;
    private final RocksDbBaseline baseline;
    private int preparedLoads;

    ReadCase(SampleRows rows, int reads, int blockBytes) {
        this.rows = rows;
        this.reads = reads;
        var options = SampleRows.TABLE.options().withCompression(Compression.LZ4, blockBytes);
        this.engine = RealEngine.open(NO_AUTOMATIC_FLUSH, SampleRows.TABLE.withOptions(options));
        engine.put(rows);
        engine.flush();
        this.baseline = RocksDbBaseline.open(blockBytes, BASELINE_MEMTABLE_BYTES, /* sync= */ false);
        try {
            for (int i = 0; i < rows.count(); i++) {
                baseline.put(rows, i);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        baseline.flush();
    }

    /** Reads the row with an index, and returns the length of its value. */
    private interface Read {
        int length(int index) throws IOException;
    }

    Alternation.Load ours() {
        var table = engine.table();
        return load(index -> table.read(rows.query(index), Tracing.NONE)
                .row(0)
                .cell(0)
                .value()
                .size());
    }

    Alternation.Load rocks() {
        return load(index -> baseline.get(rows, index));
    }

    private Alternation.Load load(Read read) {
        return () -> {
            // The engine and the baseline are prepared alternately, so both get the same seed and read the same keys.
            var random = new SplittableRandom(preparedLoads / 2);
            preparedLoads++;
            return () -> readRandomRows(read, random);
        };
    }

    private long readRandomRows(Read read, SplittableRandom random) {
        try {
            for (int i = 0; i < reads; i++) {
                int index = random.nextInt(rows.count());
                if (read.length(index) != rows.value(index).length) {
                    throw new IllegalStateException("the value read differs from the value written");
                }
            }
            return reads;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        engine.close();
        baseline.close();
    }
}
