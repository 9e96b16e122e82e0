package io.ringsim.sim;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.PostStop;
import akka.actor.typed.javadsl.Behaviors;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigValueFactory;
import io.ringsim.gossip.SimulatedMembershipLayer;
import io.ringsim.gossip.cluster.ClusterLayer;
import io.ringsim.network.simulated.SimulatedNetwork;
import io.ringsim.ring.Endpoint;
import io.ringsim.ring.Location;
import io.ringsim.ring.NodeId;
import io.ringsim.runtime.Simulation;
import io.ringsim.spi.Membership;
import io.ringsim.storage.disk.Disk;
import io.ringsim.storage.disk.SimulatedDisk;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * A membership layer that runs real Akka Cluster in the simulation, as deployed hosts do. Each node is its own host,
 * with an actor system and a {@link ClusterLayer}. Connections between hosts have the latency, loss and partitions of
 * the ring's network.
 *
 * <p>This layer is much slower than its model, {@link io.ringsim.gossip.simulated.SimulatedClusterLayer}, and suits
 * about twenty nodes and hours of virtual time. It requires the Java agent.
 */
final class AkkaClusterLayer implements SimulatedMembershipLayer {
    private static final String SYSTEM = "ring";
    private static final int PORT = 25_520;

    private final Simulation simulation;
    private final HostAddresses addresses;
    private final List<NodeId> seeds;
    private final Consumer<NodeId> ended;

    private final SortedMap<NodeId, ActorSystem<?>> hosts = new TreeMap<>();
    /** The disk of each host, which survives restarts. */
    private final SortedMap<NodeId, Disk> disks = new TreeMap<>();

    /**
     * Creates the layer for one simulation.
     *
     * @param seeds the nodes whose hosts act as seed nodes; the first one forms the cluster
     * @param ended is notified of each node whose host terminated itself and must be restarted, because the host was
     *     downed or has to join a larger part of the ring
     */
    AkkaClusterLayer(Simulation simulation, SimulatedNetwork network, List<NodeId> seeds, Consumer<NodeId> ended) {
        this.simulation = simulation;
        this.addresses = new HostAddresses(network);
        this.seeds = List.copyOf(seeds);
        this.ended = ended;
        simulation.network().follow(addresses);
    }

    @Override
    public void preload(Collection<Endpoint> endpoints) {
        // Each node announces itself once its host has joined the cluster.
    }

    @Override
    public boolean needsClusterFormation() {
        return true;
    }

    @Override
    public Behavior<Membership.Command> member(NodeId node, Location location, int generation, String schema) {
        return Behaviors.setup(context -> {
            var host = simulation.start(
                    SYSTEM,
                    HostMembership.create(
                            node,
                            layer -> layer.member(node, location, generation, schema),
                            disks.computeIfAbsent(node, any -> SimulatedDisk.empty())),
                    configuration(node));
            hosts.put(node, host);
            boolean[] isOver = {false};
            host.getWhenTerminated().thenRun(() -> {
                if (!isOver[0]) {
                    ended.accept(node);
                }
            });
            return Behaviors.receive(Membership.Command.class)
                    .onAnyMessage(command -> {
                        host.tell(new HostMembership.Forward(command));
                        return Behaviors.same();
                    })
                    .onSignal(PostStop.class, stop -> {
                        isOver[0] = true;
                        if (simulation.isRunning(host)) {
                            simulation.crash(host);
                        }
                        return Behaviors.same();
                    })
                    .build();
        });
    }

    @Override
    public Runnable pause(NodeId node) {
        var host = hosts.get(node);
        if (host == null) {
            return () -> {};
        }
        simulation.pause(host);
        return () -> simulation.resume(host);
    }

    private Config configuration(NodeId node) {
        Map<String, Object> own = new TreeMap<>();
        own.put("akka.actor.provider", "cluster");
        own.put("akka.remote.artery.canonical.hostname", addresses.of(node));
        own.put("akka.remote.artery.canonical.port", PORT);
        own.put(
                "akka.cluster.seed-nodes",
                seeds.stream()
                        .map(seed -> "akka://" + SYSTEM + "@" + addresses.of(seed) + ":" + PORT)
                        .toList());
        var config = ConfigFactory.empty();
        for (var entry : own.entrySet()) {
            config = config.withValue(entry.getKey(), ConfigValueFactory.fromAnyRef(entry.getValue()));
        }
        return config.withFallback(ClusterLayer.recommended()).withFallback(LibraryConfig.DEFAULTS);
    }
}
