package io.ringsim.cli.run;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.cli.CommandResult;
import io.ringsim.data.Amounts;
import io.ringsim.history.RunResult;
import io.ringsim.history.RunResult.SessionRun;
import io.ringsim.report.RunFolder;
import io.ringsim.runtime.TestTier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.ToLongFunction;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks that all outputs of a run show the sessions, files, retries and bytes of its {@code verdict.json}. */
class SessionOutputsTest {
    /** The report lists only the first sessions. */
    private static final int REPORTED_SESSIONS = 100;

    @TempDir
    private Path out;

    static LongStream seeds() {
        return LongStream.of(TestTier.seeds(100)).limit(TestTier.choose(2, 100));
    }

    static Stream<String> faultCells() {
        return Suites.GENERATED_SUITES.stream().flatMap(suite -> Suites.members(suite).stream());
    }

    @Tag("full")
    @ParameterizedTest
    @MethodSource("seeds")
    void theOutputsOfChaosAgree(long seed) throws IOException {
        assertOutputsAgree("chaos", "--seed", String.valueOf(seed));
    }

    @Tag("nightly")
    @ParameterizedTest
    @MethodSource("faultCells")
    void theOutputsOfEachFaultAgree(String cell) throws IOException {
        assertOutputsAgree(cell);
    }

    @Tag("full")
    @Test
    void theOutputsCountEachFileOfABundle(@TempDir Path input) throws IOException {
        var file = Files.writeString(input.resolve("bundles.yaml"), """
                ringsim: 1
                ring: { datacenters: { dc1: { nodes: 2, num_tokens: 4 } } }
                keyspaces:
                  shop:
                    replication: { class: SimpleStrategy, replication_factor: 1 }
                    tables: { clicks: { data_per_node: 500MiB, sstables: 500 } }
                timeline: [{ at: 1s, do: decommission, node: n2 }]
                expect: [{ metric: files, min: 3500, max: 3500 }] # each entire SSTable has 7 components
                """);

        assertOutputsAgree(file.toString());
        var trace = CommandResult.with("trace", onlyRunFolder().toString(), "FILE", "--last", "100");

        assertThat(trace.out()).contains("SSTable nb-1-big-Data.db and 9 more");
        assertThat(trace.err()).contains("sent in bundles", "model.shortcuts.bundle_files=false");
    }

    private void assertOutputsAgree(String... scenario) throws IOException {
        var arguments = Stream.concat(Stream.of("run", "--out", out.toString()), Stream.of(scenario));
        var printed = CommandResult.with(arguments.toArray(String[]::new));
        assertThat(printed.exitCode()).as(printed.out()).isZero();
        var folder = onlyRunFolder();
        var run = RunFolder.read(folder).result();
        var sessions = run.operations().stream()
                .flatMap(operation -> operation.sessions().stream())
                .toList();

        assertCsvLists(sessions, folder);
        assertMetricsSum(sessions, run);
        if (!sessions.isEmpty()) {
            assertSummaryCounts(sessions, printed.out());
            assertReportLists(sessions, folder);
            assertTraceLists(sessions, folder);
        }
    }

    private Path onlyRunFolder() throws IOException {
        try (var files = Files.walk(out)) {
            return files.filter(folder -> Files.exists(folder.resolve("streams.csv")))
                    .findFirst()
                    .orElseThrow();
        }
    }

    private static void assertCsvLists(List<SessionRun> sessions, Path folder) throws IOException {
        var rows = Files.readAllLines(folder.resolve("streams.csv"));
        assertThat(rows).hasSize(1 + sessions.size());
        for (int i = 0; i < sessions.size(); i++) {
            var session = sessions.get(i);
            var counts = LongStream.of(
                    session.bytesReceived(),
                    session.bytesSent(),
                    session.filesReceived(),
                    session.filesSent(),
                    session.retries());
            assertThat(rows.get(i + 1))
                    .matches(".*" + counts.mapToObj(count -> "," + count).collect(joining()) + ","
                            + predecessorPattern(session) + "," + session.bytesReused() + "," + session.filesReused());
        }
    }

