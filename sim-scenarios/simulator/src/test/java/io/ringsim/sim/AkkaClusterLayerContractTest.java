package io.ringsim.sim;

import io.ringsim.network.simulated.NetworkSettings;
import io.ringsim.network.simulated.SimulatedNetwork;
import io.ringsim.ring.NodeId;
import io.ringsim.runtime.Simulation;
import io.ringsim.spi.Members;
import io.ringsim.spi.MembershipContract;
import java.util.List;
import org.junit.jupiter.api.Tag;

/** Runs the membership contract tests with one host per node in a real Akka cluster. */
@Tag("agent")
@Tag("full")
class AkkaClusterLayerContractTest extends MembershipContract {
    @Override
    protected Members.Layer layer(Simulation simulation) {
        var network = new SimulatedNetwork(
                simulation.clock(), simulation.events(), simulation.randomness(), NetworkSettings.defaults());
        return new AkkaClusterLayer(simulation, network, List.of(new NodeId("n1")), ended -> {})::member;
    }

    @Override
    protected void crash(NodeId node) {}
}
