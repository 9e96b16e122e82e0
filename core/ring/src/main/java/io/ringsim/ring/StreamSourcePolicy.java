package io.ringsim.ring;

import io.ringsim.plugin.Plugin;
import java.util.List;
import java.util.Map;

/**
 * The plug-in interface for choosing the replicas from which a node streams, selected by {@code model.stream_sources},
 * or on a host by {@code ringsim.host.stream-sources}.
 * It applies to bootstrap, replace, move, rebuild and remove. Nodes share an instance and may plan an operation more
 * than once, so {@link #choose} must be a pure function.
 */
public interface StreamSourcePolicy extends Plugin {
    /**
     * Chooses the sources for the ranges of one keyspace.
     *
     * @param ring the ring before the operation
     * @param receiver the node that fetches the ranges, which may not be a member yet
     * @param candidates an unmodifiable map from each range to its possible sources, nearest first and at least one;
     *     consistent range movement allows only the replica that loses the range
     * @return one of the candidates for each range, with exactly the given ranges as keys: a policy cannot split a range
     */
    Map<TokenRange, NodeId> choose(
            TokenRing ring, NodeId receiver, Location location, Map<TokenRange, List<NodeId>> candidates);
}
