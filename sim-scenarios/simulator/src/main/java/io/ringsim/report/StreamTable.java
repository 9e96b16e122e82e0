package io.ringsim.report;

import static java.util.Objects.requireNonNullElse;

import io.ringsim.data.Amounts;
import io.ringsim.history.RunActivity;
import io.ringsim.history.RunResult;
import io.ringsim.history.RunResult.OperationRun;
import io.ringsim.history.RunResult.SessionRun;
import io.ringsim.report.Markup.Element;
import io.ringsim.ring.NodeId;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Queue;
import java.util.stream.Collectors;

/**
 * The stream sessions of a run, for the report and {@code streams.csv}. The file has the column names of Cassandra's
 * {@code system_views.streaming} where they apply, and milliseconds of virtual time.
 */
public final class StreamTable {
    private static final int ROWS_MAX = 100;

    /** A session, with the id of the one that it continues, or an empty string. */
    private record Row(String id, OperationRun operation, SessionRun session, String continues) {
        Duration duration() {
            return session.ended().minus(session.started());
        }
    }

    /** One attempt of the parallel sessions of a plan with a peer. */
    private record Attempt(String plan, NodeId node, NodeId peer, int number) {
        static Attempt of(SessionRun session, int number) {
            return new Attempt(session.plan(), session.node(), session.peer(), number);
        }
    }

    private StreamTable() {}

    static Element html(StoredRun stored) {
        var moments = new HashMap<String, Duration>();
        PlayedSessions.troubled(stored)
                .forEach(session -> moments.put(session.id(), PlayedSessions.momentOf(session, stored.recording())));
        var table = withoutUnusedColumns(table(stored.result(), moments));
        return HtmlTable.ofFirstRows(ROWS_MAX, table.rows().size(), "session", "streams.csv", table);
    }

    /** Returns the sessions with their outcomes, and with the names by which {@code ringsim trace} selects them. */
    public static DataTable<?> overview(RunResult run) {
        return withoutUnusedColumns(DataTable.of(rows(run))
                .text("Session", Row::id)
                .text("Operation", row -> row.operation.operation() + " " + row.operation.node())
                .text("Ends", row -> row.session.node() + " with " + row.session.peer())
                .duration("Started", row -> row.session.started())
                .count("Files", row -> row.session.filesReceived() + row.session.filesSent())
                .count("Retries", row -> row.session.retries())
                .text("Continues", Row::continues)
                .bytes("Reused", row -> row.session.bytesReused())
                .text("Outcome", row -> row.session.state()));
    }

    private static DataTable<Row> withoutUnusedColumns(DataTable<Row> table) {
        boolean hasResumed = table.rows().stream().anyMatch(row -> row.session.isResumed());
        return hasResumed ? table : table.withoutColumns("Continues", "Reused");
    }

    static String csv(RunResult run) {
        return Csv.of(table(run, Collections.emptyMap()));
    }

    /** Returns the id of each session's successor, by the id of the session. */
    static Map<String, String> successors(RunResult run) {
        return rows(run).stream()
                .filter(row -> !row.continues.isEmpty())
                .collect(Collectors.toMap(Row::continues, Row::id));
    }

    private static List<Row> rows(RunResult run) {
        var rows = new ArrayList<Row>();
        for (int i = 0; i < run.operations().size(); i++) {
            var operation = run.operations().get(i);
            var predecessors = new HashMap<Attempt, Queue<String>>();
            for (int j = 0; j < operation.sessions().size(); j++) {
                var session = operation.sessions().get(j);
                var id = RunActivity.sessionId(i, j);
                var continues = predecessors
                        .getOrDefault(Attempt.of(session, session.attempt() - 1), new ArrayDeque<>())
                        .poll();
                rows.add(new Row(id, operation, session, requireNonNullElse(continues, "")));
                if (!session.failure().isEmpty()) {
                    predecessors
                            .computeIfAbsent(Attempt.of(session, session.attempt()), _ -> new ArrayDeque<>())
                            .add(id);
                }
            }
        }
        return rows;
    }

    /** Returns the table, in which a session links to its moment, or else to its end. */
    private static DataTable<Row> table(RunResult run, Map<String, Duration> moments) {
        return DataTable.of(rows(run))
                .text("Session", Row::id)
                .csv("id")
                .html((row, id) -> Markup.element("th")
                        .with("scope", "row")
                        .add(link(id, moments.getOrDefault(id, row.session.ended()))))
                .csv("node", row -> row.session.node())
                .text("Operation", row -> row.operation.operation() + " " + row.operation.node())
                .csv("operation", row -> row.operation.operation())
                .text("Direction", row -> direction(row.session))
                .csv("peers", row -> row.session.peer())
                .csv("status", row -> status(row.session.state()))
                .text("State", row -> row.session.state())
                .csv("state")
                .html(StreamTable::stateCell)
                .duration("Started", row -> row.session.started())
                .csv("started_millis", row -> row.session.started().toMillis())
                .csv("ended_millis", row -> row.session.ended().toMillis())
                .duration("Duration", Row::duration)
                .csv("duration_millis", row -> row.duration().toMillis())
                .csv("failure_cause", row -> row.session.failure())
                .bytes("Streamed", row -> row.session.bytesReceived() + row.session.bytesSent())
                .csv("bytes_received", row -> row.session.bytesReceived())
                .csv("bytes_sent", row -> row.session.bytesSent())
                .count("Files", row -> row.session.filesReceived() + row.session.filesSent())
                .csv("files_received", row -> row.session.filesReceived())
                .csv("files_sent", row -> row.session.filesSent())
                .count("Retries", row -> row.session.retries())
                .csv("retries")
                .text("Continues", Row::continues)
                .csv("continues")
                .bytes("Reused", row -> row.session.bytesReused())
                .csv("bytes_reused")
                .csv("files_reused", row -> row.session.filesReused());
    }

    /** Returns a link that shows a session in the player, at a time. */
    static Element link(String id, Duration at) {
        return Markup.element("a")
                .with("href", "#at=" + Amounts.decimal(at.toMillis() / 1e3, 3) + "&session=" + id)
                .text(id);
    }

    private static Element stateCell(Row row, String state) {
        String failure = row.session.failure();
        return failure.isEmpty()
                ? Markup.element("td").text(state)
                : HtmlParts.verdictCell(/* isGood= */ false, state + ": " + failure);
    }

    /** Returns the direction of the transfer, such as {@code n2 → n7}. */
    private static String direction(SessionRun session) {
        if (session.bytesSent() > 0 && session.bytesReceived() > 0) {
            return session.node() + " \u2194 " + session.peer();
        }
        return session.bytesSent() > 0
                ? session.node() + " \u2192 " + session.peer()
                : session.peer() + " \u2192 " + session.node();
    }

    /** Maps a session state to the {@code status} value of {@code system_views.streaming}. */
    private static String status(String state) {
        String lower = state.toLowerCase(Locale.ROOT);
        if (lower.startsWith("complete")) {
            return "success";
        }
        if (lower.startsWith("fail")) {
            return "failure";
        }
        return lower.startsWith("init") ? "init" : "start";
    }
}
