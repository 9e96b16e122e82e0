package io.ringsim.trace;

import io.ringsim.data.Bytes;
import io.ringsim.gossip.cassandra.PacketFields;
import io.ringsim.history.RunListener;
import io.ringsim.history.RunResult;
import io.ringsim.input.BadInputException;
import io.ringsim.intercept.Verb;
import io.ringsim.network.Channel;
import io.ringsim.network.WireMessage;
import io.ringsim.network.simulated.NetworkObserver;
import io.ringsim.process.RingInspector;
import io.ringsim.ring.NodeId;
import io.ringsim.scenario.Scenario;
import io.ringsim.streaming.SessionId;
import io.ringsim.streaming.SessionStep;
import io.ringsim.streaming.StreamMessage;
import io.ringsim.streaming.StreamProtocol;
import io.ringsim.trace.TraceFilter.Sent;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Records the most recent inter-node messages that match a query. Runs are deterministic, so a stored run is replayed
 * to trace it, and normal runs have no tracing overhead. Not thread-safe.
 *
 * <p>The query selects one of three modes:
 *
 * <ul>
 *   <li>By default, the trace keeps the last matching messages.
 *   <li>If the query names a stream session, the trace keeps the messages and steps of every session that may be the
 *       named one. {@link SessionChoice} identifies the right session once the replay has ended.
 *   <li>If the query asks for a gossip round, the trace keeps only the last matching Syn, with its Ack and Ack2.
 * </ul>
 */
public final class MessageTrace implements RunListener {
    /** The membership channels. They are omitted by default, because every node sends on them every second. */
    private static final List<String> MEMBERSHIP_CHANNELS = List.of("gossip", "cluster");

    /**
     * What to trace.
     *
     * @param subjects the nodes, sessions, keys and message types. A message must have one of the types, and concern
     *     all other subjects.
     * @param until the virtual time after which messages are ignored
     * @param limit the number of most recent messages to keep
     * @param includesRoutine whether to include membership, file content and flow control messages
     * @param isFull whether to print long lists and values without abbreviation
     * @param isRound whether to keep only the last matching Syn, with its Ack and Ack2
     * @param hasPackets whether to include the serialized form of each message
     */
    public record Query(
            List<String> subjects,
            Duration until,
            int limit,
            boolean includesRoutine,
            boolean isFull,
            boolean isRound,
            boolean hasPackets) {
        public Query {
            subjects = List.copyOf(subjects);
        }
    }

    /** A recorded message and its delivery status. */
    private static final class Entry {
        private final Sent sent;
        private Optional<Duration> arrivedAt = Optional.empty();

        /** Why the message was dropped, or that it was corrupted; empty if neither. */
        private String trouble = "";

        private Optional<Bytes> packet = Optional.empty();

        Entry(Sent sent) {
            this.sent = sent;
        }

        boolean hasRoute(NodeId from, NodeId to) {
            return sent.from().equals(from) && sent.to().equals(to);
        }

        TracedMessage toMessage(String text, Optional<String> phase) {
            var message = sent.message();
            String verb = Verb.of(message).map(Verb::name).orElse(message.kind());
            boolean isRetry = message instanceof StreamMessage.Retry
                    || (message instanceof StreamMessage.StreamFinished end && end.again());
            return new TracedMessage(
                    sent.at(),
                    arrivedAt,
                    trouble,
                    sent.from(),
                    sent.to(),
                    message.kind(),
                    verb,
                    text,
                    phase,
                    packet.map(PacketFields::of),
                    isRetry);
        }
    }

    /** A message or a step of a session. The row is formatted only if it is shown. */
    private record SessionRow(SessionPhases.Phase phase, Supplier<TraceRow> row) {}

    /** The recorded rows of a stream session that may be the session that the query names. */
    private static final class Session {
        private final SessionPhases phases = new SessionPhases();
        private final List<SessionRow> rows = new ArrayList<>();
        private long omittedCount;
    }

    private final Scenario scenario;
    private final RunResult run;
    private final Query query;
    private final Deque<Entry> entries = new ArrayDeque<>();

    /** The kept entries of each message that has not arrived yet. One message may be sent to several nodes. */
    private final IdentityHashMap<WireMessage, List<Entry>> inFlight = new IdentityHashMap<>();

    private final Abbreviations abbreviations;
    /** Formats the content of a message. It needs the ring, so {@link #onRing} sets it before any message is recorded. */
    private Function<Sent, String> formatter = sent -> "";

    private final Map<SessionId, Session> sessions = new HashMap<>();
    private Optional<SessionChoice> sessionChoice = Optional.empty();
    private Optional<GossipRound> round = Optional.empty();

    /**
     * The entry of the message that was sent last, or empty if that message is not kept. The network reports the bytes of
     * a message in a separate call, which does not name the sender and receiver, so the bytes are added to this entry.
     */
    private Optional<Entry> entryBeingSent = Optional.empty();

    private long matchCount;
    private long omittedCount;
    private boolean hasBundles;

