package io.ringsim.node;

import io.ringsim.data.Amounts;
import io.ringsim.metadata.MetadataMessage;
import io.ringsim.metadata.MetadataRequest;
import io.ringsim.probe.Probe;
import io.ringsim.ring.NodeId;
import io.ringsim.schema.SchemaOutcome;
import java.time.Duration;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Waits at a progress barrier: a topology change may take its next step only after enough replicas have confirmed that
 * they serve the current epoch. Asks the replicas repeatedly, and replies to the operation. Runs on the node's actor.
 */
final class BarrierWait {
    private static final Duration RESEND_INTERVAL = Duration.ofSeconds(1);
    /** The number of resends without progress after which a barrier fails. */
    private static final int RESENDS_MAX = 30;

    enum Resend implements MetadataLog.Event {
        INSTANCE
    }

    private final MetadataLog.Setup setup;
    private final NodeId self;
    /** The epoch that each node has confirmed. */
    private final SortedMap<NodeId, Long> confirmedEpochs = new TreeMap<>();

    private final TopologySource topology;
    /** The request that is waiting, or null if there is none. */
    private MetadataRequest.@Nullable PassBarrier request;

    private long awaitedEpoch;
    private int resendsSinceProgress;

    BarrierWait(MetadataLog.Setup setup, TopologySource topology) {
        this.topology = topology;
        this.setup = setup;
        this.self = setup.settings().node();
    }

    void begin(MetadataRequest.PassBarrier next) {
        request = next;
        awaitedEpoch = setup.local().knowledge().topologyEpoch();
        resendsSinceProgress = 0;
        confirmedEpochs.clear();
        resend();
    }

    void resend() {
        var pending = request;
        if (pending == null) {
            return;
        }
        for (var node : pending.barrier().nodes()) {
            if (!isConfirmedBy(node)) {
                setup.send(node, new MetadataMessage.Await(awaitedEpoch, pending.planned()));
            }
        }
        setup.timers().startSingleTimer(Resend.INSTANCE, RESEND_INTERVAL);
        Probe.BARRIER_RESENT.reachIf(resendsSinceProgress > 0);
        resendsSinceProgress++;
        endIfDecided();
    }

    void onReached(NodeId node, MetadataMessage.Reached reached) {
        boolean isAwaited = request != null && reached.epoch() >= awaitedEpoch && !isConfirmedBy(node);
        if (!isAwaited) {
            return;
        }
        // A busy node or a first confirmation is progress, and restarts the timeout.
        if (reached.isBusy() || !confirmedEpochs.containsKey(node)) {
            resendsSinceProgress = 0;
        }
        if (!reached.isBusy()) {
            confirmedEpochs.put(node, reached.epoch());
        }
        endIfDecided();
    }

    /**
     * Returns whether a node's confirmation counts. If the node has confirmed a later epoch, the confirmation counts
     * only after this node has caught up, so that the operation does not continue with an old ring. A node that has not
     * confirmed is given an epoch that the log never reaches.
     */
    private boolean isConfirmedBy(NodeId node) {
        return topology.hasFollowed(confirmedEpochs.getOrDefault(node, Long.MAX_VALUE));
    }

    /** Ends the barrier if it has passed, if a required node is down, or if it has timed out. */
    void endIfDecided() {
        var pending = request;
        if (pending == null) {
            return;
        }
        var alive = setup.local().knowledge().alive(self);
        var waiting = pending.barrier().waitingFor(this::isConfirmedBy, alive);
        var down = waiting.stream()
                .filter(node -> pending.barrier().required().contains(node))
                .filter(alive.negate())
                .toList();
        if (waiting.isEmpty()) {
            end(pending, new SchemaOutcome.Changed(setup.local().schema(), new TreeSet<>()));
        } else if (!down.isEmpty()) {
            Probe.BARRIER_FAILED.reach();
            end(
                    pending,
                    new SchemaOutcome.Refused("a node that must send or receive data is down: " + down
                            + ". Start it, or remove it if it will not return"));
        } else if (resendsSinceProgress > RESENDS_MAX) {
            end(
                    pending,
                    new SchemaOutcome.Refused(
                            waiting + " did not confirm epoch " + awaitedEpoch + " of the cluster metadata within "
                                    + Amounts.duration(RESEND_INTERVAL.multipliedBy(RESENDS_MAX))
                                    + ". Start or reconnect them, and check their disks"));
        }
    }

    private void end(MetadataRequest.PassBarrier pending, SchemaOutcome outcome) {
        request = null;
        setup.timers().cancel(Resend.INSTANCE);
        pending.replyTo().tell(outcome);
    }
}
