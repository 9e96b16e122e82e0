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
import java.util.function.Consumer;

/**
 * Applies one counter update on the leader replica. A counter has one shard for each generation of a replica that has
 * led an update. The shard holds the sum of that generation's increments, and no other writes it. Shards therefore
 * reconcile like ordinary cells, and the counter's value is the sum of its shards. [db/CounterMutation]
 *
 * <p>A restarted replica must not continue its old shard: after a power loss or a replacement, its copy can be older than
 * those of the other replicas, and would overwrite acknowledged increments. The same holds for a replica that has lost and
 * regained the range, so each completed topology change starts a new shard too. So does each incarnation of the table:
 * the shards of an earlier one return when its snapshot is loaded, and must add to the new ones.
 */
final class CounterTask {

    private sealed interface Event {}

    private record ReadFinished(LocalStore.ReadOutcome outcome) implements Event {}

    private record WriteFinished(LocalStore.ApplyOutcome outcome) implements Event {}

    /** The callback for a counter update: receives the mutation to replicate, or the reason for the rejection. */
    interface Result {
        void onCounterApplied(Mutation write);

        void rejected(Rejection reason);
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
                : PartitionQuery.named(setup.table().id(), setup.increments().key(), names);
        setup.store()
                .tell(new LocalStore.Read(
                        query, context.messageAdapter(LocalStore.ReadOutcome.class, ReadFinished::new)));
        return Behaviors.receive(Event.class)
                .onMessage(
                        ReadFinished.class,
                        current -> current.outcome() instanceof LocalStore.Rows rows
                                ? writing(onCounterApplied(rows.partition()))
                                : end(result -> result.rejected(((LocalStore.Refused) current.outcome()).reason())))
                .build();
    }

    private Mutation onCounterApplied(Partition current) {
        var order = setup.table().comparator();
        var rows = new ArrayList<Row>();
        for (var row : setup.changes().rows()) {
            var before = current.row(row.clustering(), order).orElseGet(() -> Row.empty(row.clustering()));
            long deleted = Math.max(
                    before.deletion().markedForDeleteAt(),
                    current.covering(row.clustering(), order).markedForDeleteAt());
            rows.add(onCounterApplied(row, before, deleted));
        }
        var partition = Partition.of(setup.increments().key(), rows);
        var increments = setup.changes().staticRow();
        return Mutation.of(
                setup.table().id(),
                increments.isEmpty()
                        ? partition
                        : partition.withStatic(onCounterApplied(
                                increments,
                                current.staticRow(),
                                current.deletion().markedForDeleteAt())));
    }

    private Row onCounterApplied(Row increments, Row before, long deleted) {
        var table = setup.table().id();
        var incarnation = table.uniqueName().substring(table.table().length());
        long micros = Clock.of(context.getSystem()).timestampMicros();
        var shardId = Bytes.utf8(setup.self().value() + "@" + setup.generation()
                + (setup.ringVersion() == 0 ? "" : "." + setup.ringVersion())
                + incarnation);
        var cells = new ArrayList<Cell>();
        for (var increment : increments.cells()) {
            long last = Math.max(deleted, micros - 1);
            long sum = 0;
            for (var cell : before.cells(increment.column())) {
                last = Math.max(last, cell.timestamp());
                boolean isOwn = cell.isElement() && cell.element().equals(shardId) && !cell.isTombstone();
                sum = isOwn ? cell.value().longAt(0) : sum;
            }
            long next = sum + increment.value().longAt(0);
            cells.add(Cell.element(increment.column(), shardId, last + 1, 0, 0, Bytes.ofLong(next)));
        }
        return Row.ofUnsorted(increments.clustering(), increments.liveness(), increments.deletion(), cells);
    }

    /** Waits until the updated shards are applied locally, so that the next update reads them. */
    private Behavior<Event> writing(Mutation write) {
        setup.store()
                .tell(new LocalStore.Apply(
                        write, context.messageAdapter(LocalStore.ApplyOutcome.class, WriteFinished::new)));
        return Behaviors.receive(Event.class)
                .onMessage(
                        WriteFinished.class,
                        done -> end(result -> {
                            if (done.outcome() instanceof LocalStore.Refused rejected) {
                                Probe.COUNTER_REJECTED.reach();
                                result.rejected(rejected.reason());
                            } else {
                                Probe.COUNTER_APPLIED.reach();
                                result.onCounterApplied(write);
                            }
                        }))
                .build();
    }

    private Behavior<Event> end(Consumer<Result> outcome) {
        outcome.accept(setup.result());
        setup.ended()
                .tell(new Coordinator.PartitionTaskEnded(
                        new PartitionId(setup.table().id(), setup.increments().key())));
        return Behaviors.stopped();
    }
}
