package io.ringsim.history;

import io.ringsim.history.RunEvent.FaultEnded;
import io.ringsim.history.RunEvent.FaultStarted;
import io.ringsim.history.RunEvent.OperationEnded;
import io.ringsim.history.RunEvent.OperationStarted;
import io.ringsim.history.RunEvent.SessionEnded;
import io.ringsim.history.RunEvent.SessionPrepared;
import io.ringsim.history.RunResult.FaultRun;
import io.ringsim.history.RunResult.OperationRun;
import io.ringsim.history.RunResult.SessionRun;
import io.ringsim.ring.NodeId;
import io.ringsim.scenario.Expectation.Outcome;
import io.ringsim.scenario.Fault;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The operations, stream sessions and faults of a run, reconstructed from its {@link RunEvent}s. The run's result and
 * the player, which replays a run, both use it. Only a stored run takes its faults from here, because a live run has a
 * {@link FaultHistory}. It can be queried at any time. Not thread-safe.
 */
public final class RunActivity {
    /**
     * The course of a session.
     *
     * @param operation the index of its operation in {@link #operations}, or -1 if there is none
     * @param id the {@link #sessionId}; empty until the session has ended, or if it has no operation
     * @param start if the session failed before it was prepared, has the time of the end, no bytes, and the files of its
     *     predecessor, if any
     * @param curve the progress, as alternating times (milliseconds) and byte counts
     * @param files the logged files; empty until the session has ended
     */
    public record Session(
            int operation,
            String id,
            SessionPrepared start,
            Optional<SessionEnded> end,
            List<Long> curve,
            List<RunEvent.FileEnded> files) {
        public Session {
            files = List.copyOf(files);
            curve = List.copyOf(curve);
        }

        /** Returns the number of bytes transferred so far. */
        public long transferredBytes() {
            return curve.get(curve.size() - 1);
        }
    }

    /** An operation that has started, with those of its sessions that have ended. */
    private static final class Operation {
        private final OperationStarted start;
        private final List<SessionRun> sessions = new ArrayList<>();
        private Optional<OperationEnded> end = Optional.empty();

        private Operation(OperationStarted start) {
            this.start = start;
        }

        private OperationRun toOperationRun(Duration now) {
            var outcome = end.map(OperationEnded::outcome).orElse(Outcome.UNFINISHED);
            return new OperationRun(
                    start.operation(),
                    start.node(),
                    outcome,
                    outcome == Outcome.COMPLETED,
                    end.map(OperationEnded::reason).orElse(""),
                    start.at(),
                    end.map(OperationEnded::at).orElse(now),
                    sessions,
                    start.dead(),
                    /* limits= */ List.of(),
                    /* failure= */ Optional.empty());
        }
    }

    /**
     * The open sessions that share a {@link SessionKey}. Events do not distinguish them, so they end in the order of
     * their starts.
     *
     * @param started the start of the first session, which counts as the start of all
     * @param indexes the positions of the sessions in {@code sessions}
     */
    private record ParallelSessions(Duration started, Deque<Integer> indexes) {}

    private final List<Operation> operations = new ArrayList<>();
    private final List<Session> sessions = new ArrayList<>();
    private final Map<SessionKey, ParallelSessions> openSessions = new HashMap<>();
    private final List<SessionRun> endedSessions = new ArrayList<>();
    private final List<RunEvent.FileEnded> filesOfNextEnd = new ArrayList<>();
    private final List<FaultStarted> activeFaults = new ArrayList<>();
    private final List<FaultRun> endedFaults = new ArrayList<>();

    private final Function<SessionEnded, Optional<Duration>> successorStarts;

    /** Creates an activity that has only the events, in which every session starts when it is prepared. */
    public RunActivity() {
        this(_ -> Optional.empty());
    }

    /** Creates an activity that also knows when each successor was opened, which may be long before its first event. */
    RunActivity(Function<SessionEnded, Optional<Duration>> successorStarts) {
        this.successorStarts = successorStarts;
    }

