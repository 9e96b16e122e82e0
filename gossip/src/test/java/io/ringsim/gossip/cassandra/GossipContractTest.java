package io.ringsim.gossip.cassandra;

import io.ringsim.network.simulated.NetworkSettings;
import io.ringsim.network.simulated.SimulatedNetwork;
import io.ringsim.ring.NodeId;
import io.ringsim.runtime.Simulation;
import io.ringsim.spi.Members;
import io.ringsim.spi.MembershipContract;
import java.util.ArrayList;
import java.util.List;

class GossipContractTest extends MembershipContract {
    private final List<SimulatedNetwork> network = new ArrayList<>();

    @Override
    protected Members.Layer layer(Simulation simulation) {
        network.add(new SimulatedNetwork(
                simulation.clock(), simulation.events(), simulation.randomness(), NetworkSettings.defaults()));
        var settings = GossipSettings.profile41(List.of(new NodeId("n1")));
        return Gossip.of(simulation, network.get(0), settings)::member;
    }

    @Override
    protected void crash(NodeId node) {
        network.get(0).detach(node);
    }
}
