package io.ringsim.plan;

import io.ringsim.client.ConsistencyLevel;
import io.ringsim.data.Amounts;
import io.ringsim.operation.Bootstrap;
import io.ringsim.operation.OperationSettings;
import io.ringsim.operation.Rebuild;
import io.ringsim.operation.Replace;
import io.ringsim.operation.Request;
import io.ringsim.ring.Keyspace;
import io.ringsim.ring.NetworkTopologyStrategy;
import io.ringsim.ring.movement.MissingData;
import io.ringsim.ring.movement.RangeMovement;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The warnings that an operator should read before starting a change. */
public final class Risks {
    private static final double LARGE_SKEW = 1.3;
    private static final double FAR_FROM_MEAN = 1.5;

    private Risks() {}

    static List<String> ofStep(
            Request request, RangeMovement movement, Topology before, Topology after, OperationSettings settings) {
        var warnings = new ArrayList<String>();
        if (request instanceof Bootstrap && !settings.consistentRangeMovement()) {
            warnings.add(
                    "without consistent range movement, the new replica may miss writes that only the node losing the range has;"
                            + " run repair afterwards");
        }
        if (request instanceof Replace replace) {
            var place = after.ring().location(replace.node());
            if (!place.equals(before.ring().location(replace.replaced()))
                    && rackAwareFactor(after, place.datacenter()) > 1) {
                warnings.add(
                        "the replacement is in another rack, so other nodes can gain ranges without a stream; repair all of "
                                + place.datacenter() + " afterwards");
            }
        }
        if (request instanceof Rebuild
                && movement.transfers().isEmpty()
                && movement.missing().isEmpty()) {
            warnings.add(
                    request.node() + " replicates nothing: add its datacenter to the keyspace's replication first");
        }
        if (movement.warnings().isEmpty() && !movement.missing().isEmpty()) {
            warnings.add(LoadCheck.names(movement.missing().stream()
                            .map(MissingData::replica)
                            .distinct()
                            .toList()) + " will lack data, because "
                    + movement.missing().get(0).reason() + "; run repair afterwards");
        }
        after.missingReplicas().stream()
                .filter(missing -> !before.missingReplicas().contains(missing))
                .forEach(warnings::add);
        return warnings;
    }

    /** Returns the risks of the topology that a whole change leads to. Imbalance between its steps is no risk. */
    public static List<String> ofResult(Topology before, Topology after) {
        var warnings = new ArrayList<String>();
        if (before.equals(after)) {
            return warnings;
        }
        for (var keyspace : after.isDegraded() ? after.availability() : List.<Availability>of()) {
            keyspace.levels().stream()
                    .filter(level ->
                            level.level() == ConsistencyLevel.QUORUM || level.level() == ConsistencyLevel.LOCAL_QUORUM)
                    .filter(level -> level.tolerates() == 0)
                    .forEach(level -> warnings.add(keyspace.keyspace() + " afterwards: " + level.describe()));
        }
        if (after.rackSkew() > before.rackSkew() + 0.01) {
            after.userKeyspaces().forEach(keyspace -> warnings.addAll(Balance.imbalances(keyspace, after.ring())));
        }
        warnings.addAll(smallJoiners(before, after));
        var earlier = before.balance();
        for (Balance balance : after.balance()) {
            earlier.stream()
                    .filter(old -> old.keyspace().equals(balance.keyspace())
                            && old.datacenter().equals(balance.datacenter()))
                    .filter(old -> balance.max() > old.max() * LARGE_SKEW && balance.skew() > old.skew() * LARGE_SKEW)
                    .forEach(old -> warnings.add("the largest share of " + balance.keyspace() + " in "
                            + balance.datacenter() + " grows from "
                            + Amounts.percentage(old.max()) + " to " + Amounts.percentage(balance.max())
                            + "; the mean is "
                            + Amounts.percentage(balance.mean())));
        }
        for (String datacenter : after.ring().datacenters()) {
            var old = racks(before, datacenter).keySet();
            racks(after, datacenter).keySet().stream()
                    .filter(rack -> !old.isEmpty() && !old.contains(rack))
                    .forEach(rack ->
                            warnings.add(rack + " is a new rack; " + datacenter + " has " + String.join(", ", old)));
            int racks = racks(after, datacenter).size();
            int factor = rackAwareFactor(after, datacenter);
            if (racks > 1 && racks < factor) {
                warnings.add(datacenter + " has " + racks + " racks for " + factor
                        + " replicas: at least one rack holds several replicas of a range");
            }
        }
        return warnings;
    }

    /** Returns a warning for each new node that owns much less than the mean of its rack. A replacement has no choice. */
    private static List<String> smallJoiners(Topology before, Topology after) {
        var warnings = new ArrayList<String>();
        var ring = after.ring();
        var shares = after.ownership();
        var means = shares.entrySet().stream()
                .collect(Collectors.groupingBy(
                        share -> ring.location(share.getKey()),
                        LinkedHashMap::new,
                        Collectors.averagingDouble(Map.Entry::getValue)));
        shares.forEach((node, share) -> {
            double mean = means.getOrDefault(ring.location(node), 0.0);
            if (share * FAR_FROM_MEAN < mean
                    && !before.ring().isMember(node)
                    && before.ring().holder(ring.tokensOf(node).get(0)) == null) {
                warnings.add(node + " will own " + Amounts.percentage(share) + ", but the mean of its rack is "
                        + Amounts.percentage(mean) + ": choose other tokens");
            }
        });
        return warnings;
    }

    /** Returns a note for each datacenter whose racks differ in size. */
    public static List<String> unevenRacks(Topology topology) {
        return topology.ring().datacenters().stream()
                .filter(datacenter -> rackAwareFactor(topology, datacenter) > 1)
                .filter(datacenter ->
                        racks(topology, datacenter).values().stream().distinct().count() > 1)
                .map(datacenter -> "the racks of " + datacenter + " end with " + racks(topology, datacenter)
                        + " nodes: nodes in smaller racks hold more")
                .toList();
    }

    private static int rackAwareFactor(Topology topology, String datacenter) {
        return topology.userKeyspaces().stream()
                .map(Keyspace::replication)
                .filter(NetworkTopologyStrategy.class::isInstance)
                .mapToInt(strategy -> strategy.replicationFactor(datacenter))
                .max()
                .orElse(0);
    }

    private static SortedMap<String, Integer> racks(Topology topology, String datacenter) {
        var racks = new TreeMap<String, Integer>();
        topology.nodesIn(datacenter)
                .forEach(node -> racks.merge(topology.ring().location(node).rack(), 1, Integer::sum));
        return racks;
    }
}
