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
    /** The number of sessions that have started; {@code over} counts those that have ended. */
    int begun = 1;

    int over;

    /**
     * The transfer offset of each file. For the file in {@code last}, the offset is in {@code reached}, because the next
     * chunk almost always belongs to it.
     */
    private final Map<FileTransfer, Long> files = new LinkedHashMap<>();

    /** The bytes that the node has reported for each file, by direction and name. */
    private final Map<String, Long> reported = new LinkedHashMap<>();

    private @Nullable FileTransfer last;
    private long reached;

    OpenSession(RunEvent.SessionPrepared start) {
        this.start = start;
        this.lastActivity = start.at();
        this.curve =
                new Curve(start.at().toMillis(), 0, (start.bytesToSend() + start.bytesToReceive()) * CURVE_TOLERANCE);
    }

    void add(RunEvent.FileProgressed file) {
        var before = reported.put(file.direction() + file.file(), file.bytes());
        count(file.at(), file.direction() == Direction.SENT, file.bytes() - (before == null ? 0 : before));
    }

    void add(Duration now, NodeId from, Chunk chunk) {
        var file = new FileTransfer(from, chunk.table(), chunk.session().index(), chunk.sequence());
        reach(now, file, chunk.offset() + chunk.length());
    }

    /** Rewinds the progress of a damaged file to the offset from which it is retried. */
    void rewind(Duration now, NodeId from, Retry retry) {
        reach(now, new FileTransfer(from, retry.table(), retry.session().index(), retry.sequence()), retry.offset());
    }

    private void reach(Duration now, FileTransfer file, long end) {
        if (!file.equals(last)) {
            if (last != null) {
                files.put(last, reached);
            }
            last = file;
            reached = files.getOrDefault(file, 0L);
        }
        long newBytes = end - reached;
        reached = end;
        count(now, file.from().equals(start.node()), newBytes);
    }

    private void count(Duration now, boolean isOut, long bytes) {
        sent += isOut ? bytes : 0;
        received += isOut ? 0 : bytes;
        curve.add(now.toMillis(), sent + received);
    }
}
