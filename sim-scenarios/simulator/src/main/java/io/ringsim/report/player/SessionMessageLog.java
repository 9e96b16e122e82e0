package io.ringsim.report.player;

import io.ringsim.history.RunEvent;
import io.ringsim.report.player.Recording.SessionMessage;
import io.ringsim.report.player.Recording.SessionMessage.Fate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;

/**
 * The messages of one stream session and the faults on them, condensed for display. Consecutive files are merged into one row, and so are
 * their acknowledgements. The longer the session, the more files are merged into each row.
 */
final class SessionMessageLog {
    private static final int ROWS_PER_DOUBLING = 10;
    private static final int MAX_DOUBLINGS = 20;
    private static final List<String> MERGED_MESSAGES = List.of("File", "Received");

    /** Each message and note, in the order of their events. The run's log bounds their number. */
    private final List<SessionMessage> events = new ArrayList<>();

    void add(SessionMessage message) {
        events.add(message);
    }

    /** Adds a note on a fault. If the fault has dropped the message, first marks that message as lost. */
    void add(RunEvent.FaultHit hit) {
        long at = hit.at().toMillis();
        if (hit.isLoss()) {
            int index = indexOfSent(hit);
            events.set(index, events.get(index).lostAt(at));
        }
        events.add(new SessionMessage(
                at,
                /* lastAt= */ at,
                hit.node(),
                /* message= */ "",
                /* count= */ 1,
                /* bytes= */ 0,
                hit.text(),
                /* isRetry= */ false,
                Fate.HIT));
    }

    /** Returns the index of a lost message. Adds a chunk or keep-alive, which has no row yet. Acknowledgements are all alike. */
    private int indexOfSent(RunEvent.FaultHit hit) {
        var file = hit.table().isEmpty() ? "" : hit.table() + " file " + hit.sequence();
        for (int i = events.size() - 1; i >= 0; i--) {
            var sent = events.get(i);
            boolean isOfFile = file.isEmpty() || sent.text().isEmpty() || (sent.text() + ",").startsWith(file + ",");
            if (sent.fate() == Fate.SENT
                    && sent.from().equals(hit.node())
                    && sent.message().equals(hit.lost())
                    && isOfFile) {
                return i;
            }
        }
        events.add(new SessionMessage(
                /* at= */ 0,
                /* lastAt= */ 0,
                hit.node(),
                hit.lost(),
                /* count= */ 1,
                hit.bytes(),
                file,
                /* isRetry= */ false,
                Fate.SENT));
        return events.size() - 1;
    }

    /** Returns the rows so far, in the order of their first messages. */
    List<SessionMessage> rows() {
        var rows = new ArrayList<SessionMessage>();
        // For each sender and kind of message, the index of the row that can take the next one.
        var openRows = new HashMap<String, Integer>();
        for (var event : events) {
            var kind = event.from() + " " + event.message();
            int messagesPerRow = 1 << Math.min(MAX_DOUBLINGS, rows.size() / ROWS_PER_DOUBLING);
            var open = openRows.get(kind);
            if (event.fate() != Fate.SENT || !MERGED_MESSAGES.contains(event.message())) {
                openRows.clear();
                rows.add(event);
            } else if (open != null && rows.get(open).count() < messagesPerRow) {
                rows.set(open, rows.get(open).mergeWith(event));
            } else {
                openRows.put(kind, rows.size());
                rows.add(event);
            }
        }
        return rows;
    }
}
