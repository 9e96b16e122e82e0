package io.ringsim.bench.storage;

import io.ringsim.bench.harness.Alternation;
import io.ringsim.bench.harness.Alternation.Timer;
import io.ringsim.bench.harness.Bench;
import io.ringsim.bench.harness.BenchResult;
import io.ringsim.bench.harness.BenchScale;
import io.ringsim.bench.harness.PageCache;
import io.ringsim.bench.harness.TimeBudget;
import io.ringsim.workload.Percentiles;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Measures puts, reads, the commit log, flushes and compaction, against RocksDB and plain file I/O. */
public record StorageBench(TimeBudget budget) implements Bench {
    private static final int ROUNDS = BenchScale.of(6, 1);
    private static final int WARMUP_ROUNDS = BenchScale.of(2, 0);
    /** The amount of page cache to warm up, which exceeds what any case writes. */
    private static final long PAGE_CACHE_BYTES = BenchScale.of(256L << 20, 8L << 20);

    private static final int MANY_ROWS = BenchScale.of(100_000, 1_000);

    private static final String ROCKSDB = "RocksDB";
    private static final String MIB_PER_SECOND = "MiB/s";

    @Override
    public String name() {
        return "storage";
    }

    @Override
    public List<BenchResult> run(Consumer<String> progress) {
        budget.divideAmong(13); // five cases of puts, two of the log, four of SSTables and two of reads
        var results = new ArrayList<BenchResult>();
        if (RocksDbBaseline.isAvailable()) {
            progress.accept("durable puts by 1, 2 and 16 callers");
            results.add(measurePuts("put-durable-1/rocksdb", durablePuts(BenchScale.of(500, 10), /* callers= */ 1)));
            results.add(measurePuts("put-durable-2/rocksdb", durablePuts(BenchScale.of(1_000, 20), /* callers= */ 2)));
            results.add(
                    measurePuts("put-durable-16/rocksdb", durablePuts(BenchScale.of(8_000, 160), /* callers= */ 16)));
            progress.accept("puts by 2 callers without fsync");
            results.add(measurePuts(
                    "put-unsynced-2/rocksdb",
                    new PutCase(SampleRows.of(MANY_ROWS, /* seed= */ 1), 2, /* durable= */ false)));
        } else {
            progress.accept("skipping RocksDB, because org.rocksdb:rocksdbjni is not on the class path: run this"
                    + " with ./ringsim, which fetches it with Maven, or add the jar to the class path");
        }
        progress.accept("durable puts by 1 caller, against plain file writes");
        results.add(measurePutsAgainstPlainFile());
        measureLog(progress, results);
        measureSSTables(progress, results);
        if (RocksDbBaseline.isAvailable()) {
            progress.accept("point reads");
            results.add(measureReads("read-4k/rocksdb", 4 << 10));
            results.add(measureReads("read-16k/rocksdb", 16 << 10));
        }
        results.add(measureMemtableMemory());
        return results;
    }

    private static PutCase durablePuts(int rows, int callers) {
        return new PutCase(SampleRows.of(rows, /* seed= */ 1), callers, /* durable= */ true);
    }

    private BenchResult measurePuts(String name, PutCase puts) {
        return bestPutRate(name, measure(puts.ours(), puts.rocks()), ROCKSDB);
    }

    private BenchResult measurePutsAgainstPlainFile() {
        PutCase puts = durablePuts(BenchScale.of(500, 10), /* callers= */ 1);
        return bestPutRate(
                "put-durable-1/bare", measure(puts.ours(), puts.bare()), "a bare write and fdatasync per row");
    }

    private static BenchResult bestPutRate(String name, Alternation measured, String referenceName) {
        return new BenchResult(
                name,
                "rows/s",
                measured.ours(),
                measured.reference(),
                referenceName,
                /* largerIsBetter= */ true,
                BenchResult.By.BEST);
    }

    private BenchResult measureReads(String name, int blockBytes) {
        try (var reads = new ReadCase(SampleRows.of(MANY_ROWS, /* seed= */ 1), MANY_ROWS, blockBytes)) {
            var measured = measure(reads.ours(), reads.rocks());
            return BenchResult.ofRate(name, "reads/s", measured, ROCKSDB + " with memory-mapped files");
        }
    }

    private void measureLog(Consumer<String> progress, List<BenchResult> results) {
        progress.accept("the commit log");
        var log = LogCase.of(SampleRows.of(MANY_ROWS, /* seed= */ 1));
        results.add(compareThroughput("log/append", log::append, log::bareAppend, "a bare file append with CRC32C"));
        try (var folder = log.writeLog()) {
            results.add(compareThroughput(
                    "replay",
                    () -> log.replay(folder),
                    () -> log.bareRead(folder),
                    "a bare read of the same files with CRC32C"));
        }
    }

    private void measureSSTables(Consumer<String> progress, List<BenchResult> results) {
        progress.accept("flush and compaction");
        var tables = new SSTableCase(SampleRows.of(MANY_ROWS, /* seed= */ 1));
        var plain = "a plain write of the same rows with LZ4, CRC32C and fsync";
        results.add(compareThroughput("flush/write", tables::flush, tables::plainWrite, plain));
        results.add(compareThroughput("compact/write", tables::compact, tables::plainWrite, plain));
        results.add(compareThroughput(
                "compact/copy",
                tables::compact,
                tables::plainCopy,
                "a plain copy of the same rows from four files: read, verify, decompress, compress, write"));
        results.add(compareThroughput(
                "validate/compact", tables::validate, tables::compact, "a compaction of the same SSTables"));
    }

    private BenchResult compareThroughput(
            String name, Supplier<Alternation.Load> ours, Supplier<Alternation.Load> reference, String referenceName) {
        var measured = measure(ours.get(), reference.get());
        return new BenchResult(
                name,
                MIB_PER_SECOND,
                measured.ours().map(bytes -> bytes / (1 << 20)),
                measured.reference().map(bytes -> bytes / (1 << 20)),
                referenceName,
                /* largerIsBetter= */ true,
                BenchResult.By.BEST);
    }

    private Alternation measure(Alternation.Load ours, Alternation.Load reference) {
        return Alternation.of(
                budget, WARMUP_ROUNDS, ROUNDS, Timer.WALL, withCleanMemory(ours), withCleanMemory(reference));
    }

    /**
     * Wraps a load so that garbage from its preparation is collected, and the page cache is warmed, before it is
     * measured.
     */
    static Alternation.Load withCleanMemory(Alternation.Load load) {
        return PageCache.warm(PAGE_CACHE_BYTES, () -> {
            var work = load.prepare();
            System.gc();
            return work;
        });
    }

    private static BenchResult measureMemtableMemory() {
        var rows = SampleRows.of(1, /* seed= */ 1);
        return new BenchResult(
                "memory-per-million-rows",
                "bytes",
                new MemtableMemory(MANY_ROWS).perMillion(ROUNDS),
                Percentiles.exactly(rows.bytes() * 1e6),
                "the raw size of the keys and values",
                /* largerIsBetter= */ false);
    }
}
