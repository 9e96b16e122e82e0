package io.ringsim.check;

import io.ringsim.node.Mode;
import io.ringsim.operation.OperationKind.Effect;
import io.ringsim.process.NodeInspector;
import io.ringsim.process.RingInspector;
import io.ringsim.process.TrackedOperation;
import io.ringsim.ring.Status;
import io.ringsim.spi.NodeRecord;
import io.ringsim.verdict.CheckResult;
import io.ringsim.verdict.Violation;
import io.ringsim.verdict.ViolationKind;
import java.util.ArrayList;
import java.util.Optional;

/**
 * Compares the membership of the ring with the outcomes of the operations that change it. A <em>departure</em> is an
 * operation after which its node is LEFT or REMOVED.
 */
final class MembershipOutcomes {
    private MembershipOutcomes() {}

    /** Implements {@link RingInvariants#membershipMatchesOperations}. */
    static CheckResult membershipMatchesOperations(RingInspector ring) {
        var violations = new ArrayList<Violation>();
        var view = RingInvariants.referenceView(ring);
        if (view.isEmpty()) {
            return RingInvariants.noRunningMember();
        }
        for (var member : view.get().ring().nodes()) {
            var node = ring.node(member);
            if (isStuckStarting(node) && !ring.hasLostDisk(member)) {
                violations.add(Violation.of(
                        ViolationKind.STUCK_STARTING,
                        node + " is a member, but has been stuck in STARTING since its restart",
                        member));
            }
        }
        for (var node : ring.nodes()) {
            var last = lastMembershipChange(ring, node).filter(TrackedOperation::isDone);
            if (last.isEmpty()) {
                continue;
            }
            boolean isMember = view.get().ring().isMember(node.id());
            if (isDeparture(last.get())) {
                checkRemoval(ring, node, isMember).ifPresent(violations::add);
                checkDeparture(ring, node, last.get(), isMember).ifPresent(violations::add);
            } else {
                checkJoin(ring, node, last.get(), isMember).ifPresent(violations::add);
            }
        }
        return CheckResult.of(ring.nodes().size(), violations);
    }

    private static boolean isStuckStarting(NodeInspector node) {
        boolean isStarting = node.isRunning() && node.mode() == Mode.STARTING && !node.isMemberInSurvey();
        return isStarting && !node.isPaused() && !node.isRestartPending();
    }

    static Optional<TrackedOperation> lastMembershipChange(RingInspector ring, NodeInspector node) {
        return ring.operations().stream()
                .filter(operation -> operation.node().equals(node.id())
                        && operation.hasBegun()
                        && (isDeparture(operation) || operation.leadsTo(Status.NORMAL)))
                .reduce((earlier, later) -> later);
    }

    /** Checks that a node is a member exactly if its join succeeded. See {@link #wasMember} for the exempt nodes. */
    private static Optional<Violation> checkJoin(
            RingInspector ring, NodeInspector node, TrackedOperation join, boolean isMember) {
        boolean isUnknown = isProgressUnknown(node, join);
        boolean hasJoined = (join.isCompleted() && !join.isSurvey())
                || (join.wasInterrupted() && node.disk().stage() == NodeRecord.Stage.COMPLETED);
        if (isUnknown || isMember == hasJoined || wasMember(ring, node)) {
            return Optional.empty();
        }
        var problem = isMember ? " is a member although its " + join.name() + " failed" : " joined but is not a member";
        return Optional.of(wrongMembership(node, problem, "join"));
    }

    /** Checks that a node that is no longer a member has stopped serving, if the deployment makes it obey an eviction. */
    private static Optional<Violation> checkRemoval(RingInspector ring, NodeInspector node, boolean isMember) {
        boolean servesAfterRemoval = !isMember && node.isRunning() && node.mode() == Mode.NORMAL;
        return servesAfterRemoval && ring.deployment().obeysEviction()
                ? Optional.of(wrongMembership(node, " was removed, but is NORMAL and serves clients", "removal"))
                : Optional.empty();
    }

    /** Checks that a node is still a member exactly if its decommission or removal failed, or it has returned since. */
    private static Optional<Violation> checkDeparture(
            RingInspector ring, NodeInspector node, TrackedOperation departure, boolean isMember) {
        boolean hasReturned = node.lastReturn().isPresent() && node.isPresent() && departure.leadsTo(Status.REMOVED);
        boolean hasLeft = (hasCompletedMeanwhile(ring, departure) && !hasReturned)
                || node.disk().stage() == NodeRecord.Stage.DECOMMISSIONED;
        boolean isUndecidable = isProgressUnknown(node, departure)
                || (!hasLeft && departure.leadsTo(Status.REMOVED) && wasRemovalInterrupted(ring, node));
        if (isUndecidable || isMember != hasLeft) {
            return Optional.empty();
        }
        var problem = isMember
                ? " has left, but its peers still count it as a member"
                : " is not a member although it failed to leave";
        return Optional.of(wrongMembership(node, problem, "departure"));
    }

    /** Returns whether an operation was interrupted and the node's disk, the only record of its progress, is lost. */
    private static boolean isProgressUnknown(NodeInspector node, TrackedOperation operation) {
        return operation.wasInterrupted() && node.hasLostDisk();
    }

    private static Violation wrongMembership(NodeInspector node, String problem, String cause) {
        return Violation.of(ViolationKind.WRONG_MEMBERSHIP, node + problem, node.id())
                .withCause(cause);
    }

    /**
     * Returns whether the operation, or a concurrent departure of its node, completed. Of two concurrent removals of a
     * node, one fails.
     */
    private static boolean hasCompletedMeanwhile(RingInspector ring, TrackedOperation operation) {
        // A coordinator can also begin to remove a node before it learns that another removal has completed.
        boolean isRemovedAlready = ring.operations().stream()
                .filter(earlier -> earlier.node().equals(operation.node()))
                .filter(earlier ->
                        earlier.hasEffect(Effect.JOINS) || (earlier.isCompleted() && earlier.leadsTo(Status.REMOVED)))
                .reduce((earlier, later) -> later)
                .filter(latest -> latest.leadsTo(Status.REMOVED))
                .isPresent();
        if (isRemovedAlready) {
            return true;
        }
        return ring.operations().stream()
                .filter(departure -> departure.node().equals(operation.node())
                        ? isDeparture(departure)
                        : departure.deadNode().equals(Optional.of(operation.node())))
                .anyMatch(departure -> departure.isCompleted()
                        && departure.endedAt().orElseThrow().compareTo(operation.startedAt()) >= 0);
    }

    /**
     * Returns whether the coordinator of the node's removal stopped during the removal. It may have announced
     * completion just before.
     */
    private static boolean wasRemovalInterrupted(RingInspector ring, NodeInspector node) {
        return ring.operations().stream()
                .anyMatch(operation -> operation.node().equals(node.id())
                        && operation.leadsTo(Status.REMOVED)
                        && operation.wasInterrupted());
    }

    private static boolean isDeparture(TrackedOperation operation) {
        return operation.leadsTo(Status.LEFT) || operation.leadsTo(Status.REMOVED);
    }

    /** Returns whether the node is an initial member, or has completed an operation other than a departure. */
    private static boolean wasMember(RingInspector ring, NodeInspector node) {
        return ring.operations().stream()
                        .anyMatch(operation -> operation.node().equals(node.id())
                                && !isDeparture(operation)
                                && !operation.isStart()
                                && !operation.isSurvey()
                                && operation.isCompleted())
                || ring.design().members().stream()
                        .anyMatch(member -> member.node().equals(node.id()));
    }
}
