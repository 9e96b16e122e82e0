package io.ringsim.operation;

import io.ringsim.ring.Location;
import io.ringsim.ring.NodeId;
import io.ringsim.spi.NodeRecord.Stage;
import java.util.Optional;

/**
 * A snapshot of the node that receives an operation request, with the precondition checks that several operations
 * share. Where Cassandra has the same check, the rejection uses Cassandra's message.
 *
 * @param role the node's current role in the ring
 * @param stage the node's persisted lifecycle stage
 * @param runningOperation the operation that the node is running, if any
 */
public record OperationPreconditions(
        NodeId node, Location location, Role role, Stage stage, Optional<Request> runningOperation) {
    /** A node's current role in the ring. */
    public enum Role {
        NONE,
        JOINING,
        MEMBER,
        MOVING,
        LEAVING,
        DRAINED
    }

    /**
     * Returns the reason why this node cannot start the request, regardless of the ring's state, or empty if it can.
     */
    public Optional<String> rejectionReason(Request request) {
        return request.isRunByAnotherNode() || request.node().equals(node)
                ? request.rejectionReason(this)
                : Optional.of(node + " cannot " + request.name() + " " + request.node() + ": run the operation on "
                        + request.node() + " instead");
    }

    Optional<String> rejectIfBusy() {
        return runningOperation.map(request -> node + " is already running " + request.nodetoolName());
    }

    /**
     * Returns the reason why the node cannot join the ring. A node that has left can never rejoin with its old data,
     * and a former member rejoins on startup without a request.
     *
     * @param requested the datacenter and rack that the request specifies
     * @param alreadyMember the rejection message for a node that is already a member
     */
    Optional<String> rejectIfCannotJoin(Location requested, String alreadyMember) {
        return rejectIfBusy().or(() -> switch (stage) {
            case NEEDS_BOOTSTRAP, IN_PROGRESS -> rejectIfLocationDiffers(requested);
            case COMPLETED -> Optional.of(alreadyMember);
            case DECOMMISSIONED, REMOVED ->
                Optional.of(node + " was " + departureDescription()
                        + " and will not rejoin the ring; start it with an empty disk");
        });
    }

    private Optional<String> rejectIfLocationDiffers(Location requested) {
        return requested.equals(location)
                ? Optional.empty()
                : Optional.of(node + " is located in " + location + ", not in " + requested);
    }

    /** Returns the reason why the node cannot run an operation that requires ring membership. */
    Optional<String> rejectIfNotMember() {
        return switch (role) {
            case MEMBER, MOVING, LEAVING -> Optional.empty();
            case NONE, JOINING, DRAINED -> Optional.of(notMemberReason());
        };
    }

    private String notMemberReason() {
        if (stage == Stage.DECOMMISSIONED || stage == Stage.REMOVED) {
            return "Node has already been " + departureDescription() + ".";
        }
        return role == Role.DRAINED
                ? node + " is drained; restart it first"
                : "local node is not a member of the token ring yet";
    }

    /** Returns the reason why the node cannot run an operation that requires it to be neither leaving nor moving. */
    Optional<String> rejectIfLeavingOrMoving() {
        return rejectIfLeaving().or(this::rejectIfMoving);
    }

    Optional<String> rejectIfLeaving() {
        return role == Role.LEAVING ? Optional.of(node + " is leaving the ring") : Optional.empty();
    }

    Optional<String> rejectIfMoving() {
        return role == Role.MOVING
                ? Optional.of(node + " is in MOVING state after a failed move; restart it first")
                : Optional.empty();
    }

    private String departureDescription() {
        return stage == Stage.REMOVED ? "removed from the ring" : "decommissioned";
    }
}
