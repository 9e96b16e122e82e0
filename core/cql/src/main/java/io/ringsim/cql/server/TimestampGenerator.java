package io.ringsim.cql.server;

import akka.actor.typed.ActorSystem;
import io.ringsim.cql.term.EvaluationScope;
import io.ringsim.runtime.Clock;
import io.ringsim.runtime.Randomness;
import java.util.UUID;
import java.util.concurrent.TimeUnit;

/**
 * Generates unique, increasing timestamps (microseconds) and time UUIDs, as well as random UUIDs, from an actor
 * system's clock and random source. This class is thread-safe.
 */
public final class TimestampGenerator implements EvaluationScope.TimeSource {
    /** A time UUID counts ticks of 100 ns since 1582-10-15 (RFC 4122). */
    private static final long TICKS_PER_MICRO = 10;

    private static final long UNIX_EPOCH_TICKS = 0x01B21DD213814000L;

    /** The variant bits in the low half of a UUID. */
    private static final long VARIANT = Long.MIN_VALUE;

    /** The version bits in the high half of a UUID. */
    private static final long VERSION_MASK = 0xF000;

    private static final long TIME_VERSION = 0x1000;
    private static final long RANDOM_VERSION = 0x4000;

    /**
     * How far a client's timestamp may be in the past and still count as the real time. The limit is generous because a
     * paused node may have held the request.
     */
    private static final long CLIENT_LAG_MICROS = TimeUnit.MINUTES.toMicros(10);

    /**
     * How far a client's timestamp may be in the future and still count as the real time. A driver's timestamps run
     * slightly ahead of its clock when it generates many at once.
     */
    private static final long CLIENT_LEAD_MICROS = TimeUnit.SECONDS.toMicros(1);

    private final Clock clock;

    private final Randomness random;
    private final long timeUuidLowBits;
    private final boolean followsStoredTimestamps;
    // The last generated values exclude the clock's offset, because a test can reset that offset.
    private long lastMicros;
    private long lastTicks;

    public TimestampGenerator(ActorSystem<?> system, String name) {
        this(system, name, /* followsStoredTimestamps= */ false);
    }

    TimestampGenerator(ActorSystem<?> system, String name, boolean followsStoredTimestamps) {
        // The name of the random source includes the time. Otherwise, a node that restarts within the same actor system
        // would repeat its UUIDs.
        this(
                Clock.of(system),
                Randomness.of(system, "cql " + name + " " + Clock.of(system).nanos()),
                followsStoredTimestamps);
    }

    public TimestampGenerator(Clock clock, Randomness random) {
        this(clock, random, /* followsStoredTimestamps= */ false);
    }

    private TimestampGenerator(Clock clock, Randomness random, boolean followsStoredTimestamps) {
        this.followsStoredTimestamps = followsStoredTimestamps;
        this.clock = clock;
        this.random = random;
        this.timeUuidLowBits = VARIANT | random.nextLong() >>> 2;
    }

    private long nowMicros() {
        var instant = clock.instant();
        return TimeUnit.SECONDS.toMicros(instant.getEpochSecond()) + instant.getNano() / 1_000;
    }

    /**
     * Converts the default timestamp of a request to the node's time. When a test advances the node's clock, the driver's
     * clock stays behind, so the driver's writes would lose against earlier writes with server timestamps. A timestamp
     * near the real time is therefore advanced by the same offset. Any other timestamp was chosen by the application,
     * and is returned unchanged.
     */
    long fromClient(long micros) {
        long offset = offsetMicros();
        if (offset == 0) {
            return micros;
        }
        long realMicros = clock.timestampMicros() - offset;
        boolean isRealTime = micros >= realMicros - CLIENT_LAG_MICROS
                && micros <= realMicros + Math.min(CLIENT_LEAD_MICROS, offset / 2);
        return isRealTime ? micros + offset : micros;
    }

    @Override
    public synchronized long micros() {
        long offset = offsetMicros();
        lastMicros = Math.max(lastMicros + 1, clock.timestampMicros() - offset);
        return lastMicros + offset;
    }

    private long offsetMicros() {
        return TimeUnit.MICROSECONDS.convert(clock.timestampOffset());
    }

    @Override
    public boolean followsStoredTimestamps() {
        return followsStoredTimestamps;
    }

    @Override
    public long seconds() {
        return Math.floorDiv(nowMicros(), 1_000_000);
    }

    @Override
    public synchronized UUID randomUuid() {
        return new UUID((random.nextLong() & ~VERSION_MASK) | RANDOM_VERSION, VARIANT | random.nextLong() >>> 2);
    }

    @Override
    public synchronized UUID timeUuid() {
        long offset = TimeUnit.MICROSECONDS.convert(clock.offset()) * TICKS_PER_MICRO;
        lastTicks = Math.max(lastTicks + 1, nowMicros() * TICKS_PER_MICRO + UNIX_EPOCH_TICKS - offset);
        long ticks = lastTicks + offset;
        long timeLow = ticks << 32;
        long timeMid = (ticks & 0xFFFF_0000_0000L) >>> 16;
        long timeHigh = (ticks >>> 48) & 0x0FFF;
        return new UUID(timeLow | timeMid | TIME_VERSION | timeHigh, timeUuidLowBits);
    }
}
