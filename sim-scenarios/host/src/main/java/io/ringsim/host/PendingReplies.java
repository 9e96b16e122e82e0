package io.ringsim.host;

import akka.actor.typed.ActorRef;
import io.ringsim.operation.Operation;
import io.ringsim.ring.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/** The callers of a host that wait for a node to start or stop, or for the host to drain. Not thread-safe. */
final class PendingReplies {
    private record Waiter(NodeId node, ActorRef<? super Operation.Outcome> replyTo) {}

    private final List<Waiter> awaitingStart = new ArrayList<>();
    private final List<Waiter> awaitingStop = new ArrayList<>();
    private final List<ActorRef<? super Operation.Outcome>> awaitingDrain = new ArrayList<>();

    /** The nodes that stopped without a successful flush, each with a message. Their stop, and a drain, are reported as failed. */
    private final SortedMap<NodeId, String> flushFailures = new TreeMap<>();

    void awaitStart(NodeId node, ActorRef<? super Operation.Outcome> replyTo) {
        awaitingStart.add(new Waiter(node, replyTo));
    }

    void awaitStop(NodeId node, ActorRef<? super Operation.Outcome> replyTo) {
        awaitingStop.add(new Waiter(node, replyTo));
    }

    void awaitDrain(ActorRef<? super Operation.Outcome> replyTo) {
        awaitingDrain.add(replyTo);
    }

    boolean isStartAwaited(NodeId node) {
        return awaitingStart.stream().anyMatch(waiter -> waiter.node().equals(node));
    }

    void recordFlushFailure(NodeId node, String reason) {
        flushFailures.put(node, node + ": " + reason);
    }

    void clearFlushFailure(NodeId node) {
        flushFailures.remove(node);
    }

    /**
     * Replies to the callers whose nodes have started or cannot start.
     *
     * @param outcomeOf returns the outcome of a node's start, or empty while that is undecided
     */
    void replyToStartWaiters(Function<NodeId, Optional<Operation.Outcome>> outcomeOf) {
        var waiters = awaitingStart.iterator();
        while (waiters.hasNext()) {
            var waiter = waiters.next();
            var outcome = outcomeOf.apply(waiter.node());
            if (outcome.isPresent()) {
                waiter.replyTo().tell(outcome.get());
                waiters.remove();
            }
        }
    }

    void replyToStopWaiters(NodeId node) {
        var failure = flushFailures.get(node);
        Operation.Outcome outcome =
                failure == null ? new Operation.Completed(List.of()) : new Operation.Failed(failure, List.of());
        var waiters = awaitingStop.stream()
                .filter(waiter -> waiter.node().equals(node))
                .toList();
        waiters.forEach(waiter -> waiter.replyTo().tell(outcome));
        awaitingStop.removeAll(waiters);
    }

    void replyToDrainWaiters() {
        Operation.Outcome outcome = flushFailures.isEmpty()
                ? new Operation.Completed(List.of())
                : new Operation.Failed(String.join("; ", flushFailures.values()), List.of());
        awaitingDrain.forEach(replyTo -> replyTo.tell(outcome));
        awaitingDrain.clear();
    }
}
