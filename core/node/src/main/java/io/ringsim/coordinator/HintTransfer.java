package io.ringsim.coordinator;

import akka.actor.typed.javadsl.TimerScheduler;
import io.ringsim.coordinator.Hints.Timer;
import io.ringsim.probe.Probe;

/**
 * Transfers the hints of a leaving node to a peer, and keeps each hint until the peer has stored it (Cassandra's
 * {@code HintsDispatchExecutor.TransferHintsTask}). After a timeout, the node tries the next peer.
 *
 * <p>This class requests the transfer of a segment by marking it as stale. {@link HintReviews} then reviews the
 * segment, and passes it to {@link #maybeSend}. Runs on the {@link Hints} actor.
 */
final class HintTransfer {
    private final Coordinator.Setup setup;
    private final TimerScheduler<Hints.Command> timers;
    private final HintLog log;
    private final HintExpiry expiry;
    private boolean isLeaving;

    /** The number of the first hint that was stored after the running handoff began. */
    private long firstNumberAfterHandoff;

    /** The number of transfers that have timed out, which selects the peer. */
    private int failedTransfers;

    HintTransfer(Coordinator.Setup setup, TimerScheduler<Hints.Command> timers, HintLog log, HintExpiry expiry) {
        this.setup = setup;
        this.timers = timers;
        this.log = log;
        this.expiry = expiry;
    }

    /** Returns whether the node has been asked to transfer its hints, and is still leaving the ring. */
    boolean isLeaving() {
        return isLeaving;
    }

    /** Returns whether hints have been sent, and the peer still has time to acknowledge them. */
    boolean isAwaitingPeer() {
        return timers.isTimerActive(Timer.TRANSFER_TIMEOUT);
    }

    /**
     * Starts the transfer unless it is running, and reports the number of remaining hints to the requester.
     *
     * @param nextHintNumber the number that the next stored hint will get
     */
    void onRequest(Hints.Transfer request, long nextHintNumber) {
        if (!isLeaving) {
            isLeaving = true;
            log.markStale(any -> true);
        }
        if (!request.ignoresNew()) {
            firstNumberAfterHandoff = nextHintNumber;
        }
        request.remaining().accept(log.countBelow(firstNumberAfterHandoff));
    }

    /** Ends the transfer if the node's decommission has been aborted. */
    void onRingChanged() {
        isLeaving &= setup.ring().get().isDeparting(setup.self());
    }

    /** Sends the hints of a loaded segment to a live peer that stays in the ring, if there is such a peer. */
    void maybeSend(HintSegment segment) {
        var latestRing = setup.ring().get();
        var peers = latestRing.view().ring().nodes().stream()
                .filter(node -> latestRing.up().contains(node) && !latestRing.isDeparting(node))
                .toList();
        if (peers.isEmpty()) {
            return;
        }
        var peer = peers.get(failedTransfers % peers.size());
        for (var hint : segment.copyOfHints().keySet()) {
            var mutation = expiry.liveUpdatesOrDiscard(segment, hint);
            if (mutation.isPresent() && segment.tryStartTransfer(hint)) {
                Probe.HINTS_TRANSFERRED.reach();
                var message = new StorageMessage.Hint(
                        hint.number(),
                        hint.peer(),
                        mutation.get(),
                        segment.reviewedRing().version());
                setup.network().send(setup.self(), peer, StorageMessage.CHANNEL, message);
                timers.startSingleTimer(Timer.TRANSFER_TIMEOUT, setup.settings().writeRequestTimeout());
            }
        }
    }

    /** Deletes a hint that the peer has stored. */
    void onAcknowledged(PeerTable.Id hint) {
        for (var segment : log.segmentsInTransfer()) {
            if (segment.isInTransfer(hint)) {
                log.remove(segment, hint);
            }
        }
        if (log.segmentsInTransfer().isEmpty()) {
            timers.cancel(Timer.TRANSFER_TIMEOUT);
        }
    }

    /** Arranges for the unacknowledged hints to be sent again, to the next peer. */
    void onTimeout() {
        var unacknowledged = log.segmentsInTransfer();
        Probe.HINT_TRANSFER_REPEATED.reachIf(!unacknowledged.isEmpty());
        unacknowledged.forEach(HintSegment::cancelTransfers);
        log.markStale(unacknowledged::contains);
        failedTransfers++;
    }
}
