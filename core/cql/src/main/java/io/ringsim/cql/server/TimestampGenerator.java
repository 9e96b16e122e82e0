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
    private static final long GREGORIAN = 0x01B21DD213814000L;
    private static final long VARIANT = Long.MIN_VALUE;

    /** The age up to which a client's timestamp counts as its current time. A paused node may have held the request. */
    private static final long CLIENT_LAG_MICROS = TimeUnit.MINUTES.toMicros(10);

    /** A driver's timestamps run slightly ahead of its clock when it generates many at once. */
    private static final long CLIENT_LEAD_MICROS = TimeUnit.SECONDS.toMicros(1);

    private final Clock clock;

    private final Randomness random;
    private final long node;
    private final boolean followsStoredTimestamps;
    // Both are without the clock's offset, which a test can take back.
    private long lastMicros;
    private long lastTime;

    public TimestampGenerator(ActorSystem<?> system, String name) {
        this(system, name, false);
    }

    TimestampGenerator(ActorSystem<?> system, String name, boolean followsStoredTimestamps) {
        // Without the time, a node that restarts within its actor system would repeat its UUIDs.
        this(
                Clock.of(system),
                Randomness.of(system, "cql " + name + " " + Clock.of(system).nanos()),
                followsStoredTimestamps);
    }

    public TimestampGenerator(Clock clock, Randomness random) {
        this(clock, random, false);
    }

    private TimestampGenerator(Clock clock, Randomness random, boolean followsStoredTimestamps) {
        this.followsStoredTimestamps = followsStoredTimestamps;
        this.clock = clock;

        this.random = random;
        this.node = VARIANT | random.nextLong() >>> 2;
    }

    private long now() {
        var instant = clock.instant();
        return TimeUnit.SECONDS.toMicros(instant.getEpochSecond()) + instant.getNano() / 1_000;
    }

    /**
     * Converts the default timestamp of a request to the node's time. A driver's clock stays behind when a test advances the node's,
     * so its writes would lose against earlier ones with server timestamps. A timestamp that is not the real time was chosen by the
     * application, and is kept.
     */
    long fromClient(long micros) {
        long offset = offsetMicros();
        if (offset == 0) {
            return micros;
        }
        long real = clock.timestampMicros() - offset;
        boolean isRealTime =
                micros >= real - CLIENT_LAG_MICROS && micros <= real + Math.min(CLIENT_LEAD_MICROS, offset / 2);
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
        return Math.floorDiv(now(), 1_000_000);
    }

    @Override
    public synchronized UUID randomUuid() {
        return new UUID((random.nextLong() & ~0xF000L) | 0x4000, VARIANT | random.nextLong() >>> 2);
    }

    @Override
    public synchronized UUID timeUuid() {
        long offset = TimeUnit.MICROSECONDS.convert(clock.offset()) * 10;
        lastTime = Math.max(lastTime + 1, now() * 10 + GREGORIAN - offset);
        long time = lastTime + offset;
        return new UUID(time << 32 | (time & 0xFFFF_0000_0000L) >>> 16 | 0x1000 | (time >>> 48 & 0x0FFF), node);
    }
}
