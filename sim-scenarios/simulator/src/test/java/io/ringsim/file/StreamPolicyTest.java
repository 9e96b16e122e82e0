package io.ringsim.file;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.history.Limit;
import io.ringsim.history.RunListener;
import io.ringsim.history.RunResult;
import io.ringsim.input.Problems;
import io.ringsim.input.Source;
import io.ringsim.operation.StreamRanges;
import io.ringsim.plugin.PluginOptions;
import io.ringsim.run.RingRunner;
import io.ringsim.scenario.Scenario;
import io.ringsim.sim.FaultContext;
import io.ringsim.sim.FaultPlugin;
import io.ringsim.sim.SimulatedRing;
import io.ringsim.spi.SessionRecord;
import io.ringsim.streaming.SessionMessage;
import io.ringsim.streaming.StreamPolicy;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The decisions of a {@link StreamPolicy} take effect, and a broken rule fails the session with the policy's name. */
public class StreamPolicyTest {
    private static final String RING = """
            ringsim: 1
            ring: { datacenters: { dc1: { nodes: 3, num_tokens: 4 } } }
            keyspaces:
              ks:
                replication: { class: SimpleStrategy, replication_factor: 3 }
                tables: { t: { data_per_node: 20MiB, sstables: 2 } }
            timeline:
              - { at: 1s, fault: corrupt-file, node: n1 }
              - { at: 1s, do: stream-ranges, node: n1, target: n2, keyspace: ks }
            """;

    /** A policy whose options script its decisions. */
    public static final class Scripted implements StreamPolicy {
        private String order = "";
        private String response = "";
        private Duration delay = Duration.ZERO;
        private long rate;
        private long busyRate;
        private Duration pause = Duration.ZERO;
        private long pauseRate;
        private int rateCalls;

        @Override
        public String name() {
            return "scripted";
        }

        @Override
        public void configure(PluginOptions options) {
            order = options.text("order", "default");
            response = options.text("response", "restart");
            delay = options.duration("delay", Duration.ZERO);
            rate = options.get("rate", Long::valueOf, Long.MAX_VALUE);
            busyRate = options.get("busy_rate", Long::valueOf, rate);
            pause = options.duration("pause", Duration.ZERO);
            pauseRate = options.get("pause_rate", Long::valueOf, 0L);
        }

        @Override
        public List<SessionRecord.File> order(
                List<SessionRecord.File> files, SessionRecord session, Measurements node) {
            var bySize = Comparator.comparingLong(SessionRecord.File::bytes);
            return switch (order) {
                case "smallest" -> files.stream().sorted(bySize).toList();
                case "largest" -> files.stream().sorted(bySize.reversed()).toList();
                case "skip" -> files.subList(1, files.size());
                case "repeat" -> files.stream().map(any -> files.get(0)).toList();
                default -> files;
            };
        }

        @Override
        public Response onDamagedFile(DamagedFile file, SessionRecord session, Measurements node) {
            return switch (response) {
                case "restart" -> Response.restart().after(delay);
                case "resume" -> Response.resume().after(delay);
                case "never" -> Response.restart().after(Duration.ofSeconds(Long.MAX_VALUE));
                case "fail" -> Response.fail("once is enough");
                default -> throw new IllegalStateException("no response");
            };
        }

        @Override
        public long rate(List<SessionRecord> sessions, Measurements node) {
            if (rateCalls++ < pause.toSeconds()) {
                return pauseRate;
            }
            return node.requests() > 0 && !node.latencyP99().isZero() ? busyRate : rate;
        }
    }

    /** Raises the throttle of all nodes. */
    public static final class Raise implements FaultPlugin {
        @Override
        public String name() {
            return "raise";
        }

        @Override
        public void inject(FaultContext context) {
            context.inject(Duration.ZERO, "{ do: set, stream_throughput_outbound: 1MiB/s }");
        }
    }

    private final ClassLoader before = Thread.currentThread().getContextClassLoader();

    @BeforeEach
    void install(@TempDir Path folder) throws IOException {
        var jar = SamplePlugins.jar(folder, Stream.of(Scripted.class.getName(), Raise.class.getName()));
        Thread.currentThread()
                .setContextClassLoader(new URLClassLoader(new URL[] {jar.toUri().toURL()}, before));
    }

