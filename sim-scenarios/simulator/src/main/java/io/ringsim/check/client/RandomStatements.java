package io.ringsim.check.client;

import static io.ringsim.check.client.TableModel.NULL;
import static io.ringsim.check.client.TableModel.STATIC_ROW;

import io.ringsim.check.client.TableModel.Cell;
import io.ringsim.check.client.TableModel.Column;
import io.ringsim.check.client.TableModel.Filter;
import io.ringsim.check.client.TableModel.Query;
import io.ringsim.check.client.TableModel.Write;
import io.ringsim.data.Key;
import io.ringsim.data.TableId;
import io.ringsim.data.TableOptions;
import io.ringsim.runtime.FaultChoices;
import io.ringsim.runtime.Randomness;
import io.ringsim.verdict.RequestRef;
import io.ringsim.workload.TableRequests;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Generates the writes and queries of a {@link StatementWorkload}, each both as CQL and as input for {@link
 * TableModel}.
 */
final class RandomStatements {

    private static final String COLUMNS =
            "(key text, id int, color int, tags map<int, int>, owner int static, PRIMARY KEY (key, id))";

    /** The parts of the table that can have an index. */
    static final List<String> INDEX_TARGETS = List.of("color", "ENTRIES(tags)", "owner", "id");

    /** A query and its text. */
    record Select(String cql, Query query) {}

    private static final int ROW_COUNT = 4;

    /** The number of distinct values, which is small so that an index lists several rows under each. */
    private static final int VALUE_COUNT = 3;

    private static final int TTL_SECONDS_MAX = 30;
    private static final double TTL_PROBABILITY = 0.3;

    /** The probability that a query has each optional clause. */
    private static final double CLAUSE_PROBABILITY = 0.25;

    /** The sum of the weights of all kinds of writes. */
    private static final int TOTAL_WRITE_WEIGHT = 16;

    /** The number of consecutive timestamps from which a write picks one, so that older data also arrives later. */
    private static final int TIMESTAMP_WINDOW = 4;

    /** The distance between timestamps. Overwriting a map also uses the timestamp below that of the write. */
    private static final int TIMESTAMP_STEP = 10;

    private final String table;
    private final Duration gcGrace;
    private final Duration defaultTtl;
    private final int timestampWindow;
    private final Randomness random;
    /** The unused timestamps from which the next write picks one. */
    private final List<Long> unusedTimestamps = new ArrayList<>();

    private long lastTimestamp;

    RandomStatements(TableId table, Duration gcGrace, Randomness random) {
        this.gcGrace = gcGrace;
        this.defaultTtl = Duration.ofSeconds(random.withProbability(TTL_PROBABILITY) ? ttlSeconds(random) : 0);
        // With a short gc_grace, timestamps must only increase. A write that arrived after a newer tombstone had been
        // purged would be visible, which is correct but contradicts the model.
        this.timestampWindow = gcGrace.compareTo(TableOptions.defaults().gcGrace()) < 0 ? 1 : TIMESTAMP_WINDOW;
        this.table = TableRequests.quotedName(table);
        this.random = random;
    }

    /** Returns a random TTL. Most are short, so that values also expire in a short run. */
    private static long ttlSeconds(Randomness random) {
        return Math.round(FaultChoices.logUniform(1, TTL_SECONDS_MAX, random));
    }

    /** Returns the columns of the table, and the options on which the results of queries depend. */
    String definition() {
        return COLUMNS + " WITH default_time_to_live = " + defaultTtl.toSeconds() + " AND gc_grace_seconds = "
                + gcGrace.toSeconds();
    }

    /** Returns an INSERT, UPDATE or DELETE in one partition. */
    Write nextWrite(Key key, RequestRef request) {
        var write = new WriteBuilder(key);
        // The number of cases is the weight of each kind of statement.
        String cql = switch (random.nextInt(TOTAL_WRITE_WEIGHT)) {
            case 0, 1, 2, 3, 4 -> write.insertRow();
            case 5, 6 -> write.deleteCell();
            case 7 -> write.deleteRow();
            case 8 -> write.deleteTwoRows();
            case 9 -> write.deletePartition();
            default -> write.updateCell();
        };
        return new Write(cql, key, write.timestamp, write.values, write.ttl, request);
    }

    /** The random parameters of one write. Each kind of statement records the cells that it sets, and returns its CQL. */
    private final class WriteBuilder {
        private final Key key;
        private final long timestamp = nextTimestamp();
        private final Duration ttl = nextTtl();
        private final int id = randomUpTo(ROW_COUNT);
        private final int value = randomUpTo(VALUE_COUNT);
        private final Column column = random.pick(Column.SELECTED);
        private final Map<Cell, Integer> values = new LinkedHashMap<>();

        WriteBuilder(Key key) {
            this.key = key;
        }

        String insertRow() {
            int tag = randomUpTo(VALUE_COUNT);
            values.put(new Cell(key, id, Column.MARKER), 1);
            values.put(new Cell(key, id, Column.COLOR), value);
            values.put(new Cell(key, id, Column.FIRST_TAG), tag);
            values.put(new Cell(key, id, Column.SECOND_TAG), NULL);
            return "INSERT INTO " + table + " (key, id, color, tags) VALUES (" + literal(key) + ", " + id + ", " + value
                    + ", {1: " + tag + "})" + usingTimestampAndTtl();
        }

