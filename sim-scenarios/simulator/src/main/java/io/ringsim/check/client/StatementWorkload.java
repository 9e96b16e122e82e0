package io.ringsim.check.client;

import static io.ringsim.check.client.RandomStatements.literal;
import static io.ringsim.client.ConsistencyLevel.QUORUM;
import static io.ringsim.workload.RequestType.BATCH;
import static io.ringsim.workload.RequestType.COUNTER;
import static io.ringsim.workload.RequestType.READ;
import static io.ringsim.workload.RequestType.SCAN;
import static io.ringsim.workload.RequestType.WRITE;
import static io.ringsim.workload.TableRequests.quoted;

import akka.Done;
import io.ringsim.check.client.TableModel.ResultRow;
import io.ringsim.check.client.TableModel.Write;
import io.ringsim.coordinator.PartitionId;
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
import io.ringsim.workload.CqlRequest;
import io.ringsim.workload.RequestType;
import io.ringsim.workload.SideWorkload;
import io.ringsim.workload.TransportFailure;
import io.ringsim.workload.Workload;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A workload that sends CQL statements at QUORUM to two tables that it creates. {@link TableModel} checks the table
 * {@code indexTargets}, whose options and indexes change occasionally. The table {@code counted} has one counter.
 */
final class StatementWorkload implements SideWorkload {

    private static final int PARTITIONS = 3;
    private static final int INDEXES = 2;
    private static final double SCHEMA_CHANGE_PROBABILITY = 0.03;

    /** The probability that the next request creates a missing index. Until then the table gains unindexed data. */
    private static final double INDEX_CREATION_PROBABILITY = 0.3;

    private static final double COUNTER_READ_PROBABILITY = 0.25;

    private final Workload workload;
    private final Partitioner partitioner;
    private final SideChecks checks;
    private final List<PartitionId> partitions = new ArrayList<>();
    private final Randomness random;
    private final TableId rows;
    private final TableId counters;
    private final List<Key> keys;
    private final Key counterKey;
    private final RandomStatements statements;
    private final RandomSchemaChanges schemaChanges;
    private final TableModel model;
    private final CounterModel counter = new CounterModel(copy -> CounterModel.sum(copy.rows()));

    /** The schema changes that have yet to be acknowledged, in order. Each can be repeated. */
    private final Deque<String> tableChanges = new ArrayDeque<>();

    private final Deque<String> indexChanges = new ArrayDeque<>();
    private final List<String> indexTargets = new ArrayList<>(RandomStatements.INDEX_TARGETS);

