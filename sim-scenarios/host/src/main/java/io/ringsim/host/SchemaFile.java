package io.ringsim.host;

import io.ringsim.data.CompositeType;
import io.ringsim.data.TableId;
import io.ringsim.data.TableMetadata;
import io.ringsim.data.TableOptions;
import io.ringsim.schema.Definition;
import io.ringsim.schema.KeyspaceDefinition;
import io.ringsim.schema.Schema;
import io.ringsim.schema.TableDefinition;
import io.ringsim.storage.table.ResourceLimits.CacheFractions;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.function.Function;

/**
 * The keyspaces and column families of a {@code storage-conf.xml}. Immutable.
 *
 * <p>In Cassandra 0.6 each node reads its schema from this file ({@code DatabaseDescriptor}). Here the ring has one live
 * schema, so a host changes only the values that were edited since it last applied its file. An older file on another
 * host therefore undoes nothing.
 */
final class SchemaFile {
    /**
     * The result of comparing the file with the live schema.
     *
     * @param schema the live schema with the edits
     * @param applied the values to store once {@code schema} is live
     * @param changes a description of each change to the live schema
     * @param warnings the differences that remain, each with a remedy
     */
    record Plan(Schema schema, SortedMap<String, String> applied, List<String> changes, List<String> warnings) {}

    /** A table option of the file. {@code copy} returns its first argument with the value of the second. */
    private record Option(String name, Function<TableOptions, Long> value, BinaryOperator<TableOptions> copy) {}

    private static final String KEYS_CACHED = "KeysCached";
    private static final String ROWS_CACHED = "RowsCached";
    private static final List<Option> OPTIONS = List.of(
            new Option("GCGraceSeconds", of -> of.gcGrace().toSeconds(), (to, from) -> to.withGcGrace(from.gcGrace())),
            new Option(
                    "ColumnIndexSizeInKB",
                    of -> (long) of.columnIndexSize() >> 10,
                    (to, from) -> to.withColumnIndexSize(from.columnIndexSize())),
            new Option(
                    KEYS_CACHED,
                    of -> (long) of.keysCached(),
                    (to, from) -> to.withCaches(from.keysCached(), to.rowsCached())),
            new Option(
                    ROWS_CACHED,
                    of -> (long) of.rowsCached(),
                    (to, from) -> to.withCaches(to.keysCached(), from.rowsCached())));

    private static final String COPY = "Copy the live value into the file";
    private static final String DROPPED =
            " was dropped with CQL. Remove it from the file; to create it again, add it back after a restart";

    private final Schema file;
    private final Map<TableId, CacheFractions> fractions;

    SchemaFile(HostSettings.RingSettings ring, Map<TableId, CacheFractions> fractions) {
        this.file = Schema.configured("", ring.keyspaces(), ring.schema());
        this.fractions = fractions;
    }

    /** Returns each value of the file under a key such as {@code shop.orders RowsCached}. */
    SortedMap<String, String> values() {
        var values = new TreeMap<String, String>();
        file.keyspaces().forEach(keyspace -> values.put(keyspace.keyspace().name(), replication(keyspace)));
        for (var table : file.metadata()) {
            values.put(table.id().toString(), layout(table));
            for (var option : OPTIONS) {
                values.put(
                        key(table.id(), option),
                        option.value().apply(table.options()).toString());
            }
        }
        return values;
    }

    /**
     * Applies the edits of the file to a schema. Never drops a keyspace or a table.
     *
     * @param applied the {@link #values} that this host applied last
     */
    Plan plan(Schema live, Map<String, String> applied) {
        var merge = new Merge(live, applied);
        file.keyspaces().forEach(merge::keyspace);
        file.tables().forEach(merge::table);
        for (var table : live.tables()) {
            var id = table.metadata().id();
            if (table.columns().isEmpty() && file.table(id).isEmpty()) {
                merge.warnings.add("column family " + id + " is not in the file, but remains in the ring. Add it to the"
                        + " file, or delete it and its data with DROP TABLE " + quoted(id));
            }
        }
        return new Plan(merge.schema, merge.values, merge.changes, merge.warnings);
    }

    private final class Merge {
        private final Map<String, String> applied;
        private final SortedMap<String, String> values = values();
        private final List<String> changes = new ArrayList<>();
        private final List<String> warnings = new ArrayList<>();
        private Schema schema;

        Merge(Schema live, Map<String, String> applied) {
            this.schema = live;
            this.applied = applied;
        }

        /** An added line is no edit of what another host has already created, perhaps with newer values. */
        private boolean isEdited(String key) {
            return applied.containsKey(key) && !applied.get(key).equals(values.get(key));
        }

