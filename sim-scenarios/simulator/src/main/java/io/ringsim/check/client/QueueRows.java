package io.ringsim.check.client;

import io.ringsim.verdict.RequestRef;
import io.ringsim.verdict.Violation;
import io.ringsim.verdict.ViolationKind;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The model of a queue partition, kept by its only client. Rows are numbered from 1, and each is inserted once and
 * deleted once.
 */
final class QueueRows {
    /**
     * An acknowledged insertion or deletion.
     *
     * @param timestamp the write timestamp, which no other write has
     */
    record Write(RequestRef request, Duration acknowledged, long timestamp) {}

    private final NavigableSet<Long> presentRows = new TreeSet<>();
    private final NavigableSet<Long> deletedRows = new TreeSet<>();

    /** The last acknowledged insertion or deletion of each row. */
    private final Map<Long, Write> writes = new TreeMap<>();

    private long lastRow;

    /** Returns the number of the next row to insert. Until {@link #completeInsert}, a read may or may not return the row. */
    long beginInsert() {
        return ++lastRow;
    }

    void completeInsert(long row, Write write) {
        writes.put(row, write);
        presentRows.add(row);
    }

    /**
     * Returns the oldest acknowledged row, which is about to be deleted. Until {@link #completeDelete}, a read may or may not
     * return the row.
     */
    long beginDelete() {
        long row = presentRows.first();
        presentRows.remove(row);
        return row;
    }

    void completeDelete(long row, Write write) {
        writes.put(row, write);
        deletedRows.add(row);
    }

    /** Returns the number of rows that are guaranteed to exist. */
    int size() {
        return presentRows.size();
    }

    /**
     * Resynchronizes the model with the rows that the replicas hold after a possible data loss. Returns a contradiction
     * if the replicas lack an acknowledged insertion or deletion.
     */
    Optional<Contradiction> resume(List<Long> rows) {
        var violation = checkRead(rows);
        presentRows.retainAll(rows);
        rows.forEach(deletedRows::remove);
        return violation;
    }

    /** Checks the rows from all pages of a read, and returns the violation, if any. */
    Optional<Contradiction> checkRead(List<Long> rows) {
        var returnedRows = new TreeSet<Long>();
        for (long row : rows) {
            if (row < 1 || row > lastRow || !returnedRows.add(row)) {
                return violation(
                        ViolationKind.UNWRITTEN_VALUE_READ,
                        rows,
                        row,
                        "row " + row + " was returned more often than it was inserted");
            } else if (deletedRows.contains(row)) {
                return violation(
                        ViolationKind.DELETED_VALUE_RETURNED,
                        rows,
                        row,
                        "the deletion of row " + row + " had been acknowledged");
            }
        }
        return presentRows.stream()
                .filter(row -> !returnedRows.contains(row))
                .findFirst()
                .flatMap(row -> violation(
                        ViolationKind.STALE_READ, rows, row, "the write of row " + row + " had been acknowledged"));
    }

    private Optional<Contradiction> violation(ViolationKind kind, List<Long> rows, long row, String reason) {
        var violation = Violation.of(kind, "found rows " + rows + ", but " + reason);
        var write = writes.get(row);
        if (write == null || kind == ViolationKind.UNWRITTEN_VALUE_READ) {
            return Optional.of(Contradiction.of(violation));
        }
        var missed = new Contradiction.Missed(
                write.request(),
                write.acknowledged(),
                copy -> StoredValues.of(copy).timestamps().contains(write.timestamp()));
        return Optional.of(new Contradiction(violation.withRequests(List.of(write.request())), List.of(missed)));
    }
}
