package io.ringsim.history;

import io.ringsim.data.TableId;
import io.ringsim.network.Channel;
import io.ringsim.network.WireMessage;
import io.ringsim.network.simulated.NetworkObserver;
import io.ringsim.node.Mode;
import io.ringsim.node.Node;
import io.ringsim.process.RingInspector;
import io.ringsim.process.RingObserver;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.RingView;
import io.ringsim.schema.Schema;
import io.ringsim.spi.RangeStreamer;
import io.ringsim.spi.RangeStreamer.FailureCause;
import io.ringsim.spi.SessionRecord;
import io.ringsim.streaming.SessionId;
import io.ringsim.streaming.SessionStep;
import io.ringsim.streaming.StreamMessage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * What happened to the two ends of each stream session, to their connection and to their tables, from the creation of the
 * session until either end failed. Later events cannot have caused the failure, and are not recorded. Not thread-safe.
 */
public final class StreamHistory implements RingObserver, NetworkObserver {
    /** A time before the run. */
    private static final Duration NEVER = Duration.ofDays(-1);

    /** A connection counts as stalled if the first message of a session has not arrived after this time. */
    private static final Duration MIN_STALL = Duration.ofSeconds(1);

    /**
     * The facts about a failed session.
     *
     * @param openedAt when the initiator created the session
     * @param failedAt when the first of the two ends failed
     * @param causes the causes that the two ends reported
     * @param stoppedEnd an end whose process ended during the session, or had not started up or been replaced when it opened
     * @param lostConnection present if the connection was lost or stalled
     * @param changedTable a table of the session that an end had dropped or truncated, or had not yet created
     * @param hadDifferentRings whether the ends had different views of the ring when the session opened
     * @param rejectedFiles how often an end has found a received file corrupt
     * @param isOutdatedSuccessor whether the session succeeds another, and the rings of its ends have changed since that began
     * @param hasTimedOutAtThrottle whether the first end failed by a timeout while content waited for the throttle
     */
    public record Failure(
            String plan,
            NodeId node,
            NodeId peer,
            Duration openedAt,
            Duration failedAt,
            Set<FailureCause> causes,
            Optional<NodeId> stoppedEnd,
            Optional<LostConnection> lostConnection,
            Optional<TableId> changedTable,
            boolean hadDifferentRings,
            int rejectedFiles,
            boolean isOutdatedSuccessor,
            boolean hasTimedOutAtThrottle) {}

    /**
     * A connection that the network reported as lost, or on which nothing that one end sent in the session arrived.
     *
     * @param lastWorkedAt the earlier of the last arrivals in the two directions; negative if one had none
     * @param hasEndStoppedSince whether the process of an end has stopped since that time
     */
    public record LostConnection(Duration lastWorkedAt, boolean hasEndStoppedSince) {}

    /** The parallel sessions of one plan between two nodes. */
    private static final class Session {
        private final List<NodeId> ends;
        private final Duration openedAt;
        private final SortedSet<TableId> tables = new TreeSet<>();
        private final Set<FailureCause> causes = EnumSet.noneOf(FailureCause.class);

        /**
         * The ring views of the ends when the session opened. They are compared only after a failure, because comparing
         * large rings is slow.
         */
        private final List<RingView> views = new ArrayList<>();

        private final Map<Direction, Duration> firstSendTimes = new LinkedHashMap<>();
        private int openEndCount;
        private int rejectedFiles;

        /** The version of the initiator's ring when the first attempt opened. */
        private int ringVersion;

        private boolean isOutdatedSuccessor;
        private boolean hasTimedOutAtThrottle;
        private @Nullable Duration failedAt;
        /** An end that could not take part when the session opened, if there was one. */
        private @Nullable NodeId absentEnd;

        private @Nullable LostConnection lostConnection;
        private @Nullable TableId changedTable;

        private Session(Key key, Duration openedAt) {
            this.ends = List.of(key.node(), key.peer());
            this.openedAt = openedAt;
        }
    }

    /** The initiator's end of a session, without the index among parallel ones. */
    private record Key(String plan, NodeId node, NodeId peer, int attempt) {}

    private record Direction(NodeId from, NodeId to) {}

