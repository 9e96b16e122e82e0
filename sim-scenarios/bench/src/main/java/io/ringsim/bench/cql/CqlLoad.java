package io.ringsim.bench.cql;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.DefaultConsistencyLevel;
import com.datastax.oss.driver.api.core.config.DefaultDriverOption;
import com.datastax.oss.driver.api.core.config.DriverConfigLoader;
import com.datastax.oss.driver.api.core.cql.PreparedStatement;
import io.ringsim.runtime.RealWorld;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongFunction;

/** A load generator that keeps a fixed number of requests in flight and records the latency of each. */
@RealWorld("measures real time")
final class CqlLoad implements AutoCloseable {
    static final int VALUE_BYTES = 1_024;
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    /** The request latencies in ascending order, and the total elapsed time, in nanoseconds. */
    record Measured(List<Long> nanos, long elapsedNanos) {
        int requests() {
            return nanos.size();
        }

        double perSecond() {
            return nanos.size() * (double) TimeUnit.SECONDS.toNanos(1) / elapsedNanos;
        }

        double quantileMillis(double quantile) {
            return nanos.get((int) (quantile * (nanos.size() - 1))) / (double) TimeUnit.MILLISECONDS.toNanos(1);
        }
    }

    private final CqlSession session;
    private final PreparedStatement insert;
    private final PreparedStatement read;

    /** Connects, and creates the keyspace {@code ringsim_bench} with the table {@code rows}. Closing drops the keyspace. */
    CqlLoad(List<InetSocketAddress> contacts, int replicationFactor) {
        this.session = connect(contacts);
        session.execute(
                "CREATE KEYSPACE ringsim_bench WITH replication = {'class': 'SimpleStrategy', 'replication_factor': "
                        + replicationFactor + "}");
        session.execute("CREATE TABLE ringsim_bench.rows (k bigint PRIMARY KEY, v blob)");
        this.insert = session.prepare("INSERT INTO ringsim_bench.rows (k, v) VALUES (?, ?)");
        this.read = session.prepare("SELECT v FROM ringsim_bench.rows WHERE k = ?");
    }

    static CqlSession connect(List<InetSocketAddress> contacts) {
        var config = DriverConfigLoader.programmaticBuilder()
                .withDuration(DefaultDriverOption.METADATA_SCHEMA_WINDOW, Duration.ofMillis(1))
                .withInt(DefaultDriverOption.NETTY_IO_SHUTDOWN_QUIET_PERIOD, 0)
                // Without a quiet period, the driver's close can race with the end of its own event loop.
                .withString(DefaultDriverOption.NETTY_ADMIN_SHUTDOWN_UNIT, "MILLISECONDS")
                .withInt(DefaultDriverOption.NETTY_ADMIN_SHUTDOWN_QUIET_PERIOD, 50)
                .withInt(DefaultDriverOption.NETTY_ADMIN_SHUTDOWN_TIMEOUT, 15_000)
                .withDuration(DefaultDriverOption.REQUEST_TIMEOUT, TIMEOUT)
                .withDuration(DefaultDriverOption.CONNECTION_INIT_QUERY_TIMEOUT, TIMEOUT)
                .withDuration(DefaultDriverOption.CONTROL_CONNECTION_TIMEOUT, TIMEOUT)
                .build();
        return CqlSession.builder()
                .addContactPoints(contacts)
                .withLocalDatacenter("datacenter1")
                .withConfigLoader(config)
                .build();
    }

    Measured insert(int rows, int inFlight) {
        return insert(rows, inFlight, DefaultConsistencyLevel.LOCAL_ONE);
    }

    Measured insert(int rows, int inFlight, DefaultConsistencyLevel level) {
        return insert(rows, inFlight, level, VALUE_BYTES);
    }

    Measured insert(int rows, int inFlight, DefaultConsistencyLevel level, int bytes) {
        var value = ByteBuffer.allocate(bytes).asReadOnlyBuffer();
        return run(
                rows,
                inFlight,
                key -> session.executeAsync(insert.bind(key, value).setConsistencyLevel(level)));
    }

    Measured read(int rows, int inFlight) {
        return run(rows, inFlight, key -> session.executeAsync(read.bind(key)));
    }

    /** The requests that find one row of an indexed table by its number. */
    record Lookups(LongFunction<CompletionStage<?>> byKey, LongFunction<CompletionStage<?>> byIndex) {}

    /** Creates and fills a table whose indexed column has a different value in each row. */
    Lookups createIndexedTable(int rows) {
        var table = "ringsim_bench.indexed_" + rows;
        session.execute("CREATE TABLE " + table + " (k bigint PRIMARY KEY, i bigint, v blob)");
        session.execute("CREATE INDEX ON " + table + " (i)");
        var fill = session.prepare("INSERT INTO " + table + " (k, i, v) VALUES (?, ?, ?)");
        var value = ByteBuffer.allocate(VALUE_BYTES).asReadOnlyBuffer();
        run(rows, /* inFlight= */ 128, key -> session.executeAsync(fill.bind(key, key, value)));
        var byKey = session.prepare("SELECT v FROM " + table + " WHERE k = ?");
        var byIndex = session.prepare("SELECT v FROM " + table + " WHERE i = ?");
        return new Lookups(
                key -> session.executeAsync(byKey.bind(key)), key -> session.executeAsync(byIndex.bind(key)));
    }

    /**
     * Sends a request for each key from 0 to {@code rows}, exclusive, and blocks until all have completed.
     *
     * @param inFlight the maximum number of concurrent requests
     * @throws IllegalStateException if any request failed
     */
    static Measured run(int rows, int inFlight, LongFunction<CompletionStage<?>> request) {
        var nanos = new long[rows];
        var permits = new Semaphore(inFlight);
        var failure = new AtomicReference<Throwable>();
        long start = System.nanoTime();
        for (int i = 0; i < rows; i++) {
            permits.acquireUninterruptibly();
            int row = i;

            long sentAt = System.nanoTime();
            request.apply(row).whenComplete((result, error) -> {
                nanos[row] = System.nanoTime() - sentAt;
                if (error != null) {
                    failure.set(error);
                }
                permits.release();
            });
        }
        permits.acquireUninterruptibly(inFlight);
        long elapsedNanos = System.nanoTime() - start;
        if (failure.get() != null) {
            throw new IllegalStateException("a request failed", failure.get());
        }
        return new Measured(Arrays.stream(nanos).sorted().boxed().toList(), elapsedNanos);
    }

    @Override
    public void close() {
        try (session) {
            session.execute("DROP KEYSPACE ringsim_bench");
        }
    }
}