    private static String predecessorPattern(SessionRun session) {
        return session.attempt() > 0 ? "op\\d+-s\\d+" : "";
    }

    /** The list has one end of each session. The other end differs only by what was in flight at a failure. */
    private static void assertMetricsSum(List<SessionRun> sessions, RunResult run) {
        long sent = run.nodes().stream().mapToLong(RunResult.NodeRun::bytesOut).sum();
        long received =
                run.nodes().stream().mapToLong(RunResult.NodeRun::bytesIn).sum();
        assertThat(sum(sessions, session -> session.bytesSent() + session.bytesReceived()))
                .isBetween(received, sent);
        if (sessions.stream().allMatch(session -> session.state().equals("COMPLETE"))) {
            assertThat(received).isEqualTo(sent);
        }
        assertThat(metric(run, "streamed_out_bytes")).isEqualTo(sent);
        assertThat(metric(run, "streamed_bytes")).isEqualTo(received);
        assertThat(metric(run, "file_retries")).isEqualTo(sum(sessions, SessionRun::retries));
    }

    private static long metric(RunResult run, String name) {
        return Math.round(run.metrics().getOrDefault(name, 0.0));
    }

    private static void assertSummaryCounts(List<SessionRun> sessions, String summary) {
        long failed = sum(sessions, session -> session.failure().isEmpty() ? 0 : 1);
        long successors = sum(sessions, session -> session.attempt() > 0 ? 1 : 0);
        var continued = successors == 0 ? "" : ", " + Amounts.count(successors, "successor");
        var line = Pattern.compile(Pattern.quote("Streaming " + Amounts.count(sessions.size(), "session")
                                + (failed == 0 ? "" : " (" + failed + " failed" + continued + ")"))
                        + ", ([\\d,]+) files?, " + sum(sessions, SessionRun::retries) + " retr")
                .matcher(summary.replaceAll("\\s+", " "));
        assertThat(line.find()).as(summary).isTrue();
        long files = sum(sessions, SessionOutputsTest::files);
        assertThat(Long.parseLong(line.group(1).replace(",", "")))
                .as("the files, of which a reused one counts once")
                .isBetween(files - sum(sessions, SessionRun::filesReused), files);
    }

    private static void assertReportLists(List<SessionRun> sessions, Path folder) throws IOException {
        var cells = Files.readString(folder.resolve("report.html")).replaceAll("(<[^>]*>\\s*)+", "|");
        var rows = sessions.stream()
                .limit(REPORTED_SESSIONS)
                .map(session -> "|" + Amounts.bytes(session.bytesReceived() + session.bytesSent()) + "|"
                        + Amounts.count(files(session)) + "|" + session.retries() + "|");
        assertThat(cells).containsSubsequence(rows.toList());
    }

    private static void assertTraceLists(List<SessionRun> sessions, Path folder) {
        var trace = CommandResult.with("trace", folder.toString(), "--last", "1");
        var rows = trace.out()
                .lines()
                .filter(line -> line.matches("op\\d+-s\\d+ .*"))
                .toList();
        assertThat(rows).as(trace.err()).hasSameSizeAs(sessions);
        boolean hasResumed = sessions.stream().anyMatch(SessionRun::isResumed);
        for (int i = 0; i < sessions.size(); i++) {
            var session = sessions.get(i);
            var reuse =
                    hasResumed ? " ?" + predecessorPattern(session) + " " + Amounts.bytes(session.bytesReused()) : "";
            assertThat(rows.get(i).strip().replaceAll(" +", " "))
                    .matches(".* " + Amounts.count(files(session)) + " " + session.retries() + reuse + " "
                            + session.state());
        }
    }

    private static long files(SessionRun session) {
        return (long) session.filesSent() + session.filesReceived();
    }

    private static long sum(List<SessionRun> sessions, ToLongFunction<SessionRun> amount) {
        return sessions.stream().mapToLong(amount).sum();
    }
}
