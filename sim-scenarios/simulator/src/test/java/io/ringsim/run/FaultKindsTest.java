package io.ringsim.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.file.ScenarioReader;
import io.ringsim.history.RunEvent;
import io.ringsim.history.RunListener;
import io.ringsim.history.RunResult;
import io.ringsim.history.RunResult.Verdict;
import io.ringsim.input.Problems;
import io.ringsim.input.Source;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the effect of each fault kind on a small ring with real rows, and that the ring recovers. */
class FaultKindsTest {
    private static final String RING = """
        ringsim: 1
        ring: { datacenters: { dc1: { racks: [r1, r2, r3], nodes: 4, num_tokens: 4 } } }
        keyspaces:
          shop:
            replication: { class: SimpleStrategy, replication_factor: 3 }
            tables: { orders: { rows: 200, row: 1KiB } }
        model: { ring_delay: 5s }
        """;

    private final List<RunEvent> events = new ArrayList<>();

    private RunResult run(String timeline, String... settings) {
        var scenario = ScenarioReader.read(
                Source.of("faults.yaml", RING + timeline), Path.of("."), List.of(settings), new Problems());
        return new RingRunner().run(scenario, scenario.seed(), new RunListener() {
            @Override
            public void onEvent(RunEvent event) {
                events.add(event);
            }
        });
    }

    private static int retries(RunResult run) {
        return run.operations().stream()
                .flatMap(operation -> operation.sessions().stream())
                .mapToInt(RunResult.SessionRun::retries)
                .sum();
    }

    @Test
    void aFileCorruptedInTransitIsRetried() {
        var run = run("""
            timeline:
              - { at: 1s, fault: corrupt-message, rate: 30%, for: 1h }
              - { at: 2s, do: bootstrap, node: n5 }
            """, "model.max_streaming_retries=100");

        assertThat(run.outcome()).as(run.reason()).isEqualTo(Verdict.PASSED);
        assertThat(retries(run)).isPositive();
    }

    @Tag("agent")
    @Tag("full")
    @ParameterizedTest
    @ValueSource(strings = {"cluster", "akka-cluster"})
    void aResetFailsOnlyTheSessionOnItsLinkWhileALimitProlongsTheOthers(String membership) {
        var run = run("""
            timeline:
              - { at: 1s, do: bootstrap, node: n5, retry: 5s }
              - { at: 1s, fault: bandwidth, node: n5, rate: 20KiB/s, for: 1m }
              - { when: "n5 has received 10%", fault: reset, between: [n1, n5] }
            """, "membership=" + membership);
        var sessions = run.operations().stream()
                .flatMap(operation -> operation.sessions().stream())
                .toList();

        assertThat(run.outcome()).as(run.reason()).isEqualTo(Verdict.PASSED);
        assertThat(sessions)
                .filteredOn(session -> !session.failure().isEmpty())
                .isNotEmpty()
                .allMatch(session ->
                        List.of(session.node().value(), session.peer().value()).contains("n1"));
        assertThat(sessions)
                .anyMatch(session -> session.ended().minus(session.started()).toSeconds() >= 3);
    }

    @Test
    void nodesCrashSimultaneouslyAndRestart() {
        var run = run("""
            timeline:
              - { at: 1s, fault: crash, node: [n1, n2, n3, n4], restart_after: 20s }
              - { when: "n4 is NORMAL", do: bootstrap, node: n5 }
            expect: [{ replicas_agree: true }]
            """);

        assertThat(run.faults()).extracting(RunResult.FaultRun::detail).containsExactly("n1", "n2", "n3", "n4");
        assertThat(run.faults()).extracting(RunResult.FaultRun::started).containsOnly(Duration.ofSeconds(1));
        assertThat(run.nodes()).allMatch(RunResult.NodeRun::up);
    }

    @ParameterizedTest
    @ValueSource(strings = {"cluster", "gossip"})
    void aDecommissionWaitsForAPausedPeer(String membership) {
        var run = run("""
            timeline:
              - { at: 1s, do: decommission, node: n4 }
              - { when: "n4 streams", fault: pause, node: n1, for: 9s }
            """, "membership=" + membership);

        assertThat(run.outcome()).as(run.reason()).isEqualTo(Verdict.PASSED);
        assertThat(run.operations().get(0).ended()).isGreaterThan(Duration.ofSeconds(10));
    }

    @Test
    void aStuckDiskDelaysABootstrap() {
        var steps = """
            timeline:
              - { at: 1s, do: bootstrap, node: n5 }
              - { when: "n5 streams", fault: stuck-disk, node: n5, for: 31s }
            """;
        var rows = run(steps);
        var sizes = run(steps, "keyspaces.shop.tables.orders={ data_per_node: 1MiB }");

        assertThat(List.of(rows, sizes)).allSatisfy(run -> {
            assertThat(run.outcome()).as(run.reason()).isEqualTo(Verdict.PASSED);
            assertThat(run.operations().get(0).ended()).isGreaterThan(Duration.ofSeconds(32));
        });
    }

    @Test
    void aJoiningNodeWithAHungDiskIsResetAndThenJoins() {
        var steps = """
            timeline:
              - { at: 1s, do: bootstrap, node: n5, retry: 5s }
              - { when: "n5 streams", fault: stuck-disk-crash, node: n5, after_changes: 3, for: 30s }
            """;
        var rows = run(steps);
        var sizes = run(steps, "keyspaces.shop.tables.orders={ data_per_node: 1MiB }");

        assertThat(List.of(rows, sizes)).allSatisfy(run -> {
            assertThat(run.outcome()).as(run.reason()).isEqualTo(Verdict.PASSED);
            assertThat(run.faults()).extracting(RunResult.FaultRun::fault).containsExactly("stuck-disk-crash", "crash");
            assertThat(run.operations().get(0).ended())
                    .isEqualTo(run.faults().get(0).started().plusSeconds(30));
            assertThat(run.nodes()).hasSize(5).allMatch(RunResult.NodeRun::up);
        });
    }

    @Test
    void delayedReorderedAndDuplicatedMessagesAreHarmless() {
        var run = run("""
            timeline:
              - { at: 1s, fault: delay, latency: 100ms, between: [n1, [n2, n3]], for: 20s }
              - { at: 1s, fault: reorder, rate: 50%, for: 20s }
              - { at: 1s, fault: duplicate, rate: 50%, for: 20s }
              - { at: 2s, do: bootstrap, node: n5 }
            """, "membership=gossip");

        assertThat(run.outcome()).as(run.reason()).isEqualTo(Verdict.PASSED);
        assertThat(events)
                .filteredOn(RunEvent.FaultStarted.class::isInstance)
                .extracting(event -> ((RunEvent.FaultStarted) event).detail())
                .containsExactly("100ms on n1 | n2, n3", "50.0% on every link", "50.0% on every link");
    }
}
