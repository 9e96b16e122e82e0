package io.ringsim.process;

import io.ringsim.node.Node;
import io.ringsim.operation.Operation;
import io.ringsim.operation.Operation.Outcome;
import io.ringsim.operation.OperationKind.Effect;
import io.ringsim.operation.Request;
import io.ringsim.operation.TopologyProtocol;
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

        boolean isInitialStreamingJoin =
                joins && request.kind().has(Effect.STREAMS_GAINED_RANGES) && !node.hasBeenNormal();
        if (isInitialStreamingJoin) {
            node.setUnfinishedJoin(request);
        }
        var operation = TrackedOperation.of(ring, request);
        send(node, request, outcome -> end(operation, outcome));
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
                    OrderlyRestart.NAME,
                    node.id(),
                    ring,
                    new Operation.Refused(Operation.Cause.WRONG_STATE, refusal.get()));
        }
        var operation = TrackedOperation.restartOf(ring, node.id());
        track(node, operation);
        ring.simulation().events().schedule(0, new OrderlyRestart(ring, node, downtime, operation)::begin);
        return operation;
    }

    void onRestartStep(TrackedOperation restart) {
        listeners.forEach(listener -> listener.onRestartStep(ring.now(), restart));
    }

    /**
     * Repeats the unfinished join of a node that has started, as Cassandra's {@code StorageService#joinTokenRing} does.
     * This applies only to the Cassandra profiles, and not to whole hosts, which retry by themselves.
     */
    void onStarted(RunningNode node) {
        boolean repeatsJoinAtStartup = !ring.deployment().joinsAutomatically()
                && ring.settings().operations().topologyProtocol() == TopologyProtocol.GOSSIP;
        if (!repeatsJoinAtStartup) {
            return;
        }
        node.unfinishedJoin().ifPresent(request -> {
            var operation = trackAutomatic(node, request);
            send(node, request, outcome -> onStartupJoinEnded(node, operation, outcome));
        });
    }

    private void onStartupJoinEnded(RunningNode node, TrackedOperation operation, Outcome outcome) {
        end(operation, outcome);
        if (outcome.cause() == Operation.Cause.RESUME_DISABLED) {
            // Cassandra exits if it may not resume the join.
            var process = node.process();
            ring.simulation().events().schedule(0, () -> {
                boolean isSameProcessRunning =
                        node.isRunning() && node.process().equals(process);
                if (isSameProcessRunning) {
                    ring.processes().endProcess(node, Shutdown.KILL, "exited");
                }
            });
        }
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
            trackAutomatic(node, progress.request());
        }
    }

    private boolean hasUnfinishedOperation(RunningNode node) {
        return unfinished.containsValue(node);
    }

    private TrackedOperation trackAutomatic(RunningNode node, Request request) {
        var operation = TrackedOperation.automatic(ring, request);
        track(node, operation);
        listeners.forEach(listener -> listener.onAutomaticOperation(ring.now(), operation));
        return operation;
    }

    private void track(RunningNode node, TrackedOperation operation) {
        boolean isBusy = node.operation().filter(last -> !last.isDone()).isPresent();
        if (!operation.hasEffect(Effect.CONCURRENT) && !isBusy) {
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
            operation.evictedNode().flatMap(ring::find).ifPresent(RunningNode::markEvicted);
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
