package io.ringsim.coordinator;

import static java.util.Objects.requireNonNull;

import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.TimerScheduler;
import io.ringsim.client.RequestListener.Discard;
import io.ringsim.client.WriteOutcome;
import io.ringsim.coordinator.Hints.Batch;
import io.ringsim.coordinator.Hints.Delivered;
import io.ringsim.coordinator.Hints.Timer;
import io.ringsim.probe.Assertion;
import io.ringsim.probe.Probe;
import io.ringsim.ring.NodeId;
import io.ringsim.runtime.Clock;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Delivers the stored hints to the replicas that are up. Runs on the {@link Hints} actor.
 *
 * <p>A <em>round</em> sends the hints of one replica in throttled batches. The batch size doubles from one hint to 256
 * hints or 128 KiB while the replica keeps up. A rejected hint is skipped, so that it does not block later hints. A
 * timeout ends the round, and the next tick starts a round for the next live replica.
 */
final class HintDelivery {
    /** The longest pause after a rejected hint, so that large undeliverable hints do not hold up the others. */
    private static final Duration MAX_PAUSE_AFTER_REJECTION = Duration.ofMillis(100);

    /** The limits of a batch. The first batch of a round has one hint, and each success doubles the number. */
    private static final int MAX_BATCH_HINTS = 256;

    private static final long MAX_BATCH_BYTES = 128 << 10;

    /** Limits a batch to the bytes that the throttle allows in a tenth of a second, to avoid bursts at a low rate. */
    private static final int BATCHES_PER_SECOND = 10;

    private static final double UNLIMITED_RATE = 0;

    /** A lower bound of all hint numbers. A search from this number finds the oldest hint. */
    private static final long LOWEST_NUMBER = 0;

    /**
     * A round of deliveries, which tries each hint of one replica at most once.
     *
     * @param start the hint number at which the round began. If the round did not begin at {@link #LOWEST_NUMBER}, it
     *     wraps around after {@code end} and delivers the hints below {@code start}
     * @param end the hint number at which the round stops, exclusive
     */
    private record Round(NodeId replica, long start, long end) {}

    private final Coordinator.Setup setup;
    private final TimerScheduler<Hints.Command> timers;
    private final Clock clock;
    private final HintLog log;
    private final HintTargets targets;
    private final HintExpiry expiry;
    private final HintReviews reviews;
    private final ActorRef<? super Coordinator.DeliverHint> coordinator;

    /** The hint number at which the deliveries to each replica continue. */
    private final SortedMap<NodeId, Long> cursors = new TreeMap<>();

    /** The running round, or null between rounds. */
    private @Nullable Round round;

    private @Nullable HintSegment currentSegment;

    /** Whether the round waits for a replica or for the throttle. */
    private boolean isWaiting;

    /** The batch that the latest pause pays for, and the throttle of that pause in bytes per second. */
    private @Nullable Batch lastBatch;

    private double pausedRate;

    private int maxHintsPerBatch = 1;

    /** The replica of the most recent failed delivery. Rounds start with the replica after it. */
    private Optional<NodeId> lastFailed = Optional.empty();

    HintDelivery(
            Coordinator.Setup setup,
            TimerScheduler<Hints.Command> timers,
            Clock clock,
            HintLog log,
            HintTargets targets,
            HintExpiry expiry,
            HintReviews reviews,
            ActorRef<? super Coordinator.DeliverHint> coordinator) {
        this.setup = setup;
        this.timers = timers;
        this.clock = clock;
        this.log = log;
        this.targets = targets;
        this.expiry = expiry;
        this.reviews = reviews;
        this.coordinator = coordinator;
    }

    /** Returns the segment that the round has reached, which must stay loaded, or null if there is none. */
    @Nullable
    HintSegment currentSegment() {
        return currentSegment;
    }

