package io.ringsim.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.check.ProtocolChecks;
import io.ringsim.check.RingInvariants;
import io.ringsim.check.client.CheckedClients;
import io.ringsim.data.TableId;
import io.ringsim.operation.Decommission;
import io.ringsim.workload.Workload;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the invariants that are checked during topology changes. */
class PlacementTest {
    private static final Duration HOURS = Duration.ofHours(2);

    @Tag("full")
    @Test
    void holdWhileANodeJoinsAndAnotherLeaves() {
        try (var ring = Rings.of(5).rows(20, 100).start()) {
            for (var moving : new RunningNode[] {Rings.add(ring, "n6"), ring.node("n2")}) {
                var operation = moving.id().value().equals("n6")
                        ? moving.bootstrap()
                        : moving.operate(new Decommission(moving.id(), false));
                while (!operation.isDone()) {
                    ring.runFor(Duration.ofSeconds(5));
                    Rings.expect(ProtocolChecks.of(ring).checkWriteTargets());
                }
                assertThat(operation.isCompleted()).isTrue();
            }
            ring.runFor(Duration.ofMinutes(1));
            Rings.expect(RingInvariants.livenessIsKnown(ring), RingInvariants.replicasHoldTheirRanges(ring));
        }
    }

    @Test
    void aCrashedNodeStaysUpUntilItsFailureIsDetected() {
        try (var ring = Rings.of(3).start()) {
            ring.node("n2").crash();

            assertThat(RingInvariants.livenessIsKnown(ring).messages())
                    .containsExactly(
                            "n1 marks n2 UP, but that node is not running",
                            "n3 marks n2 UP, but that node is not running");
            ring.runFor(Duration.ofMinutes(1));
            Rings.expect(RingInvariants.livenessIsKnown(ring));
        }
    }

    @Tag("full")
    @Test
    void aPausedNodeNeedNotRespond() {
        try (var ring = Rings.of(3).rows(20, 100).start()) {
            var clients = CheckedClients.start(ring, Workload.on(new TableId("ks", "t")));
            ring.runFor(Duration.ofSeconds(2));
            ring.node("n2").pause();
            ring.runFor(Duration.ofSeconds(30));
            ring.node("n2").resume();
            clients.finish();
            ring.runUntil(clients::isDone, HOURS);

            assertThat(clients.history().attempts())
                    .anyMatch(attempt -> !attempt.result().isSuccess());
            assertThat(clients.unanswered()).isEmpty();
            assertThat(clients.violations()).isEmpty();
        }
    }
}
