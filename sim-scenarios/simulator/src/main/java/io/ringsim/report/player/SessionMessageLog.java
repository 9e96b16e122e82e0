package io.ringsim.report.player;

import io.ringsim.history.RunEvent;
import io.ringsim.report.player.Recording.SessionMessage;
import io.ringsim.report.player.Recording.SessionMessage.Fate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The messages of one stream session and the faults on them, condensed for display. Consecutive files are merged into one row, and so are
 * their acknowledgements. The longer the session, the more files are merged into each row.
 */
final class SessionMessageLog {
    private static final int ROWS_PER_DOUBLING = 10;
    private static final int MAX_DOUBLINGS = 20;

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
                hit.node(),
                hit.lost(),
                /* count= */ 1,
                hit.bytes(),
                file,
                /* isRetry= */ false,
                Fate.SENT));
        return events.size() - 1;
    }

    /** Returns the rows so far. Acknowledgements can be out of time order. */
    List<SessionMessage> rows() {
        var rows = new Rows();
        events.forEach(rows::add);
        rows.flushPendingRows();
        return rows.rows;
    }

    /** Merges files and acknowledgements into rows. */
    private static final class Rows {
        private final List<SessionMessage> rows = new ArrayList<>();
        private Optional<SessionMessage> pendingFiles = Optional.empty();
        private Optional<SessionMessage> pendingAcks = Optional.empty();

        void add(SessionMessage message) {
            switch (message.fate() == Fate.SENT ? message.message() : "") {
                case "File" -> addFile(message);
                case "Received" -> addAck(message);
                default -> {
                    flushPendingRows();
                    rows.add(message);
                }
            }
        }

        private void addFile(SessionMessage file) {
            int filesPerRow = 1 << Math.min(MAX_DOUBLINGS, rows.size() / ROWS_PER_DOUBLING);
            boolean startsNewRow = pendingFiles
                    .filter(row -> row.count() >= filesPerRow || !row.from().equals(file.from()))
                    .isPresent();
            if (startsNewRow) {
                flushPendingRows();
            }
            pendingFiles =
                    Optional.of(pendingFiles.map(row -> row.mergeWith(file)).orElse(file));
        }

        private void addAck(SessionMessage ack) {
            pendingAcks = Optional.of(pendingAcks.map(row -> row.mergeWith(ack)).orElse(ack));
        }

        private void flushPendingRows() {
            pendingFiles.ifPresent(rows::add);
            pendingAcks.ifPresent(rows::add);
            pendingFiles = Optional.empty();
            pendingAcks = Optional.empty();
        }
    }
}
