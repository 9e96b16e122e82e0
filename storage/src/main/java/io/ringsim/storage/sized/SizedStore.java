package io.ringsim.storage.sized;

import io.ringsim.data.TableId;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** An immutable snapshot of all size-only tables of a node. */
public record SizedStore(SortedMap<TableId, SizedTable> tables) {
    public static final SizedStore EMPTY = new SizedStore(Collections.emptySortedMap());

    public SizedStore {
        tables = Collections.unmodifiableSortedMap(new TreeMap<>(tables));
    }

    /** Returns a copy in which the table is added, or replaces the table with the same ID. */
    public SizedStore withTable(SizedTable table) {
        var changed = new TreeMap<>(tables);
        changed.put(table.id(), table);
        return new SizedStore(changed);
    }

    public SizedTable table(TableId id) {
        var table = tables.get(id);
        return table == null ? SizedTable.of(id, List.of()) : table;
    }

    public List<SizedTable> tablesOf(String keyspace) {
        return tables.values().stream()
                .filter(table -> table.id().keyspace().equals(keyspace))
                .toList();
    }

    public long bytes() {
        return tables.values().stream().mapToLong(SizedTable::bytes).sum();
    }
}
