package io.ringsim.runtime;

import java.util.ArrayList;
import java.util.List;

/**
 * Limits delays to a part of each wait of the test, and of each timeout that the test or a persistence plugin has set.
 * A pause that simply outlasts the test's own timeout would tell nothing about the program.
 */
final class DelayBudget {
    private static final double RUN_SHARE = 0.4;
    private static final double MAX_WAIT_SHARE = 0.2;
    private static final double WAIT_SHARE_PER_NANO = 0.005 / 1e9; // 45 ms of 3 s, 0.5 s of 10 s, 4.5 s of 30 s

    private final VirtualClock clock;
    private final List<PendingTimers.Timer> timeouts = new ArrayList<>();
    private long deadline;
    private long left; // the time that may still be delayed once the delays in effect have ended
    private long delayedUntil;
    private long waits;

    DelayBudget(VirtualClock clock) {
        this.clock = clock;
    }

    /** Begins a wait of the test. {@code isTimeout} is false if the test only lets time pass, as with {@code runFor}. */
    void begin(long end, boolean isTimeout) {
        long fresh = share(end, isTimeout) - inEffect();
        if (end == deadline) { // calls such as fishForMessage wait repeatedly for one deadline
            left = Math.min(left, fresh);
        } else {
            left = fresh;
            deadline = end;
            waits++;
        }
    }

    /** The share grows with a timeout: a short one means that the test expects no pause. */
    private long share(long end, boolean isTimeout) {
        long nanos = end - clock.nanos();
        return (long) (nanos * (isTimeout ? Math.min(MAX_WAIT_SHARE, nanos * WAIT_SHARE_PER_NANO) : RUN_SHARE));
    }

    private long inEffect() {
        return Math.max(0, delayedUntil - clock.nanos());
    }

    /** Keeps each delay well short of a timeout of the test or of a persistence plugin. */
    void protect(PendingTimers.Timer timeout) {
        timeouts.add(timeout);
    }

    /** Returns the longest delay that may begin now. Half of the wait is left for its consequences, such as a retry. */
    long room() {
        timeouts.removeIf(timeout -> !timeout.event.isPending());
        long room = Math.min(left + inEffect(), (deadline - clock.nanos()) / 2);
        for (var timeout : timeouts) {
            room = Math.min(room, share(timeout.due, timeout.owner.kind() == Party.Kind.TEST));
        }
        return Math.max(0, room);
    }

    /** Charges a delay that begins now. Overlapping delays count once. */
    void spend(long nanos) {
        setEffect(Math.max(inEffect(), nanos));
    }

    /** Refunds the delays in effect, as far as they last longer than the given time. */
    void limit(long nanos) {
        setEffect(Math.min(inEffect(), nanos));
    }

    private void setEffect(long nanos) {
        left -= nanos - inEffect();
        delayedUntil = clock.nanos() + nanos;
    }

    /** Returns the number of the current wait. */
    long waits() {
        return waits;
    }
}
