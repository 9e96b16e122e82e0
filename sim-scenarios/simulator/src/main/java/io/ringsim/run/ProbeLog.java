package io.ringsim.run;

import io.ringsim.probe.Probe;
import io.ringsim.process.RunningRing;
import io.ringsim.ring.NodeId;
import io.ringsim.scenario.CqlStep;
import io.ringsim.scenario.Fault;
import io.ringsim.scenario.OperatorAction;
import io.ringsim.scenario.Step;
import io.ringsim.scenario.generate.NodeStage;
import java.time.Duration;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Records the probes that the nodes of a run reach, and counts its moves. A move is the kind of a step together with
 * the {@link NodeStage} of its node, and is reported like a probe.
 */
final class ProbeLog {
    private record Visit(Probe probe, NodeId node) {}

    private final RunningRing ring;
    private final Map<Probe, Long> counts = new EnumMap<>(Probe.class);
    private final Map<Visit, Duration> lastTimes = new HashMap<>();
    private final SortedMap<String, Long> moveCounts = new TreeMap<>();
    private boolean hasNewVisits;

    ProbeLog(RunningRing ring) {
        this.ring = ring;
        ring.probes().observeProbes(this::onProbe);
    }

    private void onProbe(Probe probe, Optional<NodeId> owner) {
        counts.merge(probe, 1L, Long::sum);
        owner.ifPresent(node -> {
            hasNewVisits = true;
            lastTimes.put(new Visit(probe, node), ring.now());
        });
    }

    /** Counts one move for each node of a step that is about to start. */
    void onStep(Step step) {
        if (step.action() instanceof CqlStep statement) {
            countMove(NodeStage.actionNameOf(statement.kind()), statement.node());
        } else if (step.action() instanceof Fault fault) {
            fault.target().nodes().forEach(node -> countMove(fault.name(), node));
        } else if (step.action() instanceof OperatorAction operation) {
            countMove(
                    operation.name(),
                    operation instanceof OperatorAction.Replace replace ? replace.dead() : operation.node());
        }
    }

    private void countMove(String move, NodeId id) {
        boolean isInitial = ring.design().members().stream()
                .anyMatch(member -> member.node().equals(id));
        var stage = ring.find(id).map(node -> NodeStage.of(node, isInitial)).orElse(NodeStage.STARTING);
        moveCounts.merge(stage.probeNameOf(move), 1L, Long::sum);
    }

    /** Returns whether the node has reached the probe at the current instant. */
    boolean isAt(NodeId node, Probe probe) {
        return ring.now().equals(lastTimes.get(new Visit(probe, node)));
    }

    /** Returns whether a node has reached a probe since the previous call. */
    boolean takeNewVisits() {
        boolean hasAny = hasNewVisits;
        hasNewVisits = false;
        return hasAny;
    }

    /** Returns how often each probe was reached, by name. */
    SortedMap<String, Long> counts() {
        var byName = new TreeMap<>(moveCounts);
        counts.forEach((probe, count) -> byName.put(probe.toString(), count));
        return byName;
    }
}
