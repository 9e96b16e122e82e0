package io.ringsim.network;

import io.ringsim.ring.NodeId;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ConcurrentSkipListSet;
import org.jspecify.annotations.Nullable;

/**
 * An in-process, real-time network. Delivers each message immediately, unless the two nodes are partitioned.
 * Thread-safe.
 */
public final class DirectNetwork implements Network {
    private record Port(NodeId node, String channel) {
        static final Comparator<Port> ORDER = Comparator.comparing(Port::node).thenComparing(Port::channel);
    }

    /** One end of a connection. {@code node} is notified if the connection breaks. */
    private record End(NodeId peer, NodeId node, String channel) {
        static final Comparator<End> ORDER =
                Comparator.comparing(End::peer).thenComparing(End::node).thenComparing(End::channel);
    }

    private final NavigableMap<Port, Inbox<?>> inboxes = new ConcurrentSkipListMap<>(Port.ORDER);
    private final NavigableSet<End> ends = new ConcurrentSkipListSet<>(End.ORDER);
    private volatile List<NodeId> isolated = List.of();

    @Override
    public <M extends WireMessage> void attach(NodeId node, Channel<M> channel, Inbox<M> inbox) {
        inboxes.put(new Port(node, channel.name()), inbox);
    }

    @Override
    public void detach(NodeId node) {
        inboxes.keySet().removeIf(port -> port.node().equals(node));
        for (var end : List.copyOf(ends)) {
            if (end.peer().equals(node) && ends.remove(end)) {
                notifyConnectionLost(end);
            } else if (end.node().equals(node)) {
                ends.remove(end);
            }
        }
    }

    @Override
    public <M extends WireMessage> void send(NodeId from, NodeId to, Channel<M> channel, M message) {
        if (channel.guarantee() == Channel.Guarantee.DATAGRAM || from.equals(to)) {
            deliver(from, to, channel, message);
            return;
        }
        var localEnd = new End(to, from, channel.name());
        var remoteEnd = new End(from, to, channel.name());
        ends.add(localEnd);
        ends.add(remoteEnd);
        if (!deliver(from, to, channel, message)) {
            ends.remove(remoteEnd);
            if (ends.remove(localEnd)) {
                notifyConnectionLost(localEnd);
            }
        }
    }

    /**
     * Partitions the given nodes from all others, and breaks the connections between the two sides. An empty collection
     * heals the partition.
     */
    public void partition(Collection<NodeId> nodes) {
        isolated = List.copyOf(nodes);
        for (var end : List.copyOf(ends)) {
            if (isPartitioned(end.peer(), end.node()) && ends.remove(end)) {
                notifyConnectionLost(end);
            }
        }
    }

    private boolean isPartitioned(NodeId first, NodeId second) {
        List<NodeId> isolatedNodes = isolated; // reads the volatile field once
        return !isolatedNodes.isEmpty() && isolatedNodes.contains(first) != isolatedNodes.contains(second);
    }

    /** Returns whether the node has an inbox on this network. */
    public boolean isAttached(NodeId node) {
        var first = inboxes.ceilingKey(new Port(node, ""));
        return first != null && first.node().equals(node);
    }

    /** Passes a message to its inbox. Returns false if the receiver is unreachable or has no inbox. */
    @SuppressWarnings("unchecked")
    private <M extends WireMessage> boolean deliver(NodeId from, NodeId to, Channel<M> channel, M message) {
        if (isPartitioned(from, to)) {
            return false;
        }
        var inbox = (@Nullable Inbox<M>) inboxes.get(new Port(to, channel.name()));
        if (inbox == null) {
            return false;
        }
        inbox.onMessage(from, message);
        return true;
    }

    private void notifyConnectionLost(End end) {
        var inbox = inboxes.get(new Port(end.node(), end.channel()));
        if (inbox != null) {
            inbox.onConnectionLost(end.peer(), "connection reset by " + end.peer());
        }
    }
}
