package io.ringsim.coordinator;

import io.ringsim.data.Bytes;
import io.ringsim.data.Cell;
import io.ringsim.data.Deletion;
import io.ringsim.data.Liveness;
import io.ringsim.data.Mutation;
import io.ringsim.data.Partition;
import io.ringsim.data.RangeTombstone;
import io.ringsim.data.Row;
import io.ringsim.data.TableMetadata;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Computes the data that one replica is missing, compared with the merged responses of a read. */
final class ReadRepairDiff {
    /** The size above which a repair is split. A replica rejects a mutation that exceeds half a commit log segment. */
    private static final int MAX_REPAIR_BYTES = 256 << 10;

    private ReadRepairDiff() {}

    /** Splits the repair of one partition into mutations that are small, or have a single row. */
    static Stream<Mutation> split(Mutation repair) {
        var update = repair.updates().get(0);
        var whole = update.partition();
        var ranges = whole.rangeTombstones();
        if (whole.rowCount() + ranges.size() <= 1 || WireSizes.of(whole) <= MAX_REPAIR_BYTES) {
            return Stream.of(repair);
        }
        var rows = whole.rows();
        int rowSplit = rows.size() / 2;
        int rangeSplit = (ranges.size() + 1) / 2;
        var first = Partition.of(
                whole.key(),
                whole.deletion(),
                whole.staticRow(),
                rows.subList(0, rowSplit),
                ranges.subList(0, rangeSplit));
        var second = Partition.of(
                whole.key(),
                Deletion.LIVE,
                Row.empty(Bytes.EMPTY),
                rows.subList(rowSplit, rows.size()),
                ranges.subList(rangeSplit, ranges.size()));
        return Stream.of(first, second).flatMap(half -> split(Mutation.of(update.table(), half)));
    }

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
