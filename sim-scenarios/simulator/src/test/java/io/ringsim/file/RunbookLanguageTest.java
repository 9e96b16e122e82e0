package io.ringsim.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ringsim.history.RunListener;
import io.ringsim.input.Problems;
import io.ringsim.input.Source;
import io.ringsim.run.RingRunner;
import io.ringsim.scenario.Scenario;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RunbookLanguageTest {
    private final Problems problems = new Problems();

    @TempDir
    Path folder;

    @BeforeEach
    void writeBase() throws IOException {
        Files.writeString(folder.resolve("_base.yaml"), """
            ringsim: 1
            name: base
            ring: { datacenters: { dc1: { <<: [{ nodes: 4 }, { nodes: 9, num_tokens: 4 }], racks: [r1, r2, r3] } } }
            keyspaces: { shop: { replication: { class: NetworkTopologyStrategy, dc1: 3 }, tables: { t: { data: 80MiB } } } }
            """);
    }

    private Scenario read(String text) {
        return ScenarioReader.read(Source.of("s.yaml", "extends: _base.yaml\n" + text), folder, List.of(), problems);
    }

    @Test
    void aFileOverridesItsBaseAndKeepsTheTotalSize() {
        var scenario = read("ring: { datacenters: { dc1: { nodes: 6 } } }");

        assertThat(scenario.name()).isEqualTo("s");
        assertThat(scenario.ring().nodes()).hasSize(6).allMatch(node -> node.numTokens() == 4);
        assertThat(scenario.keyspaces().get(0).tables().get(0).dataPerNode()).isEqualTo(40 << 20);
    }

    @Test
    void aCycleOfBasesIsAnError() throws IOException {
        Files.writeString(folder.resolve("_base.yaml"), "extends: _base.yaml");

        assertThatThrownBy(() -> read("")).hasMessageContaining("_base.yaml:1:10: the files extend each other");
    }

    @Test
    void aValueOfAFileReplacesTheSweepOfItsBase() throws IOException {
        Files.writeString(
                folder.resolve("_sweep.yaml"),
                "{ extends: _base.yaml, seeds: 1..3, vary: { model.ring_delay: [5s, 9s] } }");
        var file = Source.of("s.yaml", "{ extends: _sweep.yaml, seed: 7, model: { ring_delay: 1m } }");

        var experiment = ExperimentReader.read(file, folder, List.of(), List.of(), problems);

        assertThat(experiment.runCount()).isOne();
        assertThat(experiment.firstScenario().model().ringDelay()).hasMinutes(1);
    }

    @Test
    void countAddsAndRemovesNodesEvenlyOverTheRacks() {
        var scenario = read("""
            timeline:
              - { at: 1s, do: bootstrap, count: 2 }
              - { after: previous, do: decommission, node: n6 }
              - { after: previous, do: decommission, count: 2 }
            """);

        assertThat(scenario.timeline())
                .map(step -> step.node().orElseThrow().value())
                .containsExactly("n5", "n6", "n6", "n5", "n4");
        assertThat(scenario.bootstraps())
                .map(join -> join.location().toString())
                .containsExactly("dc1:r2", "dc1:r3");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "do: bootstrap, node: n7, dc: dc01",
                "do: alter, node: n1, dc: dc01, replication_factor: 1",
                "do: rebuild, node: n1, from: dc01",
                "do: repair, node: n1, dc: dc01",
                "do: move-clients, dc: dc01"
            })
    void aStepCannotNameAnUndeclaredDatacenter(String step) {
        var line = "timeline: [{ at: 1s, " + step + " }]";

        assertThatThrownBy(() -> read(line))
                .hasMessageContaining("s.yaml:2:" + (line.indexOf("dc01") + 1) + ": ")
                .hasMessageContaining("unknown datacenter dc01; did you mean dc1?")
                .hasMessageContaining("dc01: { nodes: 0 }");
    }

    @Test
    void anImportedRingCanDeclareANewDatacenter() {
        var text = """
            ringsim: 1
            import: { nodetool_ring: three-node-ring.txt, datacenters: { west: { nodes: 0, racks: [a] } } }
            keyspaces: {}
            timeline: [{ at: 1s, do: bootstrap, node: new, dc: west }]
            """;
        var samples = Path.of(System.getProperty("ringsim.root"), "examples/cluster");

        var scenario = ScenarioReader.read(Source.of("s.yaml", text), samples, List.of(), problems);

        assertThat(scenario.bootstraps())
                .map(join -> join.location().toString())
                .containsExactly("west:a");
        assertThatThrownBy(() -> ScenarioReader.read(
                        Source.of("s.yaml", text.replace("nodes: 0", "nodes: 1")), samples, List.of(), problems))
                .hasMessageContaining("only a new datacenter without nodes");
    }

    @Test
    void aStepAfterTheLimitOfVirtualTimeGetsAWarning() {
        read("timeline: [{ at: 30d, do: flush, node: n1 }, { at: 400d, do: decommission, node: n2 }]");

        assertThat(problems.warnings()).singleElement().asString().contains("limit of 30d", "raise limits.virtual");
    }

    @Test
    void aRunbookWithANewDatacenterRuns() {
        var scenario = read("""
            ring: { datacenters: { dc2: { nodes: 0, num_tokens: 4 } } }
            timeline:
              - { at: 1s, do: decommission, node: dc1, count: 1 }
              - { when: n4 has sent 50%, do: wait }
              - { when: n4 has sent 50%, wait: 2min, do: wait }
              - { after: previous, do: bootstrap, dc: dc2, node: nœud, auto_bootstrap: false }
              - { after: previous, do: alter, node: n1, dc: dc2, replication_factor: 1 }
              - { after: previous, wait: 10 sec, do: rebuild, node: dc2, from: dc1 }
            expect: [{ node: n4, state: left }, { bytes_in: nœud, min: 70MiB }]
            """);

        var result = new RingRunner().run(scenario, 1, RunListener.SILENT);

        assertThat(result.reason()).isEmpty();
        var steps = result.steps();
        assertThat(steps.get(2).started()).isEqualTo(steps.get(1).started().plus(Duration.ofMinutes(2)));
    }
}
