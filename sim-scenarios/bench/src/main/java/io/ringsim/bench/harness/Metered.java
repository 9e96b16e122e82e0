package io.ringsim.bench.harness;

import io.ringsim.workload.Percentiles;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;

/** Wraps a load and records the CPU time of each round, excluding its preparation. */
public final class Metered implements Alternation.Load {
    private static final double NANOS_PER_SECOND = 1e9;
    private static final double GIB = 1 << 30;

    private final Alternation.Load load;
    private final LongSupplier cpuNanos;
    private final List<Double> secondsPerGib = new ArrayList<>();

    /**
     * Creates a metered load.
     *
     * @param load a load that reports its work in bytes
     * @param cpuNanos supplies the cumulative CPU time of all participating processes
     */
    public Metered(Alternation.Load load, LongSupplier cpuNanos) {
        this.load = load;
        this.cpuNanos = cpuNanos;
    }

    @Override
    public Alternation.Work prepare() {
        var work = load.prepare();
        long before = cpuNanos.getAsLong();
        return new Alternation.Work() {
            private long bytes;

            @Override
            public long run() {
                bytes = work.run();
                return bytes;
            }

            @Override
            public void finish() {
                secondsPerGib.add((cpuNanos.getAsLong() - before) / NANOS_PER_SECOND / (bytes / GIB));
                work.finish();
            }
        };
    }

    /** Returns the CPU seconds per GiB of the measured rounds, which are the last ones. */
    public Percentiles<Double> cpuSecondsPerGib(Alternation measured) {
        int warmUpRounds = secondsPerGib.size() - measured.ours().values().size();
        return new Percentiles<>(secondsPerGib.subList(warmUpRounds, secondsPerGib.size()));
    }
}
