package io.ringsim.storage.codec;

import io.ringsim.data.Bytes;
import io.ringsim.data.Cell;
import io.ringsim.data.Deletion;
import io.ringsim.data.LazyRow;
import io.ringsim.data.Liveness;
import io.ringsim.data.Position;
import io.ringsim.data.RangeTombstoneMarker;
import io.ringsim.data.Row;
import io.ringsim.data.RowData;
import io.ringsim.data.Unfiltered;
import io.ringsim.network.wire.MalformedException;
import io.ringsim.network.wire.Varint;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * Serializes rows and range tombstone markers. A field in brackets is present only if a flag says so.
 *
 * <pre>
 * deletion    long markedForDeleteAt, varint localDeletionTime
 * row         byte flags, bytes clustering, [long timestamp, [varint ttl, varint expires]], [deletion],
 *             varint cells, cells
 *   flags     1 has liveness info, 2 the liveness info has a TTL, 4 has a row deletion
 * cell        byte flags, bytes column, [bytes path], long timestamp, [varint ttl], [varint localDeletionTime], [bytes value]
 *   flags     1 expires, 2 is a tombstone, 4 has a non-empty value, 8 is an element of a collection
 * marker      byte flags, byte side + 2, bytes clustering, [deletion before], [deletion after]
 *   flags     8 always set, 16 closes a range tombstone, 32 opens a range tombstone
 * bytes       varint length, bytes
 * </pre>
 */
public final class RowCodec {
    private static final int HAS_LIVENESS = 1;
    private static final int EXPIRES = 2;
    private static final int DELETED = 4;
    private static final int MARKER = 8;
    private static final int MARKER_CLOSES = 16;
    private static final int MARKER_OPENS = 32;

    private static final int CELL_EXPIRES = 1;
    private static final int CELL_TOMBSTONE = 2;
    private static final int CELL_VALUE = 4;
    private static final int CELL_ELEMENT = 8;

    /** Added to the side of a position, which may be negative, to store it in an unsigned byte. */
    private static final int SIDE_OFFSET = 2;

    /** The size above which a row is written cell by cell. */
    private static final int LARGE_ROW_BYTES = 64 << 10;

    /** The receiver of serialized rows. */
    public interface Output {
        /** Returns the buffer to write to, with at least the given number of bytes remaining. */
        ByteBuffer ensureRemaining(int bytes) throws IOException;
    }

    /**
     * The part of a row that precedes its cells.
     *
     * @param cells the number of cells that follow
     */
    public record Head(Bytes clustering, Liveness liveness, Deletion deletion, int cells) {
        public Row toRow(List<Cell> sortedCells) {
            return Row.of(clustering, liveness, deletion, sortedCells);
        }
    }

    private RowCodec() {}

    public static int size(Unfiltered unfiltered) {
        return unfiltered instanceof Row row ? size(row) : size((RangeTombstoneMarker) unfiltered);
    }

    private static int size(Row row) {
        int size = headSize(row, row.size());
        for (int i = 0; i < row.size(); i++) {
            size += size(row.cell(i));
        }
        return size;
    }

    private static int headSize(RowData row, int cellCount) {
        int size = Byte.BYTES + Varint.size(row.clustering()) + Varint.size(cellCount);
        var liveness = row.liveness();
        if (!liveness.isEmpty()) {
            size += Long.BYTES;
            if (liveness.isExpiring()) {
                size += Varint.size(liveness.ttl()) + Varint.size(liveness.localExpirationTime());
            }
        }
        if (!row.deletion().isLive()) {
            size += size(row.deletion());
        }
        return size;
    }

    private static int size(Cell cell) {
        int size = Byte.BYTES + Varint.size(cell.column()) + Long.BYTES;
        size += cell.isElement() ? Varint.size(cell.element()) : 0;
        size += cell.isExpiring() ? Varint.size(cell.ttl()) : 0;
        size += cell.localDeletionTime() == Cell.NEVER ? 0 : Varint.size(cell.localDeletionTime());
        return size + (cell.value().isEmpty() ? 0 : Varint.size(cell.value()));
    }

    private static int size(RangeTombstoneMarker marker) {
        return 2 // the flags and the side
                + Varint.size(marker.position().clustering())
                + (marker.closes() ? size(marker.before()) : 0)
                + (marker.opens() ? size(marker.after()) : 0);
    }

    public static int size(Deletion deletion) {
        return Long.BYTES + Varint.size(deletion.localDeletionTime());
    }

    public static void write(Unfiltered unfiltered, ByteBuffer to) {
        if (unfiltered instanceof Row row) {
            write(row, to);
        } else {
            write((RangeTombstoneMarker) unfiltered, to);
        }
    }

