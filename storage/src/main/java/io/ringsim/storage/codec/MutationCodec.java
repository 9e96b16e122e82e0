package io.ringsim.storage.codec;

import io.ringsim.data.Bytes;
import io.ringsim.data.Deletion;
import io.ringsim.data.Key;
import io.ringsim.data.Mutation;
import io.ringsim.data.Partition;
import io.ringsim.data.RangeTombstone;
import io.ringsim.data.RangeTombstoneMarker;
import io.ringsim.data.Row;
import io.ringsim.data.Slice;
import io.ringsim.data.TableId;
import io.ringsim.network.wire.MalformedException;
import io.ringsim.network.wire.Varint;
import io.ringsim.ring.Partitioner;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;

/**
 * Serializes mutations. The token is not stored, because the partitioner recomputes it from the key.
 *
 * <pre>
 * mutation    bytes key, varint updates, updates, [varint creation time, since format 3 and unless it is undated]
 * update      bytes keyspace, bytes table, byte flags, [varint created, varint truncations, varint tag], [deletion],
 *             [row static], varint rows, rows,
 *             varint tombstones, range tombstones as pairs of markers
 *   flags     1 has a partition deletion, 2 has a static row, 4 the incarnation is not the initial one
 * </pre>
 */
public final class MutationCodec {
    private static final int DELETED = 1;
    private static final int STATIC = 2;
    private static final int INCARNATION = 4;

    private static final char MAX_ASCII = 0x7F;

    private MutationCodec() {}

    /** Returns the serialized size of the mutation, in bytes. */
    public static int size(Mutation mutation) {
        int size = Varint.size(mutation.key().bytes())
                + Varint.size(mutation.updates().size());
        for (var update : mutation.updates()) {
            size += textSize(update.table().keyspace())
                    + textSize(update.table().table());
            size += size(update.table().incarnation()) + size(update.partition());
        }
        return isDated(mutation) ? size + Varint.size(mutation.createdAtSeconds()) : size;
    }

    private static boolean isDated(Mutation mutation) {
        return mutation.createdAtSeconds() > Mutation.UNDATED;
    }

    private static int size(TableId.Incarnation incarnation) {
        return incarnation.equals(TableId.Incarnation.INITIAL)
                ? 0
                : Varint.size(incarnation.created())
                        + Varint.size(incarnation.truncations())
                        + Varint.size(incarnation.tag());
    }

    private static int size(Partition partition) {
        int size = Byte.BYTES; // the flags
        size += partition.deletion().isLive() ? 0 : RowCodec.size(partition.deletion());
        size += partition.staticRow().isEmpty() ? 0 : RowCodec.size(partition.staticRow());
        size += Varint.size(partition.rowCount());
        for (int i = 0; i < partition.rowCount(); i++) {
            size += RowCodec.size(partition.row(i));
        }
        size += Varint.size(partition.rangeTombstones().size());
        for (var range : partition.rangeTombstones()) {
            size += RowCodec.size(openMarker(range)) + RowCodec.size(closeMarker(range));
        }
        return size;
    }

    /** Serializes the mutation into the buffer, which must have {@link #size} bytes remaining. */
    public static void write(Mutation mutation, ByteBuffer to) {
        Varint.put(to, mutation.key().bytes());
        Varint.put(to, mutation.updates().size());
        for (var update : mutation.updates()) {
            writeText(update.table().keyspace(), to);
            writeText(update.table().table(), to);
            write(update.table(), update.partition(), to);
        }
        if (isDated(mutation)) {
            Varint.put(to, mutation.createdAtSeconds());
        }
    }

    private static void write(TableId table, Partition partition, ByteBuffer to) {
        boolean hasDeletion = !partition.deletion().isLive();
        boolean hasStatic = !partition.staticRow().isEmpty();
        to.put((byte) ((hasDeletion ? DELETED : 0) | (hasStatic ? STATIC : 0) | (table.isInitial() ? 0 : INCARNATION)));
        if (!table.isInitial()) {
            Varint.put(to, table.incarnation().created());
            Varint.put(to, table.incarnation().truncations());
            Varint.put(to, table.incarnation().tag());
        }
        if (hasDeletion) {
            RowCodec.write(partition.deletion(), to);
        }
        if (hasStatic) {
            RowCodec.write(partition.staticRow(), to);
        }
        Varint.put(to, partition.rowCount());
        for (int i = 0; i < partition.rowCount(); i++) {
            RowCodec.write(partition.row(i), to);
        }
        Varint.put(to, partition.rangeTombstones().size());
        for (var range : partition.rangeTombstones()) {
            RowCodec.write(openMarker(range), to);
            RowCodec.write(closeMarker(range), to);
        }
    }

