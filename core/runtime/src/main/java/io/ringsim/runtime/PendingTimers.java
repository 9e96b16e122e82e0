package io.ringsim.runtime;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The timers of the application and the test in a run with delays, in the order in which they were set. */
final class PendingTimers {
    private static final int SWEEP = 64;

    static final class Timer {
        final EventQueue.Event event;
        final Party owner;
        long due;
        boolean wasDue;

        private Timer(EventQueue.Event event, Party owner, long due) {
            this.event = event;
            this.owner = owner;
            this.due = due;
        }
    }

    private final List<Timer> timers = new ArrayList<>();
    private int sweepAt = SWEEP;

    Timer add(EventQueue.Event event, Party owner, long due) {
        if (timers.size() > sweepAt) {
            sweepAt = SWEEP + 2 * all().size();
        }
        var timer = new Timer(event, owner, due);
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
}
