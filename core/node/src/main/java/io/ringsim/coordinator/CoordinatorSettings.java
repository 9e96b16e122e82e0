package io.ringsim.coordinator;

import java.time.Duration;
import java.util.stream.Stream;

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
 */
public record CoordinatorSettings(
        Duration writeRequestTimeout,
        Duration readRequestTimeout,
        Duration rangeRequestTimeout,
        HintSettings hints,
        ReadRepair readRepair,
        AcknowledgementRule acknowledgements,
        ReadRouting routing) {
    /**
     * Validates the timeouts.
     *
     * @throws IllegalArgumentException if a timeout is zero or negative
     */
    public CoordinatorSettings {
        if (Stream.of(writeRequestTimeout, readRequestTimeout, rangeRequestTimeout)
                .anyMatch(timeout -> timeout.compareTo(Duration.ZERO) <= 0)) {
            throw new IllegalArgumentException("request timeouts must be positive");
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
                ReadRouting.defaults(ReadRouting.Speculation.BOUNDED));
    }

    /**
     * Returns a copy with the same timeout for all requests, like {@code RpcTimeoutInMillis} in Cassandra 0.6.
     *
     * @throws IllegalArgumentException if the timeout is zero or negative
     */
    public CoordinatorSettings withTimeout(Duration timeout) {
        return new CoordinatorSettings(timeout, timeout, timeout, hints, readRepair, acknowledgements, routing);
    }

    /** {@return a copy with the given timeout for writes, which must be positive} */
    public CoordinatorSettings withWriteTimeout(Duration timeout) {
        return new CoordinatorSettings(
                timeout, readRequestTimeout, rangeRequestTimeout, hints, readRepair, acknowledgements, routing);
    }

    /** {@return a copy with the given timeout for reads, which must be positive} */
    public CoordinatorSettings withReadTimeout(Duration timeout) {
        return new CoordinatorSettings(
                writeRequestTimeout, timeout, rangeRequestTimeout, hints, readRepair, acknowledgements, routing);
    }

    /** {@return a copy with the given timeout for range reads, which must be positive} */
    public CoordinatorSettings withRangeTimeout(Duration timeout) {
        return new CoordinatorSettings(
                writeRequestTimeout, readRequestTimeout, timeout, hints, readRepair, acknowledgements, routing);
    }

    /** {@return a copy with the given hinted handoff settings} */
    public CoordinatorSettings with(HintSettings other) {
        return new CoordinatorSettings(
                writeRequestTimeout,
                readRequestTimeout,
                rangeRequestTimeout,
                other,
                readRepair,
                acknowledgements,
                routing);
    }

    /** {@return a copy with the given background read repair settings} */
    public CoordinatorSettings with(ReadRepair other) {
        return new CoordinatorSettings(
                writeRequestTimeout, readRequestTimeout, rangeRequestTimeout, hints, other, acknowledgements, routing);
    }

    /** {@return a copy with the given rule for pending replicas} */
    public CoordinatorSettings with(AcknowledgementRule other) {
        return new CoordinatorSettings(
                writeRequestTimeout, readRequestTimeout, rangeRequestTimeout, hints, readRepair, other, routing);
    }

    /** {@return a copy with the given settings of speculative retry and the dynamic snitch} */
    public CoordinatorSettings with(ReadRouting other) {
        return new CoordinatorSettings(
                writeRequestTimeout,
                readRequestTimeout,
                rangeRequestTimeout,
                hints,
                readRepair,
                acknowledgements,
                other);
    }
}
