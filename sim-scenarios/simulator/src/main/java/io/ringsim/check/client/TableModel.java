package io.ringsim.check.client;

import io.ringsim.data.Amounts;
import io.ringsim.data.Key;
import io.ringsim.data.Partition;
import io.ringsim.verdict.DataLocation;
import io.ringsim.verdict.RequestRef;
import io.ringsim.verdict.Violation;
import io.ringsim.verdict.ViolationKind;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The model of a CQL table with one client, which checks the result of a query cell by cell.
 *
 * <p>Every write has its own timestamp, so a cell holds the value of its newest acknowledged write, or of a newer write
 * with an unknown outcome. A deletion of any extent writes {@link #NULL} to each cell that it covers. An expired write
 * reads as null, and still shadows the older ones.
 */
final class TableModel {

    /** The value that stands for a CQL null. The values that are written are positive. */
    static final int NULL = 0;

    /** The id of the static row. A result shows that row only for a partition that has no other row. */
    static final int STATIC_ROW = 0;

    /** The cells of a row. A query selects those after the marker, in this order. */
    enum Column {
        /** The liveness of the primary key, which only INSERT sets. */
        MARKER("the row marker"),
        COLOR("color"),
        FIRST_TAG("tags[1]"),
        SECOND_TAG("tags[2]"),
        OWNER("owner");

        static final List<Column> REGULAR = List.of(MARKER, COLOR, FIRST_TAG, SECOND_TAG);
        static final List<Column> SELECTED = List.of(COLOR, FIRST_TAG, SECOND_TAG, OWNER);

        private final String cql;

        Column(String cql) {
            this.cql = cql;
        }

        @Override
        public String toString() {
            return cql;
        }
    }

    /** The address of a cell. {@code owner} is static, so all rows of a partition share its cell. */
    record Cell(Key key, int id, Column column) {
        Cell {
            id = column == Column.OWNER ? STATIC_ROW : id;
        }
    }

    /**
     * An INSERT, UPDATE or DELETE.
     *
     * @param ttl the time to live; zero if the values never expire
     */
    record Write(String cql, Key key, long timestamp, Map<Cell, Integer> values, Duration ttl, RequestRef request) {
        Duration sent() {
            return request.sent();
        }
    }

    /** The restriction {@code column = value}. */
    record Filter(Column column, int value) {}

    /**
     * A SELECT.
     *
     * @param keys the partitions, in the order of the result
     * @param ids the selected rows of each partition, in the order of the result
     */
    record Query(List<Key> keys, List<Integer> ids, Optional<Filter> filter, int perPartition, int limit) {}

    /** A row of a result, with the values of {@link Column#SELECTED}. */
    record ResultRow(Key key, int id, List<Integer> values) {
        int get(Column column) {
            return values.get(Column.SELECTED.indexOf(column));
        }

        @Override
        public String toString() {
            return DataLocation.nameOf(key) + "/" + (id == STATIC_ROW ? "static" : id);
        }
    }

    /** A contradiction in one partition. */
    record Problem(Key key, Contradiction contradiction) {}

    /** A TTL counts in whole seconds, so a value can expire this much earlier. */
    private static final Duration TTL_RESOLUTION = Duration.ofSeconds(1);

    private final Map<Cell, NavigableMap<Long, Write>> writes = new HashMap<>();

    /** The time of each acknowledgement, by the timestamp of the write. */
    private final Map<Long, Duration> acknowledgedAt = new HashMap<>();

    private final Predicate<Duration> wereClocksRightSince;

    /** Creates an empty model. The expiry of a write is unknown if any clock has been wrong since it was sent. */
    TableModel(Predicate<Duration> wereClocksRightSince) {
        this.wereClocksRightSince = wereClocksRightSince;
    }

    void recordSent(Write write) {
        write.values().keySet().forEach(cell -> writesTo(cell).put(write.timestamp(), write));
    }

    void recordAcknowledged(Write write, Duration now) {
        acknowledgedAt.put(write.timestamp(), now);
    }

    /** Records that a write has certainly had no effect. */
    void recordRejected(Write write) {
        write.values().keySet().forEach(cell -> writesTo(cell).remove(write.timestamp()));
    }

    private NavigableMap<Long, Write> writesTo(Cell cell) {
        return writes.computeIfAbsent(cell, any -> new TreeMap<>(Comparator.reverseOrder()));
    }

    /**
     * Resynchronizes the model after a possible data loss: each write that the replicas lack becomes unacknowledged.
     */
    void resume(Partition agreedCopy) {
        var timestamps = StoredValues.of(agreedCopy).timestamps();
        writes.values().stream()
                .flatMap(cellWrites -> cellWrites.values().stream())
                .filter(write -> write.key().equals(agreedCopy.key()) && !timestamps.contains(write.timestamp()))
                .forEach(lost -> acknowledgedAt.remove(lost.timestamp()));
    }

    /** Returns the first contradiction in all pages of a query that ran between the given times. */
    Optional<Problem> check(Query query, List<ResultRow> rows, Duration began, Duration ended) {
        var read = new Read(query, began, ended);
        var unchecked = new ArrayDeque<>(rows);
        for (var key : query.keys()) {
            int returnedRowCount = 0;
            for (int id : query.ids()) {
                boolean hasReachedLimit =
                        returnedRowCount == query.perPartition() || rows.size() - unchecked.size() == query.limit();
                boolean isHiddenStaticRow = id == STATIC_ROW && returnedRowCount > 0;
                if (hasReachedLimit || isHiddenStaticRow) {
                    break;
                }
                var next = unchecked.peek();
                boolean isReturned = next != null && next.key().equals(key) && next.id() == id;
                var violation = isReturned ? read.checkRow(unchecked.remove()) : read.checkAbsent(key, id);
                if (violation.isPresent()) {
                    return violation;
                }
                returnedRowCount += isReturned ? 1 : 0;
            }
        }
        return unchecked.stream()
                .findFirst()
                .map(row -> unwrittenValue(
                        row,
                        "row " + row + " is repeated, out of order, or outside the query's restrictions and limits"));
    }

    /** The state of the table as one query may see it. */
    private final class Read {
        private final Query query;
        private final Duration began;
        private final Duration ended;

        Read(Query query, Duration began, Duration ended) {
            this.query = query;
            this.began = began;
            this.ended = ended;
        }

        Optional<Problem> checkRow(ResultRow row) {
            for (var column : row.id() == STATIC_ROW ? List.of(Column.OWNER) : Column.SELECTED) {
                var cell = new Cell(row.key(), row.id(), column);
                int value = row.get(column);
                if (!possibleValues(cell).contains(value)) {
                    var kind = isCertain(cell, NULL) ? ViolationKind.DELETED_VALUE_RETURNED : ViolationKind.STALE_READ;
                    return violation(
                            kind, "row " + row + " has " + column + " = " + formatValue(value), cell, List.of(cell));
                }
            }
            if (query.filter()
                    .filter(filter -> row.get(filter.column()) != filter.value())
                    .isPresent()) {
                return Optional.of(unwrittenValue(row, "row " + row + " does not match"));
            }
            var cells = cells(row.key(), row.id());
            return cells.stream().allMatch(cell -> isCertain(cell, NULL))
                    ? violation(ViolationKind.DELETED_VALUE_RETURNED, "row " + row + " exists", cells.get(0), cells)
                    : Optional.empty();
        }

        /**
         * Checks a row that the query did not return, which is wrong if the row must exist and must match the filter.
         */
        Optional<Problem> checkAbsent(Key key, int id) {
            var liveCell = cells(key, id).stream()
                    .filter(cell -> !possibleValues(cell).contains(NULL))
                    .findFirst();
            var proof = liveCell.flatMap(any -> query.filter().isEmpty() ? liveCell : matchingCell(key, id));
            return proof.flatMap(cell -> violation(
                    ViolationKind.STALE_READ,
                    "row " + new ResultRow(key, id, List.of()) + " is missing",
                    cell,
                    cellsWithStatic(key, id)));
        }

        /** Returns the filtered cell of a row if it is certain to match. */
        private Optional<Cell> matchingCell(Key key, int id) {
            var filter = query.filter().orElseThrow();
            return Optional.of(new Cell(key, id, filter.column())).filter(cell -> isCertain(cell, filter.value()));
        }

        /** Returns the cells of which one must be live for the row to exist. */
        private List<Cell> cells(Key key, int id) {
            var columns = id == STATIC_ROW ? List.of(Column.OWNER) : Column.REGULAR;
            return columns.stream().map(column -> new Cell(key, id, column)).toList();
        }

        private boolean isCertain(Cell cell, int value) {
            return possibleValues(cell).stream().allMatch(number -> number == value);
        }

        /**
         * Returns the values that the query may see in a cell: those of the newest acknowledged write and of all newer writes. A
         * write contributes null if it may have expired during the query, and its value unless it had certainly expired before.
         */
        private SortedSet<Integer> possibleValues(Cell cell) {
            var values = new TreeSet<Integer>();
            for (var write : writesTo(cell).values()) {
                var acknowledgementTime = acknowledgedAt.get(write.timestamp());
                boolean expires = !write.ttl().isZero();
                boolean isExpiryKnown = expires && wereClocksRightSince.test(write.sent());
                var earliestExpiry = write.sent().plus(write.ttl()).minus(TTL_RESOLUTION);
                boolean mayHaveExpired = expires && (!isExpiryKnown || ended.compareTo(earliestExpiry) > 0);
                boolean hadExpired = isExpiryKnown
                        && acknowledgementTime != null
                        && began.compareTo(acknowledgementTime.plus(write.ttl())) >= 0;
                if (mayHaveExpired) {
                    values.add(NULL);
                }
                if (!hadExpired) {
                    values.add(write.values().get(cell));
                }
                if (acknowledgementTime != null) {
                    return values;
                }
            }
            values.add(NULL);
            return values;
        }

        /**
         * Describes a cell whose value contradicts the model.
         *
         * @param suspects the cells whose last acknowledged write the query may have missed
         */
        private Optional<Problem> violation(ViolationKind kind, String actual, Cell cell, List<Cell> suspects) {
            var expected =
                    possibleValues(cell).stream().map(TableModel::formatValue).collect(Collectors.joining(" or "));
            var cause = writesTo(cell).values().stream()
                    .filter(write -> acknowledgedAt.containsKey(write.timestamp()))
                    .findFirst()
                    .map(write -> write.cql() + ", sent at " + Amounts.timestamp(write.sent()) + ", was acknowledged")
                    .orElse("no write to it was acknowledged");
            var violation =
                    Violation.of(kind, actual + ", but " + cell.column() + " must be " + expected + " (" + cause + ")");
            var missed = suspects.stream()
                    .flatMap(suspect -> lastAcknowledged(suspect).stream())
                    .toList();
            return Optional.of(new Problem(cell.key(), new Contradiction(violation, missed)));
        }

        /**
         * Returns the newest acknowledged write to a cell. The write also counts as present in a copy that has a newer
         * write to the same cell.
         */
        private Optional<Contradiction.Missed> lastAcknowledged(Cell cell) {
            var timestamps = new ArrayList<Long>();
            for (var write : writesTo(cell).values()) {
                timestamps.add(write.timestamp());
                timestamps.add(write.timestamp() - 1); // of the deletion that overwrites a map
                var acknowledgementTime = acknowledgedAt.get(write.timestamp());
                if (acknowledgementTime != null) {
                    return Optional.of(new Contradiction.Missed(
                            write.request(),
                            acknowledgementTime,
                            copy -> !Collections.disjoint(StoredValues.of(copy).timestamps(), timestamps)));
                }
            }
            return Optional.empty();
        }

        /** Returns the cells on which it depends whether a query returns a row. */
        private List<Cell> cellsWithStatic(Key key, int id) {
            return Stream.concat(cells(key, id).stream(), cells(key, STATIC_ROW).stream())
                    .toList();
        }
    }

    private static Problem unwrittenValue(ResultRow row, String message) {
        return new Problem(row.key(), Contradiction.of(Violation.of(ViolationKind.UNWRITTEN_VALUE_READ, message)));
    }

    private static String formatValue(int value) {
        return value == NULL ? "null" : Integer.toString(value);
    }
}
