package io.ringsim.server;

import static io.ringsim.server.RoundsLoad.PERMANENT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import com.datastax.oss.driver.api.core.DriverException;
import io.ringsim.runtime.Randomness;
import io.ringsim.server.ClientHistory.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs three {@code ringsim node} processes under DDL and QUORUM writes through all of them. Each round cuts a host off
 * from its peers, but not from its clients, and kills hosts. Later rounds also keep the partition for
 * longer, and stop or freeze hosts. After each round, the hosts must have one ring and one schema, and what each host
 * returns must agree with the {@link ClientHistory}. The default is two rounds. To run more:
 *
 * <pre>mvn verify -pl sim-scenarios/cli -am -Dtest=DeployedRoundsTest -Dringsim.rounds=10</pre>
 *
 * <p>{@code -Dringsim.seed=N} generates different rounds. The seed does not control the timing of the processes.
 */
@Tag("processes")
@Tag("nightly")
@ExtendWith(HostLogs.class)
class DeployedRoundsTest {
    private static final int NODES = 2;
    private static final int ROWS = 20;
    private static final List<Integer> PAUSES = List.of(3, 8, 30);

    /** Kept after a failure. It contains the history, all data directories and the log of each host. */
    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path folder;

    private final Randomness random = Randomness.of(Long.getLong("ringsim.seed", 1));
    private final TestLan lan = new TestLan();
    private final ClientHistory history = new ClientHistory();
    private final List<TestLan.Place> places = new ArrayList<>();
    private final List<TestHost> hosts = new ArrayList<>();
    private final List<RoundsClient> clients = new ArrayList<>();
    private final long began = System.nanoTime();

    @AfterEach
    void end() throws IOException {
        clients.forEach(RoundsClient::close);
        lan.close();
        Files.write(
                folder.resolve("history"),
                history.entries().stream().map(Object::toString).toList());
    }

    @Test
    void nothingAcknowledgedIsLostAndNothingDeletedReturnsUnderKillsAndPartitions() throws Exception {
        assumeThat(lan.disconnectUnsupportedReason())
                .as("the reason why no host can be cut off")
                .isEmpty();
        for (int i = 1; i <= 3; i++) {
            places.add(lan.place("h" + i));
        }
        for (int i = 0; i < 3; i++) {
            hosts.add(configured(i, places));
            hosts.get(i).serveRoundsClient();
            hosts.get(i).startCommand();
        }
        awaitOneRing();
        places.forEach(place -> clients.add(new RoundsClient(place.address(), history)));
        ensure(clients.get(0), PERMANENT, true);

        for (int round = 1; round <= Integer.getInteger("ringsim.rounds", 2); round++) {
            report("round " + round);
            run(round);
            check(round);
        }
    }

    @SuppressWarnings("try") // the load only has to run while the block does
    private void run(int round) throws Exception {
        var recreated = "recreated" + round;
        var truncated = "truncated" + round;
        for (var table : List.of(recreated, truncated)) {
            ensure(random.pick(clients), table, true);
            fill(random.pick(clients), table);
        }
        assertThat(alterAtOnce(clients, PERMANENT)).contains(Outcome.ACKNOWLEDGED);
        try (var load = new RoundsLoad(round, List.of(recreated, truncated), clients, random.fork("load " + round))) {
            partition(recreated, round == 1 ? 0 : random.pick(PAUSES));
            var targets = round == 1 ? List.of(random.pick(hosts)) : someHosts();
            report("killing " + names(targets));
            for (var host : targets) {
                host.kill();
            }
            restart(targets, round == 1 ? 1 : 10);
            if (round > 1) {
                awaitOneRing();
                stopOrFreeze();
            }
            awaitOneRing();
            var client = random.pick(clients);
            acknowledged(() -> client.truncate(truncated)); // while hints for the table are still stored
            fill(client, truncated);
        }
    }

    /** Cuts a host off. The others replace a table, while the host tries to alter the table's previous version. */
    private void partition(String table, int seconds) throws Exception {
        int minority = random.nextInt(3);
        var name = hosts.get(minority).name();
        var majority = clients.get((minority + 1) % 3);
        report("cutting off " + name + ", for " + seconds + " s longer than the changes take");
        lan.isolate(places.get(minority), places);
        var minorityChanges = CompletableFuture.supplyAsync(
                () -> alterAtOnce(List.of(clients.get(minority), clients.get(minority)), table),
                task -> new Thread(task).start());
        Wait.until(
                "the majority marks " + name + " down",
                () -> hosts.get((minority + 1) % 3).nodesUp() <= 2 * NODES);
        ensure(majority, table, false);
        ensure(majority, table, true);
        fill(majority, table);
        assertThat(clients.get(minority).addColumn(table, "c" + RoundsLoad.nextId()))
                .as("an ALTER through a host that is cut off")
                .isNotEqualTo(Outcome.ACKNOWLEDGED);
        assertThat(minorityChanges.join()).doesNotContain(Outcome.ACKNOWLEDGED);
        pause(seconds);
        lan.reconnectAll();
        if (seconds == 0 || random.nextBoolean()) { // otherwise the next fault hits a ring that is still healing
            awaitOneRing();
        }
    }