    /**
     * Creates a trace for the replay of a run.
     *
     * @param run the stored result, whose sessions and message types the query may name
     */
    public MessageTrace(Scenario scenario, RunResult run, Query query) {
        this.scenario = scenario;
        this.run = run;
        this.query = query;
        this.abbreviations = new Abbreviations(query.isFull());
    }

    /** Returns the number of matching rows, including those no longer kept. */
    public long matchCount() {
        return chosenSession().map(session -> (long) session.rows.size()).orElse(matchCount);
    }

    /** Returns the number of matching membership, file content and flow control messages that were left out. */
    public long omittedCount() {
        return chosenSession().map(session -> session.omittedCount).orElse(omittedCount);
    }

    /**
     * Returns whether the rest of the run, from the given virtual time, cannot change this trace. A dropped message keeps
     * the trace incomplete, because a retransmission or a duplicate may still arrive.
     */
    public boolean isComplete(Duration now) {
        return !isWithinTimeLimit(now)
                && inFlight.isEmpty()
                && round.filter(GossipRound::awaitsReply).isEmpty()
                && (sessions.isEmpty() || sessionChoice.orElseThrow().isFinal(now));
    }

    /** Returns whether several small files were sent as one, up to the query's time limit. */
    public boolean hasBundles() {
        return hasBundles;
    }

    /** Returns whether {@link #rows} has abbreviated a text. */
    public boolean isAbbreviated() {
        return abbreviations.wasUsed();
    }

    /** Returns the kept rows, in send order. The rows of a session are grouped by phase, and include its steps. */
    public List<TraceRow> rows() {
        var session = chosenSession().orElse(null);
        if (session == null) {
            return entries.stream()
                    .<TraceRow>map(entry -> entry.toMessage(formatter.apply(entry.sent), Optional.empty()))
                    .toList();
        }
        return session.rows.stream()
                .sorted(Comparator.comparing(SessionRow::phase))
                .skip(Math.max(0, session.rows.size() - query.limit()))
                .map(row -> row.row().get())
                .toList();
    }

    /**
     * Returns the session that the query names, or empty if it names none. The session has no rows if the replay did not
     * contain it.
     */
    private Optional<Session> chosenSession() {
        return sessionChoice.map(choice -> choice.chosenId().map(sessions::get).orElseGet(Session::new));
    }

    /**
     * Starts to record.
     *
     * @throws BadInputException if the run has no node, session, key or message type that the query names, or if it has no
     *     gossip rounds or packets and the query asks for them
     */
    @Override
    public void onRing(RingInspector ring) {
        var filter = new TraceFilter(run, scenario.nodes(), RunKeys.of(ring), query.subjects());
        QueryValidation.validate(query, scenario, ring, filter);
        sessionChoice = filter.session();
        var format = new WireMessageText(DataText.runStartOf(ring), abbreviations, filter.key(), formatContext());
        formatter = sent -> format.formatMessage(ring.deployment().decode(sent.message()), sent.request());

        sessionChoice.ifPresent(
                choice -> ring.probes().observeSessions(step -> onSessionStep(ring.now(), step, choice, filter)));
        ring.network().observe(new Recorder(ring, filter));
    }

    /** Passes a step to the choice, and records it for a candidate session unless the query asks for message types. */
    private void onSessionStep(Duration now, SessionStep step, SessionChoice choice, TraceFilter filter) {
        choice.onStep(now, step);
        if (!choice.isCandidate(step.session(), step.node(), step.peer()) || !isWithinTimeLimit(now)) {
            return;
        }

        var session = sessionOf(step.session());
        var phase = session.phases.assignStep(step);
        if (!filter.hasTypes()) {
            var row = new TraceRow.Step(now, step.node(), step.type(), step.text(), Optional.of(phase.title));
            session.rows.add(new SessionRow(phase, () -> row));
        }
    }

    private Set<WireMessageText.Context> formatContext() {
        var context = EnumSet.noneOf(WireMessageText.Context.class);
        sessionChoice.ifPresent(any -> context.add(WireMessageText.Context.ONE_SESSION));
        if (query.isRound()) {
            context.add(WireMessageText.Context.ONE_ROUND);
        }
        if (scenario.profile().streaming().protocol() == StreamProtocol.V4_1) {
            context.add(WireMessageText.Context.SHARED_CONNECTION);
        }
        return context;
    }

    private boolean isWithinTimeLimit(Duration now) {
        return now.compareTo(query.until()) <= 0;
    }

    /** Replaces the recorded round if the message starts a matching one, or adds the message if it is the next reply. */
    private void followRound(Sent sent, TraceFilter filter) {
        if (isWithinTimeLimit(sent.at()) && filter.startsRound(sent)) {
            entries.clear();
            inFlight.clear();
            matchCount = 0;
            round = Optional.of(new GossipRound(sent));
            add(new Entry(sent));
        } else if (round.isPresent() && round.get().tryAdvance(sent)) {
            add(new Entry(sent));
        }
    }

