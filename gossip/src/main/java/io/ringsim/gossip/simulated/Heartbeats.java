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
 * <p>A node also probes the peers that only other nodes report as unreachable, because it has no failure detector for
 * them. It marks such a <em>reported peer</em> down only if its own probes get no reply either.
 *
 * <p>A peer is steady if it is reachable and every reply is certain to arrive in time, or if it is unreachable and no
 * reply can arrive. Heartbeats to steady peers are skipped, and added later to the detectors and the traffic statistics.
 *
 * <p>A reply is certain if its route has no loss, rule or filter, and no bandwidth limit that delays a small message by
 * over 10 ms. The latency must stay below a quarter of the acceptable pause, and vary by less than the detector's
 * minimum deviation. A custom failure detector gets every heartbeat.
 */
final class Heartbeats {
    private static final ClusterMessage HEARTBEAT = new ClusterMessage.Heartbeat();
    private static final ClusterMessage REPLY = new ClusterMessage.HeartbeatReply();

    /** The number of consecutive probes without a reply after which a host marks a reported peer unreachable. */
    private static final int MAX_UNANSWERED_PROBES = 3;

    /** The outcome of a probe. It is certain if every later probe has the same outcome, until a route or a node changes. */
    private record Reply(boolean arrives, boolean isCertain) {
        static final Reply ALWAYS = new Reply(/* arrives= */ true, /* isCertain= */ true);
        static final Reply NEVER = new Reply(/* arrives= */ false, /* isCertain= */ true);
        static final Reply ARRIVED = new Reply(/* arrives= */ true, /* isCertain= */ false);
        static final Reply LOST = new Reply(/* arrives= */ false, /* isCertain= */ false);
    }

    private final SimulatedClusterLayer layer;
    private final SimulatedNetwork network;
    private final ClusterSettings.FailureDetection settings;

    /** The message latency below which a heartbeat round trip cannot exceed the acceptable pause. */
    private final long maxLatencyNanos;

    /** The variation of the latency that is harmless, because the failure detector assumes at least this deviation. */
    private final long maxJitterNanos;

    Heartbeats(SimulatedClusterLayer layer, SimulatedNetwork network, ClusterSettings.FailureDetection settings) {
        this.layer = layer;
        this.network = network;
        this.settings = settings;
        this.maxLatencyNanos = settings.acceptablePause().toNanos() / 4;
        this.maxJitterNanos = settings.minDeviation().toNanos();
    }

    /** Reselects the peers that a node monitors, after a change in membership or reachability. */
    void selectPeers(MemberState member) {
        var receivers =
                layer.heartbeatRing().receivers(member.number, member.members, member.down, settings.monitored());
        var watches = new ArrayList<HeartbeatWatch>();
        for (int peer : receivers) {
            watches.add(reuseOrCreateWatch(member, peer));
        }
        for (var watch : member.watches) {
            if (awaitsRecovery(member, watch) && !watches.contains(watch)) {
                watch.isRetired = true;
                watches.add(watch);
            }
        }
        if (!watches.equals(member.watches)) {
            layer.resumeTicks();
            member.watches = watches;
        }
    }

    /**
     * Returns whether a watched peer is an unreachable member. The node keeps watching such a peer until it recovers,
     * even if the heartbeat ring now assigns the peer to other nodes.
     */
    private boolean awaitsRecovery(MemberState member, HeartbeatWatch watch) {
        return watch.isUnreachable && member.members.get(watch.peer) && isSameGeneration(member, watch);
    }

    /** Reselects the peers that a node probes because other nodes report them, and returns whether they changed. */
    boolean selectReportedPeers(MemberState member) {
        var reportedPeers = member.peersReportedByOthers();
        if (reportedPeers.equals(member.reportedPeers)) {
            return false;
        }
        layer.resumeTicks();
        member.reportedPeers = reportedPeers;
        member.unansweredPeers.and(reportedPeers);
        member.silentTicks.keySet().removeIf(peer -> !reportedPeers.get(peer));
        return true;
    }

