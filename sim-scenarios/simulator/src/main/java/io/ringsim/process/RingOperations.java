package io.ringsim.process;

import io.ringsim.node.Mode;
import io.ringsim.node.Node;
import io.ringsim.operation.Join;
import io.ringsim.operation.Operation;
import io.ringsim.operation.Operation.Outcome;
import io.ringsim.operation.OperationKind;
import io.ringsim.operation.OperationKind.Effect;
import io.ringsim.operation.Request;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Sends operations to the nodes of a ring, and tracks them until they end. It also tracks the automatic operations:
 * attempts to join that a node begins without a request.
 */
final class RingOperations {
    private final RunningRing ring;
    private final List<RingObserver> listeners;
    private final List<TrackedOperation> operations = new ArrayList<>();

    /** The operations without an outcome, and the node that runs each. A starting node may have several. */
    private final Map<TrackedOperation, RunningNode> unfinished = new LinkedHashMap<>();

    RingOperations(RunningRing ring, List<RingObserver> listeners) {
        this.ring = ring;
        this.listeners = listeners;
    }

    List<TrackedOperation> allOperations() {
        return Collections.unmodifiableList(operations);
    }

    List<TrackedOperation> unfinished() {
        return List.copyOf(unfinished.keySet());
    }

    int endedCount() {
        return operations.size() - unfinished.size();
    }

    /** Sends a request to a node. If the node has begun the requested join by itself, returns that attempt. */
    TrackedOperation start(RunningNode node, Request request) {
        boolean joins = request.kind().has(Effect.JOINS);
        var automaticJoin =
                node.operation().filter(TrackedOperation::isAutomatic).filter(attempt -> isCurrentJoin(node, attempt));
        if (joins && automaticJoin.isPresent()) {
            return automaticJoin.get();
        }

        var operation = TrackedOperation.of(ring, request);
        if (joins) {
            sendJoin(node, request, operation);
        } else {
            send(node, request, outcome -> end(operation, outcome));
        }
        track(node, operation);
        return operation;
    }

    /** Begins the join that is part of a node's start. */
    void joinAutomatically(RunningNode node, Request request) {
        var operation = TrackedOperation.automatic(ring, request);
        sendJoin(node, request, operation);
        trackAutomatic(node, operation);
    }

    private void sendJoin(RunningNode node, Request request, TrackedOperation operation) {
        var starts = ring.starts();
        boolean isPartOfStart = node.mode() == Mode.STARTING && node.isIdle();
        if (!node.hasBeenNormal()) {
            boolean isNewMember = node.hasLostDisk() && !starts.isMemberForPeers(node);
            node.place().beginJoin(request, isNewMember, node.disk()::stage);
            if (starts.optionsOf(node.id()).has(NodeOptions.Option.WRITE_SURVEY)) {
                operation.markSurvey();
            }
        }
        if (isPartOfStart) {
            starts.checkJoin(node, request)
                    .ifPresentOrElse(
                            refusal -> starts.onJoinEnded(node, operation, refusal),
                            () -> send(node, request, outcome -> starts.onJoinEnded(node, operation, outcome)));
        } else {
            send(node, request, outcome -> end(operation, outcome));
        }
    }

    /**
     * Ends the write survey of a node, with the checks of nodetool's {@code Join#execute}. The operation has the request
     * of the surveyed join, because it completes that join. For a node that is already a member, it has none.
     */
    TrackedOperation endSurvey(RunningNode node) {
        boolean hasStreamed = ring.operations().stream()
                .filter(operation -> operation.isSurvey() && operation.node().equals(node.id()))
                .reduce((earlier, later) -> later)
                .filter(TrackedOperation::isCompleted)
                .isPresent();
        if (!node.isMemberInSurvey() && (node.mode() != Mode.JOINING || !hasStreamed)) {
            var reason = node.hasBeenNormal() ? " has already joined the ring" : " has not completed its bootstrap";
            var refusal = new Operation.Refused(Operation.Cause.WRONG_STATE, node + reason);
            return TrackedOperation.refused(OperationKind.JOIN, node.id(), ring, refusal);
        }
        var operation = node.isMemberInSurvey()
                ? TrackedOperation.withoutRequest(ring, OperationKind.JOIN, node.id())
                : TrackedOperation.of(ring, node.unfinishedJoin().orElseThrow());
        send(node, new Join(node.id(), node.location(), node.tokens()), outcome -> end(operation, outcome));
        track(node, operation);
        return operation;
    }

    /** Returns whether an attempt is still running, or has made the node a member. */
    private boolean isCurrentJoin(RunningNode node, TrackedOperation attempt) {
        return !attempt.isDone() || (attempt.isCompleted() && countsAsMemberAfterJoin(node));
    }

    /** Returns whether a completed join counts as membership. Outside whole hosts, the node must have been NORMAL. */
    private boolean countsAsMemberAfterJoin(RunningNode node) {
        return ring.deployment().joinsAutomatically() || node.hasBeenNormal();
    }

