package io.ringsim.operation.gossiped;

import akka.actor.typed.Behavior;
import io.ringsim.data.Amounts;
import io.ringsim.operation.Decommission;
import io.ringsim.operation.Operation.Command;
import io.ringsim.operation.Operation.Completed;
import io.ringsim.operation.RingKnowledge;
import io.ringsim.operation.step.HandoffStep;
import io.ringsim.operation.step.OperationContext;
import io.ringsim.operation.step.PlannedChange;
import io.ringsim.operation.step.Steps;
import io.ringsim.operation.topology.TopologyOperations;
import io.ringsim.ring.Status;
import io.ringsim.ring.Token;
import io.ringsim.ring.movement.MovementPlan;
import io.ringsim.ring.movement.RangeMovement;
import io.ringsim.ring.movement.Refusal;
import io.ringsim.spi.Membership.Announce;
import io.ringsim.spi.NodeRecord.Stage;
import java.util.List;

/**
 * The steps of Cassandra's {@code StorageService.decommission}.
 * <ol>
 *   <li>Reject the request if too few nodes would remain for the replication factor (since Cassandra 4.0).
 *   <li>Announce LEAVING.
 *   <li>Sleep for the ring delay, so that writes also reach the pending replicas.
 *   <li>Stream every range to the replicas that gain it.
 *   <li>Wait until the batchlog is replayed and the hints are transferred.
 *   <li>Announce LEFT, sleep while that state propagates, and stop.
 * </ol>
 *
 * <p>If a stream session fails, the node stays LEAVING. Another decommission then streams only the missing ranges.
 */
record GossipedDecommission(OperationContext operation, Steps steps, Decommission request) {

    Behavior<Command> announce(RingKnowledge knowledge) {
        var plan = movement(knowledge);
        if (plan instanceof Refusal refusal) {
            return steps.refuse(refusal);
        }
        ((RangeMovement) plan).warnings().forEach(steps::report);
        operation.actors().membership().tell(new Announce(Status.LEAVING, tokens(), List.of()));
        var delay = operation.settings().leavingDelay();
        steps.report("LEAVING: sleeping " + Amounts.duration(delay) + " for batch processing and pending range setup");
        return steps.sleep(delay, knowledge, this::stream);
    }

    private Behavior<Command> stream(RingKnowledge knowledge) {
        var plan = movement(knowledge);
        if (plan instanceof Refusal refusal) {
            return steps.fail(refusal);
        }

        steps.report(TopologyOperations.DECOMMISSION_STREAMING);
        return steps.stream(
                TopologyOperations.DECOMMISSION_PLAN,
                new PlannedChange(request, (RangeMovement) plan, knowledge),
                Stage.COMPLETED,
                tokens(),
                TopologyOperations.DECOMMISSION_REMEDY,
                outcome -> handOff(knowledge, outcome));
    }

    private Behavior<Command> handOff(RingKnowledge knowledge, Completed outcome) {
        Steps.Next next = later -> persistDecommissioned(later, outcome);
        return new HandoffStep(operation, steps, /* isMember= */ true, outcome.sessions(), next).begin(knowledge);
    }

    /**
     * Persists DECOMMISSIONED before announcing LEFT. Otherwise a node that restarted in between would rejoin as a
     * member.
     */
    private Behavior<Command> persistDecommissioned(RingKnowledge knowledge, Completed outcome) {
        return steps.persist(
                Stage.DECOMMISSIONED,
                failed -> {
                    steps.persistCompleted();
                    return steps.fail(failed);
                },
                () -> leave(knowledge, outcome));
    }

    private Behavior<Command> leave(RingKnowledge knowledge, Completed outcome) {
        operation.actors().membership().tell(new Announce(Status.LEFT, tokens(), List.of()));
        return steps.completeDecommission(knowledge, outcome);
    }

    private MovementPlan movement(RingKnowledge knowledge) {
        return request.movement(
                knowledge.view(), knowledge.keyspaces(), steps.anyLiveSource(knowledge.alive(operation.node())));
    }

    private List<Token> tokens() {
        return operation.record().tokens();
    }
}
