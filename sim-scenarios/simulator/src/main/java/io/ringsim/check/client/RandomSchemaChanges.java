package io.ringsim.check.client;

import static io.ringsim.workload.TableRequests.quotedName;

import io.ringsim.data.TableId;
import io.ringsim.runtime.FaultChoices;
import io.ringsim.runtime.Randomness;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Generates schema changes for a {@link StatementWorkload}. None of them may change the result of a query. Each
 * statement is idempotent, so that it can be retried after an unknown outcome.
 */
final class RandomSchemaChanges {
    /** The values of each table option, except {@code default_time_to_live} and {@code gc_grace_seconds}. */
    private static final List<List<String>> OPTIONS = List.of(
            values("caching", "{'keys': 'NONE'}", "{'keys': 'ALL', 'rows_per_partition': 'ALL'}", "{'keys': 'ALL'}"),
            values("compression", "{'enabled': 'false'}", "{'class': 'ZstdCompressor'}", "{'class': 'LZ4Compressor'}"),
            values("bloom_filter_fp_chance", "0.001", "0.5", "1"),
            values("speculative_retry", "'NONE'", "'ALWAYS'", "'1ms'"),
            values("additional_write_policy", "'NONE'", "'ALWAYS'"),
            values("compaction", "{'class': 'LeveledCompactionStrategy'}", "{'class': 'SizeTieredCompactionStrategy'}"),
            values("read_repair", "'NONE'", "'BLOCKING'"),
            values("crc_check_chance", "0", "1"),
            values("memtable_flush_period_in_ms", "0", "500"),
            values("min_index_interval", "1", "128"),
            values("max_index_interval", "128", "2048"),
            values("comment", "''", "'changed'"));

    private final TableId table;
    private final Randomness random;

    RandomSchemaChanges(TableId table, Randomness random) {
        this.table = table;
        this.random = random;
    }

    private static List<String> values(String option, String... values) {
        return Stream.of(values).map(value -> option + " = " + value).toList();
    }

    /** Returns the text after {@code WITH}, with a value for about half of the options. */
    String nextOptions() {
        var chosen = new ArrayList<String>();
        for (var values : FaultChoices.subset(OPTIONS, random)) {
            chosen.add(random.pick(values));
        }
        return String.join(" AND ", chosen);
    }

    /** Returns statements to execute in order, after which the table has the same columns again. */
    List<String> nextStatements() {
        var alter = "ALTER TABLE " + quotedName(table);
        var other = quotedName(new TableId(table.keyspace(), table.table() + "_spare"));
        // Half of the six cases change the options.
        return switch (random.nextInt(6)) {
            case 0 -> List.of(alter + " ADD IF NOT EXISTS spare int", alter + " DROP IF EXISTS spare");
            case 1 ->
                List.of(
                        "CREATE TYPE IF NOT EXISTS " + other + " (a int)",
                        "ALTER TYPE IF EXISTS " + other + " ADD IF NOT EXISTS b int",
                        "ALTER TYPE IF EXISTS " + other + " RENAME IF EXISTS a TO c",
                        "DROP TYPE IF EXISTS " + other);
            case 2 ->
                List.of(
                        "CREATE TABLE IF NOT EXISTS " + other + " (a int PRIMARY KEY)",
                        "ALTER TABLE IF EXISTS " + other + " RENAME IF EXISTS a TO b",
                        "DROP TABLE IF EXISTS " + other);
            default -> List.of(alter + " WITH " + nextOptions());
        };
    }
}
