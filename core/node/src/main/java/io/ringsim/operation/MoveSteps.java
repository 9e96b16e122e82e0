package io.ringsim.operation;

import akka.actor.typed.Behavior;
import io.ringsim.data.Amounts;
import io.ringsim.operation.Operation.Command;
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
 *
 * <p>If the metadata log holds the topology, a {@link LoggedChange} replaces the last four steps, and undoes a failed move.
 */
final class MoveSteps {
    private static final String NAME = "Relocation";
    private static final String STREAMING = "MOVING: fetching new ranges and streaming old ranges";
    private static final String REMEDY = "The node stays MOVING; restart it to return it to its old token.";

    private final OperationContext operation;
    private final Steps steps;
    private final Move request;

    private MoveSteps(OperationContext operation, Steps steps, Move request) {
        this.operation = operation;
        this.steps = steps;
        this.request = request;
    }

    static Behavior<Command> create(OperationContext operation, Move request, RingKnowledge now) {
        return Steps.begin(
                operation, steps -> steps.requireMajority(now, new MoveSteps(operation, steps, request)::announce));
    }

    private Behavior<Command> announce(RingKnowledge now) {
        // Validate as if all nodes were up: only an invalid move is rejected here, not a source that is down.
        if (movement(now, node -> true) instanceof Refusal refusal) {
            return steps.refused(refusal.reason());
        }
        var moving = new Announce(Status.MOVING, tokens(), List.of(request.token()));
        if (now.topology().isPresent()) {
            var change = new LoggedChange(operation, steps, request);
            var streams = new LoggedChange.Streams(
                    NAME,
                    Stage.COMPLETED,
                    tokens(),
                    STREAMING,
                    "The node returns to its old token.",
                    outcome -> steps.completed(outcome, done()));
            return change.start(
                    now,
                    change.state(now.view().location(operation.node()), moving),
                    this::announce,
                    started -> change.run(started, streams));
        }
        var delay = operation.settings().ringDelay();
        steps.report("MOVING: from " + tokens() + " to " + request.token() + ", sleeping " + Amounts.duration(delay)
                + " before streaming");
        operation.membership().tell(moving);
        return steps.sleep(delay, now, later -> steps.awaitSchema(later, this::stream));
    }

    private Behavior<Command> stream(RingKnowledge now) {
        var plan = movement(now, now.alive(operation.node()));
        if (plan instanceof Refusal refusal) {
            return steps.failed(refusal.reason());
        }
        var movement = (RangeMovement) plan;
        movement.warnings().forEach(steps::report);
        steps.report(STREAMING);
        return steps.stream(
                NAME,
                new PlannedChange(request, movement, now),
                Stage.COMPLETED,
                tokens(),
                REMEDY,
                outcome -> steps.joined(List.of(request.token()), outcome, done()));
    }

    private String done() {
        return "NORMAL: moved to " + request.token();
    }

    private MovementPlan movement(RingKnowledge now, Predicate<NodeId> alive) {
        var sources = steps.sources(operation.settings().consistentRangeMovement(), alive);
        return request.movement(now.view(), now.keyspaces(), sources);
    }

    private List<Token> tokens() {
        return operation.record().tokens();
    }
}
