package io.ringsim.scenario.log;

import io.ringsim.node.Mode;
import io.ringsim.node.Node;
import io.ringsim.operation.Operation;
import io.ringsim.operation.Operation.Outcome;
import io.ringsim.operation.Operation.Streaming;
import io.ringsim.operation.Request;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Token;
import io.ringsim.scenario.Expectation;
import io.ringsim.scenario.Fault;
import io.ringsim.scenario.KeyspaceSpec;
import io.ringsim.scenario.Observations;
import io.ringsim.scenario.Scenario;
import io.ringsim.scenario.Step;
import io.ringsim.sim.RingListener;
import io.ringsim.sim.RunningOperation;
import io.ringsim.sim.SimulatedNode;
import io.ringsim.sim.SimulatedRing;
import io.ringsim.spi.Membership;
import io.ringsim.spi.RangeStreamer;
import io.ringsim.spi.RangeStreamer.Prepared;
import io.ringsim.spi.RangeStreamer.Progress;
import io.ringsim.workload.Clients;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.function.Consumer;

/** Records the events of a run for reports, and forwards them to the {@link RunListener} as they occur. */
public final class RunLog implements RingListener {
    /** A requested operation and its name in the scenario file. */
    public record RequestedOperation(String word, RunningOperation operation) {}

    private final Consumer<RunEvent> events;
    private final SimulatedRing ring;
    private final SortedMap<NodeId, List<Observations.ModeSince>> modes = new TreeMap<>();
    private final TreeSet<NodeId> streaming = new TreeSet<>();
    private final List<RequestedOperation> requested = new ArrayList<>();
    private final Set<RunningOperation> known = new HashSet<>();
    private final Set<RequestedOperation> open = new LinkedHashSet<>();
    private final SessionLog sessions;
    private final GossipLog gossip;
    private final LoadLog load;
    private final TreeSet<String> plans = new TreeSet<>();
    private final List<RunResult.FaultRun> faults = new ArrayList<>();
    private final List<NodeId> movers = new ArrayList<>();
    private final List<Step> leftOut = new ArrayList<>();
    private boolean hasChanges;

    public RunLog(RunListener listener, SimulatedRing ring) {
        this.events = listener::onEvent;
        this.ring = ring;
        this.sessions = new SessionLog(events, ring::now);
        this.gossip = new GossipLog(events, ring::nodes);
        this.load = new LoadLog(events, ring);
    }

    /** Returns the stream session log, which the caller must also register as a network observer. */
    public SessionLog sessions() {
        return sessions;
    }

    /** Called after each actor turn. */
    public void afterTurn() {
        load.afterTurn();
    }

    /** Emits the first event, which describes the scenario. */
    public void began(Scenario scenario) {
        var keyspace = scenario.keyspaces().stream().findFirst();
        events.accept(new RunEvent.ScenarioStarted(
                Duration.ZERO,
                scenario.name(),
                scenario.description(),
                keyspace.map(KeyspaceSpec::name).orElse(""),
                keyspace.map(spec -> words(spec.replication())).orElse("")));
    }

    /** Formats a replication strategy: {@code NetworkTopologyStrategy dc1:3 dc2:2}. */
    private static String words(KeyspaceSpec.Replication replication) {
        var words = new StringBuilder(replication.className());
        replication
                .options()
                .forEach((name, factor) ->
                        words.append(' ').append(name).append(':').append(factor));
        return words.toString();
    }

    @Override
    public void onEvent(Duration now, Node.Event event) {
        if (event instanceof Node.ModeChanged changed) {
            modes.computeIfAbsent(changed.node(), any -> new ArrayList<>())
                    .add(new Observations.ModeSince(now, changed.mode()));
            events.accept(stateChanged(now, ring.node(changed.node()), changed.mode()));
            hasChanges = true;
        } else if (event instanceof Node.OperationProgressed moved) {
            if (moved.event() instanceof Operation.Step step) {
                events.accept(new RunEvent.StepReached(now, moved.node(), moved.operation(), step.text()));
                hasChanges = true;
            } else if (moved.event() instanceof Streaming streams) {
                onStreaming(now, moved.node(), moved.request(), streams.event());
            }
        } else if (event instanceof Node.StreamedForPeer part) {
            onStreaming(now, part.node(), part.request(), part.event());
        } else if (event instanceof Node.Streamed streamed && streamed.event() instanceof Progress) {
            hasChanges |= streaming.add(streamed.node());
        }
    }

    @Override
    public void onMembershipEvent(Duration now, NodeId node, Membership.Event event) {
        gossip.onMembershipEvent(now, node, event);
    }

    @Override
    public void onRestartStep(Duration now, RunningOperation restart) {
        events.accept(new RunEvent.StepReached(now, restart.node(), restart.name(), restart.step()));
    }

    private static RunEvent stateChanged(Duration now, SimulatedNode node, Mode mode) {
        if (mode != Mode.JOINING && mode != Mode.NORMAL) {
            return new RunEvent.StateChanged(now, node.id(), mode);
        }
        var tokens = node.tokens().stream().map(Token::toString).toList();
        var location = node.location();
        return new RunEvent.StateChanged(now, node.id(), mode, tokens, location.datacenter(), location.rack());
    }

