package com.example;

import static java.time.Duration.ofMinutes;
import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.sim.SimulatedRing;
import io.ringsim.testkit.RingScenario;
import io.ringsim.testkit.RingTest;
import org.junit.jupiter.api.extension.RegisterExtension;

class TwoDatacentersTest {
    @RegisterExtension
    static final RingScenario RING = RingScenario.ofNodes(4)
            .datacenter("dc2", 4)
            .racks(2)
            .numTokens(4)
            .replicationFactor(2)
            .dataPerNode("2GiB")
            .set("model.network.inter_dc_latency", "40ms")
            .seeds(2);

    @RingTest
    void aBootstrapResumesAfterACrash(SimulatedRing ring) {
        ring.inject("slow-disk", "node: n5, factor: 10").lasting(ofMinutes(1));
        var node = ring.add("n9", "dc2", "r1");
        var joining = node.bootstrap();
        joining.awaitPercent(50);

        node.crash();
        assertThat(joining.awaitFailure().reason()).contains("n9 crashed");
        ring.runFor(ofMinutes(3));
        node.start();
        node.resumeOperation().await();

        assertThat(ring.members()).contains("n9");
    }
}
