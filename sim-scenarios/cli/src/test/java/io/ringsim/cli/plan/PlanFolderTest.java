package io.ringsim.cli.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.ringsim.cli.CommandResult;
import io.ringsim.history.RunResult;
import io.ringsim.report.Browser;
import io.ringsim.report.RunFolder;
import io.ringsim.run.RingRunner;
import io.ringsim.run.ScenarioRunner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks that the run folder of a plan, and the commands that read it, have the verdict of the terminal. */
class PlanFolderTest {
    /** With one node fewer, each node serves 4/3 times the requests. */
    private static final String RING = """
        ringsim: 1
        profile: "5.0"
        ring: { datacenters: { dc1: { nodes: 4, num_tokens: 1, tokens: even } } }
        keyspaces:
          shop:
            replication: { class: NetworkTopologyStrategy, dc1: 3 }
            tables: { orders: { data_per_node: 100MiB } }
        """;

    private static final String LEAVE = "decommission --ring - --node n4";
    private static final String OVERLOAD = LEAVE + " --reads 1k/s --cpu-utilization 90% --disk-utilization 10%";

    @TempDir
    private Path out = Path.of("");

    private CommandResult plan(String scenario, String line) {
        return plan(new RingRunner(), scenario, line);
    }

    private CommandResult plan(ScenarioRunner runner, String scenario, String line) {
        var words = new ArrayList<>(List.of(("plan " + line).split(" ", -1)));
        words.addAll(List.of("--out", out.toString()));
        return CommandResult.with(runner, scenario, words.toArray(String[]::new));
    }

    private Path folder() {
        return out.resolve("plan/42");
    }

    private JsonNode verdictFile() throws IOException {
        return new ObjectMapper().readTree(folder().resolve("verdict.json").toFile());
    }

    private void assertFolderHas(String verdict, String outcome) throws IOException {
        assertThat(verdictFile().get("outcome").asText()).isEqualTo(outcome);
        assertThat(verdictFile().at("/plan/verdict").asText()).isEqualTo(verdict);
        assertThat(folder().resolve("log.txt"))
                .content()
                .containsPattern("(?m)^\\S+ " + outcome + ": .*; plan seed 42");
        assertThat(folder().resolve("junit.xml"))
                .content()
                .contains("Verdict: " + verdict + "&#10;")
                .contains("failures=\"" + (outcome.equals("failed") ? 1 : 0) + "\"")
                .contains("errors=\"" + (outcome.equals("undecided") ? 1 : 0) + "\"")
                .doesNotContain("passed");
        assertThat(folder().resolve("report.html"))
                .content()
                .contains("seed 42: " + verdict + "</title>")
                .containsIgnoringCase("</span> " + verdict + "</h1>");

        String run = folder().toString();
        assertThat(CommandResult.with("report", run).out())
                .startsWith("Verdict: " + verdict + "\n")
                .doesNotContain("passed");
        assertThat(CommandResult.with("report", run, "-F", "json").json()).isEqualTo(verdictFile());
        CommandResult.with("report", run, "-o", out + "/copy.xml", "-o", out + "/copy.html");
        assertThat(out.resolve("copy.xml")).hasSameTextualContentAs(folder().resolve("junit.xml"));
        assertThat(out.resolve("copy.html")).content().containsIgnoringCase("</span> " + verdict + "</h1>");
        assertThat(CommandResult.with("compare", run, run).out()).contains(run + ": " + outcome);
    }

    @Test
    void anOverloadFailsEveryFileAlthoughTheSimulationPasses() throws IOException {
        var ran = plan(RING, OVERLOAD);

        assertThat(ran.exitCode()).isEqualTo(1);
        assertFolderHas("will fail", "failed");
        String utilization = "the busiest CPU reaches 120.0%, from 90.0% today";
        assertThat(ran.out()).contains(utilization);
        assertThat(folder().resolve("report.html"))
                .content()
                .contains(utilization, "a request takes no CPU time", "This plan has no runbook", " replay ")
                .doesNotContain("Busiest CPU", "Busiest disk", "Peak utilization");
    }

    @Tag("full")
    @Test
    void theReportHasTheTableAndTheEffectsOfTheTerminalAboveTheAssumptions() throws IOException {
        var printed = plan(RING, "add --ring - --count 2").out();

        var page = Files.readString(folder().resolve("report.html"));
        var header = page.substring(page.indexOf("<header"), page.indexOf("<dt>Assumed"));
        var words = header.replaceAll("<[^>]*>", " ").replace("&#39;", "'").replaceAll("\\s+", " ");
        var lines = printed.substring(printed.indexOf("\nStep "), printed.indexOf("\nAssumed"));
        assertThat(lines).contains("\ntotal ", "\nLimit ", "\nCleanup ", "\nPeak range ", "\nAvailability ");
        assertThat(words).contains(lines.strip().replaceAll("\\s+", " "));
    }

