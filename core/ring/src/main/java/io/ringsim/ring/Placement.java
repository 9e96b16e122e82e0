package io.ringsim.ring;

import java.util.stream.IntStream;

/**
 * Computes a strategy's replicas in one ring. Tokens are identified by position and nodes by index, as defined in
 * {@link TokenRing}.
 */
interface Placement {
    /** Returns the replicas of the range that ends at a position, primary replica first. */
    int[] replicasAt(int position);

    /**
     * Returns whether the ranges that a node replicates form an unbroken run before each of its tokens. If so, a search
     * that walks backwards from one of the node's tokens can stop at the first range that the node does not replicate.
     */
    default boolean hasContiguousRanges() {
        return false;
    }

    static Placement of(ReplicationStrategy strategy, TokenRing ring) {
        if (strategy instanceof SimpleStrategy simple) {
            return new SimplePlacement(ring, simple.replicationFactor());
        }
        if (strategy instanceof OldNetworkTopologyStrategy old) {
            return new RackAwarePlacement(ring, old.replicationFactor());
        }
        if (strategy instanceof NetworkTopologyStrategy topology) {
            return new TopologyPlacement(ring, topology.datacenters());
        }
        if (strategy instanceof DatacenterShardStrategy shard) {
            return new ShardPlacement(ring, shard.datacenters());
        }
        if (strategy instanceof CustomStrategy custom) {
            return custom.placement(ring);
        }
        var fixedReplicas = strategy instanceof EverywhereStrategy
                ? IntStream.range(0, ring.nodes().size()).toArray()
                : new int[0];
        return position -> fixedReplicas;
    }

    /** Chooses the next distinct nodes on the ring. */
    record SimplePlacement(TokenRing ring, int replicationFactor) implements Placement {
        @Override
        public int[] replicasAt(int position) {
            int replicaCount = Math.min(replicationFactor, ring.nodes().size());
            var chosen = new NodeIndexSet(replicaCount);
            int next = position;
            while (chosen.count() < replicaCount) {
                chosen.add(ring.ownerAt(next));
                next = next + 1 == ring.size() ? 0 : next + 1;
            }
            return chosen.toArray();
        }

        @Override
        public boolean hasContiguousRanges() {
            return true;
        }
    }

    /**
     * Chooses the owner, a node in another datacenter, a node in another rack of the owner's datacenter, then the next
     * nodes.
     */
    record RackAwarePlacement(TokenRing ring, int replicationFactor) implements Placement {
        @Override
        public int[] replicasAt(int position) {
            int replicaCount =
                    Math.max(1, Math.min(replicationFactor, ring.nodes().size()));
            var chosen = new NodeIndexSet(replicaCount);
            chosen.add(ring.ownerAt(position));
            var primaryLocation = ring.locationAt(ring.ownerAt(position));
            boolean hasOtherDatacenter = false;
            boolean hasOtherRack = false;
            for (int step = 1; step < ring.size() && chosen.count() < replicaCount; step++) {
                if (hasOtherDatacenter && hasOtherRack) {
                    break;
                }
                int owner = ring.ownerAt((position + step) % ring.size());
                var ownerLocation = ring.locationAt(owner);
                if (!ownerLocation.datacenter().equals(primaryLocation.datacenter())) {
                    if (!hasOtherDatacenter) {
                        hasOtherDatacenter = true;
                        chosen.add(owner);
                    }
                } else if (!hasOtherRack && !ownerLocation.rack().equals(primaryLocation.rack())) {
                    hasOtherRack = true;
                    chosen.add(owner);
                }
            }
            for (int step = 1; step < ring.size() && chosen.count() < replicaCount; step++) {
                chosen.add(ring.ownerAt((position + step) % ring.size()));
            }
            return chosen.toArray();
        }
    }
}