    private static List<Outcome> alterAtOnce(List<RoundsClient> through, String table) {
        var sent = through.stream()
                .map(client -> CompletableFuture.supplyAsync(
                        () -> client.addColumn(table, "c" + RoundsLoad.nextId()), task -> new Thread(task).start()))
                .toList();
        return sent.stream().map(CompletableFuture::join).toList();
    }

    private static void fill(RoundsClient client, String table) {
        for (int i = 0; i < ROWS; i++) {
            acknowledged(() -> client.insert(table, RoundsLoad.nextId()));
        }
    }

    private static void acknowledged(Supplier<Outcome> statement) {
        Wait.until("a statement is acknowledged", () -> statement.get() == Outcome.ACKNOWLEDGED);
    }

    /** Repeats CREATE or DROP until it is acknowledged, or an attempt with an unknown outcome has taken effect. */
    private static void ensure(RoundsClient client, String table, boolean exists) {
        Wait.until(table + (exists ? " is created" : " is dropped"), () -> {
            var outcome = exists ? client.create(table) : client.drop(table);
            return outcome == Outcome.ACKNOWLEDGED || read(() -> client.hasTable(table)) == exists;
        });
    }

    private void stopOrFreeze() throws Exception {
        var targets = someHosts();
        int seconds = random.pick(PAUSES);
        switch (random.nextInt(3)) {
            case 0 -> {
                report("stopping " + names(targets));
                for (var host : targets) {
                    assertThat(host.terminate())
                            .as("exit code of %s", host.name())
                            .isZero();
                }
                restart(targets, 10);
            }
            case 1 -> {
                report("freezing " + names(targets) + " for " + seconds + " s");
                signal(targets, "STOP");
                pause(seconds);
                signal(targets, "CONT");
            }
            default -> {
                var first = targets.get(0);
                var others = hosts.stream().filter(host -> host != first).toList();
                report("killing " + first.name() + ", and starting it while the others are frozen for " + seconds
                        + " s");
                first.kill();
                signal(others, "STOP");
                restart(List.of(first), 1);
                pause(seconds);
                signal(others, "CONT");
            }
        }
    }

    /** Picks one, two or all hosts, in random order. */
    private List<TestHost> someHosts() {
        var shuffled = new ArrayList<>(hosts);
        random.shuffle(shuffled);
        return shuffled.subList(0, random.pick(List.of(1, 1, 2, 3, 3)));
    }

    private static List<String> names(List<TestHost> some) {
        return some.stream().map(TestHost::name).toList();
    }

    private static void signal(List<TestHost> some, String signal) throws Exception {
        for (var host : some) {
            host.signal(signal);
        }
    }

    /** Starts hosts one at a time, each with its seeds in another order. */
    private void restart(List<TestHost> some, int secondsMax) throws IOException {
        for (var host : some) {
            pause(random.nextInt(secondsMax));
            var seeds = new ArrayList<>(places);
            random.shuffle(seeds);
            configured(hosts.indexOf(host), seeds);
            host.startCommand();
        }
    }

    private TestHost configured(int index, List<TestLan.Place> seeds) throws IOException {
        return TestHost.of(folder, "h" + (index + 1), "r" + (index + 1), places.get(index), seeds, NODES);
    }

    private static void pause(int seconds) {
        LockSupport.parkNanos(TimeUnit.SECONDS.toNanos(seconds));
    }

    private void awaitOneRing() {
        TestHost.awaitUp(hosts, 3 * NODES);
        Wait.until(
                "the drivers are connected",
                () -> clients.stream().allMatch(client -> client.nodes().size() == NODES));
        report("one ring");
    }

    private void check(int round) {
        awaitOneRing();
        assertThat(hosts.stream().map(host -> host.page("/ring")).distinct())
                .as("the ring as each host sees it")
                .hasSize(1);
        Wait.until(
                "all nodes have one schema",
                () -> read(() -> clients.stream()
                                .flatMap(client -> client.schemas().stream())
                                .distinct()
                                .count())
                        == 1);
        for (var client : clients) {
            var verdict = history.check(read(client::readAll));
            assertThat(verdict.violations()).as("see %s", folder).isEmpty();
            assertThat(verdict.present())
                    .anyMatch(item -> item.startsWith(PERMANENT + "/row/"))
                    .anyMatch(item -> item.startsWith(PERMANENT + "/column/"));
            assertThat(verdict.removed()).anyMatch(item -> item.startsWith("truncated" + round + "/row/"));
            report("present as required: " + count(verdict.present()) + "; absent: " + count(verdict.removed()));
        }
    }

    /** Repeats a read until it succeeds, because a read that fails proves nothing. */
    private static <T> T read(Supplier<T> read) {
        for (int attempt = 1; ; attempt++) {
            try {
                return read.get();
            } catch (DriverException failed) {
                if (attempt == 30) {
                    throw failed;
                }
                pause(1);
            }
        }
    }

    /** Counts items by table and kind, over all rounds. */
    private static Map<String, Integer> count(Set<String> items) {
        var counts = new TreeMap<String, Integer>();
        items.forEach(
                item -> counts.merge(item.replaceAll("\\d*/(\\w*).*", " $1").strip(), 1, Integer::sum));
        return counts;
    }

    private void report(String step) {
        System.out.println(TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - began) + " s: " + step);
    }
}
