package io.ringsim.scenario.condition;

import io.ringsim.input.Units;
import io.ringsim.ring.NodeId;
import io.ringsim.scenario.Condition;
import io.ringsim.scenario.Observations;
import io.ringsim.sim.RunningOperation;
import io.ringsim.sim.SimulatedNode;
import java.util.Optional;
import java.util.function.Function;

/**
 * True once the node has received the given fraction of the bytes of its stream plan. If the node runs no
 * operation, the plan may be that of another node's operation, such as a decommission.
 *
 * @param fraction from 0 to 1
 */
public record HasReceived(NodeId node, double fraction) implements Condition {
    private static final String HAS_RECEIVED = "has received ";

    static Optional<Function<NodeId, Condition>> read(String description) {
        if (!description.startsWith(HAS_RECEIVED)) {
            return Optional.empty();
        }
        double fraction = Units.fraction(description.substring(HAS_RECEIVED.length()));
        return Optional.of(node -> new HasReceived(node, fraction));
    }

    @Override
    public String subject() {
        return node.value();
    }

    @Override
    public String description() {
        return HAS_RECEIVED + Units.formatFraction(fraction);
    }

    @Override
    public boolean holds(Observations run) {
        var own = run.find(node).flatMap(SimulatedNode::operation);
        boolean isIdle = own.filter(operation -> !operation.isDone()).isEmpty();
        return (isIdle && run.ring().streams().hasReceived(node, fraction))
                || own.map(RunningOperation::progress)
                        .filter(progress -> progress.total() > 0 && progress.bytes() >= fraction * progress.total())
                        .isPresent();
    }
}
