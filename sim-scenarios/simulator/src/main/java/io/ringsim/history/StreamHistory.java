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

    /** A message that has been under way for this long is not merely in transit. */
    private static final Duration MIN_STALL = Duration.ofSeconds(1);

    /**
     * The facts about a failed session.
     *
     * @param opened when the initiator created the session
     * @param failed when the first of the two ends failed
     * @param causes the causes that the two ends reported
     * @param stoppedEnd an end whose process ended during the session, or had not started up or been replaced when it opened
     * @param lostConnection present if the connection was lost or stalled
     * @param changedTable a table of the session that an end had dropped or truncated, or had not yet created
     * @param hadDifferentRings whether the ends had different views of the ring when the session opened
     */
    public record Failure(
            NodeId node,
            NodeId peer,
            Duration opened,
            Duration failed,
            Set<FailureCause> causes,
            Optional<NodeId> stoppedEnd,
            Optional<LostConnection> lostConnection,
            Optional<TableId> changedTable,
            boolean hadDifferentRings) {}

    /**
     * A connection that the network reported as lost, or on which nothing that one end sent in the session arrived.
     *
     * @param lastWorked the earlier of the last arrivals in the two directions; negative if one had none
     * @param hasEndStoppedSince whether the process of an end has stopped since that time
     */
    public record LostConnection(Duration lastWorked, boolean hasEndStoppedSince) {}

    /** The parallel sessions of one plan between two nodes. */
    private static final class Session {
        private final List<NodeId> ends;
        private final Duration opened;
        private final SortedSet<TableId> tables = new TreeSet<>();
        private final Set<FailureCause> causes = EnumSet.noneOf(FailureCause.class);

        /** The views of the ends when the session opened. Comparing large rings is slow, so it waits for a failure. */
        private final List<RingView> views = new ArrayList<>();

        private final Map<Direction, Duration> firstSendTimes = new LinkedHashMap<>();
        private int openEnds;
        private @Nullable Duration failed;
        private @Nullable NodeId absentEnd;
        private @Nullable LostConnection lostConnection;
        private @Nullable TableId changedTable;

        private Session(SessionKey key, Duration opened) {
            this.ends = List.of(key.node(), key.peer());
            this.opened = opened;
        }
    }

    private record Direction(NodeId from, NodeId to) {}

    private final RingInspector ring;
    private final ProcessHistory processes;
    private final boolean isConnectionShared;
    private final Map<SessionKey, Session> sessions = new HashMap<>();
    private final Map<SessionKey, Session> openSessions = new LinkedHashMap<>();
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

    private static SessionKey key(SessionId id, NodeId one, NodeId other) {
        return new SessionKey(id.plan(), id.initiator(), one.equals(id.initiator()) ? other : one);
    }

    /** Records a step of either end of a session. */
    public void onStep(SessionStep step) {
        var key = key(step.session(), step.node(), step.peer());
        var session = sessions.computeIfAbsent(key, this::newSession);
        if (session.failed != null) {
            return;
        }
        if (step.type() == SessionStep.Type.INITIALIZED) {
            session.openEnds++;
            openSessions.put(key, session);
        } else if (step.type() == SessionStep.Type.COMPLETE) {
            session.openEnds--;
            if (session.openEnds == 0) {
                session.views.clear();
                openSessions.remove(key);
            }
        } else if (step.type() == SessionStep.Type.FAILED) {
            session.failed = ring.now();
            if (isStalled(session)) {
                recordLostConnection(session);
            }
            compareSchemas(session);
            openSessions.remove(key);
        }
    }

    private Session newSession(SessionKey key) {
        var session = new Session(key, ring.now());
        for (var end : session.ends) {
            var state = ring.peek(ring.node(end));
            if (state.isEmpty() || isAbsent(state.get(), end.equals(key.peer()))) {
                session.absentEnd = end;
            } else {
                session.views.add(state.get().knowledge().view());
            }
        }
        return session;
    }

    /** Returns whether a running end is still starting, or is a peer that has lost its disk and has not been replaced. */
    private boolean isAbsent(Node.State state, boolean isPeer) {
        // Until such a peer has been replaced, the other nodes treat it as the member that it was.
        boolean isEmptyPeer = isPeer && ring.node(state.node()).lastDiskLoss().isPresent();
        return state.mode() == Mode.STARTING
                || (isEmptyPeer && state.record().readRejectionReason().isPresent());
    }

    private static boolean areDifferent(List<RingView> views) {
        if (views.size() < 2) {
            return false;
        }
        var one = views.get(0);
        var other = views.get(1);
        return !one.ring().equals(other.ring()) || !one.futureRings().equals(other.futureRings());
    }

    /** A node changes its store after it has learned a schema, and before it publishes that schema. Both therefore count. */
    private void compareSchemas(Session session) {
        for (var end : session.ends) {
            ring.peek(ring.node(end)).ifPresent(state -> {
                findChangedTable(session, state.schema());
                state.record().metadata().schema().ifPresent(learned -> findChangedTable(session, learned));
            });
        }
    }

    private static void findChangedTable(Session session, Schema schema) {
        for (var table : session.tables) {
            if (schema.isObsolete(table) || schema.isBehind(table)) {
                session.changedTable = table;
            }
        }
    }

    @Override
    public void onEvent(Duration now, Node.Event event) {
        if (event instanceof Node.Streamed streamed && streamed.event() instanceof RangeStreamer.SessionEnded ended) {
            var peer = ended.result().peer();
            var asInitiator = sessions.get(new SessionKey(ended.plan(), streamed.node(), peer));
            var session = asInitiator != null
                    ? asInitiator
                    : sessions.get(new SessionKey(ended.plan(), peer, streamed.node()));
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
    public void sent(NodeId from, NodeId to, Channel<?> channel, WireMessage message) {
        if (message instanceof StreamMessage streamMessage && !(message instanceof StreamMessage.Chunk)) {
            var session = openSessions.get(key(streamMessage.session(), from, to));
            if (session == null) {
                return;
            }
            session.firstSendTimes.putIfAbsent(new Direction(from, to), ring.now());
            var summaries = SessionLog.summaries(streamMessage);
            if (!summaries.isEmpty()) {
                summaries.forEach(summary -> session.tables.add(summary.table()));
                compareSchemas(session);
            }
        }
    }

    @Override
    public void delivered(NodeId from, NodeId to, Channel<?> channel, WireMessage message) {
        if (message instanceof StreamMessage || isConnectionShared) {
            lastArrivals.put(new Direction(from, to), ring.now());
        }
    }

    @Override
    public void connectionLost(NodeId node, NodeId peer, Channel<?> channel, String reason) {
        if (!channel.type().equals(StreamMessage.class)) {
            return;
        }
        for (var session : openSessions.values()) {
            if (session.ends.contains(node) && session.ends.contains(peer)) {
                recordLostConnection(session);
            }
        }
    }

    /** Returns whether nothing has arrived from an end since its first message, as while TCP backs off. */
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

    private void recordLostConnection(Session session) {
        if (session.lostConnection == null) {
            var one = session.ends.get(0);
            var other = session.ends.get(1);
            var lastWorked = Collections.min(List.of(
                    lastArrivals.getOrDefault(new Direction(one, other), NEVER),
                    lastArrivals.getOrDefault(new Direction(other, one), NEVER)));
            boolean hasEndStopped = stoppedEnd(session, lastWorked, ring.now()).isPresent();
            session.lostConnection = new LostConnection(lastWorked, hasEndStopped);
        }
    }

    /** Returns the facts about a session of this run that has failed. */
    public Failure failureOf(RunResult.SessionRun run) {
        var key = new SessionKey(run.plan(), run.node(), run.peer());
        var session = sessions.getOrDefault(key, new Session(key, run.started()));
        var failed = session.failed == null ? run.ended() : session.failed;
        return new Failure(
                run.node(),
                run.peer(),
                session.opened,
                failed,
                session.causes,
                Optional.ofNullable(session.absentEnd).or(() -> stoppedEnd(session, session.opened, failed)),
                Optional.ofNullable(session.lostConnection),
                Optional.ofNullable(session.changedTable),
                areDifferent(session.views));
    }
}
