package io.ringsim.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.ringsim.check.CheckTally;
import io.ringsim.check.exemption.Rule;
import io.ringsim.cli.CommandResult;
import io.ringsim.fixtures.Golden;
import io.ringsim.history.RunListener;
import io.ringsim.history.RunResult;
import io.ringsim.run.ScenarioRunner;
import io.ringsim.scenario.Scenario;
import io.ringsim.verdict.Check;
import io.ringsim.verdict.CheckResult;
import io.ringsim.verdict.ViolationKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RunCommandTest {
    private static final String SMALL =
            Golden.resource("scenarios/runs/small.yaml").toString();

    @TempDir
    private Path folder = Path.of("");

    /** A fake runner whose verdict depends only on the seed. */
    private record Scripted(long failing, long undecided) implements ScenarioRunner {
        @Override
        public RunResult run(Scenario scenario, long seed, RunListener listener) {
            var verdict = seed == failing
                    ? RunResult.Verdict.FAILED
                    : seed == undecided ? RunResult.Verdict.UNDECIDED : RunResult.Verdict.PASSED;
            return RunResult.of(scenario.name(), seed, verdict)
                    .withProfile(Optional.of("ringsim"))
                    .withMembership(Optional.of("cluster"))
                    .withReason(verdict == RunResult.Verdict.PASSED ? "" : "as scripted")
                    .withVirtualTime(Duration.ofHours(1))
                    .withWallTime(Duration.ofMillis(5))
                    .withEvents(1_000)
                    .withTraceHash("cafe" + seed)
                    .withInvariants(List.of(
                            check(
                                    Check.VIEWS_AGREE,
                                    new CheckTally()
                                            .addExamined(3)
                                            .tolerate(
                                                    ViolationKind.WRITE_NOT_DELIVERED,
                                                    "n1 lags",
                                                    Rule.LOST_HINT.because("it was paused"))
                                            .result()),
                            check(
                                    Check.RANGES_ARE_HELD,
                                    seed % 2 == 0 ? CheckResult.skipped("even seed") : CheckResult.of(1, List.of())),
                            check(Check.BATCHES_ARE_ATOMIC, CheckResult.of(0, List.of()))));
        }
    }

    private static RunResult.InvariantRun check(Check check, CheckResult result) {
        return RunResult.InvariantRun.of(check, 1, result, false);
    }

    private CommandResult run(String... args) {
        return run(new Scripted(13, 14), args);
    }

    private CommandResult run(ScenarioRunner runner, String... args) {
        var all = new ArrayList<>(List.of("run", "--out", folder.resolve("out").toString()));
        all.addAll(List.of(args));
        return CommandResult.with(runner, "", all.toArray(String[]::new));
    }

    @Test
    void aPassingRunSummarizesItsChecksUnlessItIsVerbose() {
        assertThat(run(SMALL, "--seed", "2").out())
                .contains("Not checked   every replica holds its ranges")
                .doesNotContain("3 views");
        assertThat(run(SMALL, "--seed", "2", "--verbose").out())
                .containsPattern("same ring view +passed +3 views")
                .containsPattern("its ranges +skipped +even seed")
                .containsPattern("atomic +not applicable +no logged batch was written")
                .contains("n1 lags (tolerated: it was paused [lost-hint])");
    }

    @Test
    void everyReportShowsStatusesAndToleratedAnomalies() throws IOException {
        run(SMALL, "--seed", "2");
        var stored = folder.resolve("out/latest");
        var junit = folder.resolve("junit.xml");

        CommandResult.with(new Scripted(0, 0), "", "report", stored.toString(), "-o", junit.toString());

        assertThat(Files.readString(stored.resolve("verdict.json")))
                .contains("\"status\": \"not applicable\"", "\"anomaly\": \"n1 lags\"");
        assertThat(Files.readString(stored.resolve("report.html")))
                .contains("Tolerated anomalies", "it was paused", "even seed");
        assertThat(Files.readString(junit))
                .contains(
                        "time=\"0.005\"",
                        "not applicable: no logged batch",
                        "skipped: even seed",
                        "n1 lags (tolerated: it was paused [lost-hint])");
    }

    @Test
    void aSweepCountsTheSeedsInWhichEachCheckRan() {
        assertThat(run(SMALL, "--seeds", "1..5", "--verbose").out())
                .containsPattern("its ranges +3 +0 +2 +0 +0 +3 table replicas")
                .contains("its ranges, 2 seeds: even seed");
        assertThat(run(SMALL, "--seeds", "1..5", "--format", "json").out())
                .contains("\"ran\": 3", "\"notApplicable\": 5");
    }

    @Test
    void theVerdictIsTheExitCode() {
        assertThat(run(SMALL).exitCode()).isZero();
        assertThat(run(SMALL, "--seed", "13").exitCode()).isEqualTo(1);
        assertThat(run(SMALL, "--seed", "14").exitCode()).isEqualTo(3);
        assertThat(run(SMALL, "--seeds", "1..12").exitCode()).isZero();
        assertThat(run(SMALL, "--seeds", "1..13", "--jobs", "2").exitCode()).isEqualTo(1);
        assertThat(run(SMALL, "--seeds", "14..20").exitCode()).isEqualTo(3);
    }

    @Test
    void printsTheSeedFirstAndLastWithTheCommandToReproduceIt() {
        CommandResult ran = run(SMALL, "--seed", "13");

        assertThat(ran.err()).startsWith("small: seed 13, profile ringsim, membership cluster\n");
        assertThat(ran.out().lines().reduce("", (a, b) -> b))
                .startsWith("seed 13: failed; reproduce with ./ringsim run ")
                .endsWith("small/13/scenario.lock.yaml --seed 13");
    }

    @Test
    void theRunFolderMatchesThePrintedResult() throws IOException {
        CommandResult ran = run(SMALL, "--format", "json");
        Path made = folder.resolve("out/small/42");

        assertThat(ran.json().get("schema").asText()).isEqualTo("ringsim/run/1");
        assertThat(ran.json().get("outcome").asText()).isEqualTo("passed");
        assertThat(Files.readString(made.resolve("verdict.json"))).isEqualTo(ran.out());
        assertThat(made.resolve("report.html")).exists();
        assertThat(folder.resolve("out/latest/scenario.lock.yaml")).exists();
    }

    @Test
    void aSweepSavesTheRunsThatDidNotPass() {
        CommandResult ran = run(SMALL, "--seeds", "10..15", "--keep", "2", "--progress", "none");

        assertThat(ran.out())
                .startsWith("small: 6 seeds, 4 passed, 1 failed, 1 undecided\n")
                .contains("seed 13: failed, as scripted")
                .contains("--seed 13");
        assertThat(folder.resolve("out/small/13/verdict.json")).exists();
        assertThat(folder.resolve("out/small/14/verdict.json")).exists();
        assertThat(folder.resolve("out/small/12")).doesNotExist();
    }

    @Test
    void aSweepShowsItsFailuresAndListsTheChecksOnlyIfItIsVerbose() {
        assertThat(run(SMALL, "--seeds", "11..13").out().lines())
                .hasSizeLessThan(10)
                .last()
                .asString()
                .startsWith("Report: ");
        assertThat(run(SMALL, "--seeds", "11..13").out())
                .containsSubsequence("2 passed, 1 failed", "seed 13: failed", "--seed 13")
                .doesNotContain("Check");
        assertThat(run(SMALL, "--seeds", "11..13", "--verbose").out()).contains("seed 13: failed", "Check, in seeds");
    }

    @Test
    void aSweepNamesTheOtherSeedsThatFailInTheSameWay() {
        ScenarioRunner evenFail =
                (scenario, seed, listener) -> new Scripted(seed - seed % 2, 0).run(scenario, seed, listener);

        assertThat(run(evenFail, SMALL, "--seeds", "1..6").out()).contains("3 of 6 seeds, first 2:", "  also: 4, 6\n");
        assertThat(run(evenFail, SMALL, "--seeds", "1..40").out()).contains(", 24, 26, ...\n");
    }

    @Test
    void severalRunsAreSeveralResults() {
        JsonNode all = run(SMALL, "--seeds", "1..3", "--format", "json").json();
        CommandResult lines = run(SMALL, "--seeds", "1..3", "--format", "ndjson");
        CommandResult csv = run(SMALL, "bootstrap", "--format", "csv");

        assertThat(all.get("schema").asText()).isEqualTo("ringsim/runs/1");
        assertThat(all.get("runs")).hasSize(3);
        assertThat(all.get("runs").get(2).get("seed").asLong()).isEqualTo(3);
        assertThat(lines.out().lines()).hasSize(3);
        assertThat(csv.out().lines()).hasSize(3).first().asString().startsWith("scenario,seed,outcome");
    }

    @Test
    void aDryRunRunsAndWritesNothing() {
        ScenarioRunner none = (scenario, seed, listener) -> {
            throw new IllegalStateException("nothing was to be run");
        };
        CommandResult text =
                run(none, Golden.resource("scenarios/good/design.yaml").toString(), "--dry-run");
        CommandResult json =
                run(none, Golden.resource("scenarios/good/design.yaml").toString(), "--dry-run", "--format", "json");

        assertThat(text.exitCode()).isZero();
        assertThat(text.out())
                .contains("bootstrap n7")
                .contains("decommission n1", "dc1: 6 nodes", "shop: NetworkTopologyStrategy");
        assertThat(json.json().get("steps")).hasSize(3);
        assertThat(json.json().at("/steps/0").asText()).contains("do: bootstrap");
        assertThat(folder.resolve("out")).doesNotExist();
    }

    @Test
    void aDryRunDescribesEachStepInWords() throws IOException {
        Path file = Files.writeString(folder.resolve("words.yaml"), """
            ringsim: 1
            ring: { datacenters: { dc1: { nodes: 5, num_tokens: 1 } } }
            keyspaces: { shop: { replication: { class: SimpleStrategy, replication_factor: 2 }, tables: {} } }
            timeline:
              - { at: 10s, do: decommission, count: 2 }
              - { name: outage, when: n4 is LEFT, fault: crash, node: n2, restart_after: 20s }
              - { with: outage, wait: 5s, do: flush, node: n1 }
            """);

        assertThat(run(file.toString(), "--dry-run").out())
                .contains(
                        "  decommission n5 at 10s\n",
                        "  decommission n4 after the previous step\n",
                        "  outage: crash n2 (restart_after: 20s) when n4 is LEFT",
                        "  flush n1 with outage plus 5s");
    }

    @Test
    void allErrorsAreReportedAndNothingIsRun() {
        String bad = Golden.resource("scenarios/bad-shape/typos.yaml").toString();
        CommandResult files = run(SMALL, bad, folder + "/none.yaml", "bootstrapp");

        assertThat(files.exitCode()).isEqualTo(2);
        assertThat(files.out()).isEmpty();
        assertThat(files.err())
                .contains("typos.yaml:2:31: num_token: unknown key")
                .contains("none.yaml: no such file")
                .contains("bootstrapp: no such file or built-in scenario; did you mean bootstrap?")
                .contains("errors, nothing was done");
        assertThat(folder.resolve("out")).doesNotExist();
    }

    @Test
    void aSingleFileAcceptsTheOptionsOfASuite() {
        CommandResult unkept = run(SMALL, "--keep", "0");
        assertThat(unkept.out()).startsWith("small: passed");
        assertThat(folder.resolve("out/small/42")).doesNotExist();

        CommandResult ran = run(SMALL, "--jobs", "3", "--fresh", "--stop-at-first", "--keep", "2");
        assertThat(ran.exitCode()).as(ran.err()).isZero();
        assertThat(folder.resolve("out/small/42/report.html")).exists();
    }

    @Test
    void rejectsInvalidOptions() {
        assertThat(List.of(
                        run(SMALL, "--seeds", "5"),
                        run(SMALL, "--seeds", "9..1"),
                        run(SMALL, "--seeds", "1..3", "--seed", "4"),
                        run(SMALL, "--jobs", "0"),
                        run(SMALL, "--seeds", "1..2", "--jobs", "0"),
                        run(SMALL, "--seed", "x"),
                        run(SMALL, "--until", "5"),
                        run(SMALL, "--until", "0s"),
                        run(SMALL, "--progress", "loud"),
                        run(SMALL, "--set", "model.ring_delay"),
                        run(SMALL, "--set", "model.ring_delay=5"),
                        run()))
                .allSatisfy(ran -> {
                    assertThat(ran.exitCode()).as(ran.err()).isEqualTo(2);
                    assertThat(ran.out()).isEmpty();
                });
        assertThat(folder.resolve("out")).doesNotExist();
    }

    /** An imported ring may have no timeline and no expectations. Such a scenario is still valid input for plans. */
    @Test
    void rejectsAScenarioWithoutStepsOrExpectations() throws IOException {
        Path still = folder.resolve("still.yaml");
        Files.writeString(still, Files.readString(Path.of(SMALL)).replaceAll("(?s)\\ntimeline:.*", "\n"));

        assertThat(run(still.toString()).exitCode()).isEqualTo(2);
        assertThat(run(still.toString()).err())
                .contains("still.yaml: the scenario has no timeline, workload, faults or expectations");
        assertThat(run(still.toString(), "--dry-run").exitCode()).isZero();
    }

    @Test
    void anUnwritableOutputDirectoryIsAnEnvironmentError() throws IOException {
        Path file = folder.resolve("file");
        Files.writeString(file, "no directory");
        CommandResult ran = CommandResult.with(new Scripted(0, 0), "", "run", SMALL, "--out", file.toString());

        assertThat(ran.exitCode()).isEqualTo(5);
        assertThat(ran.err()).contains(file.toString()).doesNotContain("\tat ");
    }

    @Test
    void runsARealSimulation() {
        CommandResult ran = CommandResult.with(
                "run", SMALL, "-v", "--out", folder.resolve("out").toString());
        CommandResult again = CommandResult.with(
                "run",
                folder.resolve("out/small/42/scenario.lock.yaml").toString(),
                "--out",
                folder.resolve("out2").toString(),
                "--format",
                "json");

        assertThat(ran.exitCode()).as(ran.out() + ran.err()).isZero();
        assertThat(ran.out())
                .contains("bootstrap n4 completed")
                .contains("trace " + again.json().get("traceHash").asText());
    }
}
