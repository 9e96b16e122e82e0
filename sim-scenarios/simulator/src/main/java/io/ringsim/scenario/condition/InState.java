package io.ringsim.scenario.condition;

import io.ringsim.node.Node;
import io.ringsim.ring.NodeId;
import io.ringsim.scenario.Condition;
import io.ringsim.scenario.NodeState;
import io.ringsim.scenario.Observations;
import io.ringsim.scenario.OperatorAction;
import io.ringsim.scenario.Step;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** True when every running node sees the node in the given state. */
public record InState(NodeId node, NodeState state) implements Condition {
    private static final String IS = "is ";

    static Optional<Function<NodeId, Condition>> read(String description) {
        if (!description.startsWith(IS)) {
            return Optional.empty();
        }
        var state = NodeState.read(description.substring(IS.length()));
        return Optional.of(node -> new InState(node, state));
    }

    @Override
    public String subject() {
        return node.value();
    }

    @Override
    public String description() {
        return IS + state;
    }

    @Override
    public boolean holds(Observations run) {
        return isImminent(run)
                && run.nodeStates().stream()
                        .allMatch(candidate -> candidate.mode().hasLeft() || isSeenBy(candidate));
    }

    /**
     * Returns whether the node itself has reached the state, even if its peers have not seen that yet. A node that is
     * being removed counts as LEFT.
     */
    @Override
    public boolean isImminent(Observations run) {
        return run.removalOf(node).isPresent()
                ? state == NodeState.LEFT
                : run.find(node).stream()
                        .anyMatch(candidate -> candidate.isRunning() && candidate.mode() == state.mode());
    }

    private boolean isSeenBy(Node.State observer) {
        var view = observer.knowledge().view();
        boolean isMember = view.ring().isMember(node);
        return switch (state) {
            case JOINING -> view.joining().containsKey(node);
            case NORMAL ->
                isMember && !view.leaving().contains(node) && !view.moving().containsKey(node);
            case LEAVING -> view.leaving().contains(node);
            case MOVING -> view.moving().containsKey(node);
            case LEFT -> !isMember && !view.joining().containsKey(node);
        };
    }

    @Override
    public Optional<String> findProblem(List<Step> timeline) {
        boolean isPossible = state == NodeState.NORMAL || timeline.stream().anyMatch(this::isCausedBy);
        return isPossible ? Optional.empty() : Optional.of("no step makes " + node + " " + state);
    }

    private boolean isCausedBy(Step step) {
        return step.action() instanceof OperatorAction operation
                && operation.node().equals(node)
                && operation.leadsTo(state);
    }
}
