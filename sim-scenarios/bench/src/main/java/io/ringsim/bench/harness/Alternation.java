package io.ringsim.bench.harness;

import io.ringsim.runtime.RealWorld;
import io.ringsim.workload.Percentiles;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;

/**
 * Measures RingSim and a baseline in alternating rounds, so that background load on the machine affects both equally.
 */
@RealWorld("measures real time")
public final class Alternation {
    /**
     * The clock used for a measurement: the thread's CPU time, which is not distorted by a busy machine, or wall-clock
     * time.
     */
    @RealWorld("measures real time")
    public enum Timer {
        THREAD_CPU,
        WALL;

        private long nanos() {
            return switch (this) {
                case THREAD_CPU -> ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
                case WALL -> System.nanoTime();
            };
        }
    }

    /** A workload that can be prepared and run repeatedly. */
    public interface Load {
        /** Prepares one round. The preparation is not measured. */
        Work prepare();
    }

    /** One measured round of a workload. */
    public interface Work {
        /** Runs the work, and returns the number of units that it processed. */
        long run();

        /** Cleans up after the round. The cleanup is not measured. */
        default void finish() {}
    }

    private record Round(double ours, double reference) {}

    private final List<Round> rounds;

    private Alternation(List<Round> rounds) {
        this.rounds = rounds;
    }

    /** Runs each load for up to the given number of rounds, so that the JIT has compiled it before it is measured. */
    public static void warmUp(TimeBudget budget, int rounds, Load... loads) {
        budget.repeat(/* warmUpRounds= */ 0, rounds, any -> runEach(loads));
    }

    private static List<Double> runEach(Load... loads) {
        var rates = new ArrayList<Double>();
        for (Load load : loads) {
            rates.add(measureRate(Timer.WALL, load));
        }
        return rates;
    }

    /** Runs both loads for up to {@code warmUpRounds} unmeasured rounds, and then for up to {@code rounds} measured rounds. */
    public static Alternation of(
            TimeBudget budget, int warmUpRounds, int rounds, Timer timer, Load ours, Load reference) {
        return new Alternation(budget.repeat(warmUpRounds, rounds, round -> runRound(round, timer, ours, reference)));
    }

    private static Round runRound(int round, Timer timer, Load ours, Load reference) {
        // Swap the order every two rounds, so that the state one load leaves in memory or on disk affects both equally.
        boolean oursFirst = (round & 2) == 0;
        double first = measureRate(timer, oursFirst ? ours : reference);
        double second = measureRate(timer, oursFirst ? reference : ours);
        return oursFirst ? new Round(first, second) : new Round(second, first);
    }

    /** Runs one round of a load, and returns its units per second. */
    private static double measureRate(Timer timer, Load load) {
        var work = load.prepare();
        long before = timer.nanos();
        long units = work.run();
        long elapsedNanos = timer.nanos() - before;
        work.finish();
        return units * 1e9 / elapsedNanos;
    }

    public Percentiles<Double> ours() {
        return new Percentiles<>(rounds.stream().map(Round::ours).toList());
    }

    public Percentiles<Double> reference() {
        return new Percentiles<>(rounds.stream().map(Round::reference).toList());
    }
}
