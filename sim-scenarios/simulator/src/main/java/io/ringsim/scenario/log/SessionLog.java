package io.ringsim.scenario.log;

import io.ringsim.network.Channel;
import io.ringsim.network.WireMessage;
import io.ringsim.network.simulated.NetworkObserver;
import io.ringsim.operation.Request;
import io.ringsim.ring.KeyspaceRanges;
import io.ringsim.ring.NodeId;
import io.ringsim.scenario.log.RunEvent.SessionEnded.State;
import io.ringsim.scenario.log.RunListener.Stream;
import io.ringsim.spi.RangeStreamer;
import io.ringsim.spi.RangeStreamer.Prepared;
import io.ringsim.spi.RangeStreamer.SessionEnded;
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
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Records the stream sessions of operations: their progress, messages and results. If the initiating node crashes, this
 * class emits the session's end event in its place.
 */
public final class SessionLog implements NetworkObserver {
    /** An interval during which a node received nothing from its peer in a session. */
    public record Silence(NodeId node, NodeId peer, Duration from, Duration until) {
        public Duration duration() {
            return until.minus(from);
        }
    }

    /**
     * The maximum number of file messages, and of acknowledgements, logged per session. Beyond that, only the totals
     * are useful.
     */
    private static final int MAX_FILES_LOGGED = 400;

    /** Shorter silences are not recorded. */
    private static final Duration SILENCE_MIN = Duration.ofSeconds(1);

    private final Consumer<RunEvent> events;
    private final Supplier<Duration> clock;
    private final Map<Key, OpenSession> open = new LinkedHashMap<>();
    private final SortedMap<String, int[]> filesLogged = new TreeMap<>();
    /** The ended sessions, keyed by the node that their operation applies to. */
    private final SortedMap<NodeId, List<EndedSession>> ended = new TreeMap<>();

    private final List<Silence> silences = new ArrayList<>();

    /** An ended session, and the request that started it. */
    record EndedSession(Request request, RunResult.SessionRun run) {}

    /** Identifies the sessions of one plan with one peer. */
    private record Key(String plan, NodeId peer) {}

    /**
     * Creates an empty log.
     *
     * @param clock supplies the run's virtual time
     */
    SessionLog(Consumer<RunEvent> events, Supplier<Duration> clock) {
        this.events = events;
        this.clock = clock;
    }

    /** Handles an event of a stream that the node initiated for an operation. */
    void onActivity(Duration now, NodeId node, Request request, RangeStreamer.Event event) {
        if (event instanceof Prepared prepared) {
            onPrepared(now, node, request, prepared);
        } else if (event instanceof SessionEnded end) {
            onEnded(now, node, request, end);
        }
    }

    private void onPrepared(Duration now, NodeId node, Request request, Prepared prepared) {
        long total = prepared.bytesToReceive() + prepared.bytesToSend();
        var known =
                open.putIfAbsent(new Key(prepared.plan(), prepared.peer()), new OpenSession(request, node, now, total));
        if (known != null) {
            known.begun++;
        }
        events.accept(RunEvent.SessionPrepared.of(now, node, request.nodetoolName(), prepared.plan(), prepared));
    }

    private void onEnded(Duration now, NodeId node, Request request, SessionEnded end) {
        var key = new Key(end.plan(), end.result().peer());
        var session = open.get(key);
        var result = end.result();
        var began = now;
        List<Long> curve = List.of();
        if (session != null) {
            began = session.began;
            onActivity(now, key.peer(), session);
            if (session.begun == 1) { // with several sessions to one peer, a file cannot be attributed to one of them
                session.curve.end(now.toMillis(), result.bytesSent() + result.bytesReceived());
                curve = session.curve.points();
            }
            if (++session.over == session.begun) {
                open.remove(key);
            }
        }
        add(request, began, RunEvent.SessionEnded.of(now, node, request.nodetoolName(), end.plan(), result, curve));
    }

    private void add(Request request, Duration began, RunEvent.SessionEnded end) {
        ended.computeIfAbsent(request.node(), any -> new ArrayList<>())
                .add(new EndedSession(
                        request,
                        new RunResult.SessionRun(
                                end.node(),
                                end.peer(),
                                end.state().name(),
                                end.failure(),
                                began,
                                end.at(),
                                end.filesSent(),
                                end.filesReceived(),
                                end.bytesSent(),
                                end.bytesReceived(),
                                end.retries(),
                                end.plan())));
        events.accept(end);
    }

    /** Fails the sessions whose initiating node is no longer running. */
    public void failSessionsOfStoppedNodes(Duration now, Predicate<NodeId> isRunning) {
        end(now, session -> !isRunning.test(session.node), State.FAILED);
    }

    /** Records the progress of the sessions that are still open at the end of the run. */
    public void close(Duration now) {
        end(now, session -> true, State.STREAMING);
    }