    /**
     * Writes the length of a row or marker, and then its content. A large row is written cell by cell, so the output
     * never has to buffer all of it. The calls to the output depend only on the content: they are the same for a
     * {@link Row} and for an equal {@link LazyRow}.
     */
    public static void writeItem(Unfiltered item, Output to) throws IOException {
        // The size of a lazy row is unknown until its cells have been read, so it is treated as large.
        int size = item instanceof LazyRow ? Integer.MAX_VALUE : size(item);
        if (size > LARGE_ROW_BYTES && item instanceof RowData row) {
            writeLarge(row, to);
            return;
        }
        var buffer = to.ensureRemaining(Varint.size(size) + size);
        Varint.put(buffer, size);
        write(item, buffer);
    }

    /** Iterates over the cells twice: first to compute their number and size, which precede them, then to write them. */
    private static void writeLarge(RowData row, Output to) throws IOException {
        int cellCount = 0;
        long size = 0;
        for (var cell : row.cells()) {
            cellCount++;
            size += size(cell);
        }
        int headSize = headSize(row, cellCount);
        size += headSize;
        boolean isSmall = size <= LARGE_ROW_BYTES; // deletions can make a lazy row small
        var buffer = to.ensureRemaining(Varint.size(size) + (isSmall ? (int) size : headSize));
        Varint.put(buffer, size);
        writeHead(row, cellCount, buffer);
        for (var cell : row.cells()) {
            write(cell, isSmall ? buffer : to.ensureRemaining(size(cell)));
        }
    }

    private static void write(Row row, ByteBuffer to) {
        writeHead(row, row.size(), to);
        for (int i = 0; i < row.size(); i++) {
            write(row.cell(i), to);
        }
    }

    private static void writeHead(RowData row, int cellCount, ByteBuffer to) {
        var liveness = row.liveness();
        to.put((byte) ((liveness.isEmpty() ? 0 : HAS_LIVENESS)
                | (liveness.isExpiring() ? EXPIRES : 0)
                | (row.deletion().isLive() ? 0 : DELETED)));
        Varint.put(to, row.clustering());
        if (!liveness.isEmpty()) {
            to.putLong(liveness.timestamp());
            if (liveness.isExpiring()) {
                Varint.put(to, liveness.ttl());
                Varint.put(to, liveness.localExpirationTime());
            }
        }
        if (!row.deletion().isLive()) {
            write(row.deletion(), to);
        }
        Varint.put(to, cellCount);
    }

    private static void write(Cell cell, ByteBuffer to) {
        to.put((byte) ((cell.isExpiring() ? CELL_EXPIRES : 0)
                | (cell.isTombstone() ? CELL_TOMBSTONE : 0)
                | (cell.value().isEmpty() ? 0 : CELL_VALUE)
                | (cell.isElement() ? CELL_ELEMENT : 0)));
        Varint.put(to, cell.column());
        if (cell.isElement()) {
            Varint.put(to, cell.element());
        }
        to.putLong(cell.timestamp());
        if (cell.isExpiring()) {
            Varint.put(to, cell.ttl());
        }
        if (cell.localDeletionTime() != Cell.NEVER) {
            Varint.put(to, cell.localDeletionTime());
        }
        if (!cell.value().isEmpty()) {
            Varint.put(to, cell.value());
        }
    }

    private static void write(RangeTombstoneMarker marker, ByteBuffer to) {
        to.put((byte) (MARKER | (marker.closes() ? MARKER_CLOSES : 0) | (marker.opens() ? MARKER_OPENS : 0)));
        write(marker.position(), to);
        if (marker.closes()) {
            write(marker.before(), to);
        }
        if (marker.opens()) {
            write(marker.after(), to);
        }
    }

    public static void write(Deletion deletion, ByteBuffer to) {
        to.putLong(deletion.markedForDeleteAt());
        Varint.put(to, deletion.localDeletionTime());
    }

    public static Unfiltered read(ByteBuffer from) throws MalformedException {
        int flags = Varint.getByte(from);
        return isRow(flags) ? readRow(flags, from) : readMarker(flags, from);
    }

    /** Reads only the position of the next row or marker, and leaves the buffer just after its clustering. */
    public static Position readPosition(ByteBuffer from) throws MalformedException {
        int flags = Varint.getByte(from);
        int side = isRow(flags) ? 0 : readSide(from); // A row lies at its clustering, on neither side of it.
        return position(Varint.getBytes(from), side);
    }

    private static Position position(Bytes clustering, int side) throws MalformedException {
        try {
            return new Position(clustering, side);
        } catch (IllegalArgumentException invalid) {
            throw new MalformedException("invalid clustering position: " + invalid.getMessage(), invalid);
        }
    }

    /** Writes a position as in a marker: {@code byte side + 2, bytes clustering}. */
    public static void write(Position position, ByteBuffer to) {
        to.put((byte) (position.side() + SIDE_OFFSET));
        Varint.put(to, position.clustering());
    }

    /** Reads a position that {@link #write(Position, ByteBuffer)} has written. */
    public static Position readSliceBound(ByteBuffer from) throws MalformedException {
        int side = readSide(from);
        return position(Varint.getBytes(from), side);
    }

