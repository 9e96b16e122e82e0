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
import java.util.stream.IntStream;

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
    private static final int LAST = 60;
    private static final int UNABRIDGED = 80; // a folded timeline with no more lines is shown in full
    private static final int NOTABLE = 8; // the first and the last this many lines of each notable category are shown
    private static final int AROUND = 6;
    private static final int LABEL_MAX = 40;
    private static final Duration MIN_REPORTED_DELAY = Duration.ofMillis(1);

    static MessageLine of(Message message, boolean isDivergence, boolean isPinned) {
        return new MessageLine(message, 1, message.received(), false, isDivergence, isPinned, "");
    }

    MessageLine withRepeat(Message repeat) {
        return new MessageLine(
                message, times + 1, repeat.received(), varies || !isLike(message, repeat), isDivergence, isPinned, "");
    }

    /** Returns the last, notable and pinned lines, and those around the divergence, with gaps for the others. */
    static List<MessageLine> abridged(List<MessageLine> lines) {
        if (lines.size() <= UNABRIDGED) {
            return lines;
        }
        var shown = notable(lines);
        shown.set(lines.size() - LAST, lines.size());
        for (int i = 0; i < lines.size(); i++) {
            if (lines.get(i).isPinned) {
                shown.set(i);
            }
            if (lines.get(i).isDivergence) {
                shown.set(Math.max(0, i - AROUND), Math.min(lines.size(), i + AROUND + 1));
            }
        }
        var chosen = new ArrayList<MessageLine>();
        for (int i = 0, end; i < lines.size(); i = end) {
            end = shown.get(i) ? i + 1 : shown.nextSetBit(i);
            chosen.add(end == i + 1 ? lines.get(i) : gap(lines.subList(i, end)));
        }
        return chosen;
    }

    /** Selects the notable lines, and the line before each exception, which is usually its cause. */
    private static BitSet notable(List<MessageLine> lines) {
        var shown = new BitSet();
        for (var mark : Mark.values()) {
            var markedIndexes = IntStream.range(0, lines.size())
                    .filter(i -> mark.isNotable() && lines.get(i).message.mark() == mark)
                    .toArray();
            int before = mark.isException() ? 1 : 0;
            for (int i = 0; i < markedIndexes.length; i++) {
                if (i < NOTABLE || i >= markedIndexes.length - NOTABLE) {
                    shown.set(Math.max(0, markedIndexes[i] - before), markedIndexes[i] + 1);
                }
            }
        }
        return shown;
    }

    private static MessageLine gap(List<MessageLine> lines) {
        int total = lines.stream().mapToInt(MessageLine::times).sum();
        var notable = new EnumMap<Mark, Integer>(Mark.class);
        lines.stream()
                .filter(line -> line.message.mark().isNotable())
                .forEach(line -> notable.merge(line.message.mark(), line.times, Integer::sum));
        var counts = new StringJoiner(", ", " (", ")").setEmptyValue("");
        notable.forEach((mark, count) -> counts.add(mark.name().replace('_', ' ') + ": " + count));
        var first = lines.get(0);
        return new MessageLine(
                first.message, total, first.until, false, false, false, "... " + total + " omitted" + counts);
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
        return seconds(message.received());
    }

    private static String seconds(Duration time) {
        return String.format(Locale.ROOT, "%.6f", time.toNanos() / 1e9);
    }

    String remark() {
        var late = message.received().minus(message.sent());
        boolean isTask = message.mark() == Mark.TASK;
        boolean isLate = late.compareTo(isTask ? Duration.ZERO : MIN_REPORTED_DELAY) > 0;
        var verb = isTask ? "submitted " : "sent ";
        var waited = isLate ? verb + InjectionText.length(late) + " earlier" : "";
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
        var several = times > 1 ? times + repetition + " until " + seconds(until) : "";
        return String.join(
                ", ",
                List.of(mark, message.remark(), waited, several).stream()
                        .filter(text -> !text.isEmpty())
                        .toList());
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
