package io.ringsim.storage.commitlog;

import io.ringsim.storage.commitlog.SegmentFormat.Header;
import io.ringsim.storage.commitlog.SegmentFormat.Marker;
import io.ringsim.storage.disk.Disk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;

/** The content of a segment file, loaded into memory for replay. */
record SegmentBytes(String path, long number, int salt, ByteBuffer bytes) {
    /** The result of {@link #entrySize} for a size field that is damaged, or that exceeds the section. */
    static final int INVALID_SIZE = 0;

    static SegmentBytes load(Disk disk, String directory, long number) throws IOException {
        var path = LogSegments.path(directory, SegmentFormat.fileName(number));
        try (var file = disk.openRead(path)) {
            if (file.size() > Integer.MAX_VALUE - Long.BYTES) {
                throw new IOException(path + ": " + file.size()
                        + " bytes is too large for a commit log segment; move the file out of the directory");
            }
            var bytes = ByteBuffer.allocate((int) file.size());
            file.readFully(bytes, 0);
            return new SegmentBytes(path, number, SegmentFormat.salt(number), bytes.flip());
        }
    }

    int length() {
        return bytes.limit();
    }

    boolean isZeroFrom(int offset) {
        for (int i = offset; i < bytes.limit(); i++) {
            if (bytes.get(i) != 0) {
                return false;
            }
        }
        return true;
    }

    Optional<Header> header() {
        return SegmentFormat.readHeader(bytes);
    }

    Optional<Marker> marker(int offset) {
        return SegmentFormat.readMarker(bytes, offset, Integer.MAX_VALUE, salt);
    }

    /** Returns the offset of the first valid marker at or after {@code from}, or the file length if there is none. */
    int nextMarker(int from) {
        for (int offset = from; offset <= length() - SegmentFormat.MARKER_BYTES; offset++) {
            if (SegmentFormat.readMarker(bytes, offset, length(), salt).isPresent()) {
                return offset;
            }
        }
        return length();
    }

    /** Returns true if a valid marker at or after {@code from} records that the log was fsynced beyond the position. */
    boolean recordsSyncAfter(CommitLogPosition position, int from) {
        int offset = nextMarker(from);
        while (offset < length()) {
            var marker = SegmentFormat.readMarker(bytes, offset, length(), salt).orElseThrow();
            if (marker.durable().isAfter(position)) {
                return true;
            }
            offset = nextMarker(Math.max(marker.next(), offset + 1));
        }
        return false;
    }

    /**
     * Returns the size field of the entry at the offset: negative for an abandoned entry, and {@link #INVALID_SIZE} if
     * the field is invalid.
     */
    int entrySize(int offset, int end) {
        if (end - offset <= SegmentFormat.ENTRY_OVERHEAD) {
            return INVALID_SIZE;
        }
        int size = bytes.getInt(offset);
        boolean isIntact = bytes.getInt(offset + Integer.BYTES) == (SegmentFormat.sizeCrc(size) ^ salt);
        boolean fitsInSection = Math.abs((long) size) <= end - offset - SegmentFormat.ENTRY_OVERHEAD;
        return isIntact && fitsInSection ? size : INVALID_SIZE;
    }

    /** Returns the serialized mutation of the entry at the offset, or empty if its checksum does not match. */
    Optional<ByteBuffer> entry(int offset, int size) {
        int from = offset + 2 * Integer.BYTES;
        boolean isIntact = bytes.getInt(from + size) == (SegmentFormat.crc(bytes, from, size) ^ salt);
        return isIntact ? Optional.of(bytes.duplicate().position(from).limit(from + size)) : Optional.empty();
    }
}
