package com.example;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Adapter;
import akka.pattern.Patterns;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;

/** Sends requests to one replica, and fails over to the next after a timeout. Thread-safe. */
public final class Client {
    private static final Duration TIMEOUT = Duration.ofSeconds(1);

    private final ActorSystem<?> system;
    private final List<String> replicas;
    private final AtomicInteger primary;

    /** The client tries the replica with the index {@code first} first. */
    public Client(ActorSystem<?> system, List<String> replicas, int first) {
        this.system = system;
        this.replicas = replicas;
        this.primary = new AtomicInteger(first);
    }

    public CompletionStage<Object> put(String key, int value) {
        return ask(replyTo -> new Replica.Put(key, value, replyTo));
    }

    public CompletionStage<Optional<Integer>> get(String key) {
        return ask(replyTo -> new Replica.Get(key, replyTo))
                .thenApply(answer -> Optional.ofNullable(((Replica.Value) answer).value()));
    }

    private CompletionStage<Object> ask(Function<ActorRef<Object>, Replica.Command> request) {
        int asked = primary.get();
        var replica = system.classicSystem().actorSelection(replicas.get(asked));
        return Patterns.askWithReplyTo(replica, replyTo -> request.apply(Adapter.toTyped(replyTo)), TIMEOUT)
                .whenComplete((answer, failure) -> {
                    if (failure != null) {
                        primary.compareAndSet(asked, (asked + 1) % replicas.size());
                    }
                });
    }
}
