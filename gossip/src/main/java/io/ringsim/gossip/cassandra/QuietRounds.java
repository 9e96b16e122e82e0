package io.ringsim.gossip.cassandra;

import io.ringsim.network.Traffic;
import io.ringsim.network.WireMessage;
import io.ringsim.network.simulated.SimulatedNetwork;
import io.ringsim.ring.NodeId;
import io.ringsim.runtime.EventQueue;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Skips the gossip rounds of a ring while they can only raise heartbeats: all views agree, no peer is about to be marked
 * down or evicted, and no link between running nodes has a fault.
 *
 * <p>While rounds are skipped, gossip is frozen. At the next change, the heartbeat arrival times and the round timers
 * are moved forward by the skipped time. Each node then has heartbeats of the same age as when the skipping began, and
 * the same delay until its next round. Detecting a fault or spreading a change therefore takes as long as it would
 * without skipping. The skipped rounds are added to the heartbeat versions, the failure detectors and the traffic
 * statistics.
 *
 * <p>No round is skipped with a custom failure detector, or if a link loses more than 2 % of its messages or has a p99
 * latency above half a round.
 */
final class QuietRounds {
    /** The state of a gossiper. */
    record Member(Generation incarnation, PeerVersions view, PeerStates peers) {}

    /** The number of rounds that must pass without a change before rounds are skipped. */
    private static final int QUIET_ROUNDS = 20;

    /** The number of rounds between two checks of whether skipping can start. */
    private static final int ROUNDS_PER_CHECK = 10;

    /** The lowest {@code phi_convict_threshold} that Cassandra accepts. Below it, an ordinary gap can mark a peer down. */
    private static final double MIN_THRESHOLD = 5;

    /** A link that loses more messages delays the heartbeats noticeably. */
    private static final double MAX_LOSS = 0.02;

    private final Gossip gossip;
    private final SimulatedNetwork network;
    private final EventQueue events;
    private final GossipSettings settings;
    private final long intervalNanos;
    private final SortedMap<NodeId, Member> members = new TreeMap<>();

    /** The actions that restart the rounds of the gossipers that have stopped them. */
    private final List<Runnable> restarts = new ArrayList<>();

    /** The messages sent since the last change, from which the traffic of the skipped rounds is extrapolated. */
    private Traffic trafficSample = new Traffic();

    private long changedAtNanos;
    private boolean isSkipping;
    private long skippingSinceNanos;

    /** The time up to which the skipped rounds have been added to the statistics. */
    private long countedUntilNanos;

    /** The event that ends the skipping when the state of a node that has left expires. */
    private EventQueue.@Nullable Event expiryEvent;

    QuietRounds(Gossip gossip, SimulatedNetwork network, EventQueue events, GossipSettings settings) {
        this.gossip = gossip;
        this.network = network;
        this.events = events;
        this.settings = settings;
        this.intervalNanos = settings.interval().toNanos();
    }

    /**
     * Allows skipping once the delay has passed. Has no effect with a custom failure detector, which must see every
     * heartbeat, or with a threshold below {@link #MIN_THRESHOLD}.
     */
    void allowAfter(Duration delay) {
        var detection = settings.failureDetection();
        if (detection.custom().isEmpty() && detection.threshold() >= MIN_THRESHOLD) {
            network.onRouteChange(this::onChange);
            network.traffic().addCollector(this::countSkippedTraffic);
            events.schedule(delay.toNanos(), this::startSkippingIfQuiet);
        }
    }

    void add(NodeId node, Member member) {
        members.put(node, member);
    }

    void remove(NodeId node, Member member) {
        onChange();
        members.remove(node, member);
    }

    void onSent(WireMessage message) {
        if (!isSkipping) {
            trafficSample.count(message.kind(), 1, message.wireBytes());
        }
    }

