package io.ringsim.network.simulated;

import io.ringsim.network.Inbox;
import io.ringsim.ring.Location;
import io.ringsim.ring.NodeId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The simulated network's state for one node: its location, network interface, inboxes and outgoing flows. */
final class NetworkNode {
    final int index;
    final NodeId node;

    /** Makes the random numbers on this node's links independent of those of other nodes. */
    final long salt;

    final Egress egress;
    final Ingress ingress;
    Location location;

    /** The links that differ from the defaults at this end, by the datacenter of the other end. */
    final Map<String, LinkStates.Link> links = new HashMap<>();

    /** Whether the node's process is running. A stopped node neither sends nor receives. */
    boolean isUp = true;

    /** The time of the last stop. A packet that was being transmitted at that time is lost. */
    private long stoppedAt = -1;

    /** The inboxes by channel index. */
    private final List<@Nullable Inbox<?>> inboxes = new ArrayList<>();

    /** The outgoing flows by channel index and receiver. */
    private final List<Map<NetworkNode, Flow>> flows = new ArrayList<>();

    /** The node's ends of reliable flows, in creation order. */
    final List<ConnectionEnd> ends = new ArrayList<>();

    NetworkNode(int index, NodeId node, long salt, Location location, Egress egress, Ingress ingress) {
        this.index = index;
        this.node = node;
        this.salt = salt;
        this.location = location;
        this.egress = egress;
        this.ingress = ingress;
    }

    void attach(OpenChannel channel, Inbox<?> inbox) {
        while (inboxes.size() <= channel.index()) {
            inboxes.add(null);
        }
        inboxes.set(channel.index(), inbox);
        isUp = true;
    }

    /** Handles the end of the node's process by discarding its inboxes and unsent messages. */
    void detach(long now) {
        inboxes.clear();
        stoppedAt = now;
        isUp = false;
        ends.forEach(ConnectionEnd::abandon);
        for (var byReceiver : flows) {
            byReceiver.values().removeIf(this::discardQueued);
        }
    }

    boolean stoppedWhileSending(Packet packet) {
        return packet.sentAt > stoppedAt && packet.sentAt - packet.transmissionNanos <= stoppedAt;
    }

    /** Discards the unsent messages of a flow. Returns true for a datagram flow that has nothing in flight any more. */
    private boolean discardQueued(Flow flow) {
        flow.inFlight -= egress.clear(flow.egress);
        return flow.end == null && flow.inFlight == 0;
    }

    @Nullable
    Inbox<?> inbox(OpenChannel channel) {
        return channel.index() < inboxes.size() ? inboxes.get(channel.index()) : null;
    }

    Flow getOrCreateFlow(Wire wire, NetworkNode to, OpenChannel channel) {
        while (flows.size() <= channel.index()) {
            flows.add(new HashMap<>());
        }
        var flow = flows.get(channel.index()).get(to);
        return flow != null ? flow : register(new Flow(wire, this, to, channel));
    }

    private Flow register(Flow flow) {
        flows.get(flow.channel.index()).put(flow.to, flow);
        if (flow.end != null) {
            ends.add(flow.end);
        }
        return flow;
    }

    void removeFlow(Flow flow) {
        flows.get(flow.channel.index()).remove(flow.to);
    }

    /** Returns the index, because the identity hash would make the order of the flows differ between runs. */
    @Override
    public int hashCode() {
        return index;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return this == other;
    }

    @Override
    public String toString() {
        return node.toString();
    }
}
