package io.ringsim.coordinator;

import io.ringsim.client.RequestListener.Discard;
import io.ringsim.data.Bytes;
import io.ringsim.data.Mutation;
import io.ringsim.probe.Assertion;
import io.ringsim.probe.Probe;
import io.ringsim.ring.NodeId;
import java.util.Collection;
import java.util.List;

/**
 * Keeps the stored hints in line with the schema and the topology. Runs on the {@link Hints} actor.
 *
 * <p>A change of the schema or the topology marks the affected segments as <em>stale</em>. A <em>review</em> goes
 * through the hints of a stale segment, makes the {@linkplain HintCopies copies} for new replicas, and discards the
 * obsolete hints. Stale segments are reviewed in the background, and always before one of their hints is delivered.
 */
final class HintReviews {
    private final Coordinator.Setup setup;
    private final HintLog log;
    private final HintTargets targets;
    private final HintExpiry expiry;
    private final HintTransfer transfer;
    private RingSnapshot targetRing;

    /** The replicas that have hints, and had left the ring at the last tick. */
    private List<NodeId> departed = List.of();

    HintReviews(
            Coordinator.Setup setup,
            HintLog log,
            HintTargets targets,
            HintExpiry expiry,
            HintTransfer transfer,
            RingSnapshot targetRing) {
        this.setup = setup;
        this.log = log;
        this.targets = targets;
        this.expiry = expiry;
        this.transfer = transfer;
        this.targetRing = targetRing;
    }

    /** Returns the ring for which the hints have been copied. Only stale segments may still lack copies for it. */
    RingSnapshot targetRing() {
        return targetRing;
    }

    /** Marks the segments with hints for departed replicas as stale. A leaving node marks all segments. */
    void onTick() {
        departed = log.replicas().stream().filter(targets::hasLeft).toList();
        log.markStale(segment -> transfer.isLeaving() || departed.stream().anyMatch(segment::hasHintsFor));
    }

    /** If the node has a new epoch, makes its ring the one to copy for, and marks all segments as stale. */
    void markStaleIfTopologyChanged() {
        var latestRing = setup.ring().get();
        if (latestRing.epoch() != targetRing.epoch()) {
            targetRing = latestRing;
            log.markStale(any -> true);
        }
    }

    /** Reviews the loaded stale segments. Starts to load another one, unless the log or a transfer is busy. */
    void reviewInBackground() {
        var stale = log.nextStale();
        while (stale.filter(log::isLoaded).isPresent()) {
            reviewIfStale(stale.get());
            stale = log.nextStale();
        }
        if (!log.isBusy() && !transfer.isAwaitingPeer()) {
            stale.ifPresent(log::maybeLoad);
        }
    }

    /**
     * Reviews each hint of a loaded segment if the segment is stale. On a leaving node, also transfers the segment.
     *
     * <p>A copy gets the number of its original hint, and therefore has the same age and belongs to the same segment.
     * Repeating a review is harmless, because a replica has at most one hint with a given number.
     */
    void reviewIfStale(HintSegment segment) {
        if (!log.takeIfStale(segment)) {
            return;
        }
        segment.copyOfHints().forEach((hint, value) -> reviewHint(segment, hint, value));
        segment.markReviewed(targetRing);
        if (transfer.isLeaving()) {
            transfer.maybeSend(segment);
        }
    }

    /** Copies a hint for the new replicas of its key, and discards it if its table or its replica is gone. */
    private void reviewHint(HintSegment segment, PeerTable.Id hint, Bytes value) {
        var decoded = log.decodeOrDiscard(segment, hint);
        if (decoded.isEmpty()) {
            return;
        }
        var mutation = decoded.get();
        if (expiry.isObsolete(mutation)) {
            log.discard(segment, hint, Discard.OBSOLETE, /* detail= */ "");
            return;
        }

        var unchangedReplicas = HintCopies.unchangedReplicas(hint.peer(), mutation, segment.reviewedRing(), targetRing);
        for (var replica : HintCopies.newReplicas(hint.peer(), mutation, unchangedReplicas, targetRing)) {
            log.add(segment, new PeerTable.Id(replica, hint.number()), value);
        }
        var formerReplicas =
                ExpectedReplicas.of(segment.reviewedRing(), mutation).currentReplicas();
        checkCopies(segment, hint, mutation, formerReplicas, targetRing);

        if (departed.contains(hint.peer()) && targets.hasLeft(hint.peer())) {
            Probe.HINTS_ORPHANED.reach();
            log.discard(segment, hint, Discard.REPLICA_LEFT, /* detail= */ "");
        }
    }

    /** Asserts that a hint has a copy for each current or future replica of its key, except {@code formerReplicas}. */
    void checkCopies(
            HintSegment segment,
            PeerTable.Id hint,
            Mutation write,
            Collection<NodeId> formerReplicas,
            RingSnapshot latestRing) {
        var lacking = ExpectedReplicas.of(latestRing, write).allReplicas();
        lacking.removeAll(formerReplicas);
        lacking.removeIf(node -> segment.contains(new PeerTable.Id(node, hint.number())) || log.isFull(node));
        Assertion.HINTS_FOLLOW_THEIR_RANGE.check(
                latestRing.epoch() == 0 || lacking.isEmpty(),
                "%s lack the hint of %s for %s",
                lacking,
                write.key(),
                hint.peer());
    }
}
