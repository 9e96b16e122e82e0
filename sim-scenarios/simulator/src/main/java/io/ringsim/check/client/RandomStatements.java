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
import io.ringsim.workload.TableRequests;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Generates the writes and queries of a {@link StatementWorkload}, each as CQL and in the terms of the model. */
final class RandomStatements {

    private static final String COLUMNS =
            "(key text, id int, color int, tags map<int, int>, owner int static, PRIMARY KEY (key, id))";

    /** The parts of the table that can have an index. */
    static final List<String> INDEX_TARGETS = List.of("color", "ENTRIES(tags)", "owner", "id");

    /** A query and its text. */
    record Select(String cql, Query query) {}

    private static final int ROWS = 4;

    /** The number of distinct values, which is small so that an index lists several rows under each. */
    private static final int VALUES = 3;

    private static final int TTL_SECONDS_MAX = 30;
    private static final double TTL_PROBABILITY = 0.3;

    /** The probability that a query has each optional clause. */
    private static final double CLAUSE_PROBABILITY = 0.25;

    /** The number of consecutive timestamps from which a write picks one, so that older data also arrives later. */
    private static final int TIMESTAMP_WINDOW = 4;

    /** The distance between timestamps. Overwriting a map also uses the timestamp below that of the write. */
    private static final int TIMESTAMP_STEP = 10;

    private final String table;
    private final Duration gcGrace;
    private final Duration defaultTtl;
    private final int timestampWindow;
    private final Randomness random;
    private final List<Long> timestamps = new ArrayList<>();
    private long lastTimestamp;

    RandomStatements(TableId table, Duration gcGrace, Randomness random) {
        this.gcGrace = gcGrace;
        this.defaultTtl = Duration.ofSeconds(random.withProbability(TTL_PROBABILITY) ? ttlSeconds(random) : 0);
        // A write that is older than a purged tombstone would rightly be visible.
        this.timestampWindow = gcGrace.compareTo(TableOptions.defaults().gcGrace()) < 0 ? 1 : TIMESTAMP_WINDOW;
        this.table = TableRequests.quoted(table);
        this.random = random;
    }

    /** Picks mostly short times, so that values also expire in a short run. */
    private static long ttlSeconds(Randomness random) {
        return Math.round(FaultChoices.logUniform(1, TTL_SECONDS_MAX, random));
    }

    /** Returns the columns of the table, and the options on which the results of queries depend. */
    String definition() {
        return COLUMNS + " WITH default_time_to_live = " + defaultTtl.toSeconds() + " AND gc_grace_seconds = "
                + gcGrace.toSeconds();
    }

    Write write(Key key, Duration now) {
        long timestamp = nextTimestamp();
        var ttl = nextTtl();
        var using = " USING TIMESTAMP " + timestamp;
        var usingTtl = using + (ttl.equals(defaultTtl) ? "" : " AND TTL " + ttl.toSeconds());
        int id = upTo(ROWS);
        int value = upTo(VALUES);
        var column = random.pick(Column.SELECTED);
        var partition = " WHERE key = " + literal(key);
        var cell = column == Column.OWNER ? partition : partition + " AND id = " + id;

        // The number of cases is the weight of each kind of statement.
        var values = new LinkedHashMap<Cell, Integer>();
        var cql = switch (random.nextInt(16)) {
            case 0, 1, 2, 3, 4 -> {
                int tag = upTo(VALUES);
                values.put(new Cell(key, id, Column.MARKER), 1);
                values.put(new Cell(key, id, Column.COLOR), value);
                values.put(new Cell(key, id, Column.FIRST_TAG), tag);
                values.put(new Cell(key, id, Column.SECOND_TAG), NULL);
                yield "INSERT INTO " + table + " (key, id, color, tags) VALUES (" + literal(key) + ", " + id + ", "
                        + value + ", {1: " + tag + "})" + usingTtl;
            }
            case 5, 6 -> {
                values.put(new Cell(key, id, column), NULL);
                yield "DELETE " + column + " FROM " + table + using + cell;
            }
            case 7 -> {
                clear(values, key, id, id);
                yield "DELETE FROM " + table + using + partition + " AND id = " + id;
            }
            case 8 -> {
                clear(values, key, id, id + 1);
                yield "DELETE FROM " + table + using + partition + " AND id >= " + id + " AND id < " + (id + 2);
            }
            case 9 -> {
                clear(values, key, 1, ROWS);
                values.put(new Cell(key, STATIC_ROW, Column.OWNER), NULL);
                yield "DELETE FROM " + table + using + partition;
            }
            default -> {
                values.put(new Cell(key, id, column), value);
                yield "UPDATE " + table + usingTtl + " SET " + column + " = " + value + cell;
            }
        };
        return new Write(cql, key, timestamp, values, ttl, now);
    }