    private static int readSide(ByteBuffer from) throws MalformedException {
        return Varint.getByte(from) - SIDE_OFFSET;
    }

    /** Returns true if the next item in the buffer is a row rather than a marker. Does not advance the buffer. */
    public static boolean isRow(ByteBuffer from) throws MalformedException {
        if (!from.hasRemaining()) {
            throw new MalformedException("unexpected end of data");
        }
        return isRow(from.get(from.position()));
    }

    /** Returns true if an item with this first byte is a row. */
    public static boolean isRow(int flags) {
        return (flags & MARKER) == 0;
    }

    /** Reads a row up to its first cell. */
    public static Head readHead(ByteBuffer from) throws MalformedException {
        return readHead(Varint.getByte(from), from);
    }

    private static Row readRow(int flags, ByteBuffer from) throws MalformedException {
        var head = readHead(flags, from);
        var cells = new ArrayList<Cell>(Math.min(head.cells(), from.remaining()));
        for (int i = 0; i < head.cells(); i++) {
            cells.add(readCell(from));
        }
        return head.toRow(cells);
    }

    private static Head readHead(int flags, ByteBuffer from) throws MalformedException {
        boolean hasUnknownFlags = flags > (HAS_LIVENESS | EXPIRES | DELETED);
        boolean expiresWithoutLiveness = (flags & (HAS_LIVENESS | EXPIRES)) == EXPIRES;
        if (hasUnknownFlags || expiresWithoutLiveness) {
            throw new MalformedException("a row has unknown flags " + flags);
        }
        var clustering = Varint.getBytes(from);
        var liveness = (flags & HAS_LIVENESS) == 0 ? Liveness.NONE : readLiveness((flags & EXPIRES) != 0, from);
        var deletion = (flags & DELETED) == 0 ? Deletion.LIVE : readDeletion(from);
        return new Head(clustering, liveness, deletion, Varint.getInt(from, Integer.MAX_VALUE));
    }

    private static Liveness readLiveness(boolean expires, ByteBuffer from) throws MalformedException {
        long timestamp = Varint.getLong(from);
        if (timestamp == Long.MIN_VALUE) {
            throw new MalformedException("a row has liveness info without a timestamp");
        }
        return expires
                ? new Liveness(timestamp, Varint.getInt(from, Cell.MAX_TTL), Varint.get(from))
                : Liveness.of(timestamp);
    }

    public static Cell readCell(ByteBuffer from) throws MalformedException {
        int flags = Varint.getByte(from);
        boolean expires = (flags & CELL_EXPIRES) != 0;
        boolean isTombstone = (flags & CELL_TOMBSTONE) != 0;
        boolean hasUnknownFlags = flags > (CELL_EXPIRES | CELL_TOMBSTONE | CELL_VALUE | CELL_ELEMENT);
        if (hasUnknownFlags || (expires && isTombstone)) {
            throw new MalformedException("a cell has unknown flags " + flags);
        }
        var column = Varint.getBytes(from);
        var path = (flags & CELL_ELEMENT) == 0 ? List.<Bytes>of() : List.of(Varint.getBytes(from));
        long timestamp = Varint.getLong(from);
        int ttl = expires ? Varint.getInt(from, Cell.MAX_TTL) : 0;
        boolean hasDeletionTime = expires || isTombstone;
        long localDeletionTime = hasDeletionTime ? Varint.get(from) : Cell.NEVER;
        var value = (flags & CELL_VALUE) == 0 ? Bytes.EMPTY : Varint.getBytes(from);
        boolean lacksTtl = expires && ttl == 0;
        boolean lacksDeletionTime = hasDeletionTime && localDeletionTime == Cell.NEVER;
        if (lacksTtl || lacksDeletionTime) {
            throw new MalformedException("an expiring or deleted cell has no TTL or no local deletion time");
        }
        return new Cell(column, path, timestamp, ttl, localDeletionTime, value);
    }

    private static RangeTombstoneMarker readMarker(int flags, ByteBuffer from) throws MalformedException {
        if ((flags & ~(MARKER | MARKER_CLOSES | MARKER_OPENS)) != 0) {
            throw new MalformedException("a marker has unknown flags " + flags);
        }
        int side = readSide(from);
        var clustering = Varint.getBytes(from);
        var before = (flags & MARKER_CLOSES) == 0 ? Deletion.LIVE : readDeletion(from);
        var after = (flags & MARKER_OPENS) == 0 ? Deletion.LIVE : readDeletion(from);
        try {
            return new RangeTombstoneMarker(new Position(clustering, side), before, after);
        } catch (IllegalArgumentException invalid) {
            throw new MalformedException("invalid range tombstone marker: " + invalid.getMessage(), invalid);
        }
    }

    public static Deletion readDeletion(ByteBuffer from) throws MalformedException {
        return new Deletion(Varint.getLong(from), Varint.get(from));
    }
}
