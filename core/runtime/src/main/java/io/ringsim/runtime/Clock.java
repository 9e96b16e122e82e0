package io.ringsim.runtime;

import akka.actor.ClassicActorSystemProvider;
import java.time.Duration;
import java.time.Instant;
import org.apiguardian.api.API;

/**
 * The time source of an actor system: virtual time in a simulation, the system clock otherwise. A virtual clock must be
 * read on its simulation's threads only; the real clock is thread-safe.
 */
public interface Clock {
    /**
     * Returns the clock of an actor system.
     *
     * @param system a typed or classic actor system
     * @return the virtual clock if the system runs in a simulation, otherwise the real clock
     */
    static Clock of(ClassicActorSystemProvider system) {
        var world = World.of(system);
        return world == null ? RealTime.ID.get(system) : world.clock;
    }

    /**
     * {@return the monotonic time in nanoseconds since the simulation began} The real clock counts from its first use
     * in the actor system.
     */
    long nanos();

    /** {@return the value of {@link #nanos} as a duration} */
    default Duration now() {
        return Duration.ofNanos(nanos());
    }

    /** {@return the wall-clock time} A simulation starts at {@link VirtualClock#EPOCH}. */
    Instant instant();

    /** {@return how far a test has moved the wall-clock time ahead of the clocks of other processes} */
    @API(status = API.Status.INTERNAL)
    default Duration offset() {
        return Duration.ZERO;
    }

    /** {@return how far write timestamps are ahead of the clocks of other processes} It is at least the {@link #offset}. */
    @API(status = API.Status.INTERNAL)
    default Duration timestampOffset() {
        return offset();
    }

    /** {@return the current write timestamp, in microseconds since the epoch} */
    @API(status = API.Status.INTERNAL)
    default long timestampMicros() {
        var now = instant().plus(timestampOffset().minus(offset()));
        return now.getEpochSecond() * 1_000_000 + now.getNano() / 1_000;
    }
}
