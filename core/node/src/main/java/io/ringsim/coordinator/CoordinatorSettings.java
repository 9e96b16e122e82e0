package io.ringsim.coordinator;

import io.ringsim.runtime.copy.CopyStyle;
import java.time.Duration;
import java.util.stream.Stream;
import org.immutables.value.Value;

/**
 * The timeouts and replication options of a coordinator. Immutable.
 *
 * @param writeRequestTimeout the time to wait for all required acknowledgements of a write
 *     ({@code write_request_timeout_in_ms}, default 2 s)
 * @param readRequestTimeout the time limit of a read, including retries and read repair
 *     ({@code read_request_timeout_in_ms}, default 5 s)
 * @param rangeRequestTimeout the time limit of one page of a range read ({@code range_request_timeout_in_ms}, default
 *     10 s)
 * @param hints the hinted handoff settings
 * @param readRepair the background read repair settings (default: off)
 * @param acknowledgements how pending replicas count towards the consistency level (default: one more acknowledgement
 *     for each)
 * @param routing speculative retry and the dynamic snitch (default: both, as in profile {@code ringsim})
 * @param batchlogAcknowledgements how many of its two batchlog nodes a logged batch waits for (default 2, as since Cassandra 3.0)
 * @param tombstoneFailureThreshold the number of tombstones above which a CQL read fails, or 0 for no limit
 *     ({@code tombstone_failure_threshold}, default 0)
 */
@Value.Builder
@CopyStyle
public record CoordinatorSettings(
        Duration writeRequestTimeout,
        Duration readRequestTimeout,
        Duration rangeRequestTimeout,
        HintSettings hints,
        ReadRepair readRepair,
        AcknowledgementRule acknowledgements,
        ReadRouting routing,
        int batchlogAcknowledgements,
        int tombstoneFailureThreshold)
        implements WithCoordinatorSettings {
    /** Cassandra's default {@code tombstone_failure_threshold}. */
    public static final int CASSANDRA_TOMBSTONE_THRESHOLD = 100_000;

    private static final int BATCHLOG_NODES = 2;

    /**
     * Validates the timeouts.
     *
     * @throws IllegalArgumentException if a timeout is zero or negative, batchlogAcknowledgements is not 1 or 2, or
     *     tombstoneFailureThreshold is negative
     */
    public CoordinatorSettings {
        if (Stream.of(writeRequestTimeout, readRequestTimeout, rangeRequestTimeout)
                .anyMatch(timeout -> timeout.compareTo(Duration.ZERO) <= 0)) {
            throw new IllegalArgumentException("request timeouts must be positive");
        }
        if (batchlogAcknowledgements < 1 || batchlogAcknowledgements > BATCHLOG_NODES) {
            throw new IllegalArgumentException(
                    "batchlogAcknowledgements must be 1 or 2, not " + batchlogAcknowledgements);
        }
        if (tombstoneFailureThreshold < 0) {
            throw new IllegalArgumentException("tombstoneFailureThreshold must not be negative");
        }
    }

    /** {@return the default settings} */
    public static CoordinatorSettings defaults() {
        return new CoordinatorSettings(
                Duration.ofSeconds(2),
                Duration.ofSeconds(5),
                Duration.ofSeconds(10),
                HintSettings.defaults(),
                ReadRepair.NONE,
                AcknowledgementRule.ONE_MORE_FOR_EACH_PENDING,
                ReadRouting.defaults(ReadRouting.Speculation.BOUNDED),
                BATCHLOG_NODES,
                /* tombstoneFailureThreshold= */ 0);
    }

    /**
     * Returns a copy with the same timeout for all requests, like {@code RpcTimeoutInMillis} in Cassandra 0.6.
     *
     * @throws IllegalArgumentException if the timeout is zero or negative
     */
    public CoordinatorSettings withTimeout(Duration timeout) {
        return withWriteRequestTimeout(timeout).withReadRequestTimeout(timeout).withRangeRequestTimeout(timeout);
    }
}
