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
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Connects real transports, such as the hosts' Artery networks, to a {@link SimulatedNetwork}: its observers see their
 * messages, its statistics count them, and its message filters apply to them. Not thread-safe.
 */
public final class NetworkTap {
    private record Link(NodeId from, NodeId to, String channel) {}

    private final SimulatedNetwork network;
    private final Predicate<Channel<?>> hasSimulatedMessages;
    private final Predicate<WireMessage> isSimulated;

    /** The messages that were sent and have not arrived. Observers expect the same instance at both ends. */
    private final Map<Link, Deque<WireMessage>> inFlight = new HashMap<>();

    /**
     * Creates the tap of one simulation.
     *
     * @param hasSimulatedMessages selects the channels that have messages for the simulated network
     * @param isSimulated selects the messages that the simulated network carries instead of the transports
     */
    public NetworkTap(
            SimulatedNetwork network, Predicate<Channel<?>> hasSimulatedMessages, Predicate<WireMessage> isSimulated) {
        this.hasSimulatedMessages = hasSimulatedMessages;
        this.network = network;
        this.isSimulated = isSimulated;
    }

    /** Returns a network that sends through the given transport. */
    public Network wrap(Network transport) {
        return new TappedNetwork(transport);
    }

    private Deque<WireMessage> inFlight(NodeId from, NodeId to, Channel<?> channel) {
        return inFlight.computeIfAbsent(new Link(from, to, channel.name()), any -> new ArrayDeque<>());
    }

    /** Sends each message through either the simulated network or the transport. */
    private final class TappedNetwork implements Network {
        private final Network transport;

        private TappedNetwork(Network transport) {
            this.transport = transport;
        }

        @Override
        public <M extends WireMessage> void attach(NodeId node, Channel<M> channel, Inbox<M> inbox) {
            if (hasSimulatedMessages.test(channel)) {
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
                network.wire.observers.forEach(observer -> observer.onSent(from, to, channel, message.payload()));
            }
            transport.send(from, to, channel, message);
        }
    }

    /** Applies the filters to the messages that a transport delivers, and notifies the observers. */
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
        public void onMessage(NodeId from, M message) {
            if (from.equals(node)) {
                inbox.onMessage(from, message);
                return;
            }
            WireMessage original = takeOriginal(from, message);
            Consumer<WireMessage> onDue =
                    copy -> deliver(from, original, channel.type().cast(copy));
            if (!network.wire.links.filters.deliver(from, node, channel, message, onDue)) {
                notifyDropped(from, original, "loss at the receiver");
            }
        }

        private void deliver(NodeId from, WireMessage original, M received) {
            network.wire.observers.forEach(observer -> observer.onDelivered(from, node, channel, original.payload()));
            inbox.onMessage(from, received);
        }

        /**
         * Removes and returns the sent instance that equals the received message, or returns the received message if
         * there is none. A transport preserves order, so any earlier messages still in flight are reported as dropped.
         */
        private WireMessage takeOriginal(NodeId from, M received) {
            var pending = inFlight(from, node, channel);
            if (received.equals(pending.peek())) { // the usual case needs only one comparison
                return pending.remove();
            }
            if (!pending.contains(received)) {
                return received;
            }
            while (!pending.element().equals(received)) {
                notifyDropped(from, pending.remove(), "connection lost");
            }
            return pending.remove();
        }

        private void notifyDropped(NodeId from, WireMessage message, String reason) {
            network.wire.observers.forEach(
                    observer -> observer.onDropped(from, node, channel, message.payload(), reason));
        }

        @Override
        public void onConnectionLost(NodeId peer, String reason) {
            network.wire.observers.forEach(observer -> observer.onConnectionLost(node, peer, channel, reason));
            inbox.onConnectionLost(peer, reason);
        }
    }
}
