package io.ringsim.bench.harness;

import io.ringsim.workload.Percentiles;

/**
 * The result of one benchmark case, with its baseline if it has one.
 *
 * @param name the workload followed by the baseline, such as {@code ping-pong-100/bare}
 * @param reference the baseline, which is measured in the same run or is a fixed target; {@link #NONE} if there is none
 * @param referenceName a description of the baseline; empty if there is none
 * @param largerIsBetter whether a larger value is better
 * @param by selects the round that is reported
 */
public record BenchResult(
        String name,
        String unit,
        Percentiles<Double> ours,
        Percentiles<Double> reference,
        String referenceName,
        boolean largerIsBetter,
        By by) {
    /** A placeholder for a value that was not measured. */
    public static final Percentiles<Double> NONE = Percentiles.exactly(Double.NaN);

    /** Selects which round is reported as the result. */
    public enum By {
        MEDIAN,
        /**
         * The best round, for workloads that write many bytes to files. A virtual machine returns free memory to its
         * hypervisor and faults it back in page by page during writes. That costs up to five CPU seconds per GiB,
         * affects either contender at random, and is unrelated to the code being measured.
         */
        BEST;

        private double of(Percentiles<Double> rounds, boolean largerIsBetter) {
            if (this == MEDIAN) {
                return rounds.median();
            }
            return largerIsBetter ? rounds.max() : rounds.min();
        }
    }

    /** Creates a result that reports the median round. */
    public BenchResult(
            String name,
            String unit,
            Percentiles<Double> ours,
            Percentiles<Double> reference,
            String referenceName,
            boolean largerIsBetter) {
        this(name, unit, ours, reference, referenceName, largerIsBetter, By.MEDIAN);
    }

    /** Creates a result that compares the median rates of RingSim and a baseline. A higher rate is better. */
    public static BenchResult ofRate(String name, String unit, Alternation measured, String referenceName) {
        return new BenchResult(
                name, unit, measured.ours(), measured.reference(), referenceName, /* largerIsBetter= */ true);
    }

    /** Creates a result without a baseline. */
    public static BenchResult withoutBaseline(String name, String unit, Percentiles<Double> ours) {
        return new BenchResult(name, unit, ours, NONE, "", /* largerIsBetter= */ false);
    }

    public boolean isCompared() {
        return !referenceName.isEmpty();
    }

    /** Returns the reported value for RingSim. */
    public double value() {
        return by.of(ours, largerIsBetter);
    }

    /** Returns the reported value for the baseline, or NaN if there is no baseline. */
    public double baselineValue() {
        return by.of(reference, largerIsBetter);
    }

    /**
     * Returns the ratio between RingSim and the baseline, where a value above 1 means that RingSim is better. Returns
     * NaN if there is no baseline.
     */
    public double ratio() {
        return largerIsBetter ? value() / baselineValue() : baselineValue() / value();
    }
}
