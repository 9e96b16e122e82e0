package io.ringsim.ring.movement;

import io.ringsim.ring.Location;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Proximity;
import io.ringsim.ring.StreamSourcePolicy;
import io.ringsim.ring.TokenRange;
import io.ringsim.ring.TokenRing;
import io.ringsim.ring.TopologyRules;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * The policy for choosing the sources from which a node fetches the ranges that it gains.
 *
 * @param strict whether to fetch each range from the replica that loses it (consistent range movement), if that replica
 *     can be determined
 * @param alive tests whether a node is available as a source
 * @param proximity the order of preference among several sources
 * @param policy chooses among the sources that remain
 * @param rules the version's checks and system keyspaces
 */
public record SourceChoice(
        boolean strict, Predicate<NodeId> alive, Proximity proximity, StreamSourcePolicy policy, TopologyRules rules) {
    /** Returns the policy that fetches from the nearest replica, assuming that all nodes are alive. */
    public static SourceChoice relaxed(Proximity proximity) {
        return new SourceChoice(
                /* strict= */ false, node -> true, proximity, SourcePolicies.NEAREST, TopologyRules.RINGSIM);
    }

    /** Returns the policy's source for each range, in the order of the candidates. */
    Map<TokenRange, NodeId> choose(
            TokenRing ring, NodeId receiver, Location location, Map<TokenRange, List<NodeId>> candidates) {
        var chosen = policy.choose(ring, receiver, location, Collections.unmodifiableMap(candidates));
        for (var range : chosen.keySet()) {
            if (range == null || !candidates.containsKey(range)) {
                throw SourcePolicies.KIND.invalidResult(
                        policy.name(),
                        "chose a source for " + range
                                + ", which is none of the given ranges: a source policy cannot split"
                                + " or merge ranges. Return one source for each given range; more tokens per node make them smaller");
            }
        }
        var sources = new LinkedHashMap<TokenRange, NodeId>();
        for (var entry : candidates.entrySet()) {
            var range = entry.getKey();
            var allowed = entry.getValue();
            var source = chosen.get(range);
            if (source == null || !allowed.contains(source)) {
                throw SourcePolicies.KIND.invalidResult(
                        policy.name(),
                        "chose " + (source == null ? "no source" : source) + " for " + range + "; choose one of "
                                + allowed);
            }
            sources.put(range, source);
        }
        return sources;
    }
}
