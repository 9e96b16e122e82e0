package io.ringsim.gossip.cluster;

import akka.actor.ExtendedActorSystem;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Adapter;
import akka.cluster.ClusterActorRefProvider;
import io.ringsim.ring.NodeId;
import java.util.List;

/** Replicates a host registry's entries to and from the other hosts. */
interface Replication {
    /** Returns the incarnation of the local host. */
    Incarnation localHost();

    /** Publishes changed entries to the other hosts. */
    void publish(List<Entry> entries);

    /**
     * Writes a node's changes to the reachable hosts, reads the node from them, and sends the registry
     * {@link HostRegistry.Exchanged}. Hosts that do not respond in time receive the changes by gossip.
     */
    void exchange(NodeId node, List<Entry> changes);

    /**
     * Returns Distributed Data replication if the actor system uses Akka Cluster, and a no-op implementation otherwise.
     */
    static Replication of(ActorContext<HostRegistry.Command> registry, ClusterLayerSettings settings) {
        if (isClustered(registry.getSystem())) {
            return new DistributedDataReplication(registry, settings);
        }
        registry.getSelf().tell(new HostRegistry.InitialRead(EndpointStates.NONE, /* isLast= */ true));
        return standalone(
                registry.getSelf(),
                new Incarnation(registry.getSystem().address().toString(), /* uid= */ 0));
    }

    static boolean isClustered(ActorSystem<?> system) {
        return Adapter.toClassic(system) instanceof ExtendedActorSystem extended
                && extended.provider() instanceof ClusterActorRefProvider;
    }

    private static Replication standalone(ActorRef<HostRegistry.Command> registry, Incarnation localHost) {
        return new Replication() {
            @Override
            public Incarnation localHost() {
                return localHost;
            }

            @Override
            public void publish(List<Entry> entries) {}

            @Override
            public void exchange(NodeId node, List<Entry> changes) {
                registry.tell(new HostRegistry.Exchanged(EndpointStates.of(changes)));
            }
        };
    }
}
