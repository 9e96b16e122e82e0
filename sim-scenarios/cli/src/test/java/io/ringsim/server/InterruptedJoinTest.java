package io.ringsim.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.SplittableRandom;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Interrupts the join of a real process, which streams one table from three sources.
 *
 * <p>The sources barely stream unless the test raises their throttle. So each interruption comes at a known number of
 * files, however long a restart takes, and no session has committed the table, which a restart would stream again.
 */
@Tag("processes")
@Tag("nightly")
@ExtendWith(HostLogs.class)
class InterruptedJoinTest {
    private static final int SOURCES = 3;

    /** Below the compaction threshold that the hosts are given. */
    private static final int SSTABLES = 24;

    private static final int ROWS_PER_SSTABLE = 100;
    private static final int KEY_BYTES = 1000;

    private static final String CRAWLING = "4KiB/s";
    private static final String ADVANCING = "64KiB/s";
    private static final String FINISHING = "24MiB/s";

    private static final Pattern RECEIVING = Pattern.compile("Receiving (\\d+) files, (\\d+) bytes total");
    private static final Pattern ACKNOWLEDGED = Pattern.compile("Already sent (\\d+) files");

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path folder;

    private final TestLan lan = new TestLan();
    private final List<TestLan.Place> seeds = new ArrayList<>();
    private final List<TestHost> sources = new ArrayList<>();

    @AfterEach
    void end() {
        lan.close();
    }

    @Test
    void killingASourceAndThenTheJoinerCostsAtMostAFifthMoreBytes(TestReporter reporter) throws Exception {
        startAndFillSources();
        var joiner = startJoiner();
        long selected = awaitSelection(joiner);

        // A host's counters end with its process, so each is read just before the kill.
        advanceTo(SSTABLES / 3);
        var killed = sources.getFirst();
        long sent = streamed(killed, "sent");
        killed.kill();
        killed.start();

        advanceTo(2 * SSTABLES / 3);
        assertThat(sstables(joiner))
                .as("SSTables that the joiner has committed")
                .isZero();
        long received = streamed(joiner, "received");
        joiner.kill();
        assertThat(keptLabels(joiner)).hasSizeGreaterThanOrEqualTo(SOURCES * 2 * SSTABLES / 3);
        joiner.startCommand();

        assertThat(awaitSelection(joiner)).as("the selection after the restart").isEqualTo(selected);
        sources.forEach(source -> throttle(source, FINISHING));
        var all = Stream.concat(sources.stream(), Stream.of(joiner)).toList();
        TestHost.awaitUp(all, SOURCES + 1);

        sent += sources.stream().mapToLong(source -> streamed(source, "sent")).sum();
        received += streamed(joiner, "received");
        reporter.publishEntry("bytes", "%d selected, %d sent, %d received".formatted(selected, sent, received));
        // What a process streams between that reading and its death is counted only by its peer.
        assertThat(Math.max(sent, received)).as("streamed bytes").isBetween(selected, selected * 6 / 5);
        for (var host : all) {
            awaitNoKeptFiles(host);
        }
        // The comparison comes first, because a read at QUORUM would hide and repair a row that the joiner lacks.
        assertThat(joiner.operate("repair?node=h4-1&preview=true")).contains(": 0 ranges differ");
        int rows = SSTABLES * ROWS_PER_SSTABLE;
        assertThat(killed.tell("verify " + keys())).isEqualTo("verified " + rows + " of " + rows);
    }

    @Test
    void aGracefulStopKeepsTheJoinersFilesAndACancellationDeletesThem() throws Exception {
        startAndFillSources();
        var joiner = startJoiner();
        awaitSelection(joiner);
        advanceTo(SSTABLES / 3);
        var kept = keptLabels(joiner);
        assertThat(kept).hasSizeGreaterThanOrEqualTo(SOURCES * SSTABLES / 3);

        joiner.terminate();
        assertThat(keptLabels(joiner)).as("after the stop").containsAll(kept);

        joiner.startCommand();
        awaitSelection(joiner);
        advanceTo(SSTABLES / 2);
        assertThat(keptLabels(joiner)).as("in the next sessions").containsAll(kept);
        assertThat(metric(joiner, "ringsim_stream_reused_bytes_total")).isPositive();

        joiner.operate("cancel");
        awaitNoKeptFiles(joiner);
        assertThat(sstables(joiner)).isZero();
    }

