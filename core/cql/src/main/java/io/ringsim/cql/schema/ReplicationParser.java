package io.ringsim.cql.schema;

import io.ringsim.cql.response.CqlError;
import io.ringsim.ring.NetworkTopologyStrategy;
import io.ringsim.ring.ReplicationStrategy;
import io.ringsim.ring.SimpleStrategy;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** Parses and validates the {@code replication} option of a keyspace. */
public final class ReplicationParser {
    private static final String PACKAGE = "org.apache.cassandra.locator.";

    private ReplicationParser() {}

    /**
     * Returns the replication map in the form stored in the schema, with the fully qualified strategy class and
     * explicit replication factors.
     *
     * @param before the keyspace's current map, or an empty map for a new keyspace. With NetworkTopologyStrategy,
     *     {@code replication_factor} applies only to datacenters that have no factor in this map.
     * @param datacenters the names of all datacenters in the ring
     */
    public static SortedMap<String, String> parse(
            String keyspace,
            SortedMap<String, String> requested,
            SortedMap<String, String> before,
            List<String> datacenters) {
        var replication = new TreeMap<>(requested);
        var name = replication.remove("class");
        if (name == null) {
            throw CqlError.config("Missing replication strategy class");
        }
        var className = name.contains(".") ? name : PACKAGE + name;
        var factor = replication.get("replication_factor");
        switch (className.replace(PACKAGE, "")) {
            case "SimpleStrategy" -> {
                replication.putIfAbsent("replication_factor", "1");
                checkOptions(replication, List.of("replication_factor"), "SimpleStrategy for keyspace " + keyspace);
            }
            case "NetworkTopologyStrategy" -> {
                replication.remove("replication_factor");
                if (factor != null) {
                    datacenters.forEach(
                            datacenter -> replication.putIfAbsent(datacenter, before.getOrDefault(datacenter, factor)));
                }
                checkOptions(replication, datacenters, "NetworkTopologyStrategy for keyspace " + keyspace);
            }
            case "LocalStrategy" ->
                throw CqlError.invalid(
                        "Unable to use given strategy class: LocalStrategy is reserved for internal use.");
            default -> throw CqlError.config("Unable to find replication strategy class '" + className + "'");
        }
        replication.values().forEach(ReplicationParser::checkFactor);
        replication.put("class", className);
        return replication;
    }

    private static void checkOptions(SortedMap<String, String> options, List<String> allowedOptions, String strategy) {
        for (var option : options.keySet()) {
            if (!allowedOptions.contains(option)) {
                throw CqlError.config("Unrecognized strategy option {" + option + "} passed to " + strategy);
            }
        }
    }

    private static void checkFactor(String text) {
        try {
            int factor = Integer.parseInt(text);
            if (factor < 0) {
                throw CqlError.config("Replication factor must be non-negative, found " + factor);
            }
        } catch (NumberFormatException e) {
            throw CqlError.config(String.valueOf(e.getMessage()), e);
        }
    }

    public static ReplicationStrategy strategy(SortedMap<String, String> replication) {
        if (String.valueOf(replication.get("class")).endsWith(".SimpleStrategy")) {
            return new SimpleStrategy(Integer.parseInt(replication.getOrDefault("replication_factor", "1")));
        }
        var factors = new TreeMap<String, Integer>();
        replication.forEach((datacenter, factor) -> {
            if (!datacenter.equals("class")) {
                factors.put(datacenter, Integer.valueOf(factor));
            }
        });
        return new NetworkTopologyStrategy(factors);
    }
}
