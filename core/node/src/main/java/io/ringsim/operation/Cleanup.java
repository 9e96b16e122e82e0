package io.ringsim.operation;

import io.ringsim.ring.Keyspace;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.RingView;
import io.ringsim.ring.movement.MovementPlan;
import io.ringsim.ring.movement.RangeMovement;
import io.ringsim.ring.movement.Refusal;
import io.ringsim.ring.movement.SourceChoice;
import java.util.List;
import java.util.stream.Stream;
import org.apiguardian.api.API;

/**
 * A request to delete the data in ranges that a member no longer replicates, like {@code nodetool cleanup}. The request
 * is rejected while the node has pending ranges, because their data would be deleted too. The profiles of Cassandra
 * versions before 3.11 lack this check. A running cleanup stops if
 * the node gets pending ranges. Immutable.
 */
@API(status = API.Status.EXPERIMENTAL)
public record Cleanup(NodeId node) implements Request {
    static final RequestForm FORM = RequestForm.of(
            OperationKind.CLEANUP,
            "Deletes the data of ranges that the node no longer replicates.",
            List.of(),
            values -> new Cleanup(values.node()));

    /** Applications call {@link #of}. */
    @API(status = API.Status.INTERNAL)
    public Cleanup {}

    /** {@return a request to clean up the named node} */
    public static Cleanup of(String node) {
        return new Cleanup(new NodeId(node));
    }

    @Override
    @API(status = API.Status.INTERNAL)
    public OperationKind kind() {
        return OperationKind.CLEANUP;
    }

    @Override
    @API(status = API.Status.INTERNAL)
    public MovementPlan movement(RingView view, List<Keyspace> keyspaces, SourceChoice choice) {
        if (!choice.alive().test(node)) {
            return Refusal.down(node);
        }
        if (choice.rules().checksPendingRangesForCleanup() && hasPendingRanges(view, keyspaces, choice)) {
            return new Refusal(
                    Refusal.Kind.CONCURRENT_CHANGE,
                    "Node is involved in cluster membership changes. Not safe to run cleanup.");
        }
        return new RangeMovement(node, List.of(), List.of(), List.of());
    }

    private boolean hasPendingRanges(RingView view, List<Keyspace> keyspaces, SourceChoice choice) {
        return Stream.concat(keyspaces.stream(), choice.rules().unalteredSystemKeyspaces(keyspaces).stream())
                .anyMatch(keyspace -> !view.pendingRanges(keyspace.replication())
                                .rangesOf(node)
                                .isEmpty()
                        || view.altering().containsKey(keyspace.name()));
    }
}
