package io.ringsim.scenario.fault;

import static io.ringsim.scenario.fault.FaultKeys.NODE;

import io.ringsim.ring.NodeId;
import io.ringsim.scenario.Fault;
import io.ringsim.scenario.Impact;
import io.ringsim.scenario.InjectionContext;
import io.ringsim.scenario.Step;
import java.util.List;
import java.util.Optional;

/** Starts the process of a node that has crashed or stopped, or of a host for the first time. */
public record Start(NodeId node) implements NodeFault {
    static final String NAME = "start";
    static final FaultKind<Start> KIND = new FaultKind<>(
            NAME, Start.class, NODE.map(Start::new, Start::node), /* generator= */ null, Faults.Scope.PROCESS);

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public List<NodeId> restartedNodes() {
        return List.of(node);
    }

    @Override
    public Impact impact() {
        return Impact.NONE;
    }

    @Override
    public boolean ends(Fault other) {
        return other.crashedNodes().contains(node);
    }

    @Override
    public void inject(InjectionContext context) {
        context.findTarget(this, node).ifPresent(target -> {
            target.nodesInProcess().forEach(member -> context.endFaults(new Start(member.id())::ends));
            Crash.restartIfDown(target);
        });
    }

    @Override
    public Optional<String> findProblem(List<Step> timeline) {
        return Fault.anyStepCrashes(timeline, node) ? Optional.empty() : Optional.of("no step crashes " + node);
    }
}
