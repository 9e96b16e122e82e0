package io.ringsim.operation.maintenance;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import io.ringsim.metadata.MetadataRequest;
import io.ringsim.operation.LoadSnapshot;
import io.ringsim.operation.Operation;
import io.ringsim.operation.Operation.Command;
import io.ringsim.operation.RingKnowledge;
import io.ringsim.operation.SnapshotSet;
import io.ringsim.operation.step.OperationContext;
import io.ringsim.operation.step.Steps;
import io.ringsim.operation.step.Steps.Next;
import io.ringsim.operation.topology.TopologyOperations;
import io.ringsim.ring.Keyspace;
import io.ringsim.ring.KeyspaceRanges;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.movement.MissingData;
import io.ringsim.ring.movement.Transfer;
import io.ringsim.schema.Schema;
import io.ringsim.schema.SchemaOutcome;
import io.ringsim.spi.Maintenance;
import io.ringsim.spi.RangeStreamer;
import io.ringsim.spi.RangeStreamer.SessionResult;
import io.ringsim.spi.Snapshots;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * The steps of a {@link LoadSnapshot}: find the snapshots, verify their files, add their schema, and send each snapshot to each replica.
 * One session runs at a time, because each holds the Bloom filters of a whole snapshot in memory. Loading the same rows again
 * changes nothing, so a failed load is simply repeated.
 *
 * <p>The files are verified first, so that a damaged backup changes nothing. A receiver could not tell it from a damaged transfer.
 * Only the ranges that the snapshot's node replicated are sent, because that node may have held outdated data of other ranges. The load
 * fails if the topology has changed by its end, because a joining node may have streamed before the rows arrived.
 */
public final class LoadSnapshotSteps {
    private static final String RETRY_HINT = "; load the snapshot again";

    /** The ranges of one snapshot for one replica. */
    private record Delivery(Snapshots.Stored snapshot, NodeId replica, List<KeyspaceRanges> ranges) {}

    private final OperationContext operation;
    private final LoadSnapshot request;
    private final Steps steps;
    private final TopologyOperations topology;
    private final RingKnowledge initialKnowledge;
    private final List<SessionResult> sessions = new ArrayList<>();

    private LoadSnapshotSteps(
            OperationContext operation,
            LoadSnapshot request,
            Steps steps,
            TopologyOperations topology,
            RingKnowledge initialKnowledge) {
        this.operation = operation;
        this.request = request;
        this.steps = steps;
        this.topology = topology;
        this.initialKnowledge = initialKnowledge;
    }

    public static Behavior<Command> begin(
            OperationContext operation,
            Steps steps,
            TopologyOperations topology,
            LoadSnapshot request,
            RingKnowledge knowledge) {
        return topology.refresh(
                knowledge,
                confirmed -> new LoadSnapshotSteps(operation, request, steps, topology, confirmed).findSnapshots());
    }

    private Behavior<Command> findSnapshots() {
        if (!initialKnowledge.view().futureRings().isEmpty()) {
            return steps.refuse(
                    Operation.Cause.CONCURRENT_CHANGE,
                    "nodes are joining, leaving or moving; load the snapshot when they have finished");
        }
        var replyTo = steps.context().messageAdapter(Snapshots.SearchOutcome.class, Operation.SnapshotsFound::new);
        operation.actors().store().tell(new Snapshots.Find(request.directory(), replyTo));
        return awaiting(
                Operation.SnapshotsFound.class,
                initialKnowledge,
                (knowledge, reply) -> reply.outcome() instanceof Snapshots.Found found
                        ? validateSnapshots(found, knowledge)
                        : steps.fail((Maintenance.Failed) reply.outcome()));
    }

    /** Waits for a message of the given type, and passes it to the next step with the latest ring state. */
    private <M extends Command> Behavior<Command> awaiting(
            Class<M> type, RingKnowledge knowledge, BiFunction<RingKnowledge, M, Behavior<Command>> next) {
        return Behaviors.receive(Command.class)
                .onMessage(type, message -> next.apply(knowledge, message))
                .onMessage(Operation.RingChanged.class, change -> awaiting(type, change.knowledge(), next))
                .onMessage(Operation.Cancel.class, cancel -> {
                    operation.actors().streamer().tell(new RangeStreamer.Cancel(currentPlanId(), cancel.reason()));
                    return steps.fail(cancel.why());
                })
                .onAnyMessage(ignored -> Behaviors.same())
                .build();
    }

    private String currentPlanId() {
        return operation.planId() + "-" + sessions.size();
    }

