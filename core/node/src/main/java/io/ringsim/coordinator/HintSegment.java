package io.ringsim.coordinator;

import io.ringsim.data.Bytes;
import io.ringsim.ring.NodeId;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The hints that were stored at about the same time, with their copies for new replicas. A segment is one partition of
 * the hints table, and the unit in which hints are read. While it is not loaded, only its totals are on the heap.
 * Not thread-safe.
 */
final class HintSegment {
    /** The estimated heap of a loaded hint, in addition to its serialized write. */
    private static final int HINT_OVERHEAD = 128;

    /** The number and the serialized size of some hints. */
    record Totals(int count, long bytes) {
        static final Totals NONE = new Totals(0, 0);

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

    /** The number of the first hint. All its hints have lower numbers than the next segment. */
    final long id;

    final SortedMap<NodeId, Totals> totals = new TreeMap<>();

    /** The serialized writes; empty while the segment is not loaded. */
    final NavigableMap<PeerTable.Id, Bytes> hints = new TreeMap<>();

    /** The hints that the store has rejected, and that exist only on the heap. */
    final SortedSet<PeerTable.Id> unsaved = new TreeSet<>();

    /** The hints that a leaving node has sent to a peer, which has not acknowledged them yet. */
    final SortedSet<PeerTable.Id> inTransfer = new TreeSet<>();

    /** The acknowledgements that a leaving peer gets once the store has applied its hints. */
    final SortedMap<PeerTable.Id, Runnable> acknowledgements = new TreeMap<>();

    /** How often the delivery of each replica's first hint has failed. Its other hints were tried as often. */
    final SortedMap<NodeId, Integer> failures = new TreeMap<>();

    /** The ring whose new replicas have copies of all hints. */
    Coordinator.RingSnapshot copiedFor;

    /** The number of writes to the table that the store has not answered. */
    int writes;

    int failedReads;

    HintSegment(long id, Coordinator.RingSnapshot copiedFor) {
        this.id = id;
        this.copiedFor = copiedFor;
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
    Optional<PeerTable.Id> first(NodeId replica, long from) {
        return Optional.ofNullable(hints.ceilingKey(new PeerTable.Id(replica, from)))
                .filter(hint -> hint.peer().equals(replica));
    }
}