    private final RingInspector ring;
    private final ProcessHistory processes;
    private final boolean isConnectionShared;
    private final Map<Key, Session> sessions = new HashMap<>();
    private final Map<Key, Session> openSessions = new LinkedHashMap<>();
    private final Map<Direction, Duration> lastArrivals = new HashMap<>();

    /**
     * Creates the record, which the caller must register with the ring, its network and its sessions.
     *
     * @param isConnectionShared whether all messages between two nodes use the connection of their stream sessions
     */
    public StreamHistory(RunHistory history, boolean isConnectionShared) {
        this.ring = history.ring();
        this.processes = history.processes();
        this.isConnectionShared = isConnectionShared;
    }

    private static Key key(SessionId id, NodeId node, NodeId peer) {
        return new Key(id.plan(), id.initiator(), node.equals(id.initiator()) ? peer : node, id.attempt());
    }

    /** Records a step of either end of a session. */
    public void onStep(SessionStep step) {
        var key = key(step.session(), step.node(), step.peer());
        var session = sessions.computeIfAbsent(key, this::newSession);
        if (session.failedAt != null) {
            return;
        }
        switch (step.type()) {
            case INITIALIZED -> {
                session.openEndCount++;
                openSessions.put(key, session);
            }
            case COMPLETE -> {
                session.openEndCount--;
                if (session.openEndCount == 0) {
                    session.views.clear();
                    openSessions.remove(key);
                }
            }
            case FILE_CORRUPT -> session.rejectedFiles++;
            case FAILED -> {
                session.failedAt = ring.now();
                if (isStalled(session)) {
                    recordFirstLostConnection(session);
                }
                recordChangedTables(session);
                session.hasTimedOutAtThrottle =
                        ring.streams().hasTimedOutAtThrottle(step.session(), step.node(), step.peer());
                session.isOutdatedSuccessor = key.attempt() > 0
                        && session.ends.stream().anyMatch(end -> ringVersionOf(end) > session.ringVersion);
                openSessions.remove(key);
            }
            default -> {}
        }
    }

    private Session newSession(Key key) {
        var session = new Session(key, ring.now());
        var first = sessions.get(new Key(key.plan(), key.node(), key.peer(), /* attempt= */ 0));
        session.ringVersion = first == null ? ringVersionOf(key.node()) : first.ringVersion;
        for (var end : session.ends) {
            var state = ring.peekState(ring.node(end));
            if (state.isEmpty() || isAbsent(state.get(), end.equals(key.peer()))) {
                session.absentEnd = end;
            } else {
                session.views.add(state.get().knowledge().view());
            }
        }
        return session;
    }

    private int ringVersionOf(NodeId node) {
        return ring.peekState(ring.node(node))
                .map(state -> state.knowledge().loggedRingVersion().orElse(0))
                .orElse(0);
    }

    /** Returns whether a running end is still starting, or is a peer that has lost its disk and has not been replaced. */
    private boolean isAbsent(Node.State state, boolean isPeer) {
        // The other nodes still treat a peer that has lost its disk as a member, and so open sessions with it.
        boolean isEmptyPeer = isPeer && ring.node(state.node()).lastDiskLoss().isPresent();
        return state.mode() == Mode.STARTING
                || (isEmptyPeer && state.record().readRejectionReason().isPresent());
    }

    private static boolean areDifferent(List<RingView> views) {
        if (views.size() < 2) {
            return false;
        }
        var first = views.get(0);
        var second = views.get(1);
        return !first.ring().equals(second.ring()) || !first.futureRings().equals(second.futureRings());
    }

    /**
     * Records a table of the session that an end has dropped, truncated or not yet created. Both the published and the
     * saved schema of each end count, because a node changes its store before it publishes a new schema.
     */
    private void recordChangedTables(Session session) {
        for (var end : session.ends) {
            var state = ring.peekState(ring.node(end)).orElse(null);
            if (state != null) {
                maybeRecordChangedTable(session, state.schema());
                state.record()
                        .metadata()
                        .schema()
                        .ifPresent(savedSchema -> maybeRecordChangedTable(session, savedSchema));
            }
        }
    }

    private static void maybeRecordChangedTable(Session session, Schema schema) {
        for (var table : session.tables) {
            if (schema.isObsolete(table) || schema.isBehind(table)) {
                session.changedTable = table;
            }
        }
    }

