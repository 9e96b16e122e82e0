package io.ringsim.check.client;

import static io.ringsim.check.client.RandomStatements.literal;
import static io.ringsim.client.ConsistencyLevel.QUORUM;
import static io.ringsim.workload.RequestType.BATCH;
import static io.ringsim.workload.RequestType.COUNTER;
import static io.ringsim.workload.RequestType.READ;
import static io.ringsim.workload.RequestType.SCAN;
import static io.ringsim.workload.RequestType.WRITE;
import static io.ringsim.workload.TableRequests.quotedName;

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
 * {@code indexed}, whose options and indexes change occasionally. The table {@code counted} has one counter.
 */
final class StatementWorkload implements SideWorkload {

    private static final int PARTITION_COUNT = 3;
    private static final int INDEX_COUNT = 2;
    private static final double SCHEMA_CHANGE_PROBABILITY = 0.03;

    /** The probability that the next request creates a missing index. Until then the table gains unindexed data. */
    private static final double INDEX_CREATION_PROBABILITY = 0.3;

    private static final double COUNTER_READ_PROBABILITY = 0.25;

    private final Workload workload;
    private final Partitioner partitioner;
    private final SideChecks checks;
    private final List<PartitionId> partitions = new ArrayList<>();
    private final Randomness random;
    private final TableId indexedTable;
    private final TableId counterTable;
    private final List<Key> keys;
    private final Key counterKey;
    private final RandomStatements statements;
    private final RandomSchemaChanges schemaChanges;
    private final TableModel model;
    private final CounterModel counter = new CounterModel(copy -> CounterModel.sum(copy.rows()));

    /** The pending changes of tables and types, in order. The first one is retried until it is acknowledged. */
    private final Deque<String> tableChanges = new ArrayDeque<>();

