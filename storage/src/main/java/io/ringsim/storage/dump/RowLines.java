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
        var start = "[" + DumpTypes.joined(types.key(partition.key().bytes())) + "]@" + position + " ";
        if (!partition.deletion().isLive()) {
            println(start + deletion(partition.deletion()));
        }
        if (!partition.staticRow().isEmpty()) {
            println(start + row("STATIC", partition.staticRow(), true));
        }
        while (partition.hasNext()) {
            var item = partition.next();
            if (item instanceof Row row) {
                println(start + row(name(row.clustering()), row, false));
            } else if (item instanceof RangeTombstoneMarker marker) {
                println(start + marker(marker));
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
    private static String text(Printed value) {
        return value.isJson() ? value.text() : value.text().replace("\\", "\\\\");
    }

    private String name(Bytes clustering) {
        return types.clustering(clustering).stream().map(RowLines::text).collect(Collectors.joining(", "));
    }

    private String row(String name, Row row, boolean isStatic) {
        var text = new StringBuilder("Row[info=[ts=");
        text.append(row.liveness().isEmpty() ? "-" : micros(row.liveness().timestamp()));
        if (row.liveness().isExpiring()) {
            text.append(" ttl=").append(row.liveness().ttl());
            text.append(", let=").append(seconds(row.liveness().localExpirationTime()));
        }
        text.append(']');
        if (!row.deletion().isLive()) {
            text.append(" del=").append(deletion(row.deletion()));
        }
        text.append(" ]: ").append(name).append(" |");
        for (int i = 0; i < row.size(); i++) {
            text.append(i == 0 ? " " : ", ").append(cell(row.cell(i), isStatic));
        }
        return text.toString();
    }

    private String cell(Cell cell, boolean isStatic) {
        var name = types.column(cell, isStatic);
        name += cell.isElement() ? "[" + text(Printed.string(types.path(cell))) + "]" : "";
        var value = cell.isTombstone() ? "<tombstone>" : text(types.value(cell));
        var text = "[" + name + "=" + value + " ts=" + micros(cell.timestamp());
        if (cell.isExpiring()) {
            text += " ttl=" + cell.ttl();
        }
        return text
                + (cell.localDeletionTime() == Cell.NEVER ? "]" : " ldt=" + seconds(cell.localDeletionTime()) + "]");
    }

    private String marker(RangeTombstoneMarker marker) {
        var at = marker.position().isEdge()
                ? "everything"
                : name(marker.position().clustering());
        var before = marker.position().side() < 0;
        var text = "Marker " + (before ? "before " : "after ") + at;
        text += marker.closes() ? " closes " + deletion(marker.before()) : "";
        return text + (marker.opens() ? " opens " + deletion(marker.after()) : "");
    }

    private String deletion(Deletion deletion) {
        return "deletedAt=" + micros(deletion.markedForDeleteAt()) + ", localDeletion="
                + seconds(deletion.localDeletionTime());
    }

    private String micros(long timestamp) {
        return ReadableText.micros(timestamp, rawTimes);
    }

    private String seconds(long time) {
        return ReadableText.seconds(time, rawTimes);
    }
}
