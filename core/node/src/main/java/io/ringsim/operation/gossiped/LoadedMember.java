package io.ringsim.operation.gossiped;

import io.ringsim.operation.RingKnowledge;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.RingView;
import io.ringsim.ring.TokenRange;
import java.util.Comparator;
import java.util.Optional;

/**
 * The member whose primary range a joining node splits in Cassandra 0.6.
 *
 * @param load the load that the member reported, in bytes
 * @param joining the number of nodes that are already bootstrapping into the range
 */
record LoadedMember(NodeId node, TokenRange range, long load, long joining) {
    /**
     * Picks the live member with the fewest nodes bootstrapping into its range, breaking ties by highest load. Returns
     * empty if no live member has reported its load.
     */
    static Optional<LoadedMember> of(RingKnowledge knowledge) {
        var loads = knowledge.loads();
        var view = knowledge.view();
        return loads.keySet().stream()
                .filter(node -> view.ring().isMember(node) && knowledge.up().contains(node))
                .map(node -> of(node, view, loads.getOrDefault(node, 0L)))
                .min(Comparator.comparingLong(LoadedMember::joining)
                        .thenComparing(
                                Comparator.comparingLong(LoadedMember::load).reversed())
                        .thenComparing(LoadedMember::node));
    }

    private static LoadedMember of(NodeId node, RingView view, long load) {
        var range = view.ring().primaryRange(view.ring().tokensOf(node).get(0));
        long joining = view.joining().values().stream()
                .filter(tokens -> tokens.stream().anyMatch(range::contains))
                .count();
        return new LoadedMember(node, range, load, joining);
    }
}
