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
 * The steps of a load: find the snapshots, add their schema, verify their files, and send each snapshot to each replica.
 * One session runs at a time, because each holds the Bloom filters of a whole snapshot in memory. Loading the same rows again
 * changes nothing, so a failed load is simply repeated.
 *
 * <p>The files are verified first, because a receiver cannot tell a damaged backup from a damaged transfer. Only the
 * ranges that the snapshot's node replicated are sent, because it may have held outdated copies of others. The load
 * fails if the topology has changed by its end, because a joining node may have streamed before the rows arrived.
 */
public final class LoadSnapshotSteps {
    private static final String REPEAT = "; load the snapshot again";

    /** The ranges of one snapshot for one replica. */
    private record Delivery(Snapshots.Stored snapshot, NodeId replica, List<KeyspaceRanges> ranges) {}

    private final OperationContext operation;
    private final LoadSnapshot request;
    private final Steps steps;
    private final TopologyOperations topology;
    private final RingKnowledge start;
    private final List<SessionResult> sessions = new ArrayList<>();

    private LoadSnapshotSteps(
            OperationContext operation,
            LoadSnapshot request,
            Steps steps,
            TopologyOperations topology,
            RingKnowledge start) {
        this.operation = operation;
        this.request = request;
        this.steps = steps;
        this.topology = topology;
        this.start = start;
    }

    public static Behavior<Command> begin(
            OperationContext operation,
            Steps steps,
            TopologyOperations topology,
            LoadSnapshot request,
            RingKnowledge knowledge) {
        return topology.refresh(
                knowledge, confirmed -> new LoadSnapshotSteps(operation, request, steps, topology, confirmed).find());
    }

    private Behavior<Command> find() {
        if (!start.view().futureRings().isEmpty()) {
            return steps.refused(
                    Operation.Cause.CONCURRENT_CHANGE,
                    "nodes are joining, leaving or moving; load the snapshot when they have finished");
        }
        var replyTo = steps.context().messageAdapter(Snapshots.SearchOutcome.class, Operation.SnapshotsFound::new);
        operation.store().tell(new Snapshots.Find(request.directory(), replyTo));
        return awaiting(
                Operation.SnapshotsFound.class,
                start,
                (knowledge, reply) -> reply.outcome() instanceof Snapshots.Found found
                        ? check(found, knowledge)
                        : steps.failed(((Maintenance.Failed) reply.outcome()).reason()));
    }

    /** Waits for a message of one type, and follows the ring meanwhile. */
    private <M extends Command> Behavior<Command> awaiting(
            Class<M> type, RingKnowledge knowledge, BiFunction<RingKnowledge, M, Behavior<Command>> next) {
        return Behaviors.receive(Command.class)
                .onMessage(type, message -> next.apply(knowledge, message))
                .onMessage(Operation.RingChanged.class, change -> awaiting(type, change.knowledge(), next))
                .onMessage(Operation.Cancel.class, cancel -> {
                    operation.streamer().tell(new RangeStreamer.Cancel(plan(), cancel.reason()));
                    return steps.failed(cancel.reason());
                })
                .onAnyMessage(ignored -> Behaviors.same())
                .build();
    }

    private String plan() {
        return operation.plan() + "-" + sessions.size();
    }

    /** Runs a command of the store. If it fails, so does the load, with the remedy after the store's reason. */
    private Behavior<Command> askStore(
            Function<ActorRef<Maintenance.Result>, Snapshots.Command> command,
            String remedy,
            RingKnowledge knowledge,
            Next next) {
        var replyTo = steps.context().messageAdapter(Maintenance.Result.class, Operation.StoreReplied::new);
        operation.store().tell(command.apply(replyTo));
        return awaiting(
                Operation.StoreReplied.class,
                knowledge,
                (later, reply) -> reply.outcome() instanceof Maintenance.Failed failed
                        ? steps.failed(failed.reason() + remedy)
                        : next.apply(later));
    }

    private Behavior<Command> check(Snapshots.Found found, RingKnowledge knowledge) {
        var scope = request.scope();
        var set = SnapshotSet.of(found.snapshots(), scope);
        var partitioner = start.view().ring().partitioner();
        // A node has at most one snapshot of a name, but any unreadable part of a backup can belong to this load.
        if (!found.problems().isEmpty()
                && (request.directory().isPresent() || set.snapshots().isEmpty())) {
            return steps.invalid(String.join(". ", found.problems()));
        } else if (set.snapshots().isEmpty()) {
            var place = request.directory().map(Path::toString).orElse("the node");
            var names =
                    found.snapshots().stream().map(snapshot -> snapshot.spec().name());
            return steps.invalid(place + " has no snapshot " + scope.name() + "; it has "
                    + names.distinct().toList());
        } else if (set.schema().tables().isEmpty()) {
            return steps.invalid("the snapshot " + scope.name() + " has no table " + scope.tables());
        } else if (!set.snapshots().stream()
                .allMatch(snapshot -> snapshot.spec().partitioner().equals(partitioner.name()))) {
            return steps.invalid("the snapshot is not from a ring with " + partitioner.name()
                    + "; load it into a ring with its own partitioner");
        }
        set.superseded()
                .forEach(table -> steps.report("Warning: skipping the rows of " + table
                        + " from before a TRUNCATE or DROP between the snapshots"));
        return addSchema(set, operation.schema(), knowledge);
    }

