package io.ringsim.process;

import io.ringsim.operation.Operation;
import io.ringsim.operation.OperationKind;
import io.ringsim.operation.TopologyProtocol;
import io.ringsim.ring.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Creates operations that have no request and belong to no ring, for tests that start no simulation. */
public final class DetachedOperations {
    private DetachedOperations() {}

    public static TrackedOperation running(OperationKind kind, String node) {
        return new TrackedOperation(kind, new NodeId(node), Optional.empty(), Duration.ZERO, TopologyProtocol.LOG);
    }

    public static TrackedOperation completed(OperationKind kind, String node) {
        return ended(kind, node, new Operation.Completed(List.of()));
    }

    public static TrackedOperation refused(OperationKind kind, String node) {
        return ended(kind, node, new Operation.Refused("the node is down"));
    }

    private static TrackedOperation ended(OperationKind kind, String node, Operation.Outcome outcome) {
        var operation = running(kind, node);
        operation.end(outcome, Duration.ZERO);
        return operation;
    }
}
