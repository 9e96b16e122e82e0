package io.ringsim.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigFactory;
import io.ringsim.input.BadInputException;
import io.ringsim.input.Problems;
import io.ringsim.input.Source;
import io.ringsim.operation.OperationKind;
import io.ringsim.process.HostConfigs;
import io.ringsim.ring.NodeId;
import io.ringsim.scenario.Hosting;
import io.ringsim.scenario.Scenario;
import io.ringsim.scenario.Step;
import io.ringsim.scenario.fault.MessageFault;
import io.ringsim.scenario.generate.OperationGenerator;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class HostingReaderTest {
    static final Path SUITE =
            Path.of(System.getProperty("ringsim.root"), "sim-scenarios/simulator/src/main/resources/suites/hosts.yaml");

    /** Three hosts with two nodes each. */
    private static final String RING = """
        ringsim: 1
        membership: akka-cluster
        ring: { founding: true, nodes_per_host: 2, datacenters: { dc1: { nodes: 6, racks: [r1, r2, r3, r4] } } }
        keyspaces: { shop: { replication: { class: NetworkTopologyStrategy, dc1: 3 }, tables: {} } }
        """;

    private static void assertOneError(String text, String... parts) {
        assertThatThrownBy(() -> read(text))
                .isInstanceOfSatisfying(
                        BadInputException.class,
                        bad -> assertThat(bad.problems())
                                .singleElement()
                                .asString()
                                .contains(parts));
    }

    private static List<NodeId> nodes(String... names) {
        return Stream.of(names).map(NodeId::new).toList();
    }

    private static Scenario read(String text) {
        return ScenarioReader.read(Source.of("hosts.yaml", text), Path.of("."), List.of(), new Problems());
    }

    @Tag("full")
    @Test
    void generatedTimelinesAreValidAndContainEveryKindOfStep() {
        var suite = ScenarioReader.read(SUITE);
        var kinds = new TreeSet<String>();

        assertThat(read(ScenarioWriter.write(suite))).isEqualTo(suite);
        for (int seed = 1; seed <= 100; seed++) {
            var locked = ScenarioLock.resolve(suite, seed);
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
                        .map(OperationKind::toString)
                        .filter(kind -> !kind.equals("move")) // needs one token per node
                        .toList())
                .doesNotContain("duplicate");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            `{ at: 5s, fault: crash, node: host1 }`               | unknown node host1
            `{ at: 5s, fault: crahs, node: n1 }`                  | did you mean crash?
            `{ at: 5s, do: bootstrap, node: n1 }`                 | n1 is already a member
            `{ at: 5s, do: bootstrap, node: n8 }`                 | the nodes [n7, n8] share a host
            `{ at: 1s, do: bootstrap, node: n8, num_tokens: 3 }`  | the nodes [n7, n8] share a host
            `{ at: 5s, do: start, node: n7 }`                     | no step crashes n7
            `{ at: 5s, do: replace, dead: n1 }`                   | no step crashes n1
            `{ at: 5s, do: write, table: t, node: n1, rows: 1 }`  | no step creates the table shop.t
            `{ at: 5s, fault: partition, between: [n1, all] }`    | name whole hosts, such as [n1, n2]
            `{ at: 5s, fault: duplicate, rate: 1% }`              | use membership: cluster or gossip
            `{ at: 5s, fault: loss, message: CLUSTER_GOSSIP }`    | use membership: cluster
            """, quoteCharacter = '`')
    void aMistakeIsReportedOnceWithItsLine(String step, String error) {
        assertOneError(
                RING + "timeline:\n  - { at: 1s, do: bootstrap, node: n7 }\n  - " + step, "hosts.yaml:7:", error);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ring_delay: 2s                                       | use model.ring_delay
            nodes_per_host: 2                                    | the host of n3 has the nodes [n3]
            config: a = 1                                        | did you mean host_config?
            host_config: ringsim.host.max-hint-window = 1h       | host_config cannot set ringsim.host.max-hint-window
            host_config: "a { b"                                 | invalid HOCON
            host_config: akka.cluster.seed-node-timeout = banana | use a value such as 5s
            host_config: akka.cluster.gossip-intervall = 2s      | did you mean akka.cluster.gossip-interval?
            host_config: cluster.gossip-interval = 2s            | did you mean akka.cluster.gossip-interval?
            host_config: akka.clutser.gossip-interval = 2s       | did you mean akka.cluster.gossip-interval?
            host_config: akka.remote.nonsense = 2s               | correct or remove it
            host_config: nonsense = 1                            | Akka has no setting nonsense
            host_config: include url("http://127.0.0.1:1/a")     | cannot include the URL
            host_config: include file("a.conf")                  | cannot include a.conf
            host_config: include classpath("reference.conf")     | cannot include reference.conf
            host_config: include "reference"                     | cannot include reference
            host_config: "akka.home = ${?PATH}"                  | not the environment
            host_config: "akka.home = ${user.home}"              | not the environment
            """)
    void anInvalidKeyOfTheRingIsRejectedWithItsPlace(String key, String error) {
        assertOneError(ringWith(key) + "\nmembership: akka-cluster", "hosts.yaml:5:", error);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "founding: true",
                "changing_addresses: true",
                "nodes_per_host: 3",
                "host_config: akka.cluster.gossip-interval = 2s"
            })
    void aKeyForWholeHostsIsRejectedWithAnotherMembershipAndSurvivesInALockFile(String key) {
        assertOneError(ringWith(key), "hosts.yaml:5:", "needs whole hosts; use membership: akka-cluster");

        var locked = ScenarioLock.resolve(read(ringWith(key) + "\nmembership: akka-cluster"), 1);

        assertThat(locked.ring().hosting()).isNotEqualTo(Hosting.DEFAULTS);
        assertThat(read(ScenarioWriter.write(locked))).isEqualTo(locked);
    }

    private static String ringWith(String key) {
        return "ringsim: 1\nkeyspaces: {}\nring:\n  datacenters: { dc1: { nodes: 3 } }\n  " + key;
    }

    @Test
    void countAddsNodesHostByHostAndTakesThemAsInAnyRing() {
        var scenario = read(RING + """
            timeline:
              - { at: 1m, do: bootstrap, count: 3, gap: 1m }
              - { after: previous, do: decommission, node: r2, count: 1 }
            """);

        assertThat(scenario.timeline())
                .extracting(step -> step.node().orElseThrow())
                .isEqualTo(nodes("n7", "n8", "n9", "n4"));
        assertThat(scenario.processes().nodesSharingProcess(new NodeId("n8"))).isEqualTo(nodes("n7", "n8"));
        assertThat(scenario.processes().nodesSharingProcess(new NodeId("n9"))).isEqualTo(nodes("n9"));
        assertThat(read(ScenarioWriter.write(scenario))).isEqualTo(scenario);
    }

    @Test
    void anOverrideAppliesToAllNodesOfAHost() {
        var scenario = read(RING + "model: { overrides: [{ node: n4, cpu: { cores: 1 } }] }");

        assertThat(scenario.model().overrides().get(0).targets()).containsExactly("n4", "n3");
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
        assertThat(read(text + "\nmembership: akka-cluster").nodes()).hasSize(3);
    }

    @Test
    void aRingThatHasYetToBeFoundedCannotBePlanned() {
        assertThatThrownBy(() -> ScenarioReader.read(SUITE).requireRing())
                .isInstanceOf(BadInputException.class)
                .hasMessageContaining("remove founding");
    }

    @Test
    void theSuiteHasTheSettingsOfTheDeploymentFiles() throws IOException {
        var shipped =
                ConfigFactory.parseFile(new File(System.getProperty("ringsim.root"), "examples/deployment/host.conf"));
        var swept =
                HostConfigs.parse(ScenarioReader.read(SUITE).ring().hosting().config());

        var key = "ringsim.host.repair-interval";
        assertThat(swept.getString(key)).isEqualTo(shipped.getString(key));
        assertThat(shipped.getObject("ringsim.host")).doesNotContainKey("commitlog-sync");
        assertThat(Files.readString(SUITE)).doesNotContain("commitlog_sync");
    }
}
