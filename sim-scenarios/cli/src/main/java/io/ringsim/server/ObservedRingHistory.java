package io.ringsim.server;

import io.ringsim.history.NodeEventTranslator;
import io.ringsim.history.RunEvent;
import io.ringsim.history.RunResult;
import io.ringsim.history.RunResult.NodeRun;
import io.ringsim.history.SessionLog;
import io.ringsim.host.LiveRing;
import io.ringsim.node.Mode;
import io.ringsim.node.Node;
import io.ringsim.operation.Request;
import io.ringsim.report.LiveSnapshot;
import io.ringsim.report.RunRecord;
import io.ringsim.ring.Keyspace;
import io.ringsim.ring.NodeId;
import io.ringsim.scenario.Fault;
import io.ringsim.scenario.FaultTarget;
import io.ringsim.scenario.Impact;
import io.ringsim.scenario.KeyspaceSpec.Replication;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * The history of the ring as one host observed it: nodes joining, leaving, going down and coming up, and the streams
 * and operations of the host's own nodes. After {@link #EVENTS_MAX} events, or when the replication that it shows changes, the history restarts from the current state
 * of the ring.
 */
final class ObservedRingHistory {
    static final int EVENTS_MAX = 5_000;

    private final String title;

    /** The local nodes whose running operation has been recorded. */
    private final Set<NodeId> operating = new TreeSet<>();

    private SessionLog sessions = new SessionLog(this::write, this::elapsed, false);
    private RunRecord record = new RunRecord();
    private Map<NodeId, NodeRun> nodes = new LinkedHashMap<>();
    private Replication replication = Replication.NONE;
    private Duration startTime = Duration.ZERO;
    private Duration now = Duration.ZERO;
    private int events = EVENTS_MAX;

    ObservedRingHistory(String title) {
        this.title = title;
    }

    /** Records an event of a local node. */
    void onEvent(Duration at, Node.Event event) {
        if (nodes.isEmpty()) {
            return;
        }
        now = at;
        NodeEventTranslator.translate(elapsed(), event).ifPresent(translated -> {
            if (event instanceof Node.OperationProgressed moved) {
                onOperation(moved.node(), moved.request(), translated);
            } else {
                sessions.onEvent(translated);
            }
        });
    }

    /** Records an operation from its first step to its end, under the name and the node that it has in a scenario. */
    private void onOperation(NodeId runner, Request request, RunEvent event) {
        var name = request.name().equals("join") ? "bootstrap" : request.name();
        if (event instanceof RunEvent.OperationEnded ended) {
            operating.remove(runner);
            write(new RunEvent.OperationEnded(elapsed(), request.node(), name, ended.outcome(), ended.reason(), 0));
        } else if (operating.add(runner)) {
            write(new RunEvent.OperationStarted(elapsed(), request.node(), name, Optional.empty(), 0));
        }
    }

    /** Records the changes between the previous snapshot of the ring and this snapshot. */
    void onSnapshot(Duration at, LiveRing ring) {
        var seen = new LinkedHashMap<NodeId, NodeRun>();
        ring.lines().forEach(line -> seen.put(line.node(), node(line)));
        if (seen.isEmpty()) {
            return;
        }
        now = at;
        var live = ring.from().isPresent() ? replication(ring.keyspaces()) : replication;
        if (events >= EVENTS_MAX || !live.equals(replication)) {
            replication = live;
            restart(at, seen);
        }
        seen.forEach((id, node) -> compare(Optional.ofNullable(nodes.get(id)), node));
        nodes.values().stream()
                .filter(previous -> !seen.containsKey(previous.node()))
                .forEach(this::recordDeparture);
        nodes = seen;
        record.onStreams(at.minus(startTime), sessions.activeStreams());
    }

    /** Returns the replication options of the first keyspace. The page does not show the strategy's name. */
    private static Replication replication(List<Keyspace> keyspaces) {
        return keyspaces.isEmpty()
                ? Replication.NONE
                : new Replication("", keyspaces.get(0).replication().options());
    }

    private void recordDeparture(NodeRun departed) {
        write(new RunEvent.StateChanged(elapsed(), departed.node(), Mode.DECOMMISSIONED));
        if (!departed.up()) {
            writeLiveness(departed.node(), true);
        }
    }

    private void restart(Duration at, Map<NodeId, NodeRun> seen) {
        startTime = at;
        events = 0;
        operating.clear();
        sessions = new SessionLog(this::write, this::elapsed, false);
        record = new RunRecord();
        record.onStart(List.copyOf(seen.values()));
        nodes = new LinkedHashMap<>(seen);
        write(new RunEvent.ScenarioStarted(elapsed(), title, "", "", replication));
        seen.values().stream().filter(node -> !node.up()).forEach(node -> writeLiveness(node.node(), false));
    }

    private static NodeRun node(LiveRing.Line line) {
        var endpoint = line.endpoint();
        return new NodeRun(
                line.node(),
                endpoint.location(),
                endpoint.tokens(),
                line.state().toUpperCase(java.util.Locale.ROOT),
                line.up(),
                endpoint.load(),
                0,
                0,
                line.owns());
    }

    private void compare(Optional<NodeRun> before, NodeRun node) {
        if (before.filter(previous -> previous.state().equals(node.state())).isEmpty()) {
            var tokens = node.tokens().stream().map(Object::toString).toList();
            write(new RunEvent.StateChanged(elapsed(), node.node(), Mode.valueOf(node.state()), tokens, "", ""));
        }
        if (before.map(NodeRun::up).orElse(true) != node.up()) {
            writeLiveness(node.node(), node.up());
        }
    }

    /** Records a node's downtime as a fault, which is how the page displays it. */
    private void writeLiveness(NodeId node, boolean isUp) {
        write(
                isUp
                        ? new RunEvent.FaultEnded(
                                elapsed(), "down", node.value(), FaultTarget.of(node), Optional.empty())
                        : new RunEvent.FaultStarted(
                                elapsed(),
                                "down",
                                node.value(),
                                FaultTarget.of(node),
                                Impact.DOWN,
                                Fault.Injection.LASTING));
    }

    private Duration elapsed() {
        return now.minus(startTime);
    }

    private void write(RunEvent event) {
        events++;
        record.onEvent(event);
    }

    /** Returns the current ring and the recorded history. */
    LiveSnapshot snapshot() {
        var run = RunResult.undecided(title, 0, "", elapsed(), new ArrayList<>(nodes.values()));
        return new LiveSnapshot(LiveSnapshot.of(record, run), Optional.empty());
    }
}
