package io.ringsim.coordinator;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import io.ringsim.client.RequestListener.Discard;
import io.ringsim.coordinator.HintSegment.Totals;
import io.ringsim.data.Bytes;
import io.ringsim.data.Mutation;
import io.ringsim.data.RangePage;
import io.ringsim.data.RangeQuery;
import io.ringsim.network.MemoryBudget;
import io.ringsim.probe.Assertion;
import io.ringsim.probe.Probe;
import io.ringsim.ring.NodeId;
import io.ringsim.runtime.Clock;
import io.ringsim.spi.LocalStore;
import io.ringsim.spi.Maintenance;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The stored hints of a node, in {@linkplain HintSegment segments} of the hints table. Used only by the {@link Hints}
 * actor. {@link HintReviews} defines stale segments and reviews. Not thread-safe.
 *
 * <p>A segment is <em>loaded</em>, that is, its hints are on the heap, only while it takes new hints, is in use, or has
 * changes that are not in the table yet. Only unloaded segments are read, so a read never races with a write to the
 * same segment. A <em>restored</em> segment is one that was found on disk at startup.
 *
 * <p>If the store rejects hints, because its disk is full or it does not store rows, the hints are kept on the heap and
 * delivered from there, up to {@link #MAX_UNSAVED_BYTES}.
 */
final class HintLog {
    /** The number of failures after which a hint or a segment is discarded: at least three hours with default settings. */
    static final int MAX_FAILURES = 1_080;

    private static final long SEGMENT_BYTES = 1 << 20;
    private static final long MAX_UNSAVED_BYTES = 16 << 20;

    /** The size of the writes in progress above which background work pauses. */
    private static final long BUSY_BYTES = 4 << 20;

    /** The size of the deleted hints above which the table is compacted, once it is empty. */
    private static final long RECLAIM_BYTES = 16 << 20;

    /** A reply of the store, or the signal to repeat a request that it has rejected. */
    sealed interface Reply extends Hints.Command {}

    private record Listed(Optional<RangeQuery.PagingPosition> after, LocalStore.ReadOutcome outcome) implements Reply {}

    private record RetryListing(Optional<RangeQuery.PagingPosition> after) implements Reply {}

    private record Loaded(long segment, LocalStore.ReadOutcome outcome) implements Reply {}

    private record TableCreated(LocalStore.ApplyOutcome outcome) implements Reply {}

    private record Saved(long segment, PeerTable.Id hint, long bytes, LocalStore.ApplyOutcome outcome)
            implements Reply {}

    private final ActorContext<Hints.Command> context;
    private final Coordinator.Setup setup;

    /** The ring for whose replicas the restored hints have copies. */
    private final RingSnapshot restoredFor;

    private final DiscardLog discards;
    private final BiPredicate<HintSegment, PeerTable.Id> mayDelete;
    private final PeerTable<Mutation> table;
    private final NavigableMap<Long, HintSegment> segments = new TreeMap<>();
    private final SortedMap<Long, HintSegment> loaded = new TreeMap<>();
    private final SortedMap<NodeId, Totals> pendingByReplica = new TreeMap<>();
    private Totals pending = Totals.NONE;

    /** The segments that must be reviewed before one of their hints is delivered or deleted. */
    private final NavigableSet<Long> staleIds = new TreeSet<>();

    /** The segments whose read has failed since the last tick. */
    private final SortedSet<Long> unreadableIds = new TreeSet<>();

    /** The restored segments that have not been read yet, so that their totals are unknown. */
    private final SortedSet<Long> uncountedIds = new TreeSet<>();

    /** The writes that wait for the table to be created. */
    private final List<Runnable> deferredWrites = new ArrayList<>();

    private final MemoryBudget writesInProgress = new MemoryBudget(BUSY_BYTES);

    /** The number at which the hints since the restart begin. */
    private final long firstNumber;

    /**
     * The timestamp of the last write to the table. It increases with every write, because a deleted hint can be stored
     * again as a copy, and the new row must then win over its tombstone.
     */
    private long lastWriteTimestamp;

    private long restoredEnd;
    private @Nullable HintSegment openSegment;
    private long unreclaimedBytes;
    private boolean isListingComplete;
    private boolean isReading;
    private boolean hasTable;

    /** Creates the log, and starts to list the segments that are on disk. */
    HintLog(
            ActorContext<Hints.Command> context,
            Coordinator.Setup setup,
            RingSnapshot restoredFor,
            DiscardLog discards,
            BiPredicate<HintSegment, PeerTable.Id> mayDelete,
            long firstNumber) {
        this.context = context;
        this.setup = setup;
        this.restoredFor = restoredFor;
        this.discards = discards;
        this.mayDelete = mayDelete;
        this.firstNumber = firstNumber;
        this.lastWriteTimestamp = firstNumber;
        this.table = new PeerTable<>(
                LocalStore.HINTS,
                Mutation.class,
                setup.store(),
                restoredFor.view().ring().partitioner());
        requestListing(Optional.empty());
    }

    private void requestListing(Optional<RangeQuery.PagingPosition> after) {
        table.list(
                /* perPartition= */ 1,
                after,
                spawnReplyAddress((LocalStore.ReadOutcome outcome) -> new Listed(after, outcome)));
    }

    /** Returns an address for one reply. Unlike a message adapter, it can tell concurrent requests apart. */
    <T> ActorRef<T> spawnReplyAddress(Function<T, Hints.Command> wrap) {
        var self = context.getSelf();
        return context.spawnAnonymous(Behaviors.receiveMessage(reply -> {
            self.tell(wrap.apply(reply));
            return Behaviors.stopped();
        }));
    }

    boolean isEmpty() {
        return segments.isEmpty();
    }

    int count() {
        return pending.count();
    }

    /**
     * Counts the hints in the segments whose ids are below the given hint number. An unfinished listing of the table,
     * and each restored segment that has not been read, count as one hint, so that the result is 0 only if no hints
     * remain.
     */
    int countBelow(long number) {
        int count = uncountedIds.size() + (isListingComplete ? 0 : 1);
        for (var segment : segments.headMap(number).values()) {
            count += segment.hintCount();
        }
        return count;
    }

    /**
     * Returns the lowest number that new hints may use without colliding with restored hints. The result is 0 unless
     * the clock was set back before the restart.
     */
    long restoredEnd() {
        return restoredEnd;
    }

    /** Returns the replicas that have hints, in order. */
    List<NodeId> replicas() {
        return List.copyOf(pendingByReplica.keySet());
    }

    /** Returns whether so many writes are in progress that no segment should be loaded in the background. */
    boolean isBusy() {
        return writesInProgress.isFull();
    }

    /**
     * Stores a new hint for the replicas, and returns its segment. Numbers must ascend.
     *
     * <p>The size limit does not apply to a write that depends on its hints. The coordinator rejects such writes at the
     * limit, so only those in progress exceed it.
     */
    HintSegment append(long number, Mutation mutation, List<NodeId> replicas, RingSnapshot targetRing) {
        if (openSegment == null || openSegment.heapBytes() >= SEGMENT_BYTES) {
            openSegment = new HintSegment(number, targetRing);
            segments.put(number, openSegment);
            loaded.put(number, openSegment);
        }
        var value = table.encode(mutation);
        for (var replica : replicas) {
            var hint = new PeerTable.Id(replica, number);
            if (isFull(replica) && setup.ring().get().dependsOnHints(mutation, setup.self())) {
                store(openSegment, hint, value);
            } else {
                add(openSegment, hint, value);
            }
        }
        return openSegment;
    }

    /** Adds a hint to a loaded segment, unless the segment has it, or the replica's hints have reached their limit. */
    void add(HintSegment segment, PeerTable.Id hint, Bytes value) {
        if (segment.contains(hint)) {
            return;
        }
        if (isFull(hint.peer())) {
            discards.add(Discard.OVERFLOW, 1, "a hint for " + hint.peer());
            return;
        }
        store(segment, hint, value);
    }

    private void store(HintSegment segment, PeerTable.Id hint, Bytes value) {
        segment.add(hint, value);
        updateTotals(hint.peer(), Totals.of(value));
        save(segment, hint);
    }

    /** Returns whether the replica's hints have reached their limit. */
    boolean isFull(NodeId replica) {
        return pendingByReplica.getOrDefault(replica, Totals.NONE).bytes()
                >= setup.settings().hints().maxBytes();
    }

    /** Deletes a hint of a loaded segment, if it still exists. Keeps the hint if the assertion fails. */
    void remove(HintSegment segment, PeerTable.Id hint) {
        boolean isUnneeded = !segment.contains(hint) || mayDelete.test(segment, hint);
        if (Assertion.HINT_STAYS_WHILE_NEEDED.check(isUnneeded, "%s still needs a hint", hint.peer())) {
            segment.maybeAcknowledge(hint);
            delete(segment, hint);
        }
    }

    private void delete(HintSegment segment, PeerTable.Id hint) {
        var value = segment.remove(hint);
        if (value != null) {
            unreclaimedBytes += value.size();
            updateTotals(hint.peer(), Totals.of(value).negated());
            save(segment, hint);
        }
    }

    void discard(HintSegment segment, PeerTable.Id hint, Discard reason, String detail) {
        remove(segment, hint);
        discards.add(reason, 1, "a hint for " + hint.peer() + detail);
    }

    /** Returns the write of a loaded hint. Discards the hint and returns empty if it is unreadable. */
    Optional<Mutation> decodeOrDiscard(HintSegment segment, PeerTable.Id hint) {
        var mutation = table.decode(requireNonNull(segment.get(hint)), discards);
        if (mutation.isEmpty()) {
            delete(segment, hint);
        }
        return mutation;
    }

    private void updateTotals(NodeId replica, Totals change) {
        change.addTo(pendingByReplica, replica);
        pending = pending.plus(change);
        if (isFull(replica)) {
            setup.budgets().fullOfHints().add(replica);
        } else {
            setup.budgets().fullOfHints().remove(replica);
        }
    }

    /**
     * Reports the pending hints once every restored segment has been tried, because a partial count would look like progress
     * of the delivery. A segment whose reads have all failed counts as one hint.
     */
    void maybeReportPending() {
        if (isListingComplete
                && uncountedIds.stream()
                        .allMatch(id -> requireNonNull(segments.get(id)).failedReads() > 0)) {
            setup.requests().onPendingHints(setup.self(), pending.count() + uncountedIds.size(), pending.bytes());
        }
    }

    /** Writes a hint to the table, or its tombstone if the segment no longer has it. */
    private void save(HintSegment segment, PeerTable.Id hint) {
        var value = segment.get(hint);
        long bytes = MemoryBudget.REQUEST_BYTES + (value == null ? 0L : value.size());
        lastWriteTimestamp++;
        long writeTimestamp = lastWriteTimestamp;
        segment.onWriteStarted();
        writesInProgress.add(bytes);
        setup.budgets().hints().add(bytes);
        ActorRef<LocalStore.ApplyOutcome> replyTo =
                spawnReplyAddress(outcome -> new Saved(segment.id, hint, bytes, outcome));
        long now = Clock.of(context.getSystem()).instant().getEpochSecond();
        Runnable write = value == null
                ? () -> table.delete(segment.id, hint, writeTimestamp, now, replyTo)
                : () -> table.put(segment.id, hint, writeTimestamp, value, replyTo);
        writeOrDefer(write);
    }

    /** Runs a write if the table exists. Otherwise requests the table, and defers the write until the store replies. */
    private void writeOrDefer(Runnable write) {
        if (hasTable) {
            write.run();
            return;
        }
        if (deferredWrites.isEmpty()) {
            table.create(spawnReplyAddress(TableCreated::new));
        }
        deferredWrites.add(write);
    }

    /** Runs the deferred writes even if the creation has failed, so that {@link #onSaved} gets a reply for each. */
    private void onTableCreated(LocalStore.ApplyOutcome outcome) {
        hasTable |= outcome instanceof LocalStore.Applied;
        deferredWrites.forEach(Runnable::run);
        deferredWrites.clear();
    }

    /** Returns the first readable segment that may have a hint for the replica with at least the given number. */
    Optional<HintSegment> find(NodeId replica, long from) {
        for (var segment : segments.tailMap(requireNonNullElse(segments.floorKey(from), from))
                .values()) {
            if (segment.hasHintsFor(replica) && !unreadableIds.contains(segment.id)) {
                return Optional.of(segment);
            }
        }
        return Optional.empty();
    }

    /** Returns a number above those of the segment's hints, and not above those of later segments. */
    long endOf(HintSegment segment) {
        return requireNonNullElse(segments.higherKey(segment.id), Long.MAX_VALUE);
    }

    void markStale(Predicate<HintSegment> isAffected) {
        for (var segment : segments.values()) {
            if (isAffected.test(segment)) {
                staleIds.add(segment.id);
            }
        }
    }

    /**
     * Clears the stale mark of a segment, and returns whether the mark was set. If so, the caller must review the
     * segment.
     */
    boolean takeIfStale(HintSegment segment) {
        return staleIds.remove(segment.id);
    }

    /** Returns a readable stale segment, if possible one that is loaded. */
    Optional<HintSegment> nextStale() {
        if (staleIds.isEmpty()) {
            return Optional.empty();
        }
        var id = loaded.keySet().stream().filter(staleIds::contains).findFirst();
        if (id.isEmpty()) {
            id = staleIds.stream()
                    .filter(staleId -> !unreadableIds.contains(staleId))
                    .findFirst();
        }
        return id.map(segments::get);
    }

    boolean isLoaded(HintSegment segment) {
        return loaded.containsKey(segment.id);
    }

    /** Starts to read a segment that is not loaded, unless another read is in progress. */
    void maybeLoad(HintSegment segment) {
        if (!isReading) {
            isReading = true;
            table.read(
                    segment.id, spawnReplyAddress((LocalStore.ReadOutcome outcome) -> new Loaded(segment.id, outcome)));
        }
    }

    /** Returns the segments with hints that wait for the acknowledgement of a peer. */
    List<HintSegment> segmentsInTransfer() {
        return loaded.values().stream().filter(HintSegment::hasHintsInTransfer).toList();
    }

    /**
     * Unloads the segments that are completely saved and not in use, and forgets those among them that have no hints.
     */
    void unload(@Nullable HintSegment inUse) {
        for (var segment : List.copyOf(loaded.values())) {
            boolean isInUse = segment.equals(openSegment) || segment.equals(inUse);
            if (!isInUse && segment.canUnload()) {
                loaded.remove(segment.id);
                segment.unload();
                if (segment.isEmpty()) {
                    forget(segment);
                }
            }
        }
    }

    private void forget(HintSegment segment) {
        segments.remove(segment.id);
        staleIds.remove(segment.id);
        if (segments.isEmpty() && unreclaimedBytes >= RECLAIM_BYTES) {
            unreclaimedBytes = 0;
            setup.store().tell(new Maintenance.Reclaim(LocalStore.HINTS.id()));
        }
    }

    /** Closes the segment that takes new hints, and retries what the store has rejected. */
    void onTick() {
        openSegment = null;
        unreadableIds.clear();
        for (var segment : loaded.values()) {
            segment.drainUnsaved().forEach(hint -> save(segment, hint));
        }
    }

    void onReply(Reply reply) {
        switch (reply) {
            case Saved saved -> onSaved(requireNonNull(segments.get(saved.segment())), saved);
            case Loaded read -> onLoaded(requireNonNull(segments.get(read.segment())), read.outcome());
            case TableCreated created -> onTableCreated(created.outcome());
            case Listed listed -> {
                if (listed.outcome() instanceof LocalStore.Page page) {
                    onListed(page.page());
                } else {
                    table.retryListing(context, setup, listed.outcome(), new RetryListing(listed.after()));
                }
            }
            case RetryListing retry -> requestListing(retry.after());
        }
    }

    /**
     * Registers the restored segments in one page of the listing, and requests the next page. The segments are marked
     * as stale, so that a review loads them and thereby counts their hints.
     */
    private void onListed(RangePage page) {
        hasTable |= !page.partitions().isEmpty();
        for (var partition : page.partitions()) {
            long id = PeerTable.numberOf(partition.key());
            if (segments.putIfAbsent(id, new HintSegment(id, restoredFor)) == null) {
                staleIds.add(id);
                uncountedIds.add(id);
                if (id >= firstNumber) {
                    // The clock was set back, so new hints could get the numbers of restored hints. A segment takes
                    // hints for at most one period, and the upper half of a hint number is a time in seconds.
                    long span = (setup.settings().hints().period().toSeconds() + 2) << Integer.SIZE;
                    restoredEnd = Math.max(restoredEnd, id + span);
                    openSegment = null;
                }
            }
        }
        isListingComplete = page.end().isEmpty();
        if (!isListingComplete) {
            requestListing(page.end());
        }
    }

    private void onLoaded(HintSegment segment, LocalStore.ReadOutcome outcome) {
        isReading = false;
        if (outcome instanceof LocalStore.Refused refused) {
            segment.onReadFailed();
            if (segment.failedReads() < MAX_FAILURES) {
                retryAtNextTick(segment, refused);
                return;
            }
        }

        // Recounts the segment from its rows. A segment that stays unreadable becomes empty.
        int before = pending.count();
        segment.totalsByReplica().forEach((replica, old) -> updateTotals(replica, old.negated()));
        if (outcome instanceof LocalStore.Rows rows) {
            segment.load(PeerTable.values(rows.partition()));
            segment.totalsByReplica().forEach(this::updateTotals);
            Probe.HINTS_RESTORED.reachIf(segment.id < firstNumber && pending.count() > before);
            Probe.HINT_SEGMENT_LOADED.reachIf(!segment.isEmpty() && segments.size() > 1);
        } else {
            segment.abandonUnreadableHints();
            discards.add(Discard.UNREADABLE, Math.max(1, before - pending.count()), "hints after " + outcome);
        }
        uncountedIds.remove(segment.id);
        loaded.put(segment.id, segment);
    }

    private void retryAtNextTick(HintSegment segment, LocalStore.Refused refused) {
        if (unreadableIds.isEmpty() && segment.failedReads() == 1) {
            context.getLog().warn("{} could not read some hints, and retries: {}", setup.self(), refused.reason());
        }
        unreadableIds.add(segment.id);
    }

    /**
     * Handles the store's reply to a write. A rejected hint is kept on the heap for a retry, or discarded if too many
     * hints are unsaved. A rejected tombstone is not retried, because delivering a hint twice is harmless.
     */
    private void onSaved(HintSegment segment, Saved saved) {
        segment.onWriteAnswered();
        writesInProgress.release(saved.bytes());
        setup.budgets().hints().release(saved.bytes());
        if (saved.outcome() instanceof LocalStore.Applied) {
            segment.maybeAcknowledge(saved.hint());
        }
        if (saved.outcome() instanceof LocalStore.Refused refused && segment.contains(saved.hint())) {
            long unsavedBytes = loaded.values().stream()
                    .filter(other -> !other.equals(segment) && other.hasUnsavedHints())
                    .mapToLong(HintSegment::heapBytes)
                    .sum();
            if (unsavedBytes < MAX_UNSAVED_BYTES) {
                segment.markUnsaved(saved.hint());
            } else {
                delete(segment, saved.hint());
                var subject = "a hint for " + saved.hint().peer() + " that the store rejected: " + refused.reason();
                discards.add(Discard.OVERFLOW, 1, subject);
            }
        }
    }
}
