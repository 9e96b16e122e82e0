package io.ringsim.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ringsim.input.BadInput;
import io.ringsim.input.Problems;
import io.ringsim.input.Source;
import io.ringsim.scenario.Scenario;
import io.ringsim.scenario.Step;
import io.ringsim.scenario.fault.MessageFault;
import io.ringsim.scenario.generate.OperationGenerator;
import io.ringsim.scenario.plan.TimelinePlan;
import java.nio.file.Path;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HostsReaderTest {
    static final Path SUITE =
            Path.of(System.getProperty("ringsim.root"), "sim-scenarios/simulator/src/main/resources/suites/hosts.yaml");

    private static Scenario read(String text) {
        return ScenarioReader.read(Source.of("hosts.yaml", text), Path.of("."), List.of(), new Problems());
    }

    @Test
    void generatedTimelinesAreValidAndContainEveryKindOfStep() {
        var suite = ScenarioReader.read(SUITE);
        var kinds = new TreeSet<String>();

        assertThat(read(ScenarioWriter.write(suite))).isEqualTo(suite);
        for (int seed = 1; seed <= 100; seed++) {
            var locked = ScenarioLock.of(suite, seed);
            locked.timeline().stream()
                    .map(Step::action)
                    .filter(action -> !(action instanceof MessageFault fault
                            && fault.selector().isPresent()))
                    .forEach(action -> kinds.add(action.name()));

            assertThat(read(ScenarioWriter.write(locked))).isEqualTo(locked);
        }
        assertThat(kinds)
                .contains("create", "alter", "drop", "truncate", "start", "stop", "kill")
                .containsAll(OperationGenerator.KINDS.stream()
                        .filter(kind -> !kind.equals("move")) // needs one token per node
                        .toList())
                .doesNotContain("duplicate");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            `  - { at: 5s, fault: crash, node: host9 }`                     | unknown node host9
            `  - { at: 5s, fault: crahs, node: host1 }`                     | did you mean crash?
            `  - { at: 5s, do: bootstrap, node: host1-1 }`                  | use do: start
            `  - { at: 5s, do: replace, dead: host1 }`                      | no step crashes host1-1
            `  - { at: 5s, do: write, table: t, node: host1, rows: 1 }`     | no step creates the table shop.t
            `  - { at: 5s, fault: partition, between: [host1-1, all] }`     | name whole hosts
            `  - { at: 5s, fault: duplicate, rate: 1% }`                    | use membership: cluster or gossip
            `  - { at: 5s, fault: loss, message: CLUSTER_GOSSIP }`  | use membership: cluster
            membership: gossip                                              | hosts always have membership akka-cluster
            `model: { allocate_tokens_for_keyspace: shop }`                 | use ring: with membership: akka-cluster
            """, quoteCharacter = '`')
    void aMistakeIsReportedOnceWithItsLine(String line, String error) {
        var text = """
            ringsim: 1
            hosts: { count: 4 }
            timeline:
              - { at: 0s, do: start, node: [host1, host2, host3] }
              - { at: 1s, fault: kill, node: host3 }
            """ + line;

        assertThatThrownBy(() -> read(text))
                .isInstanceOfSatisfying(
                        BadInput.class,
                        bad -> assertThat(bad.problems())
                                .singleElement()
                                .asString()
                                .contains("hosts.yaml:6:", error));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ring_delay: 2s                            | use model.ring_delay
            clients: { for: 1m }                      | transport: cql
            config: ringsim.host.max-hint-window = 1h | config cannot set ringsim.host.max-hint-window
            config: "a { b"                           | invalid config
            config: akka.cluster.seed-node-timeout = banana | use a value such as 5s
            config: akka.cluster.gossip-intervall = 2s | did you mean akka.cluster.gossip-interval?
            """)
    void aKeyThatDoesNotBelongIntoTheSectionIsRejectedWithItsPlace(String key, String error) {
        assertThatThrownBy(() -> read("ringsim: 1\nhosts:\n  count: 3\n  " + key))
                .isInstanceOf(BadInput.class)
                .hasMessageContainingAll("hosts.yaml:4:", error);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            timeline: [{ at: 1s, do: stop, node: n1 }]
            workload: { transport: cql }
            """)
    void whatNeedsWholeHostsNamesTheSettingThatAllowsIt(String line) {
        var text = """
            ringsim: 1
            ring: { datacenters: { dc1: { nodes: 3 } } }
            keyspaces: { shop: { replication: { class: SimpleStrategy, replication_factor: 3 }, tables: { t: { rows: 1, row: 9B } } } }
            """ + line;

        assertThatThrownBy(() -> read(text)).hasMessageContainingAll("hosts.yaml:4:", "use membership: akka-cluster");
        assertThat(read(text + "\nmembership: akka-cluster").hasHosts()).isTrue();
    }

    @Test
    void aRingThatHasYetToBeFoundedCannotBePlanned() {
        assertThatThrownBy(() -> TimelinePlan.of(ScenarioReader.read(SUITE), 1))
                .isInstanceOf(BadInput.class)
                .hasMessageContaining("use ring: with membership: akka-cluster");
    }
}
