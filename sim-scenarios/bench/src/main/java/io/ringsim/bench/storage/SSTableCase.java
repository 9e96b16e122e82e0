package io.ringsim.bench.storage;

import io.ringsim.bench.harness.Alternation;
import io.ringsim.bench.harness.BenchFolder;
import io.ringsim.storage.engine.EngineSettings;
import io.ringsim.storage.engine.SyncMode;
import io.ringsim.storage.table.MemtableLimits;
import java.time.Duration;
import java.util.ArrayList;

/**
 * Measures the flush of a full memtable, and the compaction and validation of four SSTables. Throughput is in row bytes
 * per second.
 */
record SSTableCase(SampleRows rows) {
    private static final int SSTABLES = 4;

    /** Settings that disable automatic flushes and compactions. */
    static final EngineSettings MANUAL = EngineSettings.defaults()
            .withSync(SyncMode.periodic())
            .withMemtables(new MemtableLimits(Long.MAX_VALUE, Long.MAX_VALUE, Duration.ofDays(1)))
            .withCompaction(PutCase.NO_COMPACTION)
            .withMemory(Long.MAX_VALUE)
            .withCleanupThreshold(1);

    Alternation.Load flush() {
        return () -> {
            var engine = RealEngine.open(MANUAL);
            engine.put(rows, 0, rows.count());
            engine.syncLog();
            return work(engine, engine::flush, /* sstablesAfter= */ 1);
        };
    }

    Alternation.Load compact() {
        return () -> {
            var engine = openWithSSTables();
            return work(engine, engine::compact, /* sstablesAfter= */ 1);
        };
    }

    /** Returns a load that builds the Merkle tree of the same SSTables that {@link #compact} merges. */
    Alternation.Load validate() {
        return () -> {
            var engine = openWithSSTables();
            return work(engine, engine::validate, SSTABLES);
        };
    }

    private RealEngine openWithSSTables() {
        var engine = RealEngine.open(MANUAL);
        for (int i = 0; i < SSTABLES; i++) {
            engine.put(rows, rows.count() * i / SSTABLES, rows.count() * (i + 1) / SSTABLES);
            engine.flush();
        }
        return engine;
    }

    private Alternation.Work work(RealEngine engine, Runnable task, int sstablesAfter) {
        return new Alternation.Work() {
            @Override
            public long run() {
                task.run();
                return rows.bytes();
            }

            @Override
            public void finish() {
                if (engine.table().sstableCount() != sstablesAfter) {
                    throw new IllegalStateException(
                            engine.table().sstableCount() + " SSTables instead of " + sstablesAfter);
                }
                engine.close();
            }
        };
    }

    Alternation.Load plainWrite() {
        return () -> {
            var folder = BenchFolder.create("plain");
            return new Alternation.Work() {
                @Override
                public long run() {
                    PlainFile.compress(rows, 0, rows.count(), folder.path().resolve("plain"));
                    return rows.bytes();
                }

                @Override
                public void finish() {
                    folder.close();
                }
            };
        };
    }

    /**
     * Returns the baseline for compaction, which does everything except merging: read, verify, decompress, compress and
     * write.
     */
    Alternation.Load plainCopy() {
        return () -> {
            var folder = BenchFolder.create("copy");
            var inputs = new ArrayList<PlainFile.Compressed>();
            for (int i = 0; i < SSTABLES; i++) {
                inputs.add(PlainFile.compress(
                        rows,
                        rows.count() * i / SSTABLES,
                        rows.count() * (i + 1) / SSTABLES,
                        folder.path().resolve("input-" + i)));
            }
            return new Alternation.Work() {
                @Override
                public long run() {
                    PlainFile.copy(inputs, folder.path().resolve("copy"));
                    return rows.bytes();
                }

                @Override
                public void finish() {
                    folder.close();
                }
            };
        };
    }
}
