package io.ringsim.history;

import io.ringsim.metric.Gauges;
import io.ringsim.node.Mode;
import io.ringsim.node.Node;
import io.ringsim.operation.Operation;
import io.ringsim.operation.Operation.Outcome;
import io.ringsim.operation.OperationKind;
import io.ringsim.operation.OperationKind.Effect;
import io.ringsim.operation.Repair;
import io.ringsim.operation.Request;
import io.ringsim.process.NodeInspector;
import io.ringsim.process.RingInspector;
import io.ringsim.process.RingObserver;
import io.ringsim.process.Shutdown;
import io.ringsim.process.StreamLedger;
import io.ringsim.process.TrackedOperation;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Token;
import io.ringsim.scenario.Expectation;
import io.ringsim.scenario.KeyspaceSpec;
import io.ringsim.scenario.Observations;
import io.ringsim.scenario.OperatorAction;
import io.ringsim.scenario.Scenario;
import io.ringsim.scenario.SettingChange;
import io.ringsim.scenario.Step;
import io.ringsim.spi.Membership;
import io.ringsim.verdict.FailedOperation;
import io.ringsim.verdict.Violation;
import io.ringsim.workload.Clients;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * The central log of a run. It turns the events of nodes, steps and clients into {@link RunEvent}s, and forwards those
 * to the {@link RunListener} as they occur. It also keeps the operations and modes that expectations and the result
 * need, and owns the specialized logs of sessions, gossip, load, limits and faults. Not thread-safe.
 *
 * <p>The runner polls {@link #hasNewEvents} to learn when it must evaluate the timeline and the expectations again.
 */
public final class RunLog implements RingObserver {
    /** An operation and the kind of the step that has requested it. A {@code resume} runs a bootstrap, for example. */
    public record RequestedOperation(OperationKind kind, TrackedOperation operation) {
        public String name() {
            return kind.toString();
        }
    }

    private final RunListener listener;
    /** Passes an event to {@link #activity} and then to the listener. */
    private final Consumer<RunEvent> events;

    private final RingInspector ring;
    private final SortedMap<NodeId, List<Observations.ModeSince>> modes = new TreeMap<>();
    private final TreeSet<NodeId> streamingNodes = new TreeSet<>();
    private final List<RequestedOperation> requested = new ArrayList<>();
    private final List<RequestedOperation> adoptedOperations = new ArrayList<>();

    /** The number of each operation in the run, from 1. */
    private final Map<TrackedOperation, Integer> operationIds = new HashMap<>();

    private final Set<RequestedOperation> openOperations = new LinkedHashSet<>();
    private final SessionLog sessions;
    private final GossipLog gossip;
    private final Gauges gauges = new Gauges();
    private final LoadLog load;
    private final LimitLog limits;
    private final OperationLog operationLog;
    private final List<Deviation> deviations = new ArrayList<>();
    /** The IDs of the stream plans in which a session has been prepared. */
    private final TreeSet<String> preparedPlans = new TreeSet<>();

    private final RunActivity activity = new RunActivity(this::startOfSuccessor);
    /** The nodes that have started a range movement since the last call of {@link #takeMovingNodes}. */
    private final List<NodeId> movingNodes = new ArrayList<>();

    private final List<Step> leftOutSteps = new ArrayList<>();
    private final FaultHistory faults;
    /** Whether something has happened that can trigger a step or decide an expectation. */
    private boolean hasNewEvents;

    public RunLog(RunListener listener, RingInspector ring) {
        this.events = event -> {
            activity.onEvent(event);
            listener.onEvent(event);
        };
        this.listener = listener;
        this.ring = ring;
        this.faults = new FaultHistory(ring::now);
        faults.observeHits(events);
        this.sessions = new SessionLog(
                events, ring::now, /* seesChunks= */ !ring.deployment().usesDataChannels());
        this.gossip = new GossipLog(events, ring::nodes);
        this.load = new LoadLog(events, ring, gauges);
        this.limits = new LimitLog(ring, load, faults);
        this.operationLog = new OperationLog(ring, listener::onOperation);
    }

    /** Returns the stream session log, which the caller must also register as a network observer. */
    public SessionLog sessions() {
        return sessions;
    }

    /** Returns the log of what limits the operations, which the caller must register with the ring and the network. */
    public LimitLog limits() {
        return limits;
    }

    public OperationLog operationLog() {
        return operationLog;
    }

    public LoadLog load() {
        return load;
    }

    public Gauges gauges() {
        return gauges;
    }

    /** Emits the first event, which describes the scenario. */
    public void logScenarioStart(Scenario scenario) {
        for (var node : ring.nodes()) {
            if (node.ownsTokens()) {
                var initialMode = new Observations.ModeSince(Duration.ZERO, node.mode());
                modes.putIfAbsent(node.id(), new ArrayList<>(List.of(initialMode)));
            }
        }

        var keyspace = scenario.keyspaces().stream().findFirst();
        events.accept(new RunEvent.ScenarioStarted(
                Duration.ZERO,
                scenario.name(),
                scenario.description(),
                keyspace.map(KeyspaceSpec::name).orElse(""),
                keyspace.map(KeyspaceSpec::replication).orElse(KeyspaceSpec.Replication.NONE)));
    }

    @Override
    public void onEvent(Duration now, Node.Event event) {
        var streamedRequest = NodeEventTranslator.streamedRequestOf(event);
        var translated = NodeEventTranslator.translate(now, event, this::operationId);
        if (streamedRequest.isPresent()) {
            hasNewEvents = true;
            translated.ifPresent(streamEvent -> onStreamEvent(streamedRequest.get(), event, streamEvent));
        } else {
            translated.ifPresent(this::onTranslated);
        }
    }

    /**
     * Handles any translated event but the initiator's copy of a stream event. The ends of operations are ignored here
     * and logged by {@link #logOperationEnd}, because a node that crashes reports none.
     */
    private void onTranslated(RunEvent event) {
        if (event instanceof RunEvent.StateChanged changed) {
            modes.computeIfAbsent(changed.node(), any -> new ArrayList<>())
                    .add(new Observations.ModeSince(changed.at(), changed.state()));
            events.accept(withTokensAndLocation(changed));
            gossip.onNodeChanged(changed.at());
            hasNewEvents = true;
        } else if (event instanceof RunEvent.StepReached) {
            events.accept(event);
            hasNewEvents = true;
        } else if (event instanceof RunEvent.FileProgressed file) {
            hasNewEvents |= streamingNodes.add(file.node());
        }
    }

    @Override
    public void onMembershipEvent(Duration now, NodeId node, Membership.Event event) {
        gossip.onMembershipEvent(now, node, event);
    }

    @Override
    public void onRestartStep(Duration now, TrackedOperation restart) {
        events.accept(new RunEvent.StepReached(now, restart.node(), restart.name(), restart.step()));
    }

    /**
     * Logs that a host has ended its own process in order to rejoin the cluster. Other deployments exit only after a
     * storage fault, which needs no event here.
     */
    @Override
    public void onProcessExit(Duration now, NodeInspector node, String reason) {
        if (ring.deployment().obeysEviction()) {
            events.accept(new RunEvent.HostChanged(now, "the host of " + node, reason));
        }
    }

    @Override
    public void onProcessChanged(Duration now, NodeInspector node) {
        if (!node.isRunning() || !node.isPaused()) {
            faults.recordNotPaused(node.id());
        }
        // A node publishes no event for the mode in which its process begins.
        var history = modesOf(node.id());
        if (node.mode() == Mode.STARTING
                && !history.isEmpty()
                && history.getLast().mode() != Mode.STARTING) {
            history.add(new Observations.ModeSince(now, Mode.STARTING));
        }
        gossip.onNodeChanged(now);
    }

    /** Ends the sessions of a stopped node at once if their operation can outlast it, by resuming the other streams. */
    @Override
    public Runnable beforeStop(NodeInspector node, Shutdown shutdown) {
        if (ring.settings().streaming().resumesStreams()) {
            sessions.failSessionsOfStoppedNodes(ring.now(), ring.streams()::current, id -> !id.equals(node.id()));
        }
        return () -> {};
    }

    /** Returns when a successor was opened, or the first of parallel ones. Empty for any other session. */
    private Optional<Duration> startOfSuccessor(RunEvent.SessionEnded session) {
        if (session.attempt() == 0) {
            return Optional.empty();
        }
        var key = new SessionKey(session.plan(), session.node(), session.peer());
        return ring.streams().ends().stream()
                .filter(end -> end.record().id().attempt() == session.attempt()
                        && SessionKey.of(end.record().id()).equals(key))
                .findFirst()
                .map(StreamLedger.End::openedAt);
    }

    public void logStatement(RunEvent.StatementEnded statement) {
        events.accept(statement);
    }

    /** Adds the tokens and the location to the event of a node that may be new to the ring. */
    private RunEvent withTokensAndLocation(RunEvent.StateChanged changed) {
        if (changed.state() != Mode.JOINING && changed.state() != Mode.NORMAL) {
            return changed;
        }
        var node = ring.node(changed.node());
        var tokens = node.tokens().stream().map(Token::toString).toList();
        var location = node.location();
        return new RunEvent.StateChanged(
                changed.at(), node.id(), changed.state(), tokens, location.datacenter(), location.rack());
    }

    /** Passes the initiator's copy of a stream event to the session log, and notes the start of a range movement. */
    private void onStreamEvent(Request request, Node.Event source, RunEvent event) {
        boolean movesItsNode =
                !request.isRunByAnotherNode() && !request.statuses().isEmpty();
        if (event instanceof RunEvent.SessionPrepared prepared) {
            boolean isNewPlan = preparedPlans.add(prepared.plan());
            if (isNewPlan && movesItsNode) {
                movingNodes.add(prepared.node());
            }
        }
        sessions.onEvent(source, event);
    }

    /**
     * Returns the ID of the first running operation that has the request's type and node. Otherwise it is that of the latest
     * operation of the type, if there is one, because the nodes can continue a change after its operation has failed.
     */
    private int operationId(Request request) {
        return requested.stream()
                .map(RequestedOperation::operation)
                .filter(operation -> operation.ownsStreamsOf(request)
                        || (operation.hasRequestType(request.getClass())
                                && operation.node().equals(request.node())))
                .filter(this::isRunningOrJustEnded)
                .findFirst()
                .or(() -> latestOperationLike(request))
                .map(operationIds::get)
                .orElse(NodeEventTranslator.NO_OPERATION_ID);
    }

    private Optional<TrackedOperation> latestOperationLike(Request request) {
        return requested.stream()
                .map(RequestedOperation::operation)
                .filter(operation -> operation.hasRequestType(request.getClass()) && operation.hasBegun())
                .reduce((earlier, later) -> later);
    }

    private boolean isRunningOrJustEnded(TrackedOperation operation) {
        return operation.hasBegun()
                && operation.endedAt().map(ring.now()::equals).orElse(true);
    }

    /**
     * Records the start of an operation. If the operation is already known, as when a step forces a removal or finds an
     * operation that the node began by itself, it is only added to {@link #adoptedOperations()}.
     */
    public void logOperationStart(Duration now, OperationKind kind, TrackedOperation operation) {
        var entry = new RequestedOperation(kind, operation);
        boolean isAlreadyLogged = operationIds.putIfAbsent(operation, operationIds.size() + 1) != null;
        if (isAlreadyLogged) {
            adoptedOperations.add(entry);
            return;
        }
        operationLog.onStarted(operation, /* index= */ requested.size());
        requested.add(entry);
        openOperations.add(entry);
        var dead = operation.deadNode().filter(node -> !node.equals(operation.node()));
        events.accept(new RunEvent.OperationStarted(
                now, operation.node(), entry.name(), dead, /* operationId= */ requested.size()));
    }

    public void logOperationEnd(Duration now, RequestedOperation entry, Outcome outcome) {
        openOperations.remove(entry);
        operationLog.onEnded(entry.operation());
        events.accept(endOf(entry, now, outcome));
        gossip.onNodeChanged(now);
    }

    private RunEvent endOf(RequestedOperation entry, Duration at, Outcome outcome) {
        var operation = entry.operation();
        return new RunEvent.OperationEnded(
                at,
                operation.node(),
                entry.name(),
                Expectation.Outcome.of(outcome),
                outcome.reason(),
                Objects.requireNonNull(operationIds.get(operation)));
    }

    /** Records that a step was left out: its node is not in the ring, or its condition has expired. */
    public void logLeftOutStep(Step step, String reason) {
        leftOutSteps.add(step);
        var node = step.node().orElseGet(() -> ring.nodes().iterator().next().id());
        events.accept(new RunEvent.StepReached(ring.now(), node, step.action().name(), "left out, because " + reason));
    }

    /** Records that a step has stopped waiting for the live nodes to learn of a topology change. */
    public void logStartWithoutAgreement(OperatorAction change, Step next) {
        events.accept(new RunEvent.StepReached(
                ring.now(),
                change.node(),
                change.name(),
                "the live nodes still disagree on the ring; " + next.label() + " waits no longer"));
    }

    public List<Step> leftOutSteps() {
        return List.copyOf(leftOutSteps);
    }

    /** Logs a {@code set} step for one of its nodes. */
    public void logSettingChange(NodeId node, SettingChange change, boolean isReached) {
        var values = new StringJoiner(", ");
        change.values().forEach((name, value) -> values.add(name + " = " + value));
        var text = isReached ? values.toString() : "left out, because the node is not running or is paused";
        events.accept(new RunEvent.StepReached(ring.now(), node, change.name(), text));
    }

    public void logFaultStart(RunEvent.FaultStarted start) {
        listener.onEvent(start);
    }

    public void logFaultEnd(Duration now, RunEvent.FaultStarted start) {
        listener.onEvent(
                new RunEvent.FaultEnded(now, start.fault(), start.detail(), start.whom(), Optional.of(start.at())));
    }

    /** Returns a log of the changes of load and ownership since the start of the run. */
    public NodeLog nodeLog(List<RunResult.NodeRun> initialNodes) {
        return new NodeLog(events, initialNodes);
    }

    public void logViolation(Duration now, String invariant, Violation violation) {
        events.accept(new RunEvent.InvariantViolated(now, invariant, violation));
        hasNewEvents = true;
    }

    public void onEvent(Duration now, Clients.Event event) {
        if (event instanceof Clients.Counted counted) {
            RunEvent.RequestsCounted.of(now, counted.interval(), counted.requests(), counted.unchecked())
                    .forEach(events);
        } else {
            hasNewEvents = true;
        }
    }

    /** Makes {@link #hasNewEvents} true, for an event that is not logged but that the runner must react to. */
    public void signalNewEvent() {
        hasNewEvents = true;
    }

    /** Clears the flag that signals new events. */
    public void clearNewEvents() {
        hasNewEvents = false;
    }

    /** Returns the nodes that have started a range movement since the previous call, and forgets them. */
    public List<NodeId> takeMovingNodes() {
        var nodes = List.copyOf(movingNodes);
        movingNodes.clear();
        return nodes;
    }

    public boolean hasNewEvents() {
        return hasNewEvents;
    }

    /** Returns whether the event ends a restart or a repair. */
    public boolean endsRestartOrRepair(Node.Event event) {
        if (event instanceof Node.ModeChanged changed) {
            return changed.mode() == Mode.NORMAL && ring.node(changed.node()).startCount() > 1;
        }
        return event instanceof Node.OperationProgressed progress
                && progress.request() instanceof Repair
                && progress.event() instanceof Operation.Ended;
    }

    /** Returns whether the node has sent or received any streamed data. */
    public boolean hasStreamed(NodeId node) {
        return streamingNodes.contains(node);
    }

    public List<Observations.ModeSince> modesOf(NodeId node) {
        return modes.getOrDefault(node, List.of());
    }

    public List<RequestedOperation> requested() {
        return Collections.unmodifiableList(requested);
    }

    /** Returns the requests that found their operation running or completed, because the node had begun it by itself. */
    public List<RequestedOperation> adoptedOperations() {
        return Collections.unmodifiableList(adoptedOperations);
    }

    /** Returns a snapshot of the operations whose end has not been logged, oldest first. */
    public List<RequestedOperation> openOperations() {
        return List.copyOf(openOperations);
    }

    /** Records that a step was left out because its condition has expired. */
    public void logExpiredStep(Step step, String reason) {
        logLeftOutStep(step, reason);
        deviations.add(new Deviation(ring.now(), step.action().name(), step.node(), /* isAdded= */ false, reason));
    }

    /** Records and logs a step that the run performs on a node although the timeline does not contain it. */
    public void logAddedStep(String action, NodeId node, String reason) {
        deviations.add(new Deviation(ring.now(), action, Optional.of(node), /* isAdded= */ true, reason));
        events.accept(new RunEvent.StepReached(ring.now(), node, action, "added by RingSim, because " + reason));
    }

    public List<Deviation> deviations() {
        return List.copyOf(deviations);
    }

    /** Returns the record of the faults, which the fault injector writes. */
    public FaultHistory faults() {
        return faults;
    }

    /** Returns the stream sessions that have ended, in that order. */
    public List<RunResult.SessionRun> endedSessions() {
        return activity.endedSessions();
    }

    /**
     * Ends the operations whose outcome has not been logged, and returns all operations for the run's result. Each stream
     * session is attributed to the operation that started it.
     *
     * @param isExpected tests whether the scenario expects an operation's outcome
     * @param explain adds what the simulation knows to the reason of an ended operation
     */
    public List<RunResult.OperationRun> concludeOperations(
            Duration now,
            BiPredicate<RequestedOperation, Expectation.Outcome> isExpected,
            BiFunction<TrackedOperation, String, String> explain) {
        applyUnloggedOutcomes();

        var runs = new ArrayList<RunResult.OperationRun>();
        for (var run : activity.operations(now)) {
            // Both lists are in the order in which the operations started.
            var entry = requested.get(runs.size());
            var reason = entry.operation().isDone()
                    ? explain.apply(entry.operation(), run.reason())
                    : entry.operation().step();
            var failure = entry.operation().outcome().flatMap(FailedOperation::failureOf);
            runs.add(run.withAssessment(
                    isExpected.test(entry, run.outcome()), reason, limits.limitsOf(entry.operation(), run), failure));
        }
        return runs;
    }

    /** Ends the operations whose outcome is known but not logged, as when a failed test ends the run. */
    private void applyUnloggedOutcomes() {
        for (var entry : openOperations) {
            var operation = entry.operation();
            var outcome = operation.outcome();
            if (outcome.isPresent()) {
                activity.onEvent(endOf(entry, operation.endedAt().orElseThrow(), outcome.get()));
            }
        }
    }

    /** Returns whether the event completes the replacement or removal of a dead node. */
    public static boolean hasRestoredDeadNode(Node.Event event) {
        return completes(event, request -> request.deadNode().isPresent());
    }

    /** Returns whether the event completes an operation that streams ranges to their new replicas. */
    public static boolean hasHandedOverRanges(Node.Event event) {
        return completes(
                event,
                request -> request.kind().has(Effect.STREAMS_GAINED_RANGES)
                        || request.kind().has(Effect.REASSIGNS_RANGES));
    }

    private static boolean completes(Node.Event event, Predicate<Request> test) {
        return event instanceof Node.OperationProgressed progress
                && progress.event() instanceof Operation.Ended ended
                && ended.outcome() instanceof Operation.Completed
                && test.test(progress.request());
    }
}
