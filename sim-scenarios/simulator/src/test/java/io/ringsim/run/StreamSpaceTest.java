package io.ringsim.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.file.ScenarioReader;
import io.ringsim.history.RunListener;
import io.ringsim.history.RunResult;
import io.ringsim.input.Problems;
import io.ringsim.input.Source;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A change of replication that does not fit waits for space, and streams nothing twice. */
@Tag("full")
class StreamSpaceTest {
    /** Each node gets 1 GiB from each of the two others. */
    private static final String GROWING = """
            ringsim: 1
            ring: { datacenters: { dc1: { nodes: 3, num_tokens: 1, tokens: even } } }
            keyspaces:
              shop:
                replication: { class: SimpleStrategy, replication_factor: 1 }
                tables: { a: { data_per_node: 24MiB }, b: { data_per_node: 1000MiB } }
            timeline:
              - { at: 5s, do: alter, node: n1, replication_factor: 3 }
              - { at: 10m, do: wait }
            expect: [{ operation: alter n1, outcome: failed }, { metric: disk_used.peak, max: 99% }]
            """;

    private static RunResult passing(String text, String... overrides) {
        var scenario =
                ScenarioReader.read(Source.of("test.yaml", text), Path.of("."), List.of(overrides), new Problems());
        var run = new RingRunner().run(scenario, scenario.seed(), RunListener.SILENT);
        assertThat(run.outcome()).as(run.reason()).isEqualTo(RunResult.Verdict.PASSED);
        return run;
    }

    @Test
    void aSessionThatDoesNotFitSendsNoneOfItsTables() {
        var run = passing(
                GROWING.replace("expect: [", "expect: [{ metric: streamed, max: 10MiB }, "),
                "model.disk.capacity=2GiB");

        assertThat(run.operations().getFirst().reason())
                .contains("waiting, because", "Not enough disk space", "free at least", "continues by itself");
    }

    @Test
    void aSessionThatFitsIsNotRepeatedWhileAnotherWaits() {
        var run = passing(
                GROWING.replace("expect: [", "expect: [{ metric: streamed, min: 2900MiB, max: 3100MiB }, "),
                "model.disk.capacity=2900MiB");

        assertThat(run.operations().getFirst().reason()).contains("of other streams");
    }

    @Test
    void aChangeContinuesWhenSpaceIsFreed() {
        var run = passing("""
                ringsim: 1
                ring: { datacenters: { dc1: { nodes: 3, num_tokens: 1, tokens: even } } }
                keyspaces:
                  shop: { replication: { class: SimpleStrategy, replication_factor: 1 }, tables: { a: { data_per_node: 1GiB } } }
                model: { disk: { capacity: 20GiB } }
                timeline:
                  - { at: 1s, fault: disk-full, node: n2, for: 5m }
                  - { at: 5s, do: alter, node: n1, replication_factor: 3 }
                  - { at: 7m, do: alter, node: n3, replication_factor: 3 }
                expect:
                  - { operation: alter n1, outcome: failed }
                  - { operation: alter n3, outcome: completed }
                  - { metric: streamed, min: 5900MiB, max: 6200MiB }
                """);

        assertThat(run.operations().getFirst().reason()).contains("cannot receive on n2");
    }
}
