package io.ringsim.bench.storage;

import io.ringsim.bench.harness.Alternation;
import io.ringsim.bench.harness.Alternation.Timer;
import io.ringsim.bench.harness.Bench;
import io.ringsim.bench.harness.BenchResult;
import io.ringsim.bench.harness.BenchScale;
import io.ringsim.bench.harness.PageCache;
import io.ringsim.bench.harness.TimeBudget;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Measures puts and point reads against RocksDB. */
public record StorageBench(TimeBudget budget) implements Bench {
    private static final int ROUNDS = BenchScale.of(6, 1);
    private static final int WARMUP_ROUNDS = BenchScale.of(2, 0);
    /** The amount of page cache to warm up, which exceeds what any case writes. */
    private static final long PAGE_CACHE_BYTES = BenchScale.of(256L << 20, 8L << 20);

    private static final int MANY_ROWS = BenchScale.of(100_000, 1_000);

    private static final String ROCKSDB = "RocksDB";

    @Override
    public String name() {
        return "storage";
    }

    @Override
    public List<BenchResult> run(Consumer<String> progress) {
        budget.divideAmong(6); // four cases of puts and two of reads
        var results = new ArrayList<BenchResult>();
        progress.accept("durable puts by 1, 2 and 16 callers");
        results.add(measurePuts("put-durable-1/rocksdb", durablePuts(BenchScale.of(500, 10), /* callers= */ 1)));
        results.add(measurePuts("put-durable-2/rocksdb", durablePuts(BenchScale.of(1_000, 20), /* callers= */ 2)));
        results.add(measurePuts("put-durable-16/rocksdb", durablePuts(BenchScale.of(8_000, 160), /* callers= */ 16)));
        progress.accept("puts by 2 callers without fsync");
        results.add(measurePuts(
                "put-unsynced-2/rocksdb",
                new PutCase(SampleRows.of(MANY_ROWS, /* seed= */ 1), 2, /* durable= */ false)));
        progress.accept("point reads");
        results.add(measureReads("read-4k/rocksdb", 4 << 10));
        results.add(measureReads("read-16k/rocksdb", 16 << 10));
        return results;
    }

    private static PutCase durablePuts(int rows, int callers) {
        return new PutCase(SampleRows.of(rows, /* seed= */ 1), callers, /* durable= */ true);
    }

    private BenchResult measurePuts(String name, PutCase puts) {
        var measured = measure(puts.ours(), puts.rocks());
        return new BenchResult(
                name,
                "rows/s",
                measured.ours(),
                measured.reference(),
                ROCKSDB,
                /* largerIsBetter= */ true,
                BenchResult.By.BEST);
    }

    private BenchResult measureReads(String name, int blockBytes) {
        try (var reads = new ReadCase(SampleRows.of(MANY_ROWS, /* seed= */ 1), MANY_ROWS, blockBytes)) {
            var measured = measure(reads.ours(), reads.rocks());
            return BenchResult.ofRate(name, "reads/s", measured, ROCKSDB + " with memory-mapped files");
        }
    }

    private Alternation measure(Alternation.Load ours, Alternation.Load reference) {
        return Alternation.of(
                budget, WARMUP_ROUNDS, ROUNDS, Timer.WALL, withCleanMemory(ours), withCleanMemory(reference));
    }

    /**
     * Wraps a load so that garbage from its preparation is collected, and the page cache is warmed, before it is
     * measured.
     */
    private static Alternation.Load withCleanMemory(Alternation.Load load) {
        return PageCache.warm(PAGE_CACHE_BYTES, () -> {
            var work = load.prepare();
            System.gc();
            return work;
        });
    }
}
