package io.ringsim.operation;

import io.ringsim.ring.Keyspace;
import io.ringsim.ring.Location;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.RingView;
import io.ringsim.ring.Status;
import io.ringsim.ring.TokenRing;
import io.ringsim.ring.movement.MovementPlan;
import io.ringsim.ring.movement.RangeMovement;
import io.ringsim.ring.movement.SourceChoice;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.apiguardian.api.API;

/**
 * A request to replace a dead member, like {@code cassandra.replace_address}. The new node takes over all tokens of the
 * dead member and streams its data from other replicas. A node that is already JOINING resumes the earlier attempt.
 * Immutable.
 *
 * @param node the replacement node
 * @param replaced the dead member; equal to {@code node} if the node replaces itself after losing its data directory
 * @param location the datacenter and rack of the replacement node
 * @param force whether to continue although replicas are down that may have the only copies of writes
 * @param lost further members whose data is known to be lost
 */
@API(status = API.Status.EXPERIMENTAL)
public record Replace(
        NodeId node,
        NodeId replaced,
        Location location,
        boolean force,
        @API(status = API.Status.INTERNAL) List<NodeId> lost)
        implements JoinRequest {
    /** Applications call {@link #of}. */
    @API(status = API.Status.INTERNAL)
    public Replace {
        Objects.requireNonNull(location, "location");
        lost = List.copyOf(lost);
    }

    /** Applications call {@link #of}. */
    @API(status = API.Status.INTERNAL)
    public Replace(NodeId node, NodeId replaced, Location location) {
        this(node, replaced, location, /* force= */ false, List.of());
    }

    /** {@return a request that the named node, in the given datacenter and rack, replaces a dead member} */
    public static Replace of(String node, String dead, Location location) {
        return new Replace(new NodeId(node), new NodeId(dead), location);
    }

    /**
     * {@return a copy that does not wait for replicas that are down} It streams what the live replicas have, and its outcome
     * lists the ranges that may lack writes.
     */
    public Replace withForce() {
        return new Replace(node, replaced, location, /* force= */ true, lost);
    }

    @Override
    @API(status = API.Status.INTERNAL)
    public boolean awaitsReplicas() {
        return !force;
    }

    @Override
    @API(status = API.Status.INTERNAL)
    public OperationKind kind() {
        return OperationKind.REPLACE;
    }

    @Override
    @API(status = API.Status.INTERNAL)
    public List<Status> statuses() {
        return node.equals(replaced) ? List.of(Status.HIBERNATE, Status.NORMAL) : kind().statuses;
    }

    @Override
    @API(status = API.Status.INTERNAL)
    public Optional<NodeId> deadNode() {
        return Optional.of(replaced);
    }

    @Override
    @API(status = API.Status.INTERNAL)
    public Optional<String> rejectionReason(OperationPreconditions preconditions) {
        return preconditions.rejectIfCannotJoin(
                location, "Cannot replace address with a node that is already bootstrapped");
    }

    @Override
    @API(status = API.Status.INTERNAL)
    public MovementPlan movement(RingView view, List<Keyspace> keyspaces, SourceChoice choice) {
        return RangeMovement.replace(view, keyspaces, replaced, node, location, choice);
    }

    @Override
    @API(status = API.Status.INTERNAL)
    public TokenRing ringAfter(TokenRing ring) {
        return ring.without(replaced).with(node, location, ring.tokensOf(replaced));
    }

    @Override
    @API(status = API.Status.INTERNAL)
    public Duration fixedDelay(OperationSettings settings) {
        return settings.schemaDelay(/* hasSchema= */ false)
                .plus(settings.pendingRangeDelay())
                .plus(settings.replaceDelay());
    }

    @Override
    @API(status = API.Status.INTERNAL)
    public List<String> notes() {
        return List.of(RemoveNode.REPAIR_AFTERWARDS);
    }
}
