package io.ringsim.gossip.cluster;

import akka.actor.Address;
import akka.actor.DeadLetterSuppression;
import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.ActorContext;
import io.ringsim.gossip.cluster.Entry.Present;
import io.ringsim.ring.Endpoint;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Status;
import io.ringsim.ring.TokenRing;
import io.ringsim.runtime.Clock;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/**
 * A cluster layer for nodes that have no membership actor and no saved state. A host registers such a node by
 * <em>claiming</em> its name together with its tokens, and the newest claim of a name wins.
 *
 * <p>Each method is asynchronous. It writes its change to the reachable hosts, and reads the node's entry back from
 * them. The observer then receives a {@link View}, followed by {@link Completed}. The methods may be called once the
 * observer has received its first view.
 */
public final class NodeClaims {
    /** An event for the observer. */
    public sealed interface Event extends DeadLetterSuppression {}

    /** All nodes, sent after the initial read and after each change. */
    public record View(SortedMap<NodeId, Claim> nodes) implements Event {}

    /** One call has completed. */
    public record Completed() implements Event {}

    /**
     * The newest claim of a name.
     *
     * @param isLocal whether this incarnation of this host made the claim
     * @param isRunning false once the host has stopped the node
     * @param isUp whether the node is running on a reachable host
     */
    public record Claim(TokenRing.Member member, Address host, boolean isLocal, boolean isRunning, boolean isUp) {
        static Claim of(Present entry, Incarnation localHost, LiveHosts hosts) {
            return new Claim(
                    new TokenRing.Member(
                            entry.node(),
                            entry.endpoint().location(),
                            entry.endpoint().tokens()),
                    entry.host().toAddress(),
                    entry.host().equals(localHost),
                    entry.isActive(),
                    entry.isActive() && hosts.isUp(entry.host()));
        }
    }

    private final ActorRef<HostRegistry.Command> registry;
    private final Clock clock;

    /** Spawns the layer's registry as a child of {@code parent}, which fails if the registry does. */
    public NodeClaims(ActorContext<?> parent, ClusterLayerSettings settings, ActorRef<Event> observer) {
        clock = Clock.of(parent.getSystem());
        registry = parent.spawn(HostRegistry.create(new NodeIndex(), settings), "registry");
        parent.watch(registry);
        registry.tell(new HostRegistry.Observe(observer));
    }

    /** Reads a node without changing it. */
    public void refresh(NodeId node) {
        registry.tell(new HostRegistry.Exchange(node, (knownEntry, localHost) -> Optional.empty()));
    }

    /** Claims a name for this host. The generation is the current time in epoch seconds, so that the later claim wins after a partition. */
    public void claim(TokenRing.Member member) {
        int nowSeconds = (int) clock.instant().getEpochSecond();
        registry.tell(new HostRegistry.Exchange(member.node(), (knownEntry, localHost) -> {
            int generation =
                    Math.max(nowSeconds, knownEntry.map(Entry::generation).orElse(0) + 1);
            var endpoint = new Endpoint(
                    member.node(),
                    member.location(),
                    generation,
                    /* version= */ 1,
                    Status.NORMAL,
                    member.tokens(),
                    /* movingTo= */ List.of(),
                    /* schema= */ "",
                    /* load= */ 0);
            return Optional.of(new Present(endpoint, localHost, /* isRunning= */ true, Entry.NEVER));
        }));
    }

    /** Marks a node as stopped, unless another host has claimed it. */
    public void stop(NodeId node) {
        registry.tell(new HostRegistry.Exchange(
                node,
                (knownEntry, localHost) -> asPresent(knownEntry)
                        .filter(entry -> entry.host().equals(localHost))
                        .map(Present::asStopped)));
    }

    /** Evicts a node. */
    public void evict(NodeId node) {
        registry.tell(new HostRegistry.Exchange(
                node, (knownEntry, localHost) -> asPresent(knownEntry).map(Present::tombstone)));
    }

    private static Optional<Present> asPresent(Optional<Entry> entry) {
        return entry.filter(Present.class::isInstance).map(Present.class::cast);
    }
}
