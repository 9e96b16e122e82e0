package io.ringsim.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.cli.CommandResult;
import io.ringsim.cli.StoredFixtures;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Reads the files that commit 65a413625 wrote, without their HTML pages. {@code baseline} is the output of {@code run
 * scenarios}. {@code plans} has the run folders of {@code plan add}, once with a disk that is too small.
 */
@Tag("full")
class StoredRunsTest {
    private static final String OTHER_BUILD = "only with the same build of RingSim";

    @TempDir
    private Path folder;

    @BeforeEach
    void unzip() throws IOException {
        StoredFixtures.unzip("65a413625-runs.zip", folder);
    }

    /** Executes a command line, in which a word that starts with {@code @} is a path in the fixture. */
    private CommandResult execute(String line) {
        return CommandResult.with(Stream.of(line.split(" ", -1))
                .map(word ->
                        word.startsWith("@") ? folder.resolve(word.substring(1)).toString() : word)
                .toArray(String[]::new));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        baseline/grow/42       | passed | 152ms for bootstrap n4; 9.31 KiB moved
        baseline/power-loss/42 | failed | 4 acknowledged writes were lost
        plans/will-work        | passed | 378 GiB moved
        plans/will-fail        | failed | the disk of new1 is full
        """)
    void aReportHasTheStoredResult(String run, String outcome, String fact) {
        var report = execute("report @" + run + " -o @r.html -o @r.svg -o @r.xml -o @r.csv -o @r.json");

        assertThat(report.exitCode()).as(report.err()).isZero();
        assertThat(folder.resolve("r.html")).content().contains("</html>");
        assertThat(folder.resolve("r.svg")).content().contains("</svg>");
        assertThat(folder.resolve("r.xml")).content().contains("</testsuite>");
        assertThat(execute("report @" + run).out()).contains(fact);
        assertThat(execute("report -F json @" + run).json().path("outcome").asText())
                .isEqualTo(outcome);
    }

    @Test
    void aReportHasTheStoredSessions() {
        assertThat(execute("report @baseline/grow/42 -F csv").out())
                .hasLineCount(4)
                .contains("op1-s2,n4,bootstrap,n3,success,COMPLETE,1079,1107,27,,3684,0,1,0,0");
    }

    /** The scenario names no sync mode, and its power loss destroys writes only with the default of that build. */
    @Test
    void aLockFileKeepsTheDefaultsOfItsBuild() {
        var run = execute("run @baseline/power-loss/42/scenario.lock.yaml --out @out -F json");

        assertThat(run.exitCode()).as(run.err()).isOne();
        assertThat(run.out()).contains("before the periodic sync of its commit log");
    }

    @Test
    void aFailedRunIsShrunk() {
        var shrink = execute("shrink @baseline/power-loss/42 --jobs 1 -o @small.yaml");

        assertThat(shrink.exitCode()).as(shrink.err()).isZero();
        assertThat(execute("run @small.yaml --out @out").exitCode()).isOne();
    }

    /** A later build need not repeat the events of a run, but must say if it does not. */
    @ParameterizedTest
    @ValueSource(strings = {"baseline/grow/42", "baseline/power-loss/42", "plans/will-work", "plans/will-fail"})
    void aReplayIsEqualOrNamesTheOtherBuild(String run) {
        var replay = execute("replay @" + run);

        assertThat(replay.exitCode()).as(replay.err()).isIn(0, 4);
        assertThat(replay.err().contains(OTHER_BUILD)).isEqualTo(replay.exitCode() == 4);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"trace", "trace --storage", "trace --startup", "explain", "status", "netstats", "gossipinfo"})
    void aViewOfAReplayIsShownOnlyIfItIsOfTheStoredRun(String command) throws IOException {
        var verdict = folder.resolve("baseline/power-loss/42/verdict.json");
        Files.writeString(verdict, Files.readString(verdict).replaceFirst("(\"traceHash\": \")\\w+", "$1other"));

        var refused = execute(command + " @baseline/power-loss/42");

        assertThat(refused.exitCode()).as(refused.err()).isEqualTo(4);
        assertThat(refused.out()).isEmpty();
        assertThat(refused.err()).contains(OTHER_BUILD, "scenario.lock.yaml --seed 42");

        execute("run @baseline/power-loss/42/scenario.lock.yaml --seed 42 --out @out");
        var shown = execute(command + " @out/power-loss/42");

        assertThat(shown.exitCode()).as(shown.err()).isZero();
        assertThat(shown.out()).isNotEmpty();
    }

    @Test
    void aDiffOfTheSameScenarioAndSeedNamesTheOtherBuild() throws IOException {
        StoredFixtures.unzip("65a413625-runs.zip", folder.resolve("other"));
        var line = "diff @baseline/grow/42 @other/baseline/grow/42";
        assertThat(execute(line).out()).startsWith("Equal");
        var events = folder.resolve("other/baseline/grow/42/events.ndjson");
        Files.writeString(events, Files.readString(events).replace("14490", "14491"));

        var diff = execute(line);

        assertThat(diff.exitCode()).isEqualTo(4);
        assertThat(diff.out()).contains("load: 14490 and 14491");
        assertThat(diff.err()).contains(OTHER_BUILD);
    }

    @Test
    void aBaselineFindsARegressionAndNamesTheSettingThatDiffers() {
        var run =
                execute("run @scenarios/grow.yaml --baseline @baseline --out @out" + " --set model.disk.write=10KiB/s");

        for (var result :
                List.of(run, execute("compare @baseline @out"), execute("compare @baseline/grow/42 @out/latest"))) {
            assertThat(result.exitCode()).as(result.err()).isOne();
            assertThat(result.out())
                    .containsIgnoringWhitespaces(
                            "model.disk.write from 300MiB/s to 10KiB/s", "bootstrap.duration changed from 152ms");
        }
    }

    @Test
    void aBaselineHasTheStoredFailure() {
        var run = execute(
                "run @scenarios/power-loss.yaml --baseline @baseline --out @out --set model.commitlog_sync=batch");

        assertThat(run.out()).contains("Fixed since the baseline: power-loss");
    }
}
