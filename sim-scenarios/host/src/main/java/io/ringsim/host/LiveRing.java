package io.ringsim.host;

import io.ringsim.gossip.GossipState;
import io.ringsim.metadata.ClusterMetadata;
import io.ringsim.node.Mode;
import io.ringsim.node.Node;
import io.ringsim.ring.Endpoint;
import io.ringsim.ring.Keyspace;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Partitioner;
import io.ringsim.ring.RingView;
import io.ringsim.ring.Status;
import io.ringsim.ring.Token;
import io.ringsim.ring.TokenRing;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.TreeSet;
import org.apiguardian.api.API;

/**
 * A snapshot of the ring as one host sees it: the state of all nodes, and which of them are up.
 *
 * @param from the state of the host's {@link #source} node, which supplies the schema and the liveness; empty if there is
 *     none
 * @param gossip the states that the gossiper of a simulated node knows; otherwise empty
 */
@API(status = API.Status.INTERNAL)
public record LiveRing(
        Partitioner partitioner, RingHost.State host, Optional<Node.State> from, List<GossipState> gossip) {
    public LiveRing {
        gossip = List.copyOf(gossip);
    }

    /** Creates a snapshot without gossip states, for a real host, which uses Akka Cluster instead of gossip. */
    public LiveRing(Partitioner partitioner, RingHost.State host, Optional<Node.State> from) {
        this(partitioner, host, from, List.of());
    }

    /**
     * One row of {@code nodetool status}.
     *
     * @param mode {@code NORMAL}, {@code LEAVING}, {@code JOINING} or {@code MOVING}
     * @param owns the node's share of the ring, from 0 to 1
     */
    public record Line(Endpoint endpoint, boolean up, Mode mode, double owns) {
        /** Returns the two-letter status: U or D, followed by N, L, J or M. */
        public String code() {
            return (up ? "U" : "D") + mode.name().charAt(0);
        }

        /** Returns the text of the State column, such as {@code Normal}. */
        public String stateText() {
            return mode.name().charAt(0) + mode.name().substring(1).toLowerCase(Locale.ROOT);
        }

        public NodeId node() {
            return endpoint.node();
        }
    }

    /** A token and the node that owns it. */
    public record OwnedToken(Token token, Line line) {}

    /**
     * Returns the node whose state describes the ring: a member if the host has one, or else a node that is starting or
     * joining. A node that has left or was drained receives no more updates, so it is never chosen.
     */
    public static Optional<NodeId> source(RingHost.State host) {
        return host.nodes().stream()
                .filter(HostedNode::takesPart)
                .min(Comparator.comparing(HostedNode::isOutsideRing))
                .map(HostedNode::node);
    }

    /** Returns the keyspaces of the live schema, or an empty list if no node of the host takes part in the ring. */
    public List<Keyspace> keyspaces() {
        return from.map(state -> state.knowledge().keyspaces()).orElse(List.of());
    }

    /** Returns the newest entry of the metadata log, or empty if no node of the host has one and takes part in the ring. */
    public Optional<ClusterMetadata> metadata() {
        return from.flatMap(state -> state.record().metadata().committed());
    }

    /** Returns all members and joining nodes, sorted by datacenter and name. */
    public List<Line> lines() {
        var ownership = ring().ownership();
        var lines = new ArrayList<Line>();
        for (var endpoint : endpoints()) {
            if (!endpoint.status().hasLeft()) {
                lines.add(new Line(
                        endpoint,
                        endpoint.status().canBeMarkedUp() && isUp(endpoint.node()),
                        modeOf(endpoint.status()),
                        ownership.getOrDefault(endpoint.node(), 0.0)));
            }
        }
        lines.sort(
                Comparator.comparing((Line line) -> line.endpoint().location().datacenter())
                        .thenComparing(Line::node));
        return lines;
    }

    public List<OwnedToken> ownedTokens() {
        var ownedTokens = new ArrayList<OwnedToken>();
        for (var line : lines()) {
            line.endpoint().tokens().forEach(token -> ownedTokens.add(new OwnedToken(token, line)));
        }
        ownedTokens.sort(Comparator.comparing(OwnedToken::token, Comparator.naturalOrder()));
        return ownedTokens;
    }

    private TokenRing ring() {
        return RingView.empty(partitioner).withAll(endpoints()).ring();
    }

    /**
     * Returns the state of all nodes. For members that have sent no state since the host started, uses the persisted
     * state.
     */
    private List<Endpoint> endpoints() {
        var endpoints = new ArrayList<>(host.endpoints());
        if (from.isEmpty()) {
            return endpoints;
        }
        var knowledge = from.get().knowledge();
        // Gossip can lag behind the metadata log, which decides who is in the ring.
        endpoints.removeIf(endpoint -> knowledge.excludes(endpoint.node()));

        var listedNodes = new TreeSet<NodeId>();
        endpoints.forEach(endpoint -> listedNodes.add(endpoint.node()));
        for (var member : knowledge.view().members()) {
            if (!listedNodes.contains(member.node())) {
                endpoints.add(member);
            }
        }
        return endpoints;
    }

    /** Returns the ring of members that the host's nodes use to compute quorums. */
    public TokenRing members() {
        return from.map(state -> state.knowledge().view().ring()).orElseGet(() -> TokenRing.empty(partitioner));
    }

    /** Returns whether a node is up. The host's own nodes are up while they run and have not left or drained. */
    public boolean isUp(NodeId node) {
        var hostedNode = host.nodes().stream()
                .filter(hosted -> hosted.node().equals(node))
                .findFirst();
        return hostedNode
                .map(HostedNode::takesPart)
                .or(() -> from.map(state -> state.knowledge().up().contains(node)))
                .orElseGet(() -> !host.metrics().down().contains(node));
    }

    private static Mode modeOf(Status status) {
        return switch (status) {
            case BOOT, BOOT_REPLACE -> Mode.JOINING;
            case LEAVING, LEFT, REMOVING, REMOVED -> Mode.LEAVING;
            case MOVING -> Mode.MOVING;
            case NORMAL, SHUTDOWN, HIBERNATE -> Mode.NORMAL;
        };
    }
}
