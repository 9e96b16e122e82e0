package io.ringsim.runtime;

import io.ringsim.runtime.Recorder.Mark;
import io.ringsim.runtime.Recorder.Message;
import io.ringsim.runtime.diagram.SequenceDiagram;
import io.ringsim.runtime.diagram.SequenceDiagram.Row;
import io.ringsim.runtime.diagram.SequenceDiagram.Style;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * One line of a failure report: a message and the repeats that {@link RepeatedMessages} has folded into it, or a gap.
 *
 * @param times the number of messages
 * @param until the virtual time at which the last of them was received
 * @param varies whether the repeats differ from the message in their numbers
 * @param omitted for a gap, the description of the omitted messages; otherwise empty
 * @param isDivergence whether the failed run diverges from the passing run at this message
 * @param isPinned whether the message is in a {@link ConflictSpan}, and must not be omitted
 */
record MessageLine(
        Message message,
        int times,
        Duration until,
        boolean varies,
        boolean isDivergence,
        boolean isPinned,
        String omitted) {
    private static final String NO_GAP = "";
    private static final int LAST_LINES = 60;
    private static final int MAX_UNABRIDGED_LINES = 80; // a folded timeline with no more lines is shown in full
    /** The number of lines that are shown from the start, and again from the end, of each notable category. */
    private static final int NOTABLE_LINES = 8;

    private static final int CONTEXT_LINES = 6;
    private static final int LABEL_MAX = 40;
    private static final Duration MIN_REPORTED_DELAY = Duration.ofMillis(1);

    static MessageLine of(Message message, boolean isDivergence, boolean isPinned) {
        return new MessageLine(
                message, /* times= */ 1, message.received(), /* varies= */ false, isDivergence, isPinned, NO_GAP);
    }

    MessageLine withRepeat(Message repeat) {
        return new MessageLine(
                message,
                times + 1,
                repeat.received(),
                varies || !isLike(message, repeat),
                isDivergence,
                isPinned,
                NO_GAP);
    }

    /** Returns the last, notable and pinned lines, and those around the divergence, with gaps for the others. */
    static List<MessageLine> abridge(List<MessageLine> lines) {
        if (lines.size() <= MAX_UNABRIDGED_LINES) {
            return lines;
        }
        var selected = selectNotable(lines);
        selected.set(lines.size() - LAST_LINES, lines.size());
        for (int i = 0; i < lines.size(); i++) {
            if (lines.get(i).isPinned) {
                selected.set(i);
            }
            if (lines.get(i).isDivergence) {
                selected.set(Math.max(0, i - CONTEXT_LINES), Math.min(lines.size(), i + CONTEXT_LINES + 1));
            }
        }
        var abridgedLines = new ArrayList<MessageLine>();
        int start = 0;
        while (start < lines.size()) {
            int end = selected.get(start) ? start + 1 : selected.nextSetBit(start);
            // A gap takes a line too, so a single unselected line is shown.
            abridgedLines.add(end == start + 1 ? lines.get(start) : gap(lines.subList(start, end)));
            start = end;
        }
        return abridgedLines;
    }

    /** Selects the notable lines, and the line before each exception, which is usually its cause. */
    private static BitSet selectNotable(List<MessageLine> lines) {
        var selected = new BitSet();
        for (var mark : Mark.values()) {
            var markedIndexes = IntStream.range(0, lines.size())
                    .filter(i -> mark.isNotable() && lines.get(i).message.mark() == mark)
                    .toArray();
            int before = mark.isException() ? 1 : 0;
            for (int i = 0; i < markedIndexes.length; i++) {
                if (i < NOTABLE_LINES || i >= markedIndexes.length - NOTABLE_LINES) {
                    selected.set(Math.max(0, markedIndexes[i] - before), markedIndexes[i] + 1);
                }
            }
        }
        return selected;
    }

    private static MessageLine gap(List<MessageLine> lines) {
        int total = lines.stream().mapToInt(MessageLine::times).sum();
        var notable = new EnumMap<Mark, Integer>(Mark.class);
        for (var line : lines) {
            if (line.message.mark().isNotable()) {
                notable.merge(line.message.mark(), line.times, Integer::sum);
            }
        }
        var counts = new StringJoiner(", ", " (", ")").setEmptyValue("");
        notable.forEach((mark, count) -> counts.add(mark.name().replace('_', ' ') + ": " + count));
        var first = lines.get(0);
        return new MessageLine(
                first.message,
                total,
                first.until,
                /* varies= */ false,
                /* isDivergence= */ false,
                /* isPinned= */ false,
                "... " + total + " omitted" + counts);
    }

    boolean isGap() {
        return !omitted.isEmpty();
    }

    private static boolean isLike(Message first, Message other) {
        return first.from().equals(other.from())
                && first.to().equals(other.to())
                && first.content().equals(other.content());
    }

    /** Returns the virtual time of receipt in seconds. */
    String time() {
        return formatSeconds(message.received());
    }

    private static String formatSeconds(Duration time) {
        return String.format(Locale.ROOT, "%.6f", time.toNanos() / 1e9);
    }

    /** Returns the details that follow the message: its category, its delay and its repeats. May be empty. */
    String remark() {
        var delay = message.received().minus(message.sent());
        boolean isTask = message.mark() == Mark.TASK;
        boolean isLate = delay.compareTo(isTask ? Duration.ZERO : MIN_REPORTED_DELAY) > 0;
        var verb = isTask ? "submitted " : "sent ";
        var delayRemark = isLate ? verb + InjectionText.formatDuration(delay) + " earlier" : "";
        var mark = switch (message.mark()) {
            case NONE, END, FAULT, TASK, CALL, NOTE, INTERNAL -> "";
            case SUPERVISED, DROPPED, UNHANDLED -> message.mark().name();
            case LOST -> "NEVER ARRIVED";
            case TIMER -> "timer";
            case TIMEOUT -> "timeout";
            case DEAD_LETTER -> "DEAD LETTER";
            case FAILURE -> "FAILED";
        };
        var repetition = varies ? " similar" : " times";
        var repeatRemark = times > 1 ? times + repetition + " until " + formatSeconds(until) : "";
        return Stream.of(mark, message.remark(), delayRemark, repeatRemark)
                .filter(text -> !text.isEmpty())
                .collect(Collectors.joining(", "));
    }

    Row toRow() {
        if (isGap()) {
            return new Row("", message.from(), message.to(), omitted, "", Style.SECTION, false);
        }
        var style = message.isEvent()
                ? Style.EVENT
                : switch (message.mark()) {
                    case NONE, FAULT, TASK, CALL, NOTE, INTERNAL -> Style.NORMAL;
                    case TIMER, END -> Style.TIMER;
                    case TIMEOUT, UNHANDLED, SUPERVISED, FAILURE -> Style.FAILED;
                    case DEAD_LETTER, DROPPED, LOST -> Style.LOST;
                };
        var label = SequenceDiagram.abbreviate(message.content(), LABEL_MAX)
                + (remark().isEmpty() ? "" : " (" + remark() + ")");
        return new Row(time(), message.from(), message.to(), label, message.content(), style, isDivergence);
    }
}
