package io.ringsim.check.client;

import static io.ringsim.client.ConsistencyLevel.QUORUM;
import static io.ringsim.check.client.RandomStatements.literal;
import static io.ringsim.workload.RequestType.BATCH;
import static io.ringsim.workload.RequestType.COUNTER;
import static io.ringsim.workload.RequestType.READ;
import static io.ringsim.workload.RequestType.SCAN;
import static io.ringsim.workload.RequestType.WRITE;
import static io.ringsim.workload.TableRequests.quoted;

import io.ringsim.workload.TransportFailure;
import io.ringsim.workload.Workload;
import io.ringsim.workload.SideWorkload;
import io.ringsim.workload.CqlRequest;
import io.ringsim.workload.RequestType;
import io.ringsim.workload.Clients;
import io.ringsim.data.Amounts;
import io.ringsim.data.Bytes;
import io.ringsim.data.Key;
import io.ringsim.data.Partition;
import io.ringsim.data.TableId;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Partitioner;
import io.ringsim.runtime.Randomness;
import io.ringsim.scenario.Step;
import io.ringsim.verdict.RequestRef;
import io.ringsim.check.client.TableModel.ResultRow;
import io.ringsim.check.client.TableModel.Write;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A workload that sends CQL statements at QUORUM to two tables that it creates. {@link TableModel} checks the table
 * {@code indexed}, whose indexes are occasionally dropped and created again. The table {@code counted} has one counter.
 */
public final class StatementWorkload implements SideWorkload {

    /** The types of the requests to rows. A type is repeated to make it more frequent. */
    public static final List<RequestType> TYPES = List.of(WRITE, WRITE, WRITE, BATCH, COUNTER, READ, READ, SCAN, SCAN);

    private static final int PARTITIONS = 3;
    private static final int INDEXES = 2;
    private static final double INDEX_DROPS = 0.015;

    /** The probability that the next request creates a missing index. Until then the table gains unindexed data. */
    private static final double INDEX_CREATIONS = 0.3;

    private static final double COUNTER_READS = 0.25;

    private final Clients.Setup setup;
    private final Randomness random;
    private final Supplier<Duration> clock;
    private final TableId rows;
    private final TableId counters;
    private final List<Key> keys;
    private final Key counterKey;
    private final RandomStatements statements;
    private final TableModel model;
    private final CounterModel counter = new CounterModel();

    /** The schema changes that have yet to be acknowledged, in order. Each can be repeated. */
    private final Deque<String> tableChanges = new ArrayDeque<>();

    private final Deque<String> indexChanges = new ArrayDeque<>();
    private final List<String> indexed = new ArrayList<>(RandomStatements.INDEX_TARGETS);

    public StatementWorkload(Clients.Setup setup, Randomness random, Supplier<Duration> clock) {
        var workload = setup.workload();
        var partitioner = setup.ring().partitioner();
        this.setup = setup;
        this.random = random;
        this.clock = clock;
        this.rows = table(workload, "indexed");
        this.counters = table(workload, "counted");
        this.keys = rowKeys(workload, partitioner);
        this.counterKey = counterKey(workload, partitioner);
        this.statements = new RandomStatements(rows, random);
        this.model = new TableModel(setup.wereClocksRightSince());
        tableChanges.add("CREATE TABLE IF NOT EXISTS " + quoted(rows) + " " + RandomStatements.COLUMNS);
        tableChanges.add("CREATE TABLE IF NOT EXISTS " + quoted(counters) + " (key text PRIMARY KEY, total counter)");
        random.shuffle(indexed);
        IntStream.range(0, INDEXES).forEach(this::createIndex);
    }

    /** Returns the keys of the workload, each with its table. */
    public static SortedMap<Key, TableId> tablesByKey(Workload workload, Partitioner partitioner) {
        var tables = new TreeMap<Key, TableId>();
        rowKeys(workload, partitioner).forEach(key -> tables.put(key, table(workload, "indexed")));
        tables.put(counterKey(workload, partitioner), table(workload, "counted"));
        return tables;
    }

    private static TableId table(Workload workload, String name) {
        return new TableId(workload.table().keyspace(), workload.keyPrefix().replace('-', '_') + name);
    }

    private static List<Key> rowKeys(Workload workload, Partitioner partitioner) {
        return IntStream.rangeClosed(1, PARTITIONS)
                .mapToObj(number -> Key.of(partitioner, Bytes.utf8(workload.keyPrefix() + "item" + number)))
                .sorted()
                .toList();
    }

    private static Key counterKey(Workload workload, Partitioner partitioner) {
        return Key.of(partitioner, Bytes.utf8(workload.keyPrefix() + "total"));
    }

    @Override
    public int clients() {
        return 1;
    }

    @Override
    public double share() {
        return setup.workload().mix().statements();
    }

    @Override
    public RequestType nextType() {
        boolean changesSchema = !tableChanges.isEmpty()
                || random.withProbability(indexChanges.isEmpty() ? INDEX_DROPS : INDEX_CREATIONS);
        return changesSchema ? RequestType.SCHEMA : random.pick(TYPES);
    }

    @Override
    public Key nextKey() {
        return random.pick(keys);
    }

    @Override
    public Ask next(RequestType type, Key key, int client, NodeId coordinator, Duration now) {
        var origin = new RequestRef(coordinator, now);
        return switch (type) {
            case SCHEMA -> changeSchema();
            case COUNTER -> count();
            case WRITE -> write(statements.write(key, now));
            case BATCH -> batch(List.of(statements.write(key, now), statements.write(nextKey(), now)));
            case SCAN -> new Reading(statements.scan(keys), SCAN, origin).page(Optional.empty());
            default ->
                random.withProbability(COUNTER_READS)
                        ? readCounter(origin)
                        : new Reading(statements.read(key), READ, origin).page(Optional.empty());
        };
    }