    private void onStreaming(Duration now, NodeId node, Request request, RangeStreamer.Event streams) {
        hasChanges = true;
        boolean changesPlace =
                !request.isRunByAnotherNode() && !request.statuses().isEmpty();
        if (streams instanceof Prepared prepared && plans.add(prepared.plan()) && changesPlace) {
            movers.add(node);
        }
        sessions.onActivity(now, node, request, streams);
    }

    /**
     * Records the start of an operation. Forcing a removal continues the original operation, so it is not recorded
     * again.
     */
    public void requested(Duration now, String word, RunningOperation operation) {
        if (!known.add(operation)) {
            return;
        }
        var entry = new RequestedOperation(word, operation);
        requested.add(entry);
        open.add(entry);
        var dead = operation.dead().filter(node -> !node.equals(operation.node()));
        events.accept(new RunEvent.OperationStarted(now, operation.node(), word, dead));
    }

    public void ended(Duration now, RequestedOperation entry, Outcome outcome) {
        open.remove(entry);
        events.accept(new RunEvent.OperationEnded(
                now, entry.operation().node(), entry.word(), Expectation.Outcome.of(outcome), outcome.reason()));
    }

    /** Records that a step on a group of nodes has left out one of them. */
    public void leaveOut(Step step) {
        leftOut.add(step);
        events.accept(new RunEvent.StepReached(
                ring.now(),
                step.node().orElseThrow(),
                step.action().name(),
                "left out, because the node is not in the ring"));
    }

    public List<Step> leftOut() {
        return List.copyOf(leftOut);
    }

    public void faultBegan(RunEvent.FaultStarted start) {
        events.accept(start);
        if (start.injection() != Fault.Injection.LASTING) {
            faults.add(start.until(start.at()));
        }
    }

    public void faultEnded(Duration now, RunEvent.FaultStarted start) {
        faults.add(start.until(now));
        if (!now.equals(start.at())) {
            events.accept(new RunEvent.FaultEnded(now, start.fault(), start.detail(), start.whom()));
        }
    }

    public void violated(Duration now, String invariant, String detail) {
        events.accept(new RunEvent.InvariantViolated(now, invariant, detail));
        hasChanges = true;
    }

    public void onEvent(Duration now, Clients.Event event) {
        if (event instanceof Clients.Counted some) {
            RunEvent.RequestsCounted.of(now, some.interval(), some.requests()).forEach(events);
        } else {
            hasChanges = true;
        }
    }

    /** Clears the flag that signals new events. */
    public void clearNewEvents() {
        hasChanges = false;
    }

    /** Returns the nodes that have started a range movement since the previous call. */
    public List<NodeId> takeMovers() {
        var taken = List.copyOf(movers);
        movers.clear();
        return taken;
    }

    public boolean hasNewEvents() {
        return hasChanges;
    }

    /** Returns whether the node has sent or received any streamed data. */
    public boolean hasStreamed(NodeId node) {
        return streaming.contains(node);
    }

    public List<Observations.ModeSince> modesOf(NodeId node) {
        return modes.getOrDefault(node, List.of());
    }

    public List<RequestedOperation> requested() {
        return Collections.unmodifiableList(requested);
    }

    /** Returns a snapshot of the operations whose end has not been logged, oldest first. */
    public List<RequestedOperation> openOperations() {
        return List.copyOf(open);
    }

    public List<ResourceUse> resources() {
        return load.summary();
    }

    public List<RunResult.FaultRun> faults() {
        return List.copyOf(faults);
    }

    /**
     * Returns the operations for the run's result. Each stream session is attributed to the operation that started
     * it.
     *
     * @param isExpected tests whether the scenario expects an operation's outcome
     */
    public List<RunResult.OperationRun> operations(
            Duration now, BiPredicate<RequestedOperation, Expectation.Outcome> isExpected) {
        var runs = new ArrayList<RunResult.OperationRun>();
        for (var one : requested) {
            var operation = one.operation();
            var end = operation.ended().orElse(now);
            var outcome = operation.outcome().map(Expectation.Outcome::of).orElse(Expectation.Outcome.UNFINISHED);
            runs.add(new RunResult.OperationRun(
                    one.word(),
                    operation.node(),
                    outcome,
                    isExpected.test(one, outcome),
                    operation.outcome().map(Outcome::reason).orElseGet(operation::step),
                    operation.started(),
                    end,
                    sessions.of(operation.node()).stream()
                            .filter(session ->
                                    startedBy(session).filter(operation::equals).isPresent())
                            .map(SessionLog.EndedSession::run)
                            .toList()));
        }
        return runs;
    }

    /** Returns the first operation of the session's type and node that was running when the session began. */
    private Optional<RunningOperation> startedBy(SessionLog.EndedSession session) {
        var request = session.request();
        var began = session.run().started();
        return requested.stream()
                .map(RequestedOperation::operation)
                .filter(operation -> operation.is(request.getClass())
                        && operation.node().equals(request.node())
                        && operation.isBegun()
                        && operation.started().compareTo(began) <= 0
                        && operation.ended().orElse(began).compareTo(began) >= 0)
                .findFirst();
    }
}
