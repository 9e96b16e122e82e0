package com.example;

import akka.Done;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.DispatcherSelector;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.ringsim.client.ConsistencyLevel;
import io.ringsim.host.Codec;
import io.ringsim.host.HostSettings;
import io.ringsim.host.Ring;
import io.ringsim.host.RingHost;
import io.ringsim.operation.Bootstrap;
import io.ringsim.operation.Operation;
import io.ringsim.operation.StreamRanges;
import io.ringsim.streaming.SessionMessage;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** Runs a host as its own child, bootstraps a node, streams a table to it, and prints the messages of the sessions. */
public final class StreamWatcher {
    static final Config THREE_NODES = ConfigFactory.parseString("""
            akka.actor.provider = local
            ringsim.host { name = shop, nodes = 3, follow-cluster = off, ring-delay = 1s }
            """).withFallback(ConfigFactory.load());

    sealed interface Command {}

    private record Written(Throwable failure) implements Command {}

    private record Observed(SessionMessage message) implements Command {}

    private record Ended(Operation.Outcome outcome) implements Command {}

    private final ActorContext<Command> context;
    private final Consumer<String> out;
    private final HostSettings settings;
    private final ActorRef<RingHost.Command> host;
    private final ActorRef<Operation.Outcome> replyTo;

    public static void main(String[] arguments) throws IOException {
        var directory = Files.createTempDirectory("shop").toString();
        var config = ConfigFactory.parseMap(Map.of("ringsim.host.data-directory", directory));
        var system = ActorSystem.create(create(System.out::println), "shop", config.withFallback(THREE_NODES));
        system.getWhenTerminated().toCompletableFuture().join();
    }

    static Behavior<Command> create(Consumer<String> out) {
        return Behaviors.setup(context -> new StreamWatcher(context, out).writing());
    }

    private StreamWatcher(ActorContext<Command> context, Consumer<String> out) {
        this.context = context;
        this.out = out;
        settings = HostSettings.create(context.getSystem());
        var blockingIo = DispatcherSelector.fromConfig("ringsim.blocking-io-dispatcher");
        host = context.spawn(RingHost.create(settings), "ring", blockingIo);
        host.tell(new RingHost.WatchSessions(context.messageAdapter(SessionMessage.class, Observed::new)));
        replyTo = context.messageAdapter(Operation.Outcome.class, Ended::new);
    }

    private Behavior<Command> writing() {
        var ring = Ring.get(context.getSystem());
        context.pipeToSelf(ring.ready().thenCompose(ready -> write(ring)), (done, failure) -> new Written(failure));
        return Behaviors.receive(Command.class)
                .onMessage(
                        Written.class,
                        written -> written.failure() == null ? bootstrap() : stop(written.failure().toString()))
                .build();
    }

    private static CompletionStage<Done> write(Ring ring) {
        var orders = ring.table("shop.orders", Codec.utf8(), Codec.utf8()).withConsistency(ConsistencyLevel.ALL);
        var writes = IntStream.range(0, 100)
                .mapToObj(i -> orders.put("order " + i, "tea").toCompletableFuture())
                .toArray(CompletableFuture<?>[]::new);
        return CompletableFuture.allOf(writes).thenApply(all -> Done.getInstance());
    }

    private Behavior<Command> bootstrap() {
        var request = Bootstrap.of("shop-4", settings.location(), 16);
        host.tell(new RingHost.Operate(request, replyTo));
        return printing(Behaviors.setup(unused -> stream()));
    }

    private Behavior<Command> stream() {
        var request = StreamRanges.of("shop-1", "shop-4", "shop").withTables("orders");
        host.tell(new RingHost.Operate(request, replyTo));
        return printing(Behaviors.setup(unused -> stop("Done")));
    }

    /** Prints the messages of the sessions until the running operation ends. */
    private Behavior<Command> printing(Behavior<Command> next) {
        return Behaviors.receive(Command.class)
                .onMessage(Observed.class, observed -> {
                    out.accept(observed.message().toString());
                    return Behaviors.same();
                })
                .onMessage(
                        Ended.class,
                        ended -> ended.outcome() instanceof Operation.Completed
                                ? next
                                : stop(ended.outcome().reason()))
                .build();
    }

    /** Starts the coordinated shutdown, in which the nodes flush and stop. */
    private Behavior<Command> stop(String result) {
        out.accept(result);
        context.getSystem().terminate();
        return Behaviors.ignore();
    }
}
