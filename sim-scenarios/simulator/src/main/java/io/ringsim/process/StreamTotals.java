package io.ringsim.process;

import io.ringsim.data.Amounts;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.movement.Transfer;
import io.ringsim.spi.RangeStreamer.Direction;
import io.ringsim.spi.RangeStreamer.Event;
import io.ringsim.spi.RangeStreamer.SessionEnded;
import io.ringsim.spi.RangeStreamer.SessionEvent;
import io.ringsim.spi.SessionRecord;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/** The progress of an operation's stream sessions, from the records in their latest events. Not thread-safe. */
public final class StreamTotals {
    /** In a removal several nodes stream, each with its own plan. */
    private final Map<SessionRecord.Id, SessionRecord> sessions = new LinkedHashMap<>();

    private final List<Transfer> transfers = new ArrayList<>();
    private @Nullable Duration startedAt;

    StreamTotals() {}

    void add(Duration now, Event event) {
        if (startedAt == null) {
            startedAt = now;
        }
        if (event instanceof SessionEvent ofSession) {
            sessions.put(ofSession.session().id(), ofSession.session());
        }
        if (event instanceof SessionEnded ended) {
            transfers.addAll(ended.result().done());
        }
    }

    /** {@return the records of the latest events, in the order of the first} See {@link StreamLedger#current}. */
    public List<SessionRecord> sessions() {
        return List.copyOf(sessions.values());
    }

    /** {@return the transfers that the ended sessions have completed, as an unmodifiable list} */
    public List<Transfer> transfers() {
        return List.copyOf(transfers);
    }

    /** {@return the bytes that the prepared sessions are to send to a peer} */
    public long totalBytesTo(NodeId peer) {
        return sum(session -> session.id().peer().equals(peer) ? session.sent().totalBytes() : 0);
    }

    /** {@return whether any session has failed, and no successor has taken over} */
    public boolean hasFailedSession() {
        return SessionRecord.withoutReplaced(sessions.values()).stream()
                .anyMatch(session -> session.failure().isPresent());
    }

    /** {@return whether at least this share of the {@link #totalBytes} has been transferred} */
    public boolean hasReached(int percent) {
        return totalBytes() > 0 && 100.0 * bytes() >= (double) percent * totalBytes();
    }

    /** Returns the bytes that are missing from a fraction of the total in one direction. */
    double bytesUntil(Direction direction, double fraction) {
        return fraction * sum(session -> session.side(direction).totalBytes()) - bytes(direction);
    }

    /** Describes the peer and the progress of each open session. */
    List<String> describeOpenSessions() {
        return sessions.values().stream()
                .filter(session -> !session.hasEnded())
                .sorted(Comparator.comparing(session -> session.id().peer()))
                .map(session -> session.id().peer() + " (" + Amounts.bytes(session.progressBytes()) + " of "
                        + Amounts.bytes(session.totalBytes()) + ")")
                .toList();
    }

    /** {@return the virtual time of the first stream event, or empty if streaming has not started} */
    public Optional<Duration> startedAt() {
        return Optional.ofNullable(startedAt);
    }

    /** {@return the part of {@link #totalBytes} that is done} A file that was sent again counts once. */
    public long bytes() {
        return sum(SessionRecord::progressBytes);
    }

    /** {@return the part of {@link #bytes()} in one direction} */
    public long bytes(Direction direction) {
        return sum(session -> session.progressBytes(direction));
    }

    /** {@return the total bytes of all prepared sessions} The value grows as more sessions are prepared. */
    public long totalBytes() {
        return sum(SessionRecord::totalBytes);
    }

    private long sum(ToLongFunction<SessionRecord> amount) {
        return SessionRecord.withoutReplaced(sessions.values()).stream()
                .mapToLong(amount)
                .sum();
    }
}
