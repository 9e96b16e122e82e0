package io.ringsim.operation;

import io.ringsim.ring.CassandraTokenAllocator;
import io.ringsim.ring.Improvement;
import io.ringsim.ring.Location;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.RingView;
import io.ringsim.ring.Token;
import io.ringsim.ring.TokenRing;
import io.ringsim.runtime.Randomness;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import org.apiguardian.api.API;

/**
 * The settings with which a joining node allocates its own tokens, once it knows the ring. Immutable.
 *
 * <p>Nodes that start concurrently see the same ring, so {@link CassandraTokenAllocator} gives them the same tokens. With {@link Improvement#DISTINCT_TOKENS},
 * each node therefore adds an offset below 2^32 that is derived from its name. Such tokens are distinct, but not balanced.
 *
 * @param count the number of tokens ({@code num_tokens}); at least 1
 * @param replicationFactor the number of replicas per datacenter for which ownership is balanced; at least 1
 * @param keyspace the keyspace whose replication a Cassandra profile balances instead ({@code allocate_tokens_for_keyspace})
 */
@API(status = API.Status.EXPERIMENTAL)
public record TokenChoice(int count, int replicationFactor, Optional<String> keyspace) {
    private static final int OFFSET_BITS = 32;

    /** The tokens of the RandomPartitioner wrap around at 2^127. */
    private static final int BIG_TOKEN_BITS = 127;

    /**
     * Validates the settings.
     *
     * @throws IllegalArgumentException if a number is less than 1
     */
    @API(status = API.Status.INTERNAL)
    public TokenChoice {
        if (count < 1 || replicationFactor < 1) {
            throw new IllegalArgumentException("the token count and the replication factor must be at least 1, but are "
                    + count + " and " + replicationFactor);
        }
    }

    /** Creates the settings of {@code allocate_tokens_for_local_replication_factor}. */
    @API(status = API.Status.INTERNAL)
    public TokenChoice(int count, int replicationFactor) {
        this(count, replicationFactor, Optional.empty());
    }

    static TokenChoice of(int count) {
        return new TokenChoice(count, CassandraTokenAllocator.DEFAULT_REPLICATION_FACTOR);
    }

    /** Allocates tokens as if all other joining nodes were already members, and shifts them by the offset of the node's name. */
    @API(status = API.Status.INTERNAL)
    public List<Token> allocate(RingView view, NodeId node, Location location) {
        var ring = view.ring();
        for (var joiner : view.joining().entrySet()) {
            var other = joiner.getKey();
            if (!other.equals(node) && !view.replacing().containsKey(other)) {
                ring = ring.with(other, view.location(other), joiner.getValue());
            }
        }
        return allocate(ring, node, location);
    }

    private List<Token> allocate(TokenRing ring, NodeId node, Location location) {
        var random = Randomness.of(0).fork(node.value());
        long offset = random.nextLong(1L << OFFSET_BITS);
        return CassandraTokenAllocator.forLocalReplicationFactor(replicationFactor)
                .lenient()
                .allocate(ring, location, count, random)
                .stream()
                .map(token -> shiftIfFree(token, offset, ring))
                .sorted()
                .toList();
    }

    private static Token shiftIfFree(Token token, long offset, TokenRing ring) {
        var shifted = shift(token, offset);
        return shifted.isMinimum() || ring.holder(shifted) != null ? token : shifted;
    }

    private static Token shift(Token token, long offset) {
        if (token instanceof Token.LongToken longToken) {
            return new Token.LongToken(longToken.value() + offset);
        }
        return token instanceof Token.BigIntegerToken bigToken
                ? new Token.BigIntegerToken(
                        bigToken.value().add(BigInteger.valueOf(offset)).clearBit(BIG_TOKEN_BITS))
                : token;
    }
}
