package io.ringsim.cql.system;

import io.ringsim.cql.ddl.SchemaCatalog;
import io.ringsim.cql.schema.CqlTable;
import io.ringsim.cql.schema.SaiOptions;
import io.ringsim.cql.type.SimpleType;
import io.ringsim.node.Node;
import java.util.List;
import java.util.TreeMap;

/** Generates the rows of the {@code system_views} tables. */
record ViewTables(CqlClusterInfo cluster, CqlServerInfo server, Node.State node, SchemaCatalog catalog) {
    /** The settings of Cassandra that have a fixed value in RingSim. */
    private static final String FIXED_SETTINGS = """
            batch_size_fail_threshold=50KiB
            batch_size_fail_threshold_in_kb=50
            batch_size_warn_threshold=5KiB
            batch_size_warn_threshold_in_kb=5
            cdc_enabled=false
            default_secondary_index=legacy_local_table
            drop_compact_storage_enabled=false
            dynamic_data_masking_enabled=false
            materialized_views_enabled=false
            max_mutation_size=16MiB
            sai_frozen_term_size_fail_threshold=8KiB
            sai_frozen_term_size_warn_threshold=1KiB
            sai_string_term_size_fail_threshold=8KiB
            sai_string_term_size_warn_threshold=1KiB
            sai_vector_term_size_fail_threshold=32KiB
            sai_vector_term_size_warn_threshold=16KiB
            sasi_indexes_enabled=false
            tombstone_warn_threshold=1000
            transient_replication_enabled=false
            unlogged_batch_across_partitions_warn_threshold=10
            user_defined_functions_enabled=false
            """;

    void fill(String table, VirtualTableBuilder rows) {
        switch (table) {
            case "settings" -> addSettings(rows);
            case "clients" -> server.clients().get().forEach(rows::add);
            case "sai_column_indexes" -> addSaiIndexes(rows);
            default -> throw new IllegalStateException("no rows are defined for system_views." + table);
        }
    }

    private void addSettings(VirtualTableBuilder rows) {
        FIXED_SETTINGS.lines().map(line -> line.split("=", 2)).forEach(parts -> rows.addValues(parts[0], parts[1]));
        server.settings().forEach(rows::addValues);
        rows.addValues("cluster_name", cluster.clusterName());
        rows.addValues(
                "partitioner",
                "org.apache.cassandra.dht." + catalog.partitioner().name());
        cluster.addresses().apply(node.node()).ifPresent(address -> {
            rows.addValues("broadcast_rpc_address", address.getAddress().getHostAddress());
            rows.addValues("native_transport_port", address.getPort());
        });
        node.knowledge().view().members().stream()
                .filter(member -> member.node().equals(node.node()))
                .forEach(member -> rows.addValues("num_tokens", member.tokens().size()));
    }

    private void addSaiIndexes(VirtualTableBuilder rows) {
        for (var definition : catalog.schema().tables()) {
            if (!definition.indexes().isEmpty()) {
                catalog.table(definition.metadata().id()).ifPresent(table -> addSaiIndexes(table, rows));
            }
        }
    }

    private static void addSaiIndexes(CqlTable table, VirtualTableBuilder rows) {
        for (var index : table.indexes()) {
            if (!index.isStorageAttached()) {
                continue;
            }
            var types = index.target().types(table.column(index.column()).type());
            var row = new TreeMap<String, Object>();
            row.put("keyspace_name", table.id().keyspace());
            row.put("index_name", index.name());
            row.put("table_name", table.id().table());
            row.put("column_name", index.column());
            row.put("analyzer", analyzer(index.options()));
            row.put("is_string", types.equals(List.of(SimpleType.TEXT)) || types.equals(List.of(SimpleType.ASCII)));
            // Clients never have to wait for a build, because a replica scans the table until the index is built.
            row.put("is_building", false);
            row.put("is_queryable", true);
            rows.add(row);
        }
    }

    private static String analyzer(SaiOptions options) {
        return options.transformsText()
                ? "NonTokenizingAnalyzer{caseSensitive=" + options.isCaseSensitive() + ", normalized="
                        + options.normalizes() + ", ascii=" + options.foldsToAscii() + "}"
                : "NoOpAnalyzer";
    }
}
