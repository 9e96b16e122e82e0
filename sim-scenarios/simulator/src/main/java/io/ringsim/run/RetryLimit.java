package io.ringsim.run;

import io.ringsim.check.operation.HangDetector;
import io.ringsim.node.Mode;
import io.ringsim.node.Node;
import io.ringsim.operation.Alter;
import io.ringsim.operation.Operation;
import io.ringsim.operation.OperationKind;
import io.ringsim.process.RunningNode;
import io.ringsim.process.RunningRing;
import io.ringsim.process.TrackedOperation;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.TokenRange;
import io.ringsim.scenario.OperatorAction;
import java.time.Duration;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Decides when the simulated operator stops retrying: once nothing has been achieved for as long as counts as a hang, after
 * the last step and fault.
 *
 * <p>An achievement is a streamed range or a completed operation, and counts only the first time. Those of all operations
 * count, because a refused operation may be waiting for another one.
 */
final class RetryLimit {
    private record StreamedRange(String keyspace, TokenRange range, NodeId receiver) {}

    /** What an operation has changed: a keyspace for an alter, through whichever node, and otherwise its node. */
    private record Completion(OperationKind kind, Optional<NodeId> node, Optional<String> keyspace) {
        static Completion of(TrackedOperation operation) {
            var alter = operation.request(Alter.class);
            return alter.isPresent()
                    ? new Completion(
                            operation.kind(), Optional.empty(), alter.get().keyspace())
                    : new Completion(operation.kind(), Optional.of(operation.node()), Optional.empty());
        }
    }

    private final RunningRing ring;
    private final SettlingTracker settling;
    private final HangDetector hangs;
    private final Set<StreamedRange> streamedRanges = new HashSet<>();
    private final Set<Completion> completions = new HashSet<>();
    private Duration lastAchievement = Duration.ZERO;

    RetryLimit(RunningRing ring, SettlingTracker settling, HangDetector hangs) {
        this.ring = ring;
        this.settling = settling;
        this.hangs = hangs;
    }

    /** Records what an operation has achieved. Call this whenever one ends. */
    void onEnded(TrackedOperation operation) {
        boolean isNew = operation.isCompleted() && completions.add(Completion.of(operation));
        for (var transfer : operation.progress().transfers()) {
            isNew |= streamedRanges.add(new StreamedRange(transfer.keyspace(), transfer.range(), transfer.to()));
        }
        if (isNew) {
            lastAchievement = ring.now();
        }
    }

    /**
     * Returns whether to give up after an attempt that has just failed or has been postponed. An attempt that began before
     * the last change proves nothing, and neither does one during which another operation was running all the time.
     */
    boolean isReached(Duration attemptStart) {
        var lastChange = settling.lastScenarioChange();
        if (lastChange.isEmpty()) {
            return false;
        }
        var since = Collections.max(List.of(lastChange.get(), lastAchievement));
        boolean mayAwaitOther = ring.unfinishedOperations().stream()
                .anyMatch(other -> other.startedAt().compareTo(attemptStart) <= 0 && !hangs.hangs(other));
        return attemptStart.compareTo(since) > 0
                && ring.now().minus(since).compareTo(hangs.maxSilence()) >= 0
                && !mayAwaitOther;
    }

    /** Returns whether a replacement has found no source, and all members agree that it needs the dead host. */
    boolean isFutile(OperatorAction.Replace replace, Operation.Outcome outcome) {
        if (outcome.cause() != Operation.Cause.NO_SOURCE) {
            return false;
        }
        var members = ring.nodeStates().stream()
                .filter(state -> state.mode() == Mode.NORMAL)
                .toList();
        return !members.isEmpty() && members.stream().allMatch(state -> hostsQuorum(replace.dead(), state));
    }

    /** Returns whether a node's host has a quorum of a range. A single replica is replaced without its data. */
    private boolean hostsQuorum(NodeId node, Node.State view) {
        var host =
                ring.node(node).nodesInProcess().stream().map(RunningNode::id).toList();
        var datacenter = ring.node(node).location().datacenter();
        for (var keyspace : view.keyspaces()) {
            for (var token : view.ring().tokens()) {
                var local = keyspace.replication().replicas(view.ring(), token).stream()
                        .filter(replica ->
                                view.ring().location(replica).datacenter().equals(datacenter))
                        .toList();
                long hosted = local.stream().filter(host::contains).count();
                if (hosted > 1 && 2 * hosted > local.size()) {
                    return true;
                }
            }
        }
        return false;
    }
}
