package io.ringsim.coordinator;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import io.ringsim.data.Bytes;
import io.ringsim.data.Cell;
import io.ringsim.data.Mutation;
import io.ringsim.data.Partition;
import io.ringsim.data.PartitionQuery;
import io.ringsim.data.Rejection;
import io.ringsim.data.Row;
import io.ringsim.data.Slice;
import io.ringsim.data.TableMetadata;
import io.ringsim.probe.Probe;
import io.ringsim.ring.NodeId;
import io.ringsim.runtime.Clock;
import io.ringsim.spi.LocalStore;
import java.util.ArrayList;

/**
 * Applies one counter update on the leader replica. A counter has one shard for each generation of a replica that has
 * led an update. The shard holds the sum of that generation's increments, and no other writes it. Shards therefore
 * reconcile like ordinary cells, and the counter's value is the sum of its shards. [db/CounterMutation]
 *
 * <p>A restarted replica must not continue its old shard: after a power loss or a replacement, its copy can be older than
 * those of the other replicas, and would overwrite acknowledged increments. The same holds for a replica that has lost and
 * regained the range, so each completed topology change starts a new shard too. So does each incarnation of the table:
 * the shards of an earlier one return when its snapshot is loaded, and must add to the new ones. So does a
 * loss of data to a corrupt file, after which the shard may be that of another replica.
 */
final class CounterTask {

    private sealed interface Event {}

    private record ReadFinished(LocalStore.ReadOutcome outcome) implements Event {}

    private record WriteFinished(LocalStore.ApplyOutcome outcome) implements Event {}

    /** The callback for a counter update: receives the mutation to replicate, or the reason for the rejection. */
    interface Result {
        void onCounterApplied(Mutation write);

        /** Called if the shard cannot be read. Nothing was written, so another replica may lead the update. */
        void onUnreadable(Rejection reason);

        void onRejected(Rejection reason);
    }

    /**
     * The parameters of one counter update.
     *
     * @param ringVersion the number of completed topology changes that the metadata log records
     * @param increments the increments for counters of one table, as 8-byte cell values
     */
    record Setup(
            NodeId self,
            int generation,
            int ringVersion,
            Mutation increments,
            TableMetadata table,
            ActorRef<LocalStore.Command> store,
            Result result,
            ActorRef<? super Coordinator.PartitionTaskEnded> ended) {
        private Partition changes() {
            return increments.updates().get(0).partition();
        }
    }

    private final ActorContext<Event> context;
    private final Setup setup;

    private CounterTask(ActorContext<Event> context, Setup setup) {
        this.context = context;
        this.setup = setup;
    }

    static Behavior<?> create(Setup setup) {
        return Behaviors.<Event>setup(context -> new CounterTask(context, setup).reading());
    }

    /** Reads the current local counter values, then writes the updated shards. */
    private Behavior<Event> reading() {
        var names = setup.changes().rows().stream().map(Row::clustering).toList();
        var query = names.isEmpty()
                ? PartitionQuery.slice(setup.table().id(), setup.increments().key(), Slice.ALL, 1)
                : PartitionQuery.forClusterings(
                        setup.table().id(), setup.increments().key(), names);
        setup.store()
                .tell(new LocalStore.Read(
                        query, context.messageAdapter(LocalStore.ReadOutcome.class, ReadFinished::new)));
        return Behaviors.receive(Event.class)
                .onMessage(ReadFinished.class, read -> onRead(read.outcome()))
                .build();
    }

    private Behavior<Event> onRead(LocalStore.ReadOutcome outcome) {
        if (outcome instanceof LocalStore.Rows rows) {
            return writing(incrementPartition(rows.partition(), shardId(rows)));
        }
        setup.result().onUnreadable(((LocalStore.Refused) outcome).reason());
        return end();
    }

    /** Returns the mutation that adds the increments to this node's shards in the current partition. */
    private Mutation incrementPartition(Partition current, Bytes shardId) {
        var order = setup.table().comparator();
        var rows = new ArrayList<Row>();
        for (var row : setup.changes().rows()) {
            var before = current.row(row.clustering(), order).orElseGet(() -> Row.empty(row.clustering()));
            long deletedAt = Math.max(
                    before.deletion().markedForDeleteAt(),
                    current.coveringDeletion(row.clustering(), order).markedForDeleteAt());
            rows.add(incrementRow(row, before, deletedAt, shardId));
        }
        var partition = Partition.of(setup.increments().key(), rows);
        var staticIncrements = setup.changes().staticRow();
        if (!staticIncrements.isEmpty()) {
            long deletedAt = current.deletion().markedForDeleteAt();
            partition = partition.withStatic(incrementRow(staticIncrements, current.staticRow(), deletedAt, shardId));
        }
        return Mutation.of(setup.table().id(), partition);
    }

    /**
     * Returns this node's updated shards of a row. Each is newer than all cells of its counter, so that it wins.
     *
     * @param deletedAt the timestamp of the newest tombstone that covers the row
     */
    private Row incrementRow(Row increments, Row before, long deletedAt, Bytes shardId) {
        long nowMicros = Clock.of(context.getSystem()).timestampMicros();
        var cells = new ArrayList<Cell>();
        for (var increment : increments.cells()) {
            long newestTimestamp = Math.max(deletedAt, nowMicros - 1);
            long oldSum = 0;
            for (var cell : before.cells(increment.column())) {
                newestTimestamp = Math.max(newestTimestamp, cell.timestamp());
                boolean isLocalShard = cell.isElement() && cell.element().equals(shardId);
                if (isLocalShard && !cell.isTombstone()) {
                    oldSum = cell.value().longAt(0);
                }
            }
            long newSum = oldSum + increment.value().longAt(0);
            cells.add(Cell.element(
                    increment.column(),
                    shardId,
                    newestTimestamp + 1,
                    /* ttl= */ 0,
                    /* nowSeconds= */ 0,
                    Bytes.ofLong(newSum)));
        }
        return Row.ofUnsorted(increments.clustering(), increments.liveness(), increments.deletion(), cells);
    }

    /** Returns the id of this node's shard for the current generation, ring version, table incarnation and loss. */
    private Bytes shardId(LocalStore.Rows current) {
        var table = setup.table().id();
        var incarnationSuffix = table.uniqueName().substring(table.table().length());
        var versionSuffix = setup.ringVersion() == 0 ? "" : "." + setup.ringVersion();
        var suffix = versionSuffix + incarnationSuffix + current.lossSuffix();
        return Bytes.utf8(setup.self().value() + "@" + setup.generation() + suffix);
    }

    /** Waits until the updated shards are applied locally, so that the next update reads them. */
    private Behavior<Event> writing(Mutation write) {
        setup.store()
                .tell(new LocalStore.Apply(
                        write, context.messageAdapter(LocalStore.ApplyOutcome.class, WriteFinished::new)));
        return Behaviors.receive(Event.class)
                .onMessage(WriteFinished.class, finished -> onWritten(write, finished.outcome()))
                .build();
    }

    private Behavior<Event> onWritten(Mutation write, LocalStore.ApplyOutcome outcome) {
        if (outcome instanceof LocalStore.Refused refused) {
            Probe.COUNTER_REJECTED.reach();
            setup.result().onRejected(refused.reason());
        } else {
            Probe.COUNTER_APPLIED.reach();
            setup.result().onCounterApplied(write);
        }
        return end();
    }

    private Behavior<Event> end() {
        setup.ended()
                .tell(new Coordinator.PartitionTaskEnded(
                        new PartitionId(setup.table().id(), setup.increments().key())));
        return Behaviors.stopped();
    }
}