    StatementWorkload(
            Workload workload,
            Partitioner partitioner,
            Duration gcGrace,
            Randomness random,
            TableModel model,
            SideChecks checks) {
        this.workload = workload;
        this.partitioner = partitioner;
        this.random = random;
        this.checks = checks;
        this.rows = table(workload, "indexed");
        this.counters = table(workload, "counted");
        this.keys = rowKeys(workload, partitioner);
        this.counterKey = Key.of(partitioner, Bytes.utf8(workload.keyPrefix() + "total"));
        this.statements = new RandomStatements(rows, gcGrace, random);
        this.schemaChanges = new RandomSchemaChanges(rows, random);
        this.model = model;
        keys.forEach(key -> partitions.add(new PartitionId(rows, key)));
        partitions.add(new PartitionId(counters, counterKey));
        Collections.sort(partitions);
        tableChanges.add("CREATE TABLE IF NOT EXISTS " + quoted(rows) + " " + statements.definition() + " AND "
                + schemaChanges.options());
        tableChanges.add("CREATE TABLE IF NOT EXISTS " + quoted(counters) + " (key text PRIMARY KEY, total counter)");
        random.shuffle(indexTargets);
        IntStream.range(0, INDEXES).forEach(this::createIndex);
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

    @Override
    public int clients() {
        return 1;
    }

    @Override
    public double share() {
        return workload.mix().statements();
    }

    @Override
    public Randomness random() {
        return random;
    }

    @Override
    public List<PartitionId> partitions() {
        return partitions;
    }

    @Override
    public RequestType nextType() {
        boolean changesSchema = !tableChanges.isEmpty()
                || random.withProbability(
                        indexChanges.isEmpty() ? SCHEMA_CHANGE_PROBABILITY : INDEX_CREATION_PROBABILITY);
        return changesSchema ? RequestType.SCHEMA : random.pick(Workload.STATEMENT_TYPES);
    }

    @Override
    public Key nextKey() {
        return random.pick(keys);
    }

    @Override
    public Ask next(RequestType type, Key key, int client, NodeId coordinator, Duration now) {
        checks.resume(partitions, this::resume);
        var origin = new RequestRef(coordinator, now);
        return switch (type) {
            case SCHEMA -> changeSchema();
            case COUNTER -> increment();
            case WRITE -> write(statements.write(key, now));
            case BATCH -> batch(List.of(statements.write(key, now), statements.write(nextKey(), now)));
            case SCAN -> new PagedQuery(statements.scan(keys), SCAN, origin).page(Optional.empty());
            default ->
                random.withProbability(COUNTER_READ_PROBABILITY)
                        ? readCounter(origin)
                        : new PagedQuery(statements.read(key), READ, origin).page(Optional.empty());
        };
    }

    private void resume(PartitionId partition, Partition agreedCopy) {
        if (partition.table().equals(rows)) {
            model.resume(agreedCopy);
            return;
        }
        long acknowledgedBefore = counter.counted();
        long count = counter.valueIn(agreedCopy);
        counter.resume(count)
                .ifPresent(lost -> checks.reportCounter(
                        partition,
                        lost.prefixed(checks.inspectionOf(partition)),
                        counter,
                        count,
                        acknowledgedBefore,
                        Optional.empty()));
    }

    private Ask changeSchema() {
        boolean isIdle = tableChanges.isEmpty() && indexChanges.isEmpty();
        if (isIdle && random.nextBoolean()) {
            tableChanges.addAll(schemaChanges.next());
        } else if (isIdle) {
            int index = random.nextInt(INDEXES);
            indexChanges.add("DROP INDEX IF EXISTS " + quoted(new TableId(rows.keyspace(), indexName(index))));
            createIndex(index);
        }
        var changes = tableChanges.isEmpty() ? indexChanges : tableChanges;
        return ask(request(changes.element(), RequestType.SCHEMA, rows, List.of()), changes::remove);
    }

    private void createIndex(int index) {
        indexChanges.add("CREATE INDEX IF NOT EXISTS \"" + indexName(index) + "\" ON " + quoted(rows) + " ("
                + indexTargets.get(index) + ")");
    }

    private String indexName(int index) {
        return rows.table() + index;
    }

    private Ask write(Write write) {
        model.sent(write);
        var request = request(write.cql(), WRITE, rows, List.of(write.key()));
        var ask = ask(request, () -> model.acknowledged(write, checks.now()));
        return new Ask(ask.request(), ask.then(), failure -> {
            if (failure instanceof TransportFailure transportFailure && !transportFailure.mayHaveEffect()) {
                model.rejected(write);
            }
            return Done.INSTANCE;
        });
    }

    private Ask batch(List<Write> writes) {
        writes.forEach(model::sent);
        var begin = random.nextBoolean() ? "BEGIN BATCH " : "BEGIN UNLOGGED BATCH ";
        var cql = writes.stream().map(Write::cql).collect(Collectors.joining("; ", begin, "; APPLY BATCH"));
        var request = request(cql, BATCH, rows, writes.stream().map(Write::key).toList());
        return ask(request, () -> writes.forEach(write -> model.acknowledged(write, checks.now())));
    }

    private Ask increment() {
        var began = checks.now();
        counter.count();
        var cql = "UPDATE " + quoted(counters) + " SET total = total + 1 WHERE key = " + literal(counterKey);
        return ask(request(cql, COUNTER, counters, List.of(counterKey)), () -> counter.hasCounted(began, checks.now()));
    }

    private static String describe(RequestRef read) {
        return ", at QUORUM through " + read.coordinator() + " at " + Amounts.timestamp(read.sent());
    }

    private Ask readCounter(RequestRef origin) {
        var cql = "SELECT total FROM " + quoted(counters) + " WHERE key = " + literal(counterKey);
        return query(request(cql, READ, counters, List.of(counterKey)), page -> {
            long count = page.rows().isEmpty() ? 0 : page.rows().get(0).get(0).longAt(0);
            checkCounter(count, origin);
            return Done.INSTANCE;
        });
    }

    private void checkCounter(long count, RequestRef read) {
        long acknowledged = counter.counted();
        counter.foundCount(count, acknowledged)
                .map(violation -> violation
                        .prefixed("a counter read" + describe(read) + ", ")
                        .withRequests(List.of(read)))
                .ifPresent(violation -> checks.reportCounter(
                        new PartitionId(counters, counterKey),
                        violation,
                        counter,
                        count,
                        acknowledged,
                        Optional.of(read)));
    }

    /** A paged query in progress. */
    private final class PagedQuery {
        private final RandomStatements.Select select;
        private final RequestType type;
        private final RequestRef origin;
        private final int pageSize = random.nextBoolean() ? 2 : statements.limit();
        private final Duration began = checks.now();
        private final List<ResultRow> returnedRows = new ArrayList<>();

        PagedQuery(RandomStatements.Select select, RequestType type, RequestRef origin) {
            this.select = select;
            this.type = type;
            this.origin = origin;
        }

        Ask page(Optional<Bytes> state) {
            var partitions = type == SCAN ? List.<Key>of() : select.query().keys();
            var paging = new CqlRequest.Paging(pageSize, state);
            return query(new CqlRequest(select.cql(), type, rows, partitions, QUORUM, paging), page -> {
                page.rows().forEach(row -> returnedRows.add(decode(row)));
                return page.next().isPresent() ? page(page.next()) : check();
            });
        }

        private Step check() {
            model.check(select.query(), returnedRows, began, checks.now()).ifPresent(problem -> {
                var paging = pageSize == Integer.MAX_VALUE ? "" : ", in pages of " + pageSize;
                var context = "a query" + describe(origin) + " returned a wrong result (" + select.cql() + paging
                        + ": rows " + returnedRows + "): ";
                var read = Optional.of(origin);
                checks.report(
                        new PartitionId(rows, problem.key()),
                        problem.contradiction().in(context, read),
                        read);
            });
            return Done.INSTANCE;
        }
    }

    private ResultRow decode(List<Bytes> row) {
        var numbers = row.stream()
                .skip(1)
                .map(value ->
                        value.isEmpty() ? TableModel.NULL : value.toBuffer().getInt())
                .toList();
        return new ResultRow(Key.of(partitioner, row.get(0)), numbers.get(0), numbers.subList(1, numbers.size()));
    }

    private static CqlRequest request(String cql, RequestType type, TableId table, List<Key> partitions) {
        return new CqlRequest(cql, type, table, partitions, QUORUM, CqlRequest.Paging.NONE);
    }

    private static Ask query(CqlRequest request, Function<CqlRequest.Page, Step> then) {
        return new Ask(SideWorkload.cql(request), page -> then.apply((CqlRequest.Page) page), failure -> Done.INSTANCE);
    }

    private static Ask ask(CqlRequest request, Runnable onSuccess) {
        return query(request, page -> {
            onSuccess.run();
            return Done.INSTANCE;
        });
    }
}
