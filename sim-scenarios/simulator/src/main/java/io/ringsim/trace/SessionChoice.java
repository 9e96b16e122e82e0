package io.ringsim.trace;

import io.ringsim.history.RunResult;
import io.ringsim.ring.NodeId;
import io.ringsim.streaming.SessionId;
import io.ringsim.streaming.SessionStep;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Finds the ID of a stored session during a replay. A stored run has only the ends and times of a session, and the same
 * two nodes can have several sessions at once. Not thread-safe.
 */
final class SessionChoice {
    /** The end time of a session that has not ended. It is far from every real time, and differences do not overflow. */
    private static final Duration OPEN = Duration.ofSeconds(Long.MAX_VALUE / 2);

    private final Duration operationStarted;
    private final RunResult.SessionRun storedSession;

    /** The number of earlier sessions of the operation with the same ends and the same end time. */
    private final long earlierTies;

    /** The sessions that the stored one can be, with the times at which their initiator ended them. */
    private final Map<SessionId, Duration> candidates = new LinkedHashMap<>();

    SessionChoice(RunResult.OperationRun operation, int index) {
        this.operationStarted = operation.started();
        this.storedSession = operation.sessions().get(index);
        this.earlierTies = operation.sessions().subList(0, index).stream()
                .filter(other -> hasStoredEnds(other.node(), other.peer())
                        && other.ended().equals(storedSession.ended()))
                .count();
    }

    private boolean hasStoredEnds(NodeId node, NodeId peer) {
        return node.equals(storedSession.node()) && peer.equals(storedSession.peer());
    }

    void observe(Duration now, SessionStep step) {
        boolean isOfInitiator = step.session().initiator().equals(step.node());
        if (!isOfInitiator || !hasStoredEnds(step.node(), step.peer())) {
            return;
        }
        if (step.type() == SessionStep.Type.INITIALIZED) {
            if (now.compareTo(operationStarted) >= 0
                    && now.compareTo(storedSession.ended().plusMillis(1)) <= 0) {
                candidates.put(step.session(), OPEN);
            }
        } else if (step.type() == SessionStep.Type.COMPLETE || step.type() == SessionStep.Type.FAILED) {
            candidates.replace(step.session(), now);
        }
    }

    /** Returns whether a message or step between two nodes can belong to the stored session. */
    boolean isCandidate(SessionId id, NodeId one, NodeId other) {
        return candidates.containsKey(id) && (one.equals(storedSession.peer()) || other.equals(storedSession.peer()));
    }

    /** Returns the candidate that ended with the stored session. Call this after the replay. */
    Optional<SessionId> chosen() {
        boolean wasOpen = storedSession.state().equals(SessionStep.Type.STREAMING.name());
        var storedEnd = wasOpen ? OPEN : storedSession.ended();
        return candidates.entrySet().stream()
                .sorted(Comparator.comparing(
                        candidate -> candidate.getValue().minus(storedEnd).abs()))
                .skip(earlierTies)
                .map(Map.Entry::getKey)
                .findFirst();
    }
}
