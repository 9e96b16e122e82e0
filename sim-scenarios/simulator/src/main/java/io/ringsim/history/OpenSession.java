package io.ringsim.history;

import io.ringsim.data.TableId;
import io.ringsim.ring.NodeId;
import io.ringsim.spi.SessionRecord;
import io.ringsim.streaming.SessionId;
import io.ringsim.streaming.StreamMessage.Chunk;
import io.ringsim.streaming.StreamMessage.Retry;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The progress of the parallel stream sessions of one plan with one peer, as seen by the reporting node. The progress
 * comes either from the node's reports or from the chunks on the network; {@link SessionLog} decides which.
 */
final class OpenSession {
    /** The tolerance of the progress curve, as a fraction of the session's total bytes. */
    private static final double CURVE_TOLERANCE = 1 / 400.0;

    /** A file in transit. */
    private record FileTransfer(NodeId from, TableId table, SessionId session, int sequence) {}

    final RunEvent.SessionPrepared start;
    final Curve curve;
    /** The time at which the node last received a message from its peer, or made progress with a file. */
    Duration lastActivity;

    /** The record in the latest event of each session. */
    final Map<SessionRecord.Id, SessionRecord> records = new LinkedHashMap<>();

    /**
     * The offset that the transfer of each file has reached. The offset of {@link #currentFile} is kept in {@link
     * #currentOffset} instead, which saves a lookup for almost every chunk.
     */
    private final Map<FileTransfer, Long> offsets = new LinkedHashMap<>();

    private @Nullable FileTransfer currentFile;
    private long currentOffset;

    OpenSession(RunEvent.SessionPrepared start) {
        this.start = start;
        this.lastActivity = start.at();
        this.curve = new Curve(
                start.at().toMillis(),
                start.bytesReused(),
                (start.bytesToSend() + start.bytesToReceive()) * CURVE_TOLERANCE);
    }

    void addReportedProgress(Duration now) {
        curve.add(
                now.toMillis(),
                SessionRecord.withoutReplaced(records.values()).stream()
                        .mapToLong(SessionRecord::progressBytes)
                        .sum());
    }

    /** Adds the curve to the end of a session. Parallel sessions share one curve, so none of them gets it. */
    RunEvent.SessionEnded withCurve(RunEvent.SessionEnded end, SessionRecord record) {
        if (records.size() > 1) {
            return end.withCurveAndOperationId(List.of(), start.operationId());
        }
        curve.finish(end.at().toMillis(), record.progressBytes());
        return end.withCurveAndOperationId(curve.points(), start.operationId());
    }

    void add(Duration now, NodeId from, Chunk chunk) {
        var file = new FileTransfer(from, chunk.table(), chunk.session(), chunk.sequence());
        advanceTo(now, file, chunk.offset(), chunk.offset() + chunk.length());
    }

    /** Rewinds the progress of a damaged file to the offset from which it is retried. */
    void rewind(Duration now, NodeId from, Retry retry) {
        advanceTo(
                now,
                new FileTransfer(from, retry.table(), retry.session(), retry.sequence()),
                retry.offset(),
                retry.offset());
    }

    /** Moves a file to an offset. A file that is new to the session starts at {@code start}, after its reused bytes. */
    private void advanceTo(Duration now, FileTransfer file, long start, long end) {
        if (!file.equals(currentFile)) {
            if (currentFile != null) {
                offsets.put(currentFile, currentOffset);
            }
            currentFile = file;
            currentOffset = offsets.getOrDefault(file, start);
        }
        long newBytes = end - currentOffset;
        currentOffset = end;
        curve.add(now.toMillis(), curve.lastValue() + newBytes);
    }
}
