package io.ringsim.trace;

import io.ringsim.data.Bytes;
import io.ringsim.data.Candidates;
import io.ringsim.data.Cell;
import io.ringsim.data.Deletion;
import io.ringsim.data.Key;
import io.ringsim.data.Mutation;
import io.ringsim.data.Partition;
import io.ringsim.data.PartitionQuery;
import io.ringsim.data.Position;
import io.ringsim.data.RangePage;
import io.ringsim.data.RangeQuery;
import io.ringsim.data.Row;
import io.ringsim.data.Slice;
import io.ringsim.data.TableId;
import io.ringsim.input.Units;
import io.ringsim.process.RingInspector;
import io.ringsim.verdict.DataLocation;
import io.ringsim.workload.TableRequests;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** Formats mutations, rows and queries: {@code shop.orders key k7: rows a, b, c {value=17 @12.345678s}}. */
final class DataText {
    /** Timestamps further from the start of the run, such as those of the initial rows, are printed as numbers. */
    private static final long MAX_RELATIVE_MICROS = TimeUnit.DAYS.toMicros(3_650);

    private final long startMicros;
    private final Abbreviations abbreviations;

    DataText(Instant runStart, Abbreviations abbreviations) {
        this.startMicros = ChronoUnit.MICROS.between(Instant.EPOCH, runStart);
        this.abbreviations = abbreviations;
    }

    /** Returns the wall-clock time at which the ring's virtual time is zero. */
    static Instant began(RingInspector ring) {
        return ring.clock().instant().minus(ring.now());
    }

    /** Formats a write timestamp as the time since the start of the run, to the microsecond: {@code 1m2.345678s}. */
    String timestamp(long micros) {
        if (micros < startMicros - MAX_RELATIVE_MICROS || micros > startMicros + MAX_RELATIVE_MICROS) {
            return Long.toString(micros);
        }
        return Units.formatDuration(Duration.of(micros - startMicros, ChronoUnit.MICROS));
    }

    /** Formats the rows and tombstones of a partition, without its key. Rows with equal content are listed together. */
    String partition(Partition partition) {
        var parts = new ArrayList<String>();
        if (!partition.deletion().isLive()) {
            parts.add("partition " + deletion(partition.deletion()));
        }
        if (!partition.rangeTombstones().isEmpty()) {
            parts.add(abbreviations.list(
                    partition.rangeTombstones(),
                    "; ",
                    range -> "rows " + slice(range.slice()) + " " + deletion(range.deletion())));
        }
        if (!partition.staticRow().isEmpty()) {
            parts.add("static row " + content(partition.staticRow()));
        }
        var rowGroups = clusteringsByContent(partition);
        if (!rowGroups.isEmpty()) {
            parts.add(abbreviations.list(
                    rowGroups.entrySet(), "; ", rows -> names("row", rows.getValue()) + " " + content(rows.getKey())));
        }
        return parts.isEmpty() ? "no data" : String.join("; ", parts);
    }

    /** Groups the clusterings of equal rows. Each key of the map is such a row, without its clustering. */
    private static Map<Row, List<Bytes>> clusteringsByContent(Partition partition) {
        var clusterings = new LinkedHashMap<Row, List<Bytes>>();
        for (var row : partition.rows()) {
            var content = Row.of(Bytes.EMPTY, row.liveness(), row.deletion(), row.cells());
            clusterings.computeIfAbsent(content, any -> new ArrayList<>()).add(row.clustering());
        }
        return clusterings;
    }

    String mutation(Mutation mutation) {
        return mutation.updates().stream()
                .map(update -> place(update.table(), mutation.key()) + ": " + partition(update.partition()))
                .collect(Collectors.joining(" | "));
    }

    static String place(TableId table, Key key) {
        return table + " key " + DataLocation.name(key);
    }

    String query(PartitionQuery query) {
        return place(query.table(), query.key()) + ": " + selection(query.slices(), query.columns())
                + (query.reversed() ? ", reversed" : "") + limit("limit", query.limit());
    }

    String query(RangeQuery query) {
        return query.table() + " range " + query.range() + ": " + selection(query.slices(), query.columns())
                + query.after().map(after -> ", after " + position(after)).orElse("")
                + query.candidates().map(DataText::candidates).orElse("")
                + limit("per partition limit", query.perPartition()) + limit("limit", query.limit());
    }

