package io.ringsim.gossip.simulated;

import io.ringsim.network.simulated.Route;
import io.ringsim.network.simulated.SimulatedNetwork;
import java.util.ArrayList;
import java.util.function.Supplier;

/**
 * Simulates the heartbeats of all nodes without events or actor messages. Once per interval, each node asks the network
 * for the latency or loss of every heartbeat and reply. A node's actor is notified when a peer becomes unreachable or
 * reachable.
 *
 * <p>A peer is steady if it is reachable and every reply is certain to arrive in time, or if it is unreachable and no
 * reply can arrive. Heartbeats to steady peers are skipped, and added later to the detectors and the traffic statistics.
 *
 * <p>A reply is certain if its route has no loss, rule or filter, and no bandwidth limit that delays a small message by
 * over 10 ms. The latency must stay below a quarter of the acceptable pause, and vary by less than the detector's
 * minimum deviation. A custom failure detector gets every heartbeat.
 */
final class Heartbeats {
    private static final ClusterMessage BEAT = new ClusterMessage.Heartbeat();
    private static final ClusterMessage REPLY = new ClusterMessage.HeartbeatReply();

    /** The number of consecutive probes without a reply after which a host marks a reported peer unreachable. */
    private static final int PROBES = 3;

    /** The outcome of a probe. It is certain if every later probe has the same outcome, until a route or a node changes. */
    private record Reply(boolean arrives, boolean isCertain) {}

    private final SimulatedClusterLayer layer;
    private final SimulatedNetwork network;
    private final ClusterSettings.FailureDetection settings;

    /** The message latency below which a heartbeat round trip cannot exceed the acceptable pause. */
    private final long maxLatency;

    /** The variation of the latency that the failure detector assumes in any case. */
    private final long maxJitter;

    Heartbeats(SimulatedClusterLayer layer, SimulatedNetwork network, ClusterSettings.FailureDetection settings) {
        this.layer = layer;
        this.network = network;
        this.settings = settings;
        this.maxLatency = settings.acceptablePause().toNanos() / 4;
        this.maxJitter = settings.minDeviation().toNanos();
    }

    /** Reselects the peers that a node monitors, after a change in membership or reachability. */
    void selectPeers(MemberState row) {
        var receivers = layer.order().receivers(row.number, row.members, row.down, settings.monitored());
        var chosen = new ArrayList<HeartbeatWatch>();
        for (int peer : receivers) {
            chosen.add(watch(row, peer));
        }
        for (var watch : row.watches) {
            if (watch.unreachable
                    && row.members.get(watch.peer)
                    && !chosen.contains(watch)
                    && isSameGeneration(row, watch)) {
                watch.retired = true;
                chosen.add(watch);
            }
        }
        if (!chosen.equals(row.watches)) {
            layer.resumeTicks();
            row.watches = chosen;
        }
    }

    /**
     * Reselects the peers that a node probes because other nodes report them.
     *
     * @param isStarting whether to probe them at once, so that the node does not begin with dead peers marked up
     */
    void selectReported(MemberState row, boolean isStarting) {
        var reported = row.reportedByOthers();
        if (!reported.equals(row.reported)) {
            layer.resumeTicks();
            row.reported = reported;
            row.unanswered.and(reported);
            row.silentTicks.keySet().removeIf(peer -> !reported.get(peer));
            if (isStarting) {
                reported.stream().forEach(peer -> row.unanswered.set(peer, record(row, peer, probe(row, peer))));
            }
        }
    }

    private HeartbeatWatch watch(MemberState row, int peer) {
        for (var watch : row.watches) {
            if (watch.peer == peer && isSameGeneration(row, watch)) {
                watch.retired = false;
                return watch;
            }
        }
        var node = layer.node(peer);
        return new HeartbeatWatch(
                peer,
                node,
                layer.generation(row, peer),
                network.route(row.node, node, ClusterMessage.CHANNEL),
                network.route(node, row.node, ClusterMessage.CHANNEL),
                settings.custom().map(Supplier::get).orElseGet(() -> new PhiAccrual(settings)));
    }

    private boolean isSameGeneration(MemberState row, HeartbeatWatch watch) {
        return watch.generation == layer.generation(row, watch.peer);
    }

