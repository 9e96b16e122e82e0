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

    /**
     * The ratio of actual to expected load below which a node is reported. The high ratio is more tolerant, because
     * compaction alone leaves a load a few percent below the expected one, but can leave it further above.
     */
    private static final double LOW_LOAD_RATIO = 1 / 1.08;

    private static final double HIGH_LOAD_RATIO = 1.2;
    private static final double NEARLY_EMPTY_RATIO = 0.25;
    private static final int MAX_NAMES = 4;
    private static final double SHARE_TOLERANCE = 1e-9;

    private LoadCheck() {}

    /**
     * Compares each member's load per share of ownership with the median of its datacenter. Returns whole sentences.
     *
     * @param uncertainty the factor by which real ownership may differ from the ring's; 1 if it is exact
     */
    public static List<String> warnings(
            TokenRing ring, List<Keyspace> keyspaces, SortedMap<NodeId, Long> loads, double uncertainty) {
        var shares = new TreeMap<NodeId, Double>();
        for (Keyspace keyspace : keyspaces) {
            ring.ownership(keyspace.replication()).forEach((node, share) -> shares.merge(node, share, Double::sum));
        }
        List<Load> nodeLoads = shares.entrySet().stream()
                .filter(share -> loads.containsKey(share.getKey()))
                .map(share -> new Load(share.getKey(), loads.getOrDefault(share.getKey(), 0L), share.getValue()))
                .toList();
        var datacenters = nodeLoads.stream()
                .collect(Collectors.groupingBy(
                        load -> ring.location(load.node).datacenter(), TreeMap::new, Collectors.toList()));
        double highestMedian = datacenters.values().stream()
                .mapToDouble(LoadCheck::medianBytesPerShare)
                .max()
                .orElse(0);
        var warnings = new ArrayList<String>();
        for (var datacenter : datacenters.entrySet()) {
            String name = datacenter.getKey();
            List<Load> local = datacenter.getValue();
            long bytes = local.stream().mapToLong(Load::bytes).sum();
            if (local.stream().allMatch(load -> load.share == 0)) {
                if (bytes / local.size() > NOISE_BYTES) {
                    warnings.add(
                            "Datacenter " + name + " holds " + Amounts.bytes(bytes) + " but owns 0%: the keyspace has"
                                    + " no replicas there. Check that its replication names the datacenter exactly as '"
                                    + name + "'.");
                }
            } else if (local.stream().allMatch(load -> load.isBelow(highestMedian, NEARLY_EMPTY_RATIO))) {
                warnings.add("Datacenter " + name + " has replicas but holds only " + Amounts.bytes(bytes)
                        + ". If it is new, run nodetool rebuild on each of its nodes before clients read from it.");
            } else {
                warnings.addAll(compareWithMedian(local, keyspaces.size(), uncertainty));
            }
        }
        return warnings;
    }

    /** A node's reported bytes, and the sum of its shares of all keyspaces. */
    private record Load(NodeId node, long bytes, double share) {
        boolean isBelow(double bytesPerShare, double factor) {
            double expected = bytesPerShare * share;
            return bytes < expected * factor && expected - bytes > NOISE_BYTES;
        }

        boolean isAbove(double bytesPerShare) {
            double expected = bytesPerShare * share;
            return share > 0 && bytes > expected * HIGH_LOAD_RATIO && bytes - expected > NOISE_BYTES;
        }
    }

    /** Returns the warnings about the nearly empty, the low and the high loads of one datacenter. */
    private static List<String> compareWithMedian(List<Load> loads, int keyspaceCount, double uncertainty) {
        double median = medianBytesPerShare(loads);
        var empty = loads.stream()
                .filter(load -> load.isBelow(median, NEARLY_EMPTY_RATIO))
                .toList();
        var low = loads.stream()
                .filter(load ->
                        load.isBelow(median, LOW_LOAD_RATIO / uncertainty) && !load.isBelow(median, NEARLY_EMPTY_RATIO))
                .toList();
        var high = loads.stream()
                .filter(load -> load.isAbove(median * uncertainty))
                .toList();

        var warnings = new ArrayList<String>();
        if (!empty.isEmpty()) {
            warnings.add(describeNearlyEmpty(empty, median));
        }
        int others = loads.size() - low.size() - empty.size();
        for (var remedy : groupByRemedy(low, loads, keyspaceCount).entrySet()) {
            List<Load> nodes = remedy.getValue();
            warnings.add(Amounts.count(others, "node") + (others == 1 ? " holds " : " hold ")
                    + formatExcess(median, medianBytesPerShare(nodes))
                    + " more data per share than " + namesOf(nodes) + ". " + remedy.getKey());
        }
        if (!high.isEmpty()) {
            warnings.add(namesOf(high) + (high.size() == 1 ? " holds " : " hold ")
                    + formatExcess(medianBytesPerShare(high), median)
                    + " more data per share than the median node. Check for a missed cleanup, pending compactions and"
                    + " large partitions.");
        }
        return warnings;
    }

    private static String describeNearlyEmpty(List<Load> loads, double bytesPerShare) {
        long actual = loads.stream().mapToLong(Load::bytes).sum();
        long expected = Math.round(
                bytesPerShare * loads.stream().mapToDouble(Load::share).sum());
        return "The load of " + namesOf(loads) + " is " + Amounts.bytes(actual) + ", but ownership suggests "
                + Amounts.bytes(expected) + ". The load is stale, or data is missing: check nodetool info there.";
    }

    private static SortedMap<String, List<Load>> groupByRemedy(List<Load> low, List<Load> all, int keyspaceCount) {
        // If every node owns all or none of each keyspace, there is nothing for a cleanup to remove.
        boolean ownWholeKeyspaces =
                all.stream().allMatch(load -> Math.abs(load.share - Math.rint(load.share)) < SHARE_TOLERANCE);
        double typicalBytes = medianBytesPerShare(all)
                * all.stream().mapToDouble(Load::share).average().orElse(0);
        var byRemedy = new TreeMap<String, List<Load>>();
        for (Load load : low) {
            String remedy = ownWholeKeyspaces
                    ? "Check for pending compactions and missed repairs."
                    : remedyForLowLoad(load, keyspaceCount, typicalBytes);
            byRemedy.computeIfAbsent(remedy, any -> new ArrayList<>()).add(load);
        }
        return byRemedy;
    }

    private static String remedyForLowLoad(Load load, int keyspaceCount, double typicalBytes) {
        // Suppose that the low load is correct, and that the other nodes still hold ranges that they no longer own.
        // Even then, none of them could hold more than a full copy of every keyspace.
        return load.bytes / load.share * keyspaceCount < typicalBytes
                ? "Old data cannot explain that much. The emptier nodes may lack data, and need a repair or rebuild."
                : "Run nodetool cleanup on the fuller nodes once no node is joining.";
    }

    private static String formatExcess(double more, double less) {
        return more > 10 * less ? "far" : Math.round((more / less - 1) * 100) + "%";
    }

    private static double medianBytesPerShare(List<Load> loads) {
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
