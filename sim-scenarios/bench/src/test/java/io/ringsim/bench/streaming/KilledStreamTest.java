package io.ringsim.bench.streaming;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.bench.storage.SampleRows;
import io.ringsim.data.MerkleTree;
import io.ringsim.ring.Partitioner;
import io.ringsim.ring.Token.LongToken;
import io.ringsim.ring.TokenRange;
import io.ringsim.runtime.Randomness;
import io.ringsim.server.HostLogs;
import io.ringsim.server.Wait;
import io.ringsim.spi.RangeStreamer.Finished;
import io.ringsim.spi.RangeStreamer.Prepared;
import io.ringsim.streaming.Throughput;
import io.ringsim.streaming.channel.DataChannelSettings;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/**
 * Streams between two processes, and kills one of them or breaks the link at a random time. No partial data may become
 * visible, nothing may leak, and a retry must transfer all data.
 *
 * <p>{@code -Dringsim.kills=N} sets the number of kills per test.
 */
@ExtendWith(HostLogs.class)
@Tag("full")
class KilledStreamTest {
    private static final int KILLS = Integer.getInteger("ringsim.kills", 2);
    private static final int RETRIES_MAX = 5;
    private static final long SSTABLES = 4;
    private static final long BYTES = 8L << 20;

    /** A throughput at which a transfer takes half a second, so that a kill can interrupt it. */
    private static final Throughput THROUGHPUT = Throughput.of(64 << 20, 0);

    private static final int LATEST_KILL_MILLIS = 650;
    /** One in this many kills happens before the session is prepared. */
    private static final int EARLY = 8;

    /** The time in which a kill or a silent break is noticed. On a busy machine, a new JVM is silent for several seconds. */
    private static final Duration TIMEOUT = Duration.ofSeconds(12);

    /** The failures of a retry that say nothing about the retry: it detected the restart, or the machine is overloaded. */
    private static final Pattern INCONCLUSIVE = Pattern.compile(
            "has moved to another host|sent no heartbeat for|no message received for|no content transferred for");

    private static final StreamingHost.Settings SETTINGS =
            StreamedData.settings().withHostTimeout(TIMEOUT);

    private static final List<TokenRange> ALL =
            List.of(new TokenRange(Partitioner.MURMUR3.minimum(), Partitioner.MURMUR3.minimum()));
    /** Partial ranges, so that sections are streamed rather than entire SSTables. */
    private static final List<TokenRange> SLICES = List.of(
            new TokenRange(new LongToken(Long.MIN_VALUE + 1), new LongToken(-1_000)),
            new TokenRange(new LongToken(1_000), new LongToken(Long.MAX_VALUE - 1_000)));

    @TempDir
    private Path directory;

    private final PeerProcesses processes = new PeerProcesses(KILLS + 1, THROUGHPUT.outbound(), TIMEOUT);
    private Path source = Path.of("");

    @BeforeEach
    void fill() throws IOException {
        source = Files.createDirectories(directory.resolve("source"));
        try (var host = host(SETTINGS)) {
            var node = host.startNode("source", source, Throughput.UNLIMITED);
            StreamedData.write(node.engine(), (int) SSTABLES, BYTES);
            host.stop(node);
        }
    }

    @AfterEach
    void end() {
        processes.close();
    }

    private StreamingHost host(StreamingHost.Settings settings) {
        return StreamingHost.start(processes::hostOf, settings);
    }

    /** One interrupted transfer. */
    private record Kill(int number, Randomness random) {
        static Kill of(int number, String what) {
            return new Kill(number, Randomness.of(number).fork(what));
        }

        String target() {
            return "target" + number;
        }

        List<TokenRange> ranges() {
            return number % 2 == 0 ? ALL : SLICES;
        }
    }

    @Tag("nightly")
    @Test
    void killingTheSenderLeavesNoPartialDataAndARetrySucceeds() throws Exception {
        try (var host = host(SETTINGS)) {
            processes.at(host.address());
            var data = trees(host, source);
            var sender = processes.next(source);
            int failed = 0;
            for (int i = 0; isAnotherKillDue(i, failed); i++) {
                var kill = Kill.of(i, "kill a sender");
                var target = host.startNode(kill.target(), directory.resolve(kill.target()), Throughput.UNLIMITED);

                var first = stream(host, target, kill, sender::kill);

                sender = processes.next(source);
                failed += first.succeeded() ? 0 : 1;
                againUnless(first, host, target, target, kill);
                hasAll(target, kill, data);
                host.stop(target);
            }
            assertThat(failed).as("kills that came in the middle").isPositive();
        }
    }

