package io.ringsim.cql.statement;

import io.ringsim.cql.type.SimpleType;
import io.ringsim.data.Bytes;
import io.ringsim.ring.Partitioner;
import io.ringsim.ring.Token;
import java.math.BigInteger;
import java.util.Arrays;

/** Converts between each partitioner's tokens and CQL values. */
enum TokenType {
    MURMUR3(Partitioner.MURMUR3, SimpleType.BIGINT) {
        @Override
        Token token(Bytes value) {
            return new Token.LongToken(value.longAt(0));
        }

        @Override
        Token smallerToken(Token token) {
            return new Token.LongToken(((Token.LongToken) token).value() - 1);
        }
    },
    RANDOM(Partitioner.RANDOM, SimpleType.VARINT) {
        @Override
        Token token(Bytes value) {
            return new Token.BigIntegerToken(new BigInteger(value.toArray()).max(BigInteger.ONE.negate()));
        }

        @Override
        Token smallerToken(Token token) {
            return new Token.BigIntegerToken(
                    ((Token.BigIntegerToken) token).value().subtract(BigInteger.ONE));
        }
    },
    ORDER_PRESERVING(Partitioner.ORDER_PRESERVING, SimpleType.TEXT) {
        @Override
        Token token(Bytes value) {
            return Partitioner.ORDER_PRESERVING.token(value.toArray());
        }

        @Override
        Token smallerToken(Token token) {
            var text = token.toString();
            return new Token.StringToken(text.substring(0, text.offsetByCodePoints(text.length(), -1)));
        }
    },
    BYTE_ORDERED(Partitioner.BYTE_ORDERED, SimpleType.BLOB) {
        @Override
        Token token(Bytes value) {
            return Partitioner.BYTE_ORDERED.token(value.toArray());
        }

        @Override
        Token smallerToken(Token token) {
            var hex = token.toString();
            return new Token.BytesToken(hex.substring(0, hex.length() - 2));
        }
    };

    private final String partitioner;
    private final SimpleType type;

    TokenType(Partitioner partitioner, SimpleType type) {
        this.partitioner = partitioner.name();
        this.type = type;
    }

    static TokenType of(Partitioner partitioner) {
        return Arrays.stream(values())
                .filter(type -> type.partitioner.equals(partitioner.name()))
                .findFirst()
                .orElseThrow();
    }

    SimpleType type() {
        return type;
    }

    Bytes value(Token token) {
        return type.order().parse(token.toString());
    }

    /** Converts a non-empty CQL value to a token. */
    abstract Token token(Bytes value);

    /**
     * Returns a token smaller than the given one, which must not be the minimum token. For numeric tokens, the result
     * is the immediate predecessor.
     */
    abstract Token smallerToken(Token token);
}
