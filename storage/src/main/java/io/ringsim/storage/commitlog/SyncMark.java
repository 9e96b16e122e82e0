package io.ringsim.storage.commitlog;

import io.ringsim.storage.disk.Disk;
import io.ringsim.storage.disk.NoSpaceLeftException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;

/**
 * The position up to which a generation of the commit log was fsynced, kept in the file {@value #NAME} beside the segments.
 * No marker follows the last fsync, and a shortened segment loses its markers, so only this file tells replay that the
 * newest entries were durable. Immutable.
 *
 * <pre>
 * long generation, long segment, int offset, byte isClosed, CRC32C of the preceding fields; big-endian
 * </pre>
 *
 * <p>The file is overwritten in place, which needs no space. If it is missing or torn, replay has only the markers.
 *
 * @param isClosed whether the store has stopped without an unfinished SSTable, and has not started since
 */
public record SyncMark(long generation, CommitLogPosition durable, boolean isClosed) {
    static final String NAME = "synced";

    private static final int CRC_OFFSET = 2 * Long.BYTES + Integer.BYTES + Byte.BYTES;
    private static final int BYTES = CRC_OFFSET + Integer.BYTES;

    /** Returns the mark of a log, or empty if it has no valid one. */
    public static Optional<SyncMark> read(Disk disk, String directory) throws IOException {
        var path = LogSegments.path(directory, NAME);
        if (!disk.exists(path)) {
            return Optional.empty();
        }
        var bytes = ByteBuffer.allocate(BYTES);
        try (var file = disk.openRead(path)) {
            if (file.size() < BYTES) {
                return Optional.empty();
            }
            file.readFully(bytes, 0);
        }
        if (bytes.getInt(CRC_OFFSET) != SegmentFormat.crc(bytes, 0, CRC_OFFSET)) {
            return Optional.empty();
        }
        bytes.rewind();
        return Optional.of(new SyncMark(
                bytes.getLong(), new CommitLogPosition(bytes.getLong(), bytes.getInt()), bytes.get() != 0));
    }

    /** Writes and fsyncs the mark. */
    void write(Disk disk, String directory) throws IOException {
        var bytes = ByteBuffer.allocate(BYTES)
                .putLong(generation)
                .putLong(durable.segment())
                .putInt(durable.offset())
                .put((byte) (isClosed ? 1 : 0));
        bytes.putInt(SegmentFormat.crc(bytes, 0, CRC_OFFSET));
        var path = LogSegments.path(directory, NAME);
        try (var file = disk.exists(path) ? disk.open(path) : disk.create(path)) {
            file.write(bytes.flip(), 0);
            file.force(/* metadata= */ false);
        }
    }

    /** Records that the store has started again. If a full disk prevents that, the next start keeps more files than it must. */
    public void reopen(Disk disk, String directory) throws IOException {
        try {
            new SyncMark(generation, durable, /* isClosed= */ false).write(disk, directory);
        } catch (NoSpaceLeftException _) {
            // A start must succeed on a full disk.
        }
    }

    /** Returns whether the byte at a position was fsynced. An earlier generation may have ended in a torn write. */
    boolean covers(CommitLogPosition position) {
        return position.segment() >= generation && durable.isAfter(position);
    }
}
