package io.ringsim.cql.schema;

import io.ringsim.cql.response.CqlError;
import io.ringsim.cql.syntax.QualifiedName;
import io.ringsim.data.Partition;
import io.ringsim.data.TableId;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** The keyspaces, tables and types that are visible when a statement is prepared, including the system keyspaces. */
public interface Catalog {
    boolean hasKeyspace(String name);

    Optional<CqlTable> table(TableId id);

    CqlTypeResolver types(String keyspace);

    /** Returns the row supplier of a virtual table, or empty if the table is a regular stored table. */
    Optional<Supplier<List<Partition>>> virtualRows(CqlTable table);

    /** Returns the client warnings that accompany every read of a table. */
    List<String> readWarnings(CqlTable table);

    /** Returns the keyspace of a qualified name, or the connection's current keyspace if the name is unqualified. */
    static String keyspaceOf(QualifiedName name, Optional<String> currentKeyspace) {
        return name.keyspace()
                .or(() -> currentKeyspace)
                .orElseThrow(() -> CqlError.invalid(
                        "No keyspace has been specified. USE a keyspace, or explicitly specify keyspace.tablename"));
    }

    /** Returns the id for a keyspace and table name supplied by a client. Rejects blank names. */
    static TableId idOf(String keyspace, String name) {
        CqlError.check(!keyspace.isBlank() && !name.isBlank(), "keyspace and table names must not be blank");
        return new TableId(keyspace, name);
    }

    default CqlTable table(QualifiedName name, Optional<String> currentKeyspace) {
        var keyspace = keyspaceOf(name, currentKeyspace);
        CqlError.check(hasKeyspace(keyspace), "keyspace " + keyspace + " does not exist");
        var table = table(idOf(keyspace, name.name()))
                .orElseThrow(() -> CqlError.invalid("table " + name.name() + " does not exist"));
        if (table.columns().isEmpty()) {
            throw CqlError.invalid(table + " has a custom comparator, which CQL does not support");
        }
        return table;
    }
}
