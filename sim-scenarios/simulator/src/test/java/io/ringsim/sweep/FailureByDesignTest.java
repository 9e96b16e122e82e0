package io.ringsim.sweep;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.file.ScenarioReader;
import io.ringsim.history.RunListener;
import io.ringsim.history.RunResult;
import io.ringsim.input.Problems;
import io.ringsim.input.Source;
import io.ringsim.run.RingRunner;
import io.ringsim.scenario.Scenario;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the rules that keep the shrinker from scenarios that fail without a bug. */
class FailureByDesignTest {
    private static final String CRASH = "{ at: 1s, fault: crash, node: n1 }";
    private static final String REMOVE = "{ at: 40s, do: remove, node: n1 }";
    private static final String BOOTSTRAP = "{ at: 2s, do: bootstrap, node: n9 }";
    private static final String PARTITION = "{ at: 1s, fault: partition, between: [n1, n2] }";
    private static final String HEAL = "{ at: 9s, fault: heal }";
    private static final String REPAIR = "{ at: 50s, do: repair, node: n2 }";

    @Test
    void aStepIsDroppedTogetherWithItsRecovery() {
        var unstreamed = "{ at: 2s, do: bootstrap, node: n9, auto_bootstrap: false }";

        assertThat(List.of(
                        List.of(PARTITION, HEAL),
                        List.of(CRASH, "{ at: 9s, do: start, node: n1 }"),
                        List.of(CRASH, REMOVE),
                        List.of(CRASH, "{ at: 40s, do: replace, node: n9, dead: n1 }"),
                        List.of(BOOTSTRAP, "{ at: 90s, do: resume, node: n9 }"),
                        List.of(unstreamed, REPAIR)))
                .allSatisfy(
                        steps -> assertThat(withoutLastStep(scenario(3, steps)).timeline())
                                .isEmpty());
    }

    @Test
    void aRepairAfterAFaultIsKeptOnlyIfTheScenarioReliesOnIt() {
        var steps = List.of(PARTITION, HEAL, REPAIR);

        assertThat(withoutLastStep(scenario(3, steps)).timeline()).hasSize(2);
        assertThat(withoutLastStep(scenario(3, steps, "{ replicas_agree: true }"))
                        .timeline())
                .isEmpty();
    }

    @Test
    void enoughNodesRemainForAllReplicas() {
        var leave = "{ at: 5m, do: decommission, node: n1 }";
        var three = new Redundancy(scenario(3, List.of(CRASH, REMOVE)));

        assertThat(three.findShortageWorseThan(new Redundancy(scenario(4, List.of(CRASH, REMOVE)))))
                .isEmpty();
        assertThat(new Redundancy(scenario(2, List.of(CRASH, REMOVE))).findShortageWorseThan(three))
                .hasValue("shop has fewer nodes than replicas");
        assertThat(new Redundancy(scenario(2, List.of(leave)))
                        .findShortageWorseThan(new Redundancy(scenario(2, List.of(BOOTSTRAP, leave)))))
                .hasValue("shop has fewer nodes than replicas");
    }

    @Test
    void nodesThatCrashDoNotBecomeReplicasOfTheSameRange() {
        var steps = List.of("{ at: 1s, fault: crash, node: [n1, n3], restart_after: 1m }");

        assertThat(new Redundancy(scenario(3, steps)).findShortageWorseThan(new Redundancy(scenario(4, steps))))
                .hasValue("more replicas of a range of shop crash");
    }

    @Test
    void aFailedExpectationKeepsWhatItIsAbout() {
        var steps = List.of(PARTITION, HEAL, BOOTSTRAP);
        var whole = scenario(3, steps, "{ operation: bootstrap n9, outcome: completed, within: 1ms }");
        var faultless = whole.withTimeline(whole.timeline().subList(2, 3));
        var lowerBound = scenario(3, steps, "{ retries: { min: 1 } }");

        var tooSlow = new SameFailure(run(whole));

        assertThat(tooSlow.rejectionReason(faultless, whole)).isEmpty();
        assertThat(tooSlow.rejectionReason(whole.withRing(scenario(2, steps).ring()), whole))
                .isPresent();
        assertThat(tooSlow.rejectionReason(lowerBound.withTimeline(faultless.timeline()), lowerBound))
                .isPresent();
    }

    @Test
    void anOperationMustEndAsBeforeAndStayExpected() {
        var impossible = "{ node: n2, state: LEFT }";
        var refused = "{ operation: remove n1, outcome: refused }";
        var removed = scenario(3, List.of(CRASH, REMOVE), impossible);
        var alive = scenario(3, List.of(REMOVE), impossible, refused);
        var original = run(removed);
        var other = run(alive);

        var failure = new SameFailure(original);

        assertThat(FailurePattern.of(other)).isEqualTo(FailurePattern.of(original));
        assertThat(failure.isReproducedBy(removed, original)).isTrue();
        assertThat(failure.isReproducedBy(alive, other)).isFalse();
        assertThat(failure.rejectionReason(alive.withExpect(removed.expect()), alive))
                .hasValue("an expected failure is no longer expected");
    }

    @Test
    void fewerTokensKeepTheRetriesOfABootstrap() {
        var whole = scenario(3, List.of("{ at: 2s, do: bootstrap, node: n9, retry: 20s }"));

        assertThat(Reduction.TOKENS.applyTo(whole))
                .isNotEmpty()
                .allSatisfy(fewer -> assertThat(fewer.timeline().get(0).retry()).isPresent());
    }

    private static Scenario withoutLastStep(Scenario whole) {
        var fewer = whole.timeline().subList(0, whole.timeline().size() - 1);
        return Recoveries.withoutUnrecovered(whole.withTimeline(fewer), whole);
    }

    private static RunResult run(Scenario scenario) {
        return new RingRunner().run(scenario, scenario.seed(), RunListener.SILENT);
    }

    private static Scenario scenario(int nodes, List<String> steps, String... expectations) {
        var text = """
            ringsim: 1
            ring: { datacenters: { dc1: { nodes: %d, num_tokens: 1, tokens: even } } }
            keyspaces:
              shop: { replication: { class: SimpleStrategy, replication_factor: 2 }, tables: { orders: { data_per_node: 1MiB } } }
            timeline: [%s]
            expect: [%s]
            """.formatted(nodes, String.join(", ", steps), String.join(", ", expectations));
        return ScenarioReader.read(Source.of("small.yaml", text), Path.of("."), List.of(), new Problems());
    }
}
