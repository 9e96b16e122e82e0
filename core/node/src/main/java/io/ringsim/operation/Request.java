package io.ringsim.operation;

import io.ringsim.operation.OperationKind.Effect;
import io.ringsim.ring.Keyspace;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.RingView;
import io.ringsim.ring.Status;
import io.ringsim.ring.TokenRing;
import io.ringsim.ring.movement.MovementPlan;
import io.ringsim.ring.movement.RangeMovement;
import io.ringsim.ring.movement.Refusal;
import io.ringsim.ring.movement.SourceChoice;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apiguardian.api.API;

/**
 * An operator's request for an operation on a node, such as a bootstrap or a repair. Nodes execute requests,
 * hosts forward them, and observers use them to identify the running operation. Implementations
 * are immutable.
 *
 * <pre>{@code
 * List<Request> requests = List.of(
 *         Bootstrap.of("n4", new Location("dc1", "r1"), 16),
 *         Repair.of("n1").withKeyspaces("shop"),
 *         Decommission.of("n2").withForce());
 * }</pre>
 *
 * <p>Each request has a factory {@code of} for its required parts, and methods that return a copy with an optional part,
 * as in {@code Alter.of("n1", 4).withKeyspace("shop")}. They throw an {@link IllegalArgumentException} if the name of a node
 * is empty or contains white space. They do not check the names against a ring.
 *
 * <p>RingSim provides all implementations, and a later release may add more.
 */
@API(status = API.Status.EXPERIMENTAL)
public sealed interface Request
        permits JoinRequest,
                Alter,
                Assassinate,
                Cleanup,
                ClearSnapshot,
                CompactTables,
                Decommission,
                Drain,
                FlushMemtables,
                LoadSnapshot,
                Move,
                Rebuild,
                RemoveNode,
                Repair,
                StreamRanges,
                TakeSnapshot,
                UnsafeRecover {
    /** {@return the node whose ring position or data the operation changes} */
    NodeId node();

    /** {@return the kind of the operation, which states its effects} */
    @API(status = API.Status.INTERNAL)
    OperationKind kind();

    /** {@return the operation's name in plans, scenarios and reports, such as {@code remove}} */
    default String name() {
        return kind().toString();
    }

    /**
     * {@return the operation's name in nodetool and in node logs, such as {@code removenode}} Defaults to
     * {@link #name}.
     */
    @API(status = API.Status.INTERNAL)
    default String nodetoolName() {
        return name();
    }

    /** {@return the member that the operation assumes to be dead, or empty if there is none} */
    @API(status = API.Status.INTERNAL)
    default Optional<NodeId> deadNode() {
        return isRunByAnotherNode() ? Optional.of(node()) : Optional.empty();
    }

    /** {@return true if another member runs the operation because the target node is dead} */
    @API(status = API.Status.INTERNAL)
    default boolean isRunByAnotherNode() {
        return kind().has(Effect.TARGETS_DEAD_NODE);
    }

    /**
     * {@return the gossip statuses that the node passes through, in order, as an unmodifiable list} The list is empty
     * if the operation does not change the node's status.
     */
    @API(status = API.Status.INTERNAL)
    default List<Status> statuses() {
        return kind().statuses;
    }

    /**
     * Checks the preconditions that do not depend on the ring. By default, the node must be a member and must not be
     * running another operation.
     *
     * @return the reason for rejecting the request, or empty if the operation can start
     */
    @API(status = API.Status.INTERNAL)
    default Optional<String> rejectionReason(OperationPreconditions preconditions) {
        return preconditions.rejectIfBusy().or(preconditions::rejectIfNotMember);
    }

    /**
     * Plans the data movement of the operation. By default, no data moves, and the node must be up.
     *
     * @param view the ring before the operation
     * @param choice the rules for selecting stream sources
     * @return the required transfers, or the reason why the ring change is not allowed
     */
    @API(status = API.Status.INTERNAL)
    default MovementPlan movement(RingView view, List<Keyspace> keyspaces, SourceChoice choice) {
        return choice.alive().test(node())
                ? new RangeMovement(node(), List.of(), List.of(), List.of())
                : Refusal.down(node());
    }

    /** {@return whether the operation waits for the replicas that are down, and that share ranges with its dead node} */
    @API(status = API.Status.INTERNAL)
    default boolean awaitsReplicas() {
        return false;
    }

    /** {@return further members whose data is known to be lost, so that the operation does not wait for them} */
    @API(status = API.Status.INTERNAL)
    default List<NodeId> lost() {
        return List.of();
    }

    /** {@return whether the streams that a peer reports for the given request belong to this one} */
    @API(status = API.Status.INTERNAL)
    default boolean ownsStreamsOf(Request reported) {
        return equals(reported);
    }

    /** {@return the token ring after the operation has completed} */
    @API(status = API.Status.INTERNAL)
    default TokenRing ringAfter(TokenRing ring) {
        return ring;
    }

    /** {@return the total of the operation's fixed delays, excluding streaming time} */
    @API(status = API.Status.INTERNAL)
    default Duration fixedDelay(OperationSettings settings) {
        return Duration.ZERO;
    }

    /**
     * {@return advice on what the operator must do before or after the operation, as an unmodifiable list that may be
     * empty}
     */
    @API(status = API.Status.INTERNAL)
    default List<String> notes() {
        return List.of();
    }

    /** {@return the value of each field of the {@link RequestForm}, as text} An empty text is an absent field. */
    @API(status = API.Status.INTERNAL)
    default List<Map.Entry<String, String>> fieldValues() {
        return List.of();
    }
}