    /**
     * Runs one node's heartbeat tick: updates the reachability of its peers, then sends the next heartbeats. Returns
     * whether all its peers are steady.
     */
    boolean tick(MemberState row) {
        long now = layer.now();
        boolean changed = false;
        boolean isSteady = true;
        for (var watch : row.watches) {
            boolean missing = !watch.isAvailable(now);
            changed |= missing != watch.unreachable;
            watch.unreachable = missing;
            isSteady &= beat(watch, now);
        }
        for (int peer = row.reported.nextSetBit(0); peer >= 0; peer = row.reported.nextSetBit(peer + 1)) {
            var reply = probe(row, peer);
            boolean isUnanswered = record(row, peer, reply);
            changed |= row.unanswered.get(peer) != isUnanswered;
            row.unanswered.set(peer, isUnanswered);
            isSteady &= reply.isCertain() && (reply.arrives() || isUnanswered);
        }
        if (changed) {
            row.watches.removeIf(watch -> watch.retired && !watch.unreachable);
            row.actor.tell(Member.Signal.REACHABILITY_CHANGED);
        }
        return isSteady;
    }

    /**
     * Returns whether a reported peer is unreachable after a probe. One that has not replied since the report is so at once:
     * a deployed host monitors every peer, and would have missed the heartbeats for as long as the reporter has.
     */
    private static boolean record(MemberState row, int peer, Reply reply) {
        if (reply.arrives()) {
            row.silentTicks.put(peer, 0);
            return false;
        }
        var silent = row.silentTicks.computeIfPresent(peer, (any, ticks) -> ticks + 1);
        return silent == null || silent > PROBES;
    }

    /** Probes a reported peer. On a lossy link, one reply to several probes is enough. */
    private Reply probe(MemberState row, int peer) {
        if (!layer.isRunning(peer, layer.generation(row, peer))) {
            return new Reply(false, true);
        }
        var outbound = network.route(row.node, layer.node(peer), ClusterMessage.CHANNEL);
        var inbound = network.route(layer.node(peer), row.node, ClusterMessage.CHANNEL);
        long there = outbound.steadyLatency(maxLatency, maxJitter);
        long back = inbound.steadyLatency(maxLatency, maxJitter);
        boolean isBlocked = there == Route.LOST || back == Route.LOST;
        if (isBlocked || (there != Route.VARIABLE && back != Route.VARIABLE)) {
            return new Reply(!isBlocked, true);
        }
        for (int i = 0; i < PROBES; i++) {
            there = outbound.probe(BEAT);
            back = there == Route.LOST ? Route.LOST : inbound.probe(REPLY);
            if (back != Route.LOST && there + back <= settings.acceptablePause().toNanos()) {
                return new Reply(true, false);
            }
        }
        return new Reply(false, false);
    }

    /** Applies ticks that were skipped while all peers of a node were steady. */
    void skip(MemberState row, long ticks) {
        for (var watch : row.watches) {
            count(watch, ticks);
            if (!watch.unreachable && watch.detector instanceof PhiAccrual detector) {
                detector.regularHeartbeats(ticks);
            }
        }
    }

    /** Sends one heartbeat, and returns whether the peer is steady. A custom detector needs every heartbeat. */
    private boolean beat(HeartbeatWatch watch, long now) {
        long outboundNanos = layer.isRunning(watch.peer, watch.generation)
                ? watch.outbound.steadyLatency(maxLatency, maxJitter)
                : Route.LOST;
        long inboundNanos =
                outboundNanos == Route.LOST ? Route.LOST : watch.inbound.steadyLatency(maxLatency, maxJitter);
        boolean isCertain = outboundNanos != Route.VARIABLE && inboundNanos != Route.VARIABLE;
        if (isCertain) {
            watch.isDelivered = outboundNanos != Route.LOST;
            count(watch, 1);
        } else {
            outboundNanos = watch.outbound.probe(BEAT);
            inboundNanos = outboundNanos == Route.LOST ? Route.LOST : watch.inbound.probe(REPLY);
        }
        if (inboundNanos != Route.LOST) {
            watch.expect(
                    now + outboundNanos + inboundNanos,
                    now + settings.interval().toNanos());
        }
        expectFirst(watch, now);
        watch.started = true;
        return isCertain
                && !watch.hasLateReplies()
                && watch.detector instanceof PhiAccrual detector
                && (inboundNanos == Route.LOST
                        ? watch.unreachable
                        : !watch.unreachable && detector.isLatest(now + outboundNanos + inboundNanos));
    }

    private static void count(HeartbeatWatch watch, long heartbeats) {
        watch.outbound.count(heartbeats, BEAT);
        watch.inbound.count(watch.isDelivered ? heartbeats : 0, REPLY);
    }

    /**
     * Starts the failure detector one interval after the first heartbeat, so that a peer that never replies is also
     * detected.
     */
    private static void expectFirst(HeartbeatWatch watch, long now) {
        if (watch.started && !watch.monitoring) {
            watch.heartbeat(now);
        }
    }
}
