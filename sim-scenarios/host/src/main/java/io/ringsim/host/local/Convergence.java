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
    Optional<String> pending() {
        return side.stream()
                .flatMap(state -> pending(state).map(problem -> state.node() + " " + problem).stream())
                .findFirst();
    }

    private Optional<String> pending(Node.State state) {
        var knowledge = state.knowledge();
        var peers = side.stream()
                .map(Node.State::node)
                .filter(peer -> !peer.equals(state.node()))
                .sorted()
                .toList();
        if (!List.copyOf(knowledge.up()).equals(peers)) {
            return Optional.of("has marked " + knowledge.up() + " UP instead of " + peers);
        }
        return departed.stream()
                .filter(knowledge.view()::knows)
                .findFirst()
                .map(formerNode -> "still has " + formerNode + " in its ring")
                .or(() -> side.stream()
                        .flatMap(peer -> pending(state, peer).stream())
                        .findFirst());
    }

    private Optional<String> pending(Node.State state, Node.State peer) {
        var view = state.knowledge().view();
        if (!view.ring().nodes().contains(peer.node())
                || view.generation(peer.node()) < peer.record().generation()) {
            return Optional.of("has not seen the start of " + peer.node());
        }
        if (delayed.test(state.node()) || delayed.test(peer.node())) {
            return Optional.empty();
        }
        var peerMetadata = peer.record().metadata();
        boolean agrees = state.record().metadata().epoch() == peerMetadata.epoch()
                && peerMetadata.schema().equals(Optional.of(state.schema()))
                && (state.node().equals(peer.node())
                        || !state.knowledge().otherSchema().containsKey(peer.node()));
        return agrees
                ? Optional.empty()
                : Optional.of("does not agree with " + peer.node() + " on the schema of epoch " + peerMetadata.epoch());
    }

    /** Returns a change of the metadata log's voters that is still to come after a node of this host has joined or left. */
    Optional<String> pendingVoter(String host) {
        for (var state : side) {
            var entry = state.record().metadata().committed().orElseThrow();
            boolean volunteers = Readiness.isDueToVote(state, host);
            if (entry.hasMajority(state.knowledge().alive(state.node()).and(delayed.negate()))
                    && !delayed.test(state.node())
                    && (volunteers || entry.voterNames().stream().anyMatch(departed::contains))) {
                return Optional.of(state.node() + " still has the metadata voters " + entry.voterNames());
            }
        }
        return Optional.empty();
    }
}
