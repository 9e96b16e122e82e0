package io.ringsim.coordinator;

import io.ringsim.data.Bytes;
import io.ringsim.ring.NodeId;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The hints that were stored at about the same time, with their copies for new replicas. A segment is one partition of
 * the hints table, and the unit in which hints are read. Not thread-safe.
 *
 * <p>A segment is <em>loaded</em> while its hints are on the heap. An unloaded segment keeps its {@link Totals}, but
 * appears to contain no hints. A <em>review</em> copies the hints for the replicas that a topology change has added; see
 * {@link HintReviews}.
 *
 * <p>This class only tracks the state on the heap. {@link HintLog} reads and writes the table, and is therefore the
 * only caller that adds, removes, loads or unloads hints.
 */
final class HintSegment {
    /** The estimated heap of a loaded hint, in addition to its serialized write. */
    private static final int HINT_OVERHEAD = 128;

    /** The number and the serialized size of some hints. */
    record Totals(int count, long bytes) {
        static final Totals NONE = new Totals(0, 0);

        /** Returns the totals of a single hint. */
        static Totals of(Bytes write) {
            return new Totals(1, write.size());
        }

        Totals plus(Totals other) {
            return new Totals(count + other.count, bytes + other.bytes);
        }

        Totals negated() {
            return new Totals(-count, -bytes);
        }

        /** Adds to the totals of a replica. A replica without hints has no entry. */
        void addTo(Map<NodeId, Totals> byReplica, NodeId replica) {
            if (byReplica.merge(replica, this, Totals::plus).count == 0) {
                byReplica.remove(replica);
            }
        }
    }

    /**
     * The number of the segment's first hint. All hints of the segment have numbers below the id of the next segment.
     */
    final long id;

    private final SortedMap<NodeId, Totals> totals = new TreeMap<>();

    /** The serialized writes; empty while the segment is not loaded. */
    private final NavigableMap<PeerTable.Id, Bytes> hints = new TreeMap<>();

    /** The hints that the store has rejected, and that exist only on the heap. A subset of {@link #hints}. */
    private final SortedSet<PeerTable.Id> unsaved = new TreeSet<>();

    /** The hints that this node has sent to a peer, which has not acknowledged them yet. A subset of {@link #hints}. */
    private final SortedSet<PeerTable.Id> inTransfer = new TreeSet<>();

    /** The acknowledgements that a leaving peer gets once the store has applied its hints. */
    private final SortedMap<PeerTable.Id, Runnable> acknowledgements = new TreeMap<>();

    private final SortedMap<NodeId, Integer> failedDeliveries = new TreeMap<>();
    private RingSnapshot reviewedRing;

    /** The number of writes to the table that the store has not answered. */
    private int writesInFlight;

    private int failedReads;

    HintSegment(long id, RingSnapshot reviewedRing) {
        this.id = id;
        this.reviewedRing = reviewedRing;
    }

    /** Returns a copy of the totals of each replica that has hints. */
    SortedMap<NodeId, Totals> totalsByReplica() {
        return new TreeMap<>(totals);
    }

    int hintCount() {
        return totals.values().stream().mapToInt(Totals::count).sum();
    }

    boolean isEmpty() {
        return totals.isEmpty();
    }

    /** Returns the estimated heap of the loaded segment, in bytes. */
    long heapBytes() {
        var sum = totals.values().stream().reduce(Totals.NONE, Totals::plus);
        return sum.bytes() + (long) sum.count() * HINT_OVERHEAD;
    }

    boolean hasHintsFor(NodeId replica) {
        return totals.containsKey(replica);
    }

    /** Returns the replica's first loaded hint whose number is at least {@code from}. */
    Optional<PeerTable.Id> firstHint(NodeId replica, long from) {
        return Optional.ofNullable(hints.ceilingKey(new PeerTable.Id(replica, from)))
                .filter(hint -> hint.peer().equals(replica));
    }

    boolean contains(PeerTable.Id hint) {
        return hints.containsKey(hint);
    }

    /** Returns the serialized write of a hint, or null if the segment does not contain the hint. */
    @Nullable
    Bytes get(PeerTable.Id hint) {
        return hints.get(hint);
    }

