package io.ringsim.network.simulated;

import io.ringsim.network.Channel;
import io.ringsim.network.Inbox;
import io.ringsim.network.Network;
import io.ringsim.network.WireMessage;
import io.ringsim.ring.NodeId;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Connects real transports, such as the hosts' Artery networks, to a {@link SimulatedNetwork}: its observers see their
 * messages, its statistics count them, and its message filters apply to them. Not thread-safe.
 */
public final class NetworkTap {
    private record Link(NodeId from, NodeId to, String channel) {}

    private final SimulatedNetwork network;
    private final Predicate<Channel<?>> hasSimulated;
    private final Predicate<WireMessage> isSimulated;

    /** The messages that were sent and have not arrived. Observers expect the same instance at both ends. */
    private final Map<Link, Deque<WireMessage>> inFlight = new HashMap<>();

    /**
     * Creates the tap of one simulation.
     *
     * @param hasSimulated selects the channels that have messages for the simulated network
     * @param isSimulated selects the messages that the simulated network carries instead of the transports
     */
    public NetworkTap(
            SimulatedNetwork network, Predicate<Channel<?>> hasSimulated, Predicate<WireMessage> isSimulated) {
        this.hasSimulated = hasSimulated;
        this.network = network;
        this.isSimulated = isSimulated;
    }

    /** Returns a network that sends through the given transport. */
    public Network around(Network transport) {
        return new Network() {
            @Override
            public <M extends WireMessage> void attach(NodeId node, Channel<M> channel, Inbox<M> inbox) {
                if (hasSimulated.test(channel)) {
                    network.attach(node, channel, inbox);
                }
                transport.attach(node, channel, new TappedInbox<>(node, channel, inbox));
            }

            @Override
            public void detach(NodeId node) {
                network.detach(node);
                transport.detach(node);
            }

            @Override
            public <M extends WireMessage> void send(NodeId from, NodeId to, Channel<M> channel, M message) {
                if (isSimulated.test(message)) {
                    network.send(from, to, channel, message);
                    return;
                }
                if (!from.equals(to)) {
                    inFlight(from, to, channel).add(message);
                    network.traffic().count(message.kind(), 1, message.wireBytes());
                    network.wire.observers.forEach(observer -> observer.sent(from, to, channel, message));
                }
                transport.send(from, to, channel, message);
            }
        };
    }

    private Deque<WireMessage> inFlight(NodeId from, NodeId to, Channel<?> channel) {
        return inFlight.computeIfAbsent(new Link(from, to, channel.name()), any -> new ArrayDeque<>());
    }

    private final class TappedInbox<M extends WireMessage> implements Inbox<M> {
        private final NodeId node;
        private final Channel<M> channel;
        private final Inbox<M> inbox;

        private TappedInbox(NodeId node, Channel<M> channel, Inbox<M> inbox) {
            this.node = node;
            this.channel = channel;
            this.inbox = inbox;
        }

        @Override
        public void received(NodeId from, M message) {
            if (from.equals(node)) {
                inbox.received(from, message);
                return;
            }
            var wire = network.wire;
            var sent = original(from, message);
            var deliveries =
                    wire.links.evaluateFilters(network.networkNode(from), network.networkNode(node), sent, wire.now());
            if (deliveries.isEmpty()) {
                dropped(from, sent, "loss at the receiver");
            }
            Runnable deliver = () -> {
                wire.observers.forEach(observer -> observer.delivered(from, node, channel, sent));
                inbox.received(from, message);
            };
            for (var delay : deliveries) {
                if (delay.isZero()) {
                    deliver.run();
                } else {
                    wire.schedule(wire.now() + delay.toNanos(), deliver);
                }
            }
        }

        /** Returns the instance that was sent. A transport keeps the order, so the earlier messages were lost. */
        private WireMessage original(NodeId from, M received) {
            var sent = inFlight(from, node, channel);
            if (received.equals(sent.peek())) { // the usual case needs only one comparison
                return sent.remove();
            }
            if (!sent.contains(received)) {
                return received;
            }
            while (!sent.element().equals(received)) {
                dropped(from, sent.remove(), "connection lost");
            }
            return sent.remove();
        }

        private void dropped(NodeId from, WireMessage message, String reason) {
            network.wire.observers.forEach(observer -> observer.dropped(from, node, channel, message, reason));
        }

        @Override
        public void connectionLost(NodeId peer, String reason) {
            network.wire.observers.forEach(observer -> observer.connectionLost(node, peer, channel, reason));
            inbox.connectionLost(peer, reason);
        }
    }
}
