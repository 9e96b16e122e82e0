package io.ringsim.live;

import io.ringsim.history.RunEvent;
import io.ringsim.history.RunListener;
import io.ringsim.history.RunResult;
import io.ringsim.history.RunResult.NodeRun;
import io.ringsim.process.NodeInspector;
import io.ringsim.process.RingInspector;
import io.ringsim.report.RunRecord;
import io.ringsim.report.StoredRun;
import io.ringsim.ring.NodeId;
import io.ringsim.scenario.Scenario;
import io.ringsim.trace.StepTrace;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Records the events, nodes and requests of one simulation of a {@link LiveRun}, and turns them into the views that the
 * user sees. Not thread-safe.
 */
final class PassRecorder {
    /**
     * The published state of a simulation.
     *
     * @param events the number of events simulated so far
     * @param idle whether no operation is running and no step is left
     * @param past the events that were logged before the time of this view
     */
    record View(StoredRun run, List<StepTrace.Traced> requests, long events, boolean idle, List<RunEvent> past) {
        Duration time() {
            return run.result().virtualTime();
        }
    }

    /** An event, and the time at which it was logged, which can be later than the event's own time. */
    private record Logged(Duration time, RunEvent event) {}

    private final Scenario scenario;
    private final RunRecord record = new RunRecord();
    private final List<Logged> log = new ArrayList<>();
    private final Map<NodeId, NodeRun> nodes = new LinkedHashMap<>();

    // Both are empty until the runner has created the ring.
    private Optional<RingInspector> ring = Optional.empty();
    private Optional<StepTrace> trace = Optional.empty();

    PassRecorder(Scenario scenario) {
        this.scenario = scenario;
    }

    void onRing(RingInspector inspector) {
        ring = Optional.of(inspector);
        trace = Optional.of(new StepTrace(inspector));
        inspector.network().observe(trace.get());
    }

    void onStart(List<NodeRun> nodeRuns) {
        record.onStart(nodeRuns);
        nodeRuns.forEach(node -> nodes.put(node.node(), node));
    }

    void onEvent(RunEvent event) {
        record.onEvent(event);
        event.logText()
                .ifPresent(
                        any -> log.add(new Logged(ring.map(RingInspector::now).orElse(event.at()), event)));
        trace.ifPresent(requests -> requests.onEvent(event));
    }

    void onProgress(RunListener.Progress progress) {
        record.onStreams(progress.virtualTime(), progress.streams());
    }

    /** Returns the events that were logged before a time, in order. */
    List<RunEvent> loggedBefore(Duration time) {
        return log.stream()
                .filter(logged -> logged.time().compareTo(time) < 0)
                .map(Logged::event)
                .toList();
    }

    /** Returns whether a node exists, and its process does not run. */
    boolean isStopped(NodeId node) {
        return ring.orElseThrow().nodes().stream().anyMatch(other -> other.id().equals(node) && !other.isRunning());
    }

    /** Returns whether the request of a step still awaits its response. The ring must have been created. */
    boolean hasOpenRequests() {
        return trace.orElseThrow().hasOpenRequests();
    }

    /** Returns the view of a pass that has not ended, and so has no verdict yet. */
    View undecidedView(Duration time, long events, boolean idle) {
        return toView(undecidedResult(time), events, idle);
    }

    /** Returns a result without a verdict. Nodes added during the run count as up, and have no state or statistics. */
    private RunResult undecidedResult(Duration time) {
        var runsByNode = new LinkedHashMap<>(nodes);
        if (ring.isPresent()) {
            for (var node : ring.get().nodes()) {
                runsByNode.computeIfAbsent(node.id(), id -> withoutStatistics(node));
            }
        }
        return RunResult.undecided(
                scenario.name(), scenario.seed(), /* reason= */ "", time, List.copyOf(runsByNode.values()));
    }

    private static NodeRun withoutStatistics(NodeInspector node) {
        return new NodeRun(
                node.id(),
                node.location(),
                node.tokens(),
                /* state= */ "",
                /* up= */ true,
                /* load= */ 0,
                /* bytesIn= */ 0,
                /* bytesOut= */ 0,
                /* owns= */ 0);
    }

    View toView(RunResult result, long events, boolean idle) {
        var requests = trace.map(StepTrace::requests).orElse(List.of());
        return new View(record.snapshot(result), requests, events, idle, loggedBefore(result.virtualTime()));
    }
}
