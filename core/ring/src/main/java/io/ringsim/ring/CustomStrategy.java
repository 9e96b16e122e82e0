package io.ringsim.ring;

import io.ringsim.plugin.PluginKind;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import org.apiguardian.api.API;

/** A {@link ReplicaPlacement} plug-in as a value, which nodes can compare, store and send as a part of the schema. */
@API(status = API.Status.INTERNAL)
public record CustomStrategy(String name, SortedMap<String, String> options, int replicationFactor)
        implements ReplicationStrategy {
    public static final PluginKind<ReplicaPlacement> KIND = new PluginKind<>(
            "replication strategy", ReplicaPlacement.class, List.of(), ReplicationStrategies.BUILT_IN_NAMES);

    public CustomStrategy {
        options = Collections.unmodifiableSortedMap(new TreeMap<>(options));
    }

    static CustomStrategy load(String name, SortedMap<String, String> options) {
        int factor = newPlugin(name, options).replicationFactor();
        return new CustomStrategy(name, options, ReplicationStrategies.requireFactor("that of " + name, factor));
    }

    private static ReplicaPlacement newPlugin(String name, SortedMap<String, String> options) {
        Function<String, Duration> durationParser = any -> {
            throw new IllegalArgumentException("the options of a replication strategy cannot be durations");
        };
        return KIND.configure(name, options, durationParser).get();
    }

    /** Creates an instance of the plug-in, and returns a placement that asks it for the replicas in the given ring. */
    Placement placement(TokenRing ring) {
        var plugin = newPlugin(name, options);
        return position -> replicaIndicesAt(plugin, ring, position);
    }

    /** Asks the plug-in for the replicas at a position, and checks that its answer keeps the contract. */
    private int[] replicaIndicesAt(ReplicaPlacement plugin, TokenRing ring, int position) {
        var replicas = plugin.replicas(ring, ring.range(position).right());
        var memberIndices = replicas.stream()
                .mapToInt(ring::indexOf)
                .filter(index -> index >= 0)
                .distinct()
                .toArray();
        if (memberIndices.length < replicas.size() || memberIndices.length > replicationFactor) {
            throw KIND.invalidResult(
                    name,
                    "returned the replicas " + replicas + "; return at most " + replicationFactor
                            + " distinct members of the ring");
        }
        if (memberIndices.length == 0 && replicationFactor > 0) {
            throw KIND.invalidResult(
                    name, "returned no replica for " + ring.range(position) + "; return at least one member");
        }
        return memberIndices;
    }
}