    /**
     * Forgets the cursors of replicas without hints, and starts a round for one live replica unless a round is running.
     *
     * @param nextHintNumber the number that the next stored hint will get, at which the round stops
     */
    void onTick(long nextHintNumber) {
        cursors.keySet().retainAll(log.replicas());
        var live = log.replicas().stream().filter(targets::isUp).toList();
        if (round == null && !live.isEmpty()) {
            var replica = live.stream()
                    .filter(node -> lastFailed.isEmpty() || node.compareTo(lastFailed.get()) > 0)
                    .findFirst()
                    .orElse(live.get(0));
            round = new Round(replica, cursors.getOrDefault(replica, LOWEST_NUMBER), nextHintNumber);
            maxHintsPerBatch = 1;
        }
    }

    /** Allows the next call of {@link #advance} to send a batch. */
    void resume() {
        isWaiting = false;
    }

    /** Continues the running round until it ends, or must wait for a replica, the throttle or the disk. */
    void advance() {
        while (round != null && !isWaiting && !log.isBusy()) {
            if (!tryAdvance(round)) {
                break;
            }
        }
    }

    /** Takes one step of a round. Returns false if the round must wait for a segment. */
    private boolean tryAdvance(Round activeRound) {
        var replica = activeRound.replica();
        long from = cursors.getOrDefault(replica, LOWEST_NUMBER);
        currentSegment = from < activeRound.end() ? log.find(replica, from).orElse(null) : null;
        if (!targets.isUp(replica)) {
            endRound();
        } else if (currentSegment == null) {
            cursors.remove(replica);
            round = activeRound.start() == LOWEST_NUMBER
                    ? null
                    : new Round(replica, LOWEST_NUMBER, activeRound.start());
        } else if (log.isLoaded(currentSegment)) {
            reviews.reviewIfStale(currentSegment);
            sendBatch(currentSegment, activeRound, from);
        } else {
            log.maybeLoad(currentSegment);
            return false;
        }
        return true;
    }

    private void endRound() {
        round = null;
        currentSegment = null;
    }

    /** Delivers the next hints of a loaded segment, from the given hint number, and advances the replica's cursor. */
    private void sendBatch(HintSegment segment, Round activeRound, long from) {
        var batch = new Batch(clock.nanos());
        double rate = bytesPerSecond();
        double maxBytes =
                rate == UNLIMITED_RATE ? MAX_BATCH_BYTES : Math.min(MAX_BATCH_BYTES, rate / BATCHES_PER_SECOND);
        long end = Math.min(activeRound.end(), log.endOf(segment));
        long cursor = from;
        do {
            var hint = segment.firstHint(activeRound.replica(), cursor);
            cursor = hint.isPresent() ? hint.get().number() + 1 : log.endOf(segment);
            hint.ifPresent(storedHint -> maybeDeliver(segment, storedHint, batch));
        } while (cursor < end && batch.inFlight < maxHintsPerBatch && batch.bytes < maxBytes);
        cursors.put(activeRound.replica(), cursor);
        isWaiting = batch.inFlight > 0;
        Probe.HINT_BATCH_SENT.reachIf(batch.inFlight > 1);
    }

    /** Sends a hint as part of a batch, unless the hint is obsolete or expired, or its replica has lost the key. */
    private void maybeDeliver(HintSegment segment, PeerTable.Id hint, Batch batch) {
        long nowSeconds = clock.instant().getEpochSecond();
        var deliverable = expiry.liveUpdatesOrDiscard(segment, hint);
        if (deliverable.isEmpty()) {
            return;
        }
        var mutation = deliverable.get();
        boolean isInTime = nowSeconds <= expiry.lastDeliverableSecond(hint, mutation);
        if (!Assertion.OLD_HINT_IS_NOT_DELIVERED.check(isInTime, "the hint of %s has expired", mutation.key())) {
            return;
        }
        if (HintCopies.hasLostKey(hint.peer(), mutation, reviews.targetRing())) {
            log.remove(segment, hint);
            return;
        }

        batch.inFlight++;
        batch.bytes += WireSizes.of(mutation);
        ActorRef<WriteOutcome> replyTo = log.spawnReplyAddress(outcome -> new Delivered(hint, batch, outcome));
        coordinator.tell(new Coordinator.DeliverHint(hint.peer(), mutation, replyTo));
    }

