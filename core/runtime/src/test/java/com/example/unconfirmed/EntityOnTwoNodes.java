package com.example.unconfirmed;

import akka.Done;
import akka.actor.AbstractActor;
import akka.actor.ActorRef;
import akka.actor.ActorSystem;
import akka.actor.CoordinatedShutdown;
import akka.actor.Props;
import akka.cluster.Cluster;
import akka.cluster.sharding.ClusterSharding;
import akka.cluster.sharding.ClusterShardingSettings;
import akka.cluster.sharding.ShardRegion;
import akka.pattern.Patterns;
import com.typesafe.config.ConfigFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * Runs one sharded entity on two nodes at once, without a partition. Node a leaves and node c joins, while the shard
 * region of node b is stalled. The control is a second entity type, whose coordinator does not repeat HostShard.
 */
public final class EntityOnTwoNodes {
    private static final String DEFAULTS = "defaults";
    private static final String CONTROL = "control";
    private static final List<String> TYPES = List.of(DEFAULTS, CONTROL);
    private static final String STALL = "stall";
    private static final int ENTITIES = 6;

    private static final CompletableFuture<Done> END_OF_STALL = new CompletableFuture<>();
    private static final Map<String, Set<String>> NODES_BY_ENTITY = new ConcurrentHashMap<>();
    private static final List<ActorSystem> SYSTEMS = new ArrayList<>();

    private EntityOnTwoNodes() {}

    public static void main(String[] arguments) throws Exception {
        try {
            run();
        } finally {
            END_OF_STALL.complete(Done.done());
            SYSTEMS.forEach(ActorSystem::terminate);
        }
    }

    private static void run() throws Exception {
        var a = startNode("a");
        join(a, a, 1);
        var b = startNode("b");
        join(b, a, 2);
        for (int second = 0; second < 60 && NODES_BY_ENTITY.size() < TYPES.size() * ENTITIES; second++) {
            messageAllEntities(b);
            Thread.sleep(1_000);
        }

        // The stall begins after a has handed off its shards, and before the coordinators move from a to b.
        CoordinatedShutdown.get(a).addTask(CoordinatedShutdown.PhaseClusterLeave(), "stall-b", () -> {
            TYPES.forEach(type -> region(b, type).tell(STALL, ActorRef.noSender()));
            return CompletableFuture.completedFuture(Done.done());
        });
        a.terminate();
        a.getWhenTerminated().toCompletableFuture().get(1, TimeUnit.MINUTES);
        var c = startNode("c");
        join(c, b, 2);

        // A rebalance begins within 10 s (rebalance-interval) after c is Up, and HostShard follows within 10 s
        // (shard-start-timeout).
        Thread.sleep(35_000);
        END_OF_STALL.complete(Done.done());

        // A message during the hand-off would make b ask for the shard's home, which ends in the exception instead.
        Thread.sleep(5_000);
        for (int second = 0; second < 30 && !hasEntityOnTwoNodes(DEFAULTS); second++) {
            messageAllEntities(c);
            messageAllEntities(b);
            Thread.sleep(1_000);
        }

        System.out.println("HostShard is not repeated: an entity runs on two nodes = " + hasEntityOnTwoNodes(CONTROL));
        System.out.println("default settings: an entity runs on two nodes = " + hasEntityOnTwoNodes(DEFAULTS));
    }

    private static ActorSystem startNode(String name) {
        var system = ActorSystem.create("shop", ConfigFactory.parseString("""
                akka.actor.provider = cluster
                akka.loglevel = ERROR
                akka.remote.artery.canonical { hostname = "127.0.0.1", port = 0 }
                akka.cluster.jmx.multi-mbeans-in-same-jvm = on
                """));
        SYSTEMS.add(system);
        var defaults = system.settings().config().getConfig("akka.cluster.sharding");
        var control = ConfigFactory.parseString("shard-start-timeout = 1h").withFallback(defaults);
        for (var type : TYPES) {
            var settings = ClusterShardingSettings.create(type.equals(CONTROL) ? control : defaults);
            var entity = Props.create(Entity.class, () -> new Entity(name));
            ClusterSharding.get(system).start(type, entity, settings, new StallingExtractor());
        }
        return system;
    }

    /** Joins the cluster, and waits until the node has registered with coordinators that know this many regions. */
    private static void join(ActorSystem node, ActorSystem member, int regions) throws Exception {
        Cluster.get(node).join(Cluster.get(member).selfAddress());
        for (var type : TYPES) {
            for (int attempt = 0; countRegions(region(node, type)) != regions; attempt++) {
                if (attempt == 300) {
                    throw new IllegalStateException("the coordinator of " + type + " lacks " + regions + " regions");
                }
                Thread.sleep(200);
            }
        }
    }

    private static int countRegions(ActorRef region) throws Exception {
        var reply = Patterns.ask(region, ShardRegion.getCurrentRegionsInstance(), Duration.ofMinutes(1));
        var current = (ShardRegion.CurrentRegions) reply.toCompletableFuture().get();
        return current.getRegions().size();
    }

    private static ActorRef region(ActorSystem node, String type) {
        return ClusterSharding.get(node).shardRegion(type);
    }

    private static void messageAllEntities(ActorSystem node) {
        for (var type : TYPES) {
            for (int entity = 0; entity < ENTITIES; entity++) {
                region(node, type).tell(type + "-" + entity, ActorRef.noSender());
            }
        }
    }

    private static boolean hasEntityOnTwoNodes(String type) {
        for (int entity = 0; entity < ENTITIES; entity++) {
            if (NODES_BY_ENTITY.get(type + "-" + entity).size() > 1) {
                return true;
            }
        }
        return false;
    }

    /** Uses each message as an entity ID. Blocks the region on STALL, which stands for a backlog or a starved thread. */
    private static final class StallingExtractor extends ShardRegion.HashCodeMessageExtractor {
        StallingExtractor() {
            super(100);
        }

        @Override
        public String entityId(Object message) {
            if (message.equals(STALL)) {
                END_OF_STALL.join();
                return null;
            }
            return message instanceof String id ? id : null;
        }
    }

    private static final class Entity extends AbstractActor {
        private final String node;
        private final Set<String> nodes;

        Entity(String node) {
            this.node = node;
            this.nodes = NODES_BY_ENTITY.computeIfAbsent(getSelf().path().name(), id -> ConcurrentHashMap.newKeySet());
            nodes.add(node);
        }

        @Override
        public void postStop() {
            nodes.remove(node);
        }

        @Override
        public Receive createReceive() {
            return receiveBuilder().matchAny(message -> {}).build();
        }
    }
}
