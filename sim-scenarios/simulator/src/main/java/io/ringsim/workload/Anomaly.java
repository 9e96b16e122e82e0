package io.ringsim.workload;

import java.time.Duration;
import java.util.Optional;

/**
 * A response that contradicts earlier responses or the requested consistency level. Immutable.
 *
 * @param at the virtual time of the response
 * @param key the key's name, as in {@link History#keys}
 * @param message a description of the requests involved: clients, values, times, coordinators and responding replicas
 * @param toleranceReason the reason why the settings permit this anomaly; empty if they do not
 * @param missed the acknowledged write that a read should have seen, if there is one
 */
public record Anomaly(
        Kind kind, Duration at, String key, String message, String toleranceReason, Optional<Attempt> missed) {
    /** Creates an anomaly that is not about one missed write. */
    Anomaly(Kind kind, Duration at, String key, String message, String toleranceReason) {
        this(kind, at, key, message, toleranceReason, Optional.empty());
    }

    /** The kinds of anomalies. */
    public enum Kind {
        /** A read returned an older value or nothing, although it was guaranteed to see a write. */
        LOST,
        /** A read returned data although it was guaranteed to see its deletion. */
        CAME_BACK,
        /** A read returned a value that no client wrote. */
        NOT_WRITTEN,
        /** A read returned a value whose write the coordinator had rejected without sending it to any replica. */
        NOT_SENT,
        /** A request succeeded with fewer replicas than its consistency level requires. */
        TOO_FEW,
        /** A read returned before read repair had written the result to all contacted replicas. */
        NOT_REPAIRED,

        /** No order of the conditional writes and serial reads of a key explains their responses. */
        NOT_LINEARIZABLE
    }

    /** {@return whether the anomaly is expected with the current settings and faults, and so is not a failure} */
    public boolean isTolerated() {
        return !toleranceReason.isEmpty();
    }

    /** {@return whether an acknowledged write or deletion was lost} */
    public boolean isLoss() {
        return kind == Kind.LOST || kind == Kind.CAME_BACK || kind == Kind.NOT_LINEARIZABLE;
    }

    @Override
    public String toString() {
        return isTolerated() ? message + " (" + toleranceReason + ")" : message;
    }
}