    /**
     * Deletes a hint that its replica has applied, or records the failure. The segment is reviewed first, because a new
     * replica may have streamed the range before the hint was applied, and then needs a copy.
     */
    void onDelivered(Delivered delivered) {
        var segment = requireNonNull(currentSegment);
        long knownEpoch = setup.ring().get().epoch();
        reviews.markStaleIfTopologyChanged();
        reviews.reviewIfStale(segment);
        boolean isCopied = Assertion.HINTS_FOLLOW_THEIR_RANGE.check(
                segment.reviewedRing().epoch() >= knownEpoch,
                "a delivered hint has no copies for epoch %s",
                knownEpoch);
        var batch = delivered.batch();
        // The hint may have been discarded or transferred while it was in flight.
        if (isCopied && segment.contains(delivered.hint())) {
            if (delivered.outcome() instanceof WriteOutcome.Written) {
                log.remove(segment, delivered.hint());
            } else if (delivered.outcome().isTooOld()) {
                log.discard(segment, delivered.hint(), Discard.EXPIRED, /* detail= */ "");
            } else {
                onFailed(segment, delivered.hint(), delivered.outcome());
                boolean isRejected = delivered.outcome() instanceof WriteOutcome.WriteFailed;
                batch.hasRejection |= isRejected;
                batch.hasTimeout |= !isRejected;
            }
        }
        batch.inFlight--;
    }

    /**
     * Ends the round after a timeout. Otherwise adjusts the batch size, and pauses for as long as the throttle
     * requires.
     */
    void onBatchEnded(Batch batch) {
        if (batch.hasTimeout) {
            endRound();
            resume();
            return;
        }
        maxHintsPerBatch = batch.hasRejection ? 1 : Math.min(2 * maxHintsPerBatch, MAX_BATCH_HINTS);
        pauseAfter(batch);
    }

    /** Applies a new throttle to the pause that is running. */
    void maybeUpdatePause() {
        if (timers.isTimerActive(Timer.NEXT_BATCH) && pausedRate != bytesPerSecond()) {
            timers.cancel(Timer.NEXT_BATCH);
            pauseAfter(requireNonNull(lastBatch));
        }
    }

    private void pauseAfter(Batch batch) {
        lastBatch = batch;
        pausedRate = bytesPerSecond();
        var pause = timeFor(batch.bytes, pausedRate).minusNanos(clock.nanos() - batch.startNanos);
        if (batch.hasRejection) {
            pause = Collections.min(List.of(pause, MAX_PAUSE_AFTER_REJECTION));
        }
        if (pause.isZero() || pause.isNegative()) {
            resume();
        } else {
            timers.startSingleTimer(Timer.NEXT_BATCH, pause);
        }
    }

    /**
     * Returns this node's share of the throttle, or {@link #UNLIMITED_RATE}. The throttle is divided, because all other
     * nodes may deliver to the same replica.
     */
    private double bytesPerSecond() {
        return (double) setup.settings().hints().bytesPerSecond() / Math.max(1, targets.memberCount() - 1);
    }

    /** Leaves a hint for a later round, or discards it if it has failed too often. */
    private void onFailed(HintSegment segment, PeerTable.Id hint, WriteOutcome outcome) {
        Probe.HINT_FAILED.reach();
        lastFailed = Optional.of(hint.peer());
        segment.onDeliveryFailed(hint);
        if (segment.failedDeliveries(hint.peer()) >= HintLog.MAX_FAILURES) {
            log.discard(segment, hint, Discard.UNDELIVERABLE, " after " + outcome);
        }
    }

    /** Returns the time that some bytes take at a rate. */
    private static Duration timeFor(long bytes, double bytesPerSecond) {
        return Duration.ofNanos(bytesPerSecond == UNLIMITED_RATE ? 0 : (long) (bytes / bytesPerSecond * 1e9));
    }
}
