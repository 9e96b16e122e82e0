package io.ringsim.file;

import io.ringsim.data.Amounts;
import io.ringsim.input.MalformedTextException;
import io.ringsim.nodetool.DescribedSchema;
import io.ringsim.ring.DatacenterShardStrategy;
import io.ringsim.ring.NetworkTopologyStrategy;
import io.ringsim.ring.ReplicationStrategy;
import io.ringsim.scenario.KeyspaceSpec;
import java.util.Collection;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Parses replication settings and validates them against the datacenters of a ring. */
public final class Replications {
    /** The option that sets one replication factor for all datacenters. */
    public static final String FACTOR = "replication_factor";

    /** The remedy for a warning of {@link #findNodeShortages}. */
    public static final String SHORTAGE_REMEDY = "consistency levels count the missing replicas until more nodes join";

    private static final String REMEDY =
            "use SimpleStrategy:3, NetworkTopologyStrategy:dc1=3,dc2=2 or NetworkTopologyStrategy:3 (each"
                    + " datacenter)";

    private Replications() {}

    /** Returns the replication strategy for a keyspace's replication settings. */
    public static ReplicationStrategy toStrategy(KeyspaceSpec.Replication replication) {
        return ReplicationStrategy.of(replication.className(), replication.options());
    }

    /** Returns the replication settings that describe a strategy. */
    public static KeyspaceSpec.Replication toSpec(ReplicationStrategy strategy, Collection<String> datacenters) {
        var options = new TreeMap<String, String>();
        if (isPerDatacenter(strategy)) {
            datacenters.forEach(datacenter -> {
                int factor = strategy.replicationFactor(datacenter);
                if (factor > 0 || strategy.replicationFactor() == 0) {
                    options.put(datacenter, Integer.toString(factor));
                }
            });
        } else {
            options.putAll(strategy.options());
        }
        return new KeyspaceSpec.Replication(strategy.name(), options);
    }

    /**
     * Validates replication settings. The result uses the strategy's current class name, and has
     * {@code replication_factor} expanded to each datacenter where that applies.
     *
     * @throws IllegalArgumentException if the strategy, a datacenter or an option is unknown
     */
    public static KeyspaceSpec.Replication validate(
            String className, SortedMap<String, String> options, Collection<String> datacenters) {
        ReplicationStrategy strategy = ReplicationStrategy.of(className, options, datacenters);
        var expandedOptions = new TreeMap<>(options);
        if (isPerDatacenter(strategy)) {
            String commonFactor = expandedOptions.remove(FACTOR);
            if (commonFactor != null) {
                datacenters.forEach(datacenter -> expandedOptions.putIfAbsent(datacenter, commonFactor));
            }
        }
        return new KeyspaceSpec.Replication(strategy.name(), expandedOptions);
    }

    /**
     * Parses {@code SimpleStrategy:2}, {@code NetworkTopologyStrategy:dc1=3,dc2=2}, {@code ...:dc1:3,dc2:2} or
     * {@code NetworkTopologyStrategy:3}. The package name is optional, and the class names of Cassandra 0.6 are
     * accepted.
     */
    public static KeyspaceSpec.Replication parse(String text, Collection<String> datacenters) {
        if (text.contains("{")) {
            SortedMap<String, String> map = DescribedSchema.parseMap(text);
            return validate(String.valueOf(map.remove("class")), map, datacenters);
        }
        int colon = text.indexOf(':');
        String className = colon < 0 ? text : text.substring(0, colon);
        var options = new TreeMap<String, String>();
        if (colon >= 0) {
            for (String part : text.substring(colon + 1).split(",", -1)) {
                addOption(text, part.strip(), options);
            }
        }
        return validate(className, options, datacenters);
    }

    private static void addOption(String text, String part, SortedMap<String, String> options) {
        int separatorIndex = Math.max(part.lastIndexOf('='), part.lastIndexOf(':'));
        String name =
                separatorIndex < 0 ? FACTOR : part.substring(0, separatorIndex).strip();
        String factor = part.substring(separatorIndex + 1).strip();
        if (name.toLowerCase(Locale.ROOT).equals("rf")) {
            name = FACTOR;
        }
        if (name.isEmpty() || factor.isEmpty()) {
            throw new MalformedTextException("'" + text + "' is not a valid replication setting", REMEDY);
        }
        if (options.put(name, factor) != null) {
            throw new MalformedTextException("'" + text + "' specifies " + name + " twice", REMEDY);
        }
    }

    /**
     * Describes each replication factor that exceeds the nodes of its datacenter or of the ring. Every version of
     * Cassandra accepts such a keyspace; since 3.11, {@code SimpleStrategy} and {@code NetworkTopologyStrategy} warn.
     *
     * @param nodeCounts the number of nodes in each datacenter
     * @return the descriptions, keyed by the datacenter or by {@link #FACTOR}
     */
    public static SortedMap<String, String> findNodeShortages(
            ReplicationStrategy strategy, Map<String, Integer> nodeCounts) {
        var shortages = new TreeMap<String, String>();
        if (isPerDatacenter(strategy)) {
            nodeCounts.forEach(
                    (datacenter, nodes) -> describeShortage(strategy.replicationFactor(datacenter), datacenter, nodes)
                            .ifPresent(text -> shortages.put(datacenter, text)));
        } else if (strategy.options().containsKey(FACTOR)) {
            int nodes = nodeCounts.values().stream().mapToInt(Integer::intValue).sum();
            describeShortage(strategy.replicationFactor(), "the ring", nodes)
                    .ifPresent(text -> shortages.put(FACTOR, text));
        }
        return shortages;
    }

    private static Optional<String> describeShortage(int factor, String scope, int nodes) {
        return factor > nodes
                ? Optional.of(
                        Amounts.count(factor, "replica") + ", but " + scope + " has " + Amounts.count(nodes, "node"))
                : Optional.empty();
    }

    /** Returns the number of replicas that each range has with the given number of nodes in each datacenter. */
    public static int replicaCount(ReplicationStrategy strategy, Map<String, Integer> nodeCounts) {
        int possible = nodeCounts.entrySet().stream()
                .mapToInt(nodes -> Math.min(nodes.getValue(), strategy.replicationFactor(nodes.getKey())))
                .sum();
        return Math.min(possible, strategy.replicationFactor());
    }

    /** Returns whether the strategy has a replication factor per datacenter. */
    public static boolean isPerDatacenter(ReplicationStrategy strategy) {
        return strategy instanceof NetworkTopologyStrategy || strategy instanceof DatacenterShardStrategy;
    }
}
