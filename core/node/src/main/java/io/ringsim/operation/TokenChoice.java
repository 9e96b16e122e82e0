package io.ringsim.operation;

import io.ringsim.ring.CassandraTokenAllocator;
import io.ringsim.ring.Location;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.RingView;
import io.ringsim.ring.Token;
import io.ringsim.ring.TokenRange;
import io.ringsim.ring.TokenRing;
import io.ringsim.runtime.Randomness;
import java.math.BigInteger;
import java.util.List;
import java.util.SortedMap;
import org.apiguardian.api.API;

/**
 * The settings with which a joining node allocates its own tokens, once it knows the ring. Immutable.
 *
 * <p>Nodes that start concurrently see the same ring, so {@link CassandraTokenAllocator} gives them the same tokens. Each
 * node therefore adds an offset below 2^32 that is derived from its name. Such tokens are distinct, but not balanced. A
 * bootstrapping node allocates again if it learns of such a neighbour before it streams.
 *
 * @param count the number of tokens ({@code num_tokens}); at least 1
 * @param replicationFactor the number of replicas per datacenter for which ownership is balanced; at least 1
 */
@API(status = API.Status.EXPERIMENTAL)
public record TokenChoice(int count, int replicationFactor) {
    private static final int OFFSET_BITS = 32;

    /** Tokens that are closer than this fraction of the ring come from the same allocation. */
    private static final double ADJACENT = 0x1p-30;

    /**
     * Validates the settings.
     *
     * @throws IllegalArgumentException if a number is less than 1
     */
    public TokenChoice {
        if (count < 1 || replicationFactor < 1) {
            throw new IllegalArgumentException("the token count and the replication factor must be at least 1, but are "
                    + count + " and " + replicationFactor);
        }
    }

    /** Returns the tokens for the ring in which all other joining nodes have become members. */
    List<Token> allocate(RingView view, NodeId node, Location location) {
        return allocate(withJoiners(view, view.joining(), node), node, location, count);
    }

    /** Returns the announced tokens, or new ones if they are adjacent to those of a member or of a joiner with a lower name. */
    List<Token> revise(RingView view, NodeId node, Location location, List<Token> announced) {
        return revise(withJoiners(view, view.joining().headMap(node), node), node, location, announced);
    }

    private List<Token> revise(TokenRing ring, NodeId node, Location location, List<Token> announced) {
        return announced.stream().anyMatch(token -> isAdjacent(ring, token))
                ? allocate(ring, node, location, announced.size())
                : announced;
    }

    /** Anticipates the revisions of the other joiners, so that any number of concurrent nodes needs only one. */
    private TokenRing withJoiners(RingView view, SortedMap<NodeId, List<Token>> joiners, NodeId self) {
        var ring = view.ring();
        for (var joiner : joiners.entrySet()) {
            var node = joiner.getKey();
            if (!node.equals(self) && !view.replacing().containsKey(node)) {
                var location = view.location(node);
                ring = ring.with(node, location, revise(ring, node, location, joiner.getValue()));
            }
        }
        return ring;
    }

    private static boolean isAdjacent(TokenRing ring, Token token) {
        var partitioner = ring.partitioner();
        boolean isTaken = ring.holder(token) != null;
        if (isTaken || ring.size() == 0 || partitioner.preservesOrder()) {
            return isTaken;
        }
        var range = ring.primaryRange(token);
        return partitioner.fraction(new TokenRange(range.left(), token)) < ADJACENT
                || partitioner.fraction(new TokenRange(token, range.right())) < ADJACENT;
    }

    private List<Token> allocate(TokenRing ring, NodeId node, Location location, int tokens) {
        var random = Randomness.of(0).fork(node.value());
        long offset = random.nextLong(1L << OFFSET_BITS);
        return CassandraTokenAllocator.forLocalReplicationFactor(replicationFactor)
                .lenient()
                .allocate(ring, location, tokens, random)
                .stream()
                .map(token -> {
                    var shifted = shift(token, offset);
                    return shifted.isMinimum() || ring.holder(shifted) != null ? token : shifted;
                })
                .sorted()
                .toList();
    }

    private static Token shift(Token token, long offset) {
        if (token instanceof Token.LongToken small) {
            return new Token.LongToken(small.value() + offset);
        }
        return token instanceof Token.BigIntegerToken large
                ? new Token.BigIntegerToken(
                        large.value().add(BigInteger.valueOf(offset)).clearBit(127))
                : token;
    }
}
