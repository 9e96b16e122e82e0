package io.ringsim.operation;

import io.ringsim.ring.CassandraTokenAllocator;
import io.ringsim.ring.Improvement;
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
}
