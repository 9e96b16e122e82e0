package io.ringsim.scenario.condition;

import io.ringsim.ring.NodeId;
import io.ringsim.scenario.Condition;
import io.ringsim.scenario.Observations;
import java.util.Optional;
import java.util.function.Function;

/** True once the node has sent or received its first byte of streamed data. */
public record Streams(NodeId node) implements Condition {
    static Optional<Function<NodeId, Condition>> read(String description) {
        return description.equals("streams") ? Optional.of(Streams::new) : Optional.empty();
    }

    @Override
    public String subject() {
        return node.value();
    }

    @Override
    public String description() {
        return "streams";
    }

    @Override
    public boolean holds(Observations run) {
        return run.hasStreamed(node);
    }
}
