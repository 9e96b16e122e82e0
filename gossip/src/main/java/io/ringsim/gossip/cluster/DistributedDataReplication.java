package io.ringsim.gossip.cluster;

import akka.actor.ActorRef;
import akka.actor.ExtendedActorSystem;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Extension;
import akka.actor.typed.ExtensionId;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Adapter;
import akka.cluster.ClusterEvent;
import akka.cluster.typed.Cluster;
import akka.cluster.typed.Subscribe;
import io.ringsim.ring.NodeId;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Attaches a registry to the {@link ReplicatorGuardian} of its layer, and subscribes it to Akka Cluster's membership events.
 */
final class DistributedDataReplication implements Replication {
    private static final ExtensionId<Guardians> GUARDIANS = new ExtensionId<>() {
        @Override
        public Guardians createExtension(ActorSystem<?> system) {
            return new Guardians((ExtendedActorSystem) Adapter.toClassic(system));
        }
    };

    /** The guardians of one actor system. They are system actors, because their paths must be the same on all hosts. */
    private static final class Guardians implements Extension {
        private final ExtendedActorSystem system;
        private final Map<String, ActorRef> byLayer = new TreeMap<>();

        Guardians(ExtendedActorSystem system) {
            this.system = system;
        }

        synchronized ActorRef getOrStart(ClusterLayerSettings layer) {
            return byLayer.computeIfAbsent(
                    layer.name(),
                    name -> system.systemActorOf(
                            ReplicatorGuardian.props(layer.role()), "ringsim-" + name + "-states"));
        }
    }

    private final Incarnation localHost;
    private final ActorRef guardian;
    private final ActorRef sender;

    DistributedDataReplication(ActorContext<HostRegistry.Command> registry, ClusterLayerSettings settings) {
        var cluster = Cluster.get(registry.getSystem());
        localHost = Incarnation.of(cluster.selfMember().uniqueAddress());
        var members = registry.messageAdapter(ClusterEvent.MemberEvent.class, HostRegistry.MemberChanged::new);
        cluster.subscriptions().tell(Subscribe.create(members, ClusterEvent.MemberEvent.class));
        sender = Adapter.toClassic(registry.getSelf());
        guardian = GUARDIANS.apply(registry.getSystem()).getOrStart(settings);
        guardian.tell(new ReplicatorGuardian.Attach(settings), sender);
    }

    static void requireRole(ActorSystem<?> system, String role) {
        if (!role.isEmpty() && !akka.cluster.Cluster.get(system).getSelfRoles().contains(role)) {
            throw new IllegalArgumentException("only members with the role '" + role + "' take part in this ring, but "
                    + system.address() + " does not have it: add it to akka.cluster.roles");
        }
    }

    @Override
    public Incarnation localHost() {
        return localHost;
    }

    @Override
    public void publish(List<Entry> entries) {
        guardian.tell(new ReplicatorGuardian.Publish(entries), sender);
    }

    @Override
    public void exchange(NodeId node, List<Entry> changes) {
        guardian.tell(new ReplicatorGuardian.Exchange(node, changes), sender);
    }
}
