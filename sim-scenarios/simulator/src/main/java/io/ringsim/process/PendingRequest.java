package io.ringsim.process;

import io.ringsim.ring.NodeId;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A client's write or read request to a node. If the coordinator crashes before it responds, the request never
 * completes. Not thread-safe.
 *
 * @param <T> the type of the response
 */
public final class PendingRequest<T> {
    private final NodeId coordinator;
    private final Duration sentAt;
    private Duration endedAt = Duration.ZERO;
    private @Nullable T outcome;

    PendingRequest(NodeId coordinator, Duration sentAt) {
        this.coordinator = coordinator;
        this.sentAt = sentAt;
    }

    /** {@return the virtual time at which the request was sent} */
    public Duration sentAt() {
        return sentAt;
    }

    /** {@return the virtual time of the response, or empty if there is no response yet} */
    public Optional<Duration> endedAt() {
        return outcome == null ? Optional.empty() : Optional.of(endedAt);
    }

    /** {@return whether the coordinator has responded} */
    public boolean isDone() {
        return outcome != null;
    }

    /** {@return the response, or empty if there is no response yet} */
    public Optional<T> outcome() {
        return Optional.ofNullable(outcome);
    }

    void complete(T answer, Duration now) {
        if (outcome != null) {
            throw new IllegalStateException(coordinator + " responded twice: " + outcome + ", then " + answer);
        }
        outcome = answer;
        endedAt = now;
    }
}
