package io.ringsim.spi;

import akka.actor.DeadLetterSuppression;
import akka.actor.typed.ActorRef;
import io.ringsim.data.Bytes;
import io.ringsim.data.Mutation;
import io.ringsim.data.Partition;
import io.ringsim.data.PartitionQuery;
import io.ringsim.data.RangePage;
import io.ringsim.data.RangeQuery;
import io.ringsim.data.Rejection;
import io.ringsim.data.Slice;
import io.ringsim.data.TableId;
import io.ringsim.data.TableMetadata;
import io.ringsim.data.TableOptions;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The protocol of a node's local storage, which holds its data and its saved state. */
public interface LocalStore {
    /** The node-local table that stores Paxos state. It is not replicated. */
    TableMetadata PAXOS = TableMetadata.standard(new TableId("system", "paxos"));

    /** The node-local table that stores hints for writes that other replicas missed. */
    TableMetadata HINTS = TableMetadata.standard(new TableId("system", "hints"))
            .withOptions(TableOptions.defaults().withGcGrace(Duration.ZERO));

    /** The node-local batchlog table, which stores logged batches until their coordinators have applied them. */
    TableMetadata BATCHES = TableMetadata.standard(new TableId("system", "batches"))
            .withOptions(TableOptions.defaults().withGcGrace(Duration.ZERO));

    /** The node-local system tables, which are created on first use. */
    List<TableMetadata> SYSTEM_TABLES = List.of(PAXOS, HINTS, BATCHES);

    sealed interface Command extends DeadLetterSuppression
            permits Apply, Read, ReadRange, DefineTables, GetLoad, LoadRecord, SaveRecord, Extension {}

    /** A command that reads or writes rows. */
    interface RowAccess {
        /** Returns the keyspace of the rows. */
        String keyspace();
    }

    /** Receives the outcome of a read or write, which thus needs no actor of its own. Called on any thread; must not block. */
    interface Recipient<T> {
        void tell(T outcome);
    }

    /** Applies a mutation. Replies once the write is as durable as the store guarantees, or has been rejected. */
    record Apply(Mutation mutation, Recipient<? super ApplyOutcome> replyTo, Tracing tracing)
            implements Command, RowAccess {
        public Apply(Mutation mutation, ActorRef<? super ApplyOutcome> replyTo) {
            this(mutation, replyTo::tell, Tracing.NONE);
        }

        @Override
        public String keyspace() {
            return mutation.keyspace();
        }
    }

    /** The outcome of a read or a write. */
    sealed interface Outcome extends DeadLetterSuppression {}

    sealed interface ApplyOutcome extends Outcome permits Applied, Refused {}

    /** The request has succeeded. Only the automatic snapshots of {@link DefineTables} give warnings for the client. */
    record Applied(List<String> warnings) implements ApplyOutcome {
        public Applied() {
            this(List.of());
        }
    }

    /** The store rejected or failed the request. A failed write may nevertheless appear after a crash. */
    record Refused(Rejection reason) implements ApplyOutcome, ReadOutcome {
        public Refused(String message) {
            this(new Rejection.Other(message));
        }
    }

    /** Reads rows of one partition. */
    record Read(PartitionQuery query, Recipient<? super ReadOutcome> replyTo, Tracing tracing)
            implements Command, RowAccess {
        public Read(PartitionQuery query, ActorRef<? super ReadOutcome> replyTo) {
            this(query, replyTo::tell, Tracing.NONE);
        }

        @Override
        public String keyspace() {
            return query.table().keyspace();
        }
    }

    sealed interface ReadOutcome extends Outcome permits Rows, Page, Refused {}

    /**
     * The local result of a partition read, including tombstones that have not been purged.
     *
     * @param lossId identifies the latest {@linkplain Recovery loss of data} of the table, or of the table whose Paxos state
     *     was read; 0 if there was none. No repair restores the lost writes that only this replica had
     */
    record Rows(Partition partition, long lossId) implements ReadOutcome {
        public Rows(Partition partition) {
            this(partition, /* lossId= */ 0);
        }

        /** Returns the suffix for names under which a replica must not continue its state from before a loss. */
        public String lossSuffix() {
            return lossId == 0 ? "" : "~" + lossId;
        }
    }

    /**
     * Returns the clustering of the row in {@link #PAXOS} that holds the Paxos state for the given table. Each
     * incarnation of a table has its own row.
     */
    static Bytes paxosRow(TableId table) {
        return Bytes.utf8(table.keyspace() + "." + table.uniqueName());
    }

    /** Returns whether a query reads a table, or the Paxos state of that table. */
    static boolean readsStateOf(PartitionQuery query, TableId table) {
        return query.table().equals(PAXOS.id())
                ? query.slices().contains(Slice.of(paxosRow(table)))
                : query.table().equals(table);
    }

    /** Returns whether a table is one of the {@link #SYSTEM_TABLES}. */
    static boolean isSystemTable(TableId table) {
        return SYSTEM_TABLES.stream().anyMatch(system -> system.id().equals(table));
    }

    /** Reads rows of a range of partitions. The reply is a {@link Page}, which is empty for a system table that was never created. */
    record ReadRange(RangeQuery query, Recipient<? super ReadOutcome> replyTo, Tracing tracing)
            implements Command, RowAccess {
        public ReadRange(RangeQuery query, ActorRef<? super ReadOutcome> replyTo) {
            this(query, replyTo::tell, Tracing.NONE);
        }

        @Override
        public String keyspace() {
            return query.table().keyspace();
        }
    }

    /** The local result of a range read, up to the query's limit. */
    record Page(RangePage page) implements ReadOutcome {
        public static final Page EMPTY =
                new Page(new RangePage(List.of(), /* rows= */ 0, /* rowsOfLast= */ 0, Optional.empty()));
    }

    /**
     * Replaces the store's table definitions. Replies once the new tables are available.
     *
     * @param snapshots the automatic snapshots of the dropped tables. A store that can take them does so before it
     *     deletes the data
     * @param dropped the table incarnations whose data is deleted
     * @param tables the complete new list of tables
     */
    record DefineTables(
            List<Snapshots.Spec> snapshots,
            List<TableId> dropped,
            List<TableMetadata> tables,
            ActorRef<? super ApplyOutcome> replyTo)
            implements Command {
        public DefineTables {
            snapshots = List.copyOf(snapshots);
            dropped = List.copyOf(dropped);
            tables = List.copyOf(tables);
        }

        public DefineTables(List<TableId> dropped, List<TableMetadata> tables, ActorRef<? super ApplyOutcome> replyTo) {
            this(List.of(), dropped, tables, replyTo);
        }
    }

    /**
     * Requests the size of the node's live data in bytes, at the time of the request.
     *
     * @param known the size in bytes that the sender received last, or -1 to get an immediate reply. If the data still
     *     has that size, the store may delay its reply until the size changes, so that the sender need not poll. Only
     *     one such request may be pending.
     */
    record GetLoad(long known, ActorRef<? super Load> replyTo) implements Command {
        public GetLoad(ActorRef<? super Load> replyTo) {
            this(/* known= */ -1, replyTo);
        }
    }

    /** The reply to {@link GetLoad}: the size of the node's live data. */
    record Load(long bytes) {}

    /** Requests the node's saved state. The reply is {@link NodeRecord#NEW} if none has been saved. */
    record LoadRecord(ActorRef<? super NodeRecord> replyTo) implements Command {}

    /** Durably replaces the node's saved state. */
    record SaveRecord(NodeRecord record) implements Command {}

    /** A message specific to one store implementation. Send it only to a store of that implementation. */
    non-sealed interface Extension extends Command {}
}