    @Test
    void aKilledReceiverRestartsWithoutPartialDataAndARetrySucceeds() throws Exception {
        try (var host = host(SETTINGS)) {
            processes.at(host.address());
            var data = trees(host, source);
            var sending = host.startNode("source", source, THROUGHPUT);
            var receiver = processes.next();
            int failed = 0;
            for (int i = 0; isAnotherKillDue(i, failed); i++) {
                var kill = Kill.of(i, "kill a receiver");
                var target = directory.resolve(kill.target());
                receiver.startNode(target);

                var first = stream(host, sending, kill, receiver::kill);

                receiver = processes.next();
                long visible = receiver.startNode(target);
                assertThat(visible).as("%s: %s", kill, first).isIn(first.succeeded() ? SSTABLES : 0L, SSTABLES);
                hasNothingLeft(target, visible, kill);
                if (!first.succeeded()) {
                    failed++;
                    whyItFailed(first, kill);
                    Wait.until("the sender is idle after " + kill, () -> host.countOpenResources(sending) == 0);
                    allOf(again(host, sending, kill), kill);
                }
                receiver.stop(kill.target());
                var node = host.startNode(kill.target(), target, Throughput.UNLIMITED);
                hasAll(node, kill, data);
                host.stop(node);
            }
            assertThat(failed).as("kills that came in the middle").isPositive();
        }
    }

    @Tag("nightly")
    @Test
    void aBrokenLinkLeavesNoPartialDataAndARetrySucceeds() throws Exception {
        var port = new AtomicInteger();
        try (var link = BreakingLink.open(port::get);
                var host = host(SETTINGS.withSessionTimeout(TIMEOUT)
                        .withDataChannels(new DataChannelSettings(
                                "127.0.0.1",
                                0,
                                "127.0.0.1",
                                link.port(),
                                Optional.empty(),
                                Duration.ofSeconds(10),
                                256)))) {
            port.set(host.contentPort());
            processes.at(host.address());
            var data = trees(host, source);
            var sender = processes.next(source);
            int failed = 0;
            long ourFiles = Long.MAX_VALUE;
            long theirFiles = Long.MAX_VALUE;
            for (int i = -1; i < KILLS; i++) { // the first transfer is not interrupted
                var kill = Kill.of(i, "break a link");
                var target = host.startNode(kill.target(), directory.resolve(kill.target()), Throughput.UNLIMITED);
                if (i >= 0) {
                    link.breakNext(breakingPoint(kill), kill.random().pick(List.of(BreakingLink.Break.values())));
                }

                var first = stream(host, target, kill, () -> {});

                failed += first.succeeded() ? 0 : 1;
                againUnless(first, host, target, target, kill);
                hasAll(target, kill, data);
                var peer = sender;
                Wait.until("the sender is idle after " + kill, () -> peer.countOpenResources("source") == 0);
                host.stop(target);
                theirFiles = neverMore(theirFiles, sender::openFiles, kill);
                link.clear();
                ourFiles = neverMore(ourFiles, PeerProcess::ownOpenFiles, kill);
            }
            assertThat(failed).as("links that broke in the middle").isPositive();
        }
    }

    /** On a busy machine a kill can come too late. More kills follow then, until one has interrupted a transfer. */
    private static boolean isAnotherKillDue(int kills, int interrupted) {
        return kills < KILLS || (interrupted == 0 && kills < KILLS + 10);
    }

    /** Returns the byte offset of the break. Some breaks happen during the connection's handshake. */
    private static long breakingPoint(Kill kill) {
        return kill.random().nextInt(EARLY) == 0
                ? kill.random().nextInt(64)
                : kill.random().nextLong(SSTABLES * BYTES);
    }

    /** Asserts that the count eventually drops to at most its value after the first transfer. */
    private static long neverMore(long once, LongSupplier count, Kill kill) {
        if (once == Long.MAX_VALUE) {
            return count.getAsLong();
        }
        Wait.untilAsserted(
                "no more files are open after " + kill,
                () -> assertThat(count.getAsLong()).isLessThanOrEqualTo(once));
        return once;
    }

