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
    /** A timestamp that is further than this from the start of the run, as in the initial rows, is printed as a number. */
    private static final long MAX_RELATIVE_MICROS = TimeUnit.DAYS.toMicros(3_650);

    private final long startMicros;
    private final Abbreviations abbreviations;

    DataText(Instant runStart, Abbreviations abbreviations) {
        this.startMicros = ChronoUnit.MICROS.between(Instant.EPOCH, runStart);
        this.abbreviations = abbreviations;
    }

    /** Returns the wall-clock time at which the ring's virtual time is zero. */
    static Instant runStartOf(RingInspector ring) {
        return ring.clock().instant().minus(ring.now());
    }

    /** Formats a write timestamp as the time since the start of the run, to the microsecond: {@code 1m2.345678s}. */
    String formatTimestamp(long micros) {
        if (micros < startMicros - MAX_RELATIVE_MICROS || micros > startMicros + MAX_RELATIVE_MICROS) {
            return Long.toString(micros);
        }
        return Units.formatDuration(Duration.of(micros - startMicros, ChronoUnit.MICROS));
    }

    /** Formats the rows and tombstones of a partition, without its key. Rows with equal content are listed together. */
    String formatPartition(Partition partition) {
        var parts = new ArrayList<String>();
        if (!partition.deletion().isLive()) {
            parts.add("partition " + formatDeletion(partition.deletion()));
        }
        if (!partition.rangeTombstones().isEmpty()) {
            parts.add(abbreviations.formatList(
                    partition.rangeTombstones(),
                    "; ",
                    range -> "rows " + formatSlice(range.slice()) + " " + formatDeletion(range.deletion())));
        }
        if (!partition.staticRow().isEmpty()) {
            parts.add("static row " + formatRow(partition.staticRow()));
        }
        var rowGroups = clusteringsByContent(partition);
        if (!rowGroups.isEmpty()) {
            parts.add(abbreviations.formatList(
                    rowGroups.entrySet(),
                    "; ",
                    rows -> formatNames("row", rows.getValue()) + " " + formatRow(rows.getKey())));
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

    String formatMutation(Mutation mutation) {
        return mutation.updates().stream()
                .map(update -> formatPlace(update.table(), mutation.key()) + ": " + formatPartition(update.partition()))
                .collect(Collectors.joining(" | "));
    }

    static String formatPlace(TableId table, Key key) {
        return table + " key " + DataLocation.nameOf(key);
    }

    String formatQuery(PartitionQuery query) {
        return formatPlace(query.table(), query.key()) + ": " + formatSelection(query.slices(), query.columns())
                + (query.reversed() ? ", reversed" : "") + formatLimit("limit", query.limit());
    }

    String formatQuery(RangeQuery query) {
        return query.table() + " range " + query.range() + ": " + formatSelection(query.slices(), query.columns())
                + query.after().map(after -> ", after " + formatPosition(after)).orElse("")
                + query.candidates().map(DataText::formatCandidates).orElse("")
                + formatLimit("per partition limit", query.perPartition()) + formatLimit("limit", query.limit());
    }

    private static String formatCandidates(Candidates candidates) {
        return candidates instanceof Candidates.Listed listed
                ? ", " + listed.keys().size() + " listed keys"
                : ", using index " + ((Candidates.Indexed) candidates).index().name();
    }

    /**
     * Formats the response to a range read.
     *
     * @param first the key to list first, so that no abbreviation hides it
     */
    String formatPage(RangePage page, Optional<Key> first) {
        var partitions = page.partitions().stream()
                .sorted(Comparator.comparing(partition -> !first.equals(Optional.of(partition.key()))))
                .toList();
        String data = abbreviations.formatList(
                partitions,
                " | ",
                partition -> "key " + DataLocation.nameOf(partition.key()) + ": " + formatPartition(partition));
        return (partitions.isEmpty() ? "no data" : data)
                + page.end()
                        .map(end -> " | page ends at " + formatPosition(end))
                        .orElse("");
    }

    /** Formats a value: text in quotes, a number, or hexadecimal. A workload's value is shown as its write number. */
    String formatValue(Bytes value) {
        if (isText(value)) {
            return "'" + value.toUtf8().replace("'", "''") + "'";
        }
        var number = TableRequests.decodeValue(value);
        return number.isPresent() ? Long.toString(number.getAsLong()) : abbreviations.formatHex(value);
    }

    private String formatRow(Row row) {
        var parts = new ArrayList<String>();
        if (!row.deletion().isLive()) {
            parts.add(formatDeletion(row.deletion()));
        }
        if (!row.liveness().isEmpty()) {
            parts.add("inserted @" + formatTimestamp(row.liveness().timestamp())
                    + (row.liveness().isExpiring() ? formatTtl(row.liveness().ttl()) : ""));
        }
        if (row.size() > 0) {
            parts.add(abbreviations.formatList(row.cells(), ", ", this::formatCell));
        }
        return "{" + String.join(", ", parts) + "}";
    }

    private String formatCell(Cell cell) {
        return formatName(cell.column())
                + (cell.isElement() ? "[" + formatName(cell.element()) + "]" : "")
                + (cell.isTombstone() ? " deleted" : "=" + formatValue(cell.value()))
                + " @" + formatTimestamp(cell.timestamp())
                + (cell.isExpiring() ? formatTtl(cell.ttl()) : "");
    }

    private String formatDeletion(Deletion deletion) {
        return "deleted @" + formatTimestamp(deletion.markedForDeleteAt());
    }

    private String formatSelection(List<Slice> slices, List<Bytes> columns) {
        String rows = formatSlices(slices);
        return columns.isEmpty() ? rows : rows + ", " + formatNames("column", columns);
    }

    private String formatSlices(List<Slice> slices) {
        if (slices.equals(List.of(Slice.ALL))) {
            return "all rows";
        }
        return slices.isEmpty() ? "no rows" : "rows " + abbreviations.formatList(slices, ", ", this::formatSlice);
    }

    /** Formats a slice as one clustering, or as an interval: {@code [a, c)}. */
    private String formatSlice(Slice slice) {
        var from = slice.from();
        var to = slice.to();
        if (!from.isEdge() && slice.equals(Slice.of(from.clustering()))) {
            return formatName(from.clustering());
        }
        boolean startsAfterRow = from.side() > 0;
        boolean endsBeforeRow = to.side() < 0;
        return (startsAfterRow ? "(" : "[") + formatBound(from) + ", " + formatBound(to) + (endsBeforeRow ? ")" : "]");
    }

    private String formatBound(Position position) {
        if (position.isEdge()) {
            return position.side() < 0 ? "first" : "last";
        }
        return formatName(position.clustering());
    }

    private String formatPosition(RangeQuery.PagingPosition position) {
        return "key " + DataLocation.nameOf(position.key())
                + position.clustering().map(row -> " row " + formatName(row)).orElse("");
    }

    private String formatNames(String noun, List<Bytes> names) {
        return noun + (names.size() == 1 ? " " : "s ") + abbreviations.formatList(names, ", ", this::formatName);
    }

    /** Formats the name of a row or column, which needs no quotes if it is one word. */
    private String formatName(Bytes name) {
        return isText(name) && name.toUtf8().matches("\\w+") ? name.toUtf8() : formatValue(name);
    }

    private static String formatLimit(String name, int rows) {
        return rows == Integer.MAX_VALUE ? "" : ", " + name + " " + rows;
    }

    private static String formatTtl(int seconds) {
        return " ttl " + seconds + "s";
    }

    private static boolean isText(Bytes bytes) {
        return bytes.toUtf8().chars().allMatch(c -> c >= ' ' && c <= '~');
    }
}
