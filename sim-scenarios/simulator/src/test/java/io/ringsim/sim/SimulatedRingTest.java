package io.ringsim.sim;

import static io.ringsim.client.ConsistencyLevel.QUORUM;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ringsim.file.ScenarioLock;
import io.ringsim.file.ScenarioReader;
import io.ringsim.history.RunListener;
import io.ringsim.input.Problems;
import io.ringsim.input.Source;
import io.ringsim.operation.Alter;
import io.ringsim.operation.Join;
import io.ringsim.operation.Operation;
import io.ringsim.run.ScriptedRun;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A ring from {@link SimulatedRing#ofNodes} runs a scenario with all checks, as the ring of a {@code @RingTest} does. */
class SimulatedRingTest {
    private static final String THREE_NODES = """
        ringsim: 1
        ring: { datacenters: { dc1: { nodes: 3, num_tokens: 1 } } }
        keyspaces:
          ks: { replication: { class: SimpleStrategy, replication_factor: 3 }, tables: { t: { data_per_node: 1MiB } } }
        """;

    private static RingBuilder small(int nodes) {
        return SimulatedRing.ofNodes(nodes).numTokens(4).dataPerNode("100MiB");
    }

    /** Makes a node a replica of ranges whose data it does not have. */
    private static void joinWithoutData(SimulatedRing ring) {
        var node = ring.add("n5");
        node.operate(new Join(node.id(), node.location(), node.tokens()));
    }

    @Test
    void aFaultIsInjectedByName() {
        try (var ring = SimulatedRing.ofNodes(3).start()) {
            assertThatCode(() -> ring.inject("slow-disk", "node: n1, factor: 10"))
                    .doesNotThrowAnyException();
        }
    }

    @Test
    void closeReportsAViolationThatTheTestDidNotAskAbout() {
        var ring = small(4).seed(5).start();
        joinWithoutData(ring);

        assertThatThrownBy(ring::close)
                .isInstanceOf(AssertionError.class)
                .hasMessageContainingAll(Invariant.replicasHoldTheirRanges().name(), "seed 5");
        assertThatCode(ring::close).doesNotThrowAnyException();
    }

    @Test
    void anActiveFaultDoesNotHideAViolation() {
        var ring = small(4).start();
        joinWithoutData(ring);
        ring.isolate("n5");

        assertThatThrownBy(ring::close)
                .hasMessageContaining(Invariant.replicasHoldTheirRanges().name());
    }

    @Test
    void closeDoesNotMaskTheFailureOfTheTest() {
        assertThatThrownBy(() -> {
                    try (var ring = small(4).start()) {
                        joinWithoutData(ring);
                        throw new IllegalStateException("the test's own failure");
                    }
                })
                .hasMessage("the test's own failure")
                .satisfies(thrown -> assertThat(thrown.getSuppressed()).hasSize(1));
    }

    @Test
    void closeClearsTheFaultsAndLetsARunningOperationEnd() {
        var ring = small(4).start();
        var joining = ring.add("n5").bootstrap();
        joining.awaitPercent(10);
        ring.isolate("n5");
        ring.node("n1").pause();

        ring.close();

        assertThat(joining.isDone()).isTrue();
        assertThatIllegalStateException().isThrownBy(ring::heal).withMessageContaining("the run has ended");
    }

    @Test
    void anOperationThatIsRunningAtCloseMayFail() {
        var ring = small(4).start();
        var removal = ring.node("n2").remove();

        ring.close();

        assertThat(removal.outcome()).containsInstanceOf(Operation.Refused.class);
    }

    @Test
    void closeReportsAnOperationThatFailedUnnoticed() {
        var ring = small(4).start();
        ring.node("n2").remove();
        ring.runFor(ofSeconds(10));

        assertThatThrownBy(ring::close).hasMessageContaining("remove n2 refused");
    }

    @Test
    void aConditionOrAListenerCannotChangeTheRing() {
        try (var ring = small(3).start()) {
            var rejected = new ArrayList<String>();
            Runnable crash = () -> {
                try {
                    ring.node("n1").crash();
                } catch (IllegalStateException expected) {
                    rejected.add(expected.getMessage());
                }
            };
            ring.listen((now, event) -> crash.run());
            ring.node("n2").cleanup().await();
            assertThat(rejected).isNotEmpty();
            rejected.clear();

            ring.await(
                    "the call",
                    () -> {
                        crash.run();
                        return true;
                    },
                    ofSeconds(1));

            assertThat(rejected).isNotEmpty().allMatch(message -> message.contains("cannot change the ring"));
            assertThat(ring.node("n1").isRunning()).isTrue();
        }
    }

    @Test
    void theBuiltInInvariantsAreAssertedAtAnyMoment() {
        try (var ring = SimulatedRing.ofNodes(3).numTokens(4).rows(50, 100).start()) {
            ring.add("n4").bootstrap().await();
            ring.settle();
            ring.expect(Invariant.viewsAgree(), Invariant.replicasHoldTheirRanges(), Invariant.replicasAgree());
            assertThatThrownBy(() -> ring.expect(Invariant.onlyReplicasHoldData()))
                    .hasMessageContaining("is not a replica");

            ring.nodes().forEach(node -> node.cleanup().await());

            ring.expect(Invariant.onlyReplicasHoldData());
        }
    }

    @Tag("full")
    @Test
    void aNodeThatLostItsDiskReplacesItself() {
        try (var ring = SimulatedRing.ofNodes(4).numTokens(4).rows(50, 100).start()) {
            var clients = ring.clients(QUORUM);
            var node = ring.node("n2");
            node.crash();
            node.loseDisk();
            ring.runFor(ofMinutes(1));
            node.start();
            node.replace("n2").await();

            assertThat(clients.acknowledgedWritesLost()).isZero();
        }
    }

    @Test
    void aNodeRestartsAndTheReplicationIsRaised() {
        try (var ring = small(4).start()) {
            ring.node("n2").restart(ofSeconds(10)).await();
            ring.node("n1").operate(Alter.of("n1", 4).withKeyspace("ks")).await();
            ring.nodes().forEach(node -> node.repair().await());

            assertThat(ring.node("n2").starts()).isEqualTo(2);
            assertThat(ring.keyspaces().get(0).replication().replicationFactor())
                    .isEqualTo(4);
        }
    }

    @Test
    void aRemovalIsForced() {
        try (var ring = small(5).profile("4.1").start()) {
            ring.node("n2").crash();
            ring.runFor(ofMinutes(1));
            var removal = ring.node("n2").remove();
            ring.runFor(ofSeconds(1));

            ring.node("n2").forceRemoval();
            ring.await("the removal", removal::isDone, ofMinutes(5));

            assertThat(removal.outcome().orElseThrow().reason()).contains("did not confirm");
            ring.nodes().stream()
                    .filter(SimulatedNode::isRunning)
                    .forEach(node -> node.repair().await());
        }
    }

    @Test
    void theEndOfEachFaultIsRecordedInItsStep() {
        var scenario = ScenarioReader.read(Source.of("ring", THREE_NODES), Path.of(""), List.of(), new Problems());
        try (var run = new ScriptedRun(scenario, 1, RunListener.SILENT)) {
            var ring = run.ring();
            var faults = List.of(
                    ring.partition("n1", "n2"),
                    ring.node("n1").pause(),
                    ring.node("n2").crash(),
                    ring.inject("wrong-clock", "node: n3, ahead: 1s"),
                    ring.inject("slow-disk", "node: n3, factor: 2"),
                    ring.inject("disk-full", "node: n3"),
                    ring.inject("bandwidth", "node: n3, rate: 1MiB/s"),
                    ring.inject("loss", "rate: 1%"));
            ring.runFor(ofSeconds(2));
            faults.forEach(fault -> fault.lasting(ofSeconds(5)));

            assertThat(ScenarioLock.text(run.scenario(), 1).lines())
                    .filteredOn(line -> line.contains("fault:"))
                    .hasSameSizeAs(faults)
                    .allMatch(line -> line.contains("for: 7s") || line.contains("restart_after: 7s"));
            assertThatIllegalArgumentException()
                    .isThrownBy(ring.inject("reset", "node: n3")::heal)
                    .withMessageContaining("has no duration");
        }
    }
}
