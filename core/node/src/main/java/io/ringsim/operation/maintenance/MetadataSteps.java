package io.ringsim.operation.maintenance;

import akka.actor.typed.Behavior;
import io.ringsim.metadata.MetadataRequest;
import io.ringsim.metadata.ReplicationChange;
import io.ringsim.operation.Alter;
import io.ringsim.operation.Operation.Cause;
import io.ringsim.operation.Operation.Command;
import io.ringsim.operation.Operation.Completed;
import io.ringsim.operation.Operation.Failure;
import io.ringsim.operation.RingKnowledge;
import io.ringsim.operation.UnsafeRecover;
import io.ringsim.operation.step.OperationContext;
import io.ringsim.operation.step.ReplicationWait;
import io.ringsim.operation.step.Steps;
import io.ringsim.ring.Keyspace;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.movement.MissingData;
import io.ringsim.ring.movement.RangeMovement;
import io.ringsim.ring.movement.Refusal;
import io.ringsim.schema.KeyspaceDefinition;
import io.ringsim.schema.SchemaOutcome;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/** The steps of the operations that only change the metadata log. */
public record MetadataSteps(OperationContext operation, Steps steps) {
    public Behavior<Command> alter(Alter request, RingKnowledge knowledge) {
        var sources = steps.anyLiveSource(knowledge.alive(request.node()));
        var plan = request.movement(knowledge.view(), knowledge.keyspaces(), sources);
        if (plan instanceof Refusal refusal) {
            return steps.refuse(refusal);
        }
        ((RangeMovement) plan).warnings().forEach(steps::report);
        return steps.askMetadata(
                replyTo -> new MetadataRequest.ChangeSchema(
                        Optional.empty(),
                        schema -> request.applyTo(schema, operation.settings().rules()),
                        replyTo),
                knowledge,
                (later, outcome) -> onAltered(request, later, outcome));
    }

    private Behavior<Command> onAltered(Alter request, RingKnowledge knowledge, SchemaOutcome outcome) {
        if (outcome instanceof SchemaOutcome.Failure failure) {
            return failure instanceof SchemaOutcome.TimedOut ? steps.fail(failure) : steps.refuse(failure);
        }
        var changed = (SchemaOutcome.Changed) outcome;
        if (changed.late().contains(operation.node())) {
            return steps.fail(Failure.of(
                    Cause.DISK_FAILED,
                    "the change has begun, but " + operation.node() + " cannot save it; check its disk",
                    operation.node()));
        }
        var targets = changed.now().keyspaces().stream()
                .filter(definition -> request.keyspace().stream()
                        .allMatch(definition.keyspace().name()::equals))
                .map(KeyspaceDefinition::requested)
                .toList();
        // The log forgets a change when it finishes, so what it lacks is noted while it is pending.
        var missing = new TreeMap<String, List<MissingData>>();
        Predicate<ReplicationChange> isOwn = change -> {
            missing.put(change.keyspace(), targets.contains(change.target()) ? change.missing() : List.of());
            return targets.contains(change.target());
        };
        Steps.Next complete = later -> {
            var lacking = missing.values().stream().flatMap(List::stream).toList();
            return complete(request, later, targets, new Completed(List.of(), lacking), changed.late());
        };
        return new ReplicationWait(operation, steps, isOwn)
                .begin(knowledge, ReplicationWait.GRACE_PERIOD, complete, (later, why) -> steps.fail(why));
    }

    private Behavior<Command> complete(
            Alter request, RingKnowledge knowledge, List<Keyspace> targets, Completed outcome, Set<NodeId> late) {
        boolean isSuperseded =
                knowledge.topology().isPresent() && !knowledge.keyspaces().containsAll(targets);
        if (isSuperseded) {
            return steps.fail(Failure.of(
                    Cause.CONCURRENT_CHANGE,
                    "the keyspace was altered again or dropped before the change had finished"));
        }
        steps.reportMissing(outcome.missing());
        return steps.completeAfter(
                request.fixedDelay(operation.settings()),
                outcome,
                "replication altered" + (late.isEmpty() ? "" : "; not yet applied on " + late));
    }

    public Behavior<Command> recover(UnsafeRecover request, RingKnowledge knowledge) {
        return steps.askMetadata(
                MetadataRequest.Confirm::new,
                knowledge,
                (later, outcome) -> recoverIfMajorityIsLost(request, later, outcome));
    }

    private Behavior<Command> recoverIfMajorityIsLost(
            UnsafeRecover request, RingKnowledge knowledge, SchemaOutcome confirmation) {
        var node = request.node();
        if (confirmation instanceof SchemaOutcome.Changed) {
            return steps.refuseAsInvalid("a majority of the voters responds, so there is nothing to recover");
        }
        if (!request.force()) {
            return steps.refuseAsInvalid("a recovery discards the schema changes and removals that " + node
                    + " does not know. Make sure that the missing voters are lost for good and not just"
                    + " partitioned, start all other nodes, and then use --force");
        }
        return steps.askMetadata(MetadataRequest.Recover::new, knowledge, (any, outcome) -> onRecovered(node, outcome));
    }

    private Behavior<Command> onRecovered(NodeId node, SchemaOutcome outcome) {
        if (outcome instanceof SchemaOutcome.Failure failure) {
            return steps.fail(failure);
        }
        return ((SchemaOutcome.Changed) outcome).late().contains(node)
                ? steps.fail(node + " could not save the recovered metadata; check its disk")
                : steps.complete(
                        new Completed(List.of()),
                        "the ring accepts metadata changes again; now remove or replace the lost nodes");
    }
}
