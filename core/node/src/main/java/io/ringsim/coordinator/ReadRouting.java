package io.ringsim.coordinator;

import io.ringsim.data.SpeculativeRetry;
import io.ringsim.runtime.copy.CopyStyle;
import java.time.Duration;
import org.immutables.value.Value;

/**
 * The settings that keep slow replicas from delaying reads: speculative retry and the dynamic snitch. Immutable.
 *
 * @param speculation whether speculative retry is enabled, and whether its delay is capped
 * @param speculativeRetry the default {@code speculative_retry} policy, for tables that do not set that option
 * @param dynamicSnitch whether replicas are ordered by their recent latency ({@code dynamic_snitch})
 * @param badnessThreshold the fraction by which a preferred replica may be slower than another replica before the
 *     snitch reorders them; not negative
 *     ({@code dynamic_snitch_badness_threshold})
 * @param resetInterval the interval at which the snitch forgets all latencies, so that a slow replica is tried again;
 *     positive ({@code dynamic_snitch_reset_interval})
 */
@Value.Builder
@CopyStyle
public record ReadRouting(
        Speculation speculation,
        SpeculativeRetry speculativeRetry,
        boolean dynamicSnitch,
        double badnessThreshold,
        Duration resetInterval)
        implements WithReadRouting {
    private static final double DEFAULT_BADNESS_THRESHOLD = 1.0;
    private static final Duration DEFAULT_RESET_INTERVAL = Duration.ofMinutes(10);

    /**
     * The mode of speculative retry. A read queries one more replica after a delay, which a policy such as {@code 99p}
     * derives from the table's recent read latencies.
     */
    public enum Speculation {
        /** Speculative retry is disabled for all tables, as before Cassandra 2.0.2. */
        NONE,
        /**
         * The delay has no cap, as in Cassandra. After many timeouts the latency percentile reaches the read timeout, and
         * reads stop speculating until it falls again.
         */
        UNBOUNDED,
        /** The latency percentile is capped at half the read timeout, so that reads still speculate after an outage. */
        BOUNDED
    }

    /**
     * Validates the settings of the snitch.
     *
     * @throws IllegalArgumentException if the badness threshold is negative or NaN, or the reset interval is not positive
     */
    public ReadRouting {
        boolean isThresholdInvalid = Double.isNaN(badnessThreshold) || badnessThreshold < 0;
        if (isThresholdInvalid || resetInterval.compareTo(Duration.ZERO) <= 0) {
            throw new IllegalArgumentException(
                    "the badness threshold must not be negative, and the reset interval must be positive");
        }
    }

    /**
     * {@return the defaults of Cassandra 4.0 and later} The dynamic snitch is enabled, and tables speculate at the 99th
     * percentile unless the mode is {@link Speculation#NONE}.
     *
     * @param speculation the mode of speculative retry
     */
    public static ReadRouting defaults(Speculation speculation) {
        var policy = speculation == Speculation.NONE ? SpeculativeRetry.NEVER : SpeculativeRetry.DEFAULT;
        return new ReadRouting(
                speculation, policy, /* dynamicSnitch= */ true, DEFAULT_BADNESS_THRESHOLD, DEFAULT_RESET_INTERVAL);
    }
}
