package io.ringsim.process;

import io.ringsim.host.HostSettings;
import io.ringsim.operation.Join;
import io.ringsim.operation.Replace;
import io.ringsim.operation.Request;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Token;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** The part of a {@link SimulatedHost}'s configuration that determines how its nodes join. Not thread-safe. */
final class JoinConfig {
    private final List<RunningNode> nodes;
    private final HostSettings.Joining joining;

    /**
     * For each node of a new host, the dead node that it replaces. The host is configured once for all its nodes, so it
     * needs this before each node has received its own request.
     */
    private final SortedMap<NodeId, NodeId> replacements;

    /** The request for which the host is configured. */
    private Optional<Request> joinRequest = Optional.empty();

    JoinConfig(List<RunningNode> nodes, HostSettings.Joining joining, SortedMap<NodeId, NodeId> replacements) {
        this.nodes = nodes;
        this.joining = joining;
        this.replacements = replacements;
    }

    boolean hasRequest() {
        return joinRequest.isPresent();
    }

    void setRequest(Request request) {
        joinRequest = Optional.of(request);
    }

    void clearRequest() {
        joinRequest = Optional.empty();
    }

    /** Returns the settings with the tokens, the location and the way of joining that the host needs. */
    HostSettings applyTo(HostSettings configured) {
        var tokens = new TreeMap<NodeId, List<Token>>();
        var replaced = new TreeMap<NodeId, NodeId>();
        for (var node : nodes) {
            var dead = nodeReplacedBy(node.id());
            dead.ifPresent(other -> replaced.put(node.id(), other));
            tokens.put(node.id(), dead.isPresent() ? List.of() : node.tokens());
        }

        boolean autoBootstrap = joinRequest.filter(Join.class::isInstance).isEmpty();
        return new HostSettings(
                configured.ring(),
                nodes.get(0).location(),
                /* choosesRack= */ false,
                configured.locations(),
                configured.directory(),
                tokens,
                new HostSettings.Joining(
                        autoBootstrap,
                        joining.seed() || configured.joining().seed(),
                        joining.tokens(),
                        joining.allocateFor(),
                        configured.joining().retry(),
                        replaced,
                        joinRequest.orElse(null) instanceof Replace replace && replace.force(),
                        joining.initialHosts()),
                configured.tuning(),
                configured.channels(),
                configured.warnings(),
                configured.clients(),
                configured.role());
    }

    /** Returns the dead node that one of the host's nodes is to replace, or empty if the host does not replace any. */
    private Optional<NodeId> nodeReplacedBy(NodeId node) {
        if (joinRequest.isEmpty()) {
            return Optional.empty();
        }
        var request = joinRequest.get();
        return request.deadNode()
                .map(dead -> dead.equals(request.node()) ? node : replacements.getOrDefault(node, dead));
    }
}
