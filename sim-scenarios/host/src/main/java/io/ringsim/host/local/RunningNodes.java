package io.ringsim.host.local;

import static java.util.Objects.requireNonNull;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.RecipientRef;
import akka.actor.typed.javadsl.AskPattern;
import io.ringsim.node.Node;
import io.ringsim.ring.NodeId;
import io.ringsim.runtime.RealWorld;
import io.ringsim.runtime.Stages;
import java.time.Duration;
import java.util.NavigableMap;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** The nodes of a {@link LocalRing} that are running, and requests to actors from a blocking caller. Thread-safe. */
@RealWorld("limits the waits of real threads")
final class RunningNodes {
    static final Duration TIMEOUT = Duration.ofSeconds(30);

    /** The timeout of commands that flush or stream data. */
    static final Duration OPERATION_TIMEOUT = Duration.ofMinutes(10);

    private final ActorSystem<?> system;
    private final NavigableMap<NodeId, ActorRef<Node.Command>> actors = new ConcurrentSkipListMap<>();

    RunningNodes(ActorSystem<?> system) {
        this.system = system;
    }

    void add(NodeId node, ActorRef<Node.Command> actor) {
        actors.put(node, actor);
    }

    /** Records that a node has stopped, and returns whether it was running. */
    boolean remove(NodeId node) {
        return actors.remove(node) != null;
    }

    /** Returns a live view of the running nodes, sorted by name. */
    Set<NodeId> ids() {
        return actors.keySet();
    }

    Node.State stateOf(NodeId node) {
        return ask(requireNonNull(actors.get(node)), TIMEOUT, Node.GetState::new);
    }

    Node.State stateOfFirst() {
        return askFirst(TIMEOUT, Node.GetState::new);
    }

    /** Sends a request to the first running node, and blocks until it replies. */
    <R> R askFirst(Duration timeout, Function<ActorRef<R>, Node.Command> request) {
        var first =
                actors.values().stream().findFirst().orElseThrow(() -> new IllegalStateException("no node is running"));
        return ask(first, timeout, request);
    }

    /** Sends a request to an actor, and blocks until it replies. */
    <C, R> R ask(RecipientRef<C> actor, Duration timeout, Function<ActorRef<R>, C> message) {
        return askAsync(actor, timeout, message).join();
    }

    /** Akka's timeout does not fire once the actor system has terminated, so a later one of the JDK backs it up. */
    <C, R> CompletableFuture<R> askAsync(RecipientRef<C> actor, Duration timeout, Function<ActorRef<R>, C> message) {
        return Stages.direct(AskPattern.<C, R>ask(actor, message::apply, timeout, system.scheduler()))
                .toCompletableFuture()
                .orTimeout(timeout.plus(TIMEOUT).toMillis(), TimeUnit.MILLISECONDS);
    }

    static <R> R join(CompletionStage<R> result) {
        return result.toCompletableFuture()
                .orTimeout(OPERATION_TIMEOUT.toSeconds(), TimeUnit.SECONDS)
                .join();
    }
}
