package io.ringsim.history;

import io.ringsim.data.TableId;
import io.ringsim.history.RunListener.Stream;
import io.ringsim.network.Channel;
import io.ringsim.network.WireMessage;
import io.ringsim.network.simulated.NetworkObserver;
import io.ringsim.node.Node;
import io.ringsim.ring.KeyspaceRanges;
import io.ringsim.ring.NodeId;
import io.ringsim.spi.RangeStreamer.Direction;
import io.ringsim.spi.SessionRecord;
import io.ringsim.streaming.SessionId;
import io.ringsim.streaming.StreamMessage;
import io.ringsim.streaming.StreamMessage.Chunk;
import io.ringsim.streaming.StreamMessage.File;
import io.ringsim.streaming.StreamMessage.Prepare;
import io.ringsim.streaming.StreamMessage.PrepareSyn;
import io.ringsim.streaming.StreamMessage.PrepareSynAck;
import io.ringsim.streaming.StreamMessage.Retry;
import io.ringsim.streaming.StreamMessage.SessionFailed;
import io.ringsim.streaming.StreamMessage.StreamFinished;
import io.ringsim.streaming.StreamMessage.StreamInit;
import io.ringsim.streaming.StreamMessage.StreamInitiate;
import io.ringsim.streaming.StreamMessage.StreamRequest;
import io.ringsim.streaming.StreamMessage.Summary;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * Tracks the open stream sessions, and adds each session's progress curve to its {@link RunEvent.SessionEnded} event.
 * Not thread-safe.
 *
 * <p>The events of the nodes are enough to build the curves. If it is also registered as a network observer, this class
 * logs the messages of the sessions, records their silences, and measures progress by chunks, which is more precise
 * than the nodes' reports.
 */
public final class SessionLog implements NetworkObserver {
    /** An interval during which a node received nothing from its peer in a session. */
    public record Silence(NodeId node, NodeId peer, Duration from, Duration until) {
        public Duration duration() {
            return until.minus(from);
        }
    }

    private record FileId(SessionId session, NodeId sender, NodeId receiver, TableId table, int sequence) {}

    /**
     * The maximum number of uneventful files, of file messages, and of acknowledgements, logged per session. Beyond that, only the totals
     * are useful.
     */
    public static final int MAX_FILES_LOGGED = 400;

    /** Shorter silences are not recorded. */
    private static final Duration MIN_SILENCE = Duration.ofSeconds(1);

    private final Consumer<RunEvent> events;
    private final Supplier<Duration> clock;
    private final Map<SessionKey, OpenSession> openSessions = new LinkedHashMap<>();

    /** The sessions that this log has ended for their node, whose own report may still be on its way. */
    private final Set<SessionRecord.Id> endedByLog = new HashSet<>();

    /** The number of messages about files, by session, direction and kind. */
    private final SortedMap<String, Integer> fileMessageCounts = new TreeMap<>();

    /** The SSTable of each file that has been announced and not acknowledged. A retry does not name it. */
    private final Map<FileId, String> sstables = new HashMap<>();

    private final List<Silence> silences = new ArrayList<>();

    /** Whether all file content is visible on the network, which it is not if some travels over data channels. */
    private final boolean seesChunks;

    /**
     * Creates an empty log.
     *
     * @param clock supplies the time of the messages that it observes
     * @param seesChunks whether the log observes a network that carries all file content
     */
    public SessionLog(Consumer<RunEvent> events, Supplier<Duration> clock, boolean seesChunks) {
        this.seesChunks = seesChunks;
        this.events = events;
        this.clock = clock;
    }

    /** Handles an event of a node with its translation, and passes on the start and the end of a session. */
    public void onEvent(Node.Event source, RunEvent event) {
        NodeEventTranslator.sessionOf(source).ifPresent(record -> onEvent(record, event));
    }

    private void onEvent(SessionRecord record, RunEvent event) {
        var id = record.id();
        var key = SessionKey.of(id);
        if (event instanceof RunEvent.SessionPrepared start) {
            openSessions
                    .computeIfAbsent(key, any -> new OpenSession(start))
                    .records
                    .put(id, record);
            events.accept(start);
            return;
        }
        var session = openSessions.get(key);
        if (session == null || session.records.replace(id, record) == null) {
            if (event instanceof RunEvent.SessionEnded && !endedByLog.contains(id)) {
                events.accept(event); // The session ended before it was prepared.
            }
        } else if (event instanceof RunEvent.SessionEnded end) {
            onActivity(end.at(), session);
            logFiles(end.at(), record);
            events.accept(session.withCurve(end, record));
            if (session.records.values().stream().allMatch(SessionRecord::hasEnded)) {
                openSessions.remove(key);
            }
        } else if (!seesChunks) {
            session.addReportedProgress(event.at());
            onActivity(event.at(), session);
        }
    }

