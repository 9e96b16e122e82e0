package io.ringsim.runtime;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The timers of the application and the test in a run with delays, in the order in which they were set. */
final class PendingTimers {
    private static final int SWEEP = 64;

    /** A timer. If it was postponed, its event is moved when that reaches the head of the event queue. */
    static final class Timer {
        final EventQueue.Event event;
        Cause cause;
        long due;
        boolean wasDue;
        private long length; // from being set, or from its last tick, until it is due

        private Timer(EventQueue.Event event, Cause cause) {
            this.event = event;
            this.cause = cause;
        }

        void start(long now, long due) {
            this.length = due - now;
            this.due = due;
        }

        long nominalStart() {
            return nominal() - length;
        }

        long nominal() {
            return due - cause.lag();
        }

        /** Postpones the timer so that it has at least the given lag. */
        void raiseLag(long lag) {
            long more = Math.min(Math.max(0, lag - cause.lag()), Long.MAX_VALUE - due);
            due += more;
            cause = cause.delayedBy(more);
        }
    }

    private final List<Timer> timers = new ArrayList<>();
    private int sweepAt = SWEEP;

    Timer add(EventQueue.Event event, Cause cause, long now, long due) {
        if (timers.size() > sweepAt) {
            sweepAt = SWEEP + 2 * all().size();
        }
        var timer = new Timer(event, cause);
        timer.start(now, due);
        timers.add(timer);
        return timer;
    }

    List<Timer> all() {
        timers.removeIf(timer -> !timer.event.isPending());
        return timers;
    }

    @Nullable
    Timer newest() {
        for (int last = timers.size() - 1; last >= 0; last--) {
            if (timers.get(last).event.isPending()) {
                return timers.get(last);
            }
            timers.remove(last);
        }
        return null;
    }

    /** Returns the greatest lag among the timers that, without delays, would have fired by the given time. */
    long lagBy(long nominal) {
        return all().stream()
                .filter(timer -> timer.nominal() <= nominal)
                .mapToLong(timer -> timer.cause.lag())
                .max()
                .orElse(0);
    }
}
