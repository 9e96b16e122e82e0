package io.ringsim.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code ringsim node} processes through ordinary operations, and reads their logs. */
@Tag("processes")
@ExtendWith(HostLogs.class)
class QuietOperationTest {
    /** True warnings about a machine that other tests overload. */
    private static final Pattern OVERLOAD =
            Pattern.compile("heartbeat was delayed|heartbeat interval is growing|paused the process");

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path folder;

    private final TestLan lan = new TestLan();

    @AfterEach
    void end() {
        lan.close();
    }

    @Test
    void oneHostStartsRestartsAndStopsWithoutAWarning() throws IOException {
        var place = lan.place("h1");
        var host = host("h1", "r1", place, List.of(place), 3);
        // One host cannot survive its own loss, and rightly warns if a keyspace asks for redundancy.
        host.option("-Dringsim.host.keyspaces.shop.replication.dc1=1");

        for (int start = 1; start <= 2; start++) {
            host.startCommand();
            TestHost.awaitUp(List.of(host), 3);
            assertThat(host.terminate()).isZero();
        }

        assertNoWarning(host);
    }

    @Tag("nightly")
    @Test
    void threeHostsFoundRestartGrowShrinkAndStopWithoutAWarning() throws IOException {
        var seeds = List.of(lan.place("h1"), lan.place("h2"), lan.place("h3"));
        var hosts = new ArrayList<TestHost>();
        for (int i = 1; i <= 3; i++) {
            hosts.add(host("h" + i, "r" + i, seeds.get(i - 1), seeds, 1));
        }
        var added = List.of(host("h4", "r1", lan.place("h4"), seeds, 1), host("h5", "r2", lan.place("h5"), seeds, 1));

        startOneByOne(hosts);
        for (var host : hosts) {
            assertThat(host.terminate()).isZero();
            host.startCommand();
            TestHost.awaitUp(hosts, 3);
        }
        for (var host : added) {
            host.startCommand();
        }
        var all = Stream.concat(hosts.stream(), added.stream()).toList();
        TestHost.awaitUp(all, 5);
        for (var host : added) {
            host.operate("leave");
            assertThat(host.awaitEnd().code()).isZero();
        }
        for (var host : hosts) {
            host.signal("TERM");
        }
        for (var host : hosts) {
            assertThat(host.awaitEnd().code()).isZero();
        }
        startOneByOne(hosts);
        var last = hosts.get(2);
        int before = last.log().length();
        hosts.subList(0, 2).forEach(TestHost::terminate);
        Wait.until(
                "the last host has lost its quorum",
                () -> last.log().substring(before).contains("ready for clients: "));
        assertThat(last.terminate()).isZero();

        assertThat(hosts.get(0).log()).containsOnlyOnce("h4-1 is NORMAL").containsOnlyOnce("h4-1 is DECOMMISSIONED");
        for (var host : all) {
            assertNoWarning(host);
        }
    }

    private TestHost host(String name, String rack, TestLan.Place place, List<TestLan.Place> seeds, int nodes)
            throws IOException {
        var host = TestHost.of(folder, name, rack, place, seeds, nodes);
        host.useLongTimeouts();
        // The default. Akka warns if a request to join is unanswered for twice this time.
        host.option("-Dakka.cluster.seed-node-timeout=5s");
        // Other tests load the disk. A host with a slow disk also warns when it stops being ready.
        host.option("-Dringsim.host.disk-warnings.sync=1h");
        return host;
    }

    /** Starts each host after the previous one listens, so that the first ones contact seeds that do not run yet. */
    private static void startOneByOne(List<TestHost> hosts) throws IOException {
        for (var host : hosts) {
            host.startCommand();
            host.page("/alive");
        }
        TestHost.awaitUp(hosts, hosts.size());
        for (var host : hosts) {
            Wait.until(
                    host.name() + " has logged that it is ready",
                    () -> host.log().lastIndexOf(": ready for clients")
                            > host.log().lastIndexOf("is running"));
        }
    }

    private static void assertNoWarning(TestHost host) throws IOException {
        assertThat(host.log().lines())
                .as("the log of %s", host.name())
                .anyMatch(line -> line.contains(" INFO "))
                .filteredOn(line -> line.matches("(?i).*\\b(WARN|WARNING|ERROR)\\b.*") && !line.contains(" INFO "))
                .filteredOn(OVERLOAD.asPredicate().negate())
                .isEmpty();
    }
}
