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

    List<NodeId> replicasAt(int position) {
        var replicas = cache.getPlain(position);
        if (replicas == null) {
            replicas = IntStream.of(placement.replicasAt(position))
                    .mapToObj(ring.nodes()::get)
                    .toList();
            cache.set(position, replicas);
        }
        return replicas;
    }

    /** Returns the positions of the ranges that the node replicates, ascending. */
    int[] positionsOf(NodeId node) {
        int nodeIndex = ring.indexOf(node);
        if (nodeIndex < 0) {
            return new int[0];
        }
        if (!placement.hasContiguousRanges()) {
            return IntStream.range(0, ring.size())
                    .filter(position -> isReplicaAt(nodeIndex, position))
                    .toArray();
        }
        return Arrays.stream(ring.positionsOf(nodeIndex))
                .flatMap(ownedPosition -> walkBackFrom(ownedPosition, nodeIndex))
                .sorted()
                .toArray();
    }

    /**
     * Returns the positions that the node replicates, going backwards from one of its tokens to its previous token
     * (exclusive).
     */
    private IntStream walkBackFrom(int ownedPosition, int nodeIndex) {
        var positions = IntStream.builder();
        int position = ownedPosition;
        while (isReplicaAt(nodeIndex, position)) {
            positions.add(position);
            position = position == 0 ? ring.size() - 1 : position - 1;
            if (ring.ownerAt(position) == nodeIndex) {
                break;
            }
        }
        return positions.build();
    }

    private boolean isReplicaAt(int nodeIndex, int position) {
        for (int replica : placement.replicasAt(position)) {
            if (replica == nodeIndex) {
                return true;
            }
        }
        return false;
    }
}
