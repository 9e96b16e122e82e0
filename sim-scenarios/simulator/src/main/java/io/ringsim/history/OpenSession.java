package io.ringsim.history;

import io.ringsim.data.TableId;
import io.ringsim.ring.NodeId;
import io.ringsim.spi.RangeStreamer.Direction;
import io.ringsim.streaming.StreamMessage.Chunk;
import io.ringsim.streaming.StreamMessage.Retry;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The active stream sessions of one plan with one peer, as seen by the reporting node. */
final class OpenSession {
    /** The tolerance of the progress curve, as a fraction of the session's total bytes. */
    private static final double CURVE_TOLERANCE = 1 / 400.0;

    /** A file in transit. */
    private record FileTransfer(NodeId from, TableId table, int session, int sequence) {}

    final RunEvent.SessionPrepared start;
    final Curve curve;
    /** The time at which the node last received a message from its peer. */
    Duration lastActivity;

    long sent;
    long received;

    /** The number of sessions that have started. */
    int begun = 1;

    /** The number of sessions that have ended. */
    int over;

    /**
     * The transfer offset of each file. For the file in {@code currentFile}, the offset is in {@code currentOffset}, because the next
     * chunk almost always belongs to it.
     */
    private final Map<FileTransfer, Long> offsets = new LinkedHashMap<>();

    /** The bytes that the node has reported for each file, by direction and name. */
    private final Map<String, Long> reportedBytes = new LinkedHashMap<>();

    private @Nullable FileTransfer currentFile;
    private long currentOffset;

    OpenSession(RunEvent.SessionPrepared start) {
        this.start = start;
        this.lastActivity = start.at();
        this.curve =
                new Curve(start.at().toMillis(), 0, (start.bytesToSend() + start.bytesToReceive()) * CURVE_TOLERANCE);
    }

    void add(RunEvent.FileProgressed file) {
        var previousBytes = reportedBytes.put(file.direction() + file.file(), file.bytes());
        addProgress(
                file.at(),
                file.direction() == Direction.SENT,
                file.bytes() - (previousBytes == null ? 0 : previousBytes));
    }

    void add(Duration now, NodeId from, Chunk chunk) {
        var file = new FileTransfer(from, chunk.table(), chunk.session().index(), chunk.sequence());
        advanceTo(now, file, chunk.offset() + chunk.length());
    }

    /** Rewinds the progress of a damaged file to the offset from which it is retried. */
    void rewind(Duration now, NodeId from, Retry retry) {
        advanceTo(
                now, new FileTransfer(from, retry.table(), retry.session().index(), retry.sequence()), retry.offset());
    }

    private void advanceTo(Duration now, FileTransfer file, long end) {
        if (!file.equals(currentFile)) {
            if (currentFile != null) {
                offsets.put(currentFile, currentOffset);
            }
            currentFile = file;
            currentOffset = offsets.getOrDefault(file, 0L);
        }
        long newBytes = end - currentOffset;
        currentOffset = end;
        addProgress(now, file.from().equals(start.node()), newBytes);
    }

    private void addProgress(Duration now, boolean isOutbound, long bytes) {
        sent += isOutbound ? bytes : 0;
        received += isOutbound ? 0 : bytes;
        curve.add(now.toMillis(), sent + received);
    }
}
