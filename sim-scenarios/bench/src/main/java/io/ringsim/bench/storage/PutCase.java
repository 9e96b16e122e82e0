package io.ringsim.bench.storage;

import io.ringsim.bench.harness.Alternation;
import io.ringsim.bench.harness.Callers;
import io.ringsim.storage.engine.EngineSettings;
import io.ringsim.storage.engine.SyncMode;
import io.ringsim.storage.table.CompactionSettings;
import io.ringsim.storage.table.MemtableLimits;
import io.ringsim.storage.table.SizeTiered;
import java.time.Duration;

/**
 * Measures puts by callers that wait for each put. A durable put returns after fsync. Otherwise a put returns once the
 * operating system has the data, and full memtables are flushed in the background.
 */
public record PutCase(SampleRows rows, int callers, boolean durable) {
    private static final long MEMTABLE_BYTES = 32L << 20;
    private static final int BLOCK_BYTES = 16 << 10;

    public static final CompactionSettings NO_COMPACTION =
            new CompactionSettings(SizeTiered.defaults(), /* automatic= */ false, /* throughput= */ 0);

    Alternation.Load ours() {
        var settings = EngineSettings.defaults()
                .withSync(durable ? SyncMode.batch() : SyncMode.periodic())
                .withMemtables(new MemtableLimits(MEMTABLE_BYTES, Long.MAX_VALUE, Duration.ofHours(1)))
                .withCompaction(NO_COMPACTION)
                .withMemory(2 * MEMTABLE_BYTES)
                .withCleanupThreshold(1);
        return () -> {
            var realEngine = RealEngine.open(settings);
            var engine = realEngine.engine();
            return new Alternation.Work() {
                @Override
                public long run() {
                    return callForEachRow(index -> engine.applyAndWait(rows.mutation(index)));
                }

                @Override
                public void finish() {
                    realEngine.close();
                }
            };
        };
    }

    Alternation.Load rocks() {
        return () -> {
            var baseline = RocksDbBaseline.open(BLOCK_BYTES, MEMTABLE_BYTES, durable);
            return new Alternation.Work() {
                @Override
                public long run() {
                    return callForEachRow(index -> baseline.put(rows, index));
                }

                @Override
                public void finish() {
                    baseline.close();
                }
            };
        };
    }

    private long callForEachRow(Callers.Call call) {
        return new Callers(callers, rows.count()).invokeAll(call);
    }
}
