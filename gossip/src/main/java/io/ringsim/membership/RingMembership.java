package io.ringsim.membership;

import akka.Done;
import akka.NotUsed;
import akka.actor.CoordinatedShutdown;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Extension;
import akka.actor.typed.ExtensionId;
import akka.actor.typed.Props;
import akka.stream.javadsl.Source;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import io.ringsim.gossip.SnapshotFeed;
import io.ringsim.ring.Location;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.RingEvent;
import io.ringsim.ring.TokenRing;
import io.ringsim.spi.SerializationCheck;
import java.util.List;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * An Akka extension that maintains a token ring without storage: named nodes, their tokens, and which of them are up.
 * The ring spans the cluster members that use the extension, or a single actor system without Akka Cluster. A member
 * may join any number of nodes, or none.
 *
 * <pre>{@code
 * CompletionStage<List<String>> liveOwners(ActorSystem<?> system, String key) {
 *     var members = RingMembership.get(system);
 *     return members.join("cache-1", 16).thenApply(joined -> {
 *         var ring = members.ring();
 *         return ring.replicas(key, 3).stream().filter(ring::isUp).toList();
 *     });
 * }
 * }</pre>
 *
 * <p>The ring is eventually consistent, and both sides of a partition can change it. A coordinated shutdown marks the
 * local nodes down in the phase {@code before-cluster-shutdown}; they keep their tokens.
 *
 * <p>Thread-safe, and no method blocks. Requests wait for {@link #ready()} and then run in order. A stage fails with an
 * {@link IllegalStateException} if its request is rejected or the actor system shuts down.
 */
public final class RingMembership implements Extension {
    private static final String PATH = "ringsim.membership";

    /** Cassandra's limit for {@code num_tokens} ({@code DatabaseDescriptor.MAX_NUM_TOKENS}). */
    private static final int MAX_TOKENS = 1536;

    private static final ExtensionId<RingMembership> ID = new ExtensionId<>() {
        @Override
        public RingMembership createExtension(ActorSystem<?> system) {
            return new RingMembership(system);
        }
    };

    private final SnapshotFeed<RingSnapshot> feed = new SnapshotFeed<>(RingSnapshot.EMPTY, RingSnapshot::eventsSince);
    private final Location defaultLocation;
    private final Replies replies;
    private final ActorRef<LocalNodes.Command> nodes;

    private RingMembership(ActorSystem<?> system) {
        defaultLocation = readLocation(system.settings().config().getConfig(PATH));
        replies = new Replies(system.executionContext());
        var stopped = new CompletableFuture<Done>();
        SerializationCheck.exemptRingSim(system);
        nodes = system.systemActorOf(LocalNodes.create(feed, replies, stopped), "ringsim-membership", Props.empty());
        CoordinatedShutdown.get(system)
                .addTask(CoordinatedShutdown.PhaseBeforeClusterShutdown(), "ringsim-membership", () -> {
                    nodes.tell(new LocalNodes.Shutdown());
                    return stopped;
                });
    }

    /**
     * Returns the extension of an actor system, and starts it on the first call.
     *
     * @return the same instance for each call with that system
     * @throws ConfigException if {@code ringsim.membership} has an unknown key or a value of the wrong type
     */
    public static RingMembership get(ActorSystem<?> system) {
        return ID.apply(system);
    }

    /**
     * Returns a stage that completes when this member is Up or WeaklyUp and has read the ring from the reachable members.
     *
     * @return a stage without a timeout; a warning is logged after 10 seconds
     */
    public CompletionStage<Done> ready() {
        return sendRequest(LocalNodes.AwaitReady::new);
    }

    /**
     * Joins a node in the datacenter and rack of {@code ringsim.membership}, by default {@code dc1} and {@code r1}.
     *
     * @param name the name of the node; not empty and without white space
     * @param numTokens the number of tokens, from 1 to 1536
     * @return a stage as for {@link #join(String, int, Location)}
     * @throws IllegalArgumentException if the name or the number of tokens is invalid
     */
    public CompletionStage<Done> join(String name, int numTokens) {
        return join(name, numTokens, defaultLocation);
    }

    /**
     * Joins a node that runs in this actor system, or takes over a node of that name that is down. The tokens are hashes
     * of the name, so a node has the same tokens after any restart. Repeating the call has no effect.
     *
     * @param name the name of the node; not empty and without white space
     * @param numTokens the number of tokens, from 1 to 1536; the node's share of the keys is roughly proportional to it
     * @param location the datacenter and rack of the node
     * @return a stage that completes when {@link #ring()} has the node. It fails if the name is up on another member, or
     *     here with another number of tokens or location
     * @throws IllegalArgumentException if the name or the number of tokens is invalid
     */
    public CompletionStage<Done> join(String name, int numTokens, Location location) {
        if (numTokens < 1 || numTokens > MAX_TOKENS) {
            throw new IllegalArgumentException(
                    "cannot join " + name + " with " + numTokens + " tokens: use 1 to " + MAX_TOKENS);
        }
        var hashes = IntStream.range(0, numTokens).mapToObj(index -> RingSnapshot.token(name + " " + index));
        var member =
                new TokenRing.Member(new NodeId(name), location, hashes.sorted().toList());
        return sendRequest(reply -> new LocalNodes.Join(member, reply));
    }

    /**
     * Takes a local node out of the ring. Its keys move to other nodes, and its name can join again.
     *
     * @param name the name of a node that joined in this actor system
     * @return a stage that completes when {@link #ring()} no longer has the node, and fails if the node does not run here
     * @throws IllegalArgumentException if the name is empty or contains white space
     */
    public CompletionStage<Done> leave(String name) {
        var node = new NodeId(name);
        return sendRequest(reply -> new LocalNodes.Leave(node, reply));
    }

    /**
     * Removes a node that is down, from any member. A node that was only unreachable joins again when the partition heals.
     *
     * @return a stage that completes when the node is removed, and fails if the node is up or is not in the ring
     * @throws IllegalArgumentException if the name is empty or contains white space
     */
    public CompletionStage<Done> remove(String name) {
        var node = new NodeId(name);
        return sendRequest(reply -> new LocalNodes.Remove(node, reply));
    }

    /** {@return this member's current view of the ring; empty until it is {@linkplain #ready() ready}} */
    public RingSnapshot ring() {
        return feed.latest();
    }

    /**
     * Returns the current state as events, followed by the changes. {@link #ring()} is at least as new as each event.
     * Changes that a subscriber has not requested yet are merged, so it can miss a node that goes down and comes back.
     *
     * <p>The current state is a {@code NodeJoined} for each node, followed by its {@code NodeUp} or {@code NodeDown}. A
     * name that joins again with another number of tokens or location causes {@code NodeLeft}, {@code NodeJoined} and
     * {@code NodeUp}.
     *
     * @return a source that can be run any number of times, and completes at a coordinated shutdown
     */
    public Source<RingEvent, NotUsed> events() {
        return feed.events();
    }

    private CompletionStage<Done> sendRequest(Function<CompletableFuture<Done>, LocalNodes.Request> createRequest) {
        var reply = replies.open();
        if (!reply.isDone()) {
            nodes.tell(createRequest.apply(reply));
        }
        return reply;
    }

    private static Location readLocation(Config config) {
        var validKeys = List.of("datacenter", "rack");
        for (var key : new TreeSet<>(config.root().keySet())) {
            if (!validKeys.contains(key)) {
                throw new ConfigException.BadValue(
                        config.origin(), PATH + "." + key, "unknown key; the keys are " + validKeys);
            }
        }
        return new Location(config.getString("datacenter"), config.getString("rack"));
    }
}
