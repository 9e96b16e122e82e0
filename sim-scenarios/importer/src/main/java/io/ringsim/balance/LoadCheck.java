package io.ringsim.balance;

import io.ringsim.data.Amounts;
import io.ringsim.ring.Keyspace;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.TokenRing;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** A check for reported loads that do not fit the nodes' ownership. */
public final class LoadCheck {
    /** The system keyspaces and unflushed memtables explain differences below this size. */
    private static final long NOISE_BYTES = 64L << 20;

    /** Compaction alone makes loads differ by a few percent downwards, and by more upwards. */
    private static final double LOW = 1 / 1.08;

    private static final double HIGH = 1.2;
    private static final double NEARLY_EMPTY = 0.25;
    private static final int MAX_NAMES = 4;

    private LoadCheck() {}

    /**
     * Compares each member's load per share of ownership with the median of its datacenter. Returns whole sentences.
     *
     * @param uncertainty the factor by which real ownership may differ from the ring's; 1 if it is exact
     */
    public static List<String> warnings(
            TokenRing ring, List<Keyspace> keyspaces, SortedMap<NodeId, Long> loads, double uncertainty) {
        var shares = new TreeMap<NodeId, Double>();
        keyspaces.forEach(keyspace -> ring.ownership(keyspace.replication())
                .forEach((node, share) -> shares.merge(node, share, Double::sum)));
        List<Load> nodeLoads = shares.entrySet().stream()
                .filter(share -> loads.containsKey(share.getKey()))
                .map(share -> new Load(share.getKey(), loads.getOrDefault(share.getKey(), 0L), share.getValue()))
                .toList();
        var datacenters = nodeLoads.stream()
                .collect(Collectors.groupingBy(
                        load -> ring.location(load.node).datacenter(), TreeMap::new, Collectors.toList()));
        double fullest = datacenters.values().stream()
                .mapToDouble(LoadCheck::median)
                .max()
                .orElse(0);
        var warnings = new ArrayList<String>();
        datacenters.forEach((name, local) -> {
            long bytes = local.stream().mapToLong(Load::bytes).sum();
            if (local.stream().allMatch(load -> load.share == 0)) {
                if (bytes / local.size() > NOISE_BYTES) {
                    warnings.add(
                            "Datacenter " + name + " holds " + Amounts.bytes(bytes) + " but owns 0%: the keyspace has"
                                    + " no replicas there. Check that its replication names the datacenter exactly as '"
                                    + name + "'.");
                }
            } else if (local.stream().allMatch(load -> load.isBelow(fullest, NEARLY_EMPTY))) {
                warnings.add("Datacenter " + name + " has replicas but holds only " + Amounts.bytes(bytes)
                        + ". If it is new, run nodetool rebuild on each of its nodes before clients read from it.");
            } else {
                compare(local, keyspaces.size(), uncertainty, warnings);
            }
        });
        return warnings;
    }

    private record Load(NodeId node, long bytes, double share) {
        boolean isBelow(double perShare, double factor) {
            return bytes < perShare * share * factor && perShare * share - bytes > NOISE_BYTES;
        }

        boolean isAbove(double perShare) {
            return share > 0 && bytes > perShare * share * HIGH && bytes - perShare * share > NOISE_BYTES;
        }
    }

    private static void compare(List<Load> loads, int keyspaces, double uncertainty, List<String> warnings) {
        double median = median(loads);
        var empty = loads.stream()
                .filter(load -> load.isBelow(median, NEARLY_EMPTY))
                .toList();
        var low = loads.stream()
                .filter(load -> load.isBelow(median, LOW / uncertainty) && !load.isBelow(median, NEARLY_EMPTY))
                .toList();
        var high = loads.stream()
                .filter(load -> load.isAbove(median * uncertainty))
                .toList();
        if (!empty.isEmpty()) {
            warnings.add("The load of " + namesOf(empty) + " is "
                    + Amounts.bytes(empty.stream().mapToLong(Load::bytes).sum()) + ", but ownership suggests "
                    + Amounts.bytes(Math.round(
                            median * empty.stream().mapToDouble(Load::share).sum()))
                    + ". The load is stale, or data is missing: check nodetool info there.");
        }
        int others = loads.size() - low.size() - empty.size();
        boolean ownAll = loads.stream().allMatch(load -> Math.abs(load.share - Math.rint(load.share)) < 1e-9);
        // Old data cannot make a node hold more than the whole of each keyspace.
        double typical =
                median * loads.stream().mapToDouble(Load::share).average().orElse(0);
        low.stream()
                .collect(Collectors.groupingBy(
                        load -> ownAll
                                ? "Check for pending compactions and missed repairs."
                                : remedyForLowLoad(load, keyspaces, typical),
                        TreeMap::new,
                        Collectors.toList()))
                .forEach((remedy, nodes) -> warnings.add(Amounts.count(others, "node")
                        + (others == 1 ? " holds " : " hold ") + excess(median, median(nodes))
                        + " more data per share than " + namesOf(nodes) + ". " + remedy));
        if (!high.isEmpty()) {
            warnings.add(namesOf(high) + (high.size() == 1 ? " holds " : " hold ") + excess(median(high), median)
                    + " more data per share than the median node. Check for a missed cleanup, pending compactions and"
                    + " large partitions.");
        }
    }

    private static String remedyForLowLoad(Load load, int keyspaces, double typicalBytes) {
        return load.bytes / load.share * keyspaces < typicalBytes
                ? "Old data cannot explain that much. The emptier nodes may lack data, and need a repair or rebuild."
                : "Run nodetool cleanup on the fuller nodes once no node is joining.";
    }

    private static String excess(double more, double less) {
        return more > 10 * less ? "far" : Math.round((more / less - 1) * 100) + "%";
    }

    private static double median(List<Load> loads) {
        double[] sorted = loads.stream()
                .filter(load -> load.share > 0)
                .mapToDouble(load -> load.bytes / load.share)
                .sorted()
                .toArray();
        return sorted.length == 0 ? 0 : sorted[sorted.length / 2];
    }

    private static String namesOf(List<Load> loads) {
        return names(loads.stream().map(Load::node).toList());
    }

    /** Lists the first few nodes, and counts the others. */
    public static String names(List<NodeId> nodes) {
        return nodes.stream().limit(MAX_NAMES).map(NodeId::value).collect(Collectors.joining(", "))
                + (nodes.size() > MAX_NAMES ? " and " + (nodes.size() - MAX_NAMES) + " more" : "");
    }
}
