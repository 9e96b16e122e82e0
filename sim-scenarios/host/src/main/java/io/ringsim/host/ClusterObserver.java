package io.ringsim.host;

import akka.actor.typed.ActorSystem;
import io.ringsim.host.follow.Following;
import io.ringsim.host.follow.Reconciler;
import io.ringsim.network.remote.Hosts;
import io.ringsim.node.Node;
import io.ringsim.ring.Location;
import io.ringsim.ring.NodeId;
import io.ringsim.runtime.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;

/** Collects the inputs of the {@link Reconciler} from Akka Cluster and from the successive states of a local node. Not thread-safe. */
final class ClusterObserver {
    private final ActorSystem<?> system;
    private final HostSettings settings;
    private final Following following;
    private final Hosts hosts;
    private final Function<NodeId, Location> locations;
    private final SortedMap<NodeId, Duration> downSince = new TreeMap<>();

    ClusterObserver(
            ActorSystem<?> system,
            HostSettings settings,
            Following following,
            Hosts hosts,
            Function<NodeId, Location> locations) {
        this.system = system;
        this.settings = settings;
        this.following = following;
        this.hosts = hosts;
        this.locations = locations;
    }

    /** Updates the time since which each node has been down, and returns a reconciler for the given state. */
    Reconciler observe(Node.State state) {
        var now = Clock.of(system).now();
        var members = MemberPlacement.storingMembers(system, settings);
        var membersWithoutNode = new ArrayList<>(members);
        var nodes = new TreeSet<>(state.ring().nodes());
        nodes.addAll(state.joining());
        downSince.keySet().retainAll(nodes);

        // Another member may have taken over the address of a dead node. The host of a dead node therefore counts as
        // present only if no live node runs at its address.
        var membersWithoutLiveNode = new ArrayList<>(members);
        membersWithoutLiveNode.remove(system.address());
        state.knowledge().up().forEach(node -> hosts.hostOf(node).ifPresent(membersWithoutLiveNode::remove));

        var down = new TreeMap<NodeId, Reconciler.Absence>();
        for (var node : nodes) {
            var host = hosts.hostOf(node);
            host.ifPresent(membersWithoutNode::remove);
            if (state.knowledge().alive(state.node()).test(node)) {
                downSince.remove(node);
            } else {
                var downtime = now.minus(downSince.computeIfAbsent(node, any -> now));
                boolean isHostInCluster =
                        host.filter(membersWithoutLiveNode::contains).isPresent();
                down.put(node, new Reconciler.Absence(downtime, isHostInCluster));
            }
        }
        var writeTimeout = settings.tuning().requests().writeRequestTimeout();
        return new Reconciler(
                following, locations.apply(state.node()), writeTimeout, state, down, !membersWithoutNode.isEmpty());
    }
}
