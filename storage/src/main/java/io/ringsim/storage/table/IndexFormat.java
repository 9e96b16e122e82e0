package io.ringsim.storage.table;

import io.ringsim.data.Bytes;
import io.ringsim.data.Deletion;
import io.ringsim.data.Key;
import io.ringsim.data.Liveness;
import io.ringsim.data.Row;
import io.ringsim.ring.Partitioner;
import io.ringsim.ring.Token;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * The rows of an index SSTable. The partition key is a term, a 64-bit value by which the index is searched. Each row has no cells, and its clustering holds a key of
 * the base table, encoded so that byte order is token order.
 */
final class IndexFormat {
    static final Partitioner PARTITIONER = Partitioner.MURMUR3;

    /** The key of a partition that every index SSTable has, because an SSTable cannot be empty. It is not a term. */
    static final Key PLACEHOLDER = Key.of(PARTITIONER, Bytes.of((byte) 0));

    private static final int ESCAPED_ZERO = 0xFF;

    private IndexFormat() {}

    static Key key(long term) {
        return Key.of(PARTITIONER, Bytes.ofLong(term));
    }

    static Row row(Key base) {
        return Row.of(clustering(base), Liveness.of(0), Deletion.LIVE, List.of());
    }

    /**
     * Encodes a key of the base table as a clustering: the token, the separator 00 00, and the bytes of the key. Each 00
     * byte of the token is escaped as 00 FF, so that the token cannot contain the separator.
     */
    static Bytes clustering(Key base) {
        var out = new ByteArrayOutputStream();
        for (byte tokenByte : toSortableBytes(base.token())) {
            out.write(tokenByte);
            if (tokenByte == 0) {
                out.write(ESCAPED_ZERO);
            }
        }
        out.write(0);
        out.write(0);
        out.writeBytes(base.bytes().toArray());
        return Bytes.wrap(out.toByteArray());
    }

    /** Decodes a {@link #clustering}: returns the key that follows the first two consecutive zero bytes. */
    static Key baseKey(Bytes clustering, Partitioner partitioner) {
        int start = 2;
        while (clustering.at(start - 2) != 0 || clustering.at(start - 1) != 0) {
            start++;
        }
        return Key.of(partitioner, clustering.slice(start, clustering.size() - start));
    }

    private static byte[] toSortableBytes(Token token) {
        if (token instanceof Token.LongToken hashed) {
            return Bytes.ofLong(hashed.value() ^ Long.MIN_VALUE).toArray();
        } else if (token instanceof Token.BigIntegerToken hashed) {
            byte[] number = token.isMinimum() ? new byte[0] : hashed.value().toByteArray();
            return ByteBuffer.allocate(1 + number.length)
                    .put((byte) number.length)
                    .put(number)
                    .array();
        } else if (token instanceof Token.BytesToken bytes) {
            return Bytes.hex(bytes.hex()).toArray();
        }
        var text = ((Token.StringToken) token).value();
        var chars = ByteBuffer.allocate(text.length() * Character.BYTES);
        chars.asCharBuffer().put(text);
        return chars.array();
    }
}
