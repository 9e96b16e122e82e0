package io.ringsim.ring;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * The placement of {@link DatacenterShardStrategy}. Walks the ring twice: first for nodes in distinct racks, then for
 * the remaining replicas.
 */
record ShardPlacement(TokenRing ring, SortedMap<String, Integer> datacenters) implements Placement {
    @Override
    public int[] replicasAt(int position) {
        var vacancies = new TreeMap<>(datacenters);
        var chosen = new ArrayList<Integer>();
        var usedRacks = new HashSet<Location>();
        fillVacancies(position, vacancies, chosen, usedRacks::add);
        fillVacancies(position, vacancies, chosen, any -> true);
        return chosen.stream().mapToInt(Integer::intValue).toArray();
    }

    /**
     * Walks the ring once, and chooses nodes for the datacenters that still lack replicas.
     *
     * @param claimRack called with the location of a node that is about to be chosen; returns false to skip the node
     */
    private void fillVacancies(
            int position, Map<String, Integer> vacancies, List<Integer> chosen, Predicate<Location> claimRack) {
        for (int step = 0; step < ring.size(); step++) {
            int owner = ring.ownerAt((position + step) % ring.size());
            var location = ring.locationAt(owner);
            boolean isCandidate = vacancies.getOrDefault(location.datacenter(), 0) > 0 && !chosen.contains(owner);
            if (isCandidate && claimRack.test(location)) {
                chosen.add(owner);
                vacancies.merge(location.datacenter(), -1, Integer::sum);
            }
        }
    }
}
