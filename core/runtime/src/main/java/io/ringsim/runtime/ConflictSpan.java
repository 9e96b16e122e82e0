package io.ringsim.runtime;

import io.ringsim.runtime.Recorder.Message;
import java.time.Duration;
import java.util.BitSet;
import java.util.List;

/**
 * The part of a timeline between the calls that cannot be ordered. A report does not fold its messages. If there
 * are more than 1,000, it lists those around each call, and the timeline file has the others.
 *
 * @param moments the virtual times at which the calls start and end, in ascending order; not empty
 */
record ConflictSpan(List<Duration> moments) {
    private static final int MAX_SHOWN = 1_000;
    private static final int LEAD = 30; // messages before the span, which show the calls that were already in flight
    private static final int AROUND = 100; // messages on each side of a moment, if the span has too many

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
            selected.set(Math.max(0, first - LEAD), messages.size());
            return selected;
        }
        for (var moment : moments) {
            int position = position(messages, moment);
            selected.set(Math.max(0, position - AROUND), Math.min(messages.size(), position + AROUND));
        }
        for (int i = first; i < messages.size(); i++) {
            if (messages.get(i).mark() == Recorder.Mark.FAULT) {
                selected.set(i);
            }
        }
        selected.set(messages.size() - AROUND, messages.size());
        return selected;
    }

    private static int position(List<Message> messages, Duration time) {
        int position = 0;
        while (position < messages.size() && messages.get(position).received().compareTo(time) < 0) {
            position++;
        }
        return position;
    }
}
