package io.ringsim.operation;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.node.Mode;
import io.ringsim.node.SmallRing;
import io.ringsim.ring.NodeId;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class DecommissionTest {
    private static final Duration RING_DELAY = Duration.ofSeconds(30);

    @Test
    void decommissionsAndStaysOut() {
        try (var ring = new SmallRing(1, 2).withTopologyByGossip()) {
            ring.members(4);

            var outcomes = ring.decommission("n2", false);
            assertThat(ring.state("n2").mode()).isEqualTo(Mode.LEAVING);
            assertThat(ring.state("n1").knowledge().view().leaving()).containsExactly(new NodeId("n2"));
            ring.runFor(RING_DELAY.multipliedBy(2));

            assertThat(outcomes).singleElement().isInstanceOf(Operation.Completed.class);
            assertThat(ring.state("n2").mode()).isEqualTo(Mode.DECOMMISSIONED);
            assertThat(ring.state("n1").knowledge().view().ring().nodes()).hasSize(3);
            ring.crash("n2");
            ring.start("n2");
            assertThat(ring.state("n2").mode()).isEqualTo(Mode.DECOMMISSIONED);
            assertThat(ring.bootstrap("n2", 7)).singleElement().isInstanceOf(Operation.Refused.class);
        }
    }

    @Test
    void staysLeavingWhenASessionFailsAndSendsTheRestLater() {
        try (var ring = new SmallRing(1, 2)) {
            ring.members(4);
            ring.streams.failing().add(new NodeId("n3"));

            var first = ring.decommission("n2", false);
            ring.runFor(RING_DELAY);
            assertThat(first).singleElement().isInstanceOf(Operation.Failed.class);
            assertThat(ring.state("n2").mode()).isEqualTo(Mode.LEAVING);
            assertThat(ring.state("n4").knowledge().view().ring().nodes()).hasSize(4);

            ring.streams.failing().clear();
            var second = ring.decommission("n2", false);
            ring.runFor(RING_DELAY.multipliedBy(2));
            assertThat(second).singleElement().isInstanceOf(Operation.Completed.class);
            assertThat(ring.streams.asked().get(1).transfers())
                    .allSatisfy(transfer -> assertThat(transfer.to()).isEqualTo(new NodeId("n3")));
        }
    }

    @Test
    void refusesToLeaveFewerNodesThanReplicas() {
        try (var ring = new SmallRing(1, 3)) {
            ring.members(3);

            var refused = ring.decommission("n2", false);
            assertThat(refused).singleElement().isInstanceOf(Operation.Refused.class);
            assertThat(ring.state("n2").mode()).isEqualTo(Mode.NORMAL);

            var forced = ring.decommission("n2", true);
            ring.runFor(RING_DELAY.multipliedBy(2));
            assertThat(forced).singleElement().isInstanceOf(Operation.Completed.class);
        }
    }
}