    /**
     * Ends the sessions whose node is no longer running, and so cannot report their ends.
     *
     * @param current returns the current record of the end that has published an earlier one
     */
    public void failSessionsOfStoppedNodes(
            Duration now, UnaryOperator<SessionRecord> current, Predicate<NodeId> isRunning) {
        // A host that is draining does not count as running, but its sessions continue.
        endSessions(
                now,
                current,
                session -> !isRunning.test(session.start.node())
                        && session.records.values().stream().map(current).allMatch(SessionRecord::hasEnded));
    }

    /** Records the progress of the sessions that are still open at the end of the run. */
    public void close(Duration now, UnaryOperator<SessionRecord> current) {
        endSessions(now, current, session -> true);
    }

    private void endSessions(Duration now, UnaryOperator<SessionRecord> current, Predicate<OpenSession> filter) {
        for (var session : openSessions.values().stream().filter(filter).toList()) {
            var start = session.start;
            for (var published : session.records.values()) {
                if (!published.hasEnded()) {
                    var record = current.apply(published);
                    var end = NodeEventTranslator.endOf(now, record, start.operation(), start.operationId());
                    endedByLog.add(record.id());
                    logFiles(now, record);
                    events.accept(end.withCurveAndOperationId(session.curve.points(), start.operationId()));
                }
            }
        }
        openSessions.values().removeIf(filter);
    }

    private void logFiles(Duration at, SessionRecord record) {
        var id = record.id();
        int uneventfulCount = 0;
        for (var direction : Direction.values()) {
            for (var file : record.side(direction).files()) {
                var event = new RunEvent.FileEnded(
                        at,
                        id.node(),
                        direction == Direction.SENT ? id.node() : id.peer(),
                        file.table(),
                        file.sequence(),
                        file.sstable(),
                        file.bytes(),
                        file.attempts(),
                        file.outcome(),
                        file.reusedBytes());
                uneventfulCount += event.isUneventful() ? 1 : 0;
                if (!event.isUneventful() || uneventfulCount <= MAX_FILES_LOGGED) {
                    events.accept(event);
                }
            }
        }
    }

    /** Returns the intervals during which a session waited for its peer. Accurate only for a network observer. */
    public List<Silence> silences() {
        return List.copyOf(silences);
    }

    private void onActivity(Duration now, OpenSession session) {
        if (now.minus(session.lastActivity).compareTo(MIN_SILENCE) > 0) {
            silences.add(new Silence(session.start.node(), session.start.peer(), session.lastActivity, now));
        }
        session.lastActivity = now;
    }

    /** Records activity of the peer. Chunks are ignored, because their sender also sends periodic keep-alives. */
    @Override
    public void onDelivered(NodeId from, NodeId to, Channel<?> channel, WireMessage message) {
        if (!(message instanceof Chunk) && message instanceof StreamMessage streamMessage) {
            initiatorSessionOf(streamMessage, from, to)
                    .filter(session -> session.start.node().equals(to))
                    .ifPresent(session -> onActivity(clock.get(), session));
        }
    }

    /** Returns the active sessions, with the bytes transferred so far. */
    public List<Stream> activeStreams() {
        return openSessions.entrySet().stream()
                .map(entry -> new Stream(
                        entry.getKey().plan(),
                        entry.getKey().node(),
                        entry.getKey().peer(),
                        entry.getValue().curve.lastValue()))
                .toList();
    }

    @Override
    public void onSent(NodeId from, NodeId to, Channel<?> channel, WireMessage message) {
        if (message instanceof Chunk chunk) {
            initiatorSessionOf(chunk, from, to).ifPresent(session -> onChunk(clock.get(), from, session, chunk));
            return;
        }
        // A retry is sent by the receiver of the file, so the file's sender is the message's destination.
        if (message instanceof Retry retry) {
            initiatorSessionOf(retry, from, to).ifPresent(session -> session.rewind(clock.get(), to, retry));
        }
        if (message instanceof StreamFinished finished && finished.again()) {
            var retry = new Retry(finished.session(), finished.table(), finished.sequence(), finished.offset());
            initiatorSessionOf(retry, from, to).ifPresent(session -> session.rewind(clock.get(), to, retry));
        }
        if (message instanceof StreamMessage streamMessage && isLoggable(streamMessage)) {
            maybeLog(from, to, streamMessage);
        }
    }

