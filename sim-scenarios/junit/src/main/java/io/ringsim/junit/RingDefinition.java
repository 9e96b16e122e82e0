package io.ringsim.junit;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.stream.Collectors;

/**
 * The configuration of a {@link TestRing}. An instance is modified only before it is given to a ring.
 */
final class RingDefinition {
    /** The datacenter of each node. */
    List<String> datacenters = List.of();

    int racks = 1;
    int vnodes = 1;
    String keyspace = "test";
    /** The replication factor in each datacenter, or empty if all nodes are replicas. */
    OptionalInt replicas = OptionalInt.empty();

    final List<String> scripts = new ArrayList<>();
    /** Passwords by user name. */
    final Map<String, String> users = new LinkedHashMap<>();

    RingDefinition copy() {
        var copy = new RingDefinition();
        copy.datacenters = datacenters;
        copy.racks = racks;
        copy.vnodes = vnodes;
        copy.keyspace = keyspace;
        copy.replicas = replicas;
        copy.scripts.addAll(scripts);
        copy.users.putAll(users);
        return copy;
    }

    /** Returns the replication of the keyspace as a CQL map. SimpleStrategy suits only a single datacenter with a single rack. */
    String replication() {
        var names = datacenters.stream().distinct().toList();
        if (names.size() == 1 && racks == 1) {
            return "{'class': 'SimpleStrategy', 'replication_factor': " + replicas.orElse(datacenters.size()) + "}";
        }
        return names.stream()
                .map(name -> "'" + name.replace("'", "''") + "': "
                        + replicas.orElse(Collections.frequency(datacenters, name)))
                .collect(Collectors.joining(", ", "{'class': 'NetworkTopologyStrategy', ", "}"));
    }
}
