package io.ringsim.runtime;

import akka.actor.AbstractExtensionId;
import akka.actor.ClassicActorSystemProvider;
import akka.actor.ExtendedActorSystem;
import akka.actor.Extension;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import org.apiguardian.api.API;

/** The system clock and the random number generator of an actor system that runs outside a simulation. */
@RealWorld("provides the real clock and a random seed")
@API(status = API.Status.INTERNAL)
public final class RealTime implements Extension, Clock {
    static final Id ID = new Id();
    private static final String SEED = "ringsim.seed";

    private final long startNanos = System.nanoTime();
    private final Randomness randomness;
    private volatile Duration offset = Duration.ZERO;
    private volatile Duration timestampOffset = Duration.ZERO;

    private RealTime(ExtendedActorSystem system) {
        var config = system.settings().config();
        this.randomness = Randomness.of(config.hasPath(SEED) ? config.getLong(SEED) : new SecureRandom().nextLong());
    }

    /**
     * Returns the system's root generator. It is seeded from {@code ringsim.seed} if that is configured, and randomly
     * otherwise.
     */
    Randomness randomness() {
        return randomness;
    }

    @Override
    public long nanos() {
        return System.nanoTime() - startNanos;
    }

    @Override
    public Instant instant() {
        return Instant.now().plus(offset);
    }

    @Override
    public Duration offset() {
        return offset;
    }

    @Override
    public Duration timestampOffset() {
        return timestampOffset;
    }

    /**
     * Moves the wall-clock time of one actor system. Monotonic time and timers are not affected. Write timestamps follow
     * only forward, so that later writes still win.
     *
     * @param system an actor system outside a simulation
     * @param offset the difference to the system clock from now on
     */
    public static void setOffset(ClassicActorSystemProvider system, Duration offset) {
        var time = ID.get(system);
        time.timestampOffset = Collections.max(List.of(time.timestampOffset, offset));
        time.offset = offset;
    }

    /** Makes write timestamps follow the wall-clock time again. No data with later timestamps may remain. */
    public static void resetTimestamps(ClassicActorSystemProvider system) {
        var time = ID.get(system);
        time.timestampOffset = time.offset;
    }

    /** The Akka extension ID. */
    static final class Id extends AbstractExtensionId<RealTime> {
        private Id() {}

        @Override
        public RealTime createExtension(ExtendedActorSystem system) {
            return new RealTime(system);
        }
    }
}
