package io.ringsim.check.client;

import io.ringsim.workload.History;
import io.ringsim.workload.Attempt;
import io.ringsim.verdict.Violation;
import io.ringsim.verdict.ViolationKind;
import java.time.Duration;
import java.util.Optional;

/**
 * A response that contradicts earlier responses or the requested consistency level. Immutable.
 *
 * @param violation the kind of the anomaly, its requests, and the nodes that responded
 * @param at the virtual time of the response
 * @param key the key's name, as in {@link History#keys}
 * @param toleranceReason the reason why the settings permit this anomaly; empty if they do not
 * @param missed the acknowledged write that a read should have seen, if there is one
 */
public record Anomaly(Violation violation, Duration at, String key, String toleranceReason, Optional<Attempt> missed) {
    /** Creates an anomaly that is not about one missed write. */
    public Anomaly(Violation violation, Duration at, String key, String toleranceReason) {
        this(violation, at, key, toleranceReason, Optional.empty());
    }

    /** {@return what went wrong} */
    public ViolationKind kind() {
        return violation.kind();
    }

    /** {@return a description of the requests involved: clients, values, times, coordinators and responding replicas} */
    public String message() {
        return violation.message();
    }

    /** {@return whether the anomaly is expected with the current settings and faults, and so is not a failure} */
    public boolean isTolerated() {
        return !toleranceReason.isEmpty();
    }

    /** {@return whether an acknowledged write or deletion was lost} */
    public boolean isLoss() {
        return switch (kind()) {
            case STALE_READ,
                    LOST_WRITE,
                    DELETED_VALUE_RETURNED,
                    INCREMENT_MISSED,
                    INCREMENT_REPEATED,
                    NOT_LINEARIZABLE -> true;
            default -> false;
        };
    }

    @Override
    public String toString() {
        return isTolerated() ? message() + " (" + toleranceReason + ")" : message();
    }
}
