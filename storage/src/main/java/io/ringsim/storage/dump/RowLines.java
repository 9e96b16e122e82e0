package io.ringsim.storage.dump;

import io.ringsim.data.Bytes;
import io.ringsim.data.Cell;
import io.ringsim.data.Deletion;
import io.ringsim.data.RangeTombstoneMarker;
import io.ringsim.data.Row;
import io.ringsim.data.UnfilteredRows;
import io.ringsim.storage.dump.DumpTypes.Printed;
import java.io.IOException;
import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Prints one row per line, like {@code sstabledump -d}. */
final class RowLines {
    private static final Pattern ESCAPED = Pattern.compile("[\\p{Cc}\\p{Zl}\\p{Zp}]");

    private final DumpTypes types;
    private final boolean rawTimes;
    private final Appendable out;

    RowLines(DumpTypes types, boolean rawTimes, Appendable out) {
        this.types = types;
        this.rawTimes = rawTimes;
        this.out = out;
    }

    void print(UnfilteredRows partition, long position) throws IOException {
        var prefix = "[" + DumpTypes.joinKey(types.key(partition.key().bytes())) + "]@" + position + " ";
        if (!partition.deletion().isLive()) {
            println(prefix + formatDeletion(partition.deletion()));
        }
        if (!partition.staticRow().isEmpty()) {
            println(prefix + formatRow("STATIC", partition.staticRow(), /* isStatic= */ true));
        }
        while (partition.hasNext()) {
            var item = partition.next();
            if (item instanceof Row row) {
                println(prefix + formatRow(formatClustering(row.clustering()), row, /* isStatic= */ false));
            } else if (item instanceof RangeTombstoneMarker marker) {
                println(prefix + formatMarker(marker));
            }
        }
    }

    /** Prints a line, and escapes the control characters and line separators in it as JSON does. */
    private void println(String line) throws IOException {
        var escaped = ESCAPED.matcher(line)
                .replaceAll(
                        match -> Matcher.quoteReplacement(escape(match.group().charAt(0))));
        out.append(escaped).append('\n');
    }

    private static String escape(char c) {
        return switch (c) {
            case '\n' -> "\\n";
            case '\r' -> "\\r";
            case '\t' -> "\\t";
            default -> "\\u" + HexFormat.of().toHexDigits(c);
        };
    }

    /** Doubles the backslashes of plain text, so that they differ from the escapes of {@link #println}. */
    private static String formatValue(Printed value) {
        return value.isJson() ? value.text() : value.text().replace("\\", "\\\\");
    }

    private String formatClustering(Bytes clustering) {
        return types.clustering(clustering).stream().map(RowLines::formatValue).collect(Collectors.joining(", "));
    }

    private String formatRow(String name, Row row, boolean isStatic) {
        var text = new StringBuilder("Row[info=[ts=");
        text.append(row.liveness().isEmpty() ? "-" : formatMicros(row.liveness().timestamp()));
        if (row.liveness().isExpiring()) {
            text.append(" ttl=").append(row.liveness().ttl());
            text.append(", let=").append(formatSeconds(row.liveness().localExpirationTime()));
        }
        text.append(']');
        if (!row.deletion().isLive()) {
            text.append(" del=").append(formatDeletion(row.deletion()));
        }
        text.append(" ]: ").append(name).append(" |");
        for (int i = 0; i < row.size(); i++) {
            text.append(i == 0 ? " " : ", ").append(formatCell(row.cell(i), isStatic));
        }
        return text.toString();
    }

    private String formatCell(Cell cell, boolean isStatic) {
        var name = types.column(cell, isStatic);
        name += cell.isElement() ? "[" + formatValue(Printed.string(types.path(cell))) + "]" : "";
        var value = cell.isTombstone() ? "<tombstone>" : formatValue(types.value(cell));
        var text = "[" + name + "=" + value + " ts=" + formatMicros(cell.timestamp());
        if (cell.isExpiring()) {
            text += " ttl=" + cell.ttl();
        }
        return text
                + (cell.localDeletionTime() == Cell.NEVER
                        ? "]"
                        : " ldt=" + formatSeconds(cell.localDeletionTime()) + "]");
    }

    private String formatMarker(RangeTombstoneMarker marker) {
        var bound = marker.position().isEdge()
                ? "everything"
                : formatClustering(marker.position().clustering());
        var isBefore = marker.position().side() < 0;
        var text = "Marker " + (isBefore ? "before " : "after ") + bound;
        text += marker.closes() ? " closes " + formatDeletion(marker.before()) : "";
        return text + (marker.opens() ? " opens " + formatDeletion(marker.after()) : "");
    }

    private String formatDeletion(Deletion deletion) {
        return "deletedAt=" + formatMicros(deletion.markedForDeleteAt()) + ", localDeletion="
                + formatSeconds(deletion.localDeletionTime());
    }

    private String formatMicros(long timestamp) {
        return ReadableText.formatMicros(timestamp, rawTimes);
    }

    private String formatSeconds(long time) {
        return ReadableText.formatSeconds(time, rawTimes);
    }
}