    @Override
    public Optional<Inconsistent> resume(Partition held, Duration now) {
        if (held.key().equals(counterKey)) {
            var name = "an inspection of the replicas at " + Amounts.timestamp(now) + " ";
            return counter.resume(CounterModel.sum(held.rows()))
                    .map(lost -> new Inconsistent(counterKey, lost.prefixed(name)));
        }
        model.resume(held);
        return Optional.empty();
    }

    private Ask changeSchema() {
        if (indexChanges.isEmpty()) {
            int index = random.nextInt(INDEXES);
            indexChanges.add("DROP INDEX IF EXISTS " + quoted(new TableId(rows.keyspace(), indexName(index))));
            createIndex(index);
        }
        var changes = tableChanges.isEmpty() ? indexChanges : tableChanges;
        return ask(request(changes.element(), RequestType.SCHEMA, rows, List.of()), changes::remove);
    }

    private void createIndex(int index) {
        indexChanges.add("CREATE INDEX IF NOT EXISTS \"" + indexName(index) + "\" ON " + quoted(rows) + " ("
                + indexed.get(index) + ")");
    }

    private String indexName(int index) {
        return rows.table() + index;
    }

    private Ask write(Write write) {
        model.sent(write);
        var request = request(write.cql(), WRITE, rows, List.of(write.key()));
        var ask = ask(request, () -> model.acknowledged(write, clock.get()));
        return new Ask(ask.request(), ask.then(), failure -> {
            if (failure instanceof TransportFailure known && !known.mayHaveEffect()) {
                model.rejected(write);
            }
            return Consistent.INSTANCE;
        });
    }

    private Ask batch(List<Write> writes) {
        writes.forEach(model::sent);
        var begin = random.nextBoolean() ? "BEGIN BATCH " : "BEGIN UNLOGGED BATCH ";
        var cql = writes.stream().map(Write::cql).collect(Collectors.joining("; ", begin, "; APPLY BATCH"));
        var request = request(cql, BATCH, rows, writes.stream().map(Write::key).toList());
        return ask(request, () -> writes.forEach(write -> model.acknowledged(write, clock.get())));
    }

    private Ask count() {
        counter.count();
        var cql = "UPDATE " + quoted(counters) + " SET total = total + 1 WHERE key = " + literal(counterKey);
        return ask(request(cql, COUNTER, counters, List.of(counterKey)), counter::hasCounted);
    }

    private static String describe(RequestRef read) {
        return ", at QUORUM through " + read.coordinator() + " at " + Amounts.timestamp(read.sent());
    }

    private Ask readCounter(RequestRef origin) {
        var cql = "SELECT total FROM " + quoted(counters) + " WHERE key = " + literal(counterKey);
        return query(request(cql, READ, counters, List.of(counterKey)), page -> {
            long total = page.rows().isEmpty() ? 0 : page.rows().get(0).get(0).longAt(0);
            return counter.foundCount(total, counter.counted())
                    .<Step>map(found -> new Inconsistent(
                            counterKey,
                            found.prefixed("a counter read" + describe(origin) + ", ")
                                    .withRequests(List.of(origin))))
                    .orElse(Consistent.INSTANCE);
        });
    }

    /** A paged query in progress. */
    private final class Reading {
        private final RandomStatements.Select select;
        private final RequestType type;
        private final RequestRef origin;
        private final int pageSize = random.nextBoolean() ? 2 : statements.limit();
        private final Duration began = clock.get();
        private final List<ResultRow> found = new ArrayList<>();

        Reading(RandomStatements.Select select, RequestType type, RequestRef origin) {
            this.select = select;
            this.type = type;
            this.origin = origin;
        }

        Ask page(Optional<Bytes> state) {
            var partitions = type == SCAN ? List.<Key>of() : select.query().keys();
            var paging = new CqlRequest.Paging(pageSize, state);
            return query(new CqlRequest(select.cql(), type, rows, partitions, QUORUM, paging), page -> {
                page.rows().forEach(row -> found.add(decode(row)));
                return page.next().isPresent() ? page(page.next()) : check();
            });
        }

        private Step check() {
            return model.check(select.query(), found, began, clock.get())
                    .<Step>map(problem -> new Inconsistent(
                            problem.key(),
                            problem.violation()
                                    .prefixed("a query" + describe(origin) + " returned a wrong result (" + select.cql()
                                            + (pageSize == Integer.MAX_VALUE ? "" : ", in pages of " + pageSize)
                                            + ": rows "
                                            + found + "): ")
                                    .withRequests(List.of(origin))))
                    .orElse(Consistent.INSTANCE);
        }
    }

    private ResultRow decode(List<Bytes> row) {
        var numbers = row.stream()
                .skip(1)
                .map(value ->
                        value.isEmpty() ? TableModel.NULL : value.toBuffer().getInt())
                .toList();
        return new ResultRow(
                Key.of(setup.ring().partitioner(), row.get(0)), numbers.get(0), numbers.subList(1, numbers.size()));
    }

    private static CqlRequest request(String cql, RequestType type, TableId table, List<Key> partitions) {
        return new CqlRequest(cql, type, table, partitions, QUORUM, CqlRequest.Paging.NONE);
    }

    private static Ask query(CqlRequest request, Function<CqlRequest.Page, Step> then) {
        return new Ask(
                (setup, contact, replyTo) -> setup.statements().send(contact.node(), request, replyTo),
                page -> then.apply((CqlRequest.Page) page),
                failure -> Consistent.INSTANCE);
    }

    private static Ask ask(CqlRequest request, Runnable onSuccess) {
        return query(request, page -> {
            onSuccess.run();
            return Consistent.INSTANCE;
        });
    }
}
