package io.ringsim.bench.membership;

import io.ringsim.runtime.RealWorld;
import io.ringsim.workload.Percentiles;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.DoubleConsumer;

/**
 * Measures gossip for one ring size and loss rate over several seeds: in steady state, during state changes and after a
 * crash.
 */
@RealWorld("measures CPU time and memory")
final class GossipTrial {
    private static final Duration WINDOW = Duration.ofSeconds(5);
    private static final Duration TIMEOUT = Duration.ofMinutes(5);
    private static final double MIB = 1 << 20;
    private static final int SECONDS_PER_HOUR = 3_600;

    /**
     * The settings of a trial.
     *
     * @param loss the fraction of messages that are dropped once the ring has settled
     * @param warmUp the warm-up time for the failure detectors; a multiple of 5s
     * @param measurement how long the steady state is measured; a multiple of 5s
     * @param changes how many nodes change their state, one after another
     */
    record Plan(int nodes, int seeds, double loss, Duration warmUp, Duration measurement, int changes) {
        Plan withLoss(double share) {
            return new Plan(nodes, seeds, share, warmUp, measurement, changes);
        }

        /** Returns an estimate of the work. A gossip round of n nodes costs roughly n to the power of 1.5. */
        double work() {
            Duration perSeed = warmUp.plus(measurement)
                    .plus(CHANGE_DURATION.multipliedBy(changes))
                    .plus(CRASH_DURATION);
            return seeds * work(perSeed);
        }

        private double work(Duration virtual) {
            return virtual.toMillis() / 1e3 * Math.pow(nodes, 1.5);
        }
    }

    /** The assumed durations of propagating a change and of convicting a crashed node, used to estimate progress. */
    private static final Duration CHANGE_DURATION = Duration.ofSeconds(8);

    private static final Duration CRASH_DURATION = Duration.ofSeconds(35);

    private final Plan plan;
    private final DoubleConsumer progress;
    private final List<Double> propagationSeconds = new ArrayList<>();
    private final List<Double> detectionSeconds = new ArrayList<>();
    private final List<Double> cpuSecondsPerSecond = new ArrayList<>();
    private double heapMib;
    private long falsePositives;
    private long bytesSent;

    private GossipTrial(Plan plan, DoubleConsumer progress) {
        this.plan = plan;
        this.progress = progress;
    }

    /**
     * Runs a trial.
     *
     * @param progress receives the amount of the plan's work completed since the previous call
     */
    static GossipTrial run(Plan plan, DoubleConsumer progress) {
        var trial = new GossipTrial(plan, progress);
        for (int seed = 1; seed <= plan.seeds(); seed++) {
            try (var ring = new GossipRing(plan.nodes(), seed)) {
                trial.measure(ring);
            }
        }
        return trial;
    }

    private void measure(GossipRing ring) {
        for (long window = 0; window < plan.warmUp().dividedBy(WINDOW); window++) {
            ring.run(WINDOW);
            reportProgress(WINDOW);
        }
        if (plan.loss() > 0) {
            ring.dropMessages(plan.loss());
        }
        measureSteadyState(ring);
        for (int i = 0; i < plan.changes(); i++) {
            propagationSeconds.addAll(ring.change(plan.nodes() * i / (plan.changes() + 1), TIMEOUT));
            reportProgress(CHANGE_DURATION);
        }
        detectionSeconds.addAll(ring.crash(TIMEOUT));
        reportProgress(CRASH_DURATION);
    }

    private void reportProgress(Duration virtual) {
        progress.accept(plan.work(virtual));
    }

    private void measureSteadyState(GossipRing ring) {
        long bytesBefore = ring.bytesSent();
        long falsePositivesBefore = ring.falsePositives();
        for (long window = 0; window < plan.measurement().dividedBy(WINDOW); window++) {
            var before = cpuTime();
            ring.run(WINDOW);
            cpuSecondsPerSecond.add(cpuTime().minus(before).toNanos() / 1e9 / WINDOW.toSeconds());
            reportProgress(WINDOW);
        }
        bytesSent += ring.bytesSent() - bytesBefore;
        falsePositives += ring.falsePositives() - falsePositivesBefore;
        heapMib = Math.max(heapMib, measureHeapMib());
    }

    /**
     * Returns the CPU time of the whole process, because JIT compilation and garbage collection are part of the
     * simulation's cost.
     */
    private static Duration cpuTime() {
        return ProcessHandle.current().info().totalCpuDuration().orElseThrow();
    }

    private static double measureHeapMib() {
        System.gc();
        var memory = Runtime.getRuntime();
        return (memory.totalMemory() - memory.freeMemory()) / MIB;
    }

    private double nodeSeconds() {
        return (double) plan.seeds() * plan.nodes() * plan.measurement().toSeconds();
    }

    /** Returns the propagation times of the changes, in seconds. */
    List<Double> propagationSeconds() {
        return propagationSeconds;
    }

    /** Returns the times until nodes convicted the crashed node, in seconds. */
    List<Double> detectionSeconds() {
        return detectionSeconds;
    }

    double falsePositivesPerNodeAndHour() {
        return falsePositives / nodeSeconds() * SECONDS_PER_HOUR;
    }

    double bytesPerNodeAndSecond() {
        return bytesSent / nodeSeconds();
    }

    /** Returns the CPU seconds per simulated second in steady state. */
    Percentiles<Double> cpuSecondsPerSecond() {
        return new Percentiles<>(cpuSecondsPerSecond);
    }

    /** Returns the peak heap that the process retains after garbage collection, in MiB. */
    double heapMib() {
        return heapMib;
    }
}
