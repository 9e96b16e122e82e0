package io.ringsim.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.operation.Operation;
import io.ringsim.ring.Location;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.StreamSourcePolicy;
import io.ringsim.ring.TokenRange;
import io.ringsim.ring.TokenRing;
import io.ringsim.ring.movement.SourcePolicies;
import io.ringsim.runtime.VirtualClock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class NodeTest {
    @Test
    void runsOneOperationAtATime() {
        try (var ring = new SmallRing(1, 2)) {
            ring.members(4);
            ring.decommission("n2", false);

            assertThat(ring.decommission("n2", false))
                    .singleElement()
                    .isEqualTo(new Operation.Refused("n2 is already running decommission"));
        }
    }

    @Test
    void aMemberRestartsAsAMember() {
        try (var ring = new SmallRing(1, 2)) {
            ring.members(3);
            int firstStart = ring.state("n3").record().generation();
            assertThat(firstStart).isEqualTo((int) VirtualClock.EPOCH.getEpochSecond());
            ring.crash("n3");
            assertThat(ring.state("n1").knowledge().up()).containsExactly(new NodeId("n2"));

            ring.start("n3");

            assertThat(ring.state("n3").mode()).isEqualTo(Mode.NORMAL);
            assertThat(ring.state("n3").record().generation()).isEqualTo(firstStart + 1);
            assertThat(ring.state("n1").knowledge().up()).contains(new NodeId("n3"));
        }
    }

    @Test
    void anExceptionFailsTheOperationAndFreesTheNode() {
        // With gossip, the coordinator of a removal plans only once, so the exception hits the replica.
        try (var ring = new SmallRing(1, 2).withTopologyByGossip()) {
            var buggy = new ArrayList<NodeId>();
            ring.operations = ring.operations.withSources(new StreamSourcePolicy() {
                @Override
                public String name() {
                    return "buggy";
                }

                @Override
                public Map<TokenRange, NodeId> choose(
                        TokenRing before,
                        NodeId receiver,
                        Location location,
                        Map<TokenRange, List<NodeId>> candidates) {
                    if (buggy.contains(receiver)) {
                        throw new ArithmeticException("planted");
                    }
                    return SourcePolicies.NEAREST.choose(before, receiver, location, candidates);
                }
            });
            ring.simulation().allowFailures(ArithmeticException.class);
            ring.members(4);
            ring.start("n5");
            buggy.add(new NodeId("n5"));

            var failed = ring.bootstrap("n5", 50);
            ring.runFor(Duration.ofMinutes(2));
            buggy.clear();
            var retried = ring.bootstrap("n5", 50);
            ring.runFor(Duration.ofMinutes(2));

            assertThat(failed)
                    .singleElement()
                    .isInstanceOf(Operation.Failed.class)
                    .asString()
                    .contains("planted");
            assertThat(retried).singleElement().isInstanceOf(Operation.Completed.class);
            assertThat(ring.simulation().failures()).hasSize(1);

            ring.crash("n3");
            var removal = ring.remove("n1", "n3");
            buggy.add(new NodeId("n4"));
            ring.runFor(Duration.ofMinutes(2));

            assertThat(removal).singleElement().asString().contains("could not restore replicas", "planted");
        }
    }
}
