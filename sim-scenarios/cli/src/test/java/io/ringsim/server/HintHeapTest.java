package io.ringsim.server;

import static org.assertj.core.api.Assertions.assertThat;

import com.datastax.oss.driver.api.core.DefaultConsistencyLevel;
import com.datastax.oss.driver.api.core.DriverException;
import com.datastax.oss.driver.api.core.cql.Row;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Runs three {@code ringsim node} processes with small heaps, of which one misses ten times the heap in writes. */
@Tag("processes")
@Tag("nightly")
@ExtendWith(HostLogs.class)
class HintHeapTest {
    private static final int HEAP_MIB = 128;
    private static final int MEMTABLE_MIB = 8;
    private static final int ROW_BYTES = 256 << 10;
    private static final int ROWS_PER_HEAP = (HEAP_MIB << 20) / ROW_BYTES;
    private static final int ROWS = 10 * ROWS_PER_HEAP;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path folder;

    private final TestLan lan = new TestLan();
    private final List<TestLan.Place> places = new ArrayList<>();
    private final List<TestHost> hosts = new ArrayList<>();

    @AfterEach
    void end() {
        lan.close();
    }

    @Test
    void theHeapStaysFlatWhileAHostIsDownAndTheHostThenReceivesAllWrites() throws Exception {
        startThreeHosts();
        var coordinator = hosts.get(0);
        try (var client = connect(0)) {
            execute(
                    client,
                    DefaultConsistencyLevel.ALL,
                    "CREATE TABLE IF NOT EXISTS shop.large (id int PRIMARY KEY, v blob)");
            // Until the frozen host is marked down, its writes wait in the coordinator and in the outbound queue.
            hosts.get(2).signal("STOP");
            write(client, 0, 2 * ROWS_PER_HEAP);
            hosts.get(2).kill();
            TestHost.awaitUp(hosts.subList(0, 2), 2);
            write(client, 2 * ROWS_PER_HEAP, 3 * ROWS_PER_HEAP);
            long before = coordinator.liveHeap();

            write(client, 3 * ROWS_PER_HEAP, ROWS);

            // A compaction holds buffers for a while, and the JVM skips the collection while native code has an array.
            Wait.untilAsserted(
                    "the live heap is as before",
                    () -> assertThat(coordinator.liveHeap()).isLessThan(before + ((2L * MEMTABLE_MIB) << 20)));

            Wait.untilAsserted(
                    "all writes have hints",
                    () -> assertThat(metric(coordinator, "ringsim_hints_pending_bytes"))
                            .isGreaterThan((double) ROWS * ROW_BYTES));
        }

        coordinator.terminate();
        coordinator.startCommand();
        hosts.get(2).startCommand();
        TestHost.awaitUp(hosts, 3);
        Wait.until("the hints are restored", () -> metric(coordinator, "ringsim_hints_pending") > 0);
        for (int left = ROWS - ROWS_PER_HEAP; left >= 0; left -= ROWS_PER_HEAP) {
            int wanted = left;
            Wait.until(
                    "at most " + left + " hints are pending",
                    () -> metric(coordinator, "ringsim_hints_pending") <= wanted);
        }

        hosts.subList(0, 2).forEach(TestHost::kill);
        Wait.until("h3 is alone", () -> hosts.get(2).nodesUp() == 1);
        try (var client = connect(2)) {
            assertThat(execute(client, DefaultConsistencyLevel.ONE, "SELECT count(v) FROM shop.large"))
                    .singleElement()
                    .satisfies(row -> assertThat(row.getLong(0)).isEqualTo(ROWS));
        }
    }

    private void startThreeHosts() throws IOException {
        for (int i = 1; i <= 3; i++) {
            places.add(lan.place("h" + i));
        }
        for (int i = 1; i <= 3; i++) {
            var host = TestHost.of(folder, "h" + i, "r1", places.get(i - 1), places, 1);
            hosts.add(host);
            host.option("-Xmx" + HEAP_MIB + "m");
            host.serveRoundsClient();
            host.option("-Dringsim.host.memtable-space=" + MEMTABLE_MIB + "MiB");
            host.option("-Dringsim.host.commitlog-sync=periodic");
            host.option("-Dringsim.host.hinted-handoff-throttle=0");
            host.startCommand();
        }
        TestHost.awaitUp(hosts, 3);
    }

    private RoundsClient connect(int host) {
        return new RoundsClient(places.get(host).address(), new ClientHistory());
    }

    private static void write(RoundsClient client, int from, int to) {
        var value = ByteBuffer.allocate(ROW_BYTES);
        for (int id = from; id < to; id++) {
            execute(client, DefaultConsistencyLevel.QUORUM, "INSERT INTO shop.large (id, v) VALUES (?, ?)", id, value);
        }
    }

    /** Repeats the statement after a timeout or a rejection, which a busy machine can cause. */
    private static List<Row> execute(
            RoundsClient client, DefaultConsistencyLevel level, String text, Object... values) {
        var rows = new ArrayList<Row>();
        Wait.untilAsserted(text + " succeeds", () -> {
            try {
                rows.addAll(
                        client.execute(SimpleStatement.newInstance(text, values).setTimeout(Wait.LIMIT), level)
                                .all());
            } catch (DriverException failed) {
                throw new IOException(failed);
            }
        });
        return rows;
    }

    private static double metric(TestHost host, String name) {
        return Scraped.of(host.page("/metrics")).value(name + "{node=\"" + host.name() + "-1\"}");
    }
}
