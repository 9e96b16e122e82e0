package io.ringsim.operation.topology;

import akka.actor.typed.Behavior;
import io.ringsim.data.Amounts;
import io.ringsim.operation.Assassinate;
import io.ringsim.operation.Operation.Command;
import io.ringsim.operation.Operation.Completed;
import io.ringsim.operation.RingKnowledge;
import io.ringsim.operation.step.OperationContext;
import io.ringsim.operation.step.Steps;
import io.ringsim.ring.Status;
import io.ringsim.ring.movement.MovementPlan;
import io.ringsim.ring.movement.RangeMovement;
import io.ringsim.ring.movement.Refusal;
import io.ringsim.spi.Membership.AnnounceRemoval;
import java.time.Duration;
import java.util.List;

/**
 * The steps of Cassandra's {@code Gossiper.assassinateEndpoint}: sleep for the ring delay and verify that the node is
 * still dead, gossip the node as REMOVED with a higher generation, and wait for that state to propagate.
 */
public record AssassinateSteps(
        OperationContext operation, Steps steps, TopologyOperations topology, Assassinate request) {
    private static final Duration PROPAGATION_DELAY = Duration.ofSeconds(4);

    public Behavior<Command> begin(RingKnowledge knowledge) {
        if (plan(knowledge) instanceof Refusal refusal) {
            return steps.refuse(refusal);
        }
        var delay = operation.settings().ringDelay();
        steps.report("Sleeping for " + Amounts.duration(delay) + " to ensure " + request.node() + " does not change");
        int generation = knowledge.view().generation(request.node());
        return steps.sleep(delay, knowledge, later -> assassinate(later, generation));
    }

    private Behavior<Command> assassinate(RingKnowledge knowledge, int generation) {
        var plan = plan(knowledge);
        if (plan instanceof Refusal refusal) {
            return steps.fail(refusal);
        }
        if (knowledge.view().generation(request.node()) != generation) {
            return steps.fail(
                    "Endpoint still alive: " + request.node() + " generation changed while trying to assassinate it");
        }
        steps.reportMissing(((RangeMovement) plan).missing());
        return topology.evict(
                request, knowledge, later -> assassinate(later, generation), later -> announce(generation, plan));
    }

    private Behavior<Command> announce(int generation, MovementPlan plan) {
        // Skip one generation, because a concurrent removal announces the next one and could otherwise revive the node.
        // Cassandra prevents that with its gossip quarantine.
        operation.actors().membership().tell(new AnnounceRemoval(request.node(), generation + 2, Status.REMOVED));
        steps.report("Assassinating " + request.node() + " via gossip");
        var outcome = new Completed(List.of(), ((RangeMovement) plan).missing());
        return steps.completeAfter(PROPAGATION_DELAY, outcome, "Finished assassinating " + request.node());
    }

    private MovementPlan plan(RingKnowledge knowledge) {
        var sources = steps.anyLiveSource(knowledge.alive(operation.node()));
        return request.movement(knowledge.view(), knowledge.keyspaces(), sources);
    }
}
