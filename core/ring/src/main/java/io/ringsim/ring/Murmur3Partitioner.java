package io.ringsim.ring;

import io.ringsim.ring.Token.LongToken;
import java.math.BigInteger;
import java.util.Optional;
import java.util.random.RandomGenerator;

/** The partitioner whose tokens are the first 64 bits of the key's MurmurHash3, as Cassandra computes it. */
record Murmur3Partitioner() implements Partitioner {
    private static final LongToken MINIMUM = new LongToken(Long.MIN_VALUE);
    private static final BigInteger RING_SIZE = BigInteger.ONE.shiftLeft(Long.SIZE);

    @Override
    public String name() {
        return "Murmur3Partitioner";
    }

    /** Maps a hash that equals the reserved minimum token to the maximum token. */
    @Override
    public Token token(byte[] key) {
        if (key.length == 0) {
            return MINIMUM;
        }
        long hash = MurmurHash3.first64Bits(key);
        return new LongToken(hash == Long.MIN_VALUE ? Long.MAX_VALUE : hash);
    }

    @Override
    public Optional<byte[]> keyOf(Token token) {
        return token.equals(MINIMUM) ? Optional.empty() : Optional.of(MurmurHash3.keyOf(value(token)));
    }

    @Override
    public Token parse(String text) {
        BigInteger value;
        try {
            value = new BigInteger(text.strip());
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException(
                    "'" + text + "' is not a valid Murmur3Partitioner token: expected an integer", e);
        }
        if (value.bitLength() > Long.SIZE - 1) {
            throw new IllegalArgumentException(
                    "token " + text + " is out of the range of Murmur3Partitioner: -2^63 to 2^63-1");
        }
        return new LongToken(value.longValue());
    }

    @Override
    public Token minimum() {
        return MINIMUM;
    }

    @Override
    public Token midpoint(Token left, Token right) {
        long start = value(left);
        long end = value(right);
        if (start < end) {
            return new LongToken(start + ((end - start) >>> 1));
        }

        // The range wraps around. Like Cassandra, this takes the ring to be 2^64 - 1 tokens long.
        var middle = BigInteger.valueOf(start)
                .add(BigInteger.valueOf(end))
                .add(RING_SIZE.subtract(BigInteger.ONE))
                .shiftRight(1);
        var largest = BigInteger.valueOf(Long.MAX_VALUE);
        return new LongToken(
                middle.compareTo(largest) <= 0
                        ? middle.longValue()
                        : Long.MIN_VALUE + middle.subtract(largest).longValue());
    }

    @Override
    public Token randomToken(RandomGenerator random) {
        long value = random.nextLong();
        while (value == Long.MIN_VALUE) {
            value = random.nextLong();
        }
        return new LongToken(value);
    }

    @Override
    public double fraction(TokenRange range) {
        long distance = value(range.right()) - value(range.left());
        double share = Math.scalb((double) distance, -Long.SIZE);
        return distance > 0 ? share : share + 1;
    }

    @Override
    public BigInteger width(TokenRange range) {
        var distance = BigInteger.valueOf(value(range.right())).subtract(BigInteger.valueOf(value(range.left())));
        return distance.signum() > 0 ? distance : distance.add(RING_SIZE);
    }

    private static long value(Token token) {
        return ((LongToken) token).value();
    }
}
