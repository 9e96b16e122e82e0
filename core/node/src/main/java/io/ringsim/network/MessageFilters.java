package io.ringsim.network;

import io.ringsim.network.MessageFilter.Effect;
import io.ringsim.ring.NodeId;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** The {@link MessageFilter}s of a network, and the messages that they have made late. Thread-safe. */
public final class MessageFilters {
    private record Link(NodeId from, NodeId to, String channel) {}

    /** A message that is late, or is queued behind one. */
    private static final class Waiting {
        private final Runnable delivery;
        private boolean isDue;

        Waiting(Runnable delivery, boolean isDue) {
            this.delivery = delivery;
            this.isDue = isDue;
        }
    }

    private final BiConsumer<Duration, Runnable> scheduler;
    private final List<MessageFilter> filters = new CopyOnWriteArrayList<>();

    /** The links whose first message is late. No queue is empty. */
    private final Map<Link, Deque<Waiting>> queues = new HashMap<>();

    private volatile boolean isUsed;

    /** Creates an empty set. The scheduler runs a task after a delay. */
    public MessageFilters(BiConsumer<Duration, Runnable> scheduler) {
        this.scheduler = scheduler;
    }

    public void add(MessageFilter filter) {
        isUsed = true;
        filters.add(filter);
    }

    /** Removes a filter. The messages that it has made late stay late. */
    public void remove(MessageFilter filter) {
        filters.remove(filter);
    }

    public boolean isEmpty() {
        return filters.isEmpty();
    }

    /** Returns whether there has ever been a filter. Until then, the caller may deliver its messages directly. */
    public boolean isUsed() {
        return isUsed;
    }

    /** Returns the effect of the first filter that does not pass the message. */
    public Effect effectOn(NodeId from, NodeId to, WireMessage message) {
        var effect = Effect.PASS;
        for (var filter : filters) {
            if (effect.equals(Effect.PASS)) {
                effect = filter.effectOn(from, to, message);
            } else {
                filter.onDecided(from, to, message);
            }
        }
        return effect;
    }

    /** Passes each copy of an arriving message to the inbox, now or later. Returns false if the message is dropped. */
    public synchronized boolean deliver(
            NodeId from, NodeId to, Channel<?> channel, WireMessage message, Consumer<WireMessage> inbox) {
        var effect = effectOn(from, to, message.payload());
        var delivered = effect.isCorrupted() ? message.garbled() : message;
        for (int copy = 0; copy < effect.copies(); copy++) {
            deliver(new Link(from, to, channel.name()), effect, () -> inbox.accept(delivered));
        }
        return effect.copies() > 0;
    }

    private void deliver(Link link, Effect effect, Runnable delivery) {
        if ((effect.isLate() && effect.keepsOrder()) || queues.containsKey(link)) {
            var waiting = new Waiting(delivery, !effect.isLate());
            queues.computeIfAbsent(link, any -> new ArrayDeque<>()).add(waiting);
            if (effect.isLate()) {
                runWhenDue(effect, () -> onDue(link, waiting));
            }
        } else if (effect.isLate()) {
            runWhenDue(effect, delivery);
        } else {
            delivery.run();
        }
    }

    private void runWhenDue(Effect effect, Runnable task) {
        Runnable schedule = () -> scheduler.accept(effect.delay(), task);
        effect.release().ifPresentOrElse(release -> release.thenRun(schedule), schedule);
    }

    private synchronized void onDue(Link link, Waiting waiting) {
        waiting.isDue = true;
        var queue = queues.getOrDefault(link, new ArrayDeque<>());
        while (!queue.isEmpty() && queue.element().isDue) {
            queue.remove().delivery.run();
        }
        if (queue.isEmpty()) {
            queues.remove(link);
        }
    }
}
