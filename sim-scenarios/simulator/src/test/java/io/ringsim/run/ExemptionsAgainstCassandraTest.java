package io.ringsim.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.ringsim.check.exemption.Rule;
import io.ringsim.file.ScenarioReader;
import io.ringsim.fixtures.Golden;
import io.ringsim.history.RunListener;
import io.ringsim.history.RunResult;
import io.ringsim.input.Problems;
import io.ringsim.input.Source;
import io.ringsim.scenario.Scenario;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Shows for each rule of profile {@code ringsim} that Cassandra 5.0 needs it too, or that the pages list the trade-off. */
@Tag("full")
@Tag("agent")
class ExemptionsAgainstCassandraTest {
    private static final Path PAGES = Path.of(System.getProperty("ringsim.root"), "docs/reference");

    /** Some anomalies need a race. */
    private static final int SEEDS = 30;

    private static final String DEFAULTS = """
            ringsim: 1
            ring: { datacenters: { dc1: { nodes: %s, num_tokens: 4 } } }
            keyspaces: { shop: { replication: { class: SimpleStrategy, replication_factor: %s }, tables: { t: { rows: 20, row: 20B } } } }
            expect: [{ documented_data_loss: true }]
            """;

    static Stream<Rule> rules() throws IOException {
        var page = Files.readString(PAGES.resolve("guarantees.md"));
        var ofRingsim = page.substring(0, page.indexOf("## The Cassandra profiles"));
        return Stream.of(Rule.values()).filter(rule -> ofRingsim.contains("| `" + rule + "` |"));
    }

    @ParameterizedTest
    @MethodSource("rules")
    void eachRuleHasAValidScenario(Rule rule) {
        assertThatCode(() -> read(rule, "ringsim")).doesNotThrowAnyException();
    }

    @Tag("nightly")
    @ParameterizedTest
    @MethodSource("rules")
    void cassandraDoesNoBetterUnlessTheTradeOffIsListed(Rule rule) throws IOException {
        boolean isTradeOff = Files.readString(PAGES.resolve("fidelity.md")).contains("Rule `" + rule + "`");

        assertThat(isUsed(rule, "ringsim", SEEDS)).as("ringsim needs the rule").isTrue();
        assertThat(isUsed(rule, "5.0", isTradeOff ? 1 : SEEDS))
                .as("5.0 needs the rule")
                .isEqualTo(!isTradeOff);
    }

    private static boolean isUsed(Rule rule, String profile, int seeds) throws IOException {
        var scenario = read(rule, profile);
        for (int seed = 1; seed <= seeds; seed++) {
            var run = new RingRunner().run(scenario, seed, RunListener.SILENT);
            assertThat(run.outcome()).as(run.reason()).isEqualTo(RunResult.Verdict.PASSED);
            if (run.invariants().stream()
                    .flatMap(check -> check.tolerated().stream())
                    .anyMatch(tolerated -> (tolerated.anomaly() + tolerated.reason()).contains("[" + rule + "]"))) {
                return true;
            }
        }
        return false;
    }

    private static Scenario read(Rule rule, String profile) throws IOException {
        var overrides = List.of("profile=" + profile, "model.ring_delay=5s");
        return ScenarioReader.read(
                Source.of(rule + ".yaml", scenarioOf(rule)), Path.of("."), overrides, new Problems());
    }

    private static String scenarioOf(Rule rule) throws IOException {
        var entry = Pattern.compile("\\n" + rule + ": \\|\\n +(\\d) (\\d)((\\n .*)+)")
                .matcher(Files.readString(Golden.resource("exemptions.yaml")));
        assertThat(entry.find())
                .as("exemptions.yaml has a scenario for %s", rule)
                .isTrue();
        var keys = entry.group(3).stripIndent();
        var defaults = DEFAULTS.formatted(entry.group(1), entry.group(2))
                .lines()
                .filter(line -> !keys.contains("\n" + line.substring(0, line.indexOf(':'))))
                .toList();
        return String.join("\n", defaults) + keys;
    }
}
