package io.ringsim.ring;

import io.ringsim.ring.Token.BigIntegerToken;
import io.ringsim.ring.Token.LongToken;
import java.math.BigDecimal;
import java.math.BigInteger;

/** Arithmetic on the tokens of Murmur3Partitioner and RandomPartitioner that rounds exactly as Cassandra does. */
final class TokenArithmetic {
    private static final BigInteger MURMUR3_WIDTH = BigInteger.ONE.shiftLeft(64).subtract(BigInteger.ONE);
    private static final BigInteger RANDOM_WIDTH = BigInteger.ONE.shiftLeft(127);

    private TokenArithmetic() {}

    /** Returns the fraction of the ring in (left, right], like {@code Token#size}. */
    static double size(Token left, Token right) {
        double size = left instanceof LongToken start
                ? (double) (((LongToken) right).value() - start.value()) * 0x1p-64
                : value(right).subtract(value(left)).doubleValue() * 0x1p-127;
        return size > 0 ? size : size + 1;
    }

    /** Returns the token at a fraction of the way from left to right, like {@code IPartitioner#split}. */
    static Token split(Token left, Token right, double fraction) {
        if (left instanceof LongToken) {
            var point = interpolate(value(left), value(right), fraction, MURMUR3_WIDTH);
            return new LongToken((point.bitLength() < Long.SIZE ? point : point.subtract(MURMUR3_WIDTH)).longValue());
        }
        var start = value(left).max(BigInteger.ZERO);
        var end = value(right).max(BigInteger.ZERO);
        return new BigIntegerToken(
                interpolate(start, end, fraction, RANDOM_WIDTH).mod(RANDOM_WIDTH));
    }

    private static BigInteger interpolate(BigInteger start, BigInteger end, double fraction, BigInteger ringWidth) {
        var distance = end.subtract(start);
        return new BigDecimal(distance.signum() > 0 ? distance : distance.add(ringWidth))
                .multiply(BigDecimal.valueOf(fraction))
                .add(new BigDecimal(start))
                .toBigInteger();
    }

    /** Returns the next token clockwise. */
    static Token next(Token token) {
        return token instanceof LongToken longToken
                ? new LongToken(longToken.value() + 1)
                : new BigIntegerToken(value(token).add(BigInteger.ONE).mod(RANDOM_WIDTH));
    }

    private static BigInteger value(Token token) {
        return token instanceof LongToken longToken
                ? BigInteger.valueOf(longToken.value())
                : ((BigIntegerToken) token).value();
    }
}