    private void end(Duration now, Predicate<OpenSession> filter, State state) {
        open.entrySet().removeIf(entry -> {
            var session = entry.getValue();
            if (!filter.test(session)) {
                return false;
            }
            var end = new RunEvent.SessionEnded(
                    now,
                    session.node,
                    session.request.nodetoolName(),
                    entry.getKey().plan(),
                    entry.getKey().peer(),
                    state,
                    state == State.FAILED ? session.node + " stopped" : "",
                    0,
                    session.sent,
                    0,
                    session.received,
                    0,
                    session.curve.points());
            add(session.request, session.began, end);
            return true;
        });
    }

    /** Returns the ended sessions of the operations that apply to the node. */
    List<EndedSession> of(NodeId node) {
        return ended.getOrDefault(node, List.of());
    }

    /** Returns all ended sessions. */
    public List<RunResult.SessionRun> ended() {
        return ended.values().stream()
                .flatMap(List::stream)
                .map(EndedSession::run)
                .toList();
    }

    /** Returns the intervals during which a session waited for its peer. */
    public List<Silence> silences() {
        return List.copyOf(silences);
    }

    private void onActivity(Duration now, NodeId peer, OpenSession session) {
        if (now.minus(session.lastActivity).compareTo(SILENCE_MIN) > 0) {
            silences.add(new Silence(session.node, peer, session.lastActivity, now));
        }
        session.lastActivity = now;
    }

    /** Records activity of the peer. Chunks are ignored, because their sender also sends periodic keep-alives. */
    @Override
    public void delivered(NodeId from, NodeId to, Channel<?> channel, WireMessage message) {
        if (!(message instanceof Chunk) && message instanceof StreamMessage streamMessage) {
            sessionOf(streamMessage, from, to)
                    .filter(session -> session.node.equals(to))
                    .ifPresent(session -> onActivity(clock.get(), from, session));
        }
    }

    /** Returns the active sessions, with the bytes transferred so far. */
    public List<Stream> activeStreams() {
        return open.entrySet().stream()
                .map(entry -> new Stream(
                        entry.getKey().plan(),
                        entry.getKey().peer(),
                        entry.getValue().curve.last()))
                .toList();
    }

    @Override
    public void sent(NodeId from, NodeId to, Channel<?> channel, WireMessage message) {
        if (message instanceof Chunk chunk) {
            sessionOf(chunk, from, to).ifPresent(session -> onChunk(clock.get(), from, to, session, chunk));
            return;
        }
        if (message instanceof Retry retry) {
            sessionOf(retry, from, to).ifPresent(session -> session.rewind(clock.get(), to, retry));
        }
        if (message instanceof StreamFinished finished && finished.again()) {
            var retry = new Retry(finished.session(), finished.table(), finished.sequence(), finished.offset());
            sessionOf(retry, from, to).ifPresent(session -> session.rewind(clock.get(), to, retry));
        }
        if (message instanceof StreamMessage streamMessage && shouldLog(from, to, streamMessage)) {

            events.accept(new RunEvent.MessageSent(
                    clock.get(),
                    from,
                    to,
                    streamMessage.kind(),
                    streamMessage.session().plan(),
                    ranges(streamMessage),
                    summaries(streamMessage).stream().mapToInt(Summary::files).sum(),
                    streamMessage instanceof File file ? file.header().bytes() - file.offset() : 0,
                    streamMessage instanceof SessionFailed failed ? failed.reason() : ""));
        }
    }

    /** Counts sending a chunk as activity: a sender that can send is not waiting for its peer. */
    private void onChunk(Duration now, NodeId from, NodeId to, OpenSession session, Chunk chunk) {
        session.add(now, from, chunk);
        if (session.node.equals(from)) {
            onActivity(now, to, session);
        }
    }

    private Optional<OpenSession> sessionOf(StreamMessage streamMessage, NodeId from, NodeId to) {
        var id = streamMessage.session();
        return Optional.ofNullable(open.get(new Key(id.plan(), from.equals(id.initiator()) ? to : from)));
    }

    private boolean shouldLog(NodeId from, NodeId to, StreamMessage streamMessage) {
        if (streamMessage instanceof File
                || streamMessage instanceof StreamMessage.Received
                || streamMessage instanceof StreamFinished) {
            var logged = filesLogged.computeIfAbsent(
                    streamMessage.session() + " " + from + " " + to + " " + streamMessage.kind(), any -> new int[1]);
            return ++logged[0] <= MAX_FILES_LOGGED;
        }
        boolean isSecond = streamMessage instanceof StreamInit init && !init.forOutgoing();
        return !(streamMessage instanceof StreamMessage.Credit
                || streamMessage instanceof StreamMessage.KeepAlive
                || streamMessage instanceof StreamMessage.Listening
                || isSecond);
    }

    private static int ranges(StreamMessage streamMessage) {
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

    private static Collection<Summary> summaries(StreamMessage streamMessage) {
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
