package io.ringsim.server;

import static io.ringsim.server.TestHost.awaitUp;
import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.runtime.TestTier;
import io.ringsim.storage.disk.RealDisk;
import io.ringsim.storage.sstable.SSTableFiles;
import io.ringsim.storage.sstable.SSTableVerifier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests a ring of real processes with real files under continuous QUORUM writes, while hosts join, leave, are killed
 * and are partitioned. {@code -Dringsim.rounds=N} repeats the kill and partition phase N times. From the second round
 * on, a host is also frozen.
 */
@Tag("processes")
@ExtendWith(HostLogs.class)
class DeployedRingTest {
    private static final int NODES = 2;

    /** The actors of an idle node. */
    private static final List<String> PARTS =
            List.of("store", "membership", "streamer", "coordinator", "coordinator/hints", "repairs", "load-broadcast");

    /** Kept after a failure. It contains the acknowledged writes, all data directories and the output of each host. */
    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path folder;

    private final TestLan lan = new TestLan();
    private final List<TestLan.Place> seeds = new ArrayList<>();

    /** The hosts that are currently in the ring. */
    private final List<TestHost> hosts = new ArrayList<>();

    private final List<TestHost> departed = new ArrayList<>();

    @AfterEach
    void end() {
        lan.close();
    }

    @Test
    void noAcknowledgedWriteIsLostWhileHostsJoinLeaveCrashAndArePartitioned(TestReporter reporter) throws Exception {
        reporter.publishEntry(
                "network",
                lan.disconnectUnsupportedReason()
                        .map(why -> "no host can be cut off, each time one is frozen instead: " + why)
                        .orElse("a namespace for each host, cut off by pulling its cable"));
        begin();
        readWhileFrozen(hosts.get(2));
        var fourth = host("h4", "r1");
        hosts.add(fourth);
        fourth.start();
        awaitUp(hosts, 4 * NODES);
        fourth.startWriting();

        leave(hosts.get(0));

        for (int round = 0; round < Integer.getInteger("ringsim.rounds", TestTier.choose(1, 2)); round++) {
            killAndStartAgain(hosts.get(round % 2));
            cutOffAndHeal(hosts.get(1 - round % 2));
            if (round > 0) {
                freeze(hosts.get(2));
            }
        }

        var first = hosts.get(0);
        // A connection that is still in TCP's backoff after the partition can time out, and fail the first attempt.
        Wait.untilAsserted("the rebuild completes", () -> first.operate("rebuild?node=" + first.name() + "-1"));
        for (var operation : List.of("repair", "cleanup")) {
            first.operate(operation + "?node=" + first.name() + "-1");
        }

        verify();
        account();
        stopAll();
    }

    @Tag("nightly")
    @Test
    void aRepairRestoresACorruptReplicaWithoutARestartAndAHostThenJoins() throws Exception {
        begin();
        var first = hosts.get(0);
        for (var host : hosts) {
            assertThat(host.tell("pause")).startsWith("paused");
        }
        first.operate("flush?node=h1-1");
        try (var files = Files.walk(first.data().resolve("h1-1/data"))) {
            var data = files.filter(file -> file.toString().endsWith("Data.db")
                            && !file.toString().contains("system"))
                    .findFirst()
                    .orElseThrow();
            var bytes = Files.readAllBytes(data);
            bytes[bytes.length / 2] ^= 1;
            Files.write(data, bytes, StandardOpenOption.WRITE);
        }

        assertThat(first.operate("repair?node=h1-1"))
                .containsPattern("Filling \\d+ incomplete ranges? of shop\\.orders on h1-1");

        assertThat(first.operate("repair?node=h1-1&preview=true")).contains(": 0 ranges differ");
        var fourth = host("h4", "r1");
        hosts.add(fourth);
        fourth.start();
        awaitUp(hosts, 4 * NODES);
        assertThat(fourth.tell("verify " + first.acknowledged())).matches("verified (\\d+) of \\1");
    }

    private void begin() throws IOException {
        for (int i = 1; i <= 3; i++) {
            seeds.add(lan.place("h" + i));
        }
        for (int i = 1; i <= 3; i++) {
            hosts.add(TestHost.of(folder, "h" + i, "r" + i, seeds.get(i - 1), seeds, NODES));
        }
        for (var host : hosts) {
            host.start();
        }
        awaitUp(hosts, 3 * NODES);
        for (var host : hosts) {
            host.startWriting();
        }
    }

    private TestHost host(String name, String rack) throws IOException {
        return TestHost.of(folder, name, rack, lan.place(name), seeds, NODES);
    }

    /** Decommissions all nodes of a host, which then leaves the cluster and exits. */
    private void leave(TestHost host) throws Exception {
        var output = host.operate("leave");
        assertThat(output.lines().filter(line -> line.contains("\"DECOMMISSIONED\"")))
                .hasSize(NODES);
        assertThat(host.awaitEnd()).isEqualTo(new TestHost.End("stopped", 0));
        hosts.remove(host);
        departed.add(host);
        awaitUp(hosts, 3 * NODES);
    }

    private void killAndStartAgain(TestHost host) throws Exception {
        int before = generation(host);
        host.kill();
        awaitUp(others(host), 2 * NODES);
        startAgain(host);
        assertThat(generation(host)).isGreaterThan(before);
    }

    private static int generation(TestHost host) {
        return Integer.parseInt(host.page("/info").replaceAll("(?s).*?\"generation\": (\\d+).*", "$1"));
    }

