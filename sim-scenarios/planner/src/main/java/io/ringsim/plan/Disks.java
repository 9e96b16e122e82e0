package io.ringsim.plan;

import io.ringsim.data.Amounts;
import io.ringsim.ring.NodeId;
import io.ringsim.storage.StreamableFile;
import io.ringsim.storage.sized.Compaction;
import io.ringsim.storage.sized.StorageSettings;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Function;

/** The checks of disk space, on the state after an operation. A disk of unknown capacity passes all of them. */
record Disks(Function<NodeId, StorageSettings> storage, ClusterState after) {
    /** Size-tiered compaction may rewrite a whole table at once. Other strategies are given this share of a table. */
    private static final double INCREMENTAL_HEADROOM = 0.2;

    Optional<Plan.DiskUse> fullest() {
        return after.topology().ring().nodes().stream()
                .map(node -> new Plan.DiskUse(
                        node, after.load(node), Optional.of(capacity(node)).filter(bytes -> bytes < Long.MAX_VALUE)))
                .max(Plan.DiskUse.BY_FULLNESS);
    }

    /** Returns why a receiver cannot store its files, if that is the case for any. */
    Optional<String> overflow(SortedMap<NodeId, List<StreamableFile>> received, List<Plan.PeerPlan> competing) {
        for (var files : received.entrySet()) {
            NodeId node = files.getKey();
            long others = competing.stream()
                    .filter(peer -> peer.to().equals(node))
                    .mapToLong(Plan.PeerPlan::bytes)
                    .sum();
            long sent =
                    files.getValue().stream().mapToLong(StreamableFile::bytes).sum();
            long stored =
                    files.getValue().stream().mapToLong(StreamableFile::stored).sum();
            long held = after.load(node) - stored;
            long free = Math.max(0, capacity(node) - held);
            boolean isRefused = storage.apply(node).refusesStream(sent + others, free);
            if (stored > 0 && (isRefused || stored + others > free)) {
                return Optional.of(
                        node + " holds " + Amounts.bytes(held) + " and would receive " + Amounts.bytes(stored + others)
                                + " on a disk of " + Amounts.bytes(capacity(node)) + ": "
                                + (isRefused
                                        ? "it rejects the session with \"Not enough disk space for stream\""
                                        : "the disk will fill up")
                                + ". Free some space, or add nodes first");
            }
        }
        return Optional.empty();
    }

    Optional<String> headroomWarning(NodeId node) {
        long free = capacity(node) - after.load(node);
        long needed = after.tables().stream()
                .mapToLong(
                        table -> Math.round(after.store(node).table(table.id()).bytes()
                                * (table.compaction() == Compaction.SIZE_TIERED ? 1 : INCREMENTAL_HEADROOM)))
                .max()
                .orElse(0);
        return needed > free
                ? Optional.of(node + " is left with " + Amounts.bytes(free) + " free, but compaction may need "
                        + Amounts.bytes(needed))
                : Optional.empty();
    }

    private long capacity(NodeId node) {
        return storage.apply(node).capacityOf(node);
    }
}
