package com.example;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.Props;
import akka.actor.typed.javadsl.Behaviors;
import akka.cluster.typed.Cluster;
import akka.cluster.typed.Join;
import com.typesafe.config.ConfigFactory;
import io.ringsim.host.Ring;
import io.ringsim.host.RingHost;
import io.ringsim.streaming.SessionMessage;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs two members of the {@link Shop} in one JVM. The first forms a ring, and the second joins it. */
public final class Main {
    private static final Logger LOG = LoggerFactory.getLogger(Main.class);
    private static final int ORDERS = 50;

    private Main() {}

    public static void main(String[] arguments) {
        var first = member("a");
        var second = member("b");
        try {
            Cluster.get(first).manager().tell(new Join(first.address()));
            await(Ring.get(first).ready());
            LOG.info("member a has formed a ring");

            for (int id = 1; id <= ORDERS; id++) {
                await(Shop.place(first, "alice", "order " + id, new Order("tea", 2)));
            }
            LOG.info("member a wrote {} orders", ORDERS);

            var watcher = second.systemActorOf(sessionLogger(), "sessions", Props.empty());
            Ring.get(second).init().ref().tell(new RingHost.WatchSessions(watcher));
            Cluster.get(second).manager().tell(new Join(first.address()));
            await(Ring.get(second).ready());
            LOG.info("member b has joined the ring");

            var store = new OrderStore(second);
            int teas = 0;
            for (int id = 1; id <= ORDERS; id++) {
                teas += await(store.find("order " + id)).orElseThrow().amount();
            }
            LOG.info("member b read {} orders, for {} teas in total", ORDERS, teas);
        } finally {
            for (var member : List.of(second, first)) {
                member.terminate(); // the coordinated shutdown flushes and stops the member's nodes
                await(member.getWhenTerminated());
            }
        }
    }

    /** Starts a member that is not yet in a cluster. Two members are too few for the three replicas of application.conf. */
    private static ActorSystem<Void> member(String name) {
        var trial = ConfigFactory.parseString("""
                akka.cluster { roles = [store], jmx.multi-mbeans-in-same-jvm = on }
                akka.remote.artery.canonical { hostname = "127.0.0.1", port = 0 }
                ringsim.host { name = %s, initial-hosts = 1, in-memory = on }
                ringsim.host.keyspaces.shop.replication.replication_factor = 1
                """.formatted(name));
        return ActorSystem.create(Shop.create(), "shop", trial.withFallback(ConfigFactory.load()));
    }

    private static Behavior<SessionMessage> sessionLogger() {
        return Behaviors.receiveMessage(message -> {
            LOG.info("  {}", message);
            return Behaviors.same();
        });
    }

    private static <T> T await(CompletionStage<T> stage) {
        return stage.toCompletableFuture().join();
    }
}
