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
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Reads the files that each released build wrote, without their HTML pages. {@code baseline} is the output of {@code run
 * scenarios}. {@code plans} has the run folders of {@code plan add} for {@code examples/cluster/status.txt}, once with a
 * new disk of 10 GiB.
 */
@Tag("full")
@ParameterizedClass(name = "{0}")
@CsvSource(delimiter = '|', textBlock = """
    65a413625 | 152ms | 9.31 KiB | 14490 | op1-s2,n4,bootstrap,n3,success,COMPLETE,1079,1107,27,,3684,0,1,0,0
    d9d5b1f41 | 155ms | 7.25 KiB | 11670 | op1-s2,n4,bootstrap,n3,success,COMPLETE,1079,1110,30,,2878,0,1,0,0
    """)
class StoredRunsTest {
    private static final String OTHER_BUILD = "and the same build of RingSim";

    @TempDir
    private Path folder;

    private final String archive;
    private final Growth growth;

    /** The stored results of the scenario {@code grow}: the load is in bytes, and the session is a row of CSV. */
    private record Growth(String duration, String moved, int initialLoad, String session) {}

    StoredRunsTest(String release, String duration, String moved, int initialLoad, String session) {
        this.archive = release + "-runs.zip";
        this.growth = new Growth(duration, moved, initialLoad, session);
    }

    @BeforeEach
    void unzip() throws IOException {
        StoredFixtures.unzip(archive, folder);
    }

    /** Executes a command line, in which a word that starts with {@code @} is a path in the fixture. */
    private CommandResult execute(String line) {
        return CommandResult.with(Stream.of(line.split(" ", -1))
                .map(word ->
                        word.startsWith("@") ? folder.resolve(word.substring(1)).toString() : word)
                .toArray(String[]::new));
    }

    /** A plan has two alternative facts, because 65a413625 stored only the verdict of the plan's run. */
    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
        baseline/grow/42       ; passed ; for bootstrap n4
        baseline/power-loss/42 ; failed ; 4 acknowledged writes were lost
        plans/will-work        ; passed ; 378 GiB moved|Cleanup: frees 386 GiB on 2 nodes
        plans/will-fail        ; failed ; the disk of new1 is full|new1 has no room for the 378 GiB
        """)
    void aReportHasTheStoredResult(String run, String outcome, String fact) {
        var report = execute("report @" + run + " -o @r.html -o @r.svg -o @r.xml -o @r.csv -o @r.json");

        assertThat(report.exitCode()).as(report.err()).isZero();
        assertThat(folder.resolve("r.html")).content().contains("</html>");
        assertThat(folder.resolve("r.svg")).content().contains("</svg>");
        assertThat(folder.resolve("r.xml")).content().contains("</testsuite>");
        assertThat(execute("report @" + run).out()).containsPattern(fact);
        assertThat(execute("report -F json @" + run).json().path("outcome").asText())
                .isEqualTo(outcome);
    }

    @Test
    void aReportHasTheStoredMetricsAndSessions() {
        assertThat(execute("report @baseline/grow/42").out())
                .contains(growth.duration() + " for bootstrap n4; " + growth.moved() + " moved");
        assertThat(execute("report @baseline/grow/42 -F csv").out())
                .hasLineCount(4)
                .contains(growth.session());
    }

    /** The power loss destroys writes only with periodic sync, which 65a413625 had as its default. */
    @Test
    void aLockFileKeepsTheSettingsOfItsRun() {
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
        StoredFixtures.unzip(archive, folder.resolve("other"));
        var line = "diff @baseline/grow/42 @other/baseline/grow/42";
        assertThat(execute(line).out()).startsWith("Equal");
        var events = folder.resolve("other/baseline/grow/42/events.ndjson");
        Files.writeString(events, Files.readString(events).replace("\"load\":" + growth.initialLoad(), "\"load\":1"));

        var diff = execute(line);

        assertThat(diff.exitCode()).isEqualTo(4);
        assertThat(diff.out()).contains("load: " + growth.initialLoad() + " and 1");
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
                            "model.disk.write from 300MiB/s to 10KiB/s",
                            "bootstrap.duration changed from " + growth.duration());
        }
    }

    @Test
    void aBaselineHasTheStoredFailure() {
        var run = execute(
                "run @scenarios/power-loss.yaml --baseline @baseline --out @out --set model.commitlog_sync=batch");

        assertThat(run.out()).contains("Fixed since the baseline: power-loss");
    }
}
