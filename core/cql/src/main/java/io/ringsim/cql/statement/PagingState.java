package io.ringsim.cql.statement;

import io.ringsim.cql.answer.CqlError;
import io.ringsim.data.Bytes;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.Optional;

/**
 * The begin of the next page, in the form that the client keeps.
 *
 * @param key the partition that the page ended in
 * @param clustering the last row of it that was read; nothing when nothing is left of it
 * @param remaining rows that LIMIT still allows
 * @param inPartition rows that were taken of the partition
 */
record PagingState(Bytes key, Optional<Bytes> clustering, int remaining, int inPartition) {
    private static final int MAGIC = 0x52534350;

    ByteBuffer toBuffer() {
        int size = 5 * Integer.BYTES + key.size() + clustering.map(Bytes::size).orElse(0);
        var buffer = ByteBuffer.allocate(size)
                .putInt(MAGIC)
                .putInt(remaining)
                .putInt(inPartition)
                .putInt(key.size());
        key.writeTo(buffer);
        buffer.putInt(clustering.map(Bytes::size).orElse(-1));
        clustering.ifPresent(bytes -> bytes.writeTo(buffer));
        return buffer.flip();
    }

    static PagingState of(ByteBuffer given) {
        var buffer = given.duplicate();
        try {
            if (buffer.getInt() == MAGIC) {
                int remaining = buffer.getInt();
                int inPartition = buffer.getInt();
                var key = read(buffer, buffer.getInt());
                int size = buffer.getInt();
                return new PagingState(
                        key, size < 0 ? Optional.empty() : Optional.of(read(buffer, size)), remaining, inPartition);
            }
        } catch (BufferUnderflowException | IllegalArgumentException nonsense) {
            throw invalid();
        }
        throw invalid();
    }

    private static Bytes read(ByteBuffer buffer, int size) {
        if (size < 0 || size > buffer.remaining()) {
            throw new BufferUnderflowException();
        }
        return Bytes.read(buffer, size);
    }

    private static CqlError invalid() {
        return CqlError.protocol("Invalid value for the paging state");
    }
}
