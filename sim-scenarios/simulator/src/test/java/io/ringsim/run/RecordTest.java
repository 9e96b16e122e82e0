package io.ringsim.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.file.ScenarioReader;
import io.ringsim.history.RunEvent;
import io.ringsim.history.RunListener;
import io.ringsim.history.RunResult;
import io.ringsim.input.Problems;
import io.ringsim.input.Source;
import io.ringsim.ring.NodeId;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the events that a run reports to its listener. */
class RecordTest {
    private static final Path SUITES =
            Path.of(System.getProperty("ringsim.root"), "sim-scenarios/simulator/src/main/resources/suites");

    private final List<RunEvent> events = new ArrayList<>();

    private RunResult run(String suite) {
        return run(Source.read(SUITES.resolve(suite + ".yaml")), "profile=2.1");
    }

    private RunResult run(Source source, String... overrides) {
        var scenario = ScenarioReader.read(source, SUITES, List.of(overrides), new Problems());
        return new RingRunner().run(scenario, 42, new RunListener() {
            @Override
            public void onEvent(RunEvent event) {
                events.add(event);
            }
        });
    }

    private <E extends RunEvent> List<E> of(Class<E> kind) {
        return events.stream().filter(kind::isInstance).map(kind::cast).toList();
    }

    @Test
    void reportsFaultTargetsStreamProgressAndMessages() {
        run("bootstrap-under-faults");

        assertThat(of(RunEvent.ScenarioStarted.class))
                .singleElement()
                .satisfies(ring -> assertThat(ring.replication()).hasToString("NetworkTopologyStrategy dc1:3"));
        assertThat(of(RunEvent.FaultStarted.class))
                .extracting(fault -> fault.whom().toString())
                .containsExactly("n1", "n1 | n7", "n4");
        assertThat(of(RunEvent.MessageSent.class))
                .filteredOn(sentMessage -> "Retry".equals(sentMessage.message()))
                .singleElement()
                .satisfies(retry -> assertThat(retry.to().value()).isEqualTo("n1"));
        var cut = of(RunEvent.FaultStarted.class).get(1).at().toMillis();
        var stream = of(RunEvent.SessionEnded.class).stream()
                .filter(session -> "n1".equals(session.peer().value()))
                .findFirst()
                .orElseThrow();
        var curve = stream.curve();
        // Each of the two points may be off by 1/200 of the session. Without the partition, 7% would have arrived.
        assertThat(bytesAt(curve, cut + 24_000) - bytesAt(curve, cut + 2_000))
                .as("bytes while it was cut off")
                .isLessThan(curve.get(curve.size() - 1) / 100.0);
        assertThat(of(RunEvent.Utilization.class))
                .isNotEmpty()
                .allSatisfy(load -> assertThat(List.of(load.disk(), load.networkIn(), load.networkOut()))
                        .allSatisfy(percent -> assertThat(percent).isBetween(0L, 100L)));
    }

    private static double bytesAt(List<Long> curve, long at) {
        int i = 2;
        while (i < curve.size() - 2 && curve.get(i) < at) {
            i += 2;
        }
        double from = curve.get(i - 2);
        double share = (at - from) / (curve.get(i) - from);
        return curve.get(i - 1) * (1 - share) + curve.get(i + 1) * share;
    }

    @Tag("full")
    @Test
    void aSessionEndsWhenItsInitiatorCrashes() {
        var result = run("bootstrap-with-rows");

        assertThat(result.operations().get(0).sessions())
                .isNotEmpty()
                .allSatisfy(session -> assertThat(session.failure()).isEqualTo("n7 stopped"));
    }

    @Tag("full")
    @Test
    void aRemovalNamesTheDeadNode() {
        run("replace");

        assertThat(of(RunEvent.OperationStarted.class).get(0).dead()).contains(new NodeId("n3"));
        assertThat(of(RunEvent.OperationStarted.class).get(1).dead()).isEmpty();
    }

    @Test
    void aRemovalIncludesTheSessionsOfOtherNodes() {
        var result = run(Source.of("removal.yaml", """
            ringsim: 1
            ring: { datacenters: { dc1: { nodes: 4, num_tokens: 4 } } }
            keyspaces:
              shop:
                replication: { class: SimpleStrategy, replication_factor: 2 }
                tables: { orders: { data_per_node: 1GiB } }
            timeline:
              - { at: 5s, fault: crash, node: n3 }
              - { at: 60s, do: remove, node: n3 }
            """));

        assertThat(result.operations().get(0).sessions())
                .isNotEmpty()
                .allSatisfy(session -> assertThat(session.bytesReceived()).isPositive());
    }

    @Test
    void aSessionBelongsOnlyToTheOperationThatStartedIt() {
        var result = run(Source.of("restart.yaml", """
                ringsim: 1
                profile: "0.6"
                ring: { datacenters: { dc1: { nodes: 2, tokens: even } } }
                keyspaces:
                  shop:
                    replication: { class: SimpleStrategy, replication_factor: 1 }
                    tables: { orders: { data_per_node: 1MiB, sstables: 1 } }
                model: { ring_delay: 5s }
                timeline:
                  - { at: 1s, do: bootstrap, node: n3 }
                  - { after: previous, wait_for_ring: false, do: restart, node: n3, down: 1s }
                """));

        var restart = result.operations().get(1);
        assertThat(result.operations().get(0).sessions())
                .extracting(RunResult.SessionRun::ended)
                .containsExactly(restart.started());
        assertThat(restart.sessions()).isEmpty();
    }
}
