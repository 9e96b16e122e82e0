package com.example;

import static io.ringsim.client.ConsistencyLevel.QUORUM;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.sim.SimulatedRing;
import io.ringsim.testkit.RingScenario;
import io.ringsim.testkit.RingTest;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.extension.RegisterExtension;

class GrowingRingTest {
    @RegisterExtension
    static final RingScenario RING =
            RingScenario.ofNodes(5).replicationFactor(3).profile("4.1").rows(2_000).seeds(50);

    @RingTest // once for each seed
    void aNodeJoinsThroughAPartitionAndAnotherLeaves(SimulatedRing ring) {
        var clients = ring.clients(QUORUM);

        var joining = ring.add("n6").bootstrap();
        joining.awaitPercent(30);
        ring.partition("n2", "n6").lasting(ofSeconds(10));
        joining.await(); // fails unless it completes

        ring.node("n1").decommission().await(ofHours(1)); // virtual hours

        assertThat(ring.members()).containsExactly("n2", "n3", "n4", "n5", "n6");
        assertThat(joining.bytesReceived()).isPositive();
        assertThat(clients.acknowledgedWritesLost()).isZero();
    } // the ring settles, and all invariants are checked

    @TestFactory
    Stream<DynamicTest> suites() {
        return RingScenario.files("src/test/scenarios").seeds(20).tests();
    }
}
