package io.ringsim.operation.maintenance;

import akka.actor.typed.Behavior;
import io.ringsim.data.TableId;
import io.ringsim.operation.Operation;
import io.ringsim.operation.Operation.Command;
import io.ringsim.operation.Operation.Completed;
import io.ringsim.operation.RingKnowledge;
import io.ringsim.operation.StreamRanges;
import io.ringsim.operation.step.OperationContext;
import io.ringsim.operation.step.Steps;
import io.ringsim.operation.step.StreamingStep;
import io.ringsim.operation.topology.TopologyOperations;
import io.ringsim.ring.movement.RangeMovement;
import io.ringsim.ring.movement.Refusal;
import io.ringsim.spi.RangeStreamer;
import java.util.Optional;

/** The steps of a {@link StreamRanges} request: one stream plan to the target, whose progress is not saved. */
public record StreamRangesSteps(
        OperationContext operation, Steps steps, TopologyOperations topology, StreamRanges request) {
    /** Confirms the topology first, because a node with a stale view may no longer be a replica. */
    public Behavior<Command> begin(RingKnowledge knowledge) {
        return topology.refresh(
                knowledge,
                newest -> topology.awaitReplicas(newest, this::stream, (later, failure) -> steps.fail(failure)));
    }

    private Behavior<Command> stream(RingKnowledge knowledge) {
        var sources = steps.anyLiveSource(knowledge.alive(request.node()));
        var plan = request.movement(knowledge.view(), knowledge.keyspaces(), sources);
        if (plan instanceof Refusal refusal) {
            return steps.refuse(refusal);
        }
        var keyspace = request.keyspace();
        var tables = request.tables();
        var existing = operation.schema().tables(keyspace).stream()
                .map(table -> table.metadata().id().table())
                .toList();
        for (var table : tables) {
            if (!existing.contains(table)) {
                return steps.refuseAsInvalid("Table " + keyspace + "." + table
                        + " does not exist, or has only sizes; the tables with rows are " + existing);
            }
        }
        var target = request.target();
        steps.report("Streaming " + (tables.isEmpty() ? "all tables" : tables) + " of keyspace " + keyspace + " to "
                + target);
        var tableIds =
                tables.stream().map(table -> new TableId(keyspace, table)).toList();
        var transfers = ((RangeMovement) plan).transfers();
        return StreamingStep.beginUnsaved(
                steps,
                operation,
                knowledge,
                events -> new RangeStreamer.Stream(
                                operation.planId(), "Stream Ranges", transfers, Optional.empty(), tableIds, events)
                        .withRingVersion(knowledge.loggedRingVersion()),
                (finished, later) -> finished.succeeded()
                        ? steps.complete(new Completed(finished.sessions()), "Streamed to " + target)
                        : steps.end(new Operation.Failed(steps.failureOf(finished), finished.sessions())));
    }
}
