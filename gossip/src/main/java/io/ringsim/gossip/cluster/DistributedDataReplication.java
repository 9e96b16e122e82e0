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
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Attaches a registry to the {@link ReplicatorGuardian} of its actor system, and subscribes it to Akka Cluster's membership events.
 */
final class DistributedDataReplication implements Replication {
    private static final ExtensionId<Guardian> GUARDIAN = new ExtensionId<>() {
        @Override
        public Guardian createExtension(ActorSystem<?> system) {
            return new Guardian((ExtendedActorSystem) Adapter.toClassic(system));
        }
    };

    /** The guardian of one actor system. It is a system actor, because its path must be the same on all hosts. */
    private static final class Guardian implements Extension {
        private final ExtendedActorSystem system;
        private @Nullable ActorRef actor;

        Guardian(ExtendedActorSystem system) {
            this.system = system;
        }

        synchronized ActorRef getOrStart(String role) {
            if (actor == null) {
                actor = system.systemActorOf(ReplicatorGuardian.props(role), "ringsim-ring-states");
            }
            return actor;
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
        guardian = GUARDIAN.apply(registry.getSystem()).getOrStart(settings.role());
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
}
