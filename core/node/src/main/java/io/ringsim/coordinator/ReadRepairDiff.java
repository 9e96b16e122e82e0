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
     * @param replica the replica's response
     */
    static Partition of(Partition merged, Partition replica, TableMetadata table) {
        var rows = new ArrayList<Row>();
        for (int i = 0; i < merged.rowCount(); i++) {
            var row = merged.row(i);
            var replicaRow = replica.row(row.clustering(), table.comparator());
            var missing = replicaRow.isPresent() ? missingRow(row, replicaRow.get()) : row;
            if (!missing.isEmpty()) {
                rows.add(missing);
            }
        }
        var ranges = merged.rangeTombstones().equals(replica.rangeTombstones())
                ? List.<RangeTombstone>of()
                : merged.rangeTombstones();
        return Partition.of(
                merged.key(),
                missingDeletion(merged.deletion(), replica.deletion()),
                missingRow(merged.staticRow(), replica.staticRow()),
                rows,
                ranges);
    }

    private static Deletion missingDeletion(Deletion merged, Deletion replica) {
        return merged.equals(replica) ? Deletion.LIVE : merged;
    }

    /** Returns the part of a merged row that the replica lacks. The cells of both rows are sorted by name. */
    private static Row missingRow(Row merged, Row replica) {
        var cells = new ArrayList<Cell>();
        int replicaNext = 0;
        for (var cell : merged.cells()) {
            while (replicaNext < replica.size() && replica.cell(replicaNext).compareNames(cell) < 0) {
                replicaNext++;
            }
            if (replicaNext == replica.size() || !replica.cell(replicaNext).equals(cell)) {
                cells.add(cell);
            }
        }
        return Row.of(
                merged.clustering(),
                merged.liveness().equals(replica.liveness()) ? Liveness.NONE : merged.liveness(),
                missingDeletion(merged.deletion(), replica.deletion()),
                cells);
    }
}
