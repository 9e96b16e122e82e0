package io.ringsim.coordinator;

import io.ringsim.data.SpeculativeRetry;
import io.ringsim.runtime.copy.CopyStyle;
import java.time.Duration;
import org.immutables.value.Value;

/**
 * How a coordinator keeps slow replicas from delaying reads: speculative retry and the dynamic snitch. Immutable.
 *
 * @param speculation the rules of speculative retry
 * @param speculativeRetry the policy of the tables that a configuration defines; a table of CQL has its own
 * @param dynamicSnitch whether replicas are ordered by their recent latency ({@code dynamic_snitch})
 * @param badnessThreshold the fraction by which a replica may be slower before it loses its place; not negative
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
    /** The rules of speculative retry. */
    public enum Speculation {
        /** No read speculates, as before Cassandra 2.0.2. */
        NONE,
        /** Cassandra's rules: while the percentile of a table is as long as the read timeout, no read speculates. */
        UNBOUNDED,
        /** A percentile counts as at most half the read timeout, so that reads also speculate after an outage. */
        BOUNDED
    }

    /**
     * Validates the settings of the snitch.
     *
     * @throws IllegalArgumentException if one is out of range
     */
    public ReadRouting {
        if (!(badnessThreshold >= 0) || resetInterval.compareTo(Duration.ZERO) <= 0) {
            throw new IllegalArgumentException(
                    "the badness threshold must not be negative, and the reset interval must be positive");
        }
    }

    /** {@return Cassandra's defaults since 4.0 ({@code 99p}, a threshold of 1.0, a reset every 10 minutes), with the given rules} */
    public static ReadRouting defaults(Speculation speculation) {
        var policy = speculation == Speculation.NONE ? SpeculativeRetry.NEVER : SpeculativeRetry.DEFAULT;
        return new ReadRouting(speculation, policy, true, 1.0, Duration.ofMinutes(10));
    }
}
