package io.ringsim.history;

import io.ringsim.coordinator.PartitionId;
import io.ringsim.coordinator.StoredHint;
import io.ringsim.data.Key;
import io.ringsim.data.Partition;
import io.ringsim.hardware.NodeData;
import io.ringsim.hardware.RowsNodeDisk;
import io.ringsim.process.NodeInspector;
import io.ringsim.process.RingInspector;
import io.ringsim.process.Shutdown;
import io.ringsim.ring.NodeId;
import io.ringsim.spi.Recovery;
import io.ringsim.storage.Coverage;
import io.ringsim.storage.engine.SyncMode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Records the data that each stop of a process and each lost disk has destroyed. Stops are recorded only once a client
 * has begun to write, which {@link #track} signals. Not thread-safe.
 */
public final class LossHistory {
    private final RingInspector ring;
    private final RingHistory rings;
    private final List<Loss> losses = new ArrayList<>();

    /** The partitions that clients write. */
    private final SortedSet<PartitionId> partitions = new TreeSet<>();

    /** The last time at which each node lost a disk with batchlog entries. */
    private final Map<NodeId, Duration> batchlogLossTimes = new TreeMap<>();

    LossHistory(RingInspector ring, RingHistory rings) {
        this.ring = ring;
        this.rings = rings;
    }

    /** Includes a partition in all later losses. Its table is identified by name. */
    public void track(PartitionId partition) {
        partitions.add(partition);
    }

    /** Returns an unmodifiable view of the losses, oldest first. */
    public List<Loss> all() {
        return Collections.unmodifiableList(losses);
    }

    /** Returns the losses of one kind that a node has had at or after a time, oldest first. */
    public List<Loss> lossesSince(NodeId node, Loss.Kind kind, Duration since) {
        return losses.stream()
                .filter(loss -> loss.node().equals(node) && loss.kind() == kind)
                .filter(loss -> loss.at().compareTo(since) >= 0)
                .toList();
    }

    /** Returns the first event at or after a time that took a node's whole copy of a partition. */
    public Optional<Loss> findEmptying(NodeId node, PartitionId partition, Duration since) {
        return losses.stream()
                .filter(loss ->
                        loss.node().equals(node) && loss.at().compareTo(since) >= 0 && loss.hasEmptied(partition))
                .findFirst();
    }

    /** Returns the last time at which a node lost a disk with batchlog entries. */
    public Optional<Duration> lastBatchlogLoss(NodeId node) {
        return Optional.ofNullable(batchlogLossTimes.get(node));
    }

    /** Returns the hints that are in a node's hints table now. */
    public List<StoredHint> hintsOn(NodeId node) {
        return ring.node(node).disk() instanceof RowsNodeDisk disk
                ? disk.readContents(List.of()).hints()
                : List.of();
    }

    /** Reads a disk whose process is about to end, and returns the action that records the loss after the end. */
    Runnable beforeStop(NodeInspector node, Shutdown shutdown) {
        if (partitions.isEmpty() || !(node.disk() instanceof RowsNodeDisk disk)) {
            return () -> {};
        }
        var blockedSince = blockedSince(disk);
        // Only a power loss under periodic commit log sync can destroy acknowledged writes.
        if (shutdown == Shutdown.POWER_LOSS && ring.settings().engine().sync() instanceof SyncMode.Periodic periodic) {
            var before = disk.readContents(partitions);
            // A periodic fsync is late by at most half a period.
            var syncTime = periodic.period().plus(periodic.period().dividedBy(2));
            var unsyncedSince = ring.now().minus(disk.faultHistory().oldestUnsyncedAge(syncTime));
            return () -> recordLoss(
                    node, Loss.Kind.POWER_LOSS, blockedSince, unsyncedSince, before, disk.readContents(partitions));
        }
        // Any other stop can destroy only hints, so no partitions are read.
        var before = disk.readContents(/* partitions= */ List.of());
        // Even a kill loses a hint that is in the memtable, and still waits for its write to the commit log.
        boolean mayLoseHints = shutdown != Shutdown.ORDERLY && !before.hints().isEmpty();
        return () -> recordLoss(
                node,
                Loss.Kind.STOP,
                blockedSince,
                ring.now(),
                before,
                mayLoseHints ? disk.readContents(List.of()) : before);
    }

    /**
     * Returns the start of the recent disk faults and pauses that may still delay a node's writes, or the current time
     * if there were none.
     */
    private Duration blockedSince(RowsNodeDisk disk) {
        // A hint that the disk has rejected is written again one period later, so faults that are less than a period
        // apart count as one. The age includes one period before the first fault, which is subtracted again.
        var retryPeriod = ring.settings().requests().hints().period();
        return ring.now()
                .minus(disk.faultHistory().oldestUnsyncedAge(retryPeriod).minus(retryPeriod));
    }

    /** Records the loss of a node's disk, before that disk is replaced. */
    void beforeDiskLoss(NodeInspector node) {
        var hints = partitions.isEmpty() ? List.<StoredHint>of() : hintsOn(node.id());
        var now = ring.now();
        boolean losesBatchlog = !partitions.isEmpty() && node.disk() instanceof RowsNodeDisk disk && disk.hasBatches();
        if (losesBatchlog) {
            batchlogLossTimes.put(node.id(), now);
        }
        losses.add(new Loss(
                node.id(),
                Loss.Kind.DISK_LOSS,
                now,
                /* blockedSince= */ now,
                /* unsyncedSince= */ now,
                /* copies= */ new TreeMap<>(),
                /* lostPaxosState= */ new TreeSet<>(),
                /* lostHints= */ hints,
                /* keptHints= */ List.of()));
    }

    /** Records that a node has lost its copies of the initial and the written partitions in incomplete ranges, which it has not served since. */
    void beforeFill(NodeId node, Recovery.BeginFill fill) {
        var copies = new TreeMap<PartitionId, Loss.Copy>();
        var table = fill.table().withoutIncarnation();
        var known = new ArrayList<>(partitions);
        ((RowsNodeDisk) ring.node(node).disk())
                .initialRows(table)
                .ifPresent(rows -> rows.keys().forEach(key -> known.add(new PartitionId(table, key))));
        var lost = Coverage.of(fill.ranges());
        for (var partition : known) {
            if (partition.table().withoutIncarnation().equals(table)
                    && lost.contains(partition.key().token())) {
                copies.put(partition, new Loss.Copy(Optional.empty(), Optional.empty(), /* isOnAllOthers= */ false));
            }
        }
        var now = ring.now();
        losses.add(new Loss(node, Loss.Kind.BIT_ROT, now, now, now, copies, new TreeSet<>(), List.of(), List.of()));
    }

    private void recordLoss(
            NodeInspector node,
            Loss.Kind kind,
            Duration blockedSince,
            Duration unsyncedSince,
            NodeData before,
            NodeData after) {
        var lostHints = new LinkedHashSet<>(before.hints());
        after.hints().forEach(lostHints::remove);
        var lostPaxosState = new TreeSet<Key>();
        for (var state : before.paxos()) {
            if (!after.paxos().contains(state)) {
                lostPaxosState.add(state.key());
            }
        }

        losses.add(new Loss(
                node.id(),
                kind,
                ring.now(),
                blockedSince,
                unsyncedSince,
                changedCopies(node, before, after),
                lostPaxosState,
                List.copyOf(lostHints),
                after.hints()));
    }

    /** Returns the node's copies of the partitions that were unreadable before the event, or that the event has changed. */
    private SortedMap<PartitionId, Loss.Copy> changedCopies(NodeInspector node, NodeData before, NodeData after) {
        var copies = new TreeMap<PartitionId, Loss.Copy>();
        for (var entry : before.partitions().entrySet()) {
            var partition = entry.getKey();
            var oldCopy = entry.getValue();
            var newCopy = after.partitions().getOrDefault(partition, Optional.empty());
            if (oldCopy.isEmpty() || !oldCopy.equals(newCopy)) {
                boolean isOnAllOthers = oldCopy.isPresent() && isOnAllOthers(node, partition, oldCopy.get());
                copies.put(partition, new Loss.Copy(oldCopy, newCopy, isOnAllOthers));
            }
        }
        return copies;
    }

    /**
     * Returns whether the other replicas of a partition form a quorum, run in other processes than the node, and each
     * have all the data of the node's copy.
     */
    private boolean isOnAllOthers(NodeInspector node, PartitionId partition, Partition localCopy) {
        var otherReplicas = new ArrayList<>(rings.replicas(partition));
        otherReplicas.remove(node.id());
        int localReplicaCount = 0;
        for (var id : otherReplicas) {
            var other = ring.node(id);
            if (node.nodesInProcess().contains(other)
                    || !((RowsNodeDisk) other.disk()).servesAllOf(partition, localCopy)) {
                return false;
            }
            localReplicaCount +=
                    other.location().datacenter().equals(node.location().datacenter()) ? 1 : 0;
        }
        // A single other replica is no quorum, of the ring or of the datacenter.
        return otherReplicas.size() > 1 && localReplicaCount != 1;
    }
}
