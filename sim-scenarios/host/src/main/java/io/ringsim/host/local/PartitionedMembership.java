package io.ringsim.host.local;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.Terminated;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import io.ringsim.ring.Endpoint;
import io.ringsim.ring.NodeId;
import io.ringsim.spi.Membership;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Decorates the membership of a node to simulate a partition. Reports unreachable peers as down, and withholds their
 * state changes until the partition heals.
 */
final class PartitionedMembership extends AbstractBehavior<PartitionedMembership.Message> {
    sealed interface Message permits CommandReceived, EventReceived, SetPartition, GetRunning {}

    private record CommandReceived(Membership.Command command) implements Message {}

    private record EventReceived(Membership.Event event) implements Message {}

    /** Sets the peers that cannot be reached from now on. */
    record SetPartition(Predicate<NodeId> unreachable) implements Message {}

    /** Requests the peers that are up on either side. All earlier events have been sent to the node by the time of the reply. */
    record GetRunning(ActorRef<List<NodeId>> replyTo) implements Message {}

    private final ActorRef<Membership.Command> delegate;
    /** The peers that the decorated membership reports as up, regardless of the partition. */
    private final NavigableSet<NodeId> up = new TreeSet<>();
    /** The latest state of each unreachable peer that has changed during the partition. */
    private final TreeMap<NodeId, Endpoint> withheld = new TreeMap<>();

    private Predicate<NodeId> unreachable = peer -> false;
    private @Nullable ActorRef<? super Membership.Event> listener;

    private PartitionedMembership(ActorContext<Message> context, Behavior<Membership.Command> delegate) {
        super(context);
        this.delegate = context.spawn(delegate, "below");
        context.watch(this.delegate);
    }

    /** Returns the decorated membership. {@code subscribe} receives the actor, to send it the current and all later partitions. */
    static Behavior<Membership.Command> create(
            Behavior<Membership.Command> delegate, Consumer<ActorRef<Message>> subscribe) {
        Behavior<Message> decorated = Behaviors.setup(context -> {
            subscribe.accept(context.getSelf());
            return new PartitionedMembership(context, delegate);
        });
        return Behaviors.transformMessages(
                Membership.Command.class,
                decorated,
                builder -> builder.match(Membership.Command.class, CommandReceived::new));
    }

    @Override
    public Receive<Message> createReceive() {
        return newReceiveBuilder()
                .onMessage(CommandReceived.class, received -> onCommand(received.command()))
                .onMessage(EventReceived.class, wrapped -> onEvent(wrapped.event()))
                .onMessage(SetPartition.class, this::onSetPartition)
                .onMessage(GetRunning.class, this::onGetRunning)
                .onSignal(Terminated.class, ended -> Behaviors.stopped())
                .build();
    }

    private Behavior<Message> onCommand(Membership.Command command) {
        if (command instanceof Membership.Start start) {
            listener = start.listener();
            var adapter = getContext().messageAdapter(Membership.Event.class, EventReceived::new);
            delegate.tell(new Membership.Start(adapter, start.isNewcomer(), start.savedMembers()));
        } else {
            delegate.tell(command);
        }
        return this;
    }

    private Behavior<Message> onEvent(Membership.Event event) {
        switch (event) {
            case Membership.EndpointsChanged change -> onEndpointsChanged(change.endpoints());
            case Membership.PeersUp change -> {
                up.addAll(change.peers());
                publishUp(reachable(change.peers()));
            }
            case Membership.PeersDown change -> {
                change.peers().forEach(up::remove);
                publishDown(reachable(change.peers()));
            }
            case Membership.EndpointRemoved removed -> {
                withheld.remove(removed.node());
                publish(event);
            }
            case Membership.DiscoveryCompleted _, Membership.GenerationRaised _ -> publish(event);
        }
        return this;
    }

    private void onEndpointsChanged(List<Endpoint> endpoints) {
        var visible = new ArrayList<Endpoint>();
        for (var endpoint : endpoints) {
            if (unreachable.test(endpoint.node())) {
                withheld.put(endpoint.node(), endpoint);
            } else {
                visible.add(endpoint);
            }
        }
        publishChanges(List.copyOf(visible));
    }

    private Behavior<Message> onGetRunning(GetRunning request) {
        request.replyTo().tell(List.copyOf(up));
        return this;
    }

    private List<NodeId> reachable(Collection<NodeId> peers) {
        return peers.stream().filter(unreachable.negate()).toList();
    }

    private Behavior<Message> onSetPartition(SetPartition partition) {
        var wasUnreachable = unreachable;
        unreachable = partition.unreachable();
        publishDown(up.stream().filter(unreachable.and(wasUnreachable.negate())).toList());
        var healed = withheld.values().stream()
                .filter(endpoint -> !unreachable.test(endpoint.node()))
                .toList();
        healed.forEach(endpoint -> withheld.remove(endpoint.node()));
        publishChanges(healed);
        publishUp(up.stream().filter(wasUnreachable.and(unreachable.negate())).toList());
        return this;
    }

    private void publishChanges(List<Endpoint> endpoints) {
        if (!endpoints.isEmpty()) {
            publish(new Membership.EndpointsChanged(endpoints));
        }
    }

    private void publishUp(List<NodeId> peers) {
        if (!peers.isEmpty()) {
            publish(new Membership.PeersUp(peers));
        }
    }

    private void publishDown(List<NodeId> peers) {
        if (!peers.isEmpty()) {
            publish(new Membership.PeersDown(peers));
        }
    }

    private void publish(Membership.Event event) {
        if (listener != null) {
            listener.tell(event);
        }
    }
}