    private TestHost host(String name, TestLan.Place place) throws IOException {
        var host = TestHost.of(folder, name, "r1", place, seeds, 1);
        host.useLongTimeouts();
        host.option("-Dringsim.host.storage.min-threshold=32");
        host.option("-Dringsim.host.stream-throughput-outbound=" + CRAWLING);
        return host;
    }

    private void startAndFillSources() throws IOException {
        for (int i = 1; i <= SOURCES; i++) {
            seeds.add(lan.place("h" + i));
        }
        for (int i = 1; i <= SOURCES; i++) {
            sources.add(host("h" + i, seeds.get(i - 1)));
            sources.getLast().start();
        }
        TestHost.awaitUp(sources, SOURCES);
        var random = new SplittableRandom(1);
        for (int i = 0; i < SSTABLES; i++) {
            var keys = Stream.generate(() -> randomKey(random))
                    .limit(ROWS_PER_SSTABLE)
                    .toList();
            Files.write(keys(), keys, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
            var batch = Files.write(folder.resolve("batch"), keys);
            assertThat(sources.getFirst().tell("load " + batch)).isEqualTo("loaded " + keys.size());
            sources.forEach(source -> source.operate("flush"));
        }
        for (var source : sources) {
            assertThat(sstables(source)).as("SSTables of %s", source.name()).isEqualTo(SSTABLES);
        }
    }

    /** The key gives a row its size, because the value repeats it. */
    private static String randomKey(SplittableRandom random) {
        var bytes = new byte[KEY_BYTES / 2];
        random.nextBytes(bytes);
        return HexFormat.of().formatHex(bytes);
    }

    private Path keys() {
        return folder.resolve("keys");
    }

    private TestHost startJoiner() throws IOException {
        var joiner = host("h4", lan.place("h4"));
        joiner.startCommand();
        return joiner;
    }

    /** Waits until each source has announced a part of each of its SSTables, and returns the size of all parts. */
    private static long awaitSelection(TestHost joiner) {
        Wait.until(
                "each source has announced its files",
                () -> RECEIVING.matcher(netstats(joiner)).results().count() == SOURCES);
        var sessions = RECEIVING.matcher(netstats(joiner)).results().toList();
        assertThat(sessions).hasSize(SOURCES).allMatch(session -> Integer.parseInt(session.group(1)) == SSTABLES);
        return sessions.stream()
                .mapToLong(session -> Long.parseLong(session.group(2)))
                .sum();
    }

    /** Lets each source stream until the joiner has acknowledged that many of its files. */
    private void advanceTo(int files) {
        for (var source : sources) {
            awaitAcknowledged(source, 0);
            throttle(source, ADVANCING);
            awaitAcknowledged(source, files);
            throttle(source, CRAWLING);
        }
    }

    private static void awaitAcknowledged(TestHost source, int files) {
        Wait.until(
                source.name() + " has a session with " + files + " acknowledged files",
                () -> ACKNOWLEDGED
                        .matcher(netstats(source))
                        .results()
                        .anyMatch(session -> Integer.parseInt(session.group(1)) >= files));
    }

    private static void throttle(TestHost source, String rate) {
        source.operate("set?stream_throughput_outbound=" + rate);
    }

    private static String netstats(TestHost host) {
        return host.page("/netstats?format=text");
    }

    private static long streamed(TestHost host, String direction) {
        return metric(host, "ringsim_streamed_bytes_total{direction=\"" + direction + "\"}");
    }

    private static long metric(TestHost host, String sample) {
        return (long) Scraped.of(host.page("/metrics")).value(sample);
    }

    private static long sstables(TestHost host) {
        return files(host, "data/shop/orders").stream()
                .filter(name -> name.endsWith("-Data.db"))
                .count();
    }

    /** Each kept file that survives its process has one label. */
    private static List<String> keptLabels(TestHost host) {
        return files(host, "incoming").stream()
                .filter(name -> name.endsWith(".label"))
                .toList();
    }

    private static void awaitNoKeptFiles(TestHost host) {
        Wait.untilAsserted(
                host.name() + " keeps no files",
                () -> assertThat(files(host, "incoming")).isEmpty());
    }

    /** Returns the names in a directory of the host's node, which need not exist. */
    private static List<String> files(TestHost host, String directory) {
        var path = host.data().resolve(host.name() + "-1").resolve(directory);
        return Stream.ofNullable(path.toFile().listFiles())
                .flatMap(Stream::of)
                .map(File::getName)
                .toList();
    }
}
