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
 * Finds the ID of a stored stream session during a replay. A stored run has only the two nodes and the end time of a
 * session, and the same two nodes can have several sessions at once. This class therefore collects all sessions between
 * those nodes as candidates, and chooses among them by their end times. Not thread-safe.
 */
final class SessionChoice {
    /** The end time of a session that has not ended. It is far from every real time, and differences do not overflow. */
    private static final Duration OPEN = Duration.ofSeconds(Long.MAX_VALUE / 2);

    private final Duration operationStarted;
    private final RunResult.SessionRun storedSession;

    /** The number of earlier sessions of the operation with the same two nodes and the same end time. */
    private final long earlierTieCount;

    /** The sessions that may be the stored session, with the times at which their initiator ended them. */
    private final Map<SessionId, Duration> endTimesByCandidate = new LinkedHashMap<>();

    SessionChoice(RunResult.OperationRun operation, int index) {
        this.operationStarted = operation.started();
        this.storedSession = operation.sessions().get(index);
        this.earlierTieCount = operation.sessions().subList(0, index).stream()
                .filter(other -> hasStoredNodes(other.node(), other.peer())
                        && other.ended().equals(storedSession.ended()))
                .count();
    }

    private boolean hasStoredNodes(NodeId node, NodeId peer) {
        return node.equals(storedSession.node()) && peer.equals(storedSession.peer());
    }

    /** Adds a session as a candidate when its initiator starts it, and records the time at which it ends. */
    void onStep(Duration now, SessionStep step) {
        boolean isOfInitiator = step.session().initiator().equals(step.node());
        if (!isOfInitiator || !hasStoredNodes(step.node(), step.peer())) {
            return;
        }
        if (step.type() == SessionStep.Type.INITIALIZED) {
            // The extra millisecond allows for rounding in the stored time.
            boolean beginsInTime = now.compareTo(operationStarted) >= 0
                    && now.compareTo(storedSession.ended().plusMillis(1)) <= 0;
            if (beginsInTime) {
                endTimesByCandidate.put(step.session(), OPEN);
            }
        } else if (step.type() == SessionStep.Type.COMPLETE || step.type() == SessionStep.Type.FAILED) {
            endTimesByCandidate.replace(step.session(), now);
        }
    }

    /** Returns whether a message or step between two nodes can belong to the stored session. */
    boolean isCandidate(SessionId id, NodeId from, NodeId to) {
        boolean involvesPeer = from.equals(storedSession.peer()) || to.equals(storedSession.peer());
        return endTimesByCandidate.containsKey(id) && involvesPeer;
    }

    /** Returns whether no session that ends from now on can be closer to the stored end time than the chosen one. */
    boolean isFinal(Duration now) {
        return chosenId()
                .map(endTimesByCandidate::get)
                .filter(end -> distanceOf(end).compareTo(now.minus(storedEnd())) < 0)
                .isPresent();
    }

    private Duration storedEnd() {
        return storedSession.state().equals(SessionStep.Type.STREAMING.name()) ? OPEN : storedSession.ended();
    }

    private Duration distanceOf(Duration end) {
        return end.minus(storedEnd()).abs();
    }

    /**
     * Returns the candidate whose end time is closest to the stored end time. The choice can change until it {@linkplain
     * #isFinal is final} or the replay has ended.
     */
    Optional<SessionId> chosenId() {
        return endTimesByCandidate.entrySet().stream()
                .sorted(Comparator.comparing(candidate -> distanceOf(candidate.getValue())))
                .skip(earlierTieCount)
                .map(Map.Entry::getKey)
                .findFirst();
    }
}
