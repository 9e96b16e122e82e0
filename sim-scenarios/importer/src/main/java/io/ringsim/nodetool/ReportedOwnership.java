package io.ringsim.nodetool;

import io.ringsim.client.ConsistencyLevel;
import io.ringsim.ring.NetworkTopologyStrategy;
import io.ringsim.ring.ReplicationStrategy;
import io.ringsim.ring.SimpleStrategy;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Infers replication from the Owns column. Effective ownership adds up to the replication factor. */
public final class ReportedOwnership {
    /** The largest rounding error of a share that is printed with one decimal. */
    static final double ROUNDING = 0.00051;

    private static final int USUAL_FACTOR = 3;

    /** The system keyspaces alone stay below this load. */
    private static final long EMPTY_BYTES = 1 << 20;

    private ReportedOwnership() {}

    /** Returns a phrase such as {@code RF 3} or {@code RF 3 in dc1, 2 in dc2}. */
    public static String describe(ReplicationStrategy strategy) {
        var factors = strategy instanceof NetworkTopologyStrategy topology
                ? topology.datacenters()
                : ConsistencyLevel.datacenters(strategy);
        if (factors.size() < 2) {
            return "RF " + strategy.replicationFactor();
        }
        return "RF "
                + factors.entrySet().stream()
                        .map(factor -> factor.getValue() + " in " + factor.getKey())
                        .collect(Collectors.joining(", "));
    }

    /** Returns the replication that is assumed if no input shows it: three replicas in each datacenter that is large enough. */
    public static ReplicationStrategy defaultReplication(ImportedRing ring) {
        var factors = new TreeMap<String, Integer>();
        byDatacenter(ring.members()).forEach((name, nodes) -> factors.put(name, Math.min(USUAL_FACTOR, nodes.size())));
        return new NetworkTopologyStrategy(factors);
    }

    /** Returns true if the column shows the shares of primary ranges, as it does without a keyspace before 2.1. */
    static boolean isPrimary(ImportedRing ring) {
        boolean mayBePrimary = ring.style().hasOldUnits() && !ring.style().saysEffective();
        return ring.hasOwns() && mayBePrimary && addsUpTo(ring.members(), 1);
    }

    /**
     * Returns true if the column may describe a system keyspace. {@code StorageService#effectiveOwnership} falls back to
     * one if the command names no keyspace and the cluster has none.
     */
    static boolean mayBeOfSystemKeyspace(ImportedRing ring) {
        var loads = ring.loads().values();
        if (!ring.style().lacksKeyspace() || ring.members().size() <= 1) {
            return false;
        }
        boolean isClusterEmpty = !loads.isEmpty() && loads.stream().allMatch(load -> load < EMPTY_BYTES);
        return replication(ring).isPresent() && isClusterEmpty;
    }

    /** Returns the replication that explains the column, or empty if the column is missing, primary or incomplete. */
    static Optional<ReplicationStrategy> replication(ImportedRing ring) {
        if (!ring.hasOwns() || isPrimary(ring)) {
            return Optional.empty();
        }
        var factors = new TreeMap<String, Integer>();
        byDatacenter(ring.members()).forEach((name, nodes) -> factors.put(name, (int) Math.round(sum(nodes))));

        int totalFactor = Math.max(1, (int) Math.round(sum(ring.members())));
        return Stream.<ReplicationStrategy>of(new NetworkTopologyStrategy(factors), new SimpleStrategy(totalFactor))
                .filter(strategy -> explains(strategy, ring))
                .findFirst();
    }

    /** Returns true if the strategy can produce the column. */
    static boolean explains(ReplicationStrategy strategy, ImportedRing ring) {
        List<ImportedNode> members = ring.members();
        if (ring.hasTokens()) {
            var shares = ring.view().ring().ownership(strategy);
            return members.stream().allMatch(node -> matchesOwns(node, shares.getOrDefault(node.node(), 0.0)));
        }
        if (!(strategy instanceof NetworkTopologyStrategy)) {
            return addsUpTo(members, Math.min(members.size(), strategy.replicationFactor()));
        }
        return byDatacenter(members).entrySet().stream()
                .allMatch(local -> isSpreadOverRacks(local.getValue(), strategy.replicationFactor(local.getKey())));
    }

    private static boolean matchesOwns(ImportedNode node, double share) {
        return Math.abs(share - node.owns().orElse(0)) <= ROUNDING;
    }

    /** A rack gets a second replica only when every rack has one ({@code NetworkTopologyStrategy#calculateNaturalReplicas}). */
    private static boolean isSpreadOverRacks(List<ImportedNode> nodes, int factor) {
        var racks = nodes.stream()
                .collect(Collectors.groupingBy(node -> node.location().rack(), TreeMap::new, Collectors.toList()));
        return addsUpTo(nodes, Math.min(nodes.size(), factor))
                && racks.values().stream().allMatch(rack -> isPlausibleRack(rack, racks.size(), factor));
    }

    /** A rack owns more than one replica only if there are fewer racks than replicas, and less only if there are more. */
    private static boolean isPlausibleRack(List<ImportedNode> rack, int racks, int factor) {
        if (addsUpTo(rack, 1)) {
            return true;
        }
        return sum(rack) > 1 ? racks < factor : racks > factor;
    }

    static SortedMap<String, List<ImportedNode>> byDatacenter(List<ImportedNode> nodes) {
        return nodes.stream()
                .collect(
                        Collectors.groupingBy(node -> node.location().datacenter(), TreeMap::new, Collectors.toList()));
    }

    private static boolean addsUpTo(List<ImportedNode> nodes, int factor) {
        return Math.abs(sum(nodes) - factor) <= ROUNDING * (nodes.size() + 2);
    }

    static double sum(List<ImportedNode> nodes) {
        return nodes.stream().mapToDouble(node -> node.owns().orElse(0)).sum();
    }
}