    @AfterEach
    void uninstall() throws IOException {
        ((URLClassLoader) Thread.currentThread().getContextClassLoader()).close();
        Thread.currentThread().setContextClassLoader(before);
    }

    private static Scenario read(String options, String... settings) {
        var all = Stream.concat(
                Stream.of("model.stream_policy={ name: scripted, " + options + " }"), Stream.of(settings));
        return ScenarioReader.read(Source.of("s.yaml", RING), Path.of("."), all.toList(), new Problems());
    }

    private static RunResult run(Scenario scenario) {
        return new RingRunner().run(scenario, 42, RunListener.SILENT);
    }

    private static RunResult.SessionRun session(String options, String... settings) {
        var result = run(read(options, settings));
        assertThat(result.outcome()).as(result.reason()).isEqualTo(RunResult.Verdict.PASSED);
        return result.operations().get(0).sessions().get(0);
    }

    private static double seconds(String options, String... settings) {
        var session = session(options, settings);
        return session.ended().minus(session.started()).toMillis() / 1000.0;
    }

    @Test
    void filesAreSentAndNumberedInTheOrderOfThePolicy() {
        assertThat(sizesOfFiles("smallest"))
                .doesNotHaveDuplicates()
                .hasSizeGreaterThan(1)
                .isSorted();
        assertThat(sizesOfFiles("largest")).isSortedAccordingTo(Comparator.reverseOrder());
    }

