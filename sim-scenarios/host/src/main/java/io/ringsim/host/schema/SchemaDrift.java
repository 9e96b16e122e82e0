package io.ringsim.host.schema;

import io.ringsim.data.TableMetadata;
import io.ringsim.ring.Keyspace;
import io.ringsim.schema.ColumnDefinition;
import io.ringsim.schema.Schema;
import io.ringsim.schema.TableDefinition;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Compares the keyspaces and tables of a host's settings with the live schema. */
public final class SchemaDrift {
    /** The maximum number of columns of a key-value table: the partition key, a clustering column and the value. */
    private static final int KEY_VALUE_COLUMNS_MAX = 3;

    private SchemaDrift() {}

    /**
     * Describes each configured keyspace or table that the live schema lacks, or defines differently, with a remedy.
     *
     * @param isEmbedded whether the host's {@code Ring} creates what is missing, and uses the tables as {@code Table}s
     */
    public static List<String> describeDifferences(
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
            var liveTable = live.table(table.id());
            if (liveTable.isPresent()) {
                tableDifference(table, liveTable.get(), isEmbedded).ifPresent(differences::add);
                continue;
            }
            boolean isCreatedByRing = isEmbedded && table.equals(TableMetadata.standard(table.id()));
            if (!isCreatedByRing && live.keyspace(table.id().keyspace()).isPresent()) {
                differences.add("the configured table " + table.id() + " is not in the live schema"
                        + remedy("use CREATE TABLE"));
            }
        }
        return differences;
    }

    private static Optional<String> tableDifference(TableMetadata table, TableDefinition live, boolean isEmbedded) {
        boolean isCreatedWithCql = !live.columns().isEmpty();
        boolean isUnfitForTableApi = isCreatedWithCql && !isKeyValueTable(live);
        if (isEmbedded && isUnfitForTableApi) {
            var columns = live.columns().stream().map(ColumnDefinition::name).toList();
            return Optional.of("table " + table.id() + " is configured with keys and values, but has the columns "
                    + columns + " in the live schema" + remedy("use DROP TABLE, which deletes its data, and restart"));
        }
        if (!isCreatedWithCql && !layout(live.metadata()).equals(layout(table))) {
            return Optional.of("table " + table.id() + " is configured with " + layout(table)
                    + ", but has " + layout(live.metadata()) + " in the live schema"
                    + remedy("replace the table with DROP TABLE, which deletes its data, and CREATE TABLE"));
        }
        return Optional.empty();
    }

    private static boolean isKeyValueTable(TableDefinition table) {
        long valueColumns = table.columns().stream()
                .filter(column -> column.kind() == ColumnDefinition.Kind.REGULAR)
                .count();
        return valueColumns == 1 && table.columns().size() <= KEY_VALUE_COLUMNS_MAX;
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

    /** Formats a cache capacity. A capacity of 1 is ambiguous, because the schema also stores a percentage as 1. */
    private static String capacity(int entries) {
        return entries == 1 ? "1 or a percentage" : Integer.toString(entries);
    }

    static String replication(Keyspace keyspace) {
        return keyspace.replication().name() + " " + keyspace.replication().options();
    }
}