    /** Reads a mutation that ends at the buffer's limit. */
    public static Mutation read(ByteBuffer from, Partitioner partitioner) throws MalformedException {
        try {
            var key = Key.of(partitioner, Varint.getBytes(from));
            int count = Varint.getInt(from, from.remaining());
            var updates = new ArrayList<Mutation.Update>(count);
            for (int i = 0; i < count; i++) {
                updates.add(readUpdate(key, from));
            }
            return new Mutation(key, updates, from.hasRemaining() ? Varint.get(from) : Mutation.UNDATED);
        } catch (IllegalArgumentException invalid) {
            throw new MalformedException("invalid mutation: " + invalid.getMessage(), invalid);
        }
    }

    private static Mutation.Update readUpdate(Key key, ByteBuffer from) throws MalformedException {
        var table = new TableId(readText(from), readText(from));
        int flags = Varint.getByte(from);
        if ((flags & ~(DELETED | STATIC | INCARNATION)) != 0) {
            throw new MalformedException("a partition update has unknown flags " + flags);
        }
        if ((flags & INCARNATION) != 0) {
            table = table.withIncarnation(new TableId.Incarnation(
                    Varint.getInt(from, Integer.MAX_VALUE),
                    Varint.getInt(from, Integer.MAX_VALUE),
                    Varint.getInt(from, Integer.MAX_VALUE)));
        }
        return new Mutation.Update(table, readPartition(key, flags, from));
    }

    private static Partition readPartition(Key key, int flags, ByteBuffer from) throws MalformedException {
        var deletion = (flags & DELETED) == 0 ? Deletion.LIVE : RowCodec.readDeletion(from);
        var staticRow = (flags & STATIC) == 0 ? Row.empty(Bytes.EMPTY) : readRow(from);
        int count = Varint.getInt(from, from.remaining());
        var rows = new ArrayList<Row>(count);
        for (int i = 0; i < count; i++) {
            rows.add(readRow(from));
        }
        int rangeCount = Varint.getInt(from, from.remaining());
        var ranges = new ArrayList<RangeTombstone>(rangeCount);
        for (int i = 0; i < rangeCount; i++) {
            var opening = readMarker(from);
            var closing = readMarker(from);
            ranges.add(new RangeTombstone(new Slice(opening.position(), closing.position()), opening.after()));
        }
        return Partition.of(key, deletion, staticRow, rows, ranges);
    }

    private static Row readRow(ByteBuffer from) throws MalformedException {
        if (RowCodec.read(from) instanceof Row row) {
            return row;
        }
        throw new MalformedException("expected a row, but found a range tombstone marker");
    }

    private static RangeTombstoneMarker readMarker(ByteBuffer from) throws MalformedException {
        if (RowCodec.read(from) instanceof RangeTombstoneMarker marker) {
            return marker;
        }
        throw new MalformedException("expected a range tombstone marker, but found a row");
    }

    private static RangeTombstoneMarker openMarker(RangeTombstone range) {
        return new RangeTombstoneMarker(range.slice().from(), Deletion.LIVE, range.deletion());
    }

    private static RangeTombstoneMarker closeMarker(RangeTombstone range) {
        return new RangeTombstoneMarker(range.slice().to(), range.deletion(), Deletion.LIVE);
    }

    /** Returns the size of a name in UTF-8, including its length prefix. An ASCII name is measured without encoding it. */
    private static int textSize(String text) {
        int length = text.length();
        for (int i = 0; i < length; i++) {
            if (text.charAt(i) > MAX_ASCII) {
                length = text.getBytes(StandardCharsets.UTF_8).length;
                break;
            }
        }
        return Varint.size(length) + length;
    }

    /** Writes a name as UTF-8. Nearly all names are ASCII, and are written without an intermediate copy. */
    private static void writeText(String text, ByteBuffer to) {
        boolean hasOneBytePerChar = textSize(text) == Varint.size(text.length()) + text.length();
        if (!hasOneBytePerChar) {
            Varint.put(to, Bytes.utf8(text));
            return;
        }
        Varint.put(to, text.length());
        for (int i = 0; i < text.length(); i++) {
            to.put((byte) text.charAt(i));
        }
    }

    private static String readText(ByteBuffer from) throws MalformedException {
        return Varint.getBytes(from).toUtf8();
    }
}
