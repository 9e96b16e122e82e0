package io.ringsim.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.cli.CommandResult;
import io.ringsim.experiment.ScenarioResult;
import io.ringsim.experiment.SuiteResult;
import io.ringsim.file.Variant;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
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
                .containsPattern(
                        "\nRETRY of file 0 of shop.orders from n2 to n1 +retried \\+10(\\.\\d)?s \\+\\d+ KiB\n")
                .contains("1 run: 1 passed; " + trials.size() + " trials: " + trials.size() + " passed");
        assertThat(Files.readString(out.resolve("every-message-bootstrap/experiment.html")))
                .contains("duplicated RETRY of file 0 of shop.orders from n2 to n1");

        var first = trials.get(0);
        var step = first.command().replaceFirst(".*'(timeline.*)'.*", "$1");
        var again = CommandResult.with(
                "run", BOOTSTRAP, "--set", "every_message=[]", "--set", step, "--out", out.toString());
        assertThat(again.exitCode()).as(again.err()).isZero();
        assertThat(SuiteResult.read(out).scenarios())
                .map(ScenarioResult::failedAttempts)
                .containsExactly(first.failedAttempts());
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

    /** Also asserts that each fault has met its message, that no delay fails an attempt, and that a failure names the message. */
    private List<ScenarioResult> requirePassedTrials(CommandResult result) {
        assertThat(result.exitCode()).as(result.out()).isZero();
        assertThat(result.out()).doesNotContain("matched no message");
        var trials = SuiteResult.read(out).scenarios().stream()
                .filter(variant -> Variant.isMessageTrial(variant.variant()))
                .toList();
        for (var trial : trials) {
            var message = trial.variant().getOrDefault(Variant.MESSAGE, "").replaceAll(" \\(skip.*| at \\S+", "");
            assertThat(trial.failedAttempts())
                    .as(trial.name())
                    .hasSizeLessThanOrEqualTo("delay".equals(trial.variant().get(Variant.FAULT)) ? 0 : 1)
                    .allMatch(reason -> reason.replaceAll(" at \\d+\\w*B", "").contains(message));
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
