package io.ringsim.coordinator;

import io.ringsim.client.NotCoordinated;
import io.ringsim.client.ReadOutcome;
import io.ringsim.client.RequestListener;
import io.ringsim.client.WriteOutcome;
import io.ringsim.data.Mutation;
import io.ringsim.data.PartitionQuery;
import io.ringsim.data.RangeQuery;
import io.ringsim.data.Rejection;
import io.ringsim.data.TableId;
import io.ringsim.schema.Schema;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * Binds client requests to the current incarnations of their tables, and recognizes data for obsolete incarnations.
 *
 * <p>An <em>incarnation</em> is the lifetime of a table's data: creating or truncating a table starts a new one, with a
 * new {@link TableId}. A request for a table that has since been truncated is bound to the new incarnation. A request
 * for a dropped table is never bound to a new table of the same name, whose columns may differ.
 *
 * @param resolvesNames whether an {@linkplain TableId#isInitial initial id} stands for whichever table now has that
 *     name; false for a request that has been bound before
 * @param nowSeconds returns the creation time for the writes that have none yet, in seconds since the epoch
 */
record Incarnations(Schema schema, boolean resolvesNames, LongSupplier nowSeconds) {
    Coordinator.ClientRequest bind(Coordinator.ClientRequest request, RingSnapshot ring) {
        if (request instanceof Coordinator.Write write) {
            return new Coordinator.Write(bind(write.mutation()), write.level(), ring, write.replyTo());
        } else if (request instanceof Coordinator.Read read) {
            return new Coordinator.Read(bind(read.query()), read.level(), ring, read.replyTo());
        } else if (request instanceof Coordinator.ReadRange read) {
            return new Coordinator.ReadRange(bind(read.query()), read.level(), ring, read.replyTo());
        } else if (request instanceof Coordinator.WriteBatch batch) {
            var writes = batch.writes().stream().map(this::bind).toList();
            return new Coordinator.WriteBatch(writes, batch.logged(), batch.level(), ring, batch.replyTo());
        } else if (request instanceof Coordinator.WriteIf write) {
            var cas = write.casRequest().map(this::bind);
            return new Coordinator.WriteIf(
                    bind(write.read()), cas, write.serial(), write.commit(), ring, write.replyTo());
        }
        var counterUpdate = (Coordinator.UpdateCounter) request;
        return new Coordinator.UpdateCounter(
                bind(counterUpdate.increments()),
                counterUpdate.level(),
                ring,
                counterUpdate.failedLeaders(),
                counterUpdate.replyTo());
    }

    private TableId bind(TableId id) {
        return schema.table(id)
                .map(table -> table.metadata().id())
                .filter(current -> current.isSameTable(id) || (resolvesNames && id.isInitial()))
                .orElse(id);
    }

    private Mutation bind(Mutation write) {
        var updates = new ArrayList<Mutation.Update>(write.updates().size());
        for (var update : write.updates()) {
            updates.add(new Mutation.Update(bind(update.table()), update.partition()));
        }
        return new Mutation(write.key(), updates, write.createdAtSeconds()).datedAt(nowSeconds.getAsLong());
    }

    private PartitionQuery bind(PartitionQuery query) {
        var table = bind(query.table());
        return table.equals(query.table())
                ? query
                : new PartitionQuery(
                        table,
                        query.key(),
                        query.slices(),
                        query.columns(),
                        query.reversed(),
                        query.limit(),
                        query.nowSeconds());
    }

    private RangeQuery bind(RangeQuery query) {
        return new RangeQuery(
                bind(query.table()),
                query.range(),
                query.after(),
                query.slices(),
                query.columns(),
                query.perPartition(),
                query.limit(),
                query.candidates(),
                query.nowSeconds());
    }

    /** Returns a mutation without its updates to obsolete incarnations, or empty if no update remains. */
    static Optional<Mutation> withoutObsolete(Mutation write, Schema schema) {
        var live = write.updates().stream()
                .filter(update -> !schema.isObsolete(update.table()))
                .toList();
        if (live.size() == write.updates().size()) {
            return Optional.of(write);
        }
        return live.isEmpty()
                ? Optional.empty()
                : Optional.of(new Mutation(write.key(), live, write.createdAtSeconds()));
    }

    static List<TableId> tablesOf(Mutation write) {
        return write.updates().size() == 1
                ? List.of(write.updates().get(0).table())
                : write.updates().stream().map(Mutation.Update::table).toList();
    }

    static List<TableId> tablesOf(Coordinator.ClientRequest request) {
        return switch (request) {
            case Coordinator.Write write -> tablesOf(write.mutation());
            case Coordinator.Read read -> List.of(read.query().table());
            case Coordinator.ReadRange read -> List.of(read.query().table());
            case Coordinator.WriteBatch batch ->
                batch.writes().stream()
                        .flatMap(write -> tablesOf(write).stream())
                        .toList();
            case Coordinator.WriteIf write -> List.of(write.read().table());
            case Coordinator.UpdateCounter counter -> tablesOf(counter.increments());
        };
    }

    /** Returns the tables that a replica accesses when it serves a message. */
    static List<TableId> tablesOf(StorageMessage message) {
        return switch (message) {
            case StorageMessage.Mutate mutate -> tablesOf(mutate.mutation());
            case StorageMessage.Read read -> List.of(read.query().table());
            case StorageMessage.ReadRange read -> List.of(read.query().table());
            case StorageMessage.PaxosRequest paxos -> List.of(paxos.table());
            case StorageMessage.CounterMutation counterUpdate -> tablesOf(counterUpdate.steps());
            case StorageMessage.Traced traced -> tablesOf(traced.message());
            default -> List.of();
        };
    }

    /** Returns whether a replica rejected a request because its table was dropped or truncated. */
    static boolean isObsolete(StorageMessage.Response response) {
        return response instanceof StorageMessage.Refused refused
                ? refused.reason() instanceof Rejection.ObsoleteTable
                : response instanceof StorageMessage.CounterResponse counterResponse
                        && isObsolete(counterResponse.outcome());
    }

    /** Returns whether a request failed because its table was dropped or truncated, or the ring changed. */
    static boolean isObsolete(RequestListener.Outcome outcome) {
        if (outcome instanceof WriteOutcome.WriteFailed failed) {
            return failed.reasons().values().stream().anyMatch(Rejection.ObsoleteTable.class::isInstance);
        } else if (outcome instanceof ReadOutcome.ReadFailed failed) {
            return failed.reasons().values().stream().anyMatch(Rejection.ObsoleteTable.class::isInstance);
        }
        return outcome instanceof NotCoordinated rejected
                && (rejected.reason() instanceof Rejection.ObsoleteTable
                        || rejected.reason() instanceof Rejection.ObsoleteRing);
    }
}
