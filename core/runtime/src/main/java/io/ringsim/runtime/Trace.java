package io.ringsim.runtime;

import akka.actor.ActorPath;
import akka.actor.Cell;
import io.ringsim.runtime.inspect.StableNames;
import java.util.function.BiConsumer;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * A running hash of all events of a simulation, in order. Identical runs have the same hash. Every message sent to an
 * actor is an event. Not thread-safe.
 */
public final class Trace {
    /**
     * One event of a run. Immutable.
     *
     * @param number the position of the event in the trace, starting at 1
     * @param nanos the virtual time in nanoseconds
     * @param subject the receiving actor, or the subject of a custom event
     * @param what the class name of the message, or the description of a custom event
     */
    public record Event(long number, long nanos, String subject, String what) {}

    private static final int MIN_EVENTS_PER_CHECKPOINT = 256;

    /** Each checkpoint adds a sixteenth to the number of events, so a billion events have about 220 checkpoints. */
    private static final int CHECKPOINT_GROWTH_DIVISOR = 16;

    private final VirtualClock clock;
    private final SimulationSettings settings;
    private final boolean isRecording;
    private final boolean recordsMessages; // false for a Recorder, which gets messages through its own callbacks
    private final @Nullable FaultSchedule faults;
    private long hash;
    private long count;
    private long nextCheckpoint = MIN_EVENTS_PER_CHECKPOINT;
    private Runnable checkpointObserver = () -> {};
    private @Nullable BiConsumer<ActorPath, Object> observer;

    @SuppressWarnings("ReferenceEquality")
    Trace(VirtualClock clock, SimulationSettings settings, @Nullable FaultSchedule faults) {
        this.faults = faults;
        this.clock = clock;
        this.settings = settings;
        this.isRecording = settings.recorder() != SimulationSettings.NO_RECORDER;
        this.recordsMessages = isRecording && !(settings.recorder() instanceof Recorder);
    }

    /**
     * Adds a custom event, such as the delivery of a simulated network message. Both arguments affect the hash.
     *
     * @param subject the component that the event concerns
     * @param description a deterministic description of the event
     */
    @API(status = API.Status.INTERNAL)
    public void add(String subject, String description) {
        add(StableNames.hash(subject), StableNames.hash(description));
        if (isRecording) {
            record(subject, description);
        }
    }

    /**
     * Passes every later message to the observer when it is sent. Replaces the previous observer.
     *
     * @param newObserver receives the path of the recipient and the message; must not change the simulation
     */
    @API(status = API.Status.INTERNAL)
    public void observe(BiConsumer<ActorPath, Object> newObserver) {
        observer = newObserver;
    }

    /**
     * Calls the observer at every later checkpoint. All runs have their checkpoints after the same numbers of events.
     * Replaces the previous observer.
     *
     * @param newObserver may read the trace; must not change the simulation
     */
    @API(status = API.Status.INTERNAL)
    public void observeCheckpoints(Runnable newObserver) {
        checkpointObserver = newObserver;
    }

    /** {@return the hash of all events so far} */
    public long hash() {
        return hash;
    }

    /** {@return the number of events so far} */
    @API(status = API.Status.INTERNAL)
    public long events() {
        return count;
    }

    /**
     * Adds a message sent to an actor. The actor's name is passed as a hash, because only a recorder needs the text.
     */
    void addMessage(long name, Cell receiver, Object message) {
        addMessage(name, receiver, message, StableNames.hash(message.getClass()));
    }

    /** Adds a message sent to an actor, with a precomputed hash of the message's class. */
    void addMessage(long name, Cell receiver, Object message, long type) {
        add(name, type);
        if (faults != null) {
            faults.onMessage(receiver, message);
        }
        if (observer != null) {
            observer.accept(receiver.self().path(), message);
        }
        if (recordsMessages) {
            record(VirtualScheduler.nameOf(receiver), StableNames.of(message.getClass()));
        }
    }

    private void record(String subject, String description) {
        settings.recorder().accept(new Event(count, clock.nanos(), subject, description));
    }

    /** Mixes an event into the hash. The factors are arbitrary odd numbers; changing them changes every hash. */
    private void add(long subject, long description) {
        long event =
                clock.nanos() * 0x9E3779B97F4A7C15L + subject * 0xD6E8FEB86659FD93L + description * 0xCA5A826395121157L;
        long mixed = (hash ^ event) * 0xBF58476D1CE4E5B9L;
        hash = mixed ^ (mixed >>> 32);
        count++;
        if (count == nextCheckpoint) {
            nextCheckpoint += Math.max(MIN_EVENTS_PER_CHECKPOINT, count / CHECKPOINT_GROWTH_DIVISOR);
            checkpointObserver.run();
        }
    }
}
