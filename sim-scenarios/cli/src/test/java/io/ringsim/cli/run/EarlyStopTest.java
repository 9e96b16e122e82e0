package io.ringsim.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.cli.CommandResult;
import io.ringsim.history.RunResult;
import io.ringsim.run.RingRunner;
import io.ringsim.run.ScenarioRunner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("full")
class EarlyStopTest {
    private static final String SCENARIO = """
        ringsim: 1
        membership: gossip
        model: { ring_delay: 1s }
        ring: { datacenters: { dc1: { nodes: 3, num_tokens: 1 } } }
        keyspaces:
          shop:
            replication: { class: SimpleStrategy, replication_factor: 3 }
            tables: { users: { rows: 10, row: 16B } }
        workload: { clients: 2, rate: 20/s, for: 40s, keys: { count: 10 }, consistency: QUORUM }
        timeline:
          - { at: 0s, do: bootstrap, node: n4 }
          - { at: 2.5s, fault: hold, between: [n1, n2], for: 12s }
        """;

    @TempDir
    private static Path out = Path.of("");

    @TempDir
    private Path copy;

    private final List<RunResult> replays = new ArrayList<>();

    @BeforeAll
    static void storeTheRun() throws IOException {
        var file = Files.writeString(out.resolve("long.yaml"), SCENARIO);
        var ran = CommandResult.with("run", file.toString(), "--out", out.toString());
        assertThat(ran.exitCode()).as(ran.out() + ran.err()).isZero();
    }

    private static Path stored() {
        return out.resolve("long/42");
    }

    private CommandResult trace(Path run, String options) {
        ScenarioRunner runner = (scenario, seed, listener) -> {
            replays.add(new RingRunner().run(scenario, seed, listener));
            return replays.getLast();
        };
        var line = new ArrayList<>(List.of("trace", run.toString()));
        line.addAll(List.of(options.split(" ", -1)));
        return CommandResult.with(runner, "", line.toArray(String[]::new));
    }

    /** Returns the standard error without the progress lines, which depend on the speed of the machine. */
    private static List<String> notesOf(CommandResult result) {
        return result.err().lines().filter(line -> !line.startsWith("long: ")).toList();
    }

    private void copyRun(String changedFile, UnaryOperator<String> change) throws IOException {
        for (var name : List.of("verdict.json", "events.ndjson", "scenario.lock.yaml", "checkpoints.json")) {
            var text = Files.readString(stored().resolve(name));
            Files.writeString(copy.resolve(name), name.equals(changedFile) ? change.apply(text) : text);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "--until 3s --format json",
                "--round --until 2s",
                "op1-s1 --until 1.52s",
                "--storage --until 3s",
                "--startup --until 0s"
            })
    void aReplayStopsEarlyAndPrintsWhatTheWholeReplayPrints(String options) throws IOException {
        copyRun("", text -> text);
        Files.delete(copy.resolve("checkpoints.json"));

        var whole = trace(copy, options);
        var stopped = trace(stored(), options);

        assertThat(whole.exitCode()).as(whole.err()).isZero();
        assertThat(whole.out().lines()).hasSizeGreaterThan(2);
        assertThat(stopped.exitCode()).as(stopped.err()).isZero();
        assertThat(stopped.out()).isEqualTo(whole.out());
        assertThat(notesOf(stopped)).isEqualTo(notesOf(whole));
        assertThat(replays.getFirst().virtualTime()).isGreaterThan(Duration.ofSeconds(40));
        assertThat(replays.getLast().virtualTime()).isLessThan(Duration.ofSeconds(30));
    }

    @ParameterizedTest
    @ValueSource(strings = {"--until 4s", "--storage --until 4s", "--startup --until 4s"})
    void aReplayThatDiffersBeforeTheTimeIsRefused(String options) throws IOException {
        copyRun("scenario.lock.yaml", lock -> lock.replaceAll("2\\.5s|2500ms|2s500ms", "2s"));

        var refused = trace(copy, options);

        assertThat(refused.exitCode()).as(refused.err()).isEqualTo(4);
        assertThat(refused.out()).isEmpty();
        assertThat(refused.err()).contains("The replay differs from the run: after ");
    }

    @Test
    void theCheckpointsOfAnotherRunAreIgnored() throws IOException {
        copyRun("verdict.json", verdict -> verdict.replaceFirst("(\"traceHash\" *: *\")", "$1x"));

        assertThat(trace(copy, "--until 1s").exitCode()).isEqualTo(4);
    }
}
