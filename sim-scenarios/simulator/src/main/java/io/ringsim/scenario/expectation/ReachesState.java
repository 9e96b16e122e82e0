package io.ringsim.scenario.expectation;

import io.ringsim.ring.NodeId;
import io.ringsim.scenario.Expectation;
import io.ringsim.scenario.NodeState;
import io.ringsim.scenario.Observations;
import io.ringsim.scenario.OperatorAction;
import io.ringsim.sim.RunningOperation;
import io.ringsim.yaml.InlineYaml;
import io.ringsim.yaml.MappingSchema;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Expects a node to reach a state no later than {@code within} after the start of the run, and to still be in that
 * state at the end.
 */
public record ReachesState(NodeId node, NodeState state, Optional<Duration> within) implements Expectation {
    static final String KEY = "node";
    static final ExpectationKind KIND = new ExpectationKind(
            KEY,
            MappingSchema.EMPTY
                    .requiredKey(KEY, "word")
                    .requiredKey(
                            "state",
                            MappingSchema.enumOf(Stream.of(NodeState.values())
                                    .map(NodeState::toString)
                                    .toList()))
                    .optionalKey("within", "time"),
            ReachesState::read);

    static Optional<ReachesState> read(ExpectationKeys keys) {
        var node = keys.node(KEY);
        var within = keys.within();
        Optional<NodeState> state = keys.keys().require("state", "use state: NORMAL")
                ? keys.keys().read("state", NodeState::read)
                : Optional.empty();
        boolean isMoved = keys.timeline().stream()
                .anyMatch(step ->
                        step.action() instanceof OperatorAction operation && operation.leadsTo(NodeState.MOVING));
        if (state.filter(NodeState.MOVING::equals).isPresent() && !isMoved) {
            keys.keys().error("state", "no step makes a node MOVING", "expect another state");
            return Optional.empty();
        }
        return node.flatMap(id -> state.map(reached -> new ReachesState(id, reached, within)));
    }

    @Override
    public void write(InlineYaml expectation) {
        expectation.text(KEY, node.value()).put("state", state.toString());
        TimeLimits.write(expectation, within);
    }

    @Override
    public Premise premise() {
        return state == NodeState.NORMAL || state == NodeState.LEFT ? Premise.RING : Premise.TIMELINE;
    }

    @Override
    public Finding evaluate(Observations run) {
        var name = node + " is " + state + TimeLimits.format(within);
        var removed = run.removalOf(node).flatMap(RunningOperation::ended);
        if (removed.isPresent() && state == NodeState.LEFT) {
            return new Finding(
                            name,
                            !TimeLimits.isLate(removed.get(), within),
                            false,
                            "removed at " + TimeLimits.format(removed.get()))
                    .since(removed);
        }
        boolean isOpen = !TimeLimits.isLate(run.ring().now(), within);
        var history = run.modesOf(node);
        if (history.isEmpty()) {
            return new Finding(name, false, isOpen, node + " never started");
        }
        var last = history.get(history.size() - 1);
        if (last.mode() != state.mode()) {
            return new Finding(
                            name,
                            false,
                            isOpen,
                            "the node has been " + last.mode() + " since " + TimeLimits.format(last.at()))
                    .since(within.filter(late -> late.compareTo(run.ring().now()) < 0));
        }
        boolean isInTime = !TimeLimits.isLate(last.at(), within);
        return new Finding(name, isInTime, isInTime, "since " + TimeLimits.format(last.at()))
                .since(isInTime ? Optional.of(last.at()) : within);
    }

    @Override
    public boolean isOverdue(Observations run) {
        return TimeLimits.isLate(run.ring().now(), within) && evaluate(run).hasFailed();
    }
}
