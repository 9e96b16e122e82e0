package io.ringsim.storage;

import io.ringsim.ring.Token;
import io.ringsim.ring.Token.BigIntegerToken;
import io.ringsim.ring.Token.BytesToken;
import io.ringsim.ring.Token.LongToken;
import io.ringsim.ring.Token.StringToken;
import io.ringsim.ring.TokenRange;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.util.HexFormat;

/**
 * An order-preserving mapping from tokens to integers, so that the difference of two positions is the width of a range.
 * The mapping is exact for hashed tokens. Tokens of order-preserving partitioners are measured by their first 16 bytes.
 */
public final class TokenPosition {
    private static final BigInteger LONG_TOKEN_OFFSET = BigInteger.ONE.shiftLeft(63);
    private static final int KEY_BITS = 128;

    private TokenPosition() {}

    static BigInteger of(Token token) {
        if (token instanceof LongToken hashed) {
            return BigInteger.valueOf(hashed.value()).add(LONG_TOKEN_OFFSET);
        }
        if (token instanceof BigIntegerToken hashed) {
            return hashed.value().add(BigInteger.ONE);
        }
        return token instanceof BytesToken key
                ? ofDigits(key.hex(), 4, 16)
                : ofDigits(((StringToken) token).value(), 16, 0);
    }

    /** Returns the number of tokens in a non-wrapping range. */
    public static BigInteger width(TokenRange range) {
        return ofRightEnd(range.right()).subtract(of(range.left()));
    }

    /** Returns the position of a range's right bound, where the minimum token means the end of the ring. */
    static BigInteger ofRightEnd(Token token) {
        if (!token.isMinimum()) {
            return of(token);
        }
        if (token instanceof LongToken) {
            return LONG_TOKEN_OFFSET.shiftLeft(1);
        }
        return token instanceof BigIntegerToken
                ? BigInteger.ONE.shiftLeft(127).add(BigInteger.ONE)
                : BigInteger.ONE.shiftLeft(KEY_BITS);
    }

    private static BigInteger ofDigits(String digits, int bitsEach, int radix) {
        var position = BigInteger.ZERO;
        for (int i = 0; i < KEY_BITS / bitsEach; i++) {
            int digit = 0;
            if (i < digits.length()) {
                digit = radix == 0 ? digits.charAt(i) : Character.digit(digits.charAt(i), radix);
            }
            position = position.shiftLeft(bitsEach).or(BigInteger.valueOf(digit));
        }
        return position;
    }

    /** Returns the token at a position, of the same type as the example. */
    static Token tokenAt(BigInteger position, Token example) {
        if (example instanceof LongToken) {
            return new LongToken(position.subtract(LONG_TOKEN_OFFSET).longValueExact());
        }
        if (example instanceof BigIntegerToken) {
            return new BigIntegerToken(position.subtract(BigInteger.ONE));
        }
        var hex = position.setBit(KEY_BITS).toString(16).substring(1);
        return example instanceof BytesToken
                ? new BytesToken(hex)
                : new StringToken(ByteBuffer.wrap(HexFormat.of().parseHex(hex))
                        .asCharBuffer()
                        .toString());
    }
}
