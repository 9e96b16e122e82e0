package io.ringsim.gossip;

import akka.actor.typed.ActorRef;
import io.ringsim.ring.Endpoint;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.NodeSet;
import io.ringsim.spi.Membership;
import io.ringsim.spi.Membership.DiscoveryCompleted;
import io.ringsim.spi.Membership.EndpointRemoved;
import io.ringsim.spi.Membership.EndpointsChanged;
import io.ringsim.spi.Membership.Event;
import io.ringsim.spi.Membership.PeersDown;
import io.ringsim.spi.Membership.PeersUp;
import java.util.BitSet;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Notifies one node's membership listener, and tracks what the listener has been sent. A peer is never reported up or
 * down before its endpoint has been reported.
 */
public final class ListenerState {
    private final ActorRef<? super Event> listener;
    private final IntFunction<NodeId> nodes;
    private final BitSet knownNodes = new BitSet();
    private final BitSet pending = new BitSet();
    private BitSet up = new BitSet();
    private boolean discoveryComplete;

    /** The nodes of the first table, until the report of reachability that follows it. */
    private NodeSet firstNodes = NodeSet.EMPTY;

    private Optional<Endpoint> firstEndpoint = Optional.empty();

    public ListenerState(ActorRef<? super Event> listener, IntFunction<NodeId> nodes) {
        this.listener = listener;
        this.nodes = nodes;
    }

    /** Limits the initial endpoints to the node's own, because the listener has applied the others from its saved state. */
    public void omitSavedPeers(Endpoint self) {
        firstEndpoint = Optional.of(self);
    }

    /** Marks a node as changed, for the next notification. */
    public void markChanged(int number) {
        pending.set(number);
    }

    /** Sends the whole table if the listener knows no node yet, and otherwise only the pending changes. */
    public void publishAll(MembershipTable table) {
        firstNodes = knownNodes.isEmpty() ? table.nodes() : NodeSet.EMPTY;
        if (knownNodes.isEmpty()) {
            publishAll(table.numbers(), table.endpoints());
        } else {
            publishChanges(table);
        }
    }

    /** Sends the initial endpoints as one list, which nodes with the same view can share. */
    public void publishAll(BitSet numbers, List<Endpoint> endpoints) {
        knownNodes.or(numbers);
        pending.clear();
        publishEndpoints(firstEndpoint.map(List::of).orElse(endpoints));
    }

    public void publishChanges(MembershipTable table) {
        publishChanges(number -> {
            var state = table.state(number);
            return state == null ? null : state.endpoint();
        });
    }

    public void publishChanges(IntFunction<@Nullable Endpoint> table) {
        var endpoints = pending.stream()
                .mapToObj(table)
                .flatMap(endpoint -> endpoint == null ? Stream.of() : Stream.of(endpoint))
                .toList();
        knownNodes.or(pending);
        pending.clear();
        publishEndpoints(endpoints);
    }

    public boolean hasChanges() {
        return !pending.isEmpty();
    }

    /** Sends a change of the local node's own endpoint immediately. */
    public void publishLocal(int number, Endpoint endpoint) {
        knownNodes.set(number);
        listener.tell(new EndpointsChanged(List.of(endpoint)));
    }

    public void publishGeneration(int raised) {
        listener.tell(new Membership.GenerationRaised(raised));
    }

    public void publishRemoved(int number) {
        pending.clear(number);
        if (knownNodes.get(number)) {
            knownNodes.clear(number);
            listener.tell(new EndpointRemoved(nodes.apply(number)));
        }
    }

    /** Notifies the listener, at most once, that initial discovery of the cluster is complete. */
    public void publishDiscoveryComplete() {
        if (!discoveryComplete) {
            discoveryComplete = true;
            listener.tell(DiscoveryCompleted.INSTANCE);
        }
    }

    /** Sends the peers that went up or down since the last call. */
    public void publishReachability(BitSet members, BitSet down) {
        var now = (BitSet) members.clone();
        now.and(knownNodes);
        now.andNot(down);
        var wentDown = (BitSet) up.clone();
        wentDown.andNot(now);
        var cameUp = (BitSet) now.clone();
        cameUp.andNot(up);
        up = now;
        if (!wentDown.isEmpty()) {
            listener.tell(new PeersDown(wentDown.stream().mapToObj(nodes).toList()));
        }
        if (!cameUp.isEmpty()) {
            listener.tell(new PeersUp(named(cameUp)));
        }
        firstNodes = NodeSet.EMPTY;
    }

    /** Returns the peers with the given indexes. The first report has almost all nodes, so it shares the table's set. */
    private Collection<NodeId> named(BitSet peers) {
        if (firstNodes.isEmpty()) {
            return peers.stream().mapToObj(nodes).toList();
        }
        var others = (BitSet) knownNodes.clone();
        others.andNot(peers);
        return firstNodes.without(others.stream().mapToObj(nodes).toList());
    }

    private void publishEndpoints(List<Endpoint> endpoints) {
        if (!endpoints.isEmpty()) {
            listener.tell(new EndpointsChanged(endpoints));
        }
    }
}
