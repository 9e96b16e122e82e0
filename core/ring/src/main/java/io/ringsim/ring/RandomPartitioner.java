package io.ringsim.ring;

import io.ringsim.ring.Token.BigIntegerToken;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.MathContext;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Optional;
import java.util.random.RandomGenerator;

/** The partitioner whose tokens are the absolute value of the key's MD5 hash as a signed integer: 0 to 2^127. */
record RandomPartitioner() implements Partitioner {
    private static final BigIntegerToken MINIMUM = new BigIntegerToken(BigInteger.ONE.negate());
    private static final BigInteger RING_SIZE = BigInteger.ONE.shiftLeft(127);
    private static final BigDecimal RING_SIZE_DECIMAL = new BigDecimal(RING_SIZE);

    @Override
    public String name() {
        return "RandomPartitioner";
    }

    @Override
    public Token token(byte[] key) {
        return key.length == 0 ? MINIMUM : new BigIntegerToken(new BigInteger(md5(key)).abs());
    }

    private static byte[] md5(byte[] key) {
        try {
            return MessageDigest.getInstance("MD5").digest(key);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("MD5 is unavailable, although every Java platform must provide it", e);
        }
    }

    /** Returns empty, because MD5 cannot be inverted. */
    @Override
    public Optional<byte[]> keyOf(Token token) {
        return Optional.empty();
    }

    @Override
    public Token parse(String text) {
        BigInteger value;
        try {
            value = new BigInteger(text.strip());
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException(
                    "'" + text + "' is not a valid RandomPartitioner token: expected an integer", e);
        }
        if (value.compareTo(MINIMUM.value()) < 0 || value.compareTo(RING_SIZE) > 0) {
            throw new IllegalArgumentException(
                    "token " + text + " is out of the range of RandomPartitioner: -1 to 2^127");
        }
        return new BigIntegerToken(value);
    }

    @Override
    public Token minimum() {
        return MINIMUM;
    }

    @Override
    public Token midpoint(Token left, Token right) {
        var start = position(left);
        var end = position(right);
        if (start.compareTo(end) < 0) {
            return new BigIntegerToken(start.add(end).shiftRight(1));
        }
        return new BigIntegerToken(
                start.add(RING_SIZE.add(end).subtract(start).shiftRight(1)).mod(RING_SIZE));
    }

    @Override
    public Token randomToken(RandomGenerator random) {
        var seed = new byte[16];
        random.nextBytes(seed);
        return new BigIntegerToken(new BigInteger(md5(seed)).abs());
    }

    @Override
    public double fraction(TokenRange range) {
        return new BigDecimal(width(range))
                .divide(RING_SIZE_DECIMAL, MathContext.DECIMAL64)
                .doubleValue();
    }

    /** Treats the minimum token as 0, because no key lies between the two. */
    @Override
    public BigInteger width(TokenRange range) {
        var distance = position(range.right()).subtract(position(range.left()));
        return range.isWrapAround() ? distance.add(RING_SIZE) : distance;
    }

    private static BigInteger position(Token token) {
        return ((BigIntegerToken) token).value().max(BigInteger.ZERO);
    }
}
