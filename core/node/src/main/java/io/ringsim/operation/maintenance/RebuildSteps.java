package io.ringsim.operation.maintenance;

import akka.actor.typed.Behavior;
import io.ringsim.operation.Operation;
import io.ringsim.operation.Operation.Command;
import io.ringsim.operation.Operation.Completed;
import io.ringsim.operation.Rebuild;
import io.ringsim.operation.RingKnowledge;
import io.ringsim.operation.step.OperationContext;
import io.ringsim.operation.step.PlannedChange;
import io.ringsim.operation.step.Steps;
import io.ringsim.operation.topology.TopologyOperations;
import io.ringsim.ring.KeyspaceRanges;
import io.ringsim.ring.movement.MovementPlan;
import io.ringsim.ring.movement.RangeMovement;
import io.ringsim.ring.movement.Refusal;
import io.ringsim.spi.NodeRecord.Stage;
import java.util.List;

/**
 * The steps of Cassandra's {@code StorageService.rebuild}: stream each range from the closest live replica. If a stream
 * session fails, another rebuild streams only the missing ranges.
 */
public final class RebuildSteps {
    private final OperationContext operation;
    private final Steps steps;

    private RebuildSteps(OperationContext operation, Steps steps) {
        this.operation = operation;
        this.steps = steps;
    }

    public static Behavior<Command> begin(
            OperationContext operation,
            Steps steps,
            TopologyOperations topology,
            Rebuild request,
            RingKnowledge knowledge) {
        return steps.awaitSchema(
                knowledge,
                agreed -> topology.awaitReplicas(
                        agreed,
                        confirmed -> new RebuildSteps(operation, steps).stream(request, confirmed),
                        (later, failure) -> steps.fail(failure)));
    }

    private Behavior<Command> stream(Rebuild request, RingKnowledge knowledge) {
        var plan = plan(request, knowledge);
        if (plan instanceof Refusal refusal) {
            return isOfSystemKeyspace(refusal, request, knowledge) ? steps.fail(refusal) : steps.refuse(refusal);
        }
        var movement = (RangeMovement) plan;
        steps.report("rebuild from " + request.fromDatacenter().orElse("any datacenter") + ", "
                + request.keyspace().map(name -> "keyspace " + name).orElse("all keyspaces"));
        movement.warnings().forEach(steps::report);
        if (operation.abortsFetchOf(movement.transfers())) {
            return steps.abortFetch("Restart the node with cassandra.reset_bootstrap_progress=true, or run repair.");
        }
        return steps.stream(
                "Rebuild",
                new PlannedChange(request, movement, knowledge),
                Stage.COMPLETED,
                operation.record().tokens(),
                "Rebuild" + Steps.RESUME_HINT,
                outcome -> onStreamed(movement, outcome));
    }

    private MovementPlan plan(Rebuild request, RingKnowledge knowledge) {
        var sources =
                steps.sourceChoice(operation.settings().consistentRangeMovement(), knowledge.alive(operation.node()));
        return request.movement(knowledge.view(), knowledge.keyspaces(), sources);
    }

    /** Returns whether a system keyspace that the request does not name lacks a source. That fails a rebuild, as it fails a join. */
    private boolean isOfSystemKeyspace(Refusal refusal, Rebuild request, RingKnowledge knowledge) {
        return refusal.kind() == Refusal.Kind.NO_SOURCE
                && request.keyspace().isEmpty()
                && operation.settings().rules().systemKeyspaces().stream()
                        .anyMatch(system -> refusal.equals(plan(request.withKeyspace(system.name()), knowledge)));
    }

    private Behavior<Command> onStreamed(RangeMovement movement, Completed outcome) {
        for (var transfer : movement.transfers()) {
            var ranges = new KeyspaceRanges(transfer.keyspace(), List.of(transfer.range()));
            operation.owner().tell(new Operation.Filled(ranges, List.of(transfer.from()), List.of(transfer.to())));
        }
        steps.persistCompleted();
        return steps.complete(outcome, "rebuild completed");
    }
}
