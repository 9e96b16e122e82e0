package io.ringsim.explain;

import akka.actor.ActorPath;
import io.ringsim.coordinator.KeyRequests;
import io.ringsim.data.Amounts;
import io.ringsim.deployment.RingNode;
import io.ringsim.deployment.RunningRing;
import io.ringsim.explain.KeyHistory.Entry;
import io.ringsim.explain.KeyHistory.Kind;
import io.ringsim.explain.KeyHistory.Mark;
import io.ringsim.history.RunEvent;
import io.ringsim.history.RunListener;
import io.ringsim.history.RunResult;
import io.ringsim.input.BadInput;
import io.ringsim.node.Mode;
import io.ringsim.node.Node;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.ReplicationStrategy;
import io.ringsim.ring.TokenRing;
import io.ringsim.spi.RangeStreamer;
import io.ringsim.verdict.DataLocation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Records the history of one key while a stored run is replayed. Runs are deterministic, so other runs need not record
 * anything. The recorder sends no message and uses no disk time, so the replay has the trace hash of the stored run.
 */
public final class HistoryRecorder implements RunListener {
    private final RunResult stored;
    private final String keyText;
    private final String tableText;
    private final List<RunEvent.InvariantViolated> violations = new ArrayList<>();
    private @Nullable Observation observation;

    /**
     * Creates a recorder. If the run has no such key or table, the replay throws {@link BadInput} before its first step.
     *
     * @param stored the result of the run that is replayed
     * @param key a key, or a range or token of a size-only table, as failures print it; empty for the run's {@link Offender}
     * @param table the table, with or without its keyspace; empty for the table that has the key
     */
    public HistoryRecorder(RunResult stored, String key, String table) {
        this.stored = stored;
        this.keyText = key;
        this.tableText = table;
    }

    @Override
    public void onRing(RunningRing ring) {
        observation = new Observation(ring, HistorySubject.of(ring, stored, keyText, tableText));
    }

    @Override
    public void onEvent(RunEvent event) {
        if (event instanceof RunEvent.InvariantViolated violation) {
            violations.add(violation);
        }
    }

    /** Returns the history after the replay. */
    public KeyHistory history(RunResult replay) {
        Objects.requireNonNull(observation, "the run has not been replayed");
        var location = observation.location();
        var recorded = observation.draft.entries();
        var holders = new TreeSet<>(location.replicas());
        var involved = new TreeSet<>(location.replicas());
        for (var entry : recorded) {
            entry.node().ifPresent(involved::add);
            entry.node()
                    .filter(any -> entry.holds().isPresent() || entry.event() == Kind.PLANNED)
                    .ifPresent(holders::add);
        }
        var others = new TreeSet<>(
                observation.ring.nodes().stream().map(RingNode::id).toList());
        others.removeAll(involved);
        var faults = replay.faults().stream()
                .filter(fault -> targets(fault, involved) || !targets(fault, others))
                .toList();
        var operations = replay.operations().stream()
                .filter(operation -> !others.contains(operation.node()))
                .toList();

        // The sort is stable, so at equal times a cause precedes its effects.
        var events = new ArrayList<Entry>();
        recorded.stream().filter(entry -> entry.event() == Kind.LOADED).forEach(events::add);
        faults.forEach(fault -> events.addAll(entries(fault, replay.virtualTime())));
        operations.forEach(operation -> events.add(beginning(operation)));
        recorded.stream().filter(entry -> entry.event() != Kind.LOADED).forEach(events::add);
        operations.forEach(operation -> events.add(ending(operation)));
        events.addAll(failures(location, replay));
        events.sort(Comparator.comparing(Entry::at));
        int unrelated =
                replay.faults().size() - faults.size() + replay.operations().size() - operations.size();
        return new KeyHistory(
                KeyHistory.SCHEMA,
                replay.scenario(),
                replay.seed(),
                location,
                List.copyOf(holders),
                replay.virtualTime(),
                Excerpt.mark(events),
                unrelated);
    }

    private static boolean targets(RunResult.FaultRun fault, Set<NodeId> nodes) {
        return fault.target().nodes().stream().anyMatch(nodes::contains);
    }

    static List<Entry> entries(RunResult.FaultRun fault, Duration end) {
        String text = fault.fault() + " " + fault.detail();
        var until = Optional.of(fault.ended()).filter(time -> !time.equals(fault.started()));
        var began = entry(fault.started(), Optional.empty(), Kind.FAULT, text, until);
        var ended = new Entry(
                fault.ended(),
                Optional.empty(),
                Kind.FAULT,
                "",
                Optional.empty(),
                Optional.empty(),
                "ended: " + text + ", which began at " + Amounts.timestamp(fault.started()),
                Optional.empty(),
                Optional.of(Mark.FAULT_ENDED),
                Optional.empty());
        return until.isEmpty() || fault.ended().equals(end) ? List.of(began) : List.of(began, ended);
    }