    private Behavior<Command> addSchema(SnapshotSet set, Schema live, RingKnowledge knowledge) {
        var wanted = set.addedTo(live);
        var keyspaces = set.schema().keyspaces().stream()
                .map(definition -> wanted.keyspace(definition.keyspace().name())
                        .orElseThrow()
                        .keyspace())
                .toList();
        var deliveries = deliveries(set, keyspaces);
        var refusal = set.conflictWith(live).or(() -> unavailable(keyspaces, deliveries, knowledge));
        if (refusal.isPresent()) {
            return steps.invalid(refusal.get());
        }
        return steps.askMetadata(
                replyTo -> new MetadataRequest.ChangeSchema(Optional.of(live), any -> wanted, replyTo),
                knowledge,
                (later, outcome) -> {
                    if (outcome instanceof SchemaOutcome.Outdated outdated) {
                        return addSchema(set, outdated.current(), later);
                    } else if (outcome instanceof SchemaOutcome.Failure failure) {
                        return steps.failed(failure.reason());
                    }
                    wanted.metadata().stream()
                            .filter(table -> live.table(table.id()).isEmpty())
                            .forEach(table -> steps.report("Created the table " + table.id()));
                    steps.report("Verifying the files");
                    Next last = confirmed -> finish(set, keyspaces, confirmed);
                    return askStore(
                            replyTo -> new Snapshots.Verify(set.snapshots(), replyTo),
                            "",
                            later,
                            verified -> deliver(deliveries, verified, last));
                });
    }

    private List<Delivery> deliveries(SnapshotSet set, List<Keyspace> keyspaces) {
        var ring = start.view().ring();
        var deliveries = new ArrayList<Delivery>();
        for (var replica : ring.nodes().stream().sorted().toList()) {
            var owned = KeyspaceRanges.owned(keyspaces, ring, replica);
            for (var snapshot : set.snapshots()) {
                var ranges = owned.stream()
                        .map(ownedRanges -> new KeyspaceRanges(
                                ownedRanges.keyspace(),
                                snapshot.spec().covered(ownedRanges.keyspace(), ownedRanges.ranges())))
                        .filter(common -> !common.ranges().isEmpty())
                        .toList();
                if (!ranges.isEmpty()) {
                    deliveries.add(new Delivery(snapshot, replica, ranges));
                }
            }
        }
        return deliveries;
    }

    private Optional<String> unavailable(List<Keyspace> keyspaces, List<Delivery> deliveries, RingKnowledge knowledge) {
        var ring = start.view().ring();
        return keyspaces.stream()
                .filter(keyspace -> keyspace.replication()
                        .replicas(ring, ring.tokens().get(0))
                        .isEmpty())
                .findFirst()
                .map(keyspace -> "the keyspace " + keyspace.name() + " has no replicas in this ring with "
                        + keyspace.replication().options() + "; create or alter it first")
                .or(() -> deliveries.stream()
                        .map(Delivery::replica)
                        .filter(knowledge.alive(operation.node()).negate())
                        .findFirst()
                        .map(replica -> "the replica " + replica + " is down; start, replace or remove it first"));
    }

    private Behavior<Command> deliver(List<Delivery> remaining, RingKnowledge knowledge, Next last) {
        if (remaining.isEmpty()) {
            return topology.refresh(knowledge, last);
        }
        var next = remaining.get(0);
        var self = operation.node();
        steps.report("Loading the snapshot of " + next.snapshot().spec().node() + " into " + next.replica() + "; "
                + (remaining.size() - 1) + " more to go");
        Next rest = later -> deliver(remaining.subList(1, remaining.size()), later, last);
        if (next.replica().equals(self)) {
            return askStore(
                    replyTo -> new Snapshots.Import(operation.plan(), self, next.snapshot(), next.ranges(), replyTo),
                    REPEAT,
                    knowledge,
                    rest);
        }
        var transfers = next.ranges().stream()
                .flatMap(keyspaceRanges -> keyspaceRanges.ranges().stream()
                        .map(range -> new Transfer(keyspaceRanges.keyspace(), range, self, next.replica())))
                .toList();
        var events = steps.context().messageAdapter(RangeStreamer.Event.class, Operation.Streamed::new);
        operation
                .streamer()
                .tell(new RangeStreamer.Stream(
                        plan(), "Bulk Load", transfers, Optional.of(next.snapshot()), List.of(), events));
        return streaming(knowledge, rest);
    }

    private Behavior<Command> streaming(RingKnowledge knowledge, Next next) {
        return awaiting(Operation.Streamed.class, knowledge, (later, streamed) -> {
            operation.owner().tell(new Operation.Streaming(streamed.event()));
            if (!(streamed.event() instanceof RangeStreamer.Finished finished)) {
                return streaming(later, next);
            }
            sessions.addAll(finished.sessions());
            return finished.succeeded()
                    ? next.apply(later)
                    : steps.ended(
                            new Operation.Failed(Operation.Failed.describe(finished.sessions()) + REPEAT, sessions));
        });
    }

    /** A node that has begun to gain ranges may have streamed them before the rows arrived. */
    private Behavior<Command> finish(SnapshotSet set, List<Keyspace> keyspaces, RingKnowledge knowledge) {
        // Without a directory, other nodes load their own ranges, and the caller checks the sum with
        // LoadSnapshot#missing.
        List<MissingData> missing = request.directory().isPresent()
                ? SnapshotSet.missing(set.specs(), keyspaces, start.view().ring())
                : List.of();
        boolean isUnchanged = knowledge.view().futureRings().isEmpty()
                && knowledge.view().ring().equals(start.view().ring())
                && knowledge.keyspaces().containsAll(keyspaces);
        return isUnchanged
                ? steps.completed(
                        new Operation.Completed(sessions, missing),
                        "Loaded the snapshot " + request.scope().name())
                : steps.ended(new Operation.Failed("the replicas changed during the load" + REPEAT, sessions));
    }
}
