package io.ringsim.storage.commitlog;

import java.nio.ByteBuffer;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;

/**
 * The file format of a commit log segment. Numbers are big-endian.
 *
 * <pre>
 * file        header, sections, [end marker]; any remaining bytes are zeros or left over from recycling
 * header      int magic, int version, long segment, long generation, crc of the preceding fields
 * section     marker, entries; written with one write call
 * marker      int next, long durable segment, int durable offset, crc of the preceding fields and the marker's offset
 *   next      the offset of the next section; the marker's own offset in an end marker
 *   durable   the position up to which this generation was fsynced when the marker was written
 * entry       int size, crc of the size, size bytes of a mutation, crc of the mutation
 *             or, if the write was abandoned after reserving its space: int -size, crc of -size, size + 4 bytes
 * crc         CRC32C xor the CRC32C of the segment number, so that stale data in a recycled file is never valid
 * </pre>
 *
 * <p>A generation consists of the segments written between opening the log and closing it or crashing. It is identified by
 * the number of its first segment.
 */
final class SegmentFormat {
    static final int VERSION = 1;
    static final int HEADER_BYTES = 28;
    static final int MARKER_BYTES = 20;
    static final int ENTRY_OVERHEAD = 12;

    /** The size of a segment with a single entry, excluding the mutation. */
    static final int SEGMENT_OVERHEAD = HEADER_BYTES + MARKER_BYTES + ENTRY_OVERHEAD + MARKER_BYTES;

    private static final int MAGIC = 0x5253_434C;
    private static final int MARKER_SEGMENT_OFFSET = 4;
    private static final int MARKER_POSITION_OFFSET = 12;
    private static final int MARKER_CRC_OFFSET = MARKER_BYTES - Integer.BYTES;
    private static final int HEADER_VERSION_OFFSET = 4;
    private static final int HEADER_SEGMENT_OFFSET = 8;
    private static final int HEADER_GENERATION_OFFSET = 16;
    private static final int HEADER_CRC_OFFSET = HEADER_BYTES - Integer.BYTES;
    private static final Pattern NAME = Pattern.compile("(CommitLog|Spare)-(\\d{1,18})\\.log");

    /** A section marker whose checksum has been verified. */
    record Marker(int next, CommitLogPosition durable) {}

    /** A segment header. Only the version is set if it differs from {@link #VERSION}. */
    record Header(int version, long segment, long generation) {}

    private SegmentFormat() {}

    static String fileName(long segment) {
        var digits = Long.toString(segment);
        return "CommitLog-" + "0".repeat(Math.max(0, 16 - digits.length())) + digits + ".log";
    }

    /** Returns the file name under which a freed segment waits for reuse. */
    static String spareName(long segment) {
        return String.format(Locale.ROOT, "Spare-%016d.log", segment);
    }

    /** Parses the segment number from a file name. Returns empty for spares and other files. */
    static Optional<Long> parseSegmentNumber(String name) {
        return parseNumber(name, "CommitLog");
    }

    static Optional<Long> parseSpareNumber(String name) {
        return parseNumber(name, "Spare");
    }

    private static Optional<Long> parseNumber(String name, String kind) {
        var matcher = NAME.matcher(name);
        return matcher.matches() && matcher.group(1).equals(kind)
                ? Optional.of(Long.parseLong(matcher.group(2)))
                : Optional.empty();
    }

    /** Returns the value that is XORed into all checksums of a segment, so that they differ between segments. */
    static int salt(long segment) {
        var crc = new CRC32C();
        crc.update(ByteBuffer.allocate(Long.BYTES).putLong(0, segment));
        return (int) crc.getValue();
    }

    static void putHeader(ByteBuffer to, long segment, long generation) {
        to.putInt(0, MAGIC);
        to.putInt(HEADER_VERSION_OFFSET, VERSION);
        to.putLong(HEADER_SEGMENT_OFFSET, segment);
        to.putLong(HEADER_GENERATION_OFFSET, generation);
        to.putInt(HEADER_CRC_OFFSET, crc(to, 0, HEADER_CRC_OFFSET) ^ salt(segment));
    }

    /** Returns the header at the start of the buffer, or empty if it is invalid. */
    static Optional<Header> readHeader(ByteBuffer from) {
        if (from.limit() < HEADER_BYTES || from.getInt(0) != MAGIC) {
            return Optional.empty();
        }
        int version = from.getInt(HEADER_VERSION_OFFSET);
        if (version != VERSION) {
            return Optional.of(new Header(version, /* segment= */ 0, /* generation= */ 0));
        }
        long segment = from.getLong(HEADER_SEGMENT_OFFSET);
        boolean isIntact = from.getInt(HEADER_CRC_OFFSET) == (crc(from, 0, HEADER_CRC_OFFSET) ^ salt(segment));
        return isIntact
                ? Optional.of(new Header(VERSION, segment, from.getLong(HEADER_GENERATION_OFFSET)))
                : Optional.empty();
    }

    /** Writes a marker at {@code index} in the buffer; {@code offset} is the marker's offset in the segment. */
    static void putMarker(ByteBuffer to, int index, int offset, Marker marker, int salt) {
        to.putInt(index, marker.next());
        to.putLong(index + MARKER_SEGMENT_OFFSET, marker.durable().segment());
        to.putInt(index + MARKER_POSITION_OFFSET, marker.durable().offset());
        to.putInt(index + MARKER_CRC_OFFSET, markerCrc(to, index, offset) ^ salt);
    }

    /** Returns the marker at the offset, or empty if it is invalid or its section ends after {@code maxSectionEnd}. */
    static Optional<Marker> readMarker(ByteBuffer from, int offset, int maxSectionEnd, int salt) {
        if (offset > from.limit() - MARKER_BYTES) {
            return Optional.empty();
        }
        int next = from.getInt(offset);
        boolean isEndMarker = next == offset;
        boolean isNextInBounds = next >= offset + MARKER_BYTES && next <= maxSectionEnd;
        if (!isEndMarker && !isNextInBounds) {
            return Optional.empty();
        }
        if (from.getInt(offset + MARKER_CRC_OFFSET) != (markerCrc(from, offset, offset) ^ salt)) {
            return Optional.empty();
        }
        var durable = new CommitLogPosition(
                from.getLong(offset + MARKER_SEGMENT_OFFSET), from.getInt(offset + MARKER_POSITION_OFFSET));
        return Optional.of(new Marker(next, durable));
    }

    private static int markerCrc(ByteBuffer buffer, int index, int offset) {
        var crc = new CRC32C();
        crc.update(buffer.duplicate().limit(index + MARKER_CRC_OFFSET).position(index));
        update(crc, offset);
        return (int) crc.getValue();
    }

    static int sizeCrc(int size) {
        var crc = new CRC32C();
        update(crc, size);
        return (int) crc.getValue();
    }

    private static void update(CRC32C crc, int value) {
        crc.update(value >>> 24);
        crc.update(value >>> 16);
        crc.update(value >>> 8);
        crc.update(value);
    }

    static int crc(ByteBuffer buffer, int index, int length) {
        var crc = new CRC32C();
        crc.update(buffer.duplicate().limit(index + length).position(index));
        return (int) crc.getValue();
    }
}
