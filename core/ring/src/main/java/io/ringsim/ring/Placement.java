package io.ringsim.ring;

import java.util.stream.IntStream;

/** Computes a strategy's replicas for each position of one ring, as node indices. */
interface Placement {
    int[] at(int position);

    /**
     * Returns whether a node's ranges are contiguous backwards from each of its tokens: if the node is skipped at one
     * position, it is also skipped at all earlier positions back to its previous token.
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
        var same = strategy instanceof EverywhereStrategy
                ? IntStream.range(0, ring.nodes().size()).toArray()
                : new int[0];
        return position -> same;
    }

    /** Chooses the next distinct nodes on the ring. */
    record SimplePlacement(TokenRing ring, int replicationFactor) implements Placement {
        @Override
        public int[] at(int position) {
            int wanted = Math.min(replicationFactor, ring.nodes().size());
            var chosen = new NodeIndexSet(wanted);
            for (int at = position; chosen.count() < wanted; at = at + 1 == ring.size() ? 0 : at + 1) {
                chosen.add(ring.ownerAt(at));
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
        public int[] at(int position) {
            int wanted = Math.max(1, Math.min(replicationFactor, ring.nodes().size()));
            var chosen = new NodeIndexSet(wanted);
            chosen.add(ring.ownerAt(position));
            var primaryLocation = ring.locationAt(ring.ownerAt(position));
            boolean hasOtherDatacenter = false;
            boolean hasOtherRack = false;
            for (int step = 1;
                    step < ring.size() && chosen.count() < wanted && !(hasOtherDatacenter && hasOtherRack);
                    step++) {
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
            for (int step = 1; step < ring.size() && chosen.count() < wanted; step++) {
                chosen.add(ring.ownerAt((position + step) % ring.size()));
            }
            return chosen.toArray();
        }
    }
}
