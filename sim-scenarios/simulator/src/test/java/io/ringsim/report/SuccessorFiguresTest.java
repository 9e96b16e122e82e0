package io.ringsim.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.file.ScenarioReader;
import io.ringsim.history.RunResult;
import io.ringsim.history.RunResult.SessionRun;
import io.ringsim.history.SessionCounts;
import io.ringsim.input.Problems;
import io.ringsim.input.Source;
import io.ringsim.run.RingRunner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The summary, the log, the metrics and the list of sessions account for the sessions that replace broken ones. */
@Tag("full")
class SuccessorFiguresTest {
    private static final String RING = """
        ringsim: 1
        ring: { datacenters: { dc1: { nodes: 4, num_tokens: 4 } } }
        model: { stream_throughput_outbound: 4KiB/s, stream_chunk_size: 4KiB }
        keyspaces:
          shop:
            replication: { class: SimpleStrategy, replication_factor: 3 }
            tables: { orders: { rows: 100, row: 1KiB } }
        """;
    private static final String JOIN = "{ at: 1s, do: bootstrap, node: n5 }";
    private static final String LEAVE = "{ at: 1s, do: decommission, node: n4 }";

    @TempDir
    Path out = Path.of("");

    private Path folder = Path.of("");

    private RunResult run(String... steps) {
        var text = RING + "timeline: [" + String.join(", ", steps) + "]";
        var scenario = ScenarioReader.read(Source.of("test.yaml", text), out, List.of(), new Problems());
        try (var kept = RunFolder.open(out, scenario.name(), 42, "")) {
            var run = new RingRunner().run(scenario, 42, kept);
            kept.finish(run);
            folder = kept.path();
            return run;
        }
    }

    private static List<SessionRun> sessionsOf(RunResult run) {
        return run.operations().getLast().sessions();
    }

    private String log() throws IOException {
        return Files.readString(folder.resolve("log.txt"));
    }

    @Test
    void theWaitForAKilledReceiverIsALimit() {
        var run = run(LEAVE, "{ when: n1 has received 50%, fault: kill, node: n1, restart_after: 20s }");

        var limit = run.operations().getFirst().limits().getFirst();
        assertThat(limit.cause()).isEqualTo("wait to resume the stream with n1");
        assertThat(limit.time()).isBetween(Duration.ofSeconds(25), Duration.ofSeconds(32));
    }

    @Test
    void aFailureNamesTheSuccessorsAndTheirTimeout() throws IOException {
        var run = run(LEAVE, "{ when: n1 has received 50%, fault: kill, node: n1, restart_after: 5m }");

        assertThat(run.summary())
                .contains("11 successors tried to resume the stream until 2m", "(stream_resume_timeout is 2m)");
        assertThat(log()).contains("11 successors got no further within stream_resume_timeout (2m)");
    }

    @Test
    void aSuccessorStartsWhenItIsOpened() {
        var run = run(LEAVE, "{ when: n1 has received 50%, fault: partition, between: [n1, n4], for: 15m }");

        var withN1 = sessionsOf(run).stream()
                .filter(session -> session.peer().value().equals("n1"))
                .toList();
        assertThat(withN1.get(1).started()).isEqualTo(withN1.getFirst().ended().plusSeconds(1));
        assertThat(withN1.get(1).ended().minus(withN1.get(1).started())).isGreaterThan(Duration.ofMinutes(2));
    }

    @Test
    void theSessionsOfAKilledNodeEndWithItsProcess() {
        var run = run(
                "{ at: 1s, fault: lose-disk, node: n3 }",
                "{ when: n3 is down, do: remove, node: n3, by: n1, force: true }",
                "{ when: n2 has received 30%, fault: kill, node: n2, restart_after: 5m }");

        var killedAt = run.faults().stream()
                .filter(fault -> fault.fault().equals("kill"))
                .findFirst()
                .orElseThrow()
                .started();
        assertThat(sessionsOf(run))
                .filteredOn(session -> session.failure().equals("n2 stopped"))
                .extracting(SessionRun::ended)
                .containsOnly(killedAt);
    }

    @Test
    void whatTwoSuccessorsReuseCountsOnce() throws IOException {
        var undisturbed = sessionsOf(run(JOIN));
        int files = undisturbed.stream().mapToInt(SessionRun::filesReceived).sum();

        var run = run(
                JOIN,
                "{ when: n5 has received 40%, fault: reset, node: n5 }",
                "{ when: n5 has received 70%, fault: reset, node: n5 }");

        long reused = sessionsOf(run).stream()
                .filter(session -> session.failure().isEmpty())
                .mapToLong(SessionRun::bytesReused)
                .sum();
        assertThat(new RunMetrics(run).value("reused")).isPositive().isEqualTo((double) reused);
        assertThat(SessionCounts.describe(sessionsOf(run))).endsWith(" successors), " + files + " files");
        assertThat(log()).containsPattern("\\(attempt 3\\) prepared \\(selected .*, reused .*, to transfer ");
    }
}
