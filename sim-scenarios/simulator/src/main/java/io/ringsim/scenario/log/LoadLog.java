package io.ringsim.scenario.log;

import io.ringsim.ring.NodeId;
import io.ringsim.runtime.VirtualClock;
import io.ringsim.sim.SimulatedNode;
import io.ringsim.sim.SimulatedRing;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Samples disk and network utilization.
 */
final class LoadLog {
    private static final long FIRST_PERIOD = TimeUnit.SECONDS.toNanos(1);

    /** The sampling period doubles after this many samples, since a chart of a long run needs no finer resolution. */
    private static final int SAMPLES_PER_PERIOD = 128;

    private static final long ALL = 100;

    private final Consumer<RunEvent> events;
    private final SimulatedRing ring;
    private final VirtualClock clock;
    private final Map<NodeId, Busy> known = new HashMap<>();
    private long period = FIRST_PERIOD;
    private int samples;
    private long sampledAt;
    private long next = FIRST_PERIOD;
    private final Map<NodeId, Busy> reported = new HashMap<>();

    /** The cumulative busy time of a node's disk and of both directions of its network interface, in nanoseconds. */
    private record Busy(long disk, long sending, long receiving) {
        static final Busy NEVER = new Busy(0, 0, 0);

        static Busy of(SimulatedNode node, SimulatedRing ring) {
            return new Busy(
                    node.disk().busyNanos(),
                    ring.network().busyNanos(node.id(), true),
                    ring.network().busyNanos(node.id(), false));
        }
    }

    LoadLog(Consumer<RunEvent> events, SimulatedRing ring) {
        this.events = events;
        this.ring = ring;
        this.clock = ring.simulation().clock();
    }

    /** Takes a sample if one is due. Sampling after actor turns is enough, because there is no load without them. */
    void afterTurn() {
        long now = clock.nanos();
        if (now >= next) {
            sample(now);
            samples++;
            if (samples % SAMPLES_PER_PERIOD == 0) {
                period *= 2;
            }
            sampledAt = now;
            next = now + period;
        }
    }

    private void sample(long now) {
        for (var node : ring.nodes()) {
            var busy = Busy.of(node, ring);
            var before = known.put(node.id(), busy);
            var last = before == null ? Busy.NEVER : before;
            var shares = new Busy(
                    share(busy.disk() - last.disk(), now),
                    share(busy.sending() - last.sending(), now),
                    share(busy.receiving() - last.receiving(), now));
            if (!shares.equals(reported.getOrDefault(node.id(), Busy.NEVER))) {
                reported.put(node.id(), shares);
                events.accept(new RunEvent.Utilization(
                        ring.now(),
                        node.id(),
                        TimeUnit.NANOSECONDS.toMillis(now - sampledAt),
                        0,
                        shares.disk(),
                        shares.receiving(),
                        shares.sending()));
            }
        }
    }

    private long share(long busy, long now) {
        return Math.max(0, Math.min(ALL, Math.round((double) busy * ALL / (now - sampledAt))));
    }
}