    /** Sends a command to the local store. If the command fails, passes the store's reason to {@code onFailure}. */
    private Behavior<Command> askStore(
            Function<ActorRef<Maintenance.Result>, Snapshots.Command> command,
            Function<String, Behavior<Command>> onFailure,
            RingKnowledge knowledge,
            Next next) {
        var replyTo = steps.context().messageAdapter(Maintenance.Result.class, Operation.StoreReplied::new);
        operation.actors().store().tell(command.apply(replyTo));
        return awaiting(
                Operation.StoreReplied.class,
                knowledge,
                (later, reply) -> reply.outcome() instanceof Maintenance.Failed failed
                        ? onFailure.apply(failed.reason())
                        : next.apply(later));
    }

    private Behavior<Command> validateSnapshots(Snapshots.Found found, RingKnowledge knowledge) {
        var scope = request.scope();
        var snapshotSet = SnapshotSet.of(found.snapshots(), scope);
        var partitioner = initialKnowledge.view().ring().partitioner();
        // A node has at most one snapshot of each name, so unreadable snapshots are irrelevant once the requested one
        // is found. In a backup directory, however, any unreadable snapshot could belong to this load.
        boolean mayHaveMissedSnapshot =
                request.directory().isPresent() || snapshotSet.snapshots().isEmpty();
        if (!found.problems().isEmpty() && mayHaveMissedSnapshot) {
            return steps.refuseAsInvalid(String.join(". ", found.problems()));
        } else if (snapshotSet.snapshots().isEmpty()) {
            var place = request.directory().map(Path::toString).orElse("the node");
            var names =
                    found.snapshots().stream().map(snapshot -> snapshot.spec().name());
            return steps.refuseAsInvalid(place + " has no snapshot " + scope.name() + "; it has "
                    + names.distinct().toList());
        } else if (snapshotSet.schema().tables().isEmpty()) {
            return steps.refuseAsInvalid("the snapshot " + scope.name() + " has no table " + scope.tables());
        } else if (!snapshotSet.snapshots().stream()
                .allMatch(snapshot -> snapshot.spec().partitioner().equals(partitioner.name()))) {
            return steps.refuseAsInvalid("the snapshot is not from a ring with " + partitioner.name()
                    + "; load it into a ring with its own partitioner");
        }
        snapshotSet
                .supersededTables()
                .forEach(table -> steps.report("Warning: skipping the rows of " + table
                        + " from before a TRUNCATE or DROP between the snapshots"));
        return verifyFiles(snapshotSet, knowledge, verified -> addSchema(snapshotSet, operation.schema(), verified));
    }

    /**
     * Checks that the ring can take the snapshots, adds their missing definitions to the schema, and continues with the
     * deliveries. Starts again if the schema has changed concurrently.
     */
    private Behavior<Command> addSchema(SnapshotSet snapshotSet, Schema liveSchema, RingKnowledge knowledge) {
        var newSchema = snapshotSet.addedTo(liveSchema);
        var keyspaces = snapshotSet.schema().keyspaces().stream()
                .map(definition -> newSchema
                        .keyspace(definition.keyspace().name())
                        .orElseThrow()
                        .keyspace())
                .toList();
        var deliveries = deliveries(snapshotSet, keyspaces);
        var refusal =
                snapshotSet.conflictWith(liveSchema).or(() -> unavailabilityReason(keyspaces, deliveries, knowledge));
        if (refusal.isPresent()) {
            return steps.refuseAsInvalid(refusal.get());
        }
        Next finalStep = confirmed -> finish(snapshotSet, keyspaces, confirmed);
        return steps.askMetadata(
                replyTo -> new MetadataRequest.ChangeSchema(Optional.of(liveSchema), any -> newSchema, replyTo),
                knowledge,
                (later, outcome) -> {
                    if (outcome instanceof SchemaOutcome.Outdated outdated) {
                        return addSchema(snapshotSet, outdated.current(), later);
                    } else if (outcome instanceof SchemaOutcome.Failure failure) {
                        return steps.fail(failure);
                    }
                    reportCreatedTables(liveSchema, newSchema);
                    return deliver(deliveries, later, finalStep);
                });
    }

    private void reportCreatedTables(Schema oldSchema, Schema newSchema) {
        for (var table : newSchema.metadata()) {
            if (oldSchema.table(table.id()).isEmpty()) {
                steps.report("Created the table " + table.id());
            }
        }
    }

    private Behavior<Command> verifyFiles(SnapshotSet snapshotSet, RingKnowledge knowledge, Next next) {
        steps.report("Verifying the files");
        return askStore(
                replyTo -> new Snapshots.Verify(snapshotSet.snapshots(), replyTo),
                steps::refuseAsInvalid,
                knowledge,
                next);
    }

    private List<Delivery> deliveries(SnapshotSet snapshotSet, List<Keyspace> keyspaces) {
        var ring = initialKnowledge.view().ring();
        var deliveries = new ArrayList<Delivery>();
        for (var replica : ring.nodes().stream().sorted().toList()) {
            var owned = KeyspaceRanges.replicatedBy(keyspaces, ring, replica);
            for (var snapshot : snapshotSet.snapshots()) {
                var ranges = owned.stream()
                        .map(ownedRanges -> new KeyspaceRanges(
                                ownedRanges.keyspace(),
                                snapshot.spec().coveredRanges(ownedRanges.keyspace(), ownedRanges.ranges())))
                        .filter(common -> !common.ranges().isEmpty())
                        .toList();
                if (!ranges.isEmpty()) {
                    deliveries.add(new Delivery(snapshot, replica, ranges));
                }
            }
        }
        return deliveries;
    }