    private static String candidates(Candidates candidates) {
        return candidates instanceof Candidates.Listed listed
                ? ", " + listed.keys().size() + " listed keys"
                : ", using index " + ((Candidates.Indexed) candidates).index().name();
    }

    /**
     * Formats the response to a range read.
     *
     * @param first the key to list first, so that no abbreviation hides it
     */
    String page(RangePage page, Optional<Key> first) {
        var partitions = page.partitions().stream()
                .sorted(Comparator.comparing(partition -> !first.equals(Optional.of(partition.key()))))
                .toList();
        String data = abbreviations.list(
                partitions,
                " | ",
                partition -> "key " + DataLocation.name(partition.key()) + ": " + partition(partition));
        return (partitions.isEmpty() ? "no data" : data)
                + page.end().map(end -> " | page ends at " + position(end)).orElse("");
    }

    /** Formats a value: text in quotes, a number, or hexadecimal. The value of a client's write is its number. */
    String value(Bytes value) {
        if (isText(value)) {
            return "'" + value.toUtf8().replace("'", "''") + "'";
        }
        var number = TableRequests.numberOf(value);
        return number.isPresent() ? Long.toString(number.getAsLong()) : abbreviations.hex(value);
    }

    private String content(Row row) {
        var parts = new ArrayList<String>();
        if (!row.deletion().isLive()) {
            parts.add(deletion(row.deletion()));
        }
        if (!row.liveness().isEmpty()) {
            parts.add("inserted @" + timestamp(row.liveness().timestamp())
                    + (row.liveness().isExpiring() ? ttl(row.liveness().ttl()) : ""));
        }
        if (row.size() > 0) {
            parts.add(abbreviations.list(row.cells(), ", ", this::cell));
        }
        return "{" + String.join(", ", parts) + "}";
    }

    private String cell(Cell cell) {
        return name(cell.column())
                + (cell.isElement() ? "[" + name(cell.element()) + "]" : "")
                + (cell.isTombstone() ? " deleted" : "=" + value(cell.value()))
                + " @" + timestamp(cell.timestamp())
                + (cell.isExpiring() ? ttl(cell.ttl()) : "");
    }

    private String deletion(Deletion deletion) {
        return "deleted @" + timestamp(deletion.markedForDeleteAt());
    }

    private String selection(List<Slice> slices, List<Bytes> columns) {
        String rows = selectedRows(slices);
        return columns.isEmpty() ? rows : rows + ", " + names("column", columns);
    }

    private String selectedRows(List<Slice> slices) {
        if (slices.equals(List.of(Slice.ALL))) {
            return "all rows";
        }
        return slices.isEmpty() ? "no rows" : "rows " + abbreviations.list(slices, ", ", this::slice);
    }

    /** Formats a slice as one clustering, or as an interval: {@code [a, c)}. */
    private String slice(Slice slice) {
        var from = slice.from();
        var to = slice.to();
        if (!from.isEdge() && slice.equals(Slice.of(from.clustering()))) {
            return name(from.clustering());
        }
        return (from.side() > 0 ? "(" : "[") + bound(from) + ", " + bound(to) + (to.side() < 0 ? ")" : "]");
    }

    private String bound(Position position) {
        if (position.isEdge()) {
            return position.side() < 0 ? "first" : "last";
        }
        return name(position.clustering());
    }

    private String position(RangeQuery.PagingPosition position) {
        return "key " + DataLocation.name(position.key())
                + position.clustering().map(row -> " row " + name(row)).orElse("");
    }

    private String names(String noun, List<Bytes> names) {
        return noun + (names.size() == 1 ? " " : "s ") + abbreviations.list(names, ", ", this::name);
    }

    /** Formats the name of a row or column, which needs no quotes if it is one word. */
    private String name(Bytes name) {
        return isText(name) && name.toUtf8().matches("\\w+") ? name.toUtf8() : value(name);
    }

    private static String limit(String name, int rows) {
        return rows == Integer.MAX_VALUE ? "" : ", " + name + " " + rows;
    }

    private static String ttl(int seconds) {
        return " ttl " + seconds + "s";
    }

    private static boolean isText(Bytes bytes) {
        return bytes.toUtf8().chars().allMatch(c -> c >= ' ' && c <= '~');
    }
}
