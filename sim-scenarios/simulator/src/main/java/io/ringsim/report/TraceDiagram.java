package io.ringsim.report;

import io.ringsim.data.Amounts;
import io.ringsim.runtime.diagram.SequenceDiagram;
import io.ringsim.runtime.diagram.SequenceDiagram.Row;
import io.ringsim.runtime.diagram.SequenceDiagram.Style;
import io.ringsim.streaming.SessionStep;
import io.ringsim.trace.TraceRow;
import io.ringsim.trace.TracedMessage;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/** Draws a trace as a sequence diagram. The content of the messages is shown only if there are at most two nodes. */
final class TraceDiagram {
    private TraceDiagram() {}

    static SequenceDiagram of(String title, List<TraceRow> trace) {
        var nodes = participants(trace);
        boolean hasRoomForContent = nodes.size() <= 2;
        var rows = new ArrayList<Row>();
        Optional<String> phase = Optional.empty();
        for (var row : trace) {
            if (!row.phase().equals(phase)) {
                phase = row.phase();
                rows.add(sectionHeading(phase.orElse("")));
            }
            rows.add(
                    row instanceof TracedMessage message
                            ? arrow(message, hasRoomForContent)
                            : box((TraceRow.Step) row));
        }
        return new SequenceDiagram(title, List.copyOf(nodes), rows);
    }

    private static SortedSet<String> participants(List<TraceRow> trace) {
        var nodes = new TreeSet<String>(NaturalOrder.INSTANCE);
        for (var row : trace) {
            if (row instanceof TracedMessage message) {
                nodes.addAll(List.of(message.from().value(), message.to().value()));
            } else {
                nodes.add(((TraceRow.Step) row).node().value());
            }
        }
        return nodes;
    }

    /** Returns a row with only a label: it has no time, no nodes and no details. */
    private static Row sectionHeading(String phase) {
        return new Row("", "", "", phase, "", Style.SECTION, /* isHighlighted= */ false);
    }

    private static Row arrow(TracedMessage message, boolean showsContent) {
        boolean isUndisturbed = message.trouble().isEmpty();
        boolean hasFailed = message.isRetry() || message.verb().equals("SESSION_FAILED");
        var deliveryStyle = isUndisturbed ? Style.NORMAL : Style.LATE;
        var style = hasFailed ? Style.FAILED : deliveryStyle;
        return new Row(
                Amounts.timestamp(message.sent()),
                message.from().value(),
                message.to().value(),
                message.verb() + (isUndisturbed ? "" : ": " + message.trouble()),
                message.verb() + " " + message.text(),
                message.arrived().isEmpty() ? Style.LOST : style,
                message.isRetry(),
                showsContent ? message.text().lines().toList() : List.of());
    }

    private static Row box(TraceRow.Step step) {
        boolean isFault = step.step() == SessionStep.Type.FAILED || step.step() == SessionStep.Type.FILE_CORRUPT;
        return new Row(
                Amounts.timestamp(step.at()),
                step.node().value(),
                step.node().value(),
                step.step().name(),
                step.step() + " " + step.text(),
                step.step().isState() ? Style.STATE : Style.EVENT,
                isFault,
                step.text().lines().toList());
    }
}
