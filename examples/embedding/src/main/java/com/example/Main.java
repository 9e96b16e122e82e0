package com.example;

import akka.actor.typed.ActorSystem;
import akka.cluster.typed.Cluster;
import akka.cluster.typed.JoinSeedNodes;
import com.typesafe.config.ConfigFactory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;

/** Runs the members of the shop in one JVM. The oldest has no ring role. */
public final class Main {
    private Main() {}

    public static void main(String[] arguments) throws IOException {
        System.out.println("Order 1 is " + run(Files.createTempDirectory("shop")));
    }

    /** Places an order, replaces a member as a rolling update does, and returns the order as it is read afterwards. */
    static Order run(Path directory) {
        var web = member("web", "web", directory);
        var members = new ArrayList<>(List.of(web));
        try {
            List.of("a", "b", "c").forEach(name -> members.add(member(name, "store", directory)));
            members.forEach(member -> join(member, web));
            var store = new OrderStore(web);
            await(store.ready().thenCompose(ready -> Shop.place(web, "alice", "order 1", new Order("tea", 2))));

            var next = member("d", "store", directory);
            members.add(next);
            join(next, web);
            await(new OrderStore(next).ready());
            members.get(1).terminate();
            await(members.get(1).getWhenTerminated());

            return await(store.find("order 1")).orElseThrow();
        } finally {
            members.forEach(ActorSystem::terminate);
            members.forEach(member -> await(member.getWhenTerminated()));
        }
    }

    private static void join(ActorSystem<?> member, ActorSystem<?> seed) {
        Cluster.get(member).manager().tell(new JoinSeedNodes(List.of(seed.address())));
    }

    private static <T> T await(CompletionStage<T> stage) {
        return stage.toCompletableFuture().join();
    }

    private static ActorSystem<Void> member(String name, String role, Path directory) {
        var own = Map.of(
                "akka.cluster.roles",
                List.of(role),
                "akka.cluster.jmx.multi-mbeans-in-same-jvm",
                true,
                "akka.remote.artery.canonical.hostname",
                "127.0.0.1",
                "akka.remote.artery.canonical.port",
                0,
                "ringsim.host.name",
                name,
                "ringsim.host.data-directory",
                directory.resolve(name).toString());
        return ActorSystem.create(
                Shop.create(), "shop", ConfigFactory.parseMap(own).withFallback(ConfigFactory.load()));
    }
}
