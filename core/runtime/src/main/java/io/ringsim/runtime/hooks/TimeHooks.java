package io.ringsim.runtime.hooks;

import io.ringsim.runtime.RealWorld;
import io.ringsim.runtime.World;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.MonthDay;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import org.apiguardian.api.API;

/**
 * Hooks that the Java agent calls in place of the JDK's clocks. On a simulation thread they return virtual time, with
 * UTC as the default time zone; on other threads they return real time. Only instrumented code may call these methods.
 */
@RealWorld("reads the system clock outside a simulation")
@API(status = API.Status.INTERNAL)
public final class TimeHooks {
    static final long NANOS_PER_MILLI = 1_000_000;

    private static final Clock UTC = new HookedClock(ZoneOffset.UTC);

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
        return new HookedClock(zone);
    }

    /** Replaces {@code Clock.systemDefaultZone}. */
    public static Clock clockHere() {
        return new HookedClock(defaultZone());
    }

    public static LocalDate localDate() {
        return LocalDate.now(clockHere());
    }

    public static LocalDate localDate(ZoneId zone) {
        return LocalDate.now(clock(zone));
    }

    public static LocalTime localTime() {
        return LocalTime.now(clockHere());
    }

    public static LocalTime localTime(ZoneId zone) {
        return LocalTime.now(clock(zone));
    }

    public static LocalDateTime localDateTime() {
        return LocalDateTime.now(clockHere());
    }

    public static LocalDateTime localDateTime(ZoneId zone) {
        return LocalDateTime.now(clock(zone));
    }

    public static ZonedDateTime zonedDateTime() {
        return ZonedDateTime.now(clockHere());
    }

    public static ZonedDateTime zonedDateTime(ZoneId zone) {
        return ZonedDateTime.now(clock(zone));
    }

    public static OffsetDateTime offsetDateTime() {
        return OffsetDateTime.now(clockHere());
    }

    public static OffsetDateTime offsetDateTime(ZoneId zone) {
        return OffsetDateTime.now(clock(zone));
    }

    public static OffsetTime offsetTime() {
        return OffsetTime.now(clockHere());
    }

    public static OffsetTime offsetTime(ZoneId zone) {
        return OffsetTime.now(clock(zone));
    }

    public static Year year() {
        return Year.now(clockHere());
    }

    public static Year year(ZoneId zone) {
        return Year.now(clock(zone));
    }

    public static YearMonth yearMonth() {
        return YearMonth.now(clockHere());
    }

    public static YearMonth yearMonth(ZoneId zone) {
        return YearMonth.now(clock(zone));
    }

    public static MonthDay monthDay() {
        return MonthDay.now(clockHere());
    }

    public static MonthDay monthDay(ZoneId zone) {
        return MonthDay.now(clock(zone));
    }

    /** Sleeps in virtual time. */
    public static void sleep(Duration duration) throws InterruptedException {
        var world = World.current();
        if (world == null) {
            long millis = duration.toMillis();
            Thread.sleep(millis, (int) (duration.toNanos() - millis * NANOS_PER_MILLI));
        } else {
            WaitHooks.await(world, () -> false, Math.max(duration.toNanos(), MIN_SLEEP_NANOS), "Thread.sleep");
        }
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

    public static void sleep(long millis) throws InterruptedException {
        sleep(Duration.ofMillis(millis));
    }

    public static void sleep(long millis, int nanos) throws InterruptedException {
        sleep(Duration.ofMillis(millis).plusNanos(nanos));
    }

    private static ZoneId defaultZone() {
        return World.current() == null ? ZoneId.systemDefault() : ZoneOffset.UTC;
    }

    /**
     * A clock that looks up the current simulation on every read, because applications keep clocks in static fields.
     */
    private static final class HookedClock extends Clock {
        private final ZoneId zone;

        private HookedClock(ZoneId zone) {
            this.zone = zone;
        }

        @Override
        public ZoneId getZone() {
            return zone;
        }

        @Override
        public Clock withZone(ZoneId other) {
            return new HookedClock(other);
        }

        @Override
        public Instant instant() {
            return TimeHooks.instant();
        }
    }
}