    private long nextTimestamp() {
        while (timestamps.size() < timestampWindow) {
            lastTimestamp += TIMESTAMP_STEP;
            timestamps.add(lastTimestamp);
        }
        return timestamps.remove(random.nextInt(timestampWindow));
    }

    private Duration nextTtl() {
        var explicitTtl =
                random.withProbability(TTL_PROBABILITY) ? Duration.ofSeconds(ttlSeconds(random)) : Duration.ZERO;
        return random.withProbability(TTL_PROBABILITY) ? defaultTtl : explicitTtl;
    }

    private static void clear(Map<Cell, Integer> values, Key key, int first, int last) {
        for (int id = first; id <= last; id++) {
            for (var column : Column.REGULAR) {
                values.put(new Cell(key, id, column), NULL);
            }
        }
    }

    /** Returns a query of one partition. */
    Select read(Key key) {
        return select(List.of(key), List.of("key = " + literal(key)), Optional.empty(), random.nextBoolean());
    }

    /** Returns a query of all partitions, given in token order. Most are restricted by a column that may be indexed. */
    Select scan(List<Key> keys) {
        var filter = Optional.of(new Filter(random.pick(Column.SELECTED), upTo(VALUES)))
                .filter(any -> !random.withProbability(CLAUSE_PROBABILITY));
        var relations = filter.stream().map(wanted -> wanted.column() + " = " + wanted.value());
        return select(keys, relations.toList(), filter, false);
    }

    private Select select(List<Key> keys, List<String> relations, Optional<Filter> filter, boolean isReversed) {
        var where = new ArrayList<>(relations);
        boolean isSlice = random.withProbability(CLAUSE_PROBABILITY);
        int first = isSlice ? upTo(ROWS) : 1;
        int last = isSlice ? first + random.nextInt(2) : ROWS;
        if (isSlice) {
            where.add(first == last ? "id = " + first : "id > " + (first - 1) + " AND id <= " + last);
        }
        var ids = IntStream.rangeClosed(first, last)
                .mapToObj(id -> isReversed ? first + last - id : id)
                .collect(Collectors.toCollection(ArrayList::new));
        if (!isSlice && filter.map(Filter::column).orElse(Column.OWNER) == Column.OWNER) {
            ids.add(STATIC_ROW);
        }
        var query = new Query(keys, ids, filter, limit(), limit());
        var cql = "SELECT key, id, color, tags[1], tags[2], owner FROM " + table
                + (where.isEmpty() ? "" : " WHERE " + String.join(" AND ", where))
                + (isReversed ? " ORDER BY id DESC" : "")
                + (query.perPartition() == Integer.MAX_VALUE ? "" : " PER PARTITION LIMIT " + query.perPartition())
                + (query.limit() == Integer.MAX_VALUE ? "" : " LIMIT " + query.limit());
        // ALLOW FILTERING keeps the query valid while its index is dropped.
        return new Select(cql + " ALLOW FILTERING", query);
    }

    /** Returns a limit or a page size: a few rows, or all. */
    int limit() {
        return random.withProbability(CLAUSE_PROBABILITY) ? upTo(ROWS) : Integer.MAX_VALUE;
    }

    private int upTo(int max) {
        return 1 + random.nextInt(max);
    }

    static String literal(Key key) {
        return "'" + key.bytes().toUtf8() + "'";
    }
}