    private void addMatch(Sent sent) {
        var entry = new Entry(sent);
        if (sessionChoice.isPresent() && sent.message() instanceof StreamMessage message) {
            var session = sessionOf(message.session());
            var phase = session.phases.assignMessage(sent.from(), message);
            session.rows.add(
                    new SessionRow(phase, () -> entry.toMessage(formatter.apply(sent), Optional.of(phase.title))));
        }
        add(entry);
    }

    /** Counts a matching message that is not shown. It can still advance the phase of its session. */
    private void countOmittedMatch(Sent sent) {
        if (sessionChoice.isPresent() && sent.message() instanceof StreamMessage message) {
            var session = sessionOf(message.session());
            session.phases.assignMessage(sent.from(), message);
            session.omittedCount++;
        }
        omittedCount++;
    }

    private Session sessionOf(SessionId id) {
        return sessions.computeIfAbsent(id, any -> new Session());
    }

    private static boolean isRoutine(Channel<?> channel, WireMessage message) {
        return MEMBERSHIP_CHANNELS.contains(channel.name())
                || message instanceof StreamMessage.Chunk
                || message instanceof StreamMessage.Credit
                || message instanceof StreamMessage.KeepAlive;
    }

    /** Keeps an entry, and evicts the oldest one above the limit. The rows of a session are limited by {@link #rows}. */
    private void add(Entry entry) {
        matchCount++;
        entryBeingSent = Optional.of(entry);
        entries.addLast(entry);
        inFlight.computeIfAbsent(entry.sent.message(), any -> new ArrayList<>()).add(entry);
        if (entries.size() > query.limit() && sessionChoice.isEmpty()) {
            removeFromInFlight(entries.removeFirst());
        }
    }

    private void removeFromInFlight(Entry entry) {
        inFlight.computeIfPresent(entry.sent.message(), (message, pendingEntries) -> {
            pendingEntries.remove(entry);
            return pendingEntries.isEmpty() ? null : pendingEntries;
        });
    }

    private Optional<Entry> findInFlight(NodeId from, NodeId to, WireMessage message) {
        return inFlight.getOrDefault(message, List.of()).stream()
                .filter(entry -> entry.hasRoute(from, to))
                .findFirst();
    }

    /** Finds the message of which a fault has delivered a corrupted copy. */
    private Optional<Entry> findCorrupted(NodeId from, NodeId to, WireMessage copy) {
        return entries.stream()
                .filter(entry -> entry.arrivedAt.isEmpty() && entry.hasRoute(from, to))
                .filter(entry -> entry.sent.message().garbled().equals(copy))
                .findFirst();
    }

    /** Records the matching messages of a ring's network, and amends their entries when they arrive or are dropped. */
    private final class Recorder implements NetworkObserver {
        private final RingInspector ring;
        private final TraceFilter filter;
        private final boolean showsRoutine;
        private final Requests requests = new Requests();

        Recorder(RingInspector ring, TraceFilter filter) {
            this.ring = ring;
            this.filter = filter;
            this.showsRoutine = query.includesRoutine() || filter.hasTypes();
        }

        @Override
        public void onSent(NodeId from, NodeId to, Channel<?> channel, WireMessage message) {
            entryBeingSent = Optional.empty();
            if (query.isRound()) {
                followRound(new Sent(ring.now(), from, to, message, Optional.empty()), filter);
            } else if (isWithinTimeLimit(ring.now())) {
                hasBundles |= message instanceof StreamMessage.File file
                        && file.header().sstableCount() > 1;
                var sent = new Sent(
                        ring.now(), from, to, message, requests.recordAndFindReferenced(from, to, channel, message));
                if (!filter.matches(sent)) {
                    return;
                }
                if (showsRoutine || !isRoutine(channel, message)) {
                    addMatch(sent);
                } else {
                    countOmittedMatch(sent);
                }
            }
        }

        @Override
        public void onEncoded(WireMessage message, Bytes bytes) {
            if (query.hasPackets()) {
                entryBeingSent.ifPresent(entry -> entry.packet = Optional.of(bytes));
            }
        }

        @Override
        public void onDelivered(NodeId from, NodeId to, Channel<?> channel, WireMessage message) {
            round.ifPresent(currentRound -> currentRound.onDelivered(from, to, message));

            var entry = findInFlight(from, to, message);
            boolean isShownChunk = showsRoutine && message instanceof StreamMessage.Chunk;
            if (entry.isEmpty() && isShownChunk) { // A corrupted chunk arrives as a different object than was sent.
                entry = findCorrupted(from, to, message);
                entry.ifPresent(original -> original.trouble = "corrupted");
            }
            if (entry.isPresent()) {
                entry.get().arrivedAt = Optional.of(ring.now());
                removeFromInFlight(entry.get());
            }
        }

        @Override
        public void onDropped(NodeId from, NodeId to, Channel<?> channel, WireMessage message, String reason) {
            findInFlight(from, to, message).ifPresent(entry -> entry.trouble = reason);
        }
    }
}
