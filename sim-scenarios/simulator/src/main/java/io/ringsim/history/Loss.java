package io.ringsim.history;

import io.ringsim.coordinator.PartitionId;
import io.ringsim.coordinator.StoredHint;
import io.ringsim.data.Amounts;
import io.ringsim.data.Key;
import io.ringsim.data.Partition;
import io.ringsim.ring.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.function.Predicate;

/**
 * What the end of a process, or the loss of a disk, has destroyed on one node. The simulator reads the node's data
 * immediately before and after the event. Each check decides whether a loss explains missing data.
 * The collections are not copied, and must not be modified.
 *
 * @param blockedSince the start of the disk faults and pauses that may have held up the node's work until the event; the
 *     time of the event if there were none
 * @param unsyncedSince the time from which stored writes need not have been fsynced at a {@link Kind#POWER_LOSS}: 1.5
 *     periods before it, or before the faults that held up the fsync
 * @param copies the clients' partitions that a {@link Kind#POWER_LOSS} has changed, or a {@link Kind#BIT_ROT} has emptied
 * @param lostPaxosState the keys whose Paxos state a {@link Kind#POWER_LOSS} has changed
 * @param lostHints the hints that were in the hints table before the event, and not after it
 * @param keptHints the hints that were in the hints table after the event
 */
public record Loss(
        NodeId node,
        Kind kind,
        Duration at,
        Duration blockedSince,
        Duration unsyncedSince,
        SortedMap<PartitionId, Copy> copies,
        SortedSet<Key> lostPaxosState,
        List<StoredHint> lostHints,
        List<StoredHint> keptHints) {

    /** The events that can destroy data. */
    public enum Kind {
        /** The process ended, and everything that its store had acknowledged must be on the disk. */
        STOP,

        /** The machine lost power under periodic commit log sync. */
        POWER_LOSS,

        /** The disk was replaced with an empty one. */
        DISK_LOSS,
        /** A repair began to fill the ranges that a corrupt SSTable had made incomplete. */
        BIT_ROT
    }

    /**
     * A node's copy of a partition, before and after a power loss. Either is empty if the table was unreadable.
     *
     * @param isOnAllOthers whether the other replicas were a quorum, and each had everything that this copy had
     */
    public record Copy(Optional<Partition> before, Optional<Partition> after, boolean isOnAllOthers) {
        /** Returns whether the copy had a write, and no longer has it. An unreadable copy may have lost any write. */
        public boolean hasLost(Predicate<Partition> hasWrite) {
            boolean hadWrite = before.isEmpty() || hasWrite.test(before.get());
            boolean stillHasWrite = after.isPresent() && hasWrite.test(after.get());
            return hadWrite && !stillHasWrite;
        }
    }

    /** Returns whether a power loss has removed a write from the node's copy of a partition. */
    public boolean hasDestroyed(PartitionId partition, Predicate<Partition> hasWrite) {
        var copy = copies.get(partition);
        return copy != null && copy.hasLost(hasWrite);
    }

    /** Returns whether the event has taken the node's whole copy of a partition. */
    public boolean hasEmptied(PartitionId partition) {
        return kind == Kind.DISK_LOSS || (kind == Kind.BIT_ROT && copies.containsKey(partition));
    }

    /** Describes the event: {@code n2 lost power at 1m5s}. */
    @Override
    public String toString() {
        var event = switch (kind) {
            case STOP -> " stopped";
            case POWER_LOSS -> " lost power";
            case DISK_LOSS -> " lost its disk";
            case BIT_ROT -> " began to fill the ranges of a corrupt SSTable";
        };
        return node + event + " at " + Amounts.timestamp(at);
    }
}