    /** Logs a message, unless it is about a file and its session has already logged the maximum number of its kind. */
    private void maybeLog(NodeId from, NodeId to, StreamMessage message) {
        boolean isRetry = message instanceof Retry || (message instanceof StreamFinished finished && finished.again());
        var fileName = message instanceof StreamMessage.OfFile ofFile ? nameFile(from, to, ofFile, isRetry) : "";
        if (isAboutFile(message) && !isRetry) {
            var key = message.session() + " " + from + " " + to + " " + message.kind();
            int count = fileMessageCounts.merge(key, 1, Integer::sum);
            if (count > MAX_FILES_LOGGED) {
                return;
            }
        }
        events.accept(new RunEvent.MessageSent(
                clock.get(),
                from,
                to,
                message.kind(),
                message.session().plan(),
                rangeCount(message),
                summaries(message).stream().mapToInt(Summary::files).sum(),
                message instanceof File file ? file.header().bytes() - file.offset() : 0,
                message instanceof SessionFailed failed ? failed.reason() : "",
                fileName,
                isRetry ? 1 : 0,
                message.session().attempt()));
    }

    /** Returns the name of the file that a message announces or asks for again. Forgets a file that it acknowledges. */
    private String nameFile(NodeId from, NodeId to, StreamMessage.OfFile message, boolean isRetry) {
        var name = message.table() + " file " + message.sequence();
        if (message instanceof File file) {
            sstables.put(
                    new FileId(file.session(), from, to, file.table(), file.sequence()),
                    file.header().sstable());
            return name + ", SSTable " + file.header().sstable();
        }
        var id = new FileId(message.session(), to, from, message.table(), message.sequence());
        if (isRetry) {
            return name + (sstables.containsKey(id) ? ", SSTable " + sstables.get(id) : "");
        }
        sstables.remove(id);
        return "";
    }

    /**
     * Adds a chunk to the progress of its session. If the reporting node sent the chunk, that also counts as activity,
     * because a node that can send is not waiting for its peer.
     */
    private void onChunk(Duration now, NodeId from, OpenSession session, Chunk chunk) {
        if (seesChunks) {
            session.add(now, from, chunk);
        }
        if (session.start.node().equals(from)) {
            onActivity(now, session);
        }
    }

    private Optional<OpenSession> initiatorSessionOf(StreamMessage streamMessage, NodeId from, NodeId to) {
        var id = streamMessage.session();
        return Optional.ofNullable(
                openSessions.get(new SessionKey(id.plan(), id.initiator(), from.equals(id.initiator()) ? to : from)));
    }

    private static boolean isAboutFile(StreamMessage message) {
        return message instanceof File
                || message instanceof StreamMessage.Received
                || message instanceof StreamFinished;
    }

    private static boolean isLoggable(StreamMessage message) {
        boolean isSecondInit = message instanceof StreamInit init && !init.forOutgoing();
        boolean isConnectionControl = message instanceof StreamMessage.Credit
                || message instanceof StreamMessage.KeepAlive
                || message instanceof StreamMessage.Listening;
        boolean hasKeptNothing =
                message instanceof StreamMessage.Kept kept && kept.holdings().isEmpty();
        return !isSecondInit && !isConnectionControl && !hasKeptNothing;
    }

    private static int rangeCount(StreamMessage streamMessage) {
        return requests(streamMessage).stream()
                .mapToInt(request -> request.ranges().size())
                .sum();
    }

    private static List<KeyspaceRanges> requests(StreamMessage streamMessage) {
        if (streamMessage instanceof Prepare prepare) {
            return prepare.requests();
        }
        if (streamMessage instanceof PrepareSyn syn) {
            return syn.requests();
        }
        return streamMessage instanceof StreamRequest request ? request.requests() : List.of();
    }

    static Collection<Summary> summaries(StreamMessage streamMessage) {
        if (streamMessage instanceof Prepare prepare) {
            return prepare.summaries();
        }
        if (streamMessage instanceof PrepareSyn syn) {
            return syn.summaries();
        }
        if (streamMessage instanceof StreamRequest request) {
            return request.summaries();
        }
        if (streamMessage instanceof StreamInitiate initiate) {
            return initiate.summaries();
        }
        return streamMessage instanceof PrepareSynAck ack ? ack.summaries() : List.of();
    }
}
