package io.ringsim.report.player;

import io.ringsim.report.player.Recording.SessionMessage;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The messages of one stream session, condensed for display. Consecutive files are merged into one row, and so are
 * their acknowledgements. The longer the session, the more files are merged into each row.
 */
final class SessionMessageLog {
    private static final int FILES_AT_FIRST = 4;
    private static final int ROWS_BEFORE_MORE = 10;

    private final List<SessionMessage> rows = new ArrayList<>();
    private Optional<SessionMessage> files = Optional.empty();
    private Optional<SessionMessage> acks = Optional.empty();

    void add(SessionMessage message) {
        switch (message.message()) {
            case "File" -> {
                int limit = FILES_AT_FIRST << Math.min(20, rows.size() / ROWS_BEFORE_MORE);
                if (files.filter(open -> open.count() >= limit || !open.from().equals(message.from()))
                        .isPresent()) {
                    close();
                }
                files = Optional.of(files.map(open -> open.and(message)).orElse(message));
            }
            case "Received" ->
                acks = Optional.of(new SessionMessage(
                        message.at(),
                        message.from(),
                        message.message(),
                        acks.map(SessionMessage::count).orElse(0) + 1,
                        0,
                        ""));
            default -> {
                close();
                rows.add(message);
            }
        }
    }

    private void close() {
        files.ifPresent(rows::add);
        acks.ifPresent(rows::add);
        files = Optional.empty();
        acks = Optional.empty();
    }

    /** Returns the rows so far, in time order. */
    List<SessionMessage> rows() {
        var allRows = new ArrayList<>(rows);
        files.ifPresent(allRows::add);
        acks.ifPresent(allRows::add);
        return allRows;
    }
}