    private static List<Long> sizesOfFiles(String order) {
        var builder = SimulatedRing.ofNodes(3)
                .rows(50, 100)
                .set("model.stream_policy", "{ name: scripted, order: " + order + " }");
        var files = new ArrayList<SessionMessage>();
        try (var ring = builder.start()) {
            ring.watchSessions(files::add);
            ring.operate(StreamRanges.of("n1", "n2", "ks")).await();
        }
        files.removeIf(message -> message.type() != SessionMessage.Type.FILE
                || !message.node().value().equals("n1"));
        assertThat(files).map(file -> file.file().orElseThrow()).isSorted();
        return files.stream().map(SessionMessage::bytes).toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {"{ data_per_node: 2MiB, sstables: 1 }", "{ rows: 300, row: 10KiB }"})
    void onlyAResumedRetrySkipsTheValidBytes(String table) {
        var tables = "keyspaces.ks.tables.t=" + table;
        var damage = "timeline.0.offset=400KiB";

        assertThat(session("response: restart", tables, damage).bytesSent())
                .isGreaterThan(session("response: resume", tables, damage).bytesSent() + 200_000);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 4_096})
    void aBriefDipToAnyRateOnlyDelaysTheSession(int rate) {
        assertThat(seconds("pause: 1s, pause_rate: " + rate, "model.streaming_socket_timeout=2m"))
                .isBetween(1.0, 5.0);
    }

    @Tag("full")
    @ParameterizedTest
    @CsvSource({"rate: 1048576, 24, 31", "pause: 10s, 9, 11"})
    void theTimeThatAPolicyAddsIsItsLimit(String options, int min, int max) {
        var limit = run(read(options)).operations().getFirst().limits().getFirst();

        assertThat(limit.kind()).isEqualTo(Limit.Kind.POLICY);
        assertThat(limit.time()).isBetween(Duration.ofSeconds(min), Duration.ofSeconds(max));
    }

    @Test
    void aPauseJustShortOfTheTimeoutOnlyDelaysTheSession() {
        assertThat(seconds("pause: 595s")).isBetween(595.0, 598.0);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ringsim | do: stream-ranges, node: n1, target: n2, keyspace: ks
            ringsim | do: bootstrap, node: n4
            2.1     | do: bootstrap, node: n4
            4.1     | do: bootstrap, node: n4
            """)
    void aPauseThatOutlastsTheTimeoutFailsTheSessionWithTheNameOfThePolicy(String profile, String step) {
        var result = run(read(
                "rate: 0",
                "profile=" + profile,
                "model.streaming_socket_timeout=10m",
                "timeline=[{ at: 1s, " + step + " }]"));
        var operation = result.operations().getFirst();
        var session = operation.sessions().getFirst();
        var reason = "stream policy plug-in 'scripted' has paused the streams of n\\d: no .* for 10m";

        assertThat(operation.reason()).containsPattern(reason);
        assertThat(result.failedOperation().orElseThrow().toString()).containsPattern(reason);
        assertThat(session.ended().minus(session.started()).toSeconds()).isBetween(599L, 601L);
        assertThat(result.invariants()).allMatch(check -> check.tolerated().isEmpty());
    }

    @Test
    void aRetryWaitsForItsDelay() {
        assertThat(seconds("delay: 40s")).isBetween(40.0, 43.0);
    }

    @Test
    void theRateLimitsTheNodeButCannotExceedItsThrottle() {
        assertThat(seconds("rate: 1048576")).isBetween(27.0, 33.0);
        assertThat(seconds("rate: 8388608", "model.stream_throughput_outbound=1MiB/s"))
                .isBetween(27.0, 33.0);
    }

    @ParameterizedTest
    @ValueSource(strings = {"ringsim", "4.1"})
    void thePolicySeesTheRequestsOfItsNode(String profile) {
        var options = "rate: 4194304, busy_rate: 524288";
        var timeline = "timeline=[{ at: 3s, do: stream-ranges, node: n1, target: n2, keyspace: ks }]";
        var table = "keyspaces.ks.tables.r={ rows: 10, row: 20B }";
        var clients = "workload={ table: ks.r, rate: 30/s }";

        assertThat(seconds(options, "profile=" + profile, timeline, table)).isLessThan(7);
        assertThat(seconds(options, "profile=" + profile, timeline, table, clients))
                .isGreaterThan(25);
    }

    @Test
    void aJavaTestAndAFaultPluginChangeTheThrottleOfARunningSession() {
        assertThat(decommissionSeconds(ring -> {})).isGreaterThan(15);
        assertThat(decommissionSeconds(ring -> ring.node("n4").set("stream_throughput_outbound", "1MiB/s")))
                .isLessThan(15);
        assertThat(decommissionSeconds(ring -> ring.inject("raise", ""))).isLessThan(15);
    }

    private static long decommissionSeconds(Consumer<SimulatedRing> change) {
        var builder = SimulatedRing.ofNodes(4)
                .numTokens(4)
                .rows(120, 4000)
                .set("model.stream_throughput_outbound", "10KiB/s");
        try (var ring = builder.start()) {
            var leaving = ring.node("n4").decommission();
            leaving.awaitPercent(30);
            var changedAt = ring.now();
            change.accept(ring);
            leaving.await();
            return ring.now().minus(changedAt).toSeconds();
        }
    }

    @Test
    void aLockFileRepeatsTheRun() {
        var scenario = read("delay: 2s, rate: 4194304");
        var locked = ScenarioReader.read(
                Source.of("lock.yaml", ScenarioLock.text(scenario, 42)), Path.of("."), List.of(), new Problems());

        assertThat(run(locked).traceHash()).isEqualTo(run(scenario).traceHash());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            order: skip      | on n1 | did not return each of 2 files of ks.t exactly once
            order: repeat    | on n1 | did not return each of 2 files of ks.t exactly once
            rate: -1         | on n1 | returned a rate of -1 B/s
            response: never  | on n2 | delayed a retry by 106751991167300d, but the limit is
            rate: 100        | on n1 | returned a rate of 100 B/s, but its sessions would stall
            delay: 6m        | on n2 | delayed a retry by 6m
            response: throws | on n2 | threw java.lang.IllegalStateException: no response at StreamPolicyTest.java
            response: fail   | on n2 | gave up on the corrupt file 0 of ks.t: once is enough
            """)
    void theHeadlineNamesThePolicyThatFailedASession(String options, String node, String problem) {
        assertThat(run(read(options)).failedOperation().orElseThrow().toString())
                .contains(node + ", stream policy plug-in 'scripted' " + problem)
                .doesNotContain("no fault");
    }
}
