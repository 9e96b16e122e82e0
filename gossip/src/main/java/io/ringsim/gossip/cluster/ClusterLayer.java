package io.ringsim.gossip.cluster;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.ringsim.gossip.MembershipLayer;
import io.ringsim.network.remote.Hosts;
import io.ringsim.ring.Endpoint;
import io.ringsim.ring.Location;
import io.ringsim.ring.NodeId;
import io.ringsim.spi.Membership;
import java.util.List;
import java.util.Optional;

/**
 * The {@link Membership} implementation for all nodes of one host. Akka Cluster tracks which hosts are members and
 * reachable, and Distributed Data replicates the state that each node announces. {@link #member} creates the behavior
 * for one node, which must be spawned in this layer's actor system.
 *
 * <p>A node is down if its host is unreachable, removed or restarted, if its membership actor has stopped, or if it
 * announced SHUTDOWN or LEFT. A joining node is evicted after being down for
 * {@link ClusterLayerSettings#failedBootstrapTimeout()}, and a node that left is evicted when its state expires. A
 * stale state never brings an evicted node back. A higher generation of a node, on any host, replaces the previous one.
 *
 * <p>With {@code akka.actor.provider = local} this host is the only one, and everything else works the same. This class
 * never joins or leaves the Akka cluster; the owner of the actor system does that.
 */
public final class ClusterLayer implements MembershipLayer {
    private final NodeIndex index;
    private final ActorRef<HostRegistry.Command> registry;

    private ClusterLayer(NodeIndex index, ActorRef<HostRegistry.Command> registry) {
        this.index = index;
        this.registry = registry;
    }

    /**
     * Creates the layer, and spawns its registry as a child named {@code ring-cluster}. When the parent stops, so do the
     * layer and its membership actors, and the other hosts mark its nodes down. The layer can be created again at once;
     * its nodes then need higher generations.
     *
     * <p>In a cluster, the first layer also starts two system actors, which replicate the node states until
     * the actor system terminates.
     *
     * @throws IllegalArgumentException if this cluster member lacks the role that the settings name
     */
    public static ClusterLayer create(ActorContext<?> parent, ClusterLayerSettings settings) {
        if (Replication.isClustered(parent.getSystem())) {
            DistributedDataReplication.requireRole(parent.getSystem(), settings.role());
        }
        var index = new NodeIndex();
        return new ClusterLayer(index, parent.spawn(HostRegistry.create(index, settings), "ring-cluster"));
    }

    /**
     * Returns the recommended Akka settings: a failure detector timeout, and no downing provider. Put them ahead of
     * your other fallbacks. They do not set {@code akka.actor.provider} or any address.
     */
    public static Config recommendedConfig() {
        return ConfigFactory.parseResources(ClusterLayer.class, "cluster.conf");
    }

    /**
     * Returns this host's thread-safe mapping from nodes to hosts, including unreachable hosts. A remote node appears
     * when its first announcement arrives, and a local node when its membership starts.
     */
    public Hosts hosts() {
        return index;
    }

    /** Returns the datacenter and rack that a node announced, or empty if the node is unknown. Thread-safe. */
    public Optional<Location> locationOf(NodeId node) {
        return index.locationOf(node);
    }

    /** Returns the endpoints of all nodes known to this host, in no particular order. Thread-safe. */
    public List<Endpoint> endpoints() {
        return index.endpoints();
    }

    /** Returns those of the {@link #endpoints()} that are down, in no particular order. Thread-safe. */
    public List<NodeId> downNodes() {
        return index.downNodes();
    }

    /**
     * Withdraws the unfinished bootstrap of a local node that has restarted and has not announced itself since. The
     * node's joining state is evicted on all hosts, which drops its pending ranges. Has no effect unless the node's last
     * announced status is a bootstrap. The node can join again later. Thread-safe.
     */
    public void withdrawJoin(NodeId node) {
        registry.tell(new HostRegistry.WithdrawJoin(node));
    }

    @Override
    public Behavior<Membership.Command> member(NodeId node, Location location, int generation, String schema) {
        return Behaviors.transformMessages(
                Membership.Command.class,
                HostedMember.create(registry, index, node, location, generation, schema),
                builder -> builder.match(Membership.Command.class, HostedMember.LocalCommand::new));
    }
}
