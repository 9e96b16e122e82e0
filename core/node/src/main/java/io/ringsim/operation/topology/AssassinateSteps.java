package io.ringsim.operation.topology;

import akka.actor.typed.Behavior;
import io.ringsim.data.Amounts;
import io.ringsim.operation.Assassinate;
import io.ringsim.operation.Operation.Command;
import io.ringsim.operation.Operation.Completed;
import io.ringsim.operation.Operation.HeartbeatReplied;
import io.ringsim.operation.RingKnowledge;
import io.ringsim.operation.step.OperationContext;
import io.ringsim.operation.step.Steps;
import io.ringsim.ring.Status;
import io.ringsim.ring.TopologyRules;
import io.ringsim.ring.movement.MissingData;
import io.ringsim.ring.movement.MovementPlan;
import io.ringsim.ring.movement.RangeMovement;
import io.ringsim.ring.movement.Refusal;
import io.ringsim.spi.Membership.AnnounceRemoval;
import io.ringsim.spi.Membership.GetHeartbeat;
import io.ringsim.spi.Membership.Heartbeat;
import java.time.Duration;
import java.util.List;
import java.util.function.BiFunction;

/**
 * The steps of Cassandra's {@code Gossiper#assassinateEndpoint}: sleep for the ring delay and verify that the node has
 * not changed, gossip the node as REMOVED with a higher generation, and wait for that state to propagate.
 *
 * <p>Cassandra does not ask the failure detector. It compares the node's generation and heartbeat. 2.1 compares only the
 * generation ({@code Gossiper#unsafeAssassinateEndpoint}), so it assassinates a running node too. RingSim rejects a node
 * that is marked up, before and after the sleep.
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
        if (asksFailureDetector() || operation.settings().rules() == TopologyRules.V2_1) {
            return steps.sleep(delay, knowledge, later -> assassinate(later, generation));
        }
        return getHeartbeat(
                knowledge,
                (current, before) -> steps.sleep(delay, current, later -> checkHeartbeat(later, generation, before)));
    }

    /** Fails if a heartbeat has arrived that the node issued during the sleep. The last ones of a crashed node do not count. */
    private Behavior<Command> checkHeartbeat(RingKnowledge knowledge, int generation, Heartbeat before) {
        return getHeartbeat(knowledge, (later, after) -> {
            boolean isAlive = after.equals(Heartbeat.UNKNOWN)
                    ? later.up().contains(request.node())
                    : after.received() > before.issued();
            return isAlive && later.view().generation(request.node()) == generation
                    ? failAsAlive("heartbeat")
                    : assassinate(later, generation);
        });
    }

    private Behavior<Command> getHeartbeat(
            RingKnowledge knowledge, BiFunction<RingKnowledge, Heartbeat, Behavior<Command>> next) {
        var replyTo = steps.context().messageAdapter(Heartbeat.class, HeartbeatReplied::new);
        operation.actors().membership().tell(new GetHeartbeat(request.node(), replyTo));
        return steps.awaitReply(
                HeartbeatReplied.class, knowledge, (later, reply) -> next.apply(later, reply.heartbeat()));
    }

    private Behavior<Command> assassinate(RingKnowledge knowledge, int generation) {
        var view = knowledge.view();
        if (!asksFailureDetector() && !view.knows(request.node()) && view.generation(request.node()) == 0) {
            steps.report("Endpoint " + request.node() + " disappeared while trying to assassinate, continuing anyway");
            return announce(generation, List.of());
        }
        var plan = plan(knowledge);
        if (plan instanceof Refusal refusal) {
            return steps.fail(refusal);
        }
        if (view.generation(request.node()) != generation) {
            return failAsAlive("generation");
        }
        var missing = ((RangeMovement) plan).missing();
        steps.reportMissing(missing);
        return topology.evict(
                request, knowledge, later -> assassinate(later, generation), later -> announce(generation, missing));
    }

    private Behavior<Command> failAsAlive(String changed) {
        return steps.fail(new Refusal(
                Refusal.Kind.NODE_ALIVE,
                "Endpoint still alive: " + request.node() + " " + changed + " changed while trying to assassinate it"));
    }

    private Behavior<Command> announce(int generation, List<MissingData> missing) {
        // Skip one generation, because a concurrent removal announces the next one and could otherwise revive the node.
        // Cassandra prevents that with its gossip quarantine.
        operation.actors().membership().tell(new AnnounceRemoval(request.node(), generation + 2, Status.REMOVED));
        steps.report("Assassinating " + request.node() + " via gossip");
        var outcome = new Completed(List.of(), missing);
        return steps.completeAfter(PROPAGATION_DELAY, outcome, "Finished assassinating " + request.node());
    }

    private boolean asksFailureDetector() {
        return operation.settings().rules() == TopologyRules.RINGSIM;
    }

    private MovementPlan plan(RingKnowledge knowledge) {
        var assumed = asksFailureDetector() ? knowledge : knowledge.withDown(List.of(request.node()));
        var sources = steps.anyLiveSource(assumed.alive(operation.node()));
        return request.movement(knowledge.view(), knowledge.keyspaces(), sources);
    }
}