    /** The pending changes of indexes, in order. They are sent only when no table change is pending. */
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
        this.indexedTable = table(workload, "indexed");
        this.counterTable = table(workload, "counted");
        this.keys = rowKeys(workload, partitioner);
        this.counterKey = Key.of(partitioner, Bytes.utf8(workload.keyPrefix() + "total"));
        this.statements = new RandomStatements(indexedTable, gcGrace, random);
        this.schemaChanges = new RandomSchemaChanges(indexedTable, random);
        this.model = model;
        keys.forEach(key -> partitions.add(new PartitionId(indexedTable, key)));
        partitions.add(new PartitionId(counterTable, counterKey));
        Collections.sort(partitions);
        tableChanges.add("CREATE TABLE IF NOT EXISTS " + quotedName(indexedTable) + " " + statements.definition()
                + " AND " + schemaChanges.nextOptions());
        tableChanges.add(
                "CREATE TABLE IF NOT EXISTS " + quotedName(counterTable) + " (key text PRIMARY KEY, total counter)");
        random.shuffle(indexTargets);
        IntStream.range(0, INDEX_COUNT).forEach(this::enqueueIndexCreation);
    }

    private static TableId table(Workload workload, String name) {
        return new TableId(workload.table().keyspace(), workload.keyPrefix().replace('-', '_') + name);
    }

    private static List<Key> rowKeys(Workload workload, Partitioner partitioner) {
        return IntStream.rangeClosed(1, PARTITION_COUNT)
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
        checks.maybeResume(partitions, this::resume);
        var origin = new RequestRef(coordinator, now);
        return switch (type) {
            case SCHEMA -> changeSchema();
            case COUNTER -> increment(origin);
            case WRITE -> write(statements.nextWrite(key, origin));
            case BATCH -> batch(List.of(statements.nextWrite(key, origin), statements.nextWrite(nextKey(), origin)));
            case SCAN -> new PagedQuery(statements.nextScan(keys), SCAN, origin).page(Optional.empty());
            default ->
                random.withProbability(COUNTER_READ_PROBABILITY)
                        ? readCounter(origin)
                        : new PagedQuery(statements.nextRead(key), READ, origin).page(Optional.empty());
        };
    }

    private void resume(PartitionId partition, Partition agreedCopy) {
        if (partition.table().equals(indexedTable)) {
            model.resume(agreedCopy);
            return;
        }
        long acknowledgedBefore = counter.acknowledgedCount();
        long count = counter.valueIn(agreedCopy);
        counter.resume(count)
                .ifPresent(lost -> checks.reportCounter(
                        partition,
                        lost.withPrefix(checks.describeInspection(partition)),
                        counter,
                        count,
                        acknowledgedBefore,
                        Optional.empty()));
    }

    /** Returns the request for the next pending schema change, after generating random ones if none is pending. */
    private Ask changeSchema() {
        boolean isIdle = tableChanges.isEmpty() && indexChanges.isEmpty();
        if (isIdle && random.nextBoolean()) {
            tableChanges.addAll(schemaChanges.nextStatements());
        } else if (isIdle) {
            int index = random.nextInt(INDEX_COUNT);
            indexChanges.add(
                    "DROP INDEX IF EXISTS " + quotedName(new TableId(indexedTable.keyspace(), indexName(index))));
            enqueueIndexCreation(index);
        }
        var changes = tableChanges.isEmpty() ? indexChanges : tableChanges;
        return ask(request(changes.element(), RequestType.SCHEMA, indexedTable, List.of()), changes::remove);
    }

    private void enqueueIndexCreation(int index) {
        indexChanges.add("CREATE INDEX IF NOT EXISTS \"" + indexName(index) + "\" ON " + quotedName(indexedTable) + " ("
                + indexTargets.get(index) + ")");
    }

    private String indexName(int index) {
        return indexedTable.table() + index;
    }

    private Ask write(Write write) {
        model.recordSent(write);
        var request = request(write.cql(), WRITE, indexedTable, List.of(write.key()));
        var ask = ask(request, () -> model.recordAcknowledged(write, checks.now()));
        return new Ask(ask.request(), ask.then(), failure -> {
            if (failure instanceof TransportFailure transportFailure && !transportFailure.mayHaveEffect()) {
                model.recordRejected(write);
            }
            return Done.INSTANCE;
        });
    }

    private Ask batch(List<Write> writes) {
        writes.forEach(model::recordSent);
        var begin = random.nextBoolean() ? "BEGIN BATCH " : "BEGIN UNLOGGED BATCH ";
        var cql = writes.stream().map(Write::cql).collect(Collectors.joining("; ", begin, "; APPLY BATCH"));
        var request = request(
                cql, BATCH, indexedTable, writes.stream().map(Write::key).toList());
        return ask(request, () -> writes.forEach(write -> model.recordAcknowledged(write, checks.now())));
    }

    private Ask increment(RequestRef origin) {
        counter.recordRequest();
        var cql = "UPDATE " + quotedName(counterTable) + " SET total = total + 1 WHERE key = " + literal(counterKey);
        return ask(
                request(cql, COUNTER, counterTable, List.of(counterKey)),
                () -> counter.recordAcknowledgement(origin, checks.now()));
    }

    private static String describe(RequestRef read) {
        return ", at QUORUM through " + read.coordinator() + " at " + Amounts.timestamp(read.sent());
    }

    private Ask readCounter(RequestRef origin) {
        var cql = "SELECT total FROM " + quotedName(counterTable) + " WHERE key = " + literal(counterKey);
        return query(request(cql, READ, counterTable, List.of(counterKey)), page -> {
            long count = page.rows().isEmpty() ? 0 : page.rows().get(0).get(0).longAt(0);
            checkCounter(count, origin);
            return Done.INSTANCE;
        });
    }

    private void checkCounter(long count, RequestRef read) {
        long acknowledged = counter.acknowledgedCount();
        counter.checkCount(count, acknowledged)
                .map(violation -> violation
                        .withPrefix("a counter read" + describe(read) + ", ")
                        .withRequests(List.of(read)))
                .ifPresent(violation -> checks.reportCounter(
                        new PartitionId(counterTable, counterKey),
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
        private final int pageSize = random.nextBoolean() ? 2 : statements.nextLimit();
        private final Duration began = checks.now();
        private final List<ResultRow> returnedRows = new ArrayList<>();

        PagedQuery(RandomStatements.Select select, RequestType type, RequestRef origin) {
            this.select = select;
            this.type = type;
            this.origin = origin;
        }

        Ask page(Optional<Bytes> pagingState) {
            var partitions = type == SCAN ? List.<Key>of() : select.query().keys();
            var paging = new CqlRequest.Paging(pageSize, pagingState);
            return query(new CqlRequest(select.cql(), type, indexedTable, partitions, QUORUM, paging), page -> {
                page.rows().forEach(row -> returnedRows.add(decode(row)));
                return page.next().isPresent() ? page(page.next()) : check();
            });
        }

        private Step check() {
            var problem = model.check(select.query(), returnedRows, began, checks.now());
            if (problem.isPresent()) {
                var paging = pageSize == Integer.MAX_VALUE ? "" : ", in pages of " + pageSize;
                var context = "a query" + describe(origin) + " returned a wrong result (" + select.cql() + paging
                        + ": rows " + returnedRows + "): ";
                var read = Optional.of(origin);
                checks.report(
                        new PartitionId(indexedTable, problem.get().key()),
                        problem.get().contradiction().withContext(context, read),
                        read);
            }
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
        return new Ask(
                SideWorkload.cqlSender(request), page -> then.apply((CqlRequest.Page) page), failure -> Done.INSTANCE);
    }

    private static Ask ask(CqlRequest request, Runnable onSuccess) {
        return query(request, page -> {
            onSuccess.run();
            return Done.INSTANCE;
        });
    }
}
