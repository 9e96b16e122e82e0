package io.ringsim.hardware;

import io.ringsim.runtime.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** The intervals in which one disk could not sync normally. Queries give times as ages, relative to now. */
public final class DiskFaultHistory {
    /** Why a disk could not sync. */
    public enum Cause {
        SLOW,
        STUCK,
        HUNG,
        READ_ONLY,
        FULL,
        /** The disk worked, but its node was paused. */
        PAUSED
    }

    /** An interval in nanoseconds of the clock. It ends at {@link Long#MAX_VALUE} while the fault is active. */
    private record Interval(Cause cause, long from, long until) {}

    private final Clock clock;
    private final List<Interval> intervals = new ArrayList<>();

    DiskFaultHistory(Clock clock) {
        this.clock = clock;
    }

    /** Records that a fault begins or is cleared. */
    void setActive(Cause cause, boolean isActive) {
        long now = clock.nanos();
        intervals.replaceAll(interval -> interval.cause() == cause && interval.until() > now
                ? new Interval(cause, interval.from(), now)
                : interval);
        if (isActive) {
            intervals.add(new Interval(cause, now, Long.MAX_VALUE));
        }
    }

    /** Records a fault whose end is known. A negative age lies in the future. */
    public void add(Cause cause, Duration fromAge, Duration untilAge) {
        intervals.add(new Interval(cause, nanosAt(fromAge), nanosAt(untilAge)));
    }

    /** Returns whether the disk was full at some time between the two ages. */
    public boolean wasFull(Duration fromAge, Duration untilAge) {
        return intervals.stream()
                .anyMatch(interval -> interval.cause() == Cause.FULL
                        && interval.from() <= nanosAt(untilAge)
                        && interval.until() >= nanosAt(fromAge));
    }

    /**
     * Returns the age of the oldest write that may not have been synced yet. Without faults, that is the sync time. A
     * fault that was active in that time has also blocked the writes from one sync time before its start, and so on for
     * earlier faults.
     *
     * @param syncTime the time within which a disk without faults syncs a write
     */
    public Duration oldestUnsyncedAge(Duration syncTime) {
        long oldestNanos = nanosAt(syncTime);
        var newestFirst = intervals.stream()
                .sorted(Comparator.comparingLong(Interval::until).reversed())
                .toList();
        for (var interval : newestFirst) {
            if (interval.until() >= oldestNanos) {
                oldestNanos = Math.min(oldestNanos, interval.from() - syncTime.toNanos());
            }
        }
        return Duration.ofNanos(clock.nanos() - oldestNanos);
    }

    private long nanosAt(Duration age) {
        return clock.nanos() - age.toNanos();
    }
}
