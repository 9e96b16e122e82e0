package com.example;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.ActorSystem;
import akka.cluster.typed.Cluster;
import akka.cluster.typed.JoinSeedNodes;
import ch.qos.logback.classic.Level;
import com.typesafe.config.ConfigFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs the members of the shop as a real Akka cluster in one JVM. The oldest has no ring role. */
class ShopClusterTest {
    private final List<ActorSystem<Void>> members = new ArrayList<>();

    @TempDir
    private Path directory;

    @Test
    @Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void anOrderSurvivesTheReplacementOfAMember() {
        var order = new Order("tea", 2);
        try (var log = new CapturedLog()) {
            try {
                var web = start("web", "web");
                var first = start("a", "store");
                start("b", "store");
                start("c", "store");
                var store = new OrderStore(web);
                await(store.ready().thenCompose(ready -> Shop.place(web, "alice", "order 1", order)));

                await(new OrderStore(start("d", "store")).ready());
                first.terminate();
                await(first.getWhenTerminated());

                assertThat(await(store.find("order 1"))).contains(order);
            } finally {
                members.forEach(ActorSystem::terminate);
                members.forEach(member -> await(member.getWhenTerminated()));
            }
            // Artery warns of each outbound connection that a terminating system closes.
            assertThat(log.messages(Level.WARN, "io.ringsim")).isEmpty();
        }
        assertThat(directory.resolve("web")).doesNotExist();
        assertThat(directory.resolve("d/d-1")).isNotEmptyDirectory();
    }

    /** Starts a member, which joins the cluster of the first one. */
    private ActorSystem<Void> start(String name, String role) {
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
                directory.resolve(name).toString(),
                "ringsim.host.disk-warnings.sync", // a build server's disk can be slow
                "1h");
        var member = ActorSystem.create(
                Shop.create(), "shop", ConfigFactory.parseMap(own).withFallback(ConfigFactory.load()));
        members.add(member);
        var seed = members.get(0).address();
        Cluster.get(member).manager().tell(new JoinSeedNodes(List.of(seed)));
        return member;
    }

    private static <T> T await(CompletionStage<T> stage) {
        return stage.toCompletableFuture().join();
    }
}