    /** Returns the name by which commands select a session, given its operation's index and its own, both from 0. */
    public static String sessionId(int operation, int session) {
        return "op" + (operation + 1) + "-s" + (session + 1);
    }

    /** Applies an event. Events that concern no operation, session or fault are ignored. */
    public void onEvent(RunEvent event) {
        if (event instanceof OperationStarted start) {
            operations.add(new Operation(start));
        } else if (event instanceof OperationEnded end) {
            onOperationEnded(end);
        } else if (event instanceof SessionPrepared start) {
            onSessionPrepared(start);
        } else if (event instanceof SessionEnded end) {
            onSessionEnded(end);
            filesOfNextEnd.clear();
        } else if (event instanceof RunEvent.FileEnded file) {
            filesOfNextEnd.add(file);
        } else if (event instanceof FaultStarted start) {
            if (start.injection() == Fault.Injection.LASTING) {
                activeFaults.add(start);
            } else {
                endedFaults.add(start.toFaultRun(start.at()));
            }
        } else if (event instanceof FaultEnded end) {
            endFault(end.at(), end::isEndOf);
        }
    }

    private void onOperationEnded(OperationEnded end) {
        for (var operation : operations) {
            if (operation.end.isEmpty() && end.isEndOf(operation.start)) {
                operation.end = Optional.of(end);
                return;
            }
        }
    }

    private void onSessionPrepared(SessionPrepared start) {
        var key = new SessionKey(start.plan(), start.node(), start.peer());
        var parallelSessions =
                openSessions.computeIfAbsent(key, any -> new ParallelSessions(start.at(), new ArrayDeque<>()));
        parallelSessions.indexes().add(sessions.size());
        sessions.add(new Session(
                operationIndexOf(start.operationId(), start.node()),
                /* id= */ "",
                start,
                Optional.empty(),
                List.of(start.at().toMillis(), start.bytesReused()),
                List.of()));
    }

    private void onSessionEnded(SessionEnded end) {
        var key = new SessionKey(end.plan(), end.node(), end.peer());
        var parallelSessions = openSessions.get(key);
        var firstEventAt = parallelSessions == null ? end.at() : parallelSessions.started();
        var run = end.toSessionRun(successorStarts.apply(end).orElse(firstEventAt));
        endedSessions.add(run);
        int operationIndex = operationIndexOf(end.operationId(), end.node());
        var id = "";
        if (operationIndex >= 0) {
            var ofOperation = operations.get(operationIndex).sessions;
            id = sessionId(operationIndex, ofOperation.size());
            ofOperation.add(run);
        }
        if (parallelSessions == null) {
            // The session ended before it was prepared. That is worth showing only if it failed.
            if (end.state() != SessionEnded.State.FAILED) {
                return;
            }
            var predecessor = sessions.reversed().stream()
                    .map(Session::start)
                    .filter(each -> each.attempt() < end.attempt()
                            && key.equals(new SessionKey(each.plan(), each.node(), each.peer())))
                    .findFirst();
            var start = new SessionPrepared(
                    end.at(),
                    end.node(),
                    end.operation(),
                    end.plan(),
                    end.peer(),
                    predecessor.map(SessionPrepared::filesToSend).orElse(0),
                    /* bytesToSend= */ 0,
                    predecessor.map(SessionPrepared::filesToReceive).orElse(0),
                    /* bytesToReceive= */ 0,
                    end.operationId(),
                    end.attempt(),
                    /* bytesReused= */ 0);
            sessions.add(new Session(operationIndex, id, start, Optional.of(end), curveOf(start, end), List.of()));
            return;
        }

        int index = parallelSessions.indexes().remove();
        if (parallelSessions.indexes().isEmpty()) {
            openSessions.remove(key);
        }
        var start = sessions.get(index).start();
        sessions.set(
                index, new Session(operationIndex, id, start, Optional.of(end), curveOf(start, end), filesOfNextEnd));
    }

