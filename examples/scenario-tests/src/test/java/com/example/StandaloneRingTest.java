package com.example;

import io.ringsim.sim.Invariant;
import io.ringsim.sim.SimulatedRing;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StandaloneRingTest {
    @ParameterizedTest
    @ValueSource(longs = {1, 2})
    void aNodeJoinsWithItsData(long seed) {
        try (var ring = SimulatedRing.ofNodes(5).replicationFactor(3).seed(seed).start()) {
            ring.add("n6").bootstrap().await();
            ring.settle();
            ring.expect(Invariant.viewsAgree(), Invariant.replicasHoldTheirRanges());
        } // the run ends, and all invariants are checked
    }
}
