package io.ringsim.runtime;

import akka.actor.Cell;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToLongFunction;

/**
 * Folds the events of a run, in order, into one hash: equal runs have equal hashes. Every message to an actor is an
 * event; models add their own. Checkpoints show where two runs diverge.
 */
public final class Trace {
    /** One thing that happened: {@code what} was sent to, or done by, {@code subject}. */
    public record Event(long number, long nanos, String subject, String what) {}

    /** The hash after so many events. */
    public record Checkpoint(long events, long nanos, long hash) {}

    private final VirtualClock clock;
    private final SimulationSettings settings;
    private final ToLongFunction<Object> digest;
    private final boolean recording;
    private final boolean recordsMessages; // a Recorder has its own way
    private final List<Checkpoint> checkpoints = new ArrayList<>();
    private long hash;
    private long count;
    private long nextCheckpoint;

    Trace(VirtualClock clock, SimulationSettings settings) {
        this.clock = clock;
        this.settings = settings;
        this.digest = settings.digest();
        this.recording = settings.recorder() != SimulationSettings.NOBODY;
        this.recordsMessages = recording && !(settings.recorder() instanceof Recorder);
        this.nextCheckpoint = settings.checkpointInterval();
    }

    /** Adds an event of a model, such as a message on the wire. */
    public void add(String subject, String what) {
        add(StableNames.hash(subject), StableNames.hash(what), 0);
        if (recording) {
            record(subject, what);
        }
    }

    /** The hash of all events so far. */
    public long hash() {
        return hash;
    }

    /** How many events there were. */
    public long events() {
        return count;
    }

    /** The hash as it was at regular intervals. */
    public List<Checkpoint> checkpoints() {
        return List.copyOf(checkpoints);
    }

    /** A message to an actor; its name is given as a hash too, because it is only spelled out for a recorder. */
    void sent(long name, Cell receiver, Object message) {
        sent(name, receiver, message, StableNames.hash(message.getClass()));
    }

    /** The same, by one who knows the hash of the message's class. */
    void sent(long name, Cell receiver, Object message, long type) {
        add(name, type, digest.applyAsLong(message));
        if (recordsMessages) {
            record(StableNames.of(receiver), StableNames.of(message.getClass()));
        }
    }

    private void record(String subject, String what) {
        settings.recorder().accept(new Event(count, clock.nanos(), subject, what));
    }

    private void add(long subject, long what, long digest) {
        long event = clock.nanos() * 0x9E3779B97F4A7C15L
                + subject * 0xD6E8FEB86659FD93L
                + what * 0xCA5A826395121157L
                + digest * 0xFF51AFD7ED558CCDL;
        long mixed = (hash ^ event) * 0xBF58476D1CE4E5B9L;
        hash = mixed ^ (mixed >>> 32);
        if (++count == nextCheckpoint) {
            checkpoints.add(new Checkpoint(count, clock.nanos(), hash));
            nextCheckpoint += settings.checkpointInterval();
        }
    }
}
