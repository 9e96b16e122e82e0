package io.ringsim.process;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.StashBuffer;
import io.ringsim.gossip.cluster.ClusterLayer;
import io.ringsim.gossip.cluster.ClusterLayerSettings;
import io.ringsim.host.cluster.ClusterFormation;
import io.ringsim.host.cluster.FormationSettings;
import io.ringsim.host.cluster.FoundingTokens;
import io.ringsim.node.Mode;
import io.ringsim.node.Node;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Partitioner;
import io.ringsim.ring.Status;
import io.ringsim.spi.Membership;
import io.ringsim.storage.disk.Disk;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Function;

/**
 * The guardian of a single-node host in an Akka cluster. It stashes the node's membership commands until the host has
 * joined the cluster.
 */
final class HostMembership {
    sealed interface Command {}

    /** A membership command from the node. */
    record Forward(Membership.Command command) implements Command {}

    /** Registers the subscriber to the node's events. */
    private record Watch(ActorRef<Node.Event> watcher) implements Command {}

    private record Progressed(ClusterFormation.Progress progress) implements Command {}

    private static final int STASH_CAPACITY = 1_000;

    private final ActorContext<Command> context;
    private final StashBuffer<Command> waiting;
    private final NodeId node;

    private HostMembership(ActorContext<Command> context, StashBuffer<Command> waiting, NodeId node) {
        this.context = context;
        this.waiting = waiting;
        this.node = node;
    }

    /** Returns the settings of a host of a ring that exists already. */
    private static FormationSettings settingsOf(NodeId node) {
        return new FormationSettings(
                node.value(),
                new FoundingTokens(Partitioner.MURMUR3, List.of(), Optional.empty()),
                "",
                "",
                true,
                List.of(),
                false,
                OptionalInt.empty(),
                true,
                false,
                Optional.empty());
    }

    /**
     * Creates the guardian behavior of the host's actor system.
     *
     * @param member creates the node's membership behavior
     * @param disk the host's disk, which survives restarts
     */
    static Behavior<Command> create(
            NodeId node, Function<ClusterLayer, Behavior<Membership.Command>> member, Disk disk) {
        return Behaviors.setup(context -> {
            var layer = ClusterLayer.create(context, ClusterLayerSettings.defaults());
            ClusterFormation.start(
                    context.getSystem(),
                    disk,
                    settingsOf(node),
                    /* migration= */ Optional.empty(),
                    layer.hosts(),
                    context.messageAdapter(ClusterFormation.Progress.class, Progressed::new),
                    watcher -> context.getSelf().tell(new Watch(watcher)));
            return Behaviors.withStash(
                    STASH_CAPACITY,
                    waiting -> new HostMembership(context, waiting, node).starting(member.apply(layer)));
        });
    }

    /** Waits for cluster formation to subscribe to the node's events, then switches to {@code joining}. */
    private Behavior<Command> starting(Behavior<Membership.Command> member) {
        return Behaviors.receive(Command.class)
                .onMessage(Watch.class, watch -> joining(member, watch.watcher()))
                .onAnyMessage(this::wait)
                .build();
    }

    /** Waits for the host to join the cluster, then switches to {@code joined}. */
    private Behavior<Command> joining(Behavior<Membership.Command> member, ActorRef<Node.Event> watcher) {
        return Behaviors.receive(Command.class)
                .onMessageEquals(
                        new Progressed(ClusterFormation.Joined.INSTANCE),
                        () -> waiting.unstashAll(joined(context.spawn(member, "membership"), watcher)))
                .onMessage(Progressed.class, notYet -> Behaviors.same())
                .onAnyMessage(this::wait)
                .build();
    }

    private Behavior<Command> wait(Command early) {
        waiting.stash(early);
        return Behaviors.same();
    }

    private Behavior<Command> joined(ActorRef<Membership.Command> member, ActorRef<Node.Event> watcher) {
        return Behaviors.receive(Command.class)
                .onMessage(Forward.class, forward -> {
                    member.tell(forward.command());
                    if (forward.command() instanceof Membership.Announce announce
                            && announce.status() == Status.NORMAL) {
                        watcher.tell(new Node.ModeChanged(node, Mode.NORMAL));
                    }
                    return Behaviors.same();
                })
                .build();
    }
}
