package io.ringsim.cql.statement;

import com.datastax.oss.protocol.internal.ProtocolConstants.ErrorCode;
import com.datastax.oss.protocol.internal.response.Error;
import io.ringsim.client.NotCoordinated;
import io.ringsim.client.ReadOutcome;
import io.ringsim.client.WriteOutcome;
import io.ringsim.cql.response.CqlError;
import io.ringsim.cql.response.CqlResponse;
import io.ringsim.cql.schema.CqlTable;
import io.ringsim.cql.syntax.Statement.BatchKind;
import io.ringsim.data.Key;
import io.ringsim.data.Mutation;
import io.ringsim.data.Partition;
import io.ringsim.data.PartitionQuery;
import io.ringsim.data.TableId;
import io.ringsim.network.MemoryBudget;
import io.ringsim.node.ClientCommand;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Executes a single write or a batch: first performs any reads that the statements require, then writes all mutations
 * together.
 */
final class WriteExecution {
    /** One statement with its own bound values. */
    record Part(Modification modification, ExecutionOptions request) {}

    /** The estimated heap of the actor, messages and timers that write one partition to its replicas. */
    private static final long MUTATION_BYTES = 3L * MemoryBudget.REQUEST_BYTES;

    private final List<Part> parts;
    private final ExecutionOptions request;
    private final Optional<BatchKind> batch;
    private final Deque<PartitionQuery> pendingReads = new ArrayDeque<>();
    private final Map<TableId, SortedMap<Key, Partition>> readPartitionsByTable = new LinkedHashMap<>();
    /** The response for a successful write. Warnings are added to it while the mutations are built and checked. */
    private CqlResponse response = CqlResponse.VOID;

    private WriteExecution(List<Part> parts, ExecutionOptions request, Optional<BatchKind> batch) {
        this.parts = parts;
        this.request = request;
        this.batch = batch;
        parts.forEach(part -> pendingReads.addAll(part.modification().reads(part.request())));
    }

    /**
     * Returns the first step of the execution.
     *
     * @param request the options of the request as a whole
     * @param batch the kind of the batch; empty for a single statement
     */
    static StatementStep start(List<Part> parts, ExecutionOptions request, Optional<BatchKind> batch) {
        boolean isConditional = parts.stream()
                .anyMatch(part -> !part.modification().conditions().isNone());
        return isConditional
                ? ConditionalWriteExecution.start(parts, request, /* isBatch= */ true)
                : new WriteExecution(parts, request, batch).readNext();
    }

    private StatementStep readNext() {
        if (pendingReads.isEmpty()) {
            return write();
        }
        var query = pendingReads.remove();
        return new StatementStep.Ask<>(
                ReadOutcome.class,
                replyTo -> new ClientCommand.Read(query, ConsistencyCodes.levelOf(request.level()), replyTo),
                outcome -> onRead(query, outcome));
    }

    private StatementStep onRead(PartitionQuery query, ReadOutcome outcome) {
        if (!(outcome instanceof ReadOutcome.Found found)) {
            throw ConsistencyCodes.toError(outcome, request::addressOf);
        }
        var partition = found.partition();
        long rowBytes = partition.rows().stream().mapToLong(RowScope::heapBytes).sum();
        request.budget().charge(rowBytes + RowScope.heapBytes(partition.staticRow()), "the rows that it reads");

        var partitionsByKey = readPartitionsByTable.computeIfAbsent(query.table(), any -> new TreeMap<>());
        partitionsByKey.merge(
                query.key(),
                partition,
                (merged, other) -> merged.merge(other, table(query.table()).metadata()));
        return readNext();
    }

