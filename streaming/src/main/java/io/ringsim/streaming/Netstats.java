package io.ringsim.streaming;

import io.ringsim.spi.RangeStreamer.Direction;
import io.ringsim.spi.SessionRecord;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;

/**
 * One direction of a session, as {@code nodetool netstats} shows it. The totals are known before the transfer starts.
 * Progress reaches 100% only when the session has completed, because only then is all data visible.
 */
public record Netstats(SessionRecord session, Direction direction) {
    private static final double MAX_INCOMPLETE_PERCENT = 99.99;

    /** Returns the directions that have files, by plan and then by peer, with the received files before the sent ones. */
    public static List<Netstats> of(Collection<SessionRecord> sessions) {
        return SessionRecord.withoutReplaced(sessions).stream()
                .flatMap(session -> List.of(Direction.RECEIVED, Direction.SENT).stream()
                        .map(direction -> new Netstats(session, direction)))
                .filter(transfer -> transfer.side().totalFiles() > 0)
                .sorted(Comparator.comparing(
                                (Netstats transfer) -> transfer.id().node())
                        .thenComparing(transfer -> transfer.id().plan())
                        .thenComparing(transfer -> transfer.id().peer()))
                .toList();
    }

    public SessionRecord.Id id() {
        return session.id();
    }

    public SessionRecord.Side side() {
        return session.side(direction);
    }

    /** Formats the result of {@link #of}, with a heading for each plan and peer. */
    public static List<String> lines(List<Netstats> transfers) {
        var lines = new ArrayList<String>();
        SessionRecord.Id previous = null;
        for (var transfer : transfers) {
            var id = transfer.id();
            if (previous == null
                    || !previous.plan().equals(id.plan())
                    || !previous.node().equals(id.node())) {
                lines.add("Streaming " + id.plan());
                lines.add("    /" + id.peer());
            } else if (!previous.peer().equals(id.peer())) {
                lines.add("    /" + id.peer());
            }
            transfer.addLines(lines);
            previous = id;
        }
        return lines;
    }

    private void addLines(List<String> lines) {
        boolean isIncoming = direction == Direction.RECEIVED;
        var side = side();
        lines.add(String.format(
                Locale.ROOT,
                "        %s %d files, %d bytes total. Already %s %d files (%.2f%%), %d bytes total (%.2f%%)",
                isIncoming ? "Receiving" : "Sending",
                side.totalFiles(),
                side.totalBytes(),
                isIncoming ? "received" : "sent",
                side.durableFiles(),
                percent(side.durableFiles(), side.totalFiles()),
                side.progressBytes(),
                percent(side.progressBytes(), side.totalBytes())));
        if (side.reusedBytes() > 0) {
            lines.add(String.format(
                    Locale.ROOT,
                    "        Reused %d files, %d bytes total from earlier sessions",
                    side.reusedFiles(),
                    side.reusedBytes()));
        }
        for (var file : side.files()) {
            lines.add(String.format(
                    Locale.ROOT,
                    "            %s %d/%d bytes (%d%%) %s idx:%d/%s",
                    file.name(direction),
                    file.position(),
                    file.bytes(),
                    100 * file.position() / Math.max(1, file.bytes()),
                    isIncoming ? "received from" : "sent to",
                    id().index(),
                    id().peer()));
        }
    }

    private double percent(long transferred, long total) {
        if (session.state() == SessionRecord.State.COMPLETE) {
            return 100;
        }
        return total == 0 ? 0 : Math.min(MAX_INCOMPLETE_PERCENT, 100.0 * transferred / total);
    }
}
