package io.ringsim.trace;

import io.ringsim.data.Bytes;
import io.ringsim.gossip.cassandra.PacketFields;
import io.ringsim.history.RunListener;
import io.ringsim.history.RunResult;
import io.ringsim.input.BadInputException;
import io.ringsim.network.Channel;
import io.ringsim.network.WireMessage;
import io.ringsim.network.simulated.NetworkObserver;
import io.ringsim.process.RingInspector;
import io.ringsim.ring.NodeId;
import io.ringsim.scenario.Scenario;
import io.ringsim.scenario.fault.Verb;
import io.ringsim.setup.MembershipKind;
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
 * to trace it, and normal runs have no tracing overhead.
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
     * @param all whether to include membership, file content and flow control messages
     * @param isFull whether to print long lists and values without abbreviation
     * @param isRound whether to keep only the last matching Syn, with its Ack and Ack2
     * @param hasPackets whether to include the serialized form of each message
     */
    public record Query(
            List<String> subjects,
            Duration until,
            int limit,
            boolean all,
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
        private Optional<Duration> arrived = Optional.empty();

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
                    arrived,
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

    /** The record of a session that can be the one that the query names. */
    private static final class Session {
        private final SessionPhases phases = new SessionPhases();
        private final List<SessionRow> rows = new ArrayList<>();
        private long omitted;
    }

    private final Scenario scenario;
    private final RunResult run;
    private final Query query;
    private final Deque<Entry> entries = new ArrayDeque<>();

    /** The kept entries of each message that has not arrived yet. One message may be sent to several nodes. */
    private final IdentityHashMap<WireMessage, List<Entry>> inFlight = new IdentityHashMap<>();

    private final Abbreviations abbreviations;
    private Function<Sent, String> formatter = sent -> "";
    private final Map<SessionId, Session> sessions = new HashMap<>();
    private Optional<SessionChoice> sessionChoice = Optional.empty();
    private Optional<GossipRound> round = Optional.empty();

    /** The entry of the message that is being sent, if that message is kept. */
    private Optional<Entry> entryBeingSent = Optional.empty();

    private long count;
    private long omitted;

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
    public long count() {
        return chosenSession().map(session -> (long) session.rows.size()).orElse(count);
    }

    /** Returns the number of matching membership, file content and flow control messages that were left out. */
    public long omitted() {
        return chosenSession().map(session -> session.omitted).orElse(omitted);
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

    private Optional<Session> chosenSession() {
        return sessionChoice.map(choice -> choice.chosen().map(sessions::get).orElseGet(Session::new));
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
        validateQuery(ring, filter);
        sessionChoice = filter.session();
        var format = new WireMessageText(DataText.began(ring), abbreviations, filter.key(), context());
        formatter = sent -> format.of(ring.deployment().decode(sent.message()), sent.request());

        sessionChoice.ifPresent(choice -> observeSessions(ring, choice, filter));
        ring.network().observe(new Recorder(ring, filter));
    }

    private void observeSessions(RingInspector ring, SessionChoice choice, TraceFilter filter) {
        ring.probes().observeSessions(step -> {
            choice.observe(ring.now(), step);
            if (choice.isCandidate(step.session(), step.node(), step.peer()) && isInTime(ring.now())) {
                addStep(ring.now(), step, !filter.hasTypes());
            }
        });
    }

    private void validateQuery(RingInspector ring, TraceFilter filter) {
        if (query.hasPackets() && !ring.network().serializes()) {
            throw BadInputException.in(
                    "--wire",
                    "a simulation of profile " + scenario.profile() + " does not serialize its messages",
                    "run the scenario with profile: \"0.6\", or omit --wire");
        }
        if (query.isRound()) {
            validateRound(filter);
        }
    }

    private void validateRound(TraceFilter filter) {
        if (scenario.membership() != MembershipKind.GOSSIP) {
            throw BadInputException.in(
                    "--round",
                    "this run uses the cluster layer, which has no Syn, Ack and Ack2",
                    "run the scenario with membership: gossip, or omit --round");
        }

        boolean namesOnlyNodes =
                !filter.hasTypes() && filter.key().isEmpty() && filter.session().isEmpty();
        if (query.all() || !namesOnlyNodes) {
            throw BadInputException.in(
                    "--round",
                    "only nodes and --until can select a round",
                    "remove --all and any message type, key or session");
        }

        var nodes = filter.namedNodes();
        if (nodes.size() > 2 || nodes.stream().distinct().count() < nodes.size()) {
            throw BadInputException.in(
                    "--round",
                    "a round is between two different nodes, but the subjects are "
                            + String.join(" ", query.subjects()),
                    "name the sender of the Syn, and optionally another node as its receiver");
        }
    }

    private Set<WireMessageText.Context> context() {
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

    private boolean isInTime(Duration now) {
        return now.compareTo(query.until()) <= 0;
    }

    private void followRound(Sent sent, TraceFilter filter) {
        if (isInTime(sent.at()) && filter.startsRound(sent)) {
            entries.clear();
            inFlight.clear();
            count = 0;
            round = Optional.of(new GossipRound(sent));
            add(new Entry(sent));
        } else if (round.isPresent() && round.get().accepts(sent)) {
            add(new Entry(sent));
        }
    }

    private void addMatch(Sent sent, boolean isShown) {
        var entry = new Entry(sent);
        if (sessionChoice.isPresent() && sent.message() instanceof StreamMessage message) {
            var session = sessions.computeIfAbsent(message.session(), any -> new Session());
            var phase = session.phases.ofMessage(sent.from(), message);
            if (isShown) {
                session.rows.add(
                        new SessionRow(phase, () -> entry.toMessage(formatter.apply(sent), Optional.of(phase.title))));
            } else {
                session.omitted++;
            }
        }
        if (isShown) {
            add(entry);
        } else {
            omitted++;
        }
    }

    private void addStep(Duration now, SessionStep step, boolean isShown) {
        var session = sessions.computeIfAbsent(step.session(), any -> new Session());
        var phase = session.phases.ofStep(step);
        if (isShown) {
            var row = new TraceRow.Step(now, step.node(), step.type(), step.text(), Optional.of(phase.title));
            session.rows.add(new SessionRow(phase, () -> row));
        }
    }

    private static boolean isRoutine(Channel<?> channel, WireMessage message) {
        return MEMBERSHIP_CHANNELS.contains(channel.name())
                || message instanceof StreamMessage.Chunk
                || message instanceof StreamMessage.Credit
                || message instanceof StreamMessage.KeepAlive;
    }

    private void add(Entry entry) {
        count++;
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
                .filter(entry -> entry.arrived.isEmpty() && entry.hasRoute(from, to))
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
            this.showsRoutine = query.all() || filter.hasTypes();
        }

        @Override
        public void sent(NodeId from, NodeId to, Channel<?> channel, WireMessage message) {
            entryBeingSent = Optional.empty();
            if (query.isRound()) {
                followRound(new Sent(ring.now(), from, to, message, Optional.empty()), filter);
            } else if (isInTime(ring.now())) {
                var sent = new Sent(ring.now(), from, to, message, requests.sent(from, to, channel, message));
                if (filter.matches(sent)) {
                    addMatch(sent, showsRoutine || !isRoutine(channel, message));
                }
            }
        }

        @Override
        public void encoded(WireMessage message, Bytes bytes) {
            if (query.hasPackets()) {
                entryBeingSent.ifPresent(entry -> entry.packet = Optional.of(bytes));
            }
        }

        @Override
        public void delivered(NodeId from, NodeId to, Channel<?> channel, WireMessage message) {
            round.ifPresent(currentRound -> currentRound.delivered(from, to, message));

            var entry = findInFlight(from, to, message);
            boolean isShownChunk = showsRoutine && message instanceof StreamMessage.Chunk;
            if (entry.isEmpty() && isShownChunk) {
                entry = findCorrupted(from, to, message);
                entry.ifPresent(original -> original.trouble = "corrupted");
            }
            entry.ifPresent(arrival -> {
                arrival.arrived = Optional.of(ring.now());
                removeFromInFlight(arrival);
            });
        }

        @Override
        public void dropped(NodeId from, NodeId to, Channel<?> channel, WireMessage message, String reason) {
            findInFlight(from, to, message).ifPresent(entry -> entry.trouble = reason);
        }
    }
}