    private void startAgain(TestHost host) throws IOException {
        host.start();
        awaitUp(hosts, 3 * NODES);
        host.startWriting();
    }

    private void cutOffAndHeal(TestHost host) throws Exception {
        if (lan.disconnectUnsupportedReason().isPresent()) {
            freeze(host);
            return;
        }
        lan.cut(host.name());
        awaitUp(others(host), 2 * NODES);
        lan.plug(host.name());
        awaitUp(hosts, 3 * NODES);
    }

    /** Freezes a host: its network is connected, but the process does not respond. */
    private void freeze(TestHost host) throws Exception {
        host.signal("STOP");
        awaitUp(others(host), 2 * NODES);
        host.signal("CONT");
        awaitUp(hosts, 3 * NODES);
    }

    /** Speculative retry hides a frozen host from the reads of the others, before and after they mark it down. */
    private void readWhileFrozen(TestHost frozen) throws Exception {
        var readers = Executors.newCachedThreadPool();
        frozen.signal("STOP");
        var replies = readers.invokeAll(others(frozen).stream()
                .<Callable<String>>map(host -> () -> host.tell("read 30"))
                .toList());
        frozen.signal("CONT");
        readers.shutdown();
        for (var reply : replies) {
            assertThat(reply.get()).isEqualTo("failed []");
        }
        awaitUp(hosts, 3 * NODES);
    }

    private List<TestHost> others(TestHost host) {
        return hosts.stream().filter(each -> each != host).toList();
    }

    private void verify() throws IOException {
        for (var host : hosts) {
            assertThat(host.tell("pause")).startsWith("paused");
        }
        Files.writeString(folder.resolve("ring.json"), hosts.get(0).page("/ring"));
        var writers = new ArrayList<>(departed);
        writers.addAll(hosts);
        for (int i = 0; i < writers.size(); i++) {
            var writer = writers.get(i);
            var reader = hosts.get(i % hosts.size());
            int written = Files.readAllLines(writer.acknowledged()).size();
            assertThat(written).as("writes that %s acknowledged", writer.name()).isPositive();
            assertThat(reader.tell("verify " + writer.acknowledged()))
                    .as("%s reads what %s wrote", reader.name(), writer.name())
                    .isEqualTo("verified " + written + " of " + written);
        }
        Wait.untilAsserted(
                "all hosts see the same ring, without h1",
                () -> assertThat(hosts.stream().map(host -> host.page("/ring")).distinct())
                        .singleElement()
                        .asString()
                        .doesNotContain("\"h1-"));
    }

    /** Waits until each node has only its permanent actors, and no deleted file is still open. Hints are sent first. */
    private void account() {
        for (var host : hosts) {
            Wait.untilAsserted(host.name() + " is idle", () -> {
                assertThat(host.page("/netstats")).contains("\"streams\": []");
                assertThat(actors(host)).isEqualTo(actorsAtRest(host));
                assertThat(host.deletedAndOpen())
                        .as("files that are still open")
                        .isEmpty();
            });
        }
    }

    private static SortedSet<String> actors(TestHost host) throws IOException {
        return new TreeSet<>(List.of(host.tell("actors").split(" ", -1)));
    }

    private static SortedSet<String> actorsAtRest(TestHost host) {
        var actors = new TreeSet<>(List.of("ring-cluster", "readiness", "directories"));
        for (int i = 1; i <= NODES; i++) {
            var node = host.name() + "-" + i;
            actors.add(node);
            actors.add("repair-scheduler-" + i);
            for (var part : PARTS) {
                actors.add(node + "/" + part);
            }
        }
        return actors;
    }

    private void stopAll() throws Exception {
        for (var host : hosts) {
            assertThat(host.stop()).as("%s stops in order", host.name()).isEqualTo(new TestHost.End("stopped", 0));
        }
        hosts.addAll(departed);
        for (var host : hosts) {
            for (int node = 1; node <= NODES; node++) {
                check(host.data().resolve(host.name() + "-" + node));
            }
        }
    }

    /**
     * Checks that each file of a node belongs to a fully readable table and that no commit log remains to be replayed.
     * Some files of compacted SSTables may remain if the process exited while deleting them; the next start removes
     * them.
     */
    private static void check(Path node) throws IOException {
        var keyspace = RealDisk.at(node.resolve("data/shop"));
        var tables = SSTableFiles.list(keyspace, "orders");
        assertThat(SSTableFiles.cleanTemporary(keyspace, "orders"))
                .as("what is left in %s", node)
                .noneMatch(file -> file.endsWith(".tmp"));
        for (var table : tables) {
            assertThat(SSTableVerifier.verify(keyspace, "orders", table))
                    .as("SSTable %s of %s", table, node)
                    .isEmpty();
        }
        try (var files = Files.walk(node)) {
            assertThat(files.filter(Files::isRegularFile)
                            .map(file -> node.relativize(file).toString())
                            .filter(file -> !file.startsWith("data/shop/orders/rs-"))
                            .filter(file -> !file.startsWith("data/system/hints/"))
                            .filter(file -> !file.startsWith("reserve/"))
                            .map(file -> file.replaceFirst("-\\p{XDigit}+", "-*")))
                    .containsExactlyInAnyOrder(
                            "lock",
                            "inventory",
                            "node-record",
                            "data/identity-*",
                            "data/shop/orders/manifest",
                            "commitlog/identity-*",
                            "commitlog/synced",
                            "commitlog/CommitLog-*.log");
        }
    }
}
