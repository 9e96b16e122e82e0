package io.ringsim.node.log;

import akka.actor.typed.ActorRef;
import io.ringsim.data.Amounts;
import io.ringsim.metadata.MetadataMessage;
import io.ringsim.metadata.MetadataRequest;
import io.ringsim.probe.Probe;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.movement.ProgressBarrier;
import io.ringsim.schema.SchemaOutcome;
import io.ringsim.schema.SchemaOutcome.Obstacle;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Waits at a progress barrier: a topology change may take its next step only after enough replicas have confirmed that
 * they serve the current epoch. Asks the replicas repeatedly, and replies to the operation. Runs on the node's actor.
 */
final class BarrierWait {
    private static final Duration RESEND_INTERVAL = Duration.ofSeconds(1);
    /** The number of resends without progress after which a barrier fails. */
    private static final int RESENDS_MAX = 30;

    /** The number of resends after which a node that is still setting aside an old copy no longer counts as progress. */
    private static final int BUSY_RESENDS_MAX = 270;

    record Resend(ActorRef<? super SchemaOutcome> requester) implements MetadataLog.Event {}

    private final MetadataLog.Setup setup;
    private final NodeId self;
    /** The epoch that each node has confirmed. */
    private final SortedMap<NodeId, Long> confirmedEpochs = new TreeMap<>();

    /** The latest obstacle of each node that has responded without a confirmation. */
    private final SortedMap<NodeId, MetadataMessage.Blocked> obstacles = new TreeMap<>();

    private final TopologySource topology;
    private final MetadataRequest.PassBarrier request;
    private final long awaitedEpoch;

    /** The groups that were not fenced at the last full check, without the leading ones that were fenced since. */
    private Deque<ProgressBarrier.Group> unfenced = new ArrayDeque<>();

    /** The peers that were up at the last full check. */
    private Set<NodeId> checkedUp = Collections.emptySet();

    private boolean hasEnded;
    private int resendsSinceProgress;
    private int resendCount;

    BarrierWait(MetadataLog.Setup setup, TopologySource topology, MetadataRequest.PassBarrier request) {
        this.request = request;
        this.awaitedEpoch = setup.local().knowledge().topologyEpoch();
        this.topology = topology;
        this.setup = setup;
        this.self = setup.settings().node();
    }

    boolean hasEnded() {
        return hasEnded;
    }

    void resend() {
        if (hasEnded) {
            return;
        }
        for (var node : request.barrier().nodes()) {
            if (!isConfirmedBy(node)) {
                setup.send(node, new MetadataMessage.Await(awaitedEpoch, request.planned()));
            }
        }
        setup.mailbox().startSingleTimer(new Resend(request.replyTo()), RESEND_INTERVAL);
        Probe.BARRIER_RESENT.reachIf(resendsSinceProgress > 0);
        resendsSinceProgress++;
        resendCount++;
        endIfDecided();
    }

    void onReached(NodeId node, MetadataMessage.Reached reached) {
        boolean isAwaited = !hasEnded && reached.epoch() >= awaitedEpoch && !isConfirmedBy(node);
        if (!isAwaited) {
            return;
        }
        boolean isProgress = reached.isBusy() ? resendCount <= BUSY_RESENDS_MAX : !confirmedEpochs.containsKey(node);
        if (isProgress) {
            resendsSinceProgress = 0;
        }
        if (!reached.isBusy()) {
            confirmedEpochs.put(node, reached.epoch());
        } else if (!isProgress) {
            obstacles.put(
                    node,
                    new MetadataMessage.Blocked(
                            Obstacle.DISK_FAILED,
                            "it is still setting aside old copies, so its disk is stuck or too slow"));
        }
        if (mayBeDecided()) {
            endIfDecided();
        }
    }

    /**
     * Returns whether a confirmation may have decided the barrier. A full check for each confirmation would be quadratic
     * in the number of replicas. Until a peer goes up or down, one unfenced group proves that the wait continues.
     */
    @SuppressWarnings("ReferenceEquality") // equals would compare all peers
    private boolean mayBeDecided() {
        var knowledge = setup.local().knowledge();
        while (!unfenced.isEmpty() && unfenced.getFirst().isFenced(this::isConfirmedBy, knowledge.alive(self))) {
            unfenced.removeFirst();
        }
        return unfenced.isEmpty() || knowledge.up() != checkedUp;
    }

    /** Notes an obstacle, which fails the barrier only at its timeout: a disk may recover, and a salvage ends a quarantine. */
    void onBlocked(NodeId node, MetadataMessage.Blocked blocked) {
        if (!hasEnded && !isConfirmedBy(node)) {
            obstacles.put(node, blocked);
        }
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
        if (hasEnded) {
            return;
        }
        var alive = setup.local().knowledge().alive(self);
        checkedUp = setup.local().knowledge().up();
        unfenced = new ArrayDeque<>(request.barrier().unfencedGroups(this::isConfirmedBy, alive));
        var waiting = request.barrier().waitingFor(this::isConfirmedBy, alive);
        var down = waiting.stream()
                .filter(node -> request.barrier().required().contains(node))
                .filter(alive.negate())
                .toList();
        if (waiting.isEmpty()) {
            end(new SchemaOutcome.Changed(setup.local().schema(), new TreeSet<>()));
        } else if (!down.isEmpty()) {
            Probe.BARRIER_FAILED.reach();
            var reason = "a node that must send or receive data is down: " + down
                    + ". Start it, or remove it if it will not return";
            end(new SchemaOutcome.Unconfirmed(Obstacle.NODE_DOWN, down, reason));
        } else if (resendsSinceProgress > RESENDS_MAX) {
            end(timeoutOf(List.copyOf(waiting)));
        }
    }

    private SchemaOutcome timeoutOf(List<NodeId> waiting) {
        for (var node : waiting) {
            var blocked = obstacles.get(node);
            if (blocked != null) {
                return blockedBy(node, blocked);
            }
        }
        var reason = waiting + " did not confirm epoch " + awaitedEpoch + " of the cluster metadata within "
                + Amounts.duration(RESEND_INTERVAL.multipliedBy(RESENDS_MAX))
                + ". Start or reconnect them, and check their disks";
        return new SchemaOutcome.Unconfirmed(Obstacle.UNREACHABLE, waiting, reason);
    }

    private SchemaOutcome blockedBy(NodeId node, MetadataMessage.Blocked blocked) {
        Probe.BARRIER_BLOCKED.reach();
        var reason = node + " cannot confirm epoch " + awaitedEpoch + " of the cluster metadata: " + blocked.reason();
        return new SchemaOutcome.Unconfirmed(blocked.obstacle(), List.of(node), reason);
    }

    private void end(SchemaOutcome outcome) {
        hasEnded = true;
        setup.mailbox().cancel(new Resend(request.replyTo()));
        request.replyTo().tell(outcome);
    }
}
