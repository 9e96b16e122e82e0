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
    private final IntFunction<NodeId> nodeByNumber;
    /** The nodes whose endpoints the listener has. Like the other bit sets, it holds node indexes. */
    private final BitSet knownNodes = new BitSet();

    private final BitSet changedNodes = new BitSet();
    private BitSet upPeers = new BitSet();
    private boolean isDiscoveryComplete;

    /**
     * The nodes of the initial table that was sent to the listener, from which the next reachability report derives its
     * set of live peers. The set is empty before that table is sent, and again after that report.
     */
    private NodeSet initialNodes = NodeSet.EMPTY;

    /** The only endpoint to send initially, if set by {@link #omitSavedPeers}. */
    private Optional<Endpoint> soleInitialEndpoint = Optional.empty();

    public ListenerState(ActorRef<? super Event> listener, IntFunction<NodeId> nodeByNumber) {
        this.listener = listener;
        this.nodeByNumber = nodeByNumber;
    }

    /**
     * Limits the initial endpoints to the node's own, because the listener has already applied the endpoints of its
     * peers from its saved state. Must be called before the initial endpoints are sent.
     */
    public void omitSavedPeers(Endpoint self) {
        soleInitialEndpoint = Optional.of(self);
    }

    /** Marks a node as changed, for the next notification. */
    public void markChanged(int number) {
        changedNodes.set(number);
    }

    /** Sends the whole table if the listener knows no node yet, and otherwise only the pending changes. */
    public void publishTableOrChanges(MembershipTable table) {
        initialNodes = knownNodes.isEmpty() ? table.nodes() : NodeSet.EMPTY;
        if (knownNodes.isEmpty()) {
            publishAll(table.numbers(), table.endpoints());
        } else {
            publishChanges(table);
        }
    }

    /** Sends the initial endpoints as one list, which nodes with the same view can share. */
    public void publishAll(BitSet numbers, List<Endpoint> endpoints) {
        knownNodes.or(numbers);
        changedNodes.clear();
        publishEndpoints(soleInitialEndpoint.map(List::of).orElse(endpoints));
    }

    /** Sends the endpoints of the nodes that were marked as changed, and clears the marks. */
    public void publishChanges(MembershipTable table) {
        publishChanges(number -> {
            var state = table.state(number);
            return state == null ? null : state.endpoint();
        });
    }

    /**
     * Sends the endpoints of the nodes that were marked as changed, and clears the marks.
     *
     * @param endpointByNumber returns the endpoint for a node index, or null to send nothing for that node
     */
    public void publishChanges(IntFunction<@Nullable Endpoint> endpointByNumber) {
        var endpoints = changedNodes.stream()
                .mapToObj(endpointByNumber)
                .flatMap(endpoint -> endpoint == null ? Stream.of() : Stream.of(endpoint))
                .toList();
        knownNodes.or(changedNodes);
        changedNodes.clear();
        publishEndpoints(endpoints);
    }

    public boolean hasChanges() {
        return !changedNodes.isEmpty();
    }

    /** Sends a change of the local node's own endpoint immediately. */
    public void publishLocal(int number, Endpoint endpoint) {
        knownNodes.set(number);
        listener.tell(new EndpointsChanged(List.of(endpoint)));
    }

    public void publishGeneration(int generation) {
        listener.tell(new Membership.GenerationRaised(generation));
    }

    /** Drops a node's pending change, and reports the node as removed if the listener knows it. */
    public void publishRemoved(int number) {
        changedNodes.clear(number);
        if (knownNodes.get(number)) {
            knownNodes.clear(number);
            listener.tell(new EndpointRemoved(nodeByNumber.apply(number)));
        }
    }

    /** Notifies the listener, at most once, that initial discovery of the cluster is complete. */
    public void publishDiscoveryComplete() {
        if (!isDiscoveryComplete) {
            isDiscoveryComplete = true;
            listener.tell(DiscoveryCompleted.INSTANCE);
        }
    }

    /**
     * Sends the peers that went up or down since the last call. A peer is up if it is in {@code members}, is not in
     * {@code down}, and its endpoint has been sent to the listener.
     */
    public void publishReachability(BitSet members, BitSet down) {
        var upNow = (BitSet) members.clone();
        upNow.and(knownNodes);
        upNow.andNot(down);
        var wentDown = (BitSet) upPeers.clone();
        wentDown.andNot(upNow);
        var cameUp = (BitSet) upNow.clone();
        cameUp.andNot(upPeers);
        upPeers = upNow;
        if (!wentDown.isEmpty()) {
            listener.tell(new PeersDown(wentDown.stream().mapToObj(nodeByNumber).toList()));
        }
        if (!cameUp.isEmpty()) {
            listener.tell(new PeersUp(toNodeIds(cameUp)));
        }
        initialNodes = NodeSet.EMPTY;
    }

    /**
     * Returns the IDs of the peers with the given indexes. The first reachability report lists almost all nodes. To
     * avoid a full copy for each listener, that report is built by subtracting the few other nodes from the node set of
     * the initial table, which listeners share.
     */
    private Collection<NodeId> toNodeIds(BitSet peers) {
        if (initialNodes.isEmpty()) {
            return peers.stream().mapToObj(nodeByNumber).toList();
        }
        var excludedNodes = (BitSet) knownNodes.clone();
        excludedNodes.andNot(peers);
        return initialNodes.minus(excludedNodes.stream().mapToObj(nodeByNumber).toList());
    }

    private void publishEndpoints(List<Endpoint> endpoints) {
        if (!endpoints.isEmpty()) {
            listener.tell(new EndpointsChanged(endpoints));
        }
    }
}
