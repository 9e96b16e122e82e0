package io.ringsim.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.cli.CommandResult;
import io.ringsim.experiment.ScenarioResult;
import io.ringsim.experiment.SuiteResult;
import io.ringsim.file.Variant;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the key {@code every_message}, and the suite {@code every-message}. */
class EveryMessageTest {
    private static final String BOOTSTRAP = "every-message/bootstrap";
    static final String ONE_SMALL_FILE = "keyspaces.shop.tables.orders={ rows: 10, row: 1KiB, sstables: 1 }";

    @TempDir
    private Path out;

    @Tag("full")
    @Test
    void eachMessageHasARowAndATrialThatCanBeRepeated() throws IOException {
        var result =
                CommandResult.with("run", BOOTSTRAP, "--set", "every_message=[duplicate]", "--out", out.toString());

        var trials = requirePassedTrials(result);
        assertThat(result.out())
                .containsPattern("Message +duplicate\n")
                .containsPattern("\nCREDIT from n2 to n1 +ok\n")
                .containsPattern("\nRETRY of file 0 of shop.orders from n2 to n1 +ok\n")
                .contains("1 run: 1 passed; " + trials.size() + " trials: " + trials.size() + " passed");

        var first = trials.get(0);
        var step = first.command().replaceFirst(".*'(timeline.*)'.*", "$1");
        var again = CommandResult.with(
                "run", BOOTSTRAP, "--set", "every_message=[]", "--set", step, "--out", out.toString());
        assertThat(again.exitCode()).as(again.err()).isZero();
        assertThat(SuiteResult.read(out).scenarios())
                .map(ScenarioResult::metrics)
                .containsExactly(first.metrics());
    }

    @Tag("full")
    @Test
    void aLostMessageCostsSecondsAndNoSecondAttempt() {
        requirePassedTrials(CommandResult.with(
                "run", BOOTSTRAP, "--set", "every_message=loss", "--set", ONE_SMALL_FILE, "--out", out.toString()));
    }

    @Tag("full")
    @Test
    void withoutReplacementAFailedAttemptNamesItsLostMessage() throws IOException {
        var result = CommandResult.with(
                "run",
                BOOTSTRAP,
                "--set",
                "every_message=loss",
                "--set",
                "model.stream_resume_timeout=0s",
                "--set",
                ONE_SMALL_FILE,
                "--out",
                out.toString());

        assertThat(result.exitCode()).as(result.out()).isZero();
        assertThat(result.out()).containsPattern("\nRETRY of file 0 of shop.orders from n2 to n1 +retried \\+1\\d");
        assertThat(Files.readString(out.resolve("every-message-bootstrap/experiment.html")))
                .contains("dropped RETRY of file 0 of shop.orders from n2 to n1");
        for (var trial : SuiteResult.read(out).scenarios()) {
            var message = trial.variant().getOrDefault(Variant.MESSAGE, "").replaceAll(" \\(skip.*| at \\S+", "");
            assertThat(trial.failedAttempts())
                    .as(trial.name())
                    .hasSizeLessThanOrEqualTo(1)
                    .allMatch(reason -> reason.replaceAll(" at \\d+\\w*B", "").contains(message));
        }
    }

    @Tag("full")
    @Test
    void theSuiteFailsIfNoFileIsRetried() {
        var result = CommandResult.with(
                "run",
                BOOTSTRAP,
                "--set",
                "every_message=delay",
                "--set",
                "model.max_streaming_retries=0",
                "--set",
                ONE_SMALL_FILE,
                "--out",
                out.toString());

        assertThat(result.exitCode()).isEqualTo(1);
        assertThat(result.out().replaceAll("\\s+", " "))
                .contains("failed_sessions at most 0", "max_streaming_retries is 0")
                .doesNotContain("Remedy");
        assertThat(SuiteResult.read(out).scenarios()).allMatch(row -> row.cost().isEmpty());
    }

    @Tag("full")
    @Test
    void aScenarioMayAllowItsRunAsWrittenToFailASession() {
        var result = CommandResult.with(
                "run",
                BOOTSTRAP,
                "--set",
                "every_message=delay",
                "--set",
                "model.max_streaming_retries=0",
                "--set",
                ONE_SMALL_FILE,
                "--set",
                "expect.+={ metric: failed_sessions, max: 1 }",
                "--out",
                out.toString());

        assertThat(result.exitCode()).as(result.out()).isZero();
    }

    @Tag("nightly")
    @Test
    void everyRunOfTheSuiteCompletesItsOperation() {
        var result = CommandResult.with("run", "every-message", "--out", out.toString());

        assertThat(requirePassedTrials(result)).hasSizeGreaterThan(400);
    }

    /**
     * Also asserts that each fault has met its message, that no trial costs more than a minute, and that only a stopped node
     * fails an attempt.
     */
    private List<ScenarioResult> requirePassedTrials(CommandResult result) {
        assertThat(result.exitCode()).as(result.out()).isZero();
        assertThat(result.out()).doesNotContain("matched no message");
        var trials = SuiteResult.read(out).scenarios().stream()
                .filter(variant -> Variant.isMessageTrial(variant.variant()))
                .toList();
        for (var trial : trials) {
            boolean stopsANode = trial.variant().getOrDefault(Variant.FAULT, "").matches("(kill|crash)-.*");
            assertThat(trial.failedAttempts()).as(trial.name()).hasSizeLessThanOrEqualTo(stopsANode ? 1 : 0);
            assertThat(trial.cost().orElseThrow().time()).as(trial.name()).isLessThanOrEqualTo(Duration.ofMinutes(1));
        }
        return trials;
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"every_message=[los] | did you mean loss", "seeds=1..3          | every_message needs one seed"})
    void invalidUseIsRejected(String setting, String problem) {
        var result = CommandResult.with("run", BOOTSTRAP, "--set", setting, "--out", out.toString());

        assertThat(result.exitCode()).isEqualTo(2);
        assertThat(result.err()).contains(problem);
    }
}
