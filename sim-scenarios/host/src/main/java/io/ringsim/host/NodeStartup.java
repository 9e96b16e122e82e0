package io.ringsim.host;

import akka.actor.typed.ActorSystem;
import io.ringsim.node.NodeSettings;
import io.ringsim.operation.Bootstrap;
import io.ringsim.operation.Join;
import io.ringsim.operation.Replace;
import io.ringsim.operation.Request;
import io.ringsim.ring.Location;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.RingView;
import io.ringsim.ring.Token;
import io.ringsim.runtime.Randomness;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** Creates the settings and the join request for each node of a host. */
final class NodeStartup {
    private final HostSettings settings;
    private final RingView emptyRing;
    private final Randomness random;
    private final SortedMap<NodeId, List<Token>> chosen = new TreeMap<>();
    private final SortedMap<NodeId, Bootstrap> added = new TreeMap<>();

    NodeStartup(HostSettings settings, ActorSystem<?> system) {
        this.settings = settings;
        this.emptyRing = RingView.empty(settings.ring().partitioner());
        this.random = Randomness.of(system, "tokens");
    }

    /** Registers a node that the settings do not list. Without tokens, the node gets random ones. */
    void add(NodeId node, Location location, List<Token> tokens) {
        added.put(node, new Bootstrap(node, location, tokens.isEmpty() ? random() : tokens));
    }

    /** Returns the name of the host: the name of its first node, without a suffix such as {@code -1}. */
    String hostName() {
        return settings.nodes().isEmpty()
                ? ""
                : settings.nodes().firstKey().value().replaceFirst("-\\d+$", "");
    }

    Location locationOf(NodeId node) {
        var addedNode = added.get(node);
        return addedNode != null ? addedNode.location() : settings.locations().getOrDefault(node, settings.location());
    }

    NodeSettings settingsOf(NodeId node) {
        return NodeSettings.defaults(
                        node, locationOf(node), emptyRing, settings.ring().keyspaces())
                .withTables(settings.ring().schema())
                .withOperations(settings.tuning().operations())
                .withRequests(settings.tuning().requests())
                .withHost(hostName());
    }

    /** Returns the operation by which a new node joins the ring. */
    Request joining(NodeId node) {
        var addedNode = added.get(node);
        if (addedNode != null) {
            return addedNode;
        }
        var joining = settings.joining();
        var replaced = joining.replaced(node);
        if (replaced.isPresent()) {
            return new Replace(node, replaced.get(), locationOf(node));
        }
        boolean isByLoad = settings.tuning().operations().legacyDelays().isPresent()
                && settings.nodes().getOrDefault(node, List.of()).isEmpty();
        if (joining.bootstrap() && isByLoad) {
            return new Bootstrap(node, locationOf(node), List.of());
        }
        return joining.bootstrap()
                ? new Bootstrap(node, locationOf(node), tokensOf(node))
                : new Join(node, locationOf(node), tokensOf(node));
    }

    /** Returns the configured tokens of a node, or random ones. Repeated calls return the same tokens. */
    List<Token> tokensOf(NodeId node) {
        var given = settings.nodes().getOrDefault(node, List.of());
        return given.isEmpty() ? chosen.computeIfAbsent(node, any -> random()) : given;
    }

    private List<Token> random() {
        var tokens = new ArrayList<Token>();
        for (int i = 0; i < settings.joining().tokens(); i++) {
            tokens.add(settings.ring().partitioner().randomToken(random));
        }
        return tokens;
    }
}