    @Override
    public void onEvent(Duration now, Node.Event event) {
        if (event instanceof Node.Streamed streamed && streamed.event() instanceof RangeStreamer.SessionEnded ended) {
            var id = ended.session().id();
            var session = sessions.get(key(SessionId.of(id), id.node(), id.peer()));
            if (session != null) {
                session.causes.add(ended.result().cause());
            }
        }
    }

    /** Returns an end whose process stopped between the given times, inclusive. */
    private Optional<NodeId> stoppedEnd(Session session, Duration from, Duration until) {
        return session.ends.stream()
                .filter(end -> processes.hasStopped(end, from, until))
                .findFirst();
    }

    @Override
    public void onSent(NodeId from, NodeId to, Channel<?> channel, WireMessage message) {
        if (message instanceof StreamMessage streamMessage && !(message instanceof StreamMessage.Chunk)) {
            var session = openSessions.get(key(streamMessage.session(), from, to));
            if (session == null) {
                return;
            }
            session.firstSendTimes.putIfAbsent(new Direction(from, to), ring.now());
            var summaries = SessionLog.summaries(streamMessage);
            if (!summaries.isEmpty()) {
                summaries.forEach(summary -> session.tables.add(summary.table()));
                recordChangedTables(session);
            }
        }
    }

    @Override
    public void onDelivered(NodeId from, NodeId to, Channel<?> channel, WireMessage message) {
        if (message instanceof StreamMessage || isConnectionShared) {
            lastArrivals.put(new Direction(from, to), ring.now());
        }
    }

    @Override
    public void onConnectionLost(NodeId node, NodeId peer, Channel<?> channel, String reason) {
        if (!channel.type().equals(StreamMessage.class)) {
            return;
        }
        for (var session : openSessions.values()) {
            if (session.ends.contains(node) && session.ends.contains(peer)) {
                recordFirstLostConnection(session);
            }
        }
    }

    /**
     * Returns whether nothing has arrived from an end although it sent its first message at least {@link #MIN_STALL}
     * ago. That happens, for example, while TCP backs off.
     */
    private boolean isStalled(Session session) {
        for (var firstSend : session.firstSendTimes.entrySet()) {
            boolean hasArrived =
                    lastArrivals.getOrDefault(firstSend.getKey(), NEVER).compareTo(firstSend.getValue()) >= 0;
            if (!hasArrived && ring.now().minus(firstSend.getValue()).compareTo(MIN_STALL) >= 0) {
                return true;
            }
        }
        return false;
    }

    private void recordFirstLostConnection(Session session) {
        if (session.lostConnection == null) {
            var initiator = session.ends.get(0);
            var peer = session.ends.get(1);
            var lastWorkedAt = Collections.min(List.of(
                    lastArrivals.getOrDefault(new Direction(initiator, peer), NEVER),
                    lastArrivals.getOrDefault(new Direction(peer, initiator), NEVER)));
            boolean hasEndStopped =
                    stoppedEnd(session, lastWorkedAt, ring.now()).isPresent();
            session.lostConnection = new LostConnection(lastWorkedAt, hasEndStopped);
        }
    }

    /** Returns the facts about a session of this run that has failed. */
    public Failure failureOf(RunResult.SessionRun run) {
        return failureOf(new Key(run.plan(), run.node(), run.peer(), run.attempt()), run.started(), run.ended());
    }

    /** Returns the facts about a failed session, given the id of the initiator's end and its times. */
    public Failure failureOf(SessionRecord.Id id, Duration started, Duration ended) {
        return failureOf(new Key(id.plan(), id.node(), id.peer(), id.attempt()), started, ended);
    }

    private Failure failureOf(Key key, Duration started, Duration ended) {
        var session = sessions.getOrDefault(key, new Session(key, started));
        var failedAt = session.failedAt == null ? ended : session.failedAt;
        return new Failure(
                key.plan(),
                key.node(),
                key.peer(),
                session.openedAt,
                failedAt,
                session.causes,
                Optional.ofNullable(session.absentEnd).or(() -> stoppedEnd(session, session.openedAt, failedAt)),
                Optional.ofNullable(session.lostConnection),
                Optional.ofNullable(session.changedTable),
                areDifferent(session.views),
                session.rejectedFiles,
                session.isOutdatedSuccessor,
                session.hasTimedOutAtThrottle);
    }
}
