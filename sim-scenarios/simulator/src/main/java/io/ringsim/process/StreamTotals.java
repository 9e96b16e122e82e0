package io.ringsim.process;

import io.ringsim.data.Amounts;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.movement.Transfer;
import io.ringsim.spi.RangeStreamer;
import io.ringsim.spi.RangeStreamer.Event;
import io.ringsim.spi.RangeStreamer.Prepared;
import io.ringsim.spi.RangeStreamer.Progress;
import io.ringsim.spi.RangeStreamer.SessionEnded;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The progress of an operation's stream sessions. It is updated as the simulation runs. Not thread-safe. */
public final class StreamTotals {
    /** The sessions by plan and peer. In a removal several nodes stream, each with its own plan. */
    private final SortedMap<String, Sessions> sessions = new TreeMap<>();

    private final List<Transfer> transfers = new ArrayList<>();
    private boolean hasFailedSession;
    private @Nullable Duration startedAt;

    StreamTotals() {}

    /** The sessions of one plan with one peer. Progress events do not identify the individual session. */
    private static final class Sessions {
        private final SortedMap<String, Long> bytesByFile = new TreeMap<>();
        private long plannedBytes;
        private long bytesToSend;

        /** The bytes that progress events have reported, in both directions. */
        private long fileBytes;

        /** The bytes that the results of ended sessions have reported, in both directions. */
        private long endedSessionBytes;

        private long receivedFileBytes;
        private long receivedEndedSessionBytes;
        private int openCount;
        private final String peer;

        Sessions(String peer) {
            this.peer = peer;
        }

        void addProgress(Progress file) {
            var previousBytes = bytesByFile.put(file.direction() + file.file(), file.bytes());
            long addedBytes = file.bytes() - (previousBytes == null ? 0 : previousBytes);
            fileBytes += addedBytes;
            receivedFileBytes += file.direction() == RangeStreamer.Direction.RECEIVED ? addedBytes : 0;
        }

        /** Returns the received part of {@link #bytes}, from the same source: file progress or the ended sessions. */
        long received() {
            return openCount > 0 && fileBytes > endedSessionBytes ? receivedFileBytes : receivedEndedSessionBytes;
        }

        /**
         * Returns the bytes transferred. File progress may be reported late or never, so the totals of ended sessions
         * are a lower bound.
         */
        long bytes() {
            return openCount > 0 ? Math.max(fileBytes, endedSessionBytes) : endedSessionBytes;
        }
    }

    void add(Duration now, Event event) {
        if (startedAt == null) {
            startedAt = now;
        }
        if (event instanceof Prepared prepared) {
            var session = sessionsWith(event, prepared.peer().value());
            session.plannedBytes += prepared.bytesToReceive() + prepared.bytesToSend();
            session.bytesToSend += prepared.bytesToSend();
            session.openCount++;
        } else if (event instanceof Progress progress) {
            sessionsWith(event, progress.peer().value()).addProgress(progress);
        } else if (event instanceof SessionEnded ended) {
            var session = sessionsWith(event, ended.result().peer().value());
            session.endedSessionBytes +=
                    ended.result().bytesSent() + ended.result().bytesReceived();
            session.receivedEndedSessionBytes += ended.result().bytesReceived();
            session.openCount--;
            hasFailedSession |= !ended.result().completed();
            transfers.addAll(ended.result().done());
        }
    }

    private Sessions sessionsWith(Event event, String peer) {
        return sessions.computeIfAbsent(event.plan() + " " + peer, any -> new Sessions(peer));
    }

    /** {@return the transfers that the ended sessions have completed, as an unmodifiable list} */
    public List<Transfer> transfers() {
        return List.copyOf(transfers);
    }

    /** {@return the bytes that the prepared sessions are to send to a peer} */
    public long totalBytesTo(NodeId peer) {
        return sessions.values().stream()
                .filter(session -> session.peer.equals(peer.value()))
                .mapToLong(session -> session.bytesToSend)
                .sum();
    }

    /** {@return whether any session has failed} */
    public boolean hasFailedSession() {
        return hasFailedSession;
    }

    /** {@return the part of {@link #bytes} that the operation has received} */
    public long bytesReceived() {
        return sessions.values().stream().mapToLong(Sessions::received).sum();
    }

    /** {@return whether at least this share of the {@link #totalBytes} has been transferred} */
    public boolean hasReached(int percent) {
        return startedAt != null && totalBytes() > 0 && 100.0 * bytes() >= (double) percent * totalBytes();
    }

    /** Describes the peer and the progress of each open session. */
    List<String> describeOpenSessions() {
        return sessions.values().stream()
                .filter(session -> session.openCount > 0)
                .map(session -> session.peer + " (" + Amounts.bytes(session.bytes()) + " of "
                        + Amounts.bytes(session.plannedBytes) + ")")
                .toList();
    }

    /** {@return the virtual time of the first stream event, or empty if streaming has not started} */
    public Optional<Duration> startedAt() {
        return Optional.ofNullable(startedAt);
    }

    /** {@return the bytes transferred so far} */
    public long bytes() {
        return sessions.values().stream().mapToLong(Sessions::bytes).sum();
    }

    /** {@return the total bytes of all prepared sessions} The value grows as more sessions are prepared. */
    public long totalBytes() {
        return sessions.values().stream()
                .mapToLong(session -> session.plannedBytes)
                .sum();
    }
}
