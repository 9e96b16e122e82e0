package io.ringsim.cql.server;

import io.ringsim.cql.ddl.SchemaCatalog;
import io.ringsim.cql.schema.Catalog;
import io.ringsim.cql.syntax.QualifiedName;
import io.ringsim.cql.syntax.Statement;
import io.ringsim.cql.system.SystemTables;
import io.ringsim.data.TableId;
import io.ringsim.schema.TableDefinition;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Numbers the schemas that a node has published, to decide which prepared statements are still valid. Immutable.
 *
 * @param current the number of the latest schema
 * @param lastChangeByTable for each table, the number of the last schema that invalidated its statements
 */
record SchemaVersions(long current, SortedMap<TableId, Long> lastChangeByTable) {
    static SchemaVersions of(SchemaCatalog first) {
        return new SchemaVersions(/* current= */ 0, Collections.emptySortedMap()).next(first, first);
    }

    SchemaVersions next(SchemaCatalog before, SchemaCatalog after) {
        long next = current + 1;
        var tables = new TreeMap<TableId, Long>();
        for (var table : after.schema().tables()) {
            var id = table.metadata().id().withoutIncarnation();
            boolean staysValid = before.schema()
                            .table(id)
                            .filter(old -> hasSameDefinition(old, table))
                            .isPresent()
                    && before.hasSameColumnTypes(id, after);
            tables.put(id, staysValid ? lastChangeByTable.getOrDefault(id, next) : next);
        }
        return new SchemaVersions(next, Collections.unmodifiableSortedMap(tables));
    }

    /**
     * Returns true if a table is unchanged in everything that prepared statements depend on. Follows
     * {@code TableMetadata#changeAffectsPreparedStatements}.
     */
    private static boolean hasSameDefinition(TableDefinition before, TableDefinition after) {
        return before.id().equals(after.id())
                && before.columns().size() == after.columns().size()
                && before.columns().containsAll(after.columns())
                && before.indexes().equals(after.indexes())
                && before.metadata().options().defaultTtl()
                        == after.metadata().options().defaultTtl()
                && before.metadata().gcGrace().equals(after.metadata().gcGrace());
    }

    /** Returns true if a table that the statement reads or writes was changed or dropped since it was prepared. */
    boolean invalidates(PreparedCache.Entry entry) {
        if (entry.schemaVersion() == current) {
            return false;
        }
        return tablesOf(entry.parsed()).stream()
                .map(name -> new TableId(Catalog.keyspaceOf(name, entry.currentKeyspace()), name.name()))
                .filter(id -> !SystemTables.isSystemKeyspace(id.keyspace()))
                .anyMatch(id -> lastChangeByTable.getOrDefault(id, current) > entry.schemaVersion());
    }

    /** Follows {@code QueryProcessor.StatementInvalidatingListener#shouldInvalidate}. */
    private static List<QualifiedName> tablesOf(Statement statement) {
        if (statement instanceof Statement.Select select) {
            return List.of(select.table());
        } else if (statement instanceof Statement.Batch batch) {
            return batch.writes().stream().map(Statement.Write::table).toList();
        }
        return statement instanceof Statement.Write write ? List.of(write.table()) : List.of();
    }
}
