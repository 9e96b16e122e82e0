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
 * A cluster layer for nodes that have no actor and no saved state: a host claims a name, with its tokens. Each method
 * writes its change to the reachable hosts and reads the node back from them. The observer then receives a {@link View},
 * followed by {@link Completed}. The methods may be called once the first view has arrived.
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

    /** Claims a name for this host. The generation is a time, so that the later claim wins after a partition. */
    public void claim(TokenRing.Member member) {
        int now = (int) clock.instant().getEpochSecond();
        registry.tell(new HostRegistry.Exchange(member.node(), (knownEntry, localHost) -> {
            int generation = Math.max(now, knownEntry.map(Entry::generation).orElse(0) + 1);
            var endpoint = new Endpoint(
                    member.node(), member.location(), generation, 1, Status.NORMAL, member.tokens(), List.of(), "", 0);
            return Optional.of(new Present(endpoint, localHost, true, Entry.NEVER));
        }));
    }

    /** Marks a node as stopped, unless another host has claimed it. */
    public void stop(NodeId node) {
        registry.tell(new HostRegistry.Exchange(
                node,
                (knownEntry, localHost) -> present(knownEntry)
                        .filter(entry -> entry.host().equals(localHost))
                        .map(Present::stopped)));
    }

    /** Evicts a node. */
    public void evict(NodeId node) {
        registry.tell(new HostRegistry.Exchange(
                node, (knownEntry, localHost) -> present(knownEntry).map(Present::tombstone)));
    }

    private static Optional<Present> present(Optional<Entry> entry) {
        return entry.filter(Present.class::isInstance).map(Present.class::cast);
    }
}
