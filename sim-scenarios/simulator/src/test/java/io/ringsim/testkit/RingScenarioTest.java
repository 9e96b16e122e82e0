package io.ringsim.testkit;

import static io.ringsim.client.ConsistencyLevel.QUORUM;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ringsim.node.Node;
import io.ringsim.operation.Cleanup;
import io.ringsim.operation.Operation;
import io.ringsim.operation.StreamRanges;
import io.ringsim.ring.Location;
import io.ringsim.ring.NodeId;
import io.ringsim.runtime.SimulationSettings;
import io.ringsim.runtime.junit.SimulationTest;
import io.ringsim.sim.SimulatedRing;
import io.ringsim.spi.RangeStreamer;
import io.ringsim.workload.Attempt;
import java.time.Duration;
import java.util.TreeMap;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests that must pass, with all invariants. {@link FailedRingTestsTest} has those that must fail. */
class RingScenarioTest {
    @RegisterExtension
    static final RingScenario RING = RingScenario.ofNodes(4).numTokens(4).seeds(1);

    @RingTest
    void anExpectedFailureCanBeResumed(SimulatedRing ring) {
        var joining = ring.add("n5").bootstrap();
        joining.awaitPercent(30);
        assertThat(joining.bytesReceived()).isBetween(1L, joining.bytesTotal() - 1);
        ring.node("n5").crash().lasting(ofSeconds(5));
        assertThat(joining.awaitFailure().reason()).contains("n5 crashed");
        ring.runFor(ofMinutes(3));

        ring.node("n5").resumeOperation().await();

        assertThat(ring.members()).contains("n5");
    }

    @RingTest
    void aFailureThatTheTestInspectedOrCaughtIsAccepted(SimulatedRing ring) {
        assertThatThrownBy(ring.node("n2").remove()::await).hasMessageContaining("remove n2 was refused");
        var again = ring.node("n3").remove();
        ring.await("the refusal", again::isDone, ofMinutes(1));
        assertThat(again.outcome()).containsInstanceOf(Operation.Refused.class);
    }

    @RingTest
    void aDeadNodeIsAMemberUntilItIsReplacedOrRemoved(SimulatedRing ring) {
        ring.node("n2").crash();
        ring.runFor(ofMinutes(1));
        assertThat(ring.members()).contains("n2");
        ring.add("n5").replace("n2").await();
        ring.settle();
        ring.node("n3").crash();
        ring.runFor(ofMinutes(1));
        ring.node("n3").remove().await();

        assertThat(ring.members()).containsExactly("n1", "n4", "n5");
    }

    @RingTest
    void aSingleReplacementMayReceiveARangeFromSeveralReplicas(SimulatedRing ring) {
        ring.node("n2").crash();
        ring.runFor(ofMinutes(1));
        ring.add("n5").replace("n2").await();
    }

    @RingTest
    void aSingleRemovalMayStreamARangeFromSeveralReplicas(SimulatedRing ring) {
        ring.node("n2").crash();
        ring.runFor(ofMinutes(1));
        ring.node("n2").remove().await();
    }

    @RingTest
    void anOperationDoesNotHangWhileTheTestMayStillUnblockIt(SimulatedRing ring) {
        ring.node("n1").pause();
        var cleanup = ring.node("n1").operate(new Cleanup(new NodeId("n1")));
        ring.runFor(ofMinutes(10));
        ring.node("n1").resume();
        ring.await("the cleanup", cleanup::isDone, ofHours(1));
        assertThat(cleanup.outcome()).isPresent();
    }

    @RingTest
    void invalidCallsAreRejectedWithARemedy(SimulatedRing ring) {
        assertThatThrownBy(() -> ring.inject("slow-dsk", "node: n1")).hasMessageContaining("slow-disk");
        assertThatThrownBy(() -> ring.inject("slow-disk", "node: n9, factor: 2"))
                .hasMessageContaining("unknown node n9");
        assertThatThrownBy(() -> ring.add("n5", "dc1", "r7")).hasMessageContaining("unknown rack r7");
        assertThatThrownBy(() -> ring.clients(QUORUM)).hasMessageContaining("rows(");
        assertThatThrownBy(() -> ring.partition("n1", "n1")).hasMessageContaining("disjoint");
    }

