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
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Reduces {@link RunEvent}s to operations and stream sessions, for the verdict and the player. The player also gets the
 * faults of a stored run from it; a live run has its {@link FaultHistory}. It can be queried at any time. Not thread-safe.
 */
public final class RunActivity {
    /**
     * The course of a prepared session.
     *
     * @param operation the index of its operation in {@link #operations}, or -1 if there is none
     * @param curve the progress, as alternating times (milliseconds) and byte counts
     */
    public record Session(int operation, SessionPrepared start, Optional<SessionEnded> end, List<Long> curve) {
        public Session {
            curve = List.copyOf(curve);
        }

        /** Returns the number of bytes transferred so far. */
        public long moved() {
            return curve.get(curve.size() - 1);
        }
    }

    private static final class Operation {
        private final OperationStarted start;
        private final List<SessionRun> sessions = new ArrayList<>();
        private Optional<OperationEnded> end = Optional.empty();

        private Operation(OperationStarted start) {
            this.start = start;
        }

        private OperationRun run(Duration now) {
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
                    List.of(),
                    Optional.empty());
        }
    }

    /** The open sessions of one key, as indexes into {@code sessions}. All count as started with the first. */
    private record ParallelSessions(Duration started, Deque<Integer> indexes) {}

    private final List<Operation> operations = new ArrayList<>();
    private final List<Session> sessions = new ArrayList<>();
    private final Map<SessionKey, ParallelSessions> openSessions = new HashMap<>();
    private final List<SessionRun> endedSessions = new ArrayList<>();
    private final List<FaultStarted> activeFaults = new ArrayList<>();
    private final List<FaultRun> endedFaults = new ArrayList<>();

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
        } else if (event instanceof FaultStarted start) {
            if (start.injection() == Fault.Injection.LASTING) {
                activeFaults.add(start);
            } else {
                endedFaults.add(start.until(start.at()));
            }
        } else if (event instanceof FaultEnded end) {
            endFault(end.at(), end::ends);
        }
    }

    private void onOperationEnded(OperationEnded end) {
        operations.stream()
                .filter(operation -> operation.end.isEmpty() && end.ends(operation.start))
                .findFirst()
                .ifPresent(operation -> operation.end = Optional.of(end));
    }

    private void onSessionPrepared(SessionPrepared start) {
        openSessions
                .computeIfAbsent(
                        new SessionKey(start.plan(), start.node(), start.peer()),
                        any -> new ParallelSessions(start.at(), new ArrayDeque<>()))
                .indexes()
                .add(sessions.size());
        sessions.add(new Session(
                operationIndexOf(start.operationId(), start.node()),
                start,
                Optional.empty(),
                List.of(start.at().toMillis(), 0L)));
    }

    private void onSessionEnded(SessionEnded end) {
        var key = new SessionKey(end.plan(), end.node(), end.peer());
        var parallel = openSessions.get(key);
        var run = end.since(parallel == null ? end.at() : parallel.started());
        endedSessions.add(run);
        int operation = operationIndexOf(end.operationId(), end.node());
        if (operation >= 0) {
            operations.get(operation).sessions.add(run);
        }
        if (parallel == null) {
            // The session failed before it was prepared.
            return;
        }

        int index = parallel.indexes().remove();
        if (parallel.indexes().isEmpty()) {
            openSessions.remove(key);
        }
        var session = sessions.get(index);
        boolean hasValidCurve = !end.curve().isEmpty() && end.curve().size() % 2 == 0;
        var curve = hasValidCurve
                ? end.curve()
                : List.of(
                        session.start().at().toMillis(),
                        0L,
                        end.at().toMillis(),
                        end.bytesSent() + end.bytesReceived());
        sessions.set(index, new Session(session.operation(), session.start(), Optional.of(end), curve));
    }

    /**
     * Returns the index of a session's operation, or -1. Among running operations without IDs, that of the node is
     * preferred to another, such as the removal of a dead node that this node streams for.
     */
    private int operationIndexOf(int id, NodeId node) {
        int fallbackIndex = -1;
        for (int i = operations.size() - 1; i >= 0; i--) {
            var operation = operations.get(i);
            boolean isCandidate = operation.start.operationId() == id && (id != 0 || operation.end.isEmpty());
            if (isCandidate) {
                if (operation.start.node().equals(node)) {
                    return i;
                }
                fallbackIndex = i;
            }
        }
        return fallbackIndex;
    }

    /** Extends the curves of the open sessions, whose progress is in no event before they end. */
    public void onStreams(Duration now, List<RunListener.Stream> streams) {
        for (var stream : streams) {
            var parallel = openSessions.get(new SessionKey(stream.plan(), stream.node(), stream.peer()));
            if (parallel != null) {
                int index = parallel.indexes().getLast();
                var session = sessions.get(index);
                var curve = new ArrayList<>(session.curve());
                curve.addAll(List.of(now.toMillis(), stream.bytes()));
                sessions.set(index, new Session(session.operation(), session.start(), session.end(), curve));
            }
        }
    }

    /** Ends the oldest active fault that matches, if any. */
    public void endFault(Duration at, Predicate<FaultStarted> filter) {
        activeFaults.stream().filter(filter).findFirst().ifPresent(fault -> {
            activeFaults.remove(fault);
            endedFaults.add(fault.until(at));
        });
    }

    /** Returns the operations in the order of their starts. A running operation is unfinished, and ends now. */
    public List<OperationRun> operations(Duration now) {
        return operations.stream().map(operation -> operation.run(now)).toList();
    }

    /** Returns the sessions that have been prepared, in that order. */
    public List<Session> sessions() {
        return List.copyOf(sessions);
    }

    /** Returns the sessions that have ended, prepared or not, in that order. */
    List<SessionRun> endedSessions() {
        return List.copyOf(endedSessions);
    }

    /** Returns the faults that have ended, followed by the active faults, which end now. */
    public List<FaultRun> faults(Duration now) {
        return Stream.concat(endedFaults.stream(), activeFaults.stream().map(fault -> fault.until(now)))
                .toList();
    }
}
