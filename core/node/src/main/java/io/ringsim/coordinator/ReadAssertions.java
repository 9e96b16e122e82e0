package io.ringsim.coordinator;

import io.ringsim.data.Deletion;
import io.ringsim.data.Mutation;
import io.ringsim.data.Partition;
import io.ringsim.data.RangeTombstone;
import io.ringsim.data.Row;
import io.ringsim.data.TableMetadata;
import io.ringsim.probe.Assertion;
import io.ringsim.ring.NodeId;
import java.util.List;

/**
 * Assertions that a read has reconciled the responses of its replicas. They compare partitions row by row, so that they
 * are independent of the merge iterators that the read uses.
 */
final class ReadAssertions {
    private ReadAssertions() {}

    /**
     * Compares the merged partition with the response of one replica.
     *
     * @param repairs the replica's repairs so far; only the last one can be for this partition
     */
    static void requireReconciled(
            Partition merged, NodeId replica, Partition response, List<Mutation> repairs, TableMetadata table) {
        var key = merged.key();
        Assertion.RESULT_INCLUDES_RESPONSES.require(
                includes(merged, response, table), "%s of %s lacks data of %s", key, table.id(), replica);
        var lastRepair = repairs.isEmpty()
                ? Partition.empty(key)
                : repairs.get(repairs.size() - 1).updates().get(0).partition();
        var repaired = lastRepair.key().equals(key) ? response.merge(lastRepair, table) : response;
        Assertion.READ_REPAIR_IS_COMPLETE.require(
                includes(repaired, merged, table), "%s of %s stays stale on %s", key, table.id(), replica);
    }

    /** Returns whether {@code newer} contains or shadows all data and tombstones of {@code older}. */
    private static boolean includes(Partition newer, Partition older, TableMetadata table) {
        if (newer.equals(older)) {
            return true;
        }
        boolean coversDeletions =
                !older.deletion().supersedes(newer.deletion()) && newestDeletion(older) <= newestDeletion(newer);
        boolean includesAll = coversDeletions && includes(newer.staticRow(), older.staticRow(), newer.deletion());
        for (var row : older.rows()) {
            var newerRow = newer.row(row.clustering(), table.comparator()).orElse(Row.empty(row.clustering()));
            includesAll &= includes(newerRow, row, newer.coveringDeletion(row.clustering(), table.comparator()));
        }
        return includesAll;
    }

    /**
     * Returns whether {@code newer} contains or shadows all data of {@code older}, that is, whether merging them
     * changes nothing. Both sides are finally merged with {@code newer}, which drops the cells that the row's
     * tombstones shadow.
     */
    private static boolean includes(Row newer, Row older, Deletion covering) {
        return newer.merge(older)
                .merge(newer)
                .dropShadowedBy(covering)
                .equals(newer.merge(newer).dropShadowedBy(covering));
    }

    private static long newestDeletion(Partition partition) {
        return partition.rangeTombstones().stream()
                .map(RangeTombstone::deletion)
                .reduce(partition.deletion(), Deletion::max)
                .markedForDeleteAt();
    }
}
