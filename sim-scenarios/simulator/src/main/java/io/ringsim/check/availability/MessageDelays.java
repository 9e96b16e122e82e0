package io.ringsim.check.availability;

import io.ringsim.network.Channel;
import io.ringsim.network.WireMessage;
import io.ringsim.network.simulated.NetworkObserver;
import io.ringsim.ring.NodeId;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.LongSupplier;

/** Measures how long the simulated network takes to deliver the messages between coordinators and replicas. */
final class MessageDelays implements NetworkObserver {
    private record Direction(NodeId from, NodeId to) {}

    private record SentMessage(WireMessage message, long at) {}

    /** A message that is no longer in flight. A lost message has the delay {@link Long#MAX_VALUE}. */
    private record Delay(long sentAt, long nanos) {}

    /** One direction of a connection, which delivers its messages in order. */
    private static final class Link {
        private final ArrayDeque<SentMessage> inFlight = new ArrayDeque<>();

        /** The number of messages in flight by their send time, because a saturated link has too many to scan. */
        private final TreeMap<Long, Integer> inFlightCounts = new TreeMap<>();

        /**
         * The messages that were at least as slow as all later ones, by their send time. The first entry at or after a
         * time is therefore the slowest message that was sent since that time.
         */
        private final TreeMap<Long, Delay> slowestMessages = new TreeMap<>();

        private void onSent(WireMessage message, long nowNanos) {
            inFlight.add(new SentMessage(message, nowNanos));
            inFlightCounts.merge(nowNanos, 1, Integer::sum);
        }

        /** Records the delay of a message. The link preserves order, so earlier messages still in flight were lost. */
        @SuppressWarnings("ReferenceEquality")
        private void onDelivered(WireMessage message, long nowNanos) {
            if (inFlight.stream().noneMatch(sent -> sent.message() == message)) {
                return; // a fault has duplicated or reordered the message
            }
            while (true) {
                var sent = inFlight.remove();
                if (inFlightCounts.merge(sent.at(), -1, Integer::sum) == 0) {
                    inFlightCounts.remove(sent.at());
                }
                if (sent.message() == message) {
                    add(new Delay(sent.at(), nowNanos - sent.at()));
                    return;
                }
                add(new Delay(sent.at(), Long.MAX_VALUE));
            }
        }

        private void add(Delay delay) {
            while (!slowestMessages.isEmpty()
                    && slowestMessages.lastEntry().getValue().nanos() < delay.nanos()) {
                slowestMessages.pollLastEntry();
            }
            slowestMessages.putIfAbsent(delay.sentAt(), delay);
        }

        private long longestDelay(long sinceNanos, long nowNanos) {
            var slowest = slowestMessages.ceilingEntry(sinceNanos);
            long longestEndedNanos =
                    slowest == null ? 0 : Math.min(slowest.getValue().nanos(), nowNanos - slowest.getKey());
            long longestInFlightNanos =
                    nowNanos - Objects.requireNonNullElse(inFlightCounts.ceilingKey(sinceNanos), nowNanos);
            return Math.max(longestEndedNanos, longestInFlightNanos);
        }
    }

    private final LongSupplier clock;
    private final Class<? extends WireMessage> type;
    private final Map<Direction, Link> links = new HashMap<>();

    /**
     * Creates an observer of one type of message.
     *
     * @param type the type of the messages to measure, all of which must use the same connection between two nodes
     * @param clock supplies the virtual time in nanoseconds
     */
    MessageDelays(Class<? extends WireMessage> type, LongSupplier clock) {
        this.type = type;
        this.clock = clock;
    }

    @Override
    public void onSent(NodeId from, NodeId to, Channel<?> channel, WireMessage message) {
        if (type.isInstance(message)) {
            link(from, to).onSent(message, clock.getAsLong());
        }
    }

    @Override
    public void onDelivered(NodeId from, NodeId to, Channel<?> channel, WireMessage message) {
        if (type.isInstance(message)) {
            link(from, to).onDelivered(message, clock.getAsLong());
        }
    }

    private Link link(NodeId from, NodeId to) {
        return links.computeIfAbsent(new Direction(from, to), any -> new Link());
    }

    /**
     * Returns the longest time, in nanoseconds, that a message between two nodes has been under way, among those sent
     * at or after the given time.
     */
    long longestDelayNanos(NodeId first, NodeId second, long sinceNanos) {
        long nowNanos = clock.getAsLong();
        return Math.max(
                link(first, second).longestDelay(sinceNanos, nowNanos),
                link(second, first).longestDelay(sinceNanos, nowNanos));
    }
}