    static Entry beginning(RunResult.OperationRun operation) {
        return entry(
                operation.started(),
                Optional.of(operation.node()),
                Kind.OPERATION,
                operation.operation(),
                Optional.of(operation.ended()));
    }

    static Entry ending(RunResult.OperationRun operation) {
        String text = operation.operation() + " " + operation.outcome().word()
                + (operation.reason().isEmpty() ? "" : ": " + operation.reason());
        return entry(operation.ended(), Optional.of(operation.node()), Kind.OPERATION, text, Optional.empty());
    }

    private static Entry entry(Duration at, Optional<NodeId> node, Kind kind, String detail, Optional<Duration> until) {
        return new Entry(
                at,
                node,
                kind,
                "",
                Optional.empty(),
                Optional.empty(),
                detail,
                until,
                Optional.empty(),
                Optional.empty());
    }

    /** Returns the failures that name the data. An expectation is added only if no invariant has reported the data. */
    private List<Entry> failures(DataLocation location, RunResult replay) {
        var failures = new ArrayList<Entry>();
        for (var check : replay.invariants()) {
            // Each violation of a check is logged once, and in order.
            var logged = violations.stream()
                    .filter(event -> event.invariant().equals(check.name()))
                    .toList();
            check.locations().forEach((index, named) -> {
                if (location.hasSameData(named)) {
                    failures.add(failure(
                            logged.get(index).at(),
                            check.name() + ": " + logged.get(index).detail()));
                }
            });
        }
        for (var check : replay.expectations()) {
            if (failures.isEmpty()
                    && check.location().filter(location::hasSameData).isPresent()) {
                failures.add(
                        failure(check.decided().orElse(replay.virtualTime()), check.name() + ": " + check.detail()));
            }
        }
        return failures;
    }

    static Entry failure(Duration at, String message) {
        return entry(at, Optional.empty(), Kind.FAILED, message, Optional.empty());
    }

    /** Connects the recorders of the subject to a ring. */
    private static final class Observation {
        private final RunningRing ring;
        private final HistorySubject subject;
        private final HistoryDraft draft;
        private final RangeStreams streams;
        private final Optional<KeyRequests> requests;
        private TokenRing members;
        private ReplicationStrategy replication;

        Observation(RunningRing ring, HistorySubject subject) {
            this.ring = ring;
            this.subject = subject;
            this.draft = new HistoryDraft(ring::now);
            this.streams = new RangeStreams(draft, subject::isIn);
            this.members = ring.design().ring();
            this.replication = ring.design().keyspaces().stream()
                    .filter(keyspace -> keyspace.name().equals(subject.table().keyspace()))
                    .findFirst()
                    .orElseThrow()
                    .replication();
            var copies =
                    subject.key().map(key -> new KeyCopies(subject.table(), key, draft, streams, () -> replication));
            this.requests = copies.map(KeyCopies::requests);
            copies.ifPresent(ring.network()::observe);
            ring.observeDisks(
                    copies.isPresent()
                            ? copies.get()
                            : new RangeCopies(subject.table(), subject.range(), draft, streams));
            ring.simulation().trace().observe(this::onMessage);
            ring.listen((now, event) -> {
                if (event instanceof Node.Streamed streamed
                        && streamed.event() instanceof RangeStreamer.SessionEnded ended) {
                    streams.onEnded(streamed.node(), ended);
                }
            });
        }

        DataLocation location() {
            return subject.in(members, replication);
        }

        private void onMessage(ActorPath recipient, Object message) {
            if (message instanceof RangeStreamer.Stream plan) {
                streams.onPlan(plan);
            } else if (message instanceof Node.State state && state.mode() == Mode.NORMAL) {
                // Asking the nodes would change the trace, so this uses their replies to the run's own checks.
                members = state.knowledge().view().ring();
                state.schema()
                        .keyspace(subject.table().keyspace())
                        .ifPresent(keyspace -> replication = keyspace.keyspace().replication());
            } else {
                requests.ifPresent(observed -> ring.nodeOf(recipient)
                        .ifPresentOrElse(
                                node -> observed.onNodeMessage(
                                        node,
                                        recipient,
                                        message,
                                        actor -> ring.nodeOf(actor).isEmpty()),
                                () -> observed.onClientMessage(recipient, message)));
            }
        }
    }
}
