package io.ringsim.operation.maintenance;

import akka.actor.typed.Behavior;
import io.ringsim.metadata.MetadataRequest;
import io.ringsim.operation.Alter;
import io.ringsim.operation.Operation;
import io.ringsim.operation.Operation.Command;
import io.ringsim.operation.Operation.Completed;
import io.ringsim.operation.RingKnowledge;
import io.ringsim.operation.UnsafeRecover;
import io.ringsim.operation.step.OperationContext;
import io.ringsim.operation.step.Steps;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.movement.RangeMovement;
import io.ringsim.ring.movement.Refusal;
import io.ringsim.schema.SchemaOutcome;
import java.util.List;
import java.util.Optional;

/** The steps of the operations that only change the metadata log. */
public record MetadataSteps(OperationContext operation, Steps steps) {
    public Behavior<Command> alter(Alter request, RingKnowledge knowledge) {
        var sources = steps.sources(false, knowledge.alive(request.node()));
        var plan = request.movement(knowledge.view(), knowledge.keyspaces(), sources);
        if (plan instanceof Refusal refusal) {
            return steps.refused(refusal);
        }
        ((RangeMovement) plan).warnings().forEach(steps::report);
        return steps.askMetadata(
                replyTo -> new MetadataRequest.ChangeSchema(
                        Optional.empty(),
                        schema -> request.applyTo(schema, operation.settings().rules()),
                        replyTo),
                knowledge,
                (later, outcome) -> altered(request, outcome));
    }

    private Behavior<Command> altered(Alter request, SchemaOutcome outcome) {
        if (outcome instanceof SchemaOutcome.Failure failure) {
            return failure instanceof SchemaOutcome.TimedOut
                    ? steps.failed(failure.reason())
                    : steps.refused(Operation.Cause.METADATA_REJECTED, failure.reason());
        }
        var late = ((SchemaOutcome.Changed) outcome).late();
        return steps.completedAfter(
                request.fixedDelay(operation.settings()),
                new Completed(List.of()),
                "replication altered" + (late.isEmpty() ? "" : "; not yet applied on " + late));
    }

    public Behavior<Command> recover(UnsafeRecover request, RingKnowledge knowledge) {
        var node = request.node();
        return steps.askMetadata(MetadataRequest.Confirm::new, knowledge, (later, outcome) -> {
            if (outcome instanceof SchemaOutcome.Changed) {
                return steps.invalid("a majority of the voters responds, so there is nothing to recover");
            }
            return request.force()
                    ? steps.askMetadata(MetadataRequest.Recover::new, later, (any, result) -> recovered(node, result))
                    : steps.invalid("a recovery discards the schema changes and removals that " + node
                            + " does not know. Make sure that the missing voters are lost for good and not just"
                            + " partitioned, start all other nodes, and then use --force");
        });
    }

    private Behavior<Command> recovered(NodeId node, SchemaOutcome outcome) {
        if (outcome instanceof SchemaOutcome.Failure failure) {
            return steps.failed(failure.reason());
        }
        return ((SchemaOutcome.Changed) outcome).late().contains(node)
                ? steps.failed(node + " could not save the recovered metadata; check its disk")
                : steps.completed(
                        new Completed(List.of()),
                        "the ring accepts metadata changes again; now remove or replace the lost nodes");
    }
}
