package io.ringsim.ring;

import java.math.BigInteger;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.apiguardian.api.API;

/**
 * A function from partition keys to tokens, with arithmetic on those tokens, like Cassandra's {@code IPartitioner}.
 * Stateless and thread-safe.
 */
@SuppressWarnings("ClassInitializationDeadlock") // the implementations are package-private and instantiated only here
public sealed interface Partitioner
        permits Murmur3Partitioner, RandomPartitioner, OrderPreservingPartitioner, ByteOrderedPartitioner {
    /** Murmur3Partitioner: tokens are 64-bit hashes of the keys. */
    Partitioner MURMUR3 = new Murmur3Partitioner();
    /** RandomPartitioner: tokens are MD5 hashes of the keys, from 0 to 2^127. */
    Partitioner RANDOM = new RandomPartitioner();
    /** OrderPreservingPartitioner: tokens are the keys as strings. */
    Partitioner ORDER_PRESERVING = new OrderPreservingPartitioner();
    /** ByteOrderedPartitioner: tokens are the bytes of the keys. */
    Partitioner BYTE_ORDERED = new ByteOrderedPartitioner();

    /** {@return the Cassandra class name without its package, such as {@code Murmur3Partitioner}} */
    String name();

    /**
     * {@return the token of a key, or the minimum token for an empty key}
     *
     * @param key the serialized partition key
     * @throws IllegalArgumentException if this partitioner is {@link #ORDER_PRESERVING} and the key is not valid UTF-8
     */
    Token token(byte[] key);

    /**
     * {@return a key with the given token, or empty if the token is the {@link #minimum} or cannot be inverted}
     *
     * @param token a token of this partitioner
     */
    @API(status = API.Status.INTERNAL)
    Optional<byte[]> keyOf(Token token);

    /**
     * {@return the token that a string represents}
     *
     * @param text a token in the form of its {@code toString}
     * @throws IllegalArgumentException if the text is malformed or out of range for this partitioner
     */
    Token parse(String text);

    /** {@return the minimum token, at which the ring wraps around} It is lower than the token of any non-empty key. */
    @API(status = API.Status.INTERNAL)
    Token minimum();

    /**
     * {@return the token halfway from {@code left} clockwise to {@code right}} Wraps around if {@code left >= right}.
     *
     * @param left the start token
     * @param right the end token
     */
    Token midpoint(Token left, Token right);

    /** {@return a random token other than the minimum} */
    Token randomToken(RandomGenerator random);

    /** {@return the fraction of the ring that a range covers, from 0 to 1} */
    double fraction(TokenRange range);

    /**
     * {@return the number of tokens in a range} The whole ring has 2^64 for {@link #MURMUR3}, and 2^127 for
     * {@link #RANDOM}.
     *
     * @throws UnsupportedOperationException if this partitioner preserves key order
     */
    @API(status = API.Status.INTERNAL)
    BigInteger width(TokenRange range);

    /** {@return whether tokens sort in the order of their keys} If so, distances between tokens are not meaningful. */
    @API(status = API.Status.INTERNAL)
    default boolean preservesOrder() {
        return false;
    }

    /** {@return whether a token is of the type that this partitioner produces} */
    @API(status = API.Status.INTERNAL)
    default boolean owns(Token token) {
        return token.getClass() == minimum().getClass();
    }

    /**
     * {@return for each token, the fraction of the ring between its predecessor (exclusive) and itself (inclusive)}
     *
     * @param sorted all tokens of the ring, ascending
     */
    @API(status = API.Status.INTERNAL)
    default double[] ownedFractions(List<Token> sorted) {
        var shares = new double[sorted.size()];
        for (int i = 0; i < shares.length; i++) {
            var previous = sorted.get(i == 0 ? shares.length - 1 : i - 1);
            shares[i] = fraction(new TokenRange(previous, sorted.get(i)));
        }
        return shares;
    }

    /**
     * {@return the partitioner with the given Cassandra class name}
     *
     * @param name a class name with or without its package
     * @throws IllegalArgumentException if the name is unknown; the message lists the known names
     */
    @API(status = API.Status.INTERNAL)
    static Partitioner forName(String name) {
        return Partitioners.forName(name);
    }

    /** {@return the partitioner that produces tokens of the given token's type} */
    @API(status = API.Status.INTERNAL)
    static Partitioner of(Token token) {
        return Stream.of(MURMUR3, RANDOM, ORDER_PRESERVING, BYTE_ORDERED)
                .filter(partitioner -> partitioner.owns(token))
                .findFirst()
                .orElseThrow();
    }

    /**
     * Infers the partitioner from the text form of its tokens.
     *
     * @return {@link #RANDOM} for non-negative integers of which any exceeds {@link Long#MAX_VALUE}, {@link #MURMUR3}
     *     for other integers, {@link #BYTE_ORDERED} for hexadecimal strings, and otherwise {@link #ORDER_PRESERVING}
     */
    @API(status = API.Status.INTERNAL)
    static Partitioner inferFrom(Collection<String> tokens) {
        return Partitioners.inferFrom(tokens);
    }
}
