package io.ringsim.ring;

import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.stream.IntStream;

/** A lazily filled cache of one strategy's replicas at each position of one ring. */
final class ReplicasByPosition {
    private final TokenRing ring;
    private final ReplicationStrategy strategy;
    private final Placement placement;
    private final AtomicReferenceArray<List<NodeId>> cache;

    ReplicasByPosition(TokenRing ring, ReplicationStrategy strategy) {
        this.ring = ring;
        this.strategy = strategy;
        this.placement = Placement.of(strategy, ring);
        this.cache = new AtomicReferenceArray<>(ring.size());
    }

    /** Returns whether this cache was created for the same strategy instance. An equal instance returns false. */
    @SuppressWarnings("ReferenceEquality") // an identity check is cheaper than equals
    boolean isOf(ReplicationStrategy other) {
        return strategy == other;
    }

    List<NodeId> at(int position) {
        var replicas = cache.getPlain(position);
        if (replicas == null) {
            replicas = IntStream.of(placement.at(position))
                    .mapToObj(ring.nodes()::get)
                    .toList();
            cache.set(position, replicas);
        }
        return replicas;
    }

    /** Returns the positions of the ranges that the node replicates, ascending. */
    int[] positionsOf(NodeId node) {
        int index = ring.indexOf(node);
        if (index < 0) {
            return new int[0];
        }
        if (!placement.hasContiguousRanges()) {
            return IntStream.range(0, ring.size())
                    .filter(position -> holds(index, position))
                    .toArray();
        }
        return Arrays.stream(ring.positionsOf(index))
                .flatMap(ownedPosition -> backFrom(ownedPosition, index))
                .sorted()
                .toArray();
    }

    /**
     * Returns the positions that the node replicates, going backwards from one of its tokens to its previous token
     * (exclusive).
     */
    private IntStream backFrom(int ownedPosition, int index) {
        return IntStream.iterate(ownedPosition, position -> position >= 0 && holds(index, position), position -> {
            int previous = position == 0 ? ring.size() - 1 : position - 1;
            return ring.ownerAt(previous) == index ? -1 : previous;
        });
    }

    private boolean holds(int index, int position) {
        for (int holder : placement.at(position)) {
            if (holder == index) {
                return true;
            }
        }
        return false;
    }
}
