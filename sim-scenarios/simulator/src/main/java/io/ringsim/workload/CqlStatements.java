package io.ringsim.workload;

import io.ringsim.data.Bytes;
import io.ringsim.data.Cell;
import io.ringsim.data.Key;
import io.ringsim.data.Mutation;
import io.ringsim.data.Partition;
import io.ringsim.data.PartitionQuery;
import io.ringsim.data.RangeQuery;
import io.ringsim.data.Row;
import io.ringsim.data.Slice;
import io.ringsim.data.TableId;
import io.ringsim.ring.Partitioner;
import io.ringsim.ring.Token;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import java.util.function.LongFunction;
import java.util.stream.Stream;

/** Formats the reads and writes of {@link TableRequests} as CQL, which sees the table as {@code (key, column1, value)}. */
final class CqlStatements {
    // The positions of the columns in the result of a SELECT.
    private static final int KEY_INDEX = 0;
    private static final int CLUSTERING_INDEX = 1;
    private static final int VALUE_INDEX = 2;

    private CqlStatements() {}

    /** Returns the CQL statements with the effect of a write.  */
    static Stream<String> formatWrite(Mutation write) {
        return write.updates().stream().flatMap(update -> formatUpdate(update.table(), update.partition()).stream());
    }

    private static List<String> formatUpdate(TableId table, Partition update) {
        var key = blob(update.key().bytes());
        LongFunction<String> deleteAt = timestamp -> "DELETE FROM " + TableRequests.quotedName(table)
                + " USING TIMESTAMP " + timestamp + " WHERE key = " + key;
        var statements = new ArrayList<String>();
        if (!update.deletion().isLive()) {
            statements.add(deleteAt.apply(update.deletion().markedForDeleteAt()));
        }
        for (var range : update.rangeTombstones()) {
            statements.add(deleteAt.apply(range.deletion().markedForDeleteAt()) + " AND "
                    + formatSlices(List.of(range.slice())));
        }
        for (var row : update.rows()) {
            var clustering = blob(row.clustering());
            var cell = row.cell(TableRequests.COLUMN);
            long timestamp = cell.map(Cell::timestamp).orElse(row.deletion().markedForDeleteAt());
            if (cell.isPresent() && cell.get().isLive(/* nowSeconds= */ 0)) {
                statements.add("INSERT INTO " + TableRequests.quotedName(table) + " (key, column1, value) VALUES ("
                        + key + ", " + clustering + ", " + blob(cell.get().value()) + ") USING TIMESTAMP " + timestamp);
            } else {
                statements.add(deleteAt.apply(timestamp) + " AND column1 = " + clustering);
            }
        }
        return statements;
    }

    /** Returns the CQL statement of a partition read. */
    static String formatRead(PartitionQuery read) {
        return formatSelect(read.table(), read.slices()) + " AND key = "
                + blob(read.key().bytes()) + (read.reversed() ? " ORDER BY column1 DESC" : "") + " LIMIT "
                + read.limit();
    }

    /** Returns the CQL statement that reads all pages of a range, which must not wrap around. */
    static String formatRangeRead(RangeQuery read) {
        return formatSelect(read.table(), read.slices())
                + formatBound(">", read.range().left())
                + formatBound("<=", read.range().right()) + " ALLOW FILTERING";
    }

    private static String formatSelect(TableId table, List<Slice> slices) {
        return "SELECT key, column1, value FROM " + TableRequests.quotedName(table) + " WHERE " + formatSlices(slices);
    }

    /** Returns the restriction to one inclusive slice, or to several single rows. */
    private static String formatSlices(List<Slice> slices) {
        var sliceStarts =
                slices.stream().map(slice -> blob(slice.from().clustering())).toList();
        return slices.size() > 1
                ? "column1 IN (" + String.join(", ", sliceStarts) + ")"
                : "column1 >= " + sliceStarts.get(0) + " AND column1 <= "
                        + blob(slices.get(0).to().clustering());
    }

    private static String formatBound(String operator, Token token) {
        var literal = tokenLiteral(token);
        return token.isMinimum() ? "" : " AND token(key) " + operator + " " + literal;
    }

    private static String tokenLiteral(Token token) {
        if (token instanceof Token.StringToken) {
            return "'" + token.toString().replace("'", "''") + "'";
        }
        return (token instanceof Token.BytesToken ? "0x" : "") + token;
    }

    /** Returns the partitions with the rows that the CQL statement of a read has returned, in token order. */
    static List<Partition> parsePartitions(Partitioner partitioner, List<List<Bytes>> result) {
        var rows = new TreeMap<Key, List<Row>>();
        var byClustering = result.stream()
                .sorted(Comparator.comparing(row -> row.get(CLUSTERING_INDEX)))
                .toList();
        for (var row : byClustering) {
            rows.computeIfAbsent(Key.of(partitioner, row.get(KEY_INDEX)), any -> new ArrayList<>())
                    .add(Row.of(
                            row.get(CLUSTERING_INDEX),
                            Cell.live(TableRequests.COLUMN, /* timestamp= */ 0, row.get(VALUE_INDEX))));
        }
        return rows.entrySet().stream()
                .map(entry -> Partition.of(entry.getKey(), entry.getValue()))
                .toList();
    }

    static String blob(Bytes bytes) {
        return "0x" + bytes.toHex();
    }
}
