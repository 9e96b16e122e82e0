package io.ringsim.cql.statement;

import io.ringsim.cql.response.CqlError;
import io.ringsim.data.Bytes;
import io.ringsim.data.TableId;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.zip.CRC32C;

/**
 * The position at which the next page starts. The serialized form, which the client holds, begins with a checksum of
 * the content and the table name, so a corrupt state or a state from another table never reaches a replica.
 *
 * @param key the key of the partition in which the previous page ended
 * @param clustering the clustering of the last row read from that partition; empty if the partition is exhausted
 * @param remaining the number of rows that LIMIT still allows
 * @param rowsInPartition the number of rows already returned from that partition
 */
record PagingState(Bytes key, Optional<Bytes> clustering, int remaining, int rowsInPartition) {
    private static final String INVALID_STATE = "Invalid value for the paging state";

    /** The checksum, the two row counts, and the lengths of the key and the clustering. */
    private static final int FIXED_BYTES = 5 * Integer.BYTES;

    private static final int NO_CLUSTERING = -1;

    ByteBuffer toBuffer(TableId table) {
        int size = FIXED_BYTES + key.size() + clustering.map(Bytes::size).orElse(0);
        var buffer = ByteBuffer.allocate(size)
                .position(Integer.BYTES)
                .putInt(remaining)
                .putInt(rowsInPartition)
                .putInt(key.size());
        key.writeTo(buffer);
        buffer.putInt(clustering.map(Bytes::size).orElse(NO_CLUSTERING));
        clustering.ifPresent(bytes -> bytes.writeTo(buffer));
        // The checksum goes into the first four bytes, which were skipped above.
        return buffer.putInt(0, checksum(table, buffer.slice(Integer.BYTES, size - Integer.BYTES)))
                .flip();
    }

    private static int checksum(TableId table, ByteBuffer content) {
        var sum = new CRC32C();
        sum.update((table + " " + table.incarnation().created()).getBytes(StandardCharsets.UTF_8));
        sum.update(content);
        return (int) sum.getValue();
    }

    static PagingState of(TableId table, ByteBuffer serialized) {
        var buffer = serialized.duplicate();
        try {
            int storedChecksum = buffer.getInt();
            if (storedChecksum == checksum(table, buffer.slice())) {
                int remaining = buffer.getInt();
                int rowsInPartition = buffer.getInt();
                var key = readBytes(buffer, buffer.getInt());
                int size = buffer.getInt();
                var clustering = size < 0 ? Optional.<Bytes>empty() : Optional.of(readBytes(buffer, size));
                if (remaining > 0) {
                    return new PagingState(key, clustering, remaining, rowsInPartition);
                }
            }
        } catch (BufferUnderflowException e) {
            throw CqlError.protocol(INVALID_STATE, e);
        }
        throw CqlError.protocol(INVALID_STATE);
    }

    private static Bytes readBytes(ByteBuffer buffer, int size) {
        if (size < 0 || size > buffer.remaining()) {
            throw new BufferUnderflowException();
        }
        return Bytes.read(buffer, size);
    }
}