    /** Probes the reported peers without waiting for the next tick. */
    void probeReportedPeers(MemberState member) {
        for (int peer = member.reportedPeers.nextSetBit(0);
                peer >= 0;
                peer = member.reportedPeers.nextSetBit(peer + 1)) {
            member.unansweredPeers.set(peer, recordProbe(member, peer, probe(member, peer)));
        }
    }

    private HeartbeatWatch reuseOrCreateWatch(MemberState member, int peer) {
        for (var watch : member.watches) {
            if (watch.peer == peer && isSameGeneration(member, watch)) {
                watch.isRetired = false;
                return watch;
            }
        }
        var node = layer.node(peer);
        return new HeartbeatWatch(
                peer,
                node,
                layer.knownGeneration(member, peer),
                network.route(member.node, node, ClusterMessage.CHANNEL),
                network.route(node, member.node, ClusterMessage.CHANNEL),
                settings.custom().map(Supplier::get).orElseGet(() -> new PhiAccrual(settings)));
    }

    private boolean isSameGeneration(MemberState member, HeartbeatWatch watch) {
        return watch.generation == layer.knownGeneration(member, watch.peer);
    }

    /**
     * Runs one node's heartbeat tick: updates the reachability of its peers, then sends the next heartbeats. Returns
     * whether all its peers are steady.
     */
    boolean tick(MemberState member) {
        long nowNanos = layer.now();
        boolean hasChanged = false;
        boolean isSteady = true;
        for (var watch : member.watches) {
            boolean isUnreachable = !watch.pollAvailability(nowNanos);
            hasChanged |= isUnreachable != watch.isUnreachable;
            watch.isUnreachable = isUnreachable;
            isSteady &= sendHeartbeat(watch, nowNanos);
        }

        for (int peer = member.reportedPeers.nextSetBit(0);
                peer >= 0;
                peer = member.reportedPeers.nextSetBit(peer + 1)) {
            var reply = probe(member, peer);
            boolean isUnanswered = recordProbe(member, peer, reply);
            hasChanged |= member.unansweredPeers.get(peer) != isUnanswered;
            member.unansweredPeers.set(peer, isUnanswered);
            isSteady &= reply.isCertain() && (reply.arrives() || isUnanswered);
        }
        if (hasChanged) {
            member.watches.removeIf(watch -> watch.isRetired && !watch.isUnreachable);
            member.actor.tell(Member.Signal.REACHABILITY_CHANGED);
        }
        return isSteady;
    }

    /**
     * Records the outcome of a probe, and returns whether the reported peer is now unreachable. A peer that has replied
     * since it was reported may miss {@link #MAX_UNANSWERED_PROBES} probes. Any other peer is unreachable at its first
     * missed probe. This models a deployed host, which monitors every peer, and would already have missed the peer's
     * heartbeats for as long as the reporting node has.
     */
    private static boolean recordProbe(MemberState member, int peer, Reply reply) {
        if (reply.arrives()) {
            member.silentTicks.put(peer, 0);
            return false;
        }
        var silentTicks = member.silentTicks.computeIfPresent(peer, (any, ticks) -> ticks + 1);
        return silentTicks == null || silentTicks > MAX_UNANSWERED_PROBES;
    }

