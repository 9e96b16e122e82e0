package io.ringsim.runtime;

import io.ringsim.runtime.Recorder.Message;
import java.time.Duration;
import java.util.BitSet;
import java.util.List;

/**
 * The part of a timeline that contains the calls of a {@link CallHistory} that are not linearizable. A failure report
 * shows each message in the span on a line of its own, without folding repeats. If the span has more than 1,000
 * messages, the report shows only those around each call, and the timeline file has the others.
 *
 * @param moments the virtual times at which the calls start and end, in ascending order; not empty
 */
record ConflictSpan(List<Duration> moments) {
    private static final int MAX_SHOWN = 1_000;
    /** The number of messages shown before the span, which reveal the calls that were already in flight. */
    private static final int LEADING_MESSAGES = 30;

    /** The number of messages shown on each side of a moment, if the span is too long to show in full. */
    private static final int CONTEXT_MESSAGES = 100;

    Duration end() {
        return moments.get(moments.size() - 1);
    }

    boolean contains(Message message) {
        return message.received().compareTo(moments.get(0)) >= 0
                && message.received().compareTo(end()) <= 0;
    }

    /** Returns the positions of the messages to show in full, in a timeline that ends with the span. */
    BitSet select(List<Message> messages) {
        var selected = new BitSet();
        int first = position(messages, moments.get(0));
        if (messages.size() - first <= MAX_SHOWN) {
            selected.set(Math.max(0, first - LEADING_MESSAGES), messages.size());
            return selected;
        }
        for (var moment : moments) {
            int position = position(messages, moment);
            selected.set(
                    Math.max(0, position - CONTEXT_MESSAGES), Math.min(messages.size(), position + CONTEXT_MESSAGES));
        }
        for (int i = first; i < messages.size(); i++) {
            if (messages.get(i).mark() == Recorder.Mark.FAULT) {
                selected.set(i);
            }
        }
        selected.set(messages.size() - CONTEXT_MESSAGES, messages.size());
        return selected;
    }

    /** Returns the position of the first message that was received at or after the time. */
    private static int position(List<Message> messages, Duration time) {
        int position = 0;
        while (position < messages.size() && messages.get(position).received().compareTo(time) < 0) {
            position++;
        }
        return position;
    }
}
