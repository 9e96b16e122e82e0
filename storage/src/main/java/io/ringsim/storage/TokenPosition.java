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
import java.util.function.IntUnaryOperator;

/**
 * An order-preserving mapping from tokens to integers, so that the difference of two positions is the width of a range.
 * The mapping is exact for hashed tokens. Tokens of order-preserving partitioners are measured by their first 16 bytes.
 */
public final class TokenPosition {
    private static final BigInteger LONG_TOKEN_OFFSET = BigInteger.ONE.shiftLeft(63);
    private static final int KEY_BITS = 128;
    private static final int HEX_DIGIT_BITS = 4;

    /** RandomPartitioner's tokens range from the minimum, -1, to 2^127. */
    private static final int RANDOM_TOKEN_BITS = 127;

    private TokenPosition() {}

    /** Returns the position of a token, which is 0 for the minimum. */
    public static BigInteger of(Token token) {
        if (token instanceof LongToken hashed) {
            return BigInteger.valueOf(hashed.value()).add(LONG_TOKEN_OFFSET);
        }
        if (token instanceof BigIntegerToken hashed) {
            return hashed.value().add(BigInteger.ONE);
        }
        return token instanceof BytesToken key ? ofHex(key.hex()) : ofText(((StringToken) token).value());
    }

    /** Returns the number of tokens in a non-wrapping range. */
    public static BigInteger width(TokenRange range) {
        return ofRightEnd(range.right()).subtract(of(range.left()));
    }

    /** Returns the position of a range's right bound, where the minimum token means the end of the ring. */
    public static BigInteger ofRightEnd(Token token) {
        if (!token.isMinimum()) {
            return of(token);
        }
        if (token instanceof LongToken) {
            return LONG_TOKEN_OFFSET.shiftLeft(1);
        }
        return token instanceof BigIntegerToken
                ? BigInteger.ONE.shiftLeft(RANDOM_TOKEN_BITS).add(BigInteger.ONE)
                : BigInteger.ONE.shiftLeft(KEY_BITS);
    }

    private static BigInteger ofHex(String hex) {
        return ofDigits(hex, HEX_DIGIT_BITS, character -> Character.digit(character, 16));
    }

    private static BigInteger ofText(String text) {
        return ofDigits(text, Character.SIZE, IntUnaryOperator.identity());
    }

    /** Concatenates the values of the leading digits to {@link #KEY_BITS} bits, padded with zeros. */
    private static BigInteger ofDigits(String digits, int bitsPerDigit, IntUnaryOperator valueOfDigit) {
        var position = BigInteger.ZERO;
        for (int i = 0; i < KEY_BITS / bitsPerDigit; i++) {
            int value = i < digits.length() ? valueOfDigit.applyAsInt(digits.charAt(i)) : 0;
            position = position.shiftLeft(bitsPerDigit).or(BigInteger.valueOf(value));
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
        // The extra bit preserves the leading zeros.
        var hex = position.setBit(KEY_BITS).toString(16).substring(1);
        return example instanceof BytesToken
                ? new BytesToken(hex)
                : new StringToken(ByteBuffer.wrap(HexFormat.of().parseHex(hex))
                        .asCharBuffer()
                        .toString());
    }
}