    /**
     * Suspends the rounds of a gossiper whose round is due, if rounds are being skipped.
     *
     * @param restart the action to run when the suspended round is due again, after the skipping has ended
     * @return true if the gossiper must skip this round, and stop its round timer until {@code restart} runs
     */
    boolean maybeSuspendRounds(Runnable restart) {
        if (isSkipping) {
            long delayNanos = gossip.nanos() - skippingSinceNanos;
            restarts.add(() -> events.schedule(delayNanos, restart));
        }
        return isSkipping;
    }

    /**
     * Ends the skipping, if rounds are being skipped, and restarts the count of quiet rounds. Must be called before a
     * state changes or a node starts or stops, so that the skipped rounds are applied before the change.
     */
    void onChange() {
        if (isSkipping) {
            countSkippedTraffic();
            isSkipping = false;
            applySkippedTime(gossip.nanos() - skippingSinceNanos);
            restarts.forEach(Runnable::run);
            restarts.clear();
            if (expiryEvent != null) {
                expiryEvent.cancel();
            }
            events.schedule(QUIET_ROUNDS * intervalNanos, this::startSkippingIfQuiet);
        }
        if (gossip.nanos() > changedAtNanos) {
            changedAtNanos = gossip.nanos();
            trafficSample = new Traffic();
        }
    }

    /** Starts to skip rounds if the ring is quiet, and otherwise schedules the next check. */
    private void startSkippingIfQuiet() {
        boolean hasChangedRecently = gossip.nanos() - changedAtNanos < QUIET_ROUNDS * intervalNanos;
        long untilMillis = hasChangedRecently ? 0 : quietUntilMillis();
        long quietMillis = untilMillis - gossip.epochMillis();
        if (quietMillis <= 0 || !areLinksClear()) {
            events.schedule(ROUNDS_PER_CHECK * intervalNanos, this::startSkippingIfQuiet);
            return;
        }
        isSkipping = true;
        skippingSinceNanos = gossip.nanos();
        countedUntilNanos = skippingSinceNanos;
        if (untilMillis < Long.MAX_VALUE) {
            expiryEvent = events.schedule(Duration.ofMillis(quietMillis).toNanos(), this::onChange);
        }
    }

    /** Returns the epoch milliseconds until which no view changes by itself, or 0 if one may change soon. */
    private long quietUntilMillis() {
        var running = new BitSet();
        for (var member : members.values()) {
            if (!gossip.isRunning(member.incarnation())) {
                return 0; // the node has not joined gossip yet
            }
            running.set(member.incarnation().number);
        }
        long untilMillis = Long.MAX_VALUE;
        for (var member : members.values()) {
            untilMillis = Math.min(untilMillis, member.peers().quietUntilMillis(running));
            if (untilMillis == 0) {
                return 0;
            }
        }
        return untilMillis;
    }

    private boolean areLinksClear() {
        for (var from : members.keySet()) {
            for (var to : members.keySet()) {
                if (!from.equals(to)
                        && !network.route(from, to, GossipMessage.CHANNEL).isClear(intervalNanos / 2, MAX_LOSS)) {
                    return false;
                }
            }
        }
        return true;
    }

    private void applySkippedTime(long nanos) {
        int rounds = (int) (nanos / intervalNanos);
        for (var member : members.values()) {
            member.incarnation().advanceHeartbeat(rounds);
            member.view().codes[member.view().self] = member.incarnation().code();
            member.peers().applySkippedRounds(rounds, nanos / 1_000_000);
        }
    }

    /** Adds the traffic of the skipped rounds to the statistics, extrapolated from the sample. */
    private void countSkippedTraffic() {
        if (isSkipping) {
            double skippedToSampledRatio =
                    (double) (gossip.nanos() - countedUntilNanos) / (skippingSinceNanos - changedAtNanos);
            countedUntilNanos = gossip.nanos();
            for (var total : trafficSample.total().entrySet()) {
                long messages =
                        Math.round(skippedToSampledRatio * total.getValue().messages());
                long bytes = Math.round(skippedToSampledRatio * total.getValue().bytes());
                network.traffic().count(total.getKey(), messages, bytes);
            }
        }
    }
}
