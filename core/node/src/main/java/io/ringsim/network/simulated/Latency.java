package io.ringsim.network.simulated;

import io.ringsim.runtime.DurationText;
import java.time.Duration;

/**
 * The distribution of one-way network latency, excluding the transmission time that depends on message size.
 * {@code toString} returns the syntax of scenario files. Immutable.
 */
public sealed interface Latency {
    /** {@return the median latency} */
    Duration median();

    /**
     * A fixed latency.
     *
     * @param value the latency; not negative
     */
    record Constant(Duration value) implements Latency {
        /**
         * Validates the latency.
         *
         * @throws IllegalArgumentException if the value is negative
         */
        public Constant {
            requireAtLeast(Duration.ZERO, value, "a latency");
        }

        @Override
        public Duration median() {
            return value;
        }

        @Override
        public String toString() {
            return DurationText.of(value);
        }
    }

    /**
     * A uniformly distributed latency.
     *
     * @param min the lower bound; not negative
     * @param max the upper bound; at least {@code min}
     */
    record Uniform(Duration min, Duration max) implements Latency {
        /**
         * Validates the bounds.
         *
         * @throws IllegalArgumentException if {@code min} is negative or greater than {@code max}
         */
        public Uniform {
            requireAtLeast(Duration.ZERO, min, "min");
            requireAtLeast(min, max, "max");
        }

        @Override
        public Duration median() {
            return min.plus(max).dividedBy(2);
        }

        @Override
        public String toString() {
            return "uniform(" + DurationText.of(min) + ", " + DurationText.of(max) + ")";
        }
    }

    /**
     * A log-normally distributed latency, which has the long tail of real networks.
     *
     * @param p50 the median; positive
     * @param p99 the 99th percentile; at least {@code p50}
     */
    record LogNormal(Duration p50, Duration p99) implements Latency {
        /**
         * Validates the percentiles.
         *
         * @throws IllegalArgumentException if {@code p50} is not positive or is greater than {@code p99}
         */
        public LogNormal {
            requireAtLeast(Duration.ofNanos(1), p50, "p50");
            requireAtLeast(p50, p99, "p99");
        }

        @Override
        public Duration median() {
            return p50;
        }

        @Override
        public String toString() {
            return "lognormal(p50=" + DurationText.of(p50) + ", p99=" + DurationText.of(p99) + ")";
        }
    }

    /**
     * An exponentially distributed time.
     *
     * @param mean the mean; not negative
     */
    record Exponential(Duration mean) implements Latency {
        /**
         * Validates the mean.
         *
         * @throws IllegalArgumentException if the mean is negative
         */
        public Exponential {
            requireAtLeast(Duration.ZERO, mean, "mean");
        }

        @Override
        public Duration median() {
            return Duration.ofNanos(Math.round(mean.toNanos() * StrictMath.log(2)));
        }

        @Override
        public String toString() {
            return "exponential(mean=" + DurationText.of(mean) + ")";
        }
    }

    private static void requireAtLeast(Duration minimum, Duration value, String name) {
        if (value.compareTo(minimum) < 0) {
            throw new IllegalArgumentException(
                    name + " must be at least " + DurationText.of(minimum) + ", not " + DurationText.of(value));
        }
    }
}