    /**
     * Runs a stream plan, and kills a process either at a random time after the session is prepared or right at the
     * start.
     */
    private static Finished stream(StreamingHost host, StreamingHost.Node planning, Kill kill, Runnable killing)
            throws Exception {
        var prepared = new CompletableFuture<Boolean>();
        int millis = kill.random().nextInt(LATEST_KILL_MILLIS);
        if (kill.random().nextInt(EARLY) == 0) {
            prepared.complete(false);
        }
        // Not in the common pool, which may be busy starting the next process.
        var killed = prepared.thenRunAsync(
                killing,
                CompletableFuture.delayedExecutor(millis, TimeUnit.MILLISECONDS, task -> new Thread(task).start()));
        var transfers = StreamedData.transfers("source", kill.target(), kill.ranges());
        var finished = host.stream(planning, kill.target() + "-first", transfers, event -> {
                    if (event instanceof Prepared) {
                        prepared.complete(true);
                    }
                })
                .get(Wait.LIMIT.toSeconds(), TimeUnit.SECONDS);
        prepared.complete(false);
        killed.join();
        return finished;
    }

    /** Repeats the transfer until its result is conclusive. */
    private static Finished again(StreamingHost host, StreamingHost.Node planning, Kill kill) throws Exception {
        var transfers = StreamedData.transfers("source", kill.target(), kill.ranges());
        for (int attempt = 1; ; attempt++) {
            var again = host.stream(planning, kill.target() + "-again" + attempt, transfers, event -> {})
                    .get(Wait.LIMIT.toSeconds(), TimeUnit.SECONDS);
            if (attempt == RETRIES_MAX
                    || again.sessions().stream()
                            .noneMatch(session ->
                                    INCONCLUSIVE.matcher(session.failure()).find())) {
                return again;
            }
        }
    }

    /** Unless the first attempt succeeded, checks that no data is visible and repeats the transfer. */
    private static void againUnless(
            Finished first, StreamingHost host, StreamingHost.Node planning, StreamingHost.Node target, Kill kill)
            throws Exception {
        if (first.succeeded()) {
            return;
        }
        whyItFailed(first, kill);
        var table = target.engine().table(SampleRows.TABLE.id());
        assertThat((long) table.sstableCount())
                .as("%s", kill)
                .isIn(0L, SSTABLES); // all data is present if only the final message was lost
        Wait.until("the receiver is idle after " + kill, () -> host.countOpenResources(target) == 0);
        allOf(again(host, planning, kill), kill);
    }

    private static void whyItFailed(Finished first, Kill kill) {
        assertThat(first.sessions())
                .as("%s", kill)
                .isNotEmpty()
                .allMatch(session -> !session.failure().isEmpty());
    }

    private static void allOf(Finished again, Kill kill) {
        assertThat(again.sessions())
                .as("%s", kill)
                .isNotEmpty()
                .allSatisfy(session -> assertThat(session.failure()).isEmpty());
    }

    private static void hasNothingLeft(Path target, long sstables, Kill kill) {
        try (var all = Files.walk(target)) {
            var names = all.map(path -> String.valueOf(path.getFileName())).toList();
            assertThat(names).as("%s", kill).noneMatch(name -> name.endsWith(".tmp"));
            assertThat(names.stream().filter(name -> name.endsWith("-Data.db")))
                    .as("%s", kill)
                    .hasSize((int) sstables);
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    private static List<MerkleTree> trees(StreamingHost host, Path directory) {
        var node = host.startNode("source", directory, Throughput.UNLIMITED);
        var ranges = new ArrayList<>(ALL);
        ranges.addAll(SLICES);
        var trees = ranges.stream().map(range -> tree(node, range)).toList();
        host.stop(node);
        return trees;
    }

    private static MerkleTree tree(StreamingHost.Node node, TokenRange range) {
        try {
            return node.engine().table(SampleRows.TABLE.id()).merkleTree(range, 10, Long.MIN_VALUE);
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    private static void hasAll(StreamingHost.Node target, Kill kill, List<MerkleTree> data) {
        for (var range : kill.ranges()) {
            var expected =
                    data.stream().filter(tree -> tree.range().equals(range)).findFirst();
            assertThat(tree(target, range).difference(expected.orElseThrow()))
                    .as("%s", kill)
                    .isEmpty();
        }
    }
}
