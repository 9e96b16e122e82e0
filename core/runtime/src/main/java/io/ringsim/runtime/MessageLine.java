package io.ringsim.runtime;

import io.ringsim.runtime.Recorder.Mark;
import io.ringsim.runtime.Recorder.Message;
import io.ringsim.runtime.diagram.SequenceDiagram;
import io.ringsim.runtime.diagram.SequenceDiagram.Row;
import io.ringsim.runtime.diagram.SequenceDiagram.Style;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * One line of a failure report: a message, or a run of identical consecutive messages.
 *
 * @param times the number of messages; 0 for a gap
 * @param isDivergence whether the failed run diverges from the passing run at this message
 */
record MessageLine(Message message, int times, boolean isDivergence) {
    private static final int LAST = 25;
    private static final int AROUND = 6;
    private static final int LABEL_MAX = 40;
    private static final int COLLAPSE_THRESHOLD = 4; // this many identical messages are collapsed into one line
    private static final Duration MIN_REPORTED_DELAY = Duration.ofMillis(1);

    /** Returns the lines for the last messages, and for the messages around the point of divergence. */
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
                lines.add(new MessageLine(messages.get(i), end - i, false));
            } else {
                for (int one = i; one < end; one++) {
                    lines.add(new MessageLine(messages.get(one), 1, one == divergence));
                }
            }
        }
        return chosen(lines, divergenceLine);
    }

    private static List<MessageLine> chosen(List<MessageLine> lines, int divergence) {
        var chosen = new ArrayList<MessageLine>();
        for (int i = 0; i < lines.size(); i++) {
            boolean isNear = divergence >= 0 && Math.abs(i - divergence) <= AROUND;
            if (isNear || i >= lines.size() - LAST) {
                chosen.add(lines.get(i));
            } else if (chosen.isEmpty() || chosen.get(chosen.size() - 1).times > 0) {
                chosen.add(new MessageLine(lines.get(i).message, 0, false));
            }
        }
        return chosen;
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
        var waited = late.compareTo(MIN_REPORTED_DELAY) > 0 && message.mark() != Mark.TIMER
                ? String.format(Locale.ROOT, "sent %.3fs earlier", late.toNanos() / 1e9)
                : "";
        var mark = switch (message.mark()) {
            case NONE, END -> "";
            case TIMER -> "timer";
            case TIMEOUT -> "timeout";
            case DEAD_LETTER -> "DEAD LETTER";
            case FAILURE -> "FAILED";
        };
        var several = times > 1 ? times + " times" : "";
        return String.join(
                ", ",
                List.of(mark, waited, several).stream()
                        .filter(text -> !text.isEmpty())
                        .toList());
    }

    Row toRow() {
        if (times == 0) {
            return new Row("...", message.from(), message.to(), "", "", Style.GAP, false);
        }
        var style = switch (message.mark()) {
            case NONE -> Style.NORMAL;
            case TIMER, END -> Style.TIMER;
            case TIMEOUT, DEAD_LETTER, FAILURE -> Style.FAILED;
        };
        var label = SequenceDiagram.abbreviate(message.content(), LABEL_MAX)
                + (remark().isEmpty() ? "" : " (" + remark() + ")");
        return new Row(time(), message.from(), message.to(), label, message.content(), style, isDivergence);
    }
}
