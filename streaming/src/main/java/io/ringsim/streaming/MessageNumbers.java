package io.ringsim.streaming;

import io.ringsim.streaming.StreamMessage.KeepAlive;
import io.ringsim.streaming.StreamMessage.Numbered;
import io.ringsim.streaming.StreamMessage.Numbered.Lane;
import java.time.Duration;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Numbers the messages of one end of a session, and checks the numbers of its peer. Thread-safe.
 *
 * <p>A gap shows only when a later message arrives, so the end <em>probes</em> each lane soon after it has used it. No time
 * limit is involved, which is why a slow disk, a low rate or a paused peer cannot look like a loss.
 */
final class MessageNumbers {
    /** The time from a message to the probe that follows it. */
    static final Duration PROBE_DELAY = Duration.ofSeconds(5);

    /** What the number of an arriving message shows. */
    enum Arrival {
        IN_ORDER,
        REPEATED,
        AFTER_GAP
    }

    private final Map<Lane, Long> lastSent = new EnumMap<>(Lane.class);
    private final Map<Lane, Long> lastReceived = new EnumMap<>(Lane.class);
    private final Set<Lane> unprobed = EnumSet.noneOf(Lane.class);
    private Runnable scheduleProbes = () -> {};

    /** Sets the action that makes the caller invoke {@link #probe} after the {@link #PROBE_DELAY}. */
    synchronized void onProbesNeeded(Runnable schedule) {
        scheduleProbes = schedule;
    }

    /** Passes the message in its envelope to the network, which therefore sees each lane in order. */
    synchronized void send(StreamMessage message, Consumer<StreamMessage> network) {
        var lane = Lane.of(message);
        if (!(message instanceof KeepAlive)) {
            lastSent.merge(lane, 1L, Long::sum);
            if (unprobed.isEmpty()) {
                scheduleProbes.run();
            }
            unprobed.add(lane);
        }
        network.accept(new Numbered(lane, lastSent.getOrDefault(lane, 0L), /* isProbe= */ false, message));
    }

    /** Sends a probe on each lane that has had a message since its last one. */
    synchronized void probe(SessionId session, Consumer<StreamMessage> network) {
        for (var lane : unprobed) {
            network.accept(new Numbered(
                    lane,
                    lastSent.getOrDefault(lane, 0L),
                    /* isProbe= */ true,
                    new KeepAlive(session, /* pause= */ "")));
        }
        unprobed.clear();
    }

    synchronized Arrival onArrival(Numbered envelope) {
        long expected =
                lastReceived.getOrDefault(envelope.lane(), 0L) + (envelope.message() instanceof KeepAlive ? 0 : 1);
        if (envelope.number() != expected) {
            return envelope.number() < expected ? Arrival.REPEATED : Arrival.AFTER_GAP;
        }
        lastReceived.put(envelope.lane(), expected);
        return Arrival.IN_ORDER;
    }
}
