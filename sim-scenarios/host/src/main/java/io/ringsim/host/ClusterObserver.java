package io.ringsim.host;

import akka.actor.typed.ActorSystem;
import io.ringsim.host.follow.Following;
import io.ringsim.host.follow.Reconciler;
import io.ringsim.network.remote.Hosts;
import io.ringsim.node.Node;
import io.ringsim.ring.NodeId;
import io.ringsim.runtime.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/** Collects the inputs of the {@link Reconciler} from Akka Cluster and from the successive states of a local node. Not thread-safe. */
final class ClusterObserver {
    private final ActorSystem<?> system;
    private final HostSettings settings;
    private final Following following;
    private final Hosts hosts;
    private final SortedMap<NodeId, Duration> downSince = new TreeMap<>();

    ClusterObserver(ActorSystem<?> system, HostSettings settings, Following following, Hosts hosts) {
        this.system = system;
        this.settings = settings;
        this.following = following;
        this.hosts = hosts;
    }

    /** Notes which nodes are down, and returns the reconciler for the current moment. */
    Reconciler observe(Node.State state) {
        var now = Clock.of(system).now();
        var members = MemberPlacement.storingMembers(system, settings);
        var withoutNode = new ArrayList<>(members);
        var nodes = new TreeSet<>(state.ring().nodes());
        nodes.addAll(state.joining());
        downSince.keySet().retainAll(nodes);

        // The address of a dead node can have passed to another member.
        var withoutLiveNode = new ArrayList<>(members);
        withoutLiveNode.remove(system.address());
        state.knowledge().up().forEach(node -> hosts.hostOf(node).ifPresent(withoutLiveNode::remove));

        var down = new TreeMap<NodeId, Reconciler.Absence>();
        for (var node : nodes) {
            var host = hosts.hostOf(node);
            host.ifPresent(withoutNode::remove);
            if (state.knowledge().alive(state.node()).test(node)) {
                downSince.remove(node);
            } else {
                var time = now.minus(downSince.computeIfAbsent(node, any -> now));
                down.put(
                        node,
                        new Reconciler.Absence(
                                time, host.filter(withoutLiveNode::contains).isPresent()));
            }
        }
        var writeTimeout = settings.tuning().requests().writeRequestTimeout();
        return new Reconciler(following, settings.location(), writeTimeout, state, down, !withoutNode.isEmpty());
    }
}
