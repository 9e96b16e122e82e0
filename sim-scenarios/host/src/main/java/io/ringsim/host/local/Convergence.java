package io.ringsim.host.local;

import io.ringsim.host.Readiness;
import io.ringsim.node.Node;
import io.ringsim.ring.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Decides whether the nodes on one side of a partition, or of a whole ring, have seen all changes.
 *
 * @param side the states of running nodes that can reach each other
 * @param delayed the paused and slow nodes, which may lag behind the metadata log
 * @param departed the nodes that have left on this side
 */
record Convergence(List<Node.State> side, Predicate<NodeId> delayed, List<NodeId> departed) {
    /** Returns the first change that a node has not seen, or empty if there is none. */
    Optional<String> firstUnseenChange() {
        for (var state : side) {
            var problem = changeUnseenBy(state);
            if (problem.isPresent()) {
                return Optional.of(state.node() + " " + problem.get());
            }
        }
        return Optional.empty();
    }

    private Optional<String> changeUnseenBy(Node.State state) {
        var knowledge = state.knowledge();
        var peers = side.stream()
                .map(Node.State::node)
                .filter(peer -> !peer.equals(state.node()))
                .sorted()
                .toList();
        if (!List.copyOf(knowledge.up()).equals(peers)) {
            return Optional.of("has marked " + knowledge.up() + " UP instead of " + peers);
        }
        for (var formerNode : departed) {
            if (knowledge.view().knows(formerNode)) {
                return Optional.of("still has " + formerNode + " in its ring");
            }
        }
        return side.stream().flatMap(peer -> disagreement(state, peer).stream()).findFirst();
    }

    private Optional<String> disagreement(Node.State state, Node.State peer) {
        var view = state.knowledge().view();
        if (!view.ring().nodes().contains(peer.node())
                || view.generation(peer.node()) < peer.record().generation()) {
            return Optional.of("has not seen the start of " + peer.node());
        }
        if (delayed.test(state.node()) || delayed.test(peer.node())) {
            return Optional.empty();
        }
        var peerMetadata = peer.record().metadata();
        boolean hasSameSchema = state.record().metadata().epoch() == peerMetadata.epoch()
                && peerMetadata.schema().equals(Optional.of(state.schema()));
        boolean seesOtherSchema = !state.node().equals(peer.node())
                && state.knowledge().otherSchema().containsKey(peer.node());
        return hasSameSchema && !seesOtherSchema
                ? Optional.empty()
                : Optional.of("does not agree with " + peer.node() + " on the schema of epoch " + peerMetadata.epoch());
    }

    /**
     * Describes a change of the metadata log's voters that is due after a node of this host has joined or left. Returns
     * empty if no change is due, or if this side cannot commit it.
     */
    Optional<String> pendingVoter(String host) {
        for (var state : side) {
            var entry = state.record().metadata().committed().orElseThrow();
            boolean isChangeDue = Readiness.isDueToVote(state, host)
                    || entry.voterNames().stream().anyMatch(departed::contains);
            boolean canCommit =
                    entry.hasMajority(state.knowledge().alive(state.node()).and(delayed.negate()))
                            && !delayed.test(state.node());
            if (isChangeDue && canCommit) {
                return Optional.of(state.node() + " still has the metadata voters " + entry.voterNames());
            }
        }
        return Optional.empty();
    }
}
