package io.ringsim.operation;

import akka.actor.typed.Behavior;
import io.ringsim.operation.Operation.Command;
import io.ringsim.operation.Operation.Completed;
import io.ringsim.operation.Operation.PersistState;
import io.ringsim.ring.Keyspace;
import io.ringsim.ring.Status;
import io.ringsim.ring.Token;
import io.ringsim.ring.movement.MovementPlan;
import io.ringsim.ring.movement.RangeMovement;
import io.ringsim.ring.movement.Refusal;
import io.ringsim.spi.Membership.Announce;
import io.ringsim.spi.NodeRecord.Stage;
import java.util.List;
import java.util.Optional;

/**
 * The steps of Cassandra's {@code StorageService.decommission}.
 * <ol>
 *   <li>Reject the request if too few nodes would remain for the replication factor (since Cassandra 4.0).
 *   <li>Announce LEAVING.
 *   <li>Sleep for the ring delay, so that writes also reach the pending replicas.
 *   <li>In profile {@code ringsim}, return to NORMAL if too few nodes would remain now. In Cassandra, nodes that begin to
 *       leave at the same time all pass the first check.
 *   <li>Stream every range to the replicas that gain it.
 *   <li>Announce LEFT, record the departure in the metadata log, sleep while that state propagates, and stop.
 * </ol>
 *
 * <p>If a stream session fails, the node stays LEAVING. Another decommission then streams only the missing ranges.
 */
final class DecommissionSteps {
    private final OperationContext operation;
    private final Steps steps;
    private final Decommission request;

    private DecommissionSteps(OperationContext operation, Steps steps, Decommission request) {
        this.operation = operation;
        this.steps = steps;
        this.request = request;
    }

    static Behavior<Command> create(OperationContext operation, Decommission request, RingKnowledge now) {
        return Steps.begin(
                operation,
                steps -> steps.requireMajority(now, new DecommissionSteps(operation, steps, request)::announce));
    }

    private Behavior<Command> announce(RingKnowledge now) {
        var plan = movement(now);
        if (plan instanceof Refusal refusal) {
            return steps.refused(refusal.reason());
        }
        ((RangeMovement) plan).warnings().forEach(steps::report);
        operation.membership().tell(new Announce(Status.LEAVING, tokens(), List.of()));
        var delay = operation.settings().leavingDelay();
        steps.report("LEAVING: sleeping " + delay.toMillis() + " ms for batch processing and pending range setup");
        return steps.sleep(delay, now, this::stream);
    }

    private Behavior<Command> stream(RingKnowledge now) {
        var plan = movement(now);
        if (plan instanceof Refusal refusal) {
            return steps.failed(refusal.reason());
        }
        var endangered = operation.settings().removalByMajority() && !request.force()
                ? RangeMovement.underReplicatedWithout(now.view(), now.keyspaces(), operation.node())
                : Optional.<Keyspace>empty();
        if (endangered.isPresent()) {
            return steps.joined(
                    tokens(),
                    normal -> steps.failed(
                            "other nodes are leaving too, so too few would remain for the replication factor of keyspace "
                                    + endangered.get().name() + ". " + operation.node()
                                    + " is NORMAL again; decommission one node at a time"));
        }
        steps.report("LEAVING: streaming data to other nodes");
        return steps.stream(
                "Unbootstrap",
                new PlannedChange(request, (RangeMovement) plan, now),
                Stage.COMPLETED,
                tokens(),
                "The node stays LEAVING; decommission it" + Steps.RESUME_HINT,
                outcome -> persistDecommissioned(now, outcome));
    }

    /**
     * Persists DECOMMISSIONED before announcing LEFT. Otherwise a node that restarted in between would rejoin as a
     * member.
     */
    private Behavior<Command> persistDecommissioned(RingKnowledge now, Completed outcome) {
        return steps.persist(
                Stage.DECOMMISSIONED,
                reason -> {
                    steps.persistCompleted();
                    return steps.failed(reason);
                },
                () -> leave(now, outcome));
    }

    private Behavior<Command> leave(RingKnowledge now, Completed outcome) {
        operation.owner().tell(new PersistState(Stage.DECOMMISSIONED, tokens(), List.of()));
        operation.membership().tell(new Announce(Status.LEFT, tokens(), List.of()));
        var delay = operation.settings().leftDelay();
        steps.report("Announcing that I have left the ring for " + delay.toMillis() + " ms");
        return steps.recordPastDeparture(
                operation.node(), Optional.empty(), now, () -> steps.completedAfter(delay, outcome, "DECOMMISSIONED"));
    }

    private MovementPlan movement(RingKnowledge now) {
        return request.movement(now.view(), now.keyspaces(), steps.sources(false, now.alive(operation.node())));
    }

    private List<Token> tokens() {
        return operation.record().tokens();
    }
}
