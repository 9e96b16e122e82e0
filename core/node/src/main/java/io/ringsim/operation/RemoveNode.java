package io.ringsim.operation;

import io.ringsim.operation.RequestForm.Field;
import io.ringsim.ring.Keyspace;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.RingView;
import io.ringsim.ring.TokenRing;
import io.ringsim.ring.movement.MovementPlan;
import io.ringsim.ring.movement.RangeMovement;
import io.ringsim.ring.movement.SourceChoice;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apiguardian.api.API;

/**
 * A request to remove a dead node from the ring and re-replicate its data from the remaining replicas, like
 * {@code nodetool removenode}. Another member coordinates the removal. Immutable.
 *
 * @param node the dead member
 * @param force whether to continue although nodes are down that must send or receive data
 * @param lost further members whose data is known to be lost
 */
@API(status = API.Status.EXPERIMENTAL)
public record RemoveNode(
        NodeId node,
        boolean force,
        @API(status = API.Status.INTERNAL) List<NodeId> lost) implements Request {
    /** The operator note for all operations that restore a replica's data from other replicas. */
    static final String REPAIR_AFTERWARDS =
            "writes that reached only the lost replica are not restored: run repair afterwards";

    static final RequestForm FORM = RequestForm.of(
            OperationKind.REMOVE,
            "Removes a dead node from the ring and re-replicates its data from the remaining replicas.",
            List.of(Field.flag(
                    "force", "do not wait for other nodes that are down, although replicas may then lack data")),
            values -> new RemoveNode(values.node(), values.flag("force"), List.of()));

    /** Applications call {@link #of}. */
    @API(status = API.Status.INTERNAL)
    public RemoveNode {
        lost = List.copyOf(lost);
    }

    /** Applications call {@link #of}. */
    @API(status = API.Status.INTERNAL)
    public RemoveNode(NodeId node) {
        this(node, /* force= */ false, List.of());
    }

    /** {@return a request to remove the named dead node} */
    public static RemoveNode of(String node) {
        return new RemoveNode(new NodeId(node));
    }

    /**
     * {@return a copy that does not wait for nodes that are down} It streams what the live replicas have, and its outcome
     * lists the ranges that may lack writes. In a Cassandra profile, it streams nothing.
     */
    public RemoveNode withForce() {
        return new RemoveNode(node, /* force= */ true, lost);
    }

    @Override
    @API(status = API.Status.INTERNAL)
    public boolean ownsStreamsOf(Request reported) {
        return reported instanceof RemoveNode other && other.node.equals(node);
    }

    @Override
    @API(status = API.Status.INTERNAL)
    public boolean awaitsReplicas() {
        return !force;
    }

    @Override
    @API(status = API.Status.INTERNAL)
    public OperationKind kind() {
        return OperationKind.REMOVE;
    }

    @Override
    @API(status = API.Status.INTERNAL)
    public String nodetoolName() {
        return "removenode";
    }

    @Override
    @API(status = API.Status.INTERNAL)
    public Optional<String> rejectionReason(OperationPreconditions preconditions) {
        if (preconditions
                .runningOperation()
                .filter(RemoveNode.class::isInstance)
                .isPresent()) {
            return Optional.of(
                    "This node is already processing a removal. Wait for it to complete, or force the removal"
                            + " if this has failed.");
        }
        return preconditions.rejectIfBusy().or(preconditions::rejectIfNotMember).or(preconditions::rejectIfLeaving);
    }

    @Override
    @API(status = API.Status.INTERNAL)
    public MovementPlan movement(RingView view, List<Keyspace> keyspaces, SourceChoice choice) {
        return RangeMovement.remove(view, keyspaces, node, choice);
    }

    @Override
    @API(status = API.Status.INTERNAL)
    public TokenRing ringAfter(TokenRing ring) {
        return ring.without(node);
    }

    @Override
    @API(status = API.Status.INTERNAL)
    public Duration fixedDelay(OperationSettings settings) {
        return settings.ringDelay();
    }

    @Override
    @API(status = API.Status.INTERNAL)
    public List<String> notes() {
        return List.of(REPAIR_AFTERWARDS);
    }

    @Override
    @API(status = API.Status.INTERNAL)
    public List<Map.Entry<String, String>> fieldValues() {
        return List.of(FormValues.flag("force", force));
    }
}
