package io.ringsim.ring;

import java.util.Collection;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/** Creates replication strategies from the class names and options in schemas and configuration files. */
final class ReplicationStrategies {
    private static final String FACTOR = "replication_factor";
    static final List<String> BUILT_IN_NAMES = List.of(
            "SimpleStrategy",
            "NetworkTopologyStrategy",
            "OldNetworkTopologyStrategy",
            "EverywhereStrategy",
            "LocalStrategy",
            "RackUnawareStrategy",
            "RackAwareStrategy",
            "DatacenterShardStrategy");

    /** The strategies with a factor per datacenter. Cassandra 0.6 misspells one of them as "DatacenterShardStategy". */
    private static final List<String> PER_DATACENTER =
            List.of("NetworkTopologyStrategy", "DatacenterShardStrategy", "DatacenterShardStategy");

    private ReplicationStrategies() {}

    static ReplicationStrategy of(String className, SortedMap<String, String> options) {
        String name = simpleName(className);
        return switch (name) {
            case "SimpleStrategy", "RackUnawareStrategy" -> new SimpleStrategy(parseSingleFactor(name, options));
            case "OldNetworkTopologyStrategy", "RackAwareStrategy" ->
                new OldNetworkTopologyStrategy(parseSingleFactor(name, options));
            case "NetworkTopologyStrategy" -> new NetworkTopologyStrategy(parseFactors(name, options));
            case "DatacenterShardStrategy", "DatacenterShardStategy" ->
                new DatacenterShardStrategy(parseFactors(name, options));
            case "LocalStrategy" -> new LocalStrategy();
            case "EverywhereStrategy" -> new EverywhereStrategy();
            default -> CustomStrategy.load(name, options);
        };
    }

    static ReplicationStrategy of(String className, SortedMap<String, String> options, Collection<String> datacenters) {
        if (!PER_DATACENTER.contains(simpleName(className))) {
            return of(className, options);
        }
        var expanded = new TreeMap<>(options);
        var defaultFactor = expanded.remove(FACTOR);
        if (defaultFactor != null) {
            datacenters.forEach(datacenter -> expanded.putIfAbsent(datacenter, defaultFactor));
        }
        for (var datacenter : expanded.keySet()) {
            if (!datacenters.contains(datacenter)) {
                throw new IllegalArgumentException("unknown datacenter '" + datacenter + "'; expected one of "
                        + String.join(", ", new TreeSet<>(datacenters)));
            }
        }
        return of(className, expanded);
    }

    static SortedMap<String, String> options(int factor) {
        var options = new TreeMap<String, String>();
        options.put(FACTOR, String.valueOf(factor));
        return options;
    }

    static SortedMap<String, String> options(SortedMap<String, Integer> datacenters) {
        var options = new TreeMap<String, String>();
        datacenters.forEach((datacenter, factor) -> options.put(datacenter, String.valueOf(factor)));
        return options;
    }

    private static String simpleName(String className) {
        return className.strip().replaceFirst("^org\\.apache\\.cassandra\\.locator\\.", "");
    }

    private static int parseSingleFactor(String name, SortedMap<String, String> options) {
        for (var option : options.keySet()) {
            if (!option.equals(FACTOR)) {
                throw new IllegalArgumentException(
                        name + " has no option '" + option + "'; its only option is " + FACTOR);
            }
        }
        var factor = options.get(FACTOR);
        if (factor == null) {
            throw new IllegalArgumentException(name + " requires the option " + FACTOR);
        }
        return parseFactor(FACTOR, factor);
    }

    private static SortedMap<String, Integer> parseFactors(String name, SortedMap<String, String> options) {
        if (options.isEmpty()) {
            throw new IllegalArgumentException(name + " requires a replication factor for at least one datacenter");
        }
        if (options.containsKey(FACTOR)) {
            throw new IllegalArgumentException(name + " requires a replication factor for each datacenter by name; "
                    + FACTOR + " cannot be expanded, because the datacenters are not known here");
        }
        var factors = new TreeMap<String, Integer>();
        options.forEach((datacenter, factor) -> factors.put(datacenter, parseFactor(datacenter, factor)));
        return factors;
    }

    private static int parseFactor(String option, String text) {
        if (text.contains("/")) {
            throw new IllegalArgumentException("transient replicas are not modelled: " + option + " is '" + text
                    + "'; expected an integer number of full replicas");
        }
        if (!text.strip().matches("-?\\d{1,9}")) {
            throw new IllegalArgumentException(
                    "a replication factor must be an integer; " + option + " is '" + text + "'");
        }
        return requireFactor(option, Integer.parseInt(text.strip()));
    }

    /** Returns the factor, or throws if it is negative. */
    static int requireFactor(String option, int factor) {
        if (factor < 0) {
            throw new IllegalArgumentException(
                    "a replication factor must not be negative; " + option + " is " + factor);
        }
        return factor;
    }
}
