package io.ringsim.run;

import io.ringsim.metric.Period;
import io.ringsim.process.RunningNode;
import io.ringsim.process.RunningRing;
import io.ringsim.scenario.ClientStep;
import io.ringsim.scenario.CqlStep;
import io.ringsim.scenario.Fault;
import io.ringsim.scenario.OperatorAction;
import io.ringsim.scenario.SettingChange;
import io.ringsim.scenario.Step;
import io.ringsim.scenario.fault.Start;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Passes each step to the object that executes its kind of action, and records when the steps have changed the ring. */
final class StepDispatcher {
    private record StartedStep(Duration at, StepProgress progress) {}

    private final RunParts parts;
    private final RunningRing ring;
    private final List<StartedStep> startedSteps = new ArrayList<>();

    StepDispatcher(RunParts parts) {
        this.parts = parts;
        this.ring = parts.ring;
    }

    /** Starts a step now, and returns its progress. */
    StepProgress start(Step step) {
        ring.steadyState().end();
        parts.sampler.sampleAtBoundary();
        parts.probes.onStep(step);
        var started = new StartedStep(ring.now(), execute(step));
        if (!(step.action() instanceof ClientStep.Wait)) {
            startedSteps.add(started);
        }
        return started.progress;
    }

    private StepProgress execute(Step step) {
        return switch (step.action()) {
            case CqlStep statement -> parts.statements.start(statement, step.retry())::get;
            case SettingChange change -> changeSettings(change);
            case ClientStep.Move move -> moveClients(move);
            case ClientStep client -> parts.stepClient.start(client);
            case Start start -> parts.operations.startNode(step, start);
            case Fault fault -> parts.faults.start(fault, step);
            case OperatorAction action -> parts.operations.start(step, action);
        };
    }

    private StepProgress moveClients(ClientStep.Move move) {
        parts.history.workloads().stream()
                .filter(running -> move.appliesTo(running.workload().name()))
                .forEach(running -> running.move(move.from(), move.datacenter()));
        ring.traffic().moveClients(table -> move.appliesTo(table.toString()), move.from(), move.datacenter());
        return parts.stepClient.start(move);
    }

    /** Changes the nodes that nodetool could reach, and logs the result for each node. */
    private StepProgress changeSettings(SettingChange change) {
        var now = ring.now();
        var presentNodes = ring.nodes().stream().filter(RunningNode::isPresent).map(RunningNode::id);
        for (var id : change.nodes().isEmpty() ? presentNodes.toList() : change.nodes()) {
            var reachableNode = ring.find(id).filter(node -> node.isRunning() && !node.isPaused());
            reachableNode.ifPresent(node -> node.reconfigure(change.applyTo(node.tuningAt(now))));
            parts.log.logSettingChange(id, change, reachableNode.isPresent());
        }
        return () -> Optional.of(now);
    }

    /**
     * Returns the period of each step and operation. A step that has not ended, such as a permanent fault, counts only
     * with the instant of its start.
     */
    List<Period> changePeriods() {
        var periods = new ArrayList<Period>();
        startedSteps.forEach(
                step -> periods.add(new Period(step.at, step.progress.endTime().orElse(step.at))));
        for (var requested : parts.log.requested()) {
            var operation = requested.operation();
            periods.add(new Period(operation.startedAt(), operation.endedAt().orElse(ring.now())));
        }
        return periods;
    }
}
