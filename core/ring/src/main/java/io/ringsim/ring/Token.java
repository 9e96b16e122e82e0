package io.ringsim.ring;

import java.math.BigInteger;
import org.apiguardian.api.API;

/**
 * A position on the ring. Each token type belongs to one {@link Partitioner}, and tokens of different types are not
 * comparable. Immutable.
 *
 * <p>A token is opaque: {@link Partitioner#parse} creates one, and {@code toString} returns its text. Each type has a minimum
 * token that no key maps to. It marks the point at which the ring wraps around.
 */
public sealed interface Token extends Comparable<Token> {
    /** {@return the minimum token of this token's type} */
    @API(status = API.Status.INTERNAL)
    Token minimum();

    /** {@return whether this token is the minimum token} */
    default boolean isMinimum() {
        return equals(minimum());
    }

    /**
     * A token of Murmur3Partitioner.
     *
     * @param value the hash; {@link Long#MIN_VALUE} is the minimum token
     */
    @API(status = API.Status.INTERNAL)
    record LongToken(long value) implements Token {
        private static final LongToken MINIMUM = new LongToken(Long.MIN_VALUE);

        @Override
        public Token minimum() {
            return MINIMUM;
        }

        @Override
        public int compareTo(Token other) {
            return Long.compare(value, ((LongToken) other).value);
        }

        @Override
        public String toString() {
            return Long.toString(value);
        }
    }

    /**
     * A token of RandomPartitioner.
     *
     * @param value the hash, from 0 to 2^127; -1 is the minimum token
     */
    @API(status = API.Status.INTERNAL)
    record BigIntegerToken(BigInteger value) implements Token {
        private static final BigIntegerToken MINIMUM = new BigIntegerToken(BigInteger.ONE.negate());

        @Override
        public Token minimum() {
            return MINIMUM;
        }

        @Override
        public int compareTo(Token other) {
            return value.compareTo(((BigIntegerToken) other).value);
        }

        @Override
        public String toString() {
            return value.toString();
        }
    }

    /**
     * A token of OrderPreservingPartitioner.
     *
     * @param value the key as a string; the empty string is the minimum token
     */
    @API(status = API.Status.INTERNAL)
    record StringToken(String value) implements Token {
        private static final StringToken MINIMUM = new StringToken("");

        @Override
        public Token minimum() {
            return MINIMUM;
        }

        @Override
        public int compareTo(Token other) {
            return value.compareTo(((StringToken) other).value);
        }

        @Override
        public String toString() {
            return value;
        }
    }

    /**
     * A token of ByteOrderedPartitioner.
     *
     * @param hex the key in lower-case hexadecimal, which sorts like the unsigned bytes; the empty string is the
     *     minimum token
     */
    @API(status = API.Status.INTERNAL)
    record BytesToken(String hex) implements Token {
        private static final BytesToken MINIMUM = new BytesToken("");

        @Override
        public Token minimum() {
            return MINIMUM;
        }

        @Override
        public int compareTo(Token other) {
            return hex.compareTo(((BytesToken) other).hex);
        }

        @Override
        public String toString() {
            return hex;
        }
    }
}
