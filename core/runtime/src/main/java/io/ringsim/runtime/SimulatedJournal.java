package io.ringsim.runtime;

import java.time.Duration;
import java.util.List;

/**
 * The event journal and snapshot store of a simulation: one database that all its actor systems share, and that
 * survives their crashes. It replaces Akka Persistence's in-memory journal and local snapshot store, and is the default
 * if no plugin is configured. Not thread-safe.
 *
 * <pre>{@code
 * List<Object> eventsAfterFailedWrite(Simulation simulation, ActorRef<String> account) {
 *     simulation.journal().failNext("account-1", SimulatedJournal.Failure.WRITE);
 *     account.tell("deposit");
 *     simulation.runFor(Duration.ofMinutes(1));
 *     return simulation.journal().events("account-1");
 * }
 * }</pre>
 *
 * <p>A write is atomic, and fails if another writer has already used its sequence number. A write that is in flight
 * when its process crashes may or may not be stored. Other failures occur only through {@link #failNext} and
 * {@link RandomFault}.
 */
public final class SimulatedJournal {
    /** The plugin ID of the journal. */
    public static final String JOURNAL = "akka.persistence.journal.ringsim";

    /** The plugin ID of the snapshot store. */
    public static final String SNAPSHOT_STORE = "akka.persistence.snapshot-store.ringsim";

    /** The plugin ID of the read journal, which queries persistence IDs, and events by persistence ID and by tag. */
    public static final String READ_JOURNAL = "akka.persistence.query.journal.ringsim";

    /** A way in which an operation fails. */
    public enum Failure {
        /** A write of events fails, and stores nothing. */
        WRITE,

        /** A write stores its events, but the writer sees a failure. */
        ACKNOWLEDGEMENT,

        /** A write is rejected, so the writer knows that nothing was stored. */
        REJECTION,

        /** Reading the events for a recovery fails. */
        READ,

        /** Deleting events or snapshots fails, and deletes nothing. */
        DELETION,

        /** Saving a snapshot fails, and stores nothing. */
        SNAPSHOT_WRITE,

        /** Loading a snapshot fails. */
        SNAPSHOT_READ
    }

    private final JournalDatabase database;

    SimulatedJournal(JournalDatabase database) {
        this.database = database;
    }

    /** {@return an unmodifiable list of the persistence IDs, in the order of their first stored event} */
    public List<String> persistenceIds() {
        return database.persistenceIds();
    }

    /**
     * Returns the stored events of a persistent actor, as its event adapter wrote them, without deleted events.
     *
     * @param persistenceId the persistence ID, such as {@code cart|alice}
     * @return an unmodifiable list, oldest first; empty for an unknown ID
     */
    public List<Object> events(String persistenceId) {
        return database.events(persistenceId, 1, Long.MAX_VALUE).stream()
                .map(event -> event.payload().original())
                .toList();
    }

    /**
     * Makes the next matching operation fail. Each call fails one more operation. An actor that stops because of the
     * failure is not listed in {@link Simulation#failures}.
     *
     * @param persistenceId the persistence ID, such as {@code cart|alice}
     * @param failure the operation and the way in which it fails
     */
    public void failNext(String persistenceId, Failure failure) {
        database.failNext(persistenceId, failure);
    }

    /**
     * Sets the one-way latency of future operations to a minimum plus an exponentially distributed random delay. The
     * default is 0.3 ms on average, and less when the test's current wait is about to end.
     *
     * @param minimum the minimum latency
     * @param meanExtra the mean of the additional delay
     * @throws IllegalArgumentException if a duration is negative
     */
    public void latency(Duration minimum, Duration meanExtra) {
        if (minimum.isNegative() || meanExtra.isNegative()) {
            throw new IllegalArgumentException("the journal's latency must not be negative, but is "
                    + DurationText.of(minimum) + " plus " + DurationText.of(meanExtra));
        }
        database.setLatency(minimum, meanExtra);
    }
}
