package io.ringsim.host;

import akka.actor.typed.ActorSystem;
import io.ringsim.client.ConsistencyLevel;
import io.ringsim.network.remote.Hosts;
import io.ringsim.node.Node;
import io.ringsim.operation.Decommission;
import io.ringsim.operation.Replace;
import io.ringsim.operation.Request;
import io.ringsim.operation.RingKnowledge;
import io.ringsim.ring.Keyspace;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Proximity;
import io.ringsim.ring.RingView;
import io.ringsim.ring.movement.Refusal;
import io.ringsim.ring.movement.SourceChoice;
import io.ringsim.runtime.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Decides which nodes are gone for good, from the successive states of a local node. The metadata log lets only a
 * majority act on the result. Not thread-safe.
 */
final class AbsentNodes {
    private final ActorSystem<?> system;
    private final HostSettings settings;
    private final Following following;
    private final Hosts hosts;
    private final SortedMap<NodeId, Duration> downSince = new TreeMap<>();

    AbsentNodes(ActorSystem<?> system, HostSettings settings, Following following, Hosts hosts) {
        this.system = system;
        this.settings = settings;
        this.following = following;
        this.hosts = hosts;
    }

    /** Returns whether the other nodes suffice for the replication factor of every keyspace. */
    static boolean canSpare(RingKnowledge knowledge, NodeId node) {
        var plan = new Decommission(node, false)
                .movement(
                        RingView.of(knowledge.view().ring()),
                        knowledge.keyspaces(),
                        SourceChoice.relaxed(Proximity.BY_LOCATION));
        return !(plan instanceof Refusal);
    }

    /** Returns the members of the ring that are down, in name order, and notes since when. */
    List<NodeId> down(Node.State state) {
        var down = state.knowledge().view().ring().nodes().stream()
                .filter(state.knowledge().alive(state.node()).negate())
                .sorted()
                .toList();
        downSince.keySet().retainAll(down);
        down.forEach(node -> downSince.putIfAbsent(node, Clock.of(system).now()));
        return down;
    }

    /**
     * Returns the nodes to replace or remove, in name order, except those that another node is replacing.
     *
     * @param isUrgent whether another change waits for them, so that a node without its data need not time out
     */
    List<NodeId> gone(Node.State state, boolean isUrgent) {
        return unreplaced(state)
                .filter(node -> isOverdue(node)
                        ? hasLostData(node) || othersHaveItsWrites(state, node)
                        : isUrgent && hasLostData(node) && othersHaveItsWrites(state, node))
                .toList();
    }

    /** Returns the nodes that have been down for too long, and that no other node is replacing. */
    List<NodeId> overdue(Node.State state) {
        return unreplaced(state).filter(this::isOverdue).toList();
    }

    private Stream<NodeId> unreplaced(Node.State state) {
        var knowledge = state.knowledge();
        return down(state).stream()
                .filter(node -> knowledge.view().replacing().entrySet().stream()
                        .noneMatch(other ->
                                other.getValue().equals(node) && knowledge.up().contains(other.getKey())));
    }

    private boolean isOverdue(NodeId node) {
        var now = Clock.of(system).now();
        return now.minus(downSince.getOrDefault(node, now)).compareTo(following.removeAfter()) >= 0;
    }

    /** Returns whether a member that may store data has no node in the ring yet. */
    boolean isNewMemberComing(RingView view) {
        var known = view.ring().nodes().stream()
                .flatMap(node -> hosts.hostOf(node).stream())
                .toList();
        return !known.containsAll(MemberPlacement.storingMembers(system, settings));
    }

    /** Returns whether a node that is down had an ephemeral volume, and its member has left the cluster. */
    boolean hasLostData(NodeId node) {
        return following.volumes() == Following.Volumes.EPHEMERAL
                && hosts.hostOf(node)
                        .map(host -> !MemberPlacement.storingMembers(system, settings)
                                .contains(host))
                        .orElseGet(() -> isOverdue(node));
    }

    /** Returns whether every quorum of the node's ranges includes a live replica. Otherwise its disk is needed. */
    private static boolean othersHaveItsWrites(Node.State state, NodeId node) {
        var ring = state.knowledge().view().ring();
        var isDown = state.knowledge().alive(state.node()).negate();
        return state.knowledge().keyspaces().stream()
                .map(Keyspace::replication)
                .allMatch(strategy -> strategy.rangesOf(ring, node).stream()
                        .allMatch(range -> strategy.replicas(ring, range.right()).stream()
                                        .filter(isDown)
                                        .count()
                                < ConsistencyLevel.QUORUM.required(strategy, ring, "")));
    }

    /**
     * Returns how a new node joins: in place of itself if it has lost its directory, else in place of a node that is gone,
     * else as configured.
     */
    Request joining(Node.State state, Request configured) {
        var self = state.node();
        var location = settings.location();
        var view = state.knowledge().view();
        if (configured instanceof Replace) {
            return configured;
        } else if (view.ring().isMember(self)) {
            return new Replace(self, self, location);
        }
        // A replacement in another rack would move the replicas of other nodes, unless every node has all ranges.
        return Optional.ofNullable(view.replacing().get(self))
                .or(() -> gone(state, true).stream()
                        .filter(node -> view.location(node).datacenter().equals(location.datacenter()))
                        .filter(node -> view.location(node).equals(location) || !canSpare(state.knowledge(), node))
                        .findFirst())
                .<Request>map(dead -> new Replace(self, dead, location))
                .orElse(configured);
    }
}