    /**
     * Merges the changes into one mutation per keyspace and partition key. Also validates each change against the
     * table's storage-attached indexes, and adds their warnings to {@link #response}.
     */
    private List<Mutation> buildMutations() {
        record MutationKey(String keyspace, Key key) {}
        long timestamp = request.timestampOrNow();
        var updates = new LinkedHashMap<MutationKey, Map<TableId, Partition>>();
        for (var part : parts) {
            var table = part.modification().table();
            var currentPartitions = readPartitionsByTable.getOrDefault(table.id(), new TreeMap<>());
            for (var change : part.modification().computeUpdates(part.request(), timestamp, currentPartitions)) {
                response = response.withWarnings(SaiTerms.validate(table, change, request.login()));
                updates.computeIfAbsent(
                                new MutationKey(table.id().keyspace(), change.key()), any -> new LinkedHashMap<>())
                        .merge(table.id(), change, (merged, other) -> merged.merge(other, table.metadata()));
            }
        }
        var mutations = new ArrayList<Mutation>();
        updates.forEach((mutationKey, tables) -> {
            var changes = new ArrayList<Mutation.Update>();
            tables.forEach((table, partition) -> changes.add(new Mutation.Update(table, partition)));
            mutations.add(new Mutation(mutationKey.key(), changes));
        });
        return mutations;
    }

    private StatementStep write() {
        var mutations = buildMutations();
        mutations.forEach(mutation -> WriteLimits.checkSize(mutation, this::table));
        if (batch.isPresent()) {
            response = response.withWarnings(WriteLimits.checkBatch(mutations, batch.get(), this::table));
        }
        request.budget().charge(MUTATION_BYTES * mutations.size(), "the partitions that it writes");
        if (parts.stream().anyMatch(part -> part.modification().table().isCounter())) {
            // The merged mutations were needed only for the checks above.
            return executeCounterStatement(/* partIndex= */ 0);
        }

        if (mutations.isEmpty()) {
            return new StatementStep.Done(response);
        }
        var level = ConsistencyCodes.levelOf(request.level());
        return new StatementStep.Ask<>(
                WriteOutcome.class,
                replyTo -> mutations.size() == 1
                        ? new ClientCommand.Write(mutations.get(0), level, replyTo)
                        : new ClientCommand.WriteBatch(
                                mutations, batch.equals(Optional.of(BatchKind.LOGGED)), level, replyTo),
                outcome -> {
                    checkWritten(outcome);
                    return new StatementStep.Done(response);
                });
    }

    private CqlTable table(TableId id) {
        return parts.stream()
                .map(part -> part.modification().table())
                .filter(table -> table.id().equals(id))
                .findFirst()
                .orElseThrow();
    }

    private void checkWritten(WriteOutcome outcome) {
        if (!(outcome instanceof WriteOutcome.Written)) {
            throw ConsistencyCodes.toError(outcome, request::addressOf);
        }
    }

    /**
     * Executes the counter statement at {@code partIndex}, and then the following ones. Counter updates are sent one at
     * a time, because merging two deltas for the same counter would lose one of them.
     */
    private StatementStep executeCounterStatement(int partIndex) {
        if (partIndex == parts.size()) {
            return new StatementStep.Done(response);
        }
        var part = parts.get(partIndex);
        var table = part.modification().table().id();
        var deltas =
                part.modification().computeUpdates(part.request(), request.timestampOrNow(), new TreeMap<>()).stream()
                        .map(partition -> Mutation.of(table, partition))
                        .toList();
        return sendCounterUpdate(partIndex, deltas, /* deltaIndex= */ 0);
    }

    private StatementStep sendCounterUpdate(int partIndex, List<Mutation> deltas, int deltaIndex) {
        if (deltaIndex == deltas.size()) {
            return executeCounterStatement(partIndex + 1);
        }
        boolean isDelete = parts.get(partIndex).modification().verb() == Modification.Verb.DELETE;
        var level = ConsistencyCodes.levelOf(request.level());
        return new StatementStep.Ask<>(
                WriteOutcome.class,
                replyTo -> isDelete
                        ? new ClientCommand.Write(deltas.get(deltaIndex), level, replyTo)
                        : new ClientCommand.Count(deltas.get(deltaIndex), level, replyTo),
                outcome -> {
                    boolean isPartlyApplied = deltaIndex > 0 || partIndex > 0;
                    if (isPartlyApplied && outcome instanceof NotCoordinated rejected) {
                        // The usual error could make the driver retry on another node, and repeat the applied updates.
                        throw new CqlError(new Error(
                                ErrorCode.SERVER_ERROR, "only some counters were updated: " + rejected.reason()));
                    }
                    checkWritten(outcome);
                    return sendCounterUpdate(partIndex, deltas, deltaIndex + 1);
                });
    }
}
