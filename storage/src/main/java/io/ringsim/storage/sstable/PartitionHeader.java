package io.ringsim.storage.sstable;

import io.ringsim.data.Bytes;
import io.ringsim.data.Deletion;
import io.ringsim.data.Row;
import io.ringsim.data.RowData;
import io.ringsim.data.Unfiltered;
import io.ringsim.network.wire.MalformedException;
import io.ringsim.network.wire.Varint;
import io.ringsim.storage.codec.RowCodec;
import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * The header of a partition in a {@link Component#DATA} file: its key, deletion and static row.
 *
 * <pre>
 * partition   bytes key, byte flags, [deletion], [item static row], items, byte 0
 *   flags     1 has a partition deletion, 2 has a static row
 * item        varint length, a row or marker of that length in the format of {@link RowCodec}
 * </pre>
 *
 * @param staticRow the static row, or an empty row if the partition has none
 */
public record PartitionHeader(Bytes key, Deletion deletion, RowData staticRow) {
    private static final int DELETED = 1;
    private static final int STATIC = 2;

    static void write(Bytes key, Deletion deletion, RowData staticRow, ChunkWriter to) throws IOException {
        var buffer = to.ensureRemaining(lengthBeforeStatic(key, deletion));
        Varint.put(buffer, key);
        buffer.put((byte) ((deletion.isLive() ? 0 : DELETED) | (staticRow.isEmpty() ? 0 : STATIC)));
        if (!deletion.isLive()) {
            RowCodec.write(deletion, buffer);
        }
        if (!staticRow.isEmpty()) {
            RowCodec.writeItem(staticRow, to);
        }
    }

    /** Returns the serialized size of a partition header, excluding the static row. */
    public static int lengthBeforeStatic(Bytes key, Deletion deletion) {
        return Varint.size(key) + 1 + (deletion.isLive() ? 0 : RowCodec.size(deletion));
    }

    /** Returns the serialized size of a row or marker, including its length prefix. */
    public static int itemLength(Unfiltered item) {
        int size = RowCodec.size(item);
        return Varint.size(size) + size;
    }

    static PartitionHeader read(DataCursor from) throws IOException {
        long start = from.position();
        var key = copyRemaining(from.readBytes(from.readVarint()));
        int flags = from.readByte();
        if ((flags & ~(DELETED | STATIC)) != 0) {
            throw from.corrupt("a partition has unknown flags " + flags);
        }
        try {
            var deletion = (flags & DELETED) == 0 ? Deletion.LIVE : readDeletion(from);
            if ((flags & STATIC) == 0) {
                return new PartitionHeader(key, deletion, Row.empty(Bytes.EMPTY));
            }
            long length = from.readVarint();
            if (LargeRowReader.isLargeRow(from, length)) {
                return new PartitionHeader(key, deletion, LargeRowReader.read(from, length));
            }
            if (RowCodec.read(from.readBytes(length)) instanceof Row row) {
                return new PartitionHeader(key, deletion, row);
            }
            throw new MalformedException("expected a static row, but found a range tombstone marker");
        } catch (MalformedException cause) {
            throw from.corrupt("malformed partition at position " + start + ": " + cause.getMessage(), cause);
        }
    }

    private static Bytes copyRemaining(ByteBuffer from) {
        return Bytes.read(from, from.remaining());
    }

    private static Deletion readDeletion(DataCursor from) throws IOException, MalformedException {
        long markedForDeleteAt = from.readBytes(Long.BYTES).getLong();
        return new Deletion(markedForDeleteAt, from.readVarint());
    }
}
