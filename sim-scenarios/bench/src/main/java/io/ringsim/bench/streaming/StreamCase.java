package io.ringsim.bench.streaming;

import io.ringsim.bench.harness.Alternation;
import io.ringsim.bench.harness.BenchFolder;
import io.ringsim.bench.harness.BenchResult;
import io.ringsim.bench.harness.Metered;
import io.ringsim.bench.harness.PageCache;
import io.ringsim.bench.harness.TimeBudget;
import io.ringsim.ring.TokenRange;
import io.ringsim.runtime.RealWorld;
import io.ringsim.spi.RangeStreamer;
import io.ringsim.streaming.Throughput;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;

/**
 * Measures streaming ranges from one node to a new node against a baseline, in data file bytes per second. It also
 * reports the CPU time of each across all processes.
 *
 * @param source the node that has the data
 * @param cpuNanos supplies the cumulative CPU time of all participating processes
 */
@RealWorld("measures real processes")
record StreamCase(StreamingHost host, String source, List<TokenRange> ranges, LongSupplier cpuNanos)
        implements Alternation.Load {
    private static final AtomicInteger TARGET_COUNTER = new AtomicInteger();
    private static final double MIB = 1 << 20;

    /** The amount of page cache to warm up: slightly more than is streamed. */
    private static final long PAGE_CACHE_BYTES = StreamingBench.LARGE / 8 * 9;

    /**
     * A baseline that transfers the same data files.
     *
     * @param name the suffix of the case name in the results
     */
    record Reference(String name, String description, Alternation.Load load) {}

    StreamCase {
        ranges = List.copyOf(ranges);
    }

    @Override
    public Alternation.Work prepare() {
        var folder = BenchFolder.create("target");
        var target = host.startNode("target" + TARGET_COUNTER.incrementAndGet(), folder.path(), Throughput.UNLIMITED);
        return new Alternation.Work() {
            @Override
            public long run() {
                return stream(target);
            }

            @Override
            public void finish() {
                host.stop(target);
                folder.close();
            }
        };
    }

    /** Streams to a new node, and returns the number of bytes received. */
    private long stream(StreamingHost.Node target) {
        var transfers = StreamedData.transfers(source, target.id().toString(), ranges);
        var finished = host.stream(target, "plan-" + target.id(), transfers, event -> {})
                .join();
        if (!finished.succeeded()) {
            throw new IllegalStateException("streaming failed: " + finished.sessions());
        }
        return finished.sessions().stream()
                .mapToLong(RangeStreamer.SessionResult::bytesReceived)
                .sum();
    }

    /** Runs the rounds, and returns the results for throughput and CPU time. */
    List<BenchResult> measure(String label, Reference reference, TimeBudget budget, int warmUpRounds, int rounds) {
        var ours = new Metered(PageCache.warm(PAGE_CACHE_BYTES, this), cpuNanos);
        var baseline = new Metered(PageCache.warm(PAGE_CACHE_BYTES, reference.load()), cpuNanos);
        var measured = Alternation.of(budget, warmUpRounds, rounds, Alternation.Timer.WALL, ours, baseline);
        return List.of(
                new BenchResult(
                        label + "/" + reference.name(),
                        "MiB/s",
                        measured.ours().map(bytes -> bytes / MIB),
                        measured.reference().map(bytes -> bytes / MIB),
                        reference.description(),
                        /* largerIsBetter= */ true,
                        BenchResult.By.BEST),
                new BenchResult(
                        label + "/cpu",
                        "CPU s/GiB",
                        ours.cpuSecondsPerGib(measured),
                        baseline.cpuSecondsPerGib(measured),
                        reference.description() + "; both ends together",
                        /* largerIsBetter= */ false,
                        BenchResult.By.BEST));
    }
}
