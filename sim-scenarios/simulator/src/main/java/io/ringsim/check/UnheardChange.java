package io.ringsim.check;

import io.ringsim.node.Mode;
import io.ringsim.node.Node;
import io.ringsim.operation.Move;
import io.ringsim.process.NodeInspector;
import io.ringsim.process.RingInspector;
import io.ringsim.process.TrackedOperation;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Status;
import io.ringsim.ring.TokenRing;
import io.ringsim.spi.NodeRecord;
import io.ringsim.verdict.Violation;
import io.ringsim.verdict.ViolationKind;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * A join, move or departure that has taken effect on its node, and whose last status has not reached all members. Those
 * members use the wrong replicas, so other checks fail as a consequence.
 *
 * @param peers the members that still have the old ring; not empty
 */
record UnheardChange(TrackedOperation operation, List<NodeId> peers) {
    /** Returns the earliest such change of a settled ring. */
    static Optional<UnheardChange> findIn(RingInspector ring) {
        if (!RingInvariants.findTokenCollisions(ring).isEmpty()) {
            return Optional.empty(); // The peers have heard of both nodes, and ignore one of them.
        }
        var members = RingInvariants.members(ring).stream()
                .filter(state -> ring.node(state.node()).isPresent())
                .toList();
        return ring.nodes().stream()
                .flatMap(node -> MembershipOutcomes.lastMembershipChange(ring, node)
                        .filter(operation -> operation.isDone() && isInEffect(operation, node))
                        .stream())
                .map(operation -> new UnheardChange(operation, unawarePeers(operation, members)))
                .filter(change -> !change.peers.isEmpty())
                .min(Comparator.comparing(UnheardChange::endedAt));
    }

    private static boolean isInEffect(TrackedOperation operation, NodeInspector node) {
        if (operation.leadsTo(Status.NORMAL)) {
            return operation.isCompleted() && !operation.isSurvey() && node.isPresent();
        }
        boolean hasReturned = node.isRunning() && node.mode() == Mode.NORMAL;
        return !hasReturned && (operation.isCompleted() || node.disk().stage() == NodeRecord.Stage.DECOMMISSIONED);
    }

    private static List<NodeId> unawarePeers(TrackedOperation operation, List<Node.State> members) {
        return members.stream()
                .filter(state -> !shows(state.knowledge().view().ring(), operation))
                .map(Node.State::node)
                .filter(peer -> !peer.equals(operation.node()))
                .toList();
    }

    private static boolean shows(TokenRing view, TrackedOperation operation) {
        return operation
                .request(Move.class)
                .map(move -> move.node().equals(view.holder(move.token())))
                .orElseGet(() -> view.isMember(operation.node()) == operation.leadsTo(Status.NORMAL));
    }

    Duration endedAt() {
        return operation.endedAt().orElseThrow();
    }

    Violation toViolation() {
        var unaware = ", but its peers " + peers;
        if (!operation.leadsTo(Status.NORMAL)) {
            return violation("departure", " has left" + unaware + " still count it as a member");
        }
        return operation.hasRequestType(Move.class)
                ? violation("move", " has moved" + unaware + " still use its old token")
                : violation("join", " has joined" + unaware + " do not count it as a member");
    }

    private Violation violation(String cause, String problem) {
        return Violation.of(ViolationKind.WRONG_MEMBERSHIP, operation.node() + problem, operation.node())
                .withCause(cause);
    }
}
