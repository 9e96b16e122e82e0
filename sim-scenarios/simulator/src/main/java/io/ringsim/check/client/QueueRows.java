package io.ringsim.check.client;

import io.ringsim.verdict.RequestRef;
import io.ringsim.verdict.Violation;
import io.ringsim.verdict.ViolationKind;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The model of a queue partition, kept by its only client. Rows are numbered from 1, and each is inserted once and
 * deleted once.
 */
final class QueueRows {
    private final NavigableSet<Long> present = new TreeSet<>();
    private final NavigableSet<Long> taken = new TreeSet<>();
    /** The last insertion or deletion of each row. */
    private final Map<Long, RequestRef> writes = new TreeMap<>();

    private long last;

    /** Returns the number of the next row to insert. Until {@link #wasPut}, a read may or may not return the row. */
    long put(RequestRef write) {
        writes.put(++last, write);
        return last;
    }

    void wasPut(long row) {
        present.add(row);
    }

    /**
     * Returns the oldest acknowledged row, which is about to be deleted. Until {@link #wasTaken}, a read may or may not
     * return the row.
     */
    long take(RequestRef write) {
        long row = present.first();
        present.remove(row);
        writes.put(row, write);
        return row;
    }

    void wasTaken(long row) {
        taken.add(row);
    }

    /** Returns the number of rows that are guaranteed to exist. */
    int size() {
        return present.size();
    }

    /** Continues from the rows that the replicas hold, and returns the violation if they lack a write. */
    Optional<Violation> resume(List<Long> rows) {
        var violation = read(rows);
        present.retainAll(rows);
        rows.forEach(taken::remove);
        return violation;
    }

    /** Checks the rows from all pages of a read, and returns the violation, if any. */
    Optional<Violation> read(List<Long> rows) {
        var seen = new TreeSet<Long>();
        for (long row : rows) {
            if (row < 1 || row > last || !seen.add(row)) {
                return violation(
                        ViolationKind.UNWRITTEN_VALUE_READ,
                        rows,
                        row,
                        "row " + row + " was returned more often than it was inserted");
            } else if (taken.contains(row)) {
                return violation(
                        ViolationKind.DELETED_VALUE_RETURNED,
                        rows,
                        row,
                        "the deletion of row " + row + " had been acknowledged");
            }
        }
        return present.stream()
                .filter(row -> !seen.contains(row))
                .findFirst()
                .flatMap(row -> violation(
                        ViolationKind.STALE_READ, rows, row, "the write of row " + row + " had been acknowledged"));
    }

    private Optional<Violation> violation(ViolationKind kind, List<Long> rows, long row, String reason) {
        return Optional.of(Violation.of(kind, "found rows " + rows + ", but " + reason)
                .withRequests(Stream.ofNullable(writes.get(row)).toList()));
    }
}
