package io.ringsim.operation.gossiped;

import akka.actor.typed.Behavior;
import io.ringsim.data.Amounts;
import io.ringsim.operation.Move;
import io.ringsim.operation.Operation.Command;
import io.ringsim.operation.RingKnowledge;
import io.ringsim.operation.step.OperationContext;
import io.ringsim.operation.step.PlannedChange;
import io.ringsim.operation.step.Steps;
import io.ringsim.operation.topology.TopologyOperations;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Status;
import io.ringsim.ring.Token;
import io.ringsim.ring.movement.MovementPlan;
import io.ringsim.ring.movement.RangeMovement;
import io.ringsim.ring.movement.Refusal;
import io.ringsim.spi.Membership.Announce;
import io.ringsim.spi.NodeRecord.Stage;
import java.util.List;
import java.util.function.Predicate;

/**
 * The steps of Cassandra's {@code StorageService.move}.
 * <ol>
 *   <li>Reject the request if the token is in use or the node has several tokens.
 *   <li>Announce MOVING with the new token.
 *   <li>Sleep for the ring delay, so that writes reach all pending replicas.
 *   <li>Stream the lost and gained ranges in one stream plan.
 *   <li>Announce NORMAL at the new token.
 * </ol>
 *
 * <p>If a stream session fails, the node stays MOVING. As in Cassandra, a move cannot be resumed: after a restart the
 * node is NORMAL at its old token.
 */
record GossipedMove(OperationContext operation, Steps steps, Move request) {
    private static final String REMEDY = "The node stays MOVING; restart it to return it to its old token.";

    Behavior<Command> announce(RingKnowledge knowledge) {
        // Validate as if all nodes were up: only an invalid move is rejected here, not a source that is down.
        if (movement(knowledge, node -> true) instanceof Refusal refusal) {
            return steps.refuse(refusal);
        }
        var delay = operation.settings().ringDelay();
        steps.report("MOVING: from " + tokens() + " to " + request.token() + ", sleeping " + Amounts.duration(delay)
                + " before streaming");
        operation.actors().membership().tell(new Announce(Status.MOVING, tokens(), List.of(request.token())));
        return steps.sleep(delay, knowledge, later -> steps.awaitSchema(later, this::stream));
    }

    private Behavior<Command> stream(RingKnowledge knowledge) {
        var plan = movement(knowledge, knowledge.alive(operation.node()));
        if (plan instanceof Refusal refusal) {
            return steps.fail(refusal);
        }
        var movement = (RangeMovement) plan;
        movement.warnings().forEach(steps::report);
        steps.report(TopologyOperations.MOVE_STREAMING);
        return steps.stream(
                TopologyOperations.MOVE_PLAN,
                new PlannedChange(request, movement, knowledge),
                Stage.COMPLETED,
                tokens(),
                REMEDY,
                outcome -> steps.completeJoin(List.of(request.token()), outcome, request.doneMessage()));
    }

    private MovementPlan movement(RingKnowledge knowledge, Predicate<NodeId> alive) {
        var sources = steps.sourceChoice(operation.settings().consistentRangeMovement(), alive);
        return request.movement(knowledge.view(), knowledge.keyspaces(), sources);
    }

    private List<Token> tokens() {
        return operation.record().tokens();
    }
}
