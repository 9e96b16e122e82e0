package io.ringsim.runtime;

import java.util.ArrayList;
import java.util.List;

/**
 * Limits delays to a part of each wait of the test, and of each timeout that the test or a persistence plugin has set.
 * A pause that simply outlasts the test's own timeout would tell nothing about the program.
 */
final class DelayBudget {
    /** The share that delays may take of a wait in which the test only lets time pass. */
    private static final double RUN_SHARE = 0.4;

    // The share that delays may take of a timeout grows with the length of the timeout, up to a maximum.
    private static final double MAX_WAIT_SHARE = 0.2;
    private static final double WAIT_SHARE_PER_NANO = 0.005 / 1e9; // 45 ms of 3 s, 0.5 s of 10 s, 4.5 s of 30 s

    private final VirtualClock clock;
    private final List<PendingTimers.Timer> timeouts = new ArrayList<>();
    private long deadline;
    private long remainingNanos; // the time that may still be delayed once the delays in effect have ended
    private long delayedUntil;
    private long waitNumber;

    DelayBudget(VirtualClock clock) {
        this.clock = clock;
    }

    /** Begins a wait of the test. {@code isTimeout} is false if the test only lets time pass, as with {@code runFor}. */
    void begin(long end, boolean isTimeout) {
        long newBudget = delayableNanos(end, isTimeout) - activeDelayNanos();
        if (end == deadline) { // calls such as fishForMessage wait repeatedly for one deadline
            remainingNanos = Math.min(remainingNanos, newBudget);
        } else {
            remainingNanos = newBudget;
            deadline = end;
            waitNumber++;
        }
    }

    /**
     * Returns the part of the time until {@code end} that delays may take. The share grows with the length of a timeout,
     * because a short timeout means that the test expects no pause.
     */
    private long delayableNanos(long end, boolean isTimeout) {
        long nanos = end - clock.nanos();
        double share = isTimeout ? Math.min(MAX_WAIT_SHARE, nanos * WAIT_SHARE_PER_NANO) : RUN_SHARE;
        return (long) (nanos * share);
    }

    private long activeDelayNanos() {
        return Math.max(0, delayedUntil - clock.nanos());
    }

    /** Keeps each delay well short of a timeout of the test or of a persistence plugin. */
    void protect(PendingTimers.Timer timeout) {
        timeouts.add(timeout);
    }

    /**
     * Returns the longest delay that may begin now. A delay takes at most half of the rest of the test's wait, which
     * leaves the program time to react to the delay, for example with a retry.
     */
    long maxDelayNanos() {
        timeouts.removeIf(timeout -> !timeout.event.isPending());
        long maxNanos = Math.min(remainingNanos + activeDelayNanos(), (deadline - clock.nanos()) / 2);
        for (var timeout : timeouts) {
            maxNanos = Math.min(maxNanos, delayableNanos(timeout.dueNanos, timeout.owner.kind() == Party.Kind.TEST));
        }
        return Math.max(0, maxNanos);
    }

    /** Charges a delay that begins now. Overlapping delays count once. */
    void spend(long nanos) {
        setActiveDelay(Math.max(activeDelayNanos(), nanos));
    }

    /** Notes that all delays in effect now end within the given time, and returns the time saved to the budget. */
    void shortenActiveDelays(long nanos) {
        setActiveDelay(Math.min(activeDelayNanos(), nanos));
    }

    private void setActiveDelay(long nanos) {
        remainingNanos -= nanos - activeDelayNanos();
        delayedUntil = clock.nanos() + nanos;
    }

    /** Returns the number of the current wait. */
    long waitNumber() {
        return waitNumber;
    }
}
