package com.example;

import akka.actor.typed.ActorSystem;
import akka.cluster.typed.Cluster;
import akka.cluster.typed.JoinSeedNodes;
import com.typesafe.config.ConfigFactory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Runs three members of the shop in one JVM. The oldest has no ring role. */
public final class Main {
    private Main() {}

    public static void main(String[] arguments) throws IOException {
        System.out.println("Order 1 is " + run(Files.createTempDirectory("shop")));
    }

    /** Places an order, changes the ring, and returns the order as it is read afterwards. */
    static Order run(Path directory) {
        var web = member("web", "web", directory);
        var left = member("left", "store", directory);
        var members = List.of(web, left, member("right", "store", directory));
        try {
            members.forEach(member -> Cluster.get(member).manager().tell(new JoinSeedNodes(List.of(web.address()))));
            var store = new OrderStore(web);
            return store.ready()
                    .thenCompose(ready -> Shop.place(web, "alice", "order 1", new Order("tea", 2)))
                    .thenCompose(placed -> new OrderStore(left).swapNodes("left-3", "left-1"))
                    .thenCompose(swapped -> store.find("order 1"))
                    .toCompletableFuture()
                    .join()
                    .orElseThrow();
        } finally {
            members.forEach(ActorSystem::terminate);
            members.forEach(
                    member -> member.getWhenTerminated().toCompletableFuture().join());
        }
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
