package io.ringsim.runtime;

import java.time.Instant;
import java.util.function.LongSupplier;
import org.apiguardian.api.API;

/** A clock that advances only when the simulation moves it. Not thread-safe. */
@API(status = API.Status.INTERNAL)
public final class VirtualClock implements Clock {
    /** The wall-clock time at which every simulation starts: 2026-01-01T00:00:00Z. */
    public static final Instant EPOCH = Instant.parse("2026-01-01T00:00:00Z");

    private long nanos;
    private LongSupplier nanosAhead = () -> 0;
    private long observedNanos = Long.MAX_VALUE;
    private Runnable observer = () -> {};

    /** Creates a clock at time zero. */
    public VirtualClock() {}

    @Override
    public long nanos() {
        return nanos;
    }

    @Override
    public Instant instant() {
        return EPOCH.plusNanos(nanos + nanosAhead.getAsLong());
    }

    /** Sets the source of the clock skew, in nanoseconds, that {@link #instant} adds. */
    void setSkew(LongSupplier nanos) {
        nanosAhead = nanos;
    }

    /**
     * Runs an observer once, after all events up to a time and before the clock moves beyond it. Unlike a scheduled
     * event, this does not change the simulation. Replaces any earlier observer.
     *
     * @param nanos the time, in nanoseconds
     * @param observer reads the simulation's state; it must not send messages or schedule events
     */
    public void beforePassing(long nanos, Runnable observer) {
        this.observedNanos = nanos;
        this.observer = observer;
    }

    void advanceTo(long nanos) {
        if (nanos < this.nanos) {
            throw new IllegalArgumentException("the clock cannot move backwards from " + this.nanos + " to " + nanos);
        }
        if (nanos > observedNanos) {
            observedNanos = Long.MAX_VALUE;
            observer.run();
        }
        this.nanos = nanos;
    }
}
