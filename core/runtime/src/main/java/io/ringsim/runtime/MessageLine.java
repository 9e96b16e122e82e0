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
 * One line of a failure report: a message, or a run of identical consecutive messages.
 *
 * @param times the number of messages
 * @param omitted for a gap, the description of the omitted messages; otherwise empty
 * @param isDivergence whether the failed run diverges from the passing run at this message
 */
record MessageLine(Message message, int times, boolean isDivergence, String omitted) {
    private static final int LAST = 25;
    private static final int UNABRIDGED = 45; // a run with no more lines is shown in full
    private static final int NOTABLE = 8; // the first and the last this many lines of each notable category are shown
    private static final int AROUND = 6;
    private static final int LABEL_MAX = 40;
    private static final int COLLAPSE_THRESHOLD = 4; // this many identical messages are collapsed into one line
    private static final Duration MIN_REPORTED_DELAY = Duration.ofMillis(1);

    /** Returns the lines for the last messages, the notable ones, and those around the point of divergence. */
    static List<MessageLine> of(List<Message> messages, int divergence) {
        var lines = new ArrayList<MessageLine>();
        int divergenceLine = -1;
        for (int i = 0, end; i < messages.size(); i = end) {
            end = i + 1;
            while (end < messages.size()
                    && i != divergence
                    && end != divergence
                    && isLike(messages.get(i), messages.get(end))) {
                end++;
            }
            divergenceLine = i == divergence ? lines.size() : divergenceLine;
            if (end - i >= COLLAPSE_THRESHOLD) {
                lines.add(new MessageLine(messages.get(i), end - i, false, ""));
            } else {
                for (int one = i; one < end; one++) {
                    lines.add(new MessageLine(messages.get(one), 1, one == divergence, ""));
                }
            }
        }
        return chosen(lines, divergenceLine);
    }

    private static List<MessageLine> chosen(List<MessageLine> lines, int divergence) {
        if (lines.size() <= UNABRIDGED) {
            return lines;
        }
        var shown = notable(lines);
        shown.set(lines.size() - LAST, lines.size());
        if (divergence >= 0) {
            shown.set(Math.max(0, divergence - AROUND), Math.min(lines.size(), divergence + AROUND + 1));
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
            var all = IntStream.range(0, lines.size())
                    .filter(i -> mark.isNotable() && lines.get(i).message.mark() == mark)
                    .toArray();
            int before = mark == Mark.SUPERVISED || mark == Mark.FAILURE ? 1 : 0;
            for (int i = 0; i < all.length; i++) {
                if (i < NOTABLE || i >= all.length - NOTABLE) {
                    shown.set(Math.max(0, all[i] - before), all[i] + 1);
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
        return new MessageLine(lines.get(0).message, total, false, "... " + total + " omitted" + counts);
    }

    boolean isGap() {
        return !omitted.isEmpty();
    }

    private static boolean isLike(Message one, Message other) {
        return one.from().equals(other.from())
                && one.to().equals(other.to())
                && one.content().equals(other.content())
                && one.mark() == other.mark();
    }

    /** Returns the virtual time of receipt in seconds. */
    String time() {
        return String.format(Locale.ROOT, "%.6f", message.received().toNanos() / 1e9);
    }

    String remark() {
        var late = message.received().minus(message.sent());
        var waited = late.compareTo(message.mark() == Mark.TASK ? Duration.ZERO : MIN_REPORTED_DELAY) > 0
                ? (message.mark() == Mark.TASK ? "submitted " : "sent ") + InjectionText.length(late) + " earlier"
                : "";
        var mark = switch (message.mark()) {
            case NONE, END, FAULT, TASK, NOTE, INTERNAL -> "";
            case SUPERVISED, DROPPED, UNHANDLED -> message.mark().name();
            case LOST -> "NEVER ARRIVED";
            case TIMER -> "timer";
            case TIMEOUT -> "timeout";
            case DEAD_LETTER -> "DEAD LETTER";
            case FAILURE -> "FAILED";
        };
        var several = times > 1 ? times + " times" : "";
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
                    case NONE, FAULT, TASK, NOTE, INTERNAL -> Style.NORMAL;
                    case TIMER, END -> Style.TIMER;
                    case TIMEOUT, UNHANDLED, SUPERVISED, FAILURE -> Style.FAILED;
                    case DEAD_LETTER, DROPPED, LOST -> Style.LOST;
                };
        var label = SequenceDiagram.abbreviate(message.content(), LABEL_MAX)
                + (remark().isEmpty() ? "" : " (" + remark() + ")");
        return new Row(time(), message.from(), message.to(), label, message.content(), style, isDivergence);
    }
}
