package io.ringsim.gossip.simulated;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.network.simulated.NetworkSettings;
import io.ringsim.network.simulated.SimulatedNetwork;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Status;
import io.ringsim.runtime.Simulation;
import io.ringsim.spi.Members;
import io.ringsim.spi.Membership;
import io.ringsim.spi.MembershipContract;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SimulatedClusterLayerContractTest extends MembershipContract {
    private final List<SimulatedNetwork> network = new ArrayList<>();

    @Override
    protected Members.Layer layer(Simulation simulation) {
        network.add(new SimulatedNetwork(
                simulation.clock(), simulation.events(), simulation.randomness(), NetworkSettings.defaults()));
        var settings = ClusterSettings.defaults(List.of(new NodeId("n1")));
        return SimulatedClusterLayer.of(simulation, network.get(0), settings)::member;
    }

    @Override
    protected void crash(NodeId node) {
        network.get(0).detach(node);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aNewcomerWithAnEarlierClockMayHaveTheNameOfARemovedOrEvictedNode(boolean isEvicted) {
        var n2 = new NodeId("n2");
        members.startMuchLater("n2");
        members.announce("n2", Status.NORMAL, 2);
        settle();
        die("n2");
        members.tell(
                "n1", isEvicted ? new Membership.Evict(n2) : new Membership.AnnounceRemoval(n2, 2_000, Status.REMOVED));

        members.startMuchEarlier("n2");
        settle();
        members.announce("n2", Status.BOOT, 22);
        settle();

        assertThat(members.viewOf("n1").picture()).containsExactly("n1 NORMAL [1]", "n2 BOOT [22]");
        assertThat(members.viewOf("n1").up()).containsExactly("n2");
    }
}