    private Optional<String> unavailabilityReason(
            List<Keyspace> keyspaces, List<Delivery> deliveries, RingKnowledge knowledge) {
        var ring = initialKnowledge.view().ring();
        for (var keyspace : keyspaces) {
            if (keyspace.replication().replicas(ring, ring.tokens().get(0)).isEmpty()) {
                return Optional.of("the keyspace " + keyspace.name() + " has no replicas in this ring with "
                        + keyspace.replication().options() + "; create or alter it first");
            }
        }
        var isAlive = knowledge.alive(operation.node());
        for (var delivery : deliveries) {
            if (!isAlive.test(delivery.replica())) {
                return Optional.of("the replica " + delivery.replica() + " is down; start, replace or remove it first");
            }
        }
        return Optional.empty();
    }

    /** Runs the deliveries one at a time. A delivery to this node is imported by the local store, and any other is streamed. */
    private Behavior<Command> deliver(List<Delivery> remaining, RingKnowledge knowledge, Next finalStep) {
        if (remaining.isEmpty()) {
            return topology.refresh(knowledge, finalStep);
        }
        var delivery = remaining.get(0);
        var self = operation.node();
        steps.report("Loading the snapshot of " + delivery.snapshot().spec().node() + " into " + delivery.replica()
                + "; " + (remaining.size() - 1) + " more to go");
        Next deliverRest = later -> deliver(remaining.subList(1, remaining.size()), later, finalStep);
        if (delivery.replica().equals(self)) {
            return askStore(
                    replyTo -> new Snapshots.Import(
                            operation.planId(), self, delivery.snapshot(), delivery.ranges(), replyTo),
                    reason -> steps.fail(reason + RETRY_HINT),
                    knowledge,
                    deliverRest);
        }

        var transfers = new ArrayList<Transfer>();
        for (var keyspaceRanges : delivery.ranges()) {
            for (var range : keyspaceRanges.ranges()) {
                transfers.add(new Transfer(keyspaceRanges.keyspace(), range, self, delivery.replica()));
            }
        }
        var events = steps.context().messageAdapter(RangeStreamer.Event.class, Operation.Streamed::new);
        operation
                .actors()
                .streamer()
                .tell(new RangeStreamer.Stream(
                                currentPlanId(),
                                "Bulk Load",
                                List.copyOf(transfers),
                                Optional.of(delivery.snapshot()),
                                List.of(),
                                events)
                        .withRingVersion(knowledge.loggedRingVersion()));
        return streaming(knowledge, deliverRest);
    }

    private Behavior<Command> streaming(RingKnowledge knowledge, Next next) {
        return awaiting(
                Operation.Streamed.class, knowledge, (later, streamed) -> onStreamEvent(streamed.event(), later, next));
    }

    private Behavior<Command> onStreamEvent(RangeStreamer.Event event, RingKnowledge knowledge, Next next) {
        operation.owner().tell(new Operation.Streaming(event));
        if (!(event instanceof RangeStreamer.Finished finished)) {
            return streaming(knowledge, next);
        }
        sessions.addAll(finished.sessions());
        if (finished.succeeded()) {
            return next.apply(knowledge);
        }
        var failure = steps.failureOf(finished);
        return steps.end(new Operation.Failed(failure.withReason(failure.reason() + RETRY_HINT), sessions));
    }

    /**
     * Completes the load, or fails it if the ring or the replication has changed. A node that has begun to gain ranges may have
     * streamed them before the loaded rows arrived.
     */
    private Behavior<Command> finish(SnapshotSet snapshotSet, List<Keyspace> keyspaces, RingKnowledge knowledge) {
        // Without a directory, other nodes load their own ranges, and the caller checks what all loads have left out.
        List<MissingData> missing = request.directory().isPresent()
                ? SnapshotSet.findMissingData(
                        snapshotSet.specs(), keyspaces, initialKnowledge.view().ring())
                : List.of();
        boolean isUnchanged = knowledge.view().futureRings().isEmpty()
                && knowledge.replicationChanges().isEmpty()
                && knowledge.view().ring().equals(initialKnowledge.view().ring())
                && knowledge.keyspaces().containsAll(keyspaces);
        return isUnchanged
                ? steps.complete(
                        new Operation.Completed(sessions, missing),
                        "Loaded the snapshot " + request.scope().name())
                : steps.end(new Operation.Failed("the replicas changed during the load" + RETRY_HINT, sessions));
    }
}