        /** Creates a missing definition, unless it was dropped and its line in the file is unchanged. */
        private void create(Definition definition, String key, String title) {
            boolean wasDropped =
                    schema.entries().stream().anyMatch(entry -> entry.name().equals(definition.name()));
            if (wasDropped && applied.containsKey(key) && !isEdited(key)) {
                warnings.add(title + DROPPED);
            } else {
                schema = schema.with(definition);
                changes.add("created " + title);
            }
        }

        void keyspace(KeyspaceDefinition wanted) {
            var name = wanted.keyspace().name();
            var live = schema.keyspace(name).orElse(null);
            if (live == null) {
                create(wanted, name, "keyspace " + name);
            } else if (!replication(live).equals(replication(wanted))) {
                if (isEdited(name)) {
                    schema = schema.with(live.with(wanted.keyspace().replication()));
                    changes.add("changed keyspace " + name + " from " + replication(live) + " to " + replication(wanted)
                            + ". No data was streamed: run repair on each node, or cleanup if the replication factor"
                            + " was lowered");
                } else {
                    warnings.add(differs("keyspace " + name, replication(wanted), replication(live)) + COPY
                            + ", or change it with ALTER KEYSPACE");
                }
            }
        }

        void table(TableDefinition wanted) {
            var id = wanted.metadata().id();
            if (schema.keyspace(id.keyspace()).isEmpty()) {
                return; // reported with the keyspace
            }
            var live = schema.table(id).orElse(null);
            if (live == null) {
                create(wanted, id.toString(), "column family " + id);
            } else if (!live.columns().isEmpty()) {
                values.remove(id.toString()); // so that a DROP TABLE lets this host create the column family
                warnings.add("column family " + id + " has the name of a table that was created with CQL. Rename the"
                        + " column family, or delete the table and its data with DROP TABLE " + quoted(id));
            } else {
                checkLayout(wanted.metadata(), live.metadata());
                alter(wanted.metadata(), live);
            }
        }

        private void checkLayout(TableMetadata wanted, TableMetadata live) {
            if (layout(wanted).equals(layout(live))) {
                return;
            }
            var key = wanted.id().toString();
            var difference = differs("column family " + key, layout(wanted), layout(live));
            if (isEdited(key)) {
                values.put(key, applied.get(key)); // the edit stays pending until the table is dropped
                warnings.add(difference + "Stored rows cannot be reordered. Restore the live value, or delete the data"
                        + " with DROP TABLE " + quoted(wanted.id()) + "; this host then creates it from the file");
            } else {
                warnings.add(difference + COPY);
            }
        }

        private void alter(TableMetadata wanted, TableDefinition live) {
            var id = wanted.id();
            var options = live.metadata().options();
            for (var option : OPTIONS) {
                long actual = option.value().apply(options);
                if (actual == option.value().apply(wanted.options())) {
                    continue;
                }
                var title = "column family " + id;
                if (isEdited(key(id, option))) {
                    options = option.copy().apply(options, wanted.options());
                    changes.add("set " + written(wanted, option) + " in " + title);
                } else {
                    boolean mayBeRelative = actual == 1 && option.name().endsWith("Cached");
                    var found = option.name() + "=" + actual + (mayBeRelative ? " or a percentage" : "");
                    warnings.add(differs(title, written(wanted, option), found) + COPY
                            + "; an edit after the next restart changes it");
                }
            }
            if (!options.equals(live.metadata().options())) {
                schema = schema.with(TableDefinition.of(
                        live.metadata().with(options), live.columns(), live.indexes(), live.properties()));
            }
        }
    }

    /** Returns an option as the file has it. For a percentage, the table options hold only the minimum capacity of 1. */
    private String written(TableMetadata table, Option option) {
        var relative = fractions.getOrDefault(table.id(), CacheFractions.NONE);
        double fraction = switch (option.name()) {
            case KEYS_CACHED -> relative.keys();
            case ROWS_CACHED -> relative.rows();
            default -> 0;
        };
        return option.name() + "="
                + (fraction == 0
                        ? option.value().apply(table.options()).toString()
                        : BigDecimal.valueOf(fraction).movePointRight(2).toPlainString() + "%");
    }

    private static String differs(String title, String written, String live) {
        return title + " has " + written + " in the file, but " + live + " in the live schema, which applies. ";
    }

    private static String key(TableId table, Option option) {
        return table + " " + option.name();
    }

    private static String replication(KeyspaceDefinition keyspace) {
        return SchemaDrift.replication(keyspace.keyspace());
    }

    private static String layout(TableMetadata table) {
        return table.isSuper() && table.comparator() instanceof CompositeType both
                ? "ColumnType=Super CompareWith=" + both.parts().get(0).className() + " CompareSubcolumnsWith="
                        + both.parts().get(1).className()
                : "ColumnType=Standard CompareWith=" + table.comparator().className();
    }

    private static String quoted(TableId table) {
        return '"' + table.keyspace() + "\".\"" + table.table() + '"';
    }
}