    @SimulationTest(seeds = 2, failOnFindings = true)
    void aStandaloneRingHasTheSeedOfItsSimulationTest(SimulationSettings settings) {
        try (var ring = SimulatedRing.ofNodes(3).profile("4.1").start()) {
            ring.node("n2").crash().lasting(ofSeconds(2));
            ring.runFor(ofSeconds(20));
            ring.add("n4").bootstrap().await();
            ring.settle();

            assertThat(ring.seed()).isEqualTo(settings.seed());
        }
    }

    @Nested
    class WithRows {
        @RegisterExtension
        static final RingScenario ROWS = RING.rows(100).set("model.commitlog_sync", "batch");

        @RingTest
        void faultsExcuseTheRequestsThatTheyFail(SimulatedRing ring) {
            var clients = ring.clients(QUORUM);
            ring.runFor(ofSeconds(2));
            ring.isolate("n1", "n2");
            ring.runFor(ofSeconds(15));
            ring.heal();
            ring.node("n3").pause().lasting(ofSeconds(5));
            ring.node("n1").setClock(ofSeconds(-2));
            ring.inject("disk-full", "node: n2").lasting(ofSeconds(4));
            ring.node("n4").crash();
            ring.runFor(ofSeconds(10));
            ring.node("n4").start();
            ring.node("n1").setClock(Duration.ZERO);

            assertThat(clients.acknowledgedWritesLost()).isZero();
            assertThat(clients.history().attempts()).anyMatch(attempt -> attempt.result() instanceof Attempt.Failure);
        }

        @Tag("full")
        @RingTest
        void clientsCanStartAfterTheRingHasChanged(SimulatedRing ring) {
            ring.add("n5").bootstrap().await();
            ring.settle();
            ring.node("n1").decommission().await();
            ring.node("n2").crash().lasting(ofSeconds(10));

            assertThat(ring.clients(QUORUM).acknowledgedWritesLost()).isZero();
            assertThatThrownBy(() -> ring.clients(QUORUM)).hasMessageContaining("already been started");
        }
    }

    @Nested
    class WithRacks {
        @RegisterExtension
        static final RingScenario RACKS = RingScenario.ofNodes(6).racks(3).seeds(1);

        @RingTest
        void aReplacementTakesTheRackOfTheDeadNode(SimulatedRing ring) {
            ring.node("n3").crash();
            ring.runFor(ofMinutes(1));
            var replacement = ring.add("n7");
            replacement.replace("n3").await();

            assertThat(replacement.location()).isEqualTo(ring.node("n3").location());
            assertThat(ring.missingData()).isEmpty();
        }

        @RingTest
        void aNodeStreamsItsRangesToAnotherReplica(SimulatedRing ring) {
            var outcome =
                    ring.node("n2").operate(StreamRanges.of("n2", "n3", "ks")).await();

            assertThat(outcome.sessions()).isNotEmpty();
        }
    }

    @Nested
    class WithTheOldestProfile {
        @RegisterExtension
        static final RingScenario OLD =
                RingScenario.ofNodes(3).profile("0.6").dataPerNode("100MiB").seeds(1);

        @RingTest
        void aJoiningNodeAsksForItsToken(SimulatedRing ring) {
            ring.add("n4").bootstrap().await();
            assertThat(ring.node("n4").tokens()).hasSize(1);
        }
    }

    @Nested
    class WithTwoDatacenters {
        @RegisterExtension
        static final RingScenario WIDE =
                RING.datacenter("west", 2).racks(2).replicationFactor(2).set("model.ring_delay", "5s");

        @RingTest
        void theRingHasTheDeclaredShape(SimulatedRing ring) {
            assertThat(ring.node("n6").location()).isEqualTo(new Location("west", "r2"));
            assertThatThrownBy(() -> ring.add("n7")).hasMessageContaining("several datacenters");

            var sent = new TreeMap<String, Long>();
            ring.listen((now, event) -> {
                if (event instanceof Node.Streamed streamed
                        && streamed.event() instanceof RangeStreamer.SessionEnded ended
                        && ended.result().bytesSent() > 0) {
                    sent.merge(streamed.node().value(), ended.result().bytesSent(), Long::sum);
                }
            });
            var joining = ring.add("n7", "west", "r1").bootstrap();
            joining.await();
            ring.settle();

            assertThat(ring.node("n7").tokens()).hasSize(4);
            assertThat(sent).containsOnlyKeys("n5");
            assertThat(joining.bytesReceived()).isEqualTo(sent.get("n5")).isPositive();
        }
    }
}