    /** Probes a reported peer. On a lossy link, one reply to several probes is enough. */
    private Reply probe(MemberState member, int peer) {
        if (!layer.answersHeartbeats(peer, layer.knownGeneration(member, peer))) {
            return Reply.NEVER;
        }
        var outbound = network.route(member.node, layer.node(peer), ClusterMessage.CHANNEL);
        var inbound = network.route(layer.node(peer), member.node, ClusterMessage.CHANNEL);
        long outboundNanos = outbound.steadyLatency(maxLatencyNanos, maxJitterNanos);
        long inboundNanos = inbound.steadyLatency(maxLatencyNanos, maxJitterNanos);
        if (outboundNanos == Route.LOST || inboundNanos == Route.LOST) {
            return Reply.NEVER;
        }
        if (outboundNanos != Route.VARIABLE && inboundNanos != Route.VARIABLE) {
            return Reply.ALWAYS;
        }
        for (int i = 0; i < MAX_UNANSWERED_PROBES; i++) {
            outboundNanos = outbound.probe(HEARTBEAT);
            inboundNanos = outboundNanos == Route.LOST ? Route.LOST : inbound.probe(REPLY);
            if (inboundNanos != Route.LOST
                    && outboundNanos + inboundNanos
                            <= settings.acceptablePause().toNanos()) {
                return Reply.ARRIVED;
            }
        }
        return Reply.LOST;
    }

    /** Applies ticks that were skipped while all peers of a node were steady. */
    void applySkippedTicks(MemberState member, long ticks) {
        for (var watch : member.watches) {
            countTraffic(watch, ticks);
            if (!watch.isUnreachable && watch.detector instanceof PhiAccrual detector) {
                detector.addRegularHeartbeats(ticks);
            }
        }
    }

    /**
     * Sends one heartbeat, and returns whether the peer is steady. If both routes have a certain outcome, the messages
     * are only counted. Otherwise the network samples the latency or loss of each message.
     */
    private boolean sendHeartbeat(HeartbeatWatch watch, long nowNanos) {
        long outboundNanos = layer.answersHeartbeats(watch.peer, watch.generation)
                ? watch.outbound.steadyLatency(maxLatencyNanos, maxJitterNanos)
                : Route.LOST;
        long inboundNanos =
                outboundNanos == Route.LOST ? Route.LOST : watch.inbound.steadyLatency(maxLatencyNanos, maxJitterNanos);
        boolean isCertain = outboundNanos != Route.VARIABLE && inboundNanos != Route.VARIABLE;
        if (isCertain) {
            watch.isDelivered = outboundNanos != Route.LOST;
            countTraffic(watch, /* heartbeats= */ 1);
        } else {
            outboundNanos = watch.outbound.probe(HEARTBEAT);
            inboundNanos = outboundNanos == Route.LOST ? Route.LOST : watch.inbound.probe(REPLY);
        }
        boolean hasReply = inboundNanos != Route.LOST;
        long arrivalNanos = nowNanos + outboundNanos + inboundNanos;
        if (hasReply) {
            watch.expectReply(arrivalNanos, nowNanos + settings.interval().toNanos());
        }
        maybeStartDetector(watch, nowNanos);
        watch.isStarted = true;

        return isCertain && isSettled(watch, hasReply, arrivalNanos);
    }

    /**
     * Returns whether the detector's verdict would stay the same if every later heartbeat had the outcome of the latest
     * one. This is never assumed of a custom detector, which must see every heartbeat.
     */
    private static boolean isSettled(HeartbeatWatch watch, boolean hasReply, long arrivalNanos) {
        if (!watch.hasLateReplies() && watch.detector instanceof PhiAccrual detector) {
            return hasReply ? !watch.isUnreachable && detector.isLatest(arrivalNanos) : watch.isUnreachable;
        }
        return false;
    }

    private static void countTraffic(HeartbeatWatch watch, long heartbeats) {
        watch.outbound.count(heartbeats, HEARTBEAT);
        watch.inbound.count(watch.isDelivered ? heartbeats : 0, REPLY);
    }

    /**
     * Starts the failure detector one interval after the first heartbeat, so that a peer that never replies is also
     * detected.
     */
    private static void maybeStartDetector(HeartbeatWatch watch, long nowNanos) {
        if (watch.isStarted && !watch.isMonitoring) {
            watch.recordHeartbeat(nowNanos);
        }
    }
}
