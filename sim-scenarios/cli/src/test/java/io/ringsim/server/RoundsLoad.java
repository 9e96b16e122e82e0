package io.ringsim.server;

import io.ringsim.runtime.Randomness;
import io.ringsim.server.ClientHistory.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiConsumer;

/**
 * The background load of one round. For each host, one thread writes and deletes rows, and another changes the schema.
 */
final class RoundsLoad implements AutoCloseable {
    /** The table that all rounds write to and alter, and that is never dropped or truncated. */
    static final String PERMANENT = "permanent";

    private static final AtomicInteger IDS = new AtomicInteger();
    private static final int WRITE_PAUSE_MILLIS = 40;
    private static final int DDL_PAUSE_MILLIS = 800;

    private record Row(String table, int id) {}

    private final List<CompletableFuture<Void>> threads = new ArrayList<>();

    /** The tables that all DDL threads create, alter, truncate and drop at random. */
    private final List<String> contended;

    private final List<String> written = new ArrayList<>(List.of(PERMANENT, PERMANENT));
    private volatile boolean isStopped;

    /** Starts the load, which also writes to the given tables. */
    RoundsLoad(int round, List<String> tables, List<RoundsClient> clients, Randomness random) {
        contended = List.of("first" + round, "second" + round);
        written.addAll(contended);
        written.addAll(tables);
        for (int i = 0; i < clients.size(); i++) {
            var client = clients.get(i);
            this.<Row>start(random.fork("rows " + i), WRITE_PAUSE_MILLIS, (own, rows) -> changeRow(client, own, rows));
            this.<String>start(
                    random.fork("schema " + i), DDL_PAUSE_MILLIS, (own, columns) -> changeSchema(client, own, columns));
        }
    }

    /** Returns a number that no row or column has yet. */
    static int nextId() {
        return IDS.incrementAndGet();
    }

    /** Starts a thread that repeats a step. The step keeps what it has added in a list, to remove it later. */
    private <T> void start(Randomness random, int pauseMillis, BiConsumer<Randomness, List<T>> step) {
        Runnable loop = () -> {
            var added = new ArrayList<T>();
            while (!isStopped) {
                step.accept(random, added);
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(random.nextInt(2 * pauseMillis)));
            }
        };
        threads.add(CompletableFuture.runAsync(loop, task -> new Thread(task, "load").start()));
    }

    private void changeRow(RoundsClient client, Randomness random, List<Row> rows) {
        if (!rows.isEmpty() && random.withProbability(0.25)) {
            var row = rows.remove(random.nextInt(rows.size()));
            client.delete(row.table(), row.id());
        } else {
            var row = new Row(random.pick(written), nextId());
            if (client.insert(row.table(), row.id()) == Outcome.ACKNOWLEDGED) {
                rows.add(row);
            }
        }
    }

    private void changeSchema(RoundsClient client, Randomness random, List<String> columns) {
        var table = random.pick(contended);
        var column = "c" + nextId();
        switch (random.nextInt(8)) {
            case 0, 1 -> client.create(table);
            case 2 -> client.drop(table);
            case 3 -> client.truncate(table);
            case 4 -> client.addColumn(table, column);
            default -> {
                if (columns.size() > 2) {
                    client.dropColumn(PERMANENT, columns.remove(0));
                } else if (client.addColumn(PERMANENT, column) == Outcome.ACKNOWLEDGED) {
                    columns.add(column);
                }
            }
        }
    }

    /** Waits for the statements in progress, and throws if a thread failed. */
    @Override
    public void close() {
        isStopped = true;
        threads.forEach(CompletableFuture::join);
    }
}
