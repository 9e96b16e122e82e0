package io.ringsim.gossip.simulated;

import io.ringsim.gossip.FailureDetector;
import io.ringsim.network.simulated.Route;
import io.ringsim.network.simulated.SimulatedNetwork;
import java.time.Duration;
import java.util.ArrayList;

/**
 * Simulates the heartbeats of all nodes without events or actor messages. Once per interval, each node asks the network
 * for the latency or loss of every heartbeat and reply. While the network has no faults, heartbeats are only counted. A
 * node's actor is notified when a peer becomes unreachable or reachable.
 */
final class Heartbeats {
    private static final ClusterMessage BEAT = new ClusterMessage.Heartbeat();
    private static final ClusterMessage REPLY = new ClusterMessage.HeartbeatReply();

    private final SimulatedClusterLayer layer;
    private final SimulatedNetwork network;
    private final ClusterSettings.FailureDetection settings;

    /** The message latency below which a heartbeat round trip cannot exceed the acceptable pause. */
    private final Duration negligible;

    private boolean quiet;

    Heartbeats(SimulatedClusterLayer layer, SimulatedNetwork network, ClusterSettings.FailureDetection settings) {
        this.layer = layer;
        this.network = network;
        this.settings = settings;
        this.negligible = settings.acceptablePause().dividedBy(4);
    }

    /** Reselects the peers that a node monitors, after a change in membership or reachability. */
    void selectPeers(MemberState row) {
        flushTraffic(row);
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
        row.watches = chosen;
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
                settings.custom()
                        .<FailureDetector>map(custom -> new OrderedHeartbeats(custom.get()))
                        .orElseGet(() -> new PhiAccrual(settings)));
    }

    private boolean isSameGeneration(MemberState row, HeartbeatWatch watch) {
        return watch.generation == layer.generation(row, watch.peer);
    }

    /** Runs one node's heartbeat tick: updates the reachability of its peers, then sends the next heartbeats. */
    void tick(MemberState row) {
        long now = layer.now();
        quiet = network.isQuiet(negligible);
        boolean changed = false;
        for (var watch : row.watches) {
            boolean missing = !watch.detector.isAvailable(now);
            changed |= missing != watch.unreachable;
            watch.unreachable = missing;
            beat(watch, now);
        }
        if (changed) {
            row.watches.removeIf(watch -> watch.retired && !watch.unreachable);
            row.actor.tell(Member.Signal.REACHABILITY_CHANGED);
        }
    }

    /** Adds the heartbeats counted so far to the traffic statistics. */
    void flushTraffic(MemberState row) {
        for (var watch : row.watches) {
            watch.outbound.count(watch.uncounted, BEAT);
            watch.inbound.count(watch.uncounted, REPLY);
            watch.uncounted = 0;
        }
    }

    private void beat(HeartbeatWatch watch, long now) {
        if (!layer.isRunning(watch.peer, watch.generation)) {
            watch.outbound.count(1, BEAT);
            expectFirst(watch, now);
        } else if (quiet && watch.inbound.isReceiverListening() && watch.outbound.isReceiverListening()) {
            watch.uncounted++;
            watch.heartbeat(now);
        } else {
            long there = watch.outbound.probe(BEAT);
            long back = there == Route.LOST ? Route.LOST : watch.inbound.probe(REPLY);
            if (back == Route.LOST) {
                expectFirst(watch, now);
            } else {
                watch.heartbeat(now + there + back);
            }
        }
        watch.started = true;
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
