package io.ringsim.process;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.ChildFailed;
import akka.actor.typed.Terminated;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import io.ringsim.node.Node;
import io.ringsim.storage.StoreNotOpenedException;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * The guardian actor of a simulated ring, and the parent of its nodes. It runs on the same thread as the code that
 * drives the ring, so its commands may safely carry callbacks.
 */
final class Guardian extends AbstractBehavior<Guardian.Command> {
    sealed interface Command {}

    /**
     * Starts a node and passes its reference to {@code started}.
     *
     * @param node creates the behavior from the actor that receives its events
     */
    record Spawn(
            String name,
            Function<ActorRef<Node.Event>, Behavior<Node.Command>> node,
            Consumer<ActorRef<Node.Command>> started)
            implements Command {}

    /** Stops a node's actor and all its children, as a crash does. */
    record Stop(ActorRef<Node.Command> node) implements Command {}

    /** Sends a request and passes the single reply to a callback. */
    record Ask(Consumer<ActorRef<Object>> request, Consumer<Object> answered) implements Command {}

    /**
     * Subscribes to a node's state. The subscriber receives the current state, then every change until the node stops.
     */
    record Subscribe(ActorRef<Node.Command> node, Consumer<Node.State> subscriber) implements Command {}

    /** Starts an actor that belongs to no node, and passes its reference to {@code started}. */
    record SpawnChild<T>(Behavior<T> behavior, Consumer<ActorRef<T>> started) implements Command {}

    private record WrappedNodeEvent(Node.Event event) implements Command {}

    private record Answered(Object answer, Consumer<Object> answered) implements Command {}

    private final Consumer<Node.Event> eventListener;
    private final BiConsumer<ActorRef<?>, String> startFailureListener;

    private Guardian(
            ActorContext<Command> context,
            Consumer<Node.Event> eventListener,
            BiConsumer<ActorRef<?>, String> startFailureListener) {
        super(context);
        this.eventListener = eventListener;
        this.startFailureListener = startFailureListener;
    }

    /**
     * Creates the guardian behavior.
     *
     * @param startFailureListener is notified, with the reason, of each node that could not open its storage
     */
    static Behavior<Command> create(
            Consumer<Node.Event> eventListener, BiConsumer<ActorRef<?>, String> startFailureListener) {
        return Behaviors.setup(context -> new Guardian(context, eventListener, startFailureListener));
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder()
                .onMessage(Spawn.class, this::onSpawn)
                .onMessage(Stop.class, this::onStop)
                .onMessage(Ask.class, this::onAsk)
                .onMessage(Subscribe.class, this::onSubscribe)
                .onMessage(SpawnChild.class, spawn -> onSpawnChild((SpawnChild<?>) spawn))
                .onMessage(WrappedNodeEvent.class, this::onNodeEvent)
                .onMessage(Answered.class, this::onAnswered)
                .onSignal(ChildFailed.class, this::onChildFailed)
                .build();
    }

    private Behavior<Command> onSpawn(Spawn spawn) {
        var watcher = getContext().messageAdapter(Node.Event.class, WrappedNodeEvent::new);
        var node = getContext().spawn(spawn.node().apply(watcher), spawn.name());
        getContext().watch(node);
        spawn.started().accept(node);
        return this;
    }

    private Behavior<Command> onStop(Stop stop) {
        getContext().unwatch(stop.node());
        getContext().stop(stop.node());
        return this;
    }

    private Behavior<Command> onAsk(Ask ask) {
        var self = getContext().getSelf();
        var replyTo = getContext().spawnAnonymous(awaitingAnswer(ask, self));
        ask.request().accept(replyTo);
        return this;
    }

    /** Forwards the first message to the guardian, and stops. */
    private static Behavior<Object> awaitingAnswer(Ask ask, ActorRef<Command> guardian) {
        return Behaviors.receive(Object.class)
                .onAnyMessage(answer -> {
                    guardian.tell(new Answered(answer, ask.answered()));
                    return Behaviors.stopped();
                })
                .build();
    }

    private Behavior<Command> onSubscribe(Subscribe subscribe) {
        getContext().spawnAnonymous(Behaviors.<Node.State>setup(context -> subscribing(context, subscribe)));
        return this;
    }

    /** Passes the states of a node to the subscriber, and stops when the node does. */
    private static Behavior<Node.State> subscribing(ActorContext<Node.State> context, Subscribe subscribe) {
        context.watch(subscribe.node());
        subscribe.node().tell(new Node.Watch(context.getSelf()));
        return Behaviors.receive(Node.State.class)
                .onAnyMessage(state -> {
                    subscribe.subscriber().accept(state);
                    return Behaviors.same();
                })
                .onSignal(Terminated.class, terminated -> Behaviors.stopped())
                .build();
    }

    private <T> Behavior<Command> onSpawnChild(SpawnChild<T> spawn) {
        var child = getContext().spawnAnonymous(spawn.behavior());
        getContext().watch(child);
        spawn.started().accept(child);
        return this;
    }

    private Behavior<Command> onNodeEvent(WrappedNodeEvent wrapped) {
        eventListener.accept(wrapped.event());
        return this;
    }

    private Behavior<Command> onAnswered(Answered answer) {
        answer.answered().accept(answer.answer());
        return this;
    }

    private Behavior<Command> onChildFailed(ChildFailed childFailed) {
        for (Throwable cause = childFailed.cause(); cause != null; cause = cause.getCause()) {
            if (cause instanceof StoreNotOpenedException) {
                startFailureListener.accept(childFailed.getRef(), String.valueOf(cause.getMessage()));
                return this;
            }
        }
        throw new IllegalStateException(childFailed.getRef().path().name() + " failed", childFailed.cause());
    }
}
