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
 * <p>Gossip is frozen for that time. At the next change, all its times move forward by the skipped time, so each node has
 * heartbeats of the same age as before, and is as far from its next round. A fault is therefore detected, and a change
 * spreads, after the same times as without skipping. The skipped rounds are added to the heartbeat versions, the
 * failure detectors and the traffic statistics.
 *
 * <p>No round is skipped with a custom failure detector, or if a link loses more than 2 % of its messages or has a p99
 * latency above half a round.
 */
final class QuietRounds {
    /** The state of a gossiper. */
    record Member(Generation incarnation, PeerVersions view, PeerStates peers) {}

    /** The rounds without a change that precede the skipping. They are also the sample for the traffic statistics. */
    private static final int QUIET_ROUNDS = 20;

    private static final int ROUNDS_PER_CHECK = 10;

    /** The lowest {@code phi_convict_threshold} that Cassandra accepts. Below it, an ordinary gap can mark a peer down. */
    private static final double THRESHOLD_MIN = 5;

    /** A link that loses more messages delays the heartbeats noticeably. */
    private static final double LOSS_MAX = 0.02;

    private final Gossip gossip;
    private final SimulatedNetwork network;
    private final EventQueue events;
    private final GossipSettings settings;
    private final long interval;
    private final SortedMap<NodeId, Member> members = new TreeMap<>();

    /** The actions that restart the rounds of the gossipers that have stopped them. */
    private final List<Runnable> restarts = new ArrayList<>();

    /** The messages since {@link #changedAt}. */
    private Traffic sample = new Traffic();

    private long changedAt;
    private boolean isSkipping;
    private long skippingSince;

    /** The time up to which the skipped rounds have been added to the statistics. */
    private long countedUntil;

    private EventQueue.@Nullable Event expiry;

    QuietRounds(Gossip gossip, SimulatedNetwork network, EventQueue events, GossipSettings settings) {
        this.gossip = gossip;
        this.network = network;
        this.events = events;
        this.settings = settings;
        this.interval = settings.interval().toNanos();
    }

    /** Allows skipping after a delay. A custom failure detector needs every heartbeat. */
    void allowAfter(Duration delay) {
        var detection = settings.failureDetection();
        if (detection.custom().isEmpty() && detection.threshold() >= THRESHOLD_MIN) {
            network.onRouteChange(this::onChange);
            network.traffic().beforeReading(this::countSkipped);
            events.schedule(delay.toNanos(), this::check);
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
            sample.count(message.kind(), 1, message.wireBytes());
        }
    }

    /**
     * Returns whether a gossiper must skip the round that is due, and all later ones.
     *
     * @param restart runs when the gossiper's next round is due
     */
    boolean skipsRound(Runnable restart) {
        if (isSkipping) {
            long delay = gossip.nanos() - skippingSince;
            restarts.add(() -> events.schedule(delay, restart));
        }
        return isSkipping;
    }

    /** Ends the skipping. Must be called before a state changes, or a node starts or stops. */
    void onChange() {
        if (isSkipping) {
            countSkipped();
            isSkipping = false;
            advance(gossip.nanos() - skippingSince);
            restarts.forEach(Runnable::run);
            restarts.clear();
            if (expiry != null) {
                expiry.cancel();
            }
            events.schedule(QUIET_ROUNDS * interval, this::check);
        }
        if (gossip.nanos() > changedAt) {
            changedAt = gossip.nanos();
            sample = new Traffic();
        }
    }

    private void check() {
        long until = gossip.nanos() - changedAt < QUIET_ROUNDS * interval ? 0 : quietUntil();
        long millis = until - gossip.epochMillis();
        if (millis <= 0 || !areLinksClear()) {
            events.schedule(ROUNDS_PER_CHECK * interval, this::check);
            return;
        }
        isSkipping = true;
        skippingSince = gossip.nanos();
        countedUntil = skippingSince;
        if (until < Long.MAX_VALUE) {
            expiry = events.schedule(Duration.ofMillis(millis).toNanos(), this::onChange);
        }
    }

    /** Returns the epoch milliseconds until which no view changes by itself, or 0 if one may change soon. */
    private long quietUntil() {
        var running = new BitSet();
        for (var member : members.values()) {
            if (!gossip.isRunning(member.incarnation())) {
                return 0; // it is in its shadow round
            }
            running.set(member.incarnation().number);
        }
        long until = Long.MAX_VALUE;
        for (var member : members.values()) {
            until = until == 0 ? 0 : Math.min(until, member.peers().quietUntil(running));
        }
        return until;
    }

    private boolean areLinksClear() {
        for (var from : members.keySet()) {
            for (var to : members.keySet()) {
                if (!from.equals(to)
                        && !network.route(from, to, GossipMessage.CHANNEL).isClear(interval / 2, LOSS_MAX)) {
                    return false;
                }
            }
        }
        return true;
    }

    private void advance(long nanos) {
        int rounds = (int) (nanos / interval);
        for (var member : members.values()) {
            member.incarnation().beat(rounds);
            member.view().codes[member.view().self] = member.incarnation().code();
            member.peers().skip(rounds, nanos / 1_000_000);
        }
    }

    private void countSkipped() {
        if (isSkipping) {
            double samples = (double) (gossip.nanos() - countedUntil) / (skippingSince - changedAt);
            countedUntil = gossip.nanos();
            sample.total()
                    .forEach((kind, amount) -> network.traffic()
                            .count(
                                    kind,
                                    Math.round(samples * amount.messages()),
                                    Math.round(samples * amount.bytes())));
        }
    }
}
