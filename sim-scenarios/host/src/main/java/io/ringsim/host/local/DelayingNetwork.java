package io.ringsim.host.local;

import io.ringsim.network.Channel;
import io.ringsim.network.Inbox;
import io.ringsim.network.Network;
import io.ringsim.network.WireMessage;
import io.ringsim.ring.NodeId;
import java.util.Comparator;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/**
 * Decorates the in-process network. Delays the messages of paused and slow nodes, and keeps their order on each link.
 */
final class DelayingNetwork implements Network {
    private record Link(NodeId from, NodeId to) {
        static final Comparator<Link> ORDER = Comparator.comparing(Link::from).thenComparing(Link::to);
    }

    private final Network direct;
    private final InjectedDelays delays;
    /** For each link, the delivery of its last delayed message. Guarded by itself. */
    private final Map<Link, CompletableFuture<Boolean>> lastDeliveries = new TreeMap<>(Link.ORDER);
    /** Whether any message has been delayed. From then on, a message may have to queue behind an earlier one. */
    private volatile boolean hasDelayed;

    DelayingNetwork(Network direct, InjectedDelays delays) {
        this.direct = direct;
        this.delays = delays;
    }

    @Override
    public <M extends WireMessage> void attach(NodeId node, Channel<M> channel, Inbox<M> inbox) {
        direct.attach(node, channel, inbox);
    }

    @Override
    public void detach(NodeId node) {
        direct.detach(node);
    }

    @Override
    public <M extends WireMessage> void send(NodeId from, NodeId to, Channel<M> channel, M message) {
        if (from.equals(to) || (!hasDelayed && delays.isEmpty())) {
            direct.send(from, to, channel, message);
            return;
        }
        var link = new Link(from, to);
        synchronized (lastDeliveries) {
            var earlier = lastDeliveries.getOrDefault(link, CompletableFuture.completedFuture(true));
            var deliverable = earlier.thenCombine(delays.whenDeliverable(from), Boolean::logicalAnd)
                    .thenCombine(delays.whenDeliverable(to), Boolean::logicalAnd);
            if (!deliverable.isDone()) {
                hasDelayed = true;
                lastDeliveries.put(link, deliverable.thenApply(result -> {
                    direct.send(from, to, channel, message);
                    return result;
                }));
                return;
            }
            lastDeliveries.remove(link);
        }
        direct.send(from, to, channel, message);
    }
}
