package io.ringsim.storage;

import io.ringsim.data.PartitionQuery;
import io.ringsim.data.TableId;
import io.ringsim.spi.LocalStore;
import java.util.List;
import java.util.function.Supplier;

/**
 * The tables whose rows must not leave a store, because the node may have missed deletions whose tombstones are purged.
 * The store applies their writes, rejects their reads and streams, and omits them from repairs.
 *
 * @param tables returns the tables that are currently withheld; called from any thread
 */
public record WithheldTables(Supplier<List<TableId>> tables) {
    boolean contains(TableId table) {
        return tables.get().contains(table);
    }

    /** Returns whether the files of a table can have withheld rows. Paxos state contains the writes of all tables. */
    boolean mayHaveRowsIn(TableId table) {
        return table.equals(LocalStore.PAXOS.id()) ? !tables.get().isEmpty() : contains(table);
    }

    /** Returns whether a query reads a withheld table, or the Paxos state of one. */
    boolean areReadBy(PartitionQuery query) {
        return tables.get().stream().anyMatch(table -> LocalStore.readsStateOf(query, table));
    }

    String reason() {
        return "the node withholds " + tables.get()
                + " after an absence longer than gc_grace_seconds; replace or accept the node";
    }
}
