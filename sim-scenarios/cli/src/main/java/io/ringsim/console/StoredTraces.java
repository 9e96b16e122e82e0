package io.ringsim.console;

import static java.util.Objects.requireNonNull;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.cql.ExecutionInfo;
import com.datastax.oss.driver.api.core.cql.ResultSet;
import com.datastax.oss.driver.api.core.cql.Row;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import io.ringsim.client.RequestTrace;
import io.ringsim.console.Target.Trace;
import io.ringsim.cql.type.ValueText;
import io.ringsim.runtime.RealWorld;
import io.ringsim.spi.Tracing;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Reads a trace from {@code system_traces}. The driver's own trace object lacks the client and the microseconds. */
final class StoredTraces {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

    /** Limits the wait for the events of replicas that respond after the client got its reply. */
    private static final int MAX_POLLS = 10;

    /** A time UUID counts in ticks of 100 ns. */
    private static final long TICKS_PER_MICRO = 10;

    private StoredTraces() {}

    /** Returns the trace of a request, or empty if it was not traced. Blocks for up to half a second for slow replicas. */
    static Optional<Trace> read(CqlSession session, ExecutionInfo info) {
        if (info.getTracingId() == null) {
            return Optional.empty();
        }
        var summary = info.getQueryTrace();
        var coordinator = formatAddress(summary.getCoordinatorAddress());
        var events = awaitEvents(session, info, coordinator);
        var client = Optional.ofNullable(select(session, info, "sessions").one())
                .map(row -> row.getInetAddress("client"))
                .map(InetAddress::getHostAddress);
        return Optional.of(new Trace(
                summary.getTracingId().toString(),
                String.valueOf(summary.getRequestType()),
                client.orElse(""),
                coordinator,
                Instant.ofEpochMilli(summary.getStartedAt()),
                summary.getDurationMicros(),
                events));
    }

    private static List<Trace.Event> awaitEvents(CqlSession session, ExecutionInfo info, String coordinator) {
        var events = readEvents(session, info);
        for (int i = 0; i < MAX_POLLS && hasOutstandingResponses(events, coordinator); i++) {
            if (!pause()) {
                break;
            }
            events = readEvents(session, info);
        }
        return events;
    }

    /**
     * Returns whether the coordinator has traced more requests to replicas than responses from them. The two kinds of
     * event are distinguished by the name of the thread that recorded them.
     */
    private static boolean hasOutstandingResponses(List<Trace.Event> events, String coordinator) {
        var threads = events.stream()
                .filter(event -> event.source().equals(coordinator))
                .map(Trace.Event::thread)
                .toList();
        long requestCount = threads.stream()
                .filter(name -> name.startsWith(RequestTrace.OUTGOING))
                .count();
        int responseCount = Collections.frequency(threads, Tracing.Stage.REQUEST_RESPONSE.thread());
        return requestCount > responseCount;
    }

    /** Waits for the next poll. Returns false if the thread was interrupted. */
    @RealWorld("the shell waits for a real ring")
    private static boolean pause() {
        try {
            Thread.sleep(POLL_INTERVAL.toMillis());
            return true;
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private static ResultSet select(CqlSession session, ExecutionInfo info, String table) {
        var query = "SELECT * FROM system_traces." + table + " WHERE session_id = " + info.getTracingId();
        return session.execute(SimpleStatement.newInstance(query).setNode(info.getCoordinator()));
    }

    private static List<Trace.Event> readEvents(CqlSession session, ExecutionInfo info) {
        return select(session, info, "events").all().stream()
                .map(StoredTraces::toEvent)
                .toList();
    }

    private static Trace.Event toEvent(Row row) {
        long ticks = requireNonNull(row.getUuid("event_id")).timestamp() - ValueText.UUID_EPOCH_OFFSET;
        var source = row.getInetAddress("source");
        int port = row.getColumnDefinitions().contains("source_port") ? row.getInt("source_port") : 0;
        return new Trace.Event(
                String.valueOf(row.getString("activity")),
                String.valueOf(row.getString("thread")),
                Instant.EPOCH.plus(ticks / TICKS_PER_MICRO, ChronoUnit.MICROS),
                source == null ? "" : formatAddress(new InetSocketAddress(source, port)),
                row.getInt("source_elapsed"));
    }

    /** Formats an address with its port, because several nodes may share one IP address. */
    private static String formatAddress(@Nullable InetSocketAddress source) {
        if (source == null) {
            return "";
        }
        return source.getAddress().getHostAddress() + (source.getPort() == 0 ? "" : ":" + source.getPort());
    }
}