    TrackedOperation restart(RunningNode node, Duration downtime) {
        var refusal = OrderlyRestart.refusalReason(node);
        if (refusal.isPresent()) {
            return TrackedOperation.refused(
                    OperationKind.RESTART,
                    node.id(),
                    ring,
                    new Operation.Refused(Operation.Cause.WRONG_STATE, refusal.get()));
        }
        var operation = TrackedOperation.withoutRequest(ring, OperationKind.RESTART, node.id());
        track(node, operation);
        ring.simulation().events().schedule(0, new OrderlyRestart(ring, node, downtime, operation)::begin);
        return operation;
    }

    void onRestartStep(TrackedOperation restart) {
        listeners.forEach(listener -> listener.onRestartStep(ring.now(), restart));
    }

    /**
     * Records an attempt to join that a host has begun by itself, after a failure or a restart. Refusals, which
     * a host retries every two seconds, are left out.
     */
    void trackIfAutomatic(Node.OperationProgressed progress) {
        var node = ring.node(progress.node());
        // Only a checkpoint or a streaming event is taken as proof that the attempt was not refused.
        boolean isAccepted =
                !(progress.event() instanceof Operation.Step || progress.event() instanceof Operation.Ended);
        boolean isJoinOfHost = ring.deployment().joinsAutomatically()
                && progress.request().kind().has(Effect.JOINS);
        if (isJoinOfHost && isAccepted && !hasUnfinishedOperation(node)) {
            trackAutomatic(node, TrackedOperation.automatic(ring, progress.request()));
        }
    }

    private boolean hasUnfinishedOperation(RunningNode node) {
        return unfinished.containsValue(node);
    }

    private void trackAutomatic(RunningNode node, TrackedOperation operation) {
        track(node, operation);
        listeners.forEach(listener -> listener.onAutomaticOperation(ring.now(), operation));
    }

    void track(RunningNode node, TrackedOperation operation) {
        if (!operation.hasEffect(Effect.CONCURRENT) && !operation.isStart() && node.isIdle()) {
            node.setOperation(operation);
        }
        operations.add(operation);
        unfinished.put(operation, node);
    }

    void onJoinAttempted(RunningNode node, Outcome outcome) {
        node.operation().filter(TrackedOperation::isAutomatic).ifPresent(operation -> end(operation, outcome));
    }

    void onStreamedForPeer(Node.StreamedForPeer part) {
        for (var operation : unfinished.keySet()) {
            if (operation.ownsStreamsOf(part.request())) {
                operation.progress().add(ring.now(), part.event());
            }
        }
    }

    void send(RunningNode node, Request request, Consumer<Outcome> onOutcome) {
        var process = node.process();
        ring.ask(Outcome.class, replyTo -> process.tell(new Node.Operate(request, replyTo)), onOutcome);
    }

    void end(TrackedOperation operation, Outcome outcome) {
        if (unfinished.remove(operation) != null) {
            operation.end(withKnownCause(outcome, operation.startedAt()), ring.now());
            operation
                    .evictedNode()
                    .flatMap(ring::find)
                    .ifPresent(node -> ring.starts().onEvicted(node, operation));
        }
    }

    private Outcome withKnownCause(Outcome outcome, Duration start) {
        if (outcome instanceof Operation.Failed failed) {
            return new Operation.Failed(withKnownCause(failed.why(), start), failed.sessions());
        }
        return outcome instanceof Operation.Refused refused
                ? new Operation.Refused(withKnownCause(refused.why(), start))
                : outcome;
    }

    /** Tells a dead peer from a broken link, which the node that reports the failure cannot do. */
    private Operation.Failure withKnownCause(Operation.Failure failure, Duration start) {
        var ends = failure.nodes();
        boolean isSilence =
                failure.cause() == Operation.Cause.NODE_DOWN || failure.cause() == Operation.Cause.UNREACHABLE;
        if (!isSilence || ends.size() < 2) {
            return failure;
        }
        var down = ends.stream()
                .filter(end ->
                        ring.find(end).map(node -> node.wasDownSince(start)).orElse(true))
                .toList();
        // A failure with more than two ends lists their common end first.
        return down.size() >= ends.size() - 1 || down.contains(ends.get(0))
                ? new Operation.Failure(Operation.Cause.NODE_DOWN, down, failure.reason())
                : new Operation.Failure(Operation.Cause.UNREACHABLE, ends, failure.reason());
    }

    /** Fails the matching operations of all nodes in a process that has ended. */
    void interrupt(RunningNode target, String reason, Predicate<TrackedOperation> filter) {
        for (var node : target.nodesInProcess()) {
            for (var operation : unfinished()) {
                if (node.equals(unfinished.get(operation)) && filter.test(operation)) {
                    operation.markInterrupted();
                    end(
                            operation,
                            new Operation.Failed(
                                    Operation.Failure.of(Operation.Cause.NODE_DOWN, node + " " + reason, node.id()),
                                    List.of()));
                }
            }
        }
    }
}
