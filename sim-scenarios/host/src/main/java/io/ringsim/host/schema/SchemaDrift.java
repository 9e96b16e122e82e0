package io.ringsim.host.schema;

import io.ringsim.data.TableMetadata;
import io.ringsim.ring.Keyspace;
import io.ringsim.schema.ColumnDefinition;
import io.ringsim.schema.Schema;
import io.ringsim.schema.TableDefinition;
import java.util.ArrayList;
import java.util.List;

/** Compares the keyspaces and tables of a host's settings with the live schema. */
public final class SchemaDrift {
    private SchemaDrift() {}

    /**
     * Describes each configured keyspace or table that the live schema lacks, or defines differently, with a remedy.
     *
     * @param isEmbedded whether the host's {@code Ring} creates what is missing, and uses the tables as {@code Table}s
     */
    public static List<String> between(
            List<Keyspace> keyspaces, List<TableMetadata> tables, Schema live, boolean isEmbedded) {
        var differences = new ArrayList<String>();
        for (var keyspace : keyspaces) {
            var actual = live.keyspace(keyspace.name()).map(liveKeyspace -> replication(liveKeyspace.keyspace()));
            if (actual.isEmpty() && !isEmbedded) {
                differences.add("the configured keyspace " + keyspace.name() + " is not in the live schema"
                        + remedy("use CREATE KEYSPACE"));
            } else if (actual.isPresent() && !actual.get().equals(replication(keyspace))) {
                differences.add("keyspace " + keyspace.name() + " is configured with " + replication(keyspace)
                        + ", but has " + actual.get() + " in the live schema" + remedy("use ALTER KEYSPACE"));
            }
        }
        for (var table : tables) {
            if (!(isEmbedded && table.equals(TableMetadata.standard(table.id())))
                    && live.keyspace(table.id().keyspace()).isPresent()
                    && live.table(table.id()).isEmpty()) {
                differences.add("the configured table " + table.id() + " is not in the live schema"
                        + remedy("use CREATE TABLE"));
            }
            live.table(table.id())
                    .filter(liveTable -> isEmbedded && !liveTable.columns().isEmpty() && !hasOneValue(liveTable))
                    .ifPresent(liveTable -> differences.add(
                            "table " + table.id() + " is configured with keys and values, but has the columns "
                                    + liveTable.columns().stream()
                                            .map(ColumnDefinition::name)
                                            .toList() + " in the live schema"
                                    + remedy("use DROP TABLE, which deletes its data, and restart")));
            live.table(table.id())
                    .filter(liveTable -> liveTable.columns().isEmpty()) // otherwise a client has created the table
                    .map(liveTable -> layout(liveTable.metadata()))
                    .filter(actual -> !actual.equals(layout(table)))
                    .ifPresent(actual -> differences.add("table " + table.id() + " is configured with " + layout(table)
                            + ", but has " + actual + " in the live schema"
                            + remedy("replace the table with DROP TABLE, which deletes its data, and CREATE TABLE")));
        }
        return differences;
    }

    private static boolean hasOneValue(TableDefinition table) {
        return table.columns().size() <= 3
                && table.columns().stream()
                                .filter(column -> column.kind() == ColumnDefinition.Kind.REGULAR)
                                .count()
                        == 1;
    }

    private static String remedy(String withCql) {
        return ". The live schema applies: update the configuration, or " + withCql;
    }

    private static String layout(TableMetadata table) {
        var options = table.options();
        return "{comparator=" + table.comparator().className() + ", gc_grace_seconds="
                + options.gcGrace().toSeconds()
                + ", column_index_size=" + options.columnIndexSize() + ", keys_cached=" + capacity(options.keysCached())
                + ", rows_cached=" + capacity(options.rowsCached()) + "}";
    }

    /** For a percentage in a {@code storage-conf.xml}, the schema holds the minimum capacity. */
    private static String capacity(int entries) {
        return entries == 1 ? "1 or a percentage" : Integer.toString(entries);
    }

    static String replication(Keyspace keyspace) {
        return keyspace.replication().name() + " " + keyspace.replication().options();
    }
}
