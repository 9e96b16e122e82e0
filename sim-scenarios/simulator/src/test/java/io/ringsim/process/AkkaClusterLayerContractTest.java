package io.ringsim.process;

import akka.actor.typed.Behavior;
import akka.actor.typed.PostStop;
import akka.actor.typed.javadsl.Behaviors;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.ringsim.gossip.cluster.ClusterLayer;
import io.ringsim.ring.NodeId;
import io.ringsim.runtime.Simulation;
import io.ringsim.spi.Members;
import io.ringsim.spi.Membership;
import io.ringsim.spi.MembershipContract;
import io.ringsim.storage.disk.Disk;
import io.ringsim.storage.disk.SimulatedDisk;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;

/** Runs the membership contract tests with one host per node in a real Akka cluster. */
@Tag("agent")
@Tag("full")
class AkkaClusterLayerContractTest extends MembershipContract {
    /** The disk of each host, which survives restarts. */
    private final Map<NodeId, Disk> disks = new HashMap<>();

    @Override
    protected Members.Layer layer(Simulation simulation) {
        disks.clear();
        return (node, location, generation, schema) ->
                onHost(simulation, node, layer -> layer.member(node, location, generation, schema));
    }

    @Override
    protected void crash(NodeId node) {}

    /** Returns an actor that forwards commands to a member on a new host, and crashes the host when it stops. */
    private Behavior<Membership.Command> onHost(
            Simulation simulation, NodeId node, Function<ClusterLayer, Behavior<Membership.Command>> member) {
        return Behaviors.setup(context -> {
            var disk = disks.computeIfAbsent(node, any -> SimulatedDisk.empty());
            var host = simulation.start("ring", HostMembership.create(node, member, disk), configuration(node));
            return Behaviors.receive(Membership.Command.class)
                    .onAnyMessage(command -> {
                        host.tell(new HostMembership.Forward(command));
                        return Behaviors.same();
                    })
                    .onSignal(PostStop.class, stop -> {
                        if (simulation.isRunning(host)) {
                            simulation.crash(host);
                        }
                        return Behaviors.same();
                    })
                    .build();
        });
    }

    private static Config configuration(NodeId node) {
        return ConfigFactory.parseString("""
                        akka.actor.provider = cluster
                        akka.remote.artery.canonical { hostname = %s, port = 25520 }
                        akka.cluster.seed-nodes = ["akka://ring@n1:25520"]
                        """.formatted(node))
                .withFallback(ClusterLayer.recommendedConfig())
                .withFallback(LibraryConfig.DEFAULTS);
    }
}
