package io.ringsim.check;

import io.ringsim.coordinator.RequestTargets;
import io.ringsim.metadata.RingTopology;
import io.ringsim.node.Node;
import io.ringsim.operation.RingKnowledge;
import io.ringsim.operation.TopologyProtocol;
import io.ringsim.process.RingInspector;
import io.ringsim.process.RingObserver;
import io.ringsim.ring.Endpoint;
import io.ringsim.ring.NaiveReplicas;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.ReplicaChange;
import io.ringsim.verdict.Check;
import io.ringsim.verdict.CheckResult;
import io.ringsim.verdict.Violation;
import io.ringsim.verdict.ViolationKind;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The checks of pending ranges, which differ with the ring's {@link TopologyProtocol}. */
public sealed interface ProtocolChecks {
    static ProtocolChecks of(RingInspector ring) {
        return switch (ring.settings().operations().topologyProtocol()) {
            case LOG -> new Logged(ring);
            case GOSSIP -> new Gossiped(ring);
        };
    }

    /** Returns the observers that only this protocol has. */
    default List<RingObserver> observers(LogAssertions log, InvariantChecks invariants) {
        return List.of();
    }

    /**
     * Checks that a node's pending ranges are known before streaming starts, so that no write misses the new replicas.
     *
     * @param mover the node that is about to join, leave or move
     * @param isGossipTimely whether no recent fault, restart or eviction may have delayed gossip
     */
    void checkPendingRanges(NodeId mover, BooleanSupplier isGossipTimely, InvariantChecks invariants);

    /** Checks that every node, by its own ring view, sends writes to all current and pending replicas. */
    CheckResult checkWriteTargets();

    /** The checks of the metadata log, which apply under all faults, and also to concurrent changes. */
    record Logged(RingInspector ring) implements ProtocolChecks {
        @Override
        public List<RingObserver> observers(LogAssertions log, InvariantChecks invariants) {
            return ring.settings().operations().quorumSources()
                    ? List.of(log.changeObserver(), new RestoredRanges(ring, invariants))
                    : List.of(log.changeObserver());
        }

        /**
         * Considers the old replicas of each range that the mover sees as up. Every replica that loses the range must know of
         * the change, and the replicas that do not know of it must not form a quorum.
         */
        @Override
        public void checkPendingRanges(NodeId mover, BooleanSupplier isGossipTimely, InvariantChecks invariants) {
            invariants.checkAlways(
                    Check.PENDING_RANGES_ARE_KNOWN, () -> checkReplicasKnowChange(ring.nodeStates(), mover));
        }

        @Override
        public CheckResult checkWriteTargets() {
            return PlacementCheck.checkWriteTargets(
                    ring, view -> Optional.of(view.futureRings().values()), RequestTargets::writeTargetsInAllRings);
        }

        /** Returns a violation for each group of replicas that could still serve a request as if the node's change had not begun. */
        private static CheckResult checkReplicasKnowChange(List<Node.State> states, NodeId mover) {
            var byNode = new TreeMap<NodeId, RingKnowledge>();
            states.forEach(state -> byNode.put(state.node(), state.knowledge()));
            var moverKnowledge = byNode.get(mover);
            var moverState = moverKnowledge == null ? Optional.<Endpoint>empty() : stateIn(moverKnowledge, mover);
            if (moverKnowledge == null || moverState.isEmpty()) {
                return CheckResult.of(/* examined= */ 0, List.of());
            }
            Predicate<NodeId> isUnaware =
                    node -> moverKnowledge.up().contains(node) && lacksChange(byNode.get(node), moverKnowledge, mover);

            var ring = moverKnowledge.view().ring();
            var violations = new LinkedHashSet<Violation>();
            for (var keyspace : moverKnowledge.keyspaces()) {
                var strategy = keyspace.replication();
                var after = moverKnowledge.view().futureRings().getOrDefault(mover, ring.without(mover));
                for (var change : ReplicaChange.between(ring, after, strategy)) {
                    var unaware =
                            change.before().stream().filter(isUnaware).sorted().toList();
                    boolean isUnawareQuorum = unaware.size() > change.before().size() / 2;
                    if (isUnawareQuorum || change.losing().stream().anyMatch(isUnaware)) {
                        violations.add(Violation.of(
                                ViolationKind.PENDING_RANGES_UNKNOWN,
                                mover + " streams, but the replicas " + unaware + " do not know its pending ranges",
                                unaware));
                    }
                }
            }
            return CheckResult.of(states.size(), List.copyOf(violations));
        }

        /** Returns whether a running peer is at an older epoch than the mover, in which the mover has another state. */
        private static boolean lacksChange(@Nullable RingKnowledge peer, RingKnowledge moverKnowledge, NodeId mover) {
            if (peer == null || stateIn(peer, mover).equals(stateIn(moverKnowledge, mover))) {
                return false;
            }
            return peer.topology()
                    .filter(topology -> topology.epoch() < moverKnowledge.topologyEpoch())
                    .isPresent();
        }

        private static Optional<Endpoint> stateIn(RingKnowledge knowledge, NodeId node) {
            return knowledge.placementOf(node).map(RingTopology.NodePlacement::state);
        }
    }

    /** The checks of gossip, which apply only while it is timely, and to changes whose order does not matter. */
    record Gossiped(RingInspector ring) implements ProtocolChecks {
        /**
         * Requires every running member to know of the change. A node that replaces a dead node of the same name has no
         * pending ranges, so every member must see that node as down instead.
         */
        @Override
        public void checkPendingRanges(NodeId mover, BooleanSupplier isGossipTimely, InvariantChecks invariants) {
            if (isGossipTimely.getAsBoolean()) {
                invariants.checkAlways(
                        Check.PENDING_RANGES_ARE_KNOWN,
                        () -> checkMembersKnowChange(RingInvariants.members(ring), mover));
            } else {
                invariants.skip(
                        Check.PENDING_RANGES_ARE_KNOWN, "a recent fault, restart or eviction may have delayed gossip");
            }
        }

        @Override
        public CheckResult checkWriteTargets() {
            return PlacementCheck.checkWriteTargets(
                    ring,
                    view -> NaiveReplicas.ringAfterChanges(view).map(List::of),
                    (view, keyspace, token) -> view.writeTargets(keyspace.replication(), token));
        }

        private static CheckResult checkMembersKnowChange(List<Node.State> members, NodeId mover) {
            var violations = members.stream()
                    .filter(state -> !knowsPendingChange(state.knowledge(), mover))
                    .map(state -> Violation.of(
                            ViolationKind.PENDING_RANGES_UNKNOWN,
                            state.node() + " does not know the pending ranges of " + mover,
                            state.node()))
                    .toList();
            return CheckResult.of(members.size(), violations);
        }

        private static boolean knowsPendingChange(RingKnowledge knowledge, NodeId mover) {
            var view = knowledge.view();
            boolean isHibernating =
                    view.ring().isMember(mover) && !knowledge.up().contains(mover);
            return view.joining().containsKey(mover)
                    || view.leaving().contains(mover)
                    || view.moving().containsKey(mover)
                    || isHibernating;
        }
    }
}
