package io.ringsim.membership;

import static java.nio.charset.StandardCharsets.UTF_8;

import akka.actor.Address;
import io.ringsim.gossip.cluster.NodeClaims.Claim;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Partitioner;
import io.ringsim.ring.ReplicationStrategy;
import io.ringsim.ring.RingEvent;
import io.ringsim.ring.SimpleStrategy;
import io.ringsim.ring.Token;
import io.ringsim.ring.TokenRing;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The nodes of a ring, with their tokens, hosts and availability, as one host saw them. Immutable and thread-safe. */
public final class RingSnapshot {
    static final RingSnapshot EMPTY = new RingSnapshot(new TreeMap<>(), TokenRing.empty(Partitioner.MURMUR3));

    private final SortedMap<NodeId, Claim> claims;
    private final TokenRing tokenRing;

    private RingSnapshot(SortedMap<NodeId, Claim> claims, TokenRing tokenRing) {
        this.claims = claims;
        this.tokenRing = tokenRing;
    }

    /** {@return the names of all nodes, up or down, as an immutable, sorted list} */
    public List<String> nodes() {
        return claims.keySet().stream().map(NodeId::value).toList();
    }

    /**
     * Returns the replicas of a key, as Cassandra's {@code SimpleStrategy} places them. Nodes that are down are included.
     *
     * @param key the key, whose UTF-8 bytes are hashed with Murmur3
     * @param replicationFactor the number of replicas; at least 1
     * @return an immutable list of distinct node names, the primary replica first; shorter if the ring has fewer nodes
     * @throws IllegalArgumentException if the replication factor is less than 1
     */
    public List<String> replicas(String key, int replicationFactor) {
        if (replicationFactor < 1) {
            throw new IllegalArgumentException(
                    "the replication factor must be at least 1, but is " + replicationFactor);
        }
        return replicas(key, new SimpleStrategy(replicationFactor));
    }

    /**
     * Returns the replicas of a key under any strategy. Nodes that are down are included.
     *
     * @param key the key, whose UTF-8 bytes are hashed with Murmur3
     * @param strategy the placement, such as a {@link io.ringsim.ring.NetworkTopologyStrategy}
     * @return an immutable list of distinct node names, in the strategy's order; empty if the ring is empty
     */
    public List<String> replicas(String key, ReplicationStrategy strategy) {
        return strategy.replicas(tokenRing, token(key)).stream()
                .map(NodeId::value)
                .toList();
    }

    /**
     * {@return whether a node is in the ring and runs on a reachable host}
     *
     * @param node the name of any node
     * @throws IllegalArgumentException if the name is empty or contains white space
     */
    public boolean isUp(String node) {
        return claim(new NodeId(node)).filter(Claim::isUp).isPresent();
    }

    /**
     * {@return the address of the actor system that runs a node or ran it last; empty if the node is not in the ring}
     *
     * @param node the name of any node
     * @throws IllegalArgumentException if the name is empty or contains white space
     */
    public Optional<Address> hostOf(String node) {
        return claim(new NodeId(node)).map(Claim::host);
    }

    /** {@return the tokens, ranges, locations and ownership of the nodes} */
    public TokenRing tokenRing() {
        return tokenRing;
    }

    @Override
    public String toString() {
        return nodes().stream()
                .map(node -> node + (isUp(node) ? " UP" : " DOWN"))
                .toList()
                .toString();
    }

    static Token token(String key) {
        return Partitioner.MURMUR3.token(key.getBytes(UTF_8));
    }

    Optional<Claim> claim(NodeId node) {
        return Optional.ofNullable(claims.get(node));
    }

    /** Returns the next snapshot, which shares the token ring and its cached replicas if no token has changed. */
    RingSnapshot next(SortedMap<NodeId, Claim> newClaims) {
        var members = members(newClaims);
        return new RingSnapshot(newClaims, members.equals(members(claims)) ? tokenRing : ringOf(members));
    }

    private static List<TokenRing.Member> members(SortedMap<NodeId, Claim> claims) {
        return claims.values().stream().map(Claim::member).toList();
    }

    /** Builds the ring. If two hashes collide, all hosts give the token to the node whose name sorts first. */
    private static TokenRing ringOf(List<TokenRing.Member> members) {
        var assignedTokens = new HashSet<Token>();
        var owners = new ArrayList<TokenRing.Member>();
        for (var member : members) {
            var tokens = new ArrayList<Token>();
            for (var token : member.tokens()) {
                if (assignedTokens.add(token)) {
                    tokens.add(token);
                }
            }
            if (!tokens.isEmpty()) {
                owners.add(new TokenRing.Member(member.node(), member.location(), List.copyOf(tokens)));
            }
        }
        return TokenRing.of(Partitioner.MURMUR3, owners);
    }

    /** Returns the events that lead from an earlier snapshot to this one. */
    List<RingEvent> eventsSince(RingSnapshot earlier) {
        var events = new ArrayList<RingEvent>();
        for (var previous : earlier.claims.entrySet()) {
            var current = claims.get(previous.getKey());
            if (current == null || !current.member().equals(previous.getValue().member())) {
                events.add(new RingEvent.NodeLeft(previous.getKey()));
            }
        }
        claims.forEach((node, current) -> events.addAll(eventsOfNode(node, earlier.claims.get(node), current)));
        return events;
    }

    private static List<RingEvent> eventsOfNode(NodeId node, @Nullable Claim previous, Claim current) {
        RingEvent availability = current.isUp() ? new RingEvent.NodeUp(node) : new RingEvent.NodeDown(node);
        if (previous == null || !previous.member().equals(current.member())) {
            return List.of(new RingEvent.NodeJoined(node), availability);
        }
        if (previous.isUp() != current.isUp()) {
            return List.of(availability);
        }
        boolean hasChangedHost = current.isUp() && !previous.host().equals(current.host());
        return hasChangedHost ? List.of(new RingEvent.NodeDown(node), availability) : List.of();
    }
}
