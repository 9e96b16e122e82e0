package io.ringsim.storage.sized;

import io.ringsim.data.TableId;
import io.ringsim.storage.PersistentMap;
import java.util.Comparator;
import java.util.List;

/** An immutable snapshot of all size-only tables of a node. */
public final class SizedStore {
    public static final SizedStore EMPTY = new SizedStore(PersistentMap.empty(Comparator.naturalOrder()), 0, 0);

    private final PersistentMap<TableId, SizedTable> tables;
    private final long bytes;
    private final int sstableCount;

    private SizedStore(PersistentMap<TableId, SizedTable> tables, long bytes, int sstableCount) {
        this.tables = tables;
        this.bytes = bytes;
        this.sstableCount = sstableCount;
    }

    /** Returns a copy in which the table is added, or replaces the table with the same ID. */
    public SizedStore withTable(SizedTable table) {
        var replaced = table(table.id());
        return new SizedStore(
                tables.with(table.id(), table),
                bytes + table.bytes() - replaced.bytes(),
                sstableCount + table.sstables().size() - replaced.sstables().size());
    }

    public SizedTable table(TableId id) {
        return tables.find(id).orElseGet(() -> SizedTable.empty(id));
    }

    /** Returns the tables in the order of their IDs. */
    public List<SizedTable> tables() {
        return tables.values();
    }

    public List<SizedTable> tablesOf(String keyspace) {
        int from = tables.countWhile(table -> table.keyspace().compareTo(keyspace) < 0);
        int to = tables.countWhile(table -> table.keyspace().compareTo(keyspace) <= 0);
        return tables.values().subList(from, to);
    }

    public long bytes() {
        return bytes;
    }

    public int sstableCount() {
        return sstableCount;
    }
}
