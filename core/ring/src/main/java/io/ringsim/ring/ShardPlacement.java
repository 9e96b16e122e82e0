package io.ringsim.ring;

import java.util.ArrayList;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The placement of {@link DatacenterShardStrategy}. Walks the ring twice: first for nodes in distinct racks, then for
 * the remaining replicas.
 */
record ShardPlacement(TokenRing ring, SortedMap<String, Integer> datacenters) implements Placement {
    @Override
    public int[] at(int position) {
        var left = new TreeMap<>(datacenters);
        var racks = new TreeMap<String, TreeSet<String>>();
        var chosen = new ArrayList<Integer>();
        for (boolean ownRack = true; ; ownRack = false) {
            for (int step = 0; step < ring.size(); step++) {
                int owner = ring.ownerAt((position + step) % ring.size());
                var ownerLocation = ring.locationAt(owner);
                if (left.getOrDefault(ownerLocation.datacenter(), 0) == 0 || chosen.contains(owner)) {
                    continue;
                }
                if (!ownRack
                        || racks.computeIfAbsent(ownerLocation.datacenter(), any -> new TreeSet<>())
                                .add(ownerLocation.rack())) {
                    chosen.add(owner);
                    left.merge(ownerLocation.datacenter(), -1, Integer::sum);
                }
            }
            if (!ownRack) {
                return chosen.stream().mapToInt(Integer::intValue).toArray();
            }
        }
    }
}
