package io.ringsim.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.file.ScenarioReader;
import io.ringsim.history.RunListener;
import io.ringsim.history.RunResult;
import io.ringsim.input.Problems;
import io.ringsim.input.Source;
import io.ringsim.scenario.Scenario;
import io.ringsim.verdict.Check;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that the checks of membership find bugs that have healed by the end of a run, and accept correct behavior. */
class MembershipChecksTest {
    /** The join is slow enough, and the run long enough, for gossip to spread both states of n5. */
    private static final String JOIN = "{ at: 0s, do: set, stream_throughput_outbound: 8KiB/s },"
            + " { at: 1s, do: bootstrap, node: n5 }, { after: previous, wait: 10s, do: flush, node: n1 }";

    private static Scenario scenario(String membership, String timeline, String... settings) {
        var text = """
            ringsim: 1
            membership: %s
            ring: { datacenters: { dc1: { nodes: 4, num_tokens: 1 } } }
            keyspaces:
              shop:
                replication: { class: SimpleStrategy, replication_factor: 2 }
                tables: { orders: { data_per_node: 1MiB } }
            timeline: [%s]
            """.formatted(membership, timeline);
        return ScenarioReader.read(Source.of("members.yaml", text), Path.of("."), List.of(settings), new Problems());
    }

    private static String failure(Bug bug, Scenario scenario) {
        return new RingRunner(parts -> new BuggySubsystems(bug, parts))
                .run(scenario, 42, RunListener.SILENT)
                .reason();
    }

    private static RunResult pass(Scenario scenario) {
        var run = new RingRunner().run(scenario, 42, RunListener.SILENT);
        assertThat(run.outcome()).as(run.reason()).isEqualTo(RunResult.Verdict.PASSED);
        return run;
    }

    private static long examined(RunResult run, Check check) {
        return run.invariants().stream()
                .filter(result -> result.name().equals(check.title()))
                .mapToLong(RunResult.InvariantRun::examined)
                .sum();
    }

    @ParameterizedTest
    @ValueSource(strings = {"gossip", "cluster"})
    void anOldStateIsFoundAlthoughItIsCorrectedAtOnce(String membership) {
        assertThat(failure(Bug.REAPPLIES_AN_OLD_STATE, scenario(membership, JOIN)))
                .startsWith("membership state never goes backwards")
                .contains("saw n5 go from NORMAL", "to BOOT");
    }

    @ParameterizedTest
    @ValueSource(strings = {"gossip", "cluster"})
    void theEvictionOfAHealthyJoiningNodeIsFound(String membership) {
        assertThat(failure(Bug.EVICTS_A_JOINING_NODE, scenario(membership, JOIN)))
                .startsWith("healthy nodes are not evicted")
                .endsWith("n5 was joining, running and reachable");
    }

    @ParameterizedTest
    @ValueSource(strings = {"gossip", "cluster"})
    void aBriefDownMarkWithoutCauseIsFoundDuringAFaultOnOtherLinks(String membership) {
        var timeline = JOIN + ", { at: 0s, fault: loss, rate: 1%, between: [n3, n4], for: 2m }";

        assertThat(failure(Bug.CONVICTS_A_BYSTANDER, scenario(membership, timeline)))
                .startsWith("reachable peers are marked up")
                .contains("marked n1 DOWN");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        gossip  | partition, between: [[n1, n2], [n3, n4]], for: 1m
        gossip  | partition, between: [[n1], [n2, n3, n4]], one_way: true, for: 1m
        gossip  | pause, node: n3, for: 1m
        cluster | partition, between: [n1, n2], one_way: true, for: 10s
        cluster | hold, between: [n1, n2], for: 10s
        cluster | crash, node: n3, restart_after: 10s
        """)
    void aPeerThatStaysUpWhileItIsUnreachableIsFound(String membership, String fault) {
        var scenario = scenario(membership, "{ at: 5s, fault: " + fault + " }");

        assertThat(examined(pass(scenario), Check.UNREACHABLE_PEERS_ARE_DOWN)).isPositive();
        assertThat(failure(Bug.NEVER_CONVICTS, scenario)).startsWith("unreachable peers are marked down");
    }

    @ParameterizedTest
    @ValueSource(strings = {"gossip", "cluster"})
    void aPeerThatStaysDownIsFoundWhileAnotherNodeIsPartitioned(String membership) {
        var scenario = scenario(membership, """
            { at: 1s, fault: crash, node: n2, restart_after: 40s },
            { at: 1s, fault: partition, between: [[n4], [n1, n2, n3]], for: 3m }""".replace("\n", " "));

        pass(scenario);
        assertThat(failure(Bug.NEVER_FORGIVES, scenario))
                .startsWith("reachable peers are marked up")
                .contains("until at least 3m1s");
    }

    /** Gossip relays the heartbeats of n1 and n2, while in the cluster layer they mark each other down. */
    @ParameterizedTest
    @CsvSource({"gossip, false", "cluster, true"})
    void eachMembershipIsJudgedByItsOwnRulesInAPartialPartition(String membership, boolean marksDown) {
        var run = pass(scenario(membership, "{ at: 5s, fault: partition, between: [n1, n2], for: 3m }"));

        assertThat(examined(run, Check.REACHABLE_PEERS_ARE_UP) > 0).isEqualTo(marksDown);
    }

    @Test
    void aPeerThatRestartsBehindACutLinkIsDetectedAnew() {
        pass(scenario(
                "cluster",
                "{ at: 1s, fault: partition, between: [n1, n2], for: 1m },"
                        + " { at: 30s, fault: crash, node: n2, restart_after: 1s }"));
    }

    @Test
    void gossipDetectsACrashWithAnIntervalAboveTheLocalPause() {
        pass(scenario(
                "gossip", "{ at: 30s, fault: crash, node: n3, restart_after: 20m }", "model.gossip_interval=10s"));
    }
}
