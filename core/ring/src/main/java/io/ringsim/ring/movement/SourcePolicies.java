package io.ringsim.ring.movement;

import io.ringsim.plugin.PluginKind;
import io.ringsim.ring.Location;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.StreamSourcePolicy;
import io.ringsim.ring.TokenRange;
import io.ringsim.ring.TokenRing;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apiguardian.api.API;

/** The built-in stream source policies. */
@API(status = API.Status.INTERNAL)
public final class SourcePolicies {
    /** Fetches each range from the nearest source, as all Cassandra releases do. */
    public static final StreamSourcePolicy NEAREST = new Nearest();

    /** Spreads the ranges evenly. Cassandra 4.0 and later have the algorithm, but pass it only the nearest source. */
    public static final StreamSourcePolicy BALANCED = new Balanced();

    public static final PluginKind<StreamSourcePolicy> KIND =
            new PluginKind<>("stream source policy", StreamSourcePolicy.class, List.of(NEAREST, BALANCED), List.of());

    private SourcePolicies() {}

    private record Nearest() implements StreamSourcePolicy {
        @Override
        public String name() {
            return "nearest";
        }

        @Override
        public Map<TokenRange, NodeId> choose(
                TokenRing ring, NodeId receiver, Location location, Map<TokenRange, List<NodeId>> candidates) {
            var nearest = new LinkedHashMap<TokenRange, NodeId>();
            candidates.forEach((range, sources) -> nearest.put(range, sources.get(0)));
            return nearest;
        }
    }

    private record Balanced() implements StreamSourcePolicy {
        @Override
        public String name() {
            return "balanced";
        }

        @Override
        public Map<TokenRange, NodeId> choose(
                TokenRing ring, NodeId receiver, Location location, Map<TokenRange, List<NodeId>> candidates) {
            return new MaxFlowSourceAssigner(
                            ring.partitioner(),
                            source -> ring.location(source).datacenter().equals(location.datacenter()))
                    .assign(candidates);
        }
    }
}
