package io.ringsim.gossip.cluster;

import akka.actor.ExtendedActorSystem;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Adapter;
import akka.cluster.ClusterActorRefProvider;
import java.util.List;

/** Replicates a host registry's entries to and from the other hosts. */
interface Replication {
    /** Returns the incarnation of the local host. */
    Incarnation localHost();

    /** Publishes changed entries to the other hosts. */
    void publish(List<Entry> entries);

    /**
     * Returns Distributed Data replication if the actor system uses Akka Cluster, and a no-op implementation otherwise.
     */
    static Replication of(ActorContext<HostRegistry.Command> registry, ClusterLayerSettings settings) {
        if (isClustered(registry.getSystem())) {
            return new DistributedDataReplication(registry, settings);
        }
        registry.getSelf().tell(new HostRegistry.InitialRead(EndpointStates.NONE, /* isLast= */ true));
        return standalone(new Incarnation(registry.getSystem().address().toString(), /* uid= */ 0));
    }

    static boolean isClustered(ActorSystem<?> system) {
        return Adapter.toClassic(system) instanceof ExtendedActorSystem extended
                && extended.provider() instanceof ClusterActorRefProvider;
    }

    private static Replication standalone(Incarnation localHost) {
        return new Replication() {
            @Override
            public Incarnation localHost() {
                return localHost;
            }

            @Override
            public void publish(List<Entry> entries) {}
        };
    }
}
