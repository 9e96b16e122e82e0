package io.ringsim.cql.server;

import io.ringsim.client.ConsistencyLevel;
import io.ringsim.cql.statement.Prepared;
import io.ringsim.cql.syntax.Statement;
import io.ringsim.schema.Schema;
import java.util.List;

/** The members of Cassandra 5.0's {@code Guardrails} that warn about a statement by default.  */
final class Guardrails {
    private static final String ZERO_TTL_WARNING =
            "Guardrail zero_ttl_on_twcs violated: 0 default_time_to_live on a table with"
                    + " TimeWindowCompactionStrategy compaction strategy is not recommended. It is suspicious to use"
                    + " default_time_to_live set to 0 with such compaction strategy. Please keep in mind that data will not"
                    + " start to automatically expire after they are older than a respective compaction window unit of a"
                    + " certain size. Please set TTL for your INSERT or UPDATE statements if you expect data to be expired as"
                    + " table settings will not do it. ";
    private static final String INTERSECTION_WARNING =
            "Guardrail intersect_filtering_query violated: Filtering query with"
                    + " intersection on mutable columns at consistency level requiring coordinator reconciliation is not"
                    + " recommended. Filtering queries involving an intersection on multiple mutable (i.e. non-key) columns"
                    + " over unrepaired data at read consistency levels that would require coordinator reconciliation may"
                    + " violate the guarantees of those consistency levels.";

    private Guardrails() {}

    static List<String> warnings(Statement statement, Prepared prepared, ConsistencyLevel level, Schema schema) {
        if (statement instanceof Statement.CreateTable create) {
            return zeroTtlWarnings(create.properties());
        } else if (statement instanceof Statement.AlterTable alter
                && alter.alteration() instanceof Statement.ChangeProperties change) {
            return zeroTtlWarnings(change.properties());
        }
        return prepared.filtersSeveralMutableColumns() && needsReconciliation(prepared, level, schema)
                ? List.of(INTERSECTION_WARNING)
                : List.of();
    }

    /**
     * Warns about time window compaction without a default TTL. Only the options in the statement are considered, not
     * those that the table already has, as in {@code AlterSchemaStatement#validateDefaultTimeToLive}.
     */
    private static List<String> zeroTtlWarnings(Statement.Properties properties) {
        var compaction = properties.maps().get("compaction");
        boolean isTimeWindow =
                compaction != null && compaction.getOrDefault("class", "").endsWith("TimeWindowCompactionStrategy");
        boolean hasNoTtl =
                properties.texts().getOrDefault("default_time_to_live", "0").equals("0");
        return isTimeWindow && hasNoTtl ? List.of(ZERO_TTL_WARNING) : List.of();
    }

    private static boolean needsReconciliation(Prepared select, ConsistencyLevel level, Schema schema) {
        if (level == ConsistencyLevel.ONE || level == ConsistencyLevel.LOCAL_ONE) {
            return false;
        }
        return select.tableId()
                .flatMap(table -> schema.keyspace(table.keyspace()))
                .filter(definition -> definition.keyspace().replication().replicationFactor() > 1)
                .isPresent();
    }
}
