package io.ringsim.plan;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.file.ScenarioReader;
import io.ringsim.history.RunListener;
import io.ringsim.history.RunResult;
import io.ringsim.input.Problems;
import io.ringsim.input.Source;
import io.ringsim.run.RingRunner;
import io.ringsim.scenario.Scenario;
import io.ringsim.sim.RingBuilder;
import io.ringsim.sim.SimulatedRing;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The disk forecast of many tables samples its variants, but not for a plan or a Java test. A disk with a capacity gets
 * all variants, and so is the reference.
 */
@Tag("full")
class DiskVariantsTest {
    private static final String WORST = "disk_used.worst_bytes";
    private static final String TABLES = IntStream.range(0, 17)
            .mapToObj(table -> "t" + table + ": { data_per_node: " + (300 + 37 * table) + "MiB }")
            .collect(Collectors.joining(", ", "{ ", " }"));

    private static final String SCENARIO = """
        ringsim: 1
        ring: { datacenters: { dc1: { racks: [r1, r2, r3], nodes: 6, num_tokens: 4 } } }
        keyspaces: { ks: { replication: { class: NetworkTopologyStrategy, dc1: 3 }, tables: %s } }
        timeline: [{ at: 1s, do: decommission, node: n4 }]
        """.formatted(TABLES);

    private static Scenario scenario(String... settings) {
        return ScenarioReader.read(Source.of("tables", SCENARIO), Path.of("."), List.of(settings), new Problems());
    }

    private static RunResult run(Scenario scenario, RunListener listener) {
        return new RingRunner().run(scenario, scenario.seed(), listener);
    }

    private static double worstOf(RunResult run) {
        return requireNonNull(run.metrics().get(WORST));
    }

    @Test
    void aPlanGetsAllVariants() {
        var rehearsal = Rehearsal.simulateReported(
                new Change("decommission", Change.Kind.TIMELINE, scenario(), /* firstStepIndex= */ 0),
                Forecast.Scope.CHANGE,
                (scenario, listener, purpose, isReported) -> run(scenario, listener),
                "test");

        assertThat(worstOf(rehearsal.result()))
                .isEqualTo(worstOf(run(scenario("model.disk.capacity=1TiB"), new RunListener() {})))
                .isGreaterThan(worstOf(run(scenario(), new RunListener() {})));
    }

    @Test
    void aMetricInAJavaTestGetsAllVariants() {
        assertThat(worstAfterDecommission(ringOfManyTables()))
                .isEqualTo(worstAfterDecommission(ringOfManyTables().set("model.disk.capacity", "1TiB")));
    }

    private static RingBuilder ringOfManyTables() {
        return SimulatedRing.ofNodes(6).racks(3).numTokens(4).set("keyspaces.ks.tables", TABLES);
    }

    private static double worstAfterDecommission(RingBuilder builder) {
        try (var ring = builder.start()) {
            ring.node("n4").decommission().await();
            return ring.metric("disk_used.worst");
        }
    }
}
