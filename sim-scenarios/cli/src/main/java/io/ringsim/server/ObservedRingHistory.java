package io.ringsim.server;

import io.ringsim.history.NodeEventTranslator;
import io.ringsim.history.NodeLog;
import io.ringsim.history.RunEvent;
import io.ringsim.history.RunResult;
import io.ringsim.history.RunResult.NodeRun;
import io.ringsim.history.SessionLog;
import io.ringsim.host.LiveRing;
import io.ringsim.host.LiveRing.Line;
import io.ringsim.node.Mode;
import io.ringsim.node.Node;
import io.ringsim.operation.Request;
import io.ringsim.report.LiveSnapshot;
import io.ringsim.report.RunRecord;
import io.ringsim.ring.NodeId;
import io.ringsim.scenario.Fault;
import io.ringsim.scenario.FaultTarget;
import io.ringsim.scenario.Impact;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The history of the ring as one host observed it: nodes joining, leaving, going down and coming up, and the streams
 * and operations of the host's own nodes. The history consists of the same events as the record of a simulation, so
 * that the same web page can show both.
 *
 * <p>The history starts with the first snapshot of a ring that has nodes. It restarts from the current state of the ring
 * after {@link #MAX_EVENTS} events.
 *
 * <p>A parameter named {@code now} is a time on the caller's clock. A parameter named {@code elapsed} is the time since
 * the start of the history. Not thread-safe.
 */
final class ObservedRingHistory {
    static final int MAX_EVENTS = 5_000;

    /** Only the operations of a simulation are numbered. */
    private static final int NO_OPERATION_ID = 0;

    private final String title;

    /** The local nodes whose running operation has been recorded. */
    private final Set<NodeId> nodesWithOperation = new TreeSet<>();

    private SessionLog sessions = newSessionLog();
    private RunRecord record = new RunRecord();
    private NodeLog nodeLog = new NodeLog(this::write, List.of());
    /** The nodes of the latest snapshot. */
    private Map<NodeId, Line> nodes = new LinkedHashMap<>();

    private Duration startTime = Duration.ZERO;

    /** The time of the latest event or snapshot, at which the history ends. */
    private Duration endTime = Duration.ZERO;

    private int eventCount;

    ObservedRingHistory(String title) {
        this.title = title;
    }

    private SessionLog newSessionLog() {
        // The host's events report the progress of files, but not the individual chunks on the network.
        return new SessionLog(this::write, this::duration, /* seesChunks= */ false);
    }

    private boolean hasStarted() {
        return !nodes.isEmpty();
    }

    /** Records an event of a local node. Ignores the event if the history has not started. */
    void onEvent(Duration now, Node.Event event) {
        if (!hasStarted()) {
            return;
        }
        endTime = now;
        var elapsed = now.minus(startTime);
        var runEvent = NodeEventTranslator.translate(elapsed, event);
        if (runEvent.isEmpty()) {
            return;
        }
        if (event instanceof Node.OperationProgressed progress) {
            recordOperation(elapsed, progress.node(), progress.request(), runEvent.get());
        } else {
            sessions.onEvent(event, runEvent.get());
        }
    }

    /**
     * Records the first event of an operation as its start, and records its end. As in a scenario, a join is called
     * {@code bootstrap}, and the operation is attributed to the node of the request, which need not be the runner.
     */
    private void recordOperation(Duration elapsed, NodeId runner, Request request, RunEvent event) {
        var name = request.name().equals("join") ? "bootstrap" : request.name();
        if (event instanceof RunEvent.OperationEnded ended) {
            nodesWithOperation.remove(runner);
            write(new RunEvent.OperationEnded(
                    elapsed, request.node(), name, ended.outcome(), ended.reason(), NO_OPERATION_ID));
        } else if (!nodesWithOperation.contains(runner)) {
            nodesWithOperation.add(runner);
            write(new RunEvent.OperationStarted(
                    elapsed, request.node(), name, /* dead= */ Optional.empty(), NO_OPERATION_ID));
        }
    }

    /** Starts or restarts the history if necessary, and records the changes since the previous snapshot. */
    void onSnapshot(Duration now, LiveRing ring) {
        var currentNodes = new LinkedHashMap<NodeId, Line>();
        ring.lines().forEach(line -> currentNodes.put(line.node(), line));
        if (currentNodes.isEmpty()) {
            return;
        }
        endTime = now;

        if (!hasStarted() || eventCount >= MAX_EVENTS) {
            restart(now, currentNodes);
        }
        var elapsed = now.minus(startTime);
        recordSnapshot(elapsed, currentNodes);
        ring.from().ifPresent(state -> nodeLog.onView(elapsed, state));
    }

    private void recordSnapshot(Duration elapsed, Map<NodeId, Line> currentNodes) {
        currentNodes.forEach((id, node) -> recordChanges(elapsed, Optional.ofNullable(nodes.get(id)), node));
        for (var previous : nodes.values()) {
            if (!currentNodes.containsKey(previous.node())) {
                recordDeparture(elapsed, previous);
            }
        }
        nodes = currentNodes;
        var ownership = new TreeMap<NodeId, Double>();
        for (var node : currentNodes.values()) {
            nodeLog.onLoad(elapsed, node.node(), node.endpoint().load());
            ownership.put(node.node(), node.owns());
        }
        nodeLog.onOwnership(elapsed, ownership);
        record.onStreams(elapsed, sessions.activeStreams());
    }

    private void recordDeparture(Duration elapsed, Line departed) {
        write(new RunEvent.StateChanged(elapsed, departed.node(), Mode.DECOMMISSIONED));
        if (!departed.up()) {
            recordUp(elapsed, departed.node()); // ends the downtime, which the page would otherwise show forever
        }
    }

    /** Discards the history, and starts a new one whose initial ring consists of the given nodes. */
    private void restart(Duration now, Map<NodeId, Line> currentNodes) {
        startTime = now;
        eventCount = 0;
        nodesWithOperation.clear();
        sessions = newSessionLog();
        record = new RunRecord();
        nodes = currentNodes;
        record.onStart(nodeRuns());
        nodeLog = new NodeLog(this::write, nodeRuns());
        for (var node : currentNodes.values()) {
            if (!node.up()) {
                recordDown(Duration.ZERO, node.node());
            }
        }
    }

    private List<NodeRun> nodeRuns() {
        return nodes.values().stream().map(ObservedRingHistory::toNodeRun).toList();
    }

    private static NodeRun toNodeRun(Line line) {
        var endpoint = line.endpoint();
        return new NodeRun(
                line.node(),
                endpoint.location(),
                endpoint.tokens(),
                line.mode().name(),
                line.up(),
                endpoint.load(),
                /* bytesIn= */ 0,
                /* bytesOut= */ 0,
                line.owns());
    }

    private void recordChanges(Duration elapsed, Optional<Line> previousNode, Line node) {
        if (previousNode.isEmpty() || previousNode.get().mode() != node.mode()) {
            var tokens = node.endpoint().tokens().stream().map(Object::toString).toList();
            write(new RunEvent.StateChanged(
                    elapsed, node.node(), node.mode(), tokens, /* datacenter= */ "", /* rack= */ ""));
        }
        boolean wasUp = previousNode.map(Line::up).orElse(true);
        if (wasUp && !node.up()) {
            recordDown(elapsed, node.node());
        } else if (!wasUp && node.up()) {
            recordUp(elapsed, node.node());
        }
    }

    /** Records the start of a node's downtime as a fault, which is how the page displays it. */
    private void recordDown(Duration elapsed, NodeId node) {
        write(new RunEvent.FaultStarted(
                elapsed, "down", node.value(), FaultTarget.of(node), Impact.DOWN, Fault.Injection.LASTING));
    }

    private void recordUp(Duration elapsed, NodeId node) {
        write(new RunEvent.FaultEnded(elapsed, "down", node.value(), FaultTarget.of(node), Optional.empty()));
    }

    private Duration duration() {
        return endTime.minus(startTime);
    }

    private void write(RunEvent event) {
        eventCount++;
        record.onEvent(event);
    }

    /** Returns the current ring and the recorded history. */
    LiveSnapshot snapshot() {
        var run = RunResult.undecided(title, /* seed= */ 0, /* reason= */ "", duration(), nodeRuns());
        return new LiveSnapshot(record.snapshot(run), Optional.empty());
    }
}
