package io.ringsim.runtime;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The timers of the application and the test in a run with delays, in the order in which they were set. */
final class PendingTimers {
    private static final int MIN_PRUNE_SIZE = 64;

    /** A scheduled event, with the party that set it and the time at which it fires next. */
    static final class Timer {
        final EventQueue.Event event;
        final Party owner;
        long dueNanos;
        boolean hasBeenDue; // only the first firing of a timer may be delayed

        private Timer(EventQueue.Event event, Party owner, long due) {
            this.event = event;
            this.owner = owner;
            this.dueNanos = due;
        }
    }

    private final List<Timer> timers = new ArrayList<>();
    private int pruneThreshold = MIN_PRUNE_SIZE;

    Timer add(EventQueue.Event event, Party owner, long due) {
        if (timers.size() > pruneThreshold) {
            pruneThreshold = MIN_PRUNE_SIZE + 2 * pruneAndList().size();
        }
        var timer = new Timer(event, owner, due);
        timers.add(timer);
        return timer;
    }

    /** Removes the timers that have fired or were cancelled, and returns the others, oldest first. */
    List<Timer> pruneAndList() {
        timers.removeIf(timer -> !timer.event.isPending());
        return timers;
    }

    /** Returns the pending timer that was set last, or null if there is none. Prunes the ended timers after it. */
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