    /** Returns a copy of the loaded hints, so that the caller may add and remove hints while it iterates. */
    SortedMap<PeerTable.Id, Bytes> copyOfHints() {
        return new TreeMap<>(hints);
    }

    /** Adds a hint that the segment does not contain yet. */
    void add(PeerTable.Id hint, Bytes write) {
        hints.put(hint, write);
        Totals.of(write).addTo(totals, hint.peer());
    }

    /** Removes a hint, and returns its serialized write, or null if the segment does not contain the hint. */
    @Nullable
    Bytes remove(PeerTable.Id hint) {
        var write = hints.remove(hint);
        if (write != null) {
            unsaved.remove(hint);
            inTransfer.remove(hint);
            Totals.of(write).negated().addTo(totals, hint.peer());
        }
        return write;
    }

    /** Puts the hints that were read from the table on the heap, and recomputes the totals from them. */
    void load(Map<PeerTable.Id, Bytes> storedHints) {
        hints.putAll(storedHints);
        totals.clear();
        hints.forEach((hint, write) -> Totals.of(write).addTo(totals, hint.peer()));
    }

    /** Returns whether the table has all changes of this segment, and no hint awaits a peer's acknowledgement. */
    boolean canUnload() {
        return writesInFlight == 0 && unsaved.isEmpty() && inTransfer.isEmpty();
    }

    /** Drops the hints from the heap, and keeps their totals. Requires {@link #canUnload}. */
    void unload() {
        hints.clear();
    }

    void onReadFailed() {
        failedReads++;
    }

    int failedReads() {
        return failedReads;
    }

    /** Gives up the hints of an unloaded segment that cannot be read, which makes the segment empty. */
    void abandonUnreadableHints() {
        totals.clear();
    }

    void onWriteStarted() {
        writesInFlight++;
    }

    void onWriteAnswered() {
        writesInFlight--;
    }

    /** Records that the store has rejected a hint of this segment, which must therefore be written again. */
    void markUnsaved(PeerTable.Id hint) {
        unsaved.add(hint);
    }

    boolean hasUnsavedHints() {
        return !unsaved.isEmpty();
    }

    /** Returns the unsaved hints and clears their marks. The caller must write these hints again. */
    List<PeerTable.Id> drainUnsaved() {
        var drained = List.copyOf(unsaved);
        unsaved.clear();
        return drained;
    }

    /** Marks a hint of this segment as sent to a peer. Returns false if the hint is already in transfer. */
    boolean tryStartTransfer(PeerTable.Id hint) {
        return inTransfer.add(hint);
    }

    boolean isInTransfer(PeerTable.Id hint) {
        return inTransfer.contains(hint);
    }

    boolean hasHintsInTransfer() {
        return !inTransfer.isEmpty();
    }

    /** Forgets which hints were sent to a peer, so that they can be sent again. */
    void cancelTransfers() {
        inTransfer.clear();
    }

    /**
     * Keeps the acknowledgement for a hint from a leaving peer until {@link #maybeAcknowledge}. Does nothing if the
     * hint was not added, because the peer must then keep the hint.
     */
    void maybeDeferAcknowledgement(PeerTable.Id hint, Runnable acknowledgement) {
        if (contains(hint)) {
            acknowledgements.put(hint, acknowledgement);
        }
    }

    /** Sends the deferred acknowledgement of a hint, if there is one. */
    void maybeAcknowledge(PeerTable.Id hint) {
        Optional.ofNullable(acknowledgements.remove(hint)).ifPresent(Runnable::run);
    }

    /**
     * Counts a failed delivery if the hint is its replica's first one in this segment. The replica's other hints are
     * tried as often as the first, so counting them would multiply the number of attempts.
     */
    void onDeliveryFailed(PeerTable.Id hint) {
        if (firstHint(hint.peer(), /* from= */ 0).equals(Optional.of(hint))) {
            failedDeliveries.merge(hint.peer(), 1, Integer::sum);
        }
    }

    int failedDeliveries(NodeId replica) {
        return failedDeliveries.getOrDefault(replica, 0);
    }

    /** Returns the ring of the last review or, before any review, the ring that the segment was created with. */
    RingSnapshot reviewedRing() {
        return reviewedRing;
    }

    /** Records that the new replicas of the given ring have copies of the hints. */
    void markReviewed(RingSnapshot ring) {
        reviewedRing = ring;
    }
}
