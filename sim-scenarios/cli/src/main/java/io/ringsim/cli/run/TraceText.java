package io.ringsim.cli.run;

import io.ringsim.cli.terminal.TextTable;
import io.ringsim.data.Amounts;
import io.ringsim.gossip.cassandra.PacketFields;
import io.ringsim.report.DataTable;
import io.ringsim.ring.NodeId;
import io.ringsim.trace.TraceRow;
import io.ringsim.trace.TracedMessage;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Formats a trace as a table. The headings of phases, the text of multi-line messages and the dumps of packets are
 * inserted between the rows.
 */
final class TraceText {
    private static final String INDENT = "    ";
    private static final int BYTES_PER_LINE = 16;
    private static final int BYTES_MAX = 256;

    private TraceText() {}

    /**
     * Returns the text of a trace.
     *
     * @param isFull whether to print all bytes of a long packet
     */
    static String of(List<TraceRow> rows, boolean isFull) {
        var table = DataTable.of(rows.stream().map(TraceText::line).toList())
                .timestamp("Sent", Line::at)
                .text("From", Line::from)
                .text("To", Line::to)
                .number("Latency", Line::latency)
                .text("Message", Line::text);
        var lines = TextTable.of(table).lines().toList();
        var text = new StringBuilder(lines.get(0)).append('\n');
        Optional<String> phase = Optional.empty();
        for (int i = 0; i < rows.size(); i++) {
            var row = rows.get(i);
            if (!row.phase().equals(phase)) {
                phase = row.phase();
                phase.ifPresent(title -> text.append(title).append('\n'));
            }
            text.append(lines.get(i + 1)).append('\n');
            if (row instanceof TracedMessage message) {
                if (isMultiLine(message)) {
                    text.append(message.text().indent(INDENT.length()));
                }
                message.packet()
                        .ifPresent(packet ->
                                text.append(formatPacket(packet, isFull).indent(INDENT.length())));
            }
        }
        return text.toString();
    }

    private static boolean isMultiLine(TracedMessage message) {
        return message.text().lines().count() > 1;
    }

    private record Line(Duration at, NodeId from, String to, String latency, String text) {}

    private static Line line(TraceRow row) {
        if (row instanceof TracedMessage message) {
            String text = message.verb()
                    + (isMultiLine(message) ? "" : " " + message.text().replaceAll("\\R", " "));
            return new Line(message.sent(), message.from(), message.to().value(), latency(message), text);
        }
        var step = (TraceRow.Step) row;
        String label = "[" + (step.step().isState() ? "state " : "") + step.step() + "] ";
        return new Line(step.at(), step.node(), "", "", label + step.text().replaceAll("\\R", " "));
    }

    private static String latency(TracedMessage message) {
        String time = message.arrived()
                .map(arrived -> Amounts.duration(arrived.minus(message.sent())))
                .orElse(message.trouble().isEmpty() ? "undelivered" : "lost");
        return message.trouble().isEmpty() ? time : time + " (" + message.trouble() + ")";
    }

    private static String formatPacket(PacketFields packet, boolean isFull) {
        String details = packet.details().entrySet().stream()
                .map(detail -> detail.getKey() + "=" + detail.getValue())
                .collect(Collectors.joining(", "));
        return "packet  magic " + packet.magic() + ", serializer " + packet.serializer() + " (binary), compressed "
                + packet.compressed() + ", streaming " + packet.streaming() + ", version " + packet.version()
                + ", length " + packet.length()
                + "\nheader  id " + packet.id() + ", from " + packet.from() + ", type \"" + packet.type() + "\", verb "
                + packet.verb() + " (" + packet.verbName() + "), details {" + details + "}"
                + "\nbody    " + Amounts.count(packet.bodyLength(), "byte") + " in " + packet.bodyFormat() + " format\n"
                + hexDump(HexFormat.of().parseHex(packet.hex()), isFull);
    }

    private static String hexDump(byte[] bytes, boolean isFull) {
        var text = new StringBuilder();
        int shownBytes = isFull ? bytes.length : Math.min(bytes.length, BYTES_MAX);
        for (int from = 0; from < shownBytes; from += BYTES_PER_LINE) {
            int to = Math.min(shownBytes, from + BYTES_PER_LINE);
            text.append(String.format(
                    Locale.ROOT,
                    "%06x  %-47s  ",
                    from,
                    HexFormat.ofDelimiter(" ").formatHex(bytes, from, to)));
            for (int i = from; i < to; i++) {
                text.append(bytes[i] > ' ' && bytes[i] <= '~' ? (char) bytes[i] : '.');
            }
            text.append('\n');
        }
        if (shownBytes < bytes.length) {
            text.append("and ")
                    .append(Amounts.count(bytes.length - shownBytes))
                    .append(" more; use --full to print all bytes\n");
        }
        return text.toString();
    }
}