    /** Returns the curve that the end of a session reports, or else a straight line from its start to its end. */
    private static List<Long> curveOf(SessionPrepared start, SessionEnded end) {
        // The bytes of the end include repeats.
        long progressBytes = Math.min(
                start.bytesReused() + end.bytesSent() + end.bytesReceived(),
                start.bytesToSend() + start.bytesToReceive());
        boolean hasValidCurve = !end.curve().isEmpty() && end.curve().size() % 2 == 0;
        if (!hasValidCurve) {
            return List.of(start.at().toMillis(), start.bytesReused(), end.at().toMillis(), progressBytes);
        }
        if (end.state() != SessionEnded.State.STREAMING) {
            return end.curve();
        }
        // The curve follows the chunks that were sent, and the last of them had not arrived when the run ended.
        var curve = new ArrayList<>(end.curve());
        for (int i = 1; i < curve.size(); i += 2) {
            curve.set(i, Math.min(curve.get(i), progressBytes));
        }
        curve.addAll(List.of(end.at().toMillis(), progressBytes));
        return Collections.unmodifiableList(curve);
    }

    /**
     * Returns the index of a session's operation, or -1 if there is none. The events of a host have no operation IDs.
     * Such a session belongs to a running operation of its own node if there is one, and otherwise to the oldest
     * running operation, such as the removal of a dead node.
     */
    private int operationIndexOf(int id, NodeId node) {
        boolean hasId = id != NodeEventTranslator.NO_OPERATION_ID;
        int fallbackIndex = -1;
        for (int i = operations.size() - 1; i >= 0; i--) {
            var operation = operations.get(i);
            boolean isCandidate = operation.start.operationId() == id && (hasId || operation.end.isEmpty());
            if (isCandidate) {
                if (operation.start.node().equals(node)) {
                    return i;
                }
                fallbackIndex = i;
            }
        }
        return fallbackIndex;
    }

    /**
     * Adds the current progress to the curves of the open sessions. No event reports that progress before a session
     * ends.
     */
    public void onStreams(Duration now, List<RunListener.Stream> streams) {
        for (var stream : streams) {
            var parallelSessions = openSessions.get(new SessionKey(stream.plan(), stream.node(), stream.peer()));
            if (parallelSessions != null) {
                int index = parallelSessions.indexes().getLast();
                var session = sessions.get(index);
                var curve = new ArrayList<>(session.curve());
                curve.addAll(List.of(now.toMillis(), stream.bytes()));
                sessions.set(
                        index,
                        new Session(
                                session.operation(), /* id= */ "", session.start(), session.end(), curve, List.of()));
            }
        }
    }

    /** Ends the oldest active fault that matches, if any. */
    public void endFault(Duration at, Predicate<FaultStarted> filter) {
        var fault = activeFaults.stream().filter(filter).findFirst().orElse(null);
        if (fault != null) {
            activeFaults.remove(fault);
            endedFaults.add(fault.toFaultRun(at));
        }
    }

    /** Returns the operations in the order of their starts. A running operation is unfinished, and ends now. */
    public List<OperationRun> operations(Duration now) {
        return operations.stream()
                .map(operation -> operation.toOperationRun(now))
                .toList();
    }

    /** Returns the sessions in the order in which they were prepared, or failed before that. */
    public List<Session> sessions() {
        return List.copyOf(sessions);
    }

    /** Returns the sessions that have ended, prepared or not, in that order. */
    List<SessionRun> endedSessions() {
        return List.copyOf(endedSessions);
    }

    /** Returns the faults that have ended, followed by the active faults, which end now. */
    public List<FaultRun> faults(Duration now) {
        return Stream.concat(endedFaults.stream(), activeFaults.stream().map(fault -> fault.toFaultRun(now)))
                .toList();
    }
}