    @Tag("full")
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        cleanup --ring - --node n1 --free 1GiB     | 0 | will work             | passed
        LEAVE --free 1GiB --reads 1k/s --cpu-utilization 60% --disk-utilization 10% | 0 | will work, with risks | passed
        LEAVE                                      | 3 | depends               | undecided
        LEAVE --free 1GiB --reads 1k/s             | 3 | depends               | undecided
        shrink --ring - --count max --free 1GiB --reads 1k/s | 3 | depends               | undecided
        add --ring - --down n2                     | 1 | will fail             | failed
        shrink --ring - --count 2                  | 1 | refused               | failed
        """)
    void everyFileHasTheVerdictOfTheTerminal(String line, int exitCode, String verdict, String outcome)
            throws IOException {
        var ran = plan(RING, line.replace("LEAVE", LEAVE));

        assertThat(ran.exitCode()).as("%s", ran).isEqualTo(exitCode);
        assertThat(ran.out()).contains("Verdict: " + verdict + "\n");
        assertFolderHas(verdict, outcome);
        assertThat(CommandResult.with("replay", folder().toString()).exitCode()).isZero();
    }

    @Tag("full")
    @Test
    void aTimelineWhoseFailedCheckIsOnlyARiskWorksInEveryFile() throws IOException {
        var ran = plan(RING + "timeline: [{ at: 3m, do: assassinate, node: n4 }]\n", "- --down n4");

        assertThat(ran.exitCode()).as("%s", ran).isZero();
        assertThat(verdictFile().has("failure")).isTrue();
        assertFolderHas("will work, with risks", "passed");
    }

    @Tag("full")
    @Test
    void aSearchThatRejectsEveryCountFailsInEveryFile() throws IOException {
        String ring =
                RING.replace("100MiB", "100MiB, reads: 100/s, consistency: ALL").replace("dc1: 3", "dc1: 1");
        String options = " --ring - --down n2 --cpu-utilization 1% --disk-utilization 1%";

        assertThat(plan(ring, "shrink --count 1" + options).out()).contains("Verdict: will work, with risks");
        var search = plan(ring, "shrink --count max" + options);

        assertThat(search.exitCode()).as("%s", search).isEqualTo(1);
        assertThat(search.out()).contains("Verdict: will fail", "--count max allows no failed requests");
        assertFolderHas("will fail", "failed");
    }

    @Tag("full")
    @Test
    void theFolderIsUndecidedUntilTheLastSimulationHasEnded() throws IOException {
        var outcomes = new ArrayList<RunResult.Verdict>();
        ScenarioRunner interruptsVariation = (scenario, seed, listener) -> {
            outcomes.add(RunFolder.read(folder()).result().outcome());
            return outcomes.size() == 1
                    ? new RingRunner().run(scenario, seed, listener)
                    : RunResult.undecided(scenario.name(), seed, "interrupted", Duration.ZERO, List.of());
        };

        var ran = plan(interruptsVariation, RING, OVERLOAD + " --variations");

        assertThat(ran.exitCode()).as("%s", ran).isEqualTo(130);
        assertThat(outcomes).containsExactly(RunResult.Verdict.UNDECIDED, RunResult.Verdict.UNDECIDED);
        assertThat(verdictFile().get("outcome").asText()).isEqualTo("undecided");
        assertThat(folder().resolve("junit.xml")).content().contains("errors=\"1\"", "before it had a verdict");
    }

    @Tag("full")
    @Test
    void aVerdictThatNoCheckExplainsIsNotShrunk() {
        plan(RING, OVERLOAD);

        var shrunk = CommandResult.with("shrink", folder().toString());

        assertThat(shrunk.exitCode()).isEqualTo(2);
        assertThat(shrunk.err()).contains("no check failed in the simulation of this plan");
    }

    @Tag("full")
    @Test
    void theSimulatedUtilizationStaysIfTheCostOfARequestIsGiven() {
        plan(RING, LEAVE + " --reads 1k/s --set model.cpu.per_request=1ms --set model.cpu.cores=4");

        assertThat(folder().resolve("report.html")).content().contains("Busiest CPU", "Peak utilization");
    }

    @Tag("full")
    @Test
    void thePageOpensWithTheVerdictAndTheRunbookAndKeepsNamesAsText() throws Exception {
        assumeTrue(Browser.find().isPresent(), "needs Chromium");
        String name = "</script><i>x</i>&amp;";
        var ran = plan(
                RING,
                "add --ring - --free 1GiB --reads 1k/s --cpu-utilization 90% --disk-utilization 10% -F json --rack "
                        + name);
        assertThat(ran.exitCode()).as("%s", ran).isZero();

        Path profile = Files.createDirectory(out.resolve("profile"));
        try (var browser = Browser.start(Browser.find().orElseThrow(), profile)) {
            browser.open(folder().resolve("report.html").toUri());

            assertThat(browser.errors()).isEmpty();
            assertThat(browser.evaluate("document.body.firstElementChild.innerText")
                            .asText())
                    .contains("Will work", name, "Assumed", "the busiest CPU reaches");
            String runbook = browser.evaluate("document.getElementById('runbook').textContent")
                    .asText();

            for (var step : ran.json().get("runbook")) {
                step.get("commands").forEach(command -> assertThat(runbook).contains(command.asText()));
            }
            assertThat(browser.evaluate("document.getElementById('timeline').textContent")
                            .asText())
                    .contains("Verdict: will work");
            assertThat(browser.evaluate("document.getElementById('node-charts').textContent")
                            .asText())
                    .doesNotContain("CPU", "Disk busy");
        }
    }
}
