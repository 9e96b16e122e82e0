package io.ringsim.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.cli.CommandResult;
import io.ringsim.fixtures.Golden;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the replay, diff and trace commands on stored runs. */
class ReplayCommandTest {
    private static final String SMALL =
            Golden.resource("scenarios/runs/small.yaml").toString();

    @TempDir
    private static Path out = Path.of("");

    @TempDir
    private Path folder = Path.of("");

    @BeforeAll
    static void storeTwoRuns() {
        for (String seed : List.of("1", "2")) {
            assertThat(CommandResult.with("run", SMALL, "--out", out.toString(), "--seed", seed)
                            .exitCode())
                    .isZero();
        }
    }

    @Test
    void replaysByteForByte() {
        CommandResult ran = CommandResult.with("replay", run(1).toString());

        assertThat(ran.exitCode()).as(ran.out() + ran.err()).isZero();
        assertThat(ran.out()).matches("Equal: \\d+ logged events\\.\n");
    }

    @Test
    void showsTheFirstEventThatDiffersFromTheStoredOne() throws IOException {
        Path changed = copy(1);
        var lines = new ArrayList<>(Files.readAllLines(changed.resolve("events.ndjson")));
        int joined = indexOf(lines, "\"operation-started\"");
        lines.set(joined, lines.get(joined).replace("bootstrap", "decommission"));
        Files.write(changed.resolve("events.ndjson"), lines);

        CommandResult ran = CommandResult.with("replay", changed.toString(), "--format", "json");

        assertThat(ran.exitCode()).isEqualTo(4);
        assertThat(ran.json().get("events").asInt()).isEqualTo(joined);
        assertThat(ran.json().get("first").get("operation").asText()).isEqualTo("decommission");
        assertThat(ran.json().get("second").get("operation").asText()).isEqualTo("bootstrap");
        assertThat(ran.json().get("before")).isNotEmpty();
    }

    @Test
    void aKilledRunIsReplayedUpToItsLastEvent() throws IOException {
        Path killed = copy(1);
        String events = Files.readString(killed.resolve("events.ndjson"));
        Files.writeString(killed.resolve("events.ndjson"), events.substring(0, events.length() / 2));
        Files.writeString(
                killed.resolve("verdict.json"),
                Files.readString(killed.resolve("verdict.json"))
                        .replace("\"outcome\": \"passed\"", "\"outcome\": \"undecided\"")
                        .replace(
                                "\"reason\": \"\"",
                                "\"reason\": \"interrupted\", \"earlyEnd\": { \"kind\": \"interrupted\", \"reason\": \"interrupted\" }"));

        CommandResult ran = CommandResult.with("replay", killed.toString());

        assertThat(ran.exitCode()).as(ran.out() + ran.err()).isZero();
    }

    @Test
    void twoSeedsDifferOnlyInTimingsAndSizes() {
        CommandResult same = CommandResult.with("diff", run(1).toString(), run(1).toString());
        CommandResult other = CommandResult.with("diff", run(1).toString(), run(2).toString());

        assertThat(same.exitCode()).isZero();
        assertThat(other.exitCode()).isEqualTo(1);
        assertThat(other.out()).contains("The events differ in", "differ only in timings and sizes");
    }

    @Test
    void tracesTheMessagesOfASession() throws IOException {
        CommandResult session = CommandResult.with("trace", run(1).toString(), "op1-s1", "--format", "json");
        CommandResult drawn = CommandResult.with(
                "trace",
                run(1).toString(),
                "n4",
                "--last",
                "100",
                "-o",
                folder.resolve("x.svg").toString());

        var messages = session.json().get("messages");
        assertThat(messages.get(0).get("kind").asText()).isEqualTo("StreamInit");
        assertThat(messages.get(messages.size() - 1).get("kind").asText()).isEqualTo("Complete");
        assertThat(drawn.exitCode()).isZero();
        assertThat(folder.resolve("x.svg")).content().contains("<title>small, seed 1: n4</title>", "COMPLETE");
        assertThat(CommandResult.with("trace", run(1).toString(), "op9-s1").exitCode())
                .isEqualTo(2);
        assertThat(CommandResult.with("trace", run(1).toString(), "0x0e4e").exitCode())
                .isEqualTo(2);
    }

    private static Path run(long seed) {
        return out.resolve("small").resolve(Long.toString(seed));
    }

    private Path copy(long seed) throws IOException {
        for (String file : List.of("events.ndjson", "verdict.json", "scenario.lock.yaml")) {
            Files.copy(run(seed).resolve(file), folder.resolve(file));
        }
        return folder;
    }

    private static int indexOf(List<String> lines, String text) {
        for (int i = 0; i < lines.size(); i++) {
            if (lines.get(i).contains(text)) {
                return i;
            }
        }
        throw new AssertionError(text);
    }
}