        String updateCell() {
            values.put(new Cell(key, id, column), value);
            return "UPDATE " + table + usingTimestampAndTtl() + " SET " + column + " = " + value + whereCell();
        }

        String deleteCell() {
            values.put(new Cell(key, id, column), NULL);
            return "DELETE " + column + " FROM " + table + usingTimestamp() + whereCell();
        }

        String deleteRow() {
            putRowDeletions(values, key, id, id);
            return deleteFromPartition() + " AND id = " + id;
        }

        String deleteTwoRows() {
            putRowDeletions(values, key, id, id + 1);
            return deleteFromPartition() + " AND id >= " + id + " AND id < " + (id + 2);
        }

        String deletePartition() {
            putRowDeletions(values, key, 1, ROW_COUNT);
            values.put(new Cell(key, STATIC_ROW, Column.OWNER), NULL);
            return deleteFromPartition();
        }

        private String deleteFromPartition() {
            return "DELETE FROM " + table + usingTimestamp() + wherePartition();
        }

        private String usingTimestamp() {
            return " USING TIMESTAMP " + timestamp;
        }

        private String usingTimestampAndTtl() {
            return usingTimestamp() + (ttl.equals(defaultTtl) ? "" : " AND TTL " + ttl.toSeconds());
        }

        private String wherePartition() {
            return " WHERE key = " + literal(key);
        }

        /**
         * Returns the WHERE clause for the chosen cell. The static column belongs to the partition, so it needs no id.
         */
        private String whereCell() {
            return column == Column.OWNER ? wherePartition() : wherePartition() + " AND id = " + id;
        }
    }

    private long nextTimestamp() {
        while (unusedTimestamps.size() < timestampWindow) {
            lastTimestamp += TIMESTAMP_STEP;
            unusedTimestamps.add(lastTimestamp);
        }
        return unusedTimestamps.remove(random.nextInt(timestampWindow));
    }

    private Duration nextTtl() {
        var explicitTtl =
                random.withProbability(TTL_PROBABILITY) ? Duration.ofSeconds(ttlSeconds(random)) : Duration.ZERO;
        return random.withProbability(TTL_PROBABILITY) ? defaultTtl : explicitTtl;
    }

    private static void putRowDeletions(Map<Cell, Integer> values, Key key, int first, int last) {
        for (int id = first; id <= last; id++) {
            for (var column : Column.REGULAR) {
                values.put(new Cell(key, id, column), NULL);
            }
        }
    }

    /** Returns a query of one partition. */
    Select nextRead(Key key) {
        return select(List.of(key), List.of("key = " + literal(key)), Optional.empty(), random.nextBoolean());
    }

    /** Returns a query of all partitions, given in token order. Most are restricted by a column that may be indexed. */
    Select nextScan(List<Key> keys) {
        var candidate = new Filter(random.pick(Column.SELECTED), randomUpTo(VALUE_COUNT));
        Optional<Filter> filter =
                random.withProbability(CLAUSE_PROBABILITY) ? Optional.empty() : Optional.of(candidate);
        var relations = filter.stream().map(wanted -> wanted.column() + " = " + wanted.value());
        return select(keys, relations.toList(), filter, /* isReversed= */ false);
    }

    private Select select(List<Key> keys, List<String> relations, Optional<Filter> filter, boolean isReversed) {
        var where = new ArrayList<>(relations);
        boolean isSlice = random.withProbability(CLAUSE_PROBABILITY);
        int first = isSlice ? randomUpTo(ROW_COUNT) : 1;
        int last = isSlice ? first + random.nextInt(2) : ROW_COUNT;
        if (isSlice) {
            where.add(first == last ? "id = " + first : "id > " + (first - 1) + " AND id <= " + last);
        }
        var ids = IntStream.rangeClosed(first, last)
                .mapToObj(id -> isReversed ? first + last - id : id)
                .collect(Collectors.toCollection(ArrayList::new));
        boolean filtersRegularColumn = filter.isPresent() && filter.get().column() != Column.OWNER;
        if (!isSlice && !filtersRegularColumn) {
            ids.add(STATIC_ROW);
        }
        var query = new Query(keys, ids, filter, nextLimit(), nextLimit());
        var cql = "SELECT key, id, color, tags[1], tags[2], owner FROM " + table
                + (where.isEmpty() ? "" : " WHERE " + String.join(" AND ", where))
                + (isReversed ? " ORDER BY id DESC" : "")
                + (query.perPartition() == Integer.MAX_VALUE ? "" : " PER PARTITION LIMIT " + query.perPartition())
                + (query.limit() == Integer.MAX_VALUE ? "" : " LIMIT " + query.limit());
        // ALLOW FILTERING keeps the query valid while its index is dropped.
        return new Select(cql + " ALLOW FILTERING", query);
    }

    /** Returns a random limit or page size: either a few rows, or {@link Integer#MAX_VALUE} for no limit. */
    int nextLimit() {
        return random.withProbability(CLAUSE_PROBABILITY) ? randomUpTo(ROW_COUNT) : Integer.MAX_VALUE;
    }

    private int randomUpTo(int max) {
        return 1 + random.nextInt(max);
    }

    static String literal(Key key) {
        return "'" + key.bytes().toUtf8() + "'";
    }
}
