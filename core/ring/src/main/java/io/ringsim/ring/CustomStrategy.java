package io.ringsim.ring;

import io.ringsim.plugin.PluginKind;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apiguardian.api.API;

/** A {@link ReplicaPlacement} plug-in as a value, which nodes can compare, store and send as a part of the schema. */
@API(status = API.Status.INTERNAL)
public record CustomStrategy(String name, SortedMap<String, String> options, int replicationFactor)
        implements ReplicationStrategy {
    public static final PluginKind<ReplicaPlacement> KIND =
            new PluginKind<>("replication strategy", ReplicaPlacement.class, List.of(), ReplicationStrategies.KNOWN);

    public CustomStrategy {
        options = Collections.unmodifiableSortedMap(new TreeMap<>(options));
    }

    static CustomStrategy named(String name, SortedMap<String, String> options) {
        int factor = plugin(name, options).replicationFactor();
        return new CustomStrategy(name, options, ReplicationStrategies.requireFactor("that of " + name, factor));
    }

    private static ReplicaPlacement plugin(String name, SortedMap<String, String> options) {
        return KIND.configure(name, options, text -> {
                    throw new IllegalArgumentException("the options of a replication strategy cannot be durations");
                })
                .get();
    }

    Placement placement(TokenRing ring) {
        var plugin = plugin(name, options);
        return position -> {
            var replicas = plugin.replicas(ring, ring.range(position).right());
            var members = replicas.stream()
                    .mapToInt(ring::indexOf)
                    .filter(index -> index >= 0)
                    .distinct()
                    .toArray();
            if (members.length < replicas.size() || members.length > replicationFactor) {
                throw KIND.invalidResult(
                        name,
                        "returned the replicas " + replicas + "; return at most " + replicationFactor
                                + " distinct members of the ring");
            }
            if (members.length == 0 && replicationFactor > 0) {
                throw KIND.invalidResult(
                        name, "returned no replica for " + ring.range(position) + "; return at least one member");
            }
            return members;
        };
    }
}
