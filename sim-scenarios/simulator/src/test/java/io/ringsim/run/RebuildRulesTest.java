package io.ringsim.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.file.ScenarioReader;
import io.ringsim.history.RunListener;
import io.ringsim.history.RunResult;
import io.ringsim.history.RunResult.OperationRun;
import io.ringsim.input.Problems;
import io.ringsim.input.Source;
import io.ringsim.scenario.Expectation.Outcome;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which sources a rebuild needs in each Cassandra version, and which ranges it skips. */
class RebuildRulesTest {
    private static final String NEW_DATACENTER = """
        ring: { datacenters: { dc1: { nodes: 1, num_tokens: 4 }, dc2: { nodes: 0, num_tokens: 4 } } }
        keyspaces:
          shop: { replication: { class: NetworkTopologyStrategy, dc1: 1 }, tables: { orders: { data_per_node: 1MiB } } }
        timeline:
          - { at: 1s, do: bootstrap, node: n2, dc: dc2, auto_bootstrap: false }
          - { after: previous, do: alter, node: n2, keyspace: shop, dc: dc2, replication_factor: 1 }
        """;

    private static final String REBUILD = "  - { after: previous, do: rebuild, node: n2, from: dc1 }";

    private static final String ONE_DATACENTER = """
        ring: { datacenters: { dc1: { nodes: %d, num_tokens: 1 } } }
        keyspaces:
          shop: { replication: { class: SimpleStrategy, replication_factor: 2 }, tables: { orders: { data_per_node: 1MiB } } }
        timeline:
        """;

    private static RunResult run(String profile, String text, String... overrides) {
        var source = Source.of("rebuild.yaml", "ringsim: 1\nprofile: \"" + profile + "\"\n" + text);
        var scenario = ScenarioReader.read(source, Path.of("."), List.of(overrides), new Problems());
        return new RingRunner().run(scenario, 42, RunListener.SILENT);
    }

    private static OperationRun last(RunResult run) {
        return run.operations().getLast();
    }

    @ParameterizedTest
    @CsvSource({
        "2.1, true, FAILED, system_auth with RF=1",
        "3.11, true, FAILED, system_auth with RF=1",
        "3.11, false, COMPLETED, ''",
        "4.0, true, COMPLETED, ''"
    })
    void theOneReplicaOfSystemAuthFailsAConsistentRebuildBefore40(
            String profile, boolean consistent, Outcome outcome, String reason) {
        var run = run(profile, NEW_DATACENTER + REBUILD, "model.consistent_range_movement=" + consistent);

        assertThat(last(run).outcome()).isEqualTo(outcome);
        assertThat(last(run).reason()).contains(reason);
    }

    @ParameterizedTest
    @ValueSource(strings = {"3.11", "4.0", "5.0"})
    void unalteredSystemKeyspacesFailTheRebuildOfALargerDatacenterUntilTheRemedyIsApplied(String profile) {
        var ring = """
            ring: { datacenters: { old: { nodes: 3, num_tokens: 8 }, new: { nodes: 3, num_tokens: 8 } } }
            keyspaces:
              shop: { replication: { class: NetworkTopologyStrategy, old: 3, new: 3 }, tables: { orders: { data_per_node: 1MiB } } }
            timeline:
              - { at: 1s, do: wait }
            """;
        var rebuild = "  - { after: previous, do: rebuild, node: n4, from: old }";
        var failed = run(profile, ring + rebuild);

        assertThat(last(failed).outcome()).isEqualTo(Outcome.FAILED);
        assertThat(failed.remedy().orElseThrow())
                .startsWith(
                        "add { at: 0s, do: alter, node: n4, keyspace: system_auth, dc: old, replication_factor: 3 }, ")
                .endsWith(" before rebuild n4, which then needs after: previous; or give it a keyspace");
        var alters = Pattern.compile("\\{.*?}")
                .matcher(failed.remedy().orElseThrow())
                .results()
                .map(step -> "  - " + step.group() + "\n")
                .collect(Collectors.joining());
        assertThat(last(run(profile, ring + alters + rebuild)).outcome()).isEqualTo(Outcome.COMPLETED);
        assertThat(last(run(profile, ring + rebuild.replace("from:", "keyspace: shop, from:")))
                        .outcome())
                .isEqualTo(Outcome.COMPLETED);
    }

    @Test
    void alteringSystemAuthCuresThatRebuild() {
        var run =
                run("3.11", NEW_DATACENTER + """
              - { after: previous, do: cql, node: n2, statement: "ALTER KEYSPACE system_auth WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 1, 'dc2': 1}" }
            """ + REBUILD, "keyspaces.shop.tables={ orders: { rows: 10, row: 10B } }");

        assertThat(run.outcome()).as(run.reason()).isEqualTo(RunResult.Verdict.PASSED);
    }

    @Test
    void aRebuildOfOneKeyspaceNeedsSourcesOnlyForThatKeyspace() {
        var run = run("3.11", NEW_DATACENTER + REBUILD.replace("from:", "keyspace: shop, from:"));

        assertThat(last(run).outcome()).as(run.reason()).isEqualTo(Outcome.COMPLETED);
    }

    @ParameterizedTest
    @CsvSource({"2.1, REFUSED", "3.11, REFUSED", "4.0, COMPLETED", "ringsim, COMPLETED"})
    void aSingleReplicaNeedsASourceInTheNamedDatacenterBefore40(String profile, Outcome outcome) {
        var run = run(profile, """
            ring: { datacenters: { old: { nodes: 2, num_tokens: 1 }, new: { nodes: 1, num_tokens: 1 } } }
            keyspaces:
              scratch: { replication: { class: NetworkTopologyStrategy, new: 1 }, tables: { notes: { data_per_node: 1MiB } } }
            timeline: [{ at: 5s, do: rebuild, node: n3, from: old, keyspace: scratch }]
            """);

        assertThat(last(run).outcome()).isEqualTo(outcome);
    }

    @ParameterizedTest
    @CsvSource({"2.1, COMPLETED", "3.11, COMPLETED", "4.0, REFUSED", "ringsim, REFUSED"})
    void theRebuildingNodeCountsAsASourceBefore40(String profile, Outcome outcome) {
        var run = run(profile, ONE_DATACENTER.formatted(2) + """
              - { at: 5s, fault: kill, node: n2 }
              - { when: "n2 is down", do: rebuild, node: n1 }
            """);

        assertThat(last(run).outcome()).isEqualTo(outcome);
        assertThat(last(run).sessions()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"3.11, true", "4.1, true", "5.0, false"})
    void resetBootstrapProgressAppliesToARebuildOnlySince50(String profile, boolean skipsAll) {
        var run = run(profile, ONE_DATACENTER.formatted(3) + """
              - { at: 5s, do: bootstrap, node: n4, reset_bootstrap_progress: true }
              - { after: previous, do: rebuild, node: n4 }
            """);

        assertThat(last(run).outcome()).isEqualTo(Outcome.COMPLETED);
        assertThat(last(run).sessions().isEmpty()).isEqualTo(skipsAll);
    }
}
