package io.ringsim.runtime.hooks;

import io.ringsim.runtime.RealWorld;
import io.ringsim.runtime.VirtualClock;
import io.ringsim.runtime.World;
import java.io.Serializable;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Calendar;
import java.util.concurrent.TimeUnit;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * Hooks that the Java agent calls in place of the JDK's clocks. On a simulation thread they return virtual time, with
 * UTC as the default time zone; on other threads they return real time. Only instrumented code may call these methods.
 */
@RealWorld("reads the system clock outside a simulation")
@API(status = API.Status.INTERNAL)
public final class TimeHooks {
    static final long NANOS_PER_MILLI = 1_000_000;

    private static final Clock UTC = new HookedClock(Clock.systemUTC());

    /**
     * The minimum sleep in nanoseconds, as on Linux. Without it, a loop that polls the clock would never see time
     * advance.
     */
    private static final long MIN_SLEEP_NANOS = 50_000;

    private TimeHooks() {}

    /**
     * Replaces {@code System.nanoTime}. Inside a static initializer, virtual time counts from the initializer's start.
     */
    public static long nanoTime() {
        var world = World.current();
        return world == null
                ? System.nanoTime()
                : world.nanos() - world.initializers().startNanos();
    }

    public static long currentTimeMillis() {
        var world = World.current();
        return world == null ? System.currentTimeMillis() : instant(world).toEpochMilli();
    }

    public static Instant instant() {
        var world = World.current();
        return world == null ? Instant.now() : instant(world);
    }

    private static Instant instant(World world) {
        return world.instant().minusNanos(world.initializers().startNanos());
    }

    public static Clock clock() {
        return UTC;
    }

    public static Clock clock(ZoneId zone) {
        return ZoneOffset.UTC.equals(zone) ? UTC : new HookedClock(Clock.system(zone));
    }

    /** Replaces {@code Clock.systemDefaultZone}. */
    public static Clock clockHere() {
        return World.current() == null ? clock(ZoneId.systemDefault()) : UTC;
    }

    public static Clock tickMillis(ZoneId zone) {
        return Clock.tick(clock(zone), Duration.ofMillis(1));
    }

    public static Clock tickSeconds(ZoneId zone) {
        return Clock.tick(clock(zone), Duration.ofSeconds(1));
    }

    public static Clock tickMinutes(ZoneId zone) {
        return Clock.tick(clock(zone), Duration.ofMinutes(1));
    }

    /** Replaces {@code InstantSource.system}. */
    public static InstantSource system() {
        return HookedSource.INSTANCE;
    }

    /** Sets a new calendar, which has read the system clock, to virtual time. */
    public static Calendar setToNow(Calendar calendar) {
        if (World.current() != null) {
            calendar.setTimeInMillis(currentTimeMillis());
        }
        return calendar;
    }

    /** Filters the result of {@code RuntimeMXBean.getUptime}. */
    public static long uptime(long realMillis) {
        return World.current() == null ? realMillis : nanoTime() / NANOS_PER_MILLI;
    }

    /** Filters the result of {@code RuntimeMXBean.getStartTime}. */
    public static long startTime(long realMillis) {
        return World.current() == null ? realMillis : VirtualClock.EPOCH.toEpochMilli();
    }

    /** Sleeps in virtual time. As in the JDK, a negative duration returns at once, and a huge one never ends. */
    public static void sleep(Duration duration) throws InterruptedException {
        var world = World.current();
        if (world == null || duration.isNegative()) {
            Thread.sleep(duration);
        } else {
            long nanos = Math.max(TimeUnit.NANOSECONDS.convert(duration), MIN_SLEEP_NANOS);
            WaitHooks.await(world, () -> false, nanos, "Thread.sleep");
        }
    }

    public static void sleep(long millis) throws InterruptedException {
        sleep(millis, /* nanos= */ 0);
    }

    public static void sleep(long millis, int nanos) throws InterruptedException {
        if (World.current() == null || isRejectedByJdk(millis, nanos)) {
            Thread.sleep(millis, nanos);
        } else {
            sleep(Duration.ofMillis(millis).plusNanos(nanos));
        }
    }

    static boolean isRejectedByJdk(long millis, int nanos) {
        return millis < 0 || nanos < 0 || nanos >= NANOS_PER_MILLI;
    }

    /** Replaces {@code Thread.yield}: runs other turns and advances virtual time by the minimum sleep. */
    @SuppressWarnings("ThreadPriorityCheck") // the application called Thread.yield
    public static void giveWay() {
        var world = World.current();
        if (world == null) {
            Thread.yield();
        } else {
            world.await(() -> false, MIN_SLEEP_NANOS, "Thread.yield");
        }
    }

    /** Replaces {@code Thread.onSpinWait} with a yield, so that spin loops make progress. */
    public static void onSpinWait() {
        if (World.current() == null) {
            Thread.onSpinWait();
        } else {
            giveWay();
        }
    }

    /**
     * A clock that looks up the current simulation on every read, because applications keep clocks in static fields.
     * In all else it behaves like the system clock that it wraps.
     */
    private static final class HookedClock extends Clock implements Serializable {
        private static final long serialVersionUID = 1L;

        private final Clock real;

        private HookedClock(Clock real) {
            this.real = real;
        }

        @Override
        public ZoneId getZone() {
            return real.getZone();
        }

        @Override
        public Clock withZone(ZoneId zone) {
            return zone.equals(getZone()) ? this : new HookedClock(real.withZone(zone));
        }

        @Override
        public Instant instant() {
            return TimeHooks.instant();
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof HookedClock clock && real.equals(clock.real);
        }

        @Override
        public int hashCode() {
            return real.hashCode();
        }

        @Override
        public String toString() {
            return real.toString();
        }
    }

    /** The counterpart of {@link HookedClock} without a time zone. */
    private enum HookedSource implements InstantSource {
        INSTANCE;

        @Override
        public Instant instant() {
            return TimeHooks.instant();
        }

        @Override
        public Clock withZone(ZoneId zone) {
            return clock(zone);
        }

        @Override
        public String toString() {
            return InstantSource.system().toString();
        }
    }
}
