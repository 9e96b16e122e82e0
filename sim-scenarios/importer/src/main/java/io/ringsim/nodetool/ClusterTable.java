package io.ringsim.nodetool;

import io.ringsim.data.TableId;
import io.ringsim.ring.NodeId;
import io.ringsim.storage.sized.InitialFiles;
import java.time.Duration;
import java.util.List;
import java.util.SortedMap;

/**
 * A table of a real cluster.
 *
 * @param bytes the estimated size on each member
 * @param files the known files of each member
 */
public record ClusterTable(
        TableId id,
        SortedMap<NodeId, Long> bytes,
        TableStats stats,
        Options options,
        SortedMap<NodeId, InitialFiles> files) {
    /** The size from which a partition is assumed to have many rows. */
    private static final long WIDE_PARTITION = 4 << 10;

    /**
     * The options in a table's schema. An empty string or 0 means that an option is not set.
     *
     * @param compaction the simple class name of the compaction strategy
     * @param lifetime the default TTL plus {@code gc_grace_seconds}
     * @param sstableBytes {@code sstable_size_in_mb} of LCS
     * @param hasOneRowPerPartition whether the table is known to have no clustering column
     * @param ignored the compaction options that change the size of SSTables or compactions, and that a plan does not model
     */
    public record Options(
            String compaction,
            Duration lifetime,
            long sstableBytes,
            long minSSTableBytes,
            boolean hasOneRowPerPartition,
            List<String> ignored) {}

    public String compaction() {
        return options.compaction;
    }

    /** Returns whether the partitions may have many rows, whose number no input shows. */
    public boolean hasWidePartitions() {
        return !options.hasOneRowPerPartition && stats.partitionBytes() > WIDE_PARTITION;
    }

    /** Returns the bytes of the table and its snapshots on a node. */
    public long spaceOn(NodeId node) {
        return bytes.getOrDefault(node, 0L)
                + (files.containsKey(node) ? files.get(node).snapshotSpace() : 0);
    }
}
