package io.ringsim.coordinator;

import io.ringsim.data.Cell;
import io.ringsim.data.Deletion;
import io.ringsim.data.Liveness;
import io.ringsim.data.Partition;
import io.ringsim.data.RangeTombstone;
import io.ringsim.data.Row;
import io.ringsim.data.TableMetadata;
import java.util.ArrayList;
import java.util.List;

/** Computes the data that one replica is missing, compared with the merged responses of a read. */
final class ReadRepairDiff {
    private ReadRepairDiff() {}

    /**
     * Returns the data that must be written to a replica to bring it up to date.
     *
     * @param merged the merged responses, without data that is shadowed by a tombstone
     * @param theirs the replica's response
     */
    static Partition of(Partition merged, Partition theirs, TableMetadata table) {
        var rows = new ArrayList<Row>();
        for (int i = 0; i < merged.rowCount(); i++) {
            var row = merged.row(i);
            var same = theirs.row(row.clustering(), table.comparator());
            var missing = same.isPresent() ? of(row, same.get()) : row;
            if (!missing.isEmpty()) {
                rows.add(missing);
            }
        }
        var ranges = merged.rangeTombstones().equals(theirs.rangeTombstones())
                ? List.<RangeTombstone>of()
                : merged.rangeTombstones();
        return Partition.of(
                merged.key(),
                of(merged.deletion(), theirs.deletion()),
                of(merged.staticRow(), theirs.staticRow()),
                rows,
                ranges);
    }

    private static Deletion of(Deletion merged, Deletion theirs) {
        return merged.equals(theirs) ? Deletion.LIVE : merged;
    }

    private static Row of(Row merged, Row theirs) {
        var cells = new ArrayList<Cell>();
        int theirNext = 0;
        for (var cell : merged.cells()) {
            while (theirNext < theirs.size() && theirs.cell(theirNext).compareNames(cell) < 0) {
                theirNext++;
            }
            if (theirNext == theirs.size() || !theirs.cell(theirNext).equals(cell)) {
                cells.add(cell);
            }
        }
        return Row.of(
                merged.clustering(),
                merged.liveness().equals(theirs.liveness()) ? Liveness.NONE : merged.liveness(),
                of(merged.deletion(), theirs.deletion()),
                cells);
    }
}
