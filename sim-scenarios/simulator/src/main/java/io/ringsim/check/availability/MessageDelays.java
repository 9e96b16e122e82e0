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
        private final TreeMap<Long, Integer> sendTimes = new TreeMap<>();

        /** The messages that were at least as slow as all later ones, by their send time. */
        private final TreeMap<Long, Delay> slowestMessages = new TreeMap<>();

        private void sent(WireMessage message, long now) {
            inFlight.add(new SentMessage(message, now));
            sendTimes.merge(now, 1, Integer::sum);
        }

        @SuppressWarnings("ReferenceEquality")
        private void delivered(WireMessage message, long now) {
            if (inFlight.stream().noneMatch(sent -> sent.message() == message)) {
                return; // a fault has duplicated or reordered the message
            }
            while (true) {
                var sent = inFlight.remove();
                if (sendTimes.merge(sent.at(), -1, Integer::sum) == 0) {
                    sendTimes.remove(sent.at());
                }
                if (sent.message() == message) {
                    add(new Delay(sent.at(), now - sent.at()));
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

        private long longest(long since, long now) {
            var slow = slowestMessages.ceilingEntry(since);
            long ended = slow == null ? 0 : Math.min(slow.getValue().nanos(), now - slow.getKey());
            long open = now - Objects.requireNonNullElse(sendTimes.ceilingKey(since), now);
            return Math.max(ended, open);
        }
    }

    private final LongSupplier clock;
    private final Class<? extends WireMessage> type;
    private final Map<Direction, Link> links = new HashMap<>();

    /** Creates an observer of the messages of one connection, which reads the time in nanoseconds from the given clock. */
    MessageDelays(Class<? extends WireMessage> type, LongSupplier clock) {
        this.type = type;
        this.clock = clock;
    }

    @Override
    public void sent(NodeId from, NodeId to, Channel<?> channel, WireMessage message) {
        if (type.isInstance(message)) {
            link(from, to).sent(message, clock.getAsLong());
        }
    }

    @Override
    public void delivered(NodeId from, NodeId to, Channel<?> channel, WireMessage message) {
        if (type.isInstance(message)) {
            link(from, to).delivered(message, clock.getAsLong());
        }
    }

    private Link link(NodeId from, NodeId to) {
        return links.computeIfAbsent(new Direction(from, to), any -> new Link());
    }

    /**
     * Returns the longest time, in nanoseconds, that a message between two nodes has been under way, among those sent
     * at or after the given time.
     */
    long longest(NodeId one, NodeId other, long since) {
        long now = clock.getAsLong();
        return Math.max(link(one, other).longest(since, now), link(other, one).longest(since, now));
    }
}
