package io.ringsim.console;

import io.ringsim.console.Target.Trace;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Lays out a trace as cqlsh does ({@code cqlshlib.tracing.make_trace_rows}): the request, its events, and the total. */
final class TraceRows {
    static final List<String> COLUMNS = List.of("activity", "timestamp", "source", "source_elapsed", "client");

    private static final DateTimeFormatter TIMESTAMP = DateTimeFormatter.ofPattern(
                    "yyyy-MM-dd HH:mm:ss.SSSSSS", Locale.ROOT)
            .withZone(ZoneOffset.UTC);

    private TraceRows() {}

    static List<List<String>> of(Trace trace) {
        var rows = new ArrayList<List<String>>();
        rows.add(row(trace, trace.request(), trace.started(), trace.coordinator(), 0));
        for (var event : trace.events()) {
            var activity = event.activity() + " [" + event.thread() + "]";
            rows.add(row(trace, activity, event.timestamp(), event.source(), event.elapsed()));
        }
        var endTime = trace.started().plus(trace.duration(), ChronoUnit.MICROS);
        rows.add(row(trace, "Request complete", endTime, trace.coordinator(), trace.duration()));
        return rows;
    }

    private static List<String> row(Trace trace, String activity, Instant timestamp, String source, long elapsed) {
        // A statement of several lines would break the table.
        var oneLine = activity.replaceAll("\\s*\\R\\s*", " ");
        return List.of(oneLine, TIMESTAMP.format(timestamp), source, Long.toString(elapsed), trace.client());
    }
}
