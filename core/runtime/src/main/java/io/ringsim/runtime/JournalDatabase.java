package io.ringsim.runtime;

import io.ringsim.runtime.SimulatedJournal.Failure;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;
import scala.concurrent.Future;
import scala.concurrent.Promise;
import scala.util.Try;

/**
 * The database behind {@link SimulatedJournal}, with the latency and the failures of its requests. It stores the events
 * and snapshots of Akka Persistence, and the durable keys of Distributed Data. It uses no class of either module, because
 * they may be missing from the class path.
 *
 * <p>The methods that read and write the tables take effect at once. To add latency and failures, a plugin calls them
 * in the operation that it passes to {@link #request}.
 */
@API(status = API.Status.INTERNAL)
public final class JournalDatabase {
    private static final long DEFAULT_MINIMUM_NANOS = 100_000;
    private static final long DEFAULT_MEAN_EXTRA_NANOS = 200_000;
    private static final long MIN_LATENCY_NANOS = 1_000;
    private static final long LATENCIES_PER_WAIT = 1_000; // the trips that must fit into the rest of the test's wait

    /** A row of the journal. */
    public record Event(
            String persistenceId,
            long sequenceNr,
            long timestamp,
            String writer,
            String manifest,
            List<String> tags,
            StoredValue payload,
            @Nullable StoredValue metadata) {}

    /** A row of the snapshot store. */
    public record Snapshot(
            long sequenceNr,
            long timestamp,
            StoredValue state,
            @Nullable StoredValue metadata) {}

    /** The state of one persistence ID. */
    private static final class EntityLog {
        final NavigableMap<Long, Event> events = new TreeMap<>();
        final NavigableMap<Long, Snapshot> snapshots = new TreeMap<>();
        final List<Failure> plannedFailures = new ArrayList<>();
        final Randomness random;
        long highestSequenceNr;
        /** The last sequence number written by a {@linkplain FaultSchedule#isStaleWriter stale writer}, or 0. */
        long lastStaleSequenceNr;

        /** The time at which the latest request reaches the database. Later requests must not overtake it. */
        long lastArrivalNanos;

        EntityLog(Randomness random) {
            this.random = random;
        }
    }

    private final World world;
    private final Map<String, EntityLog> entityLogs = new LinkedHashMap<>();
    private final List<String> persistenceIds = new ArrayList<>();
    private final NavigableMap<Long, Event> eventsByOffset = new TreeMap<>();
    private final Set<VirtualProcess> clients = new LinkedHashSet<>();
    private final Map<String, Map<String, StoredValue>> durableData = new LinkedHashMap<>();
    private long lastOffset;
    private Promise<Long> nextWrite = Promise.apply();
    private ToLongFunction<Randomness> latencyModel = this::defaultLatency;

    JournalDatabase(World world) {
        this.world = world;
    }

    /** Returns the state of a persistence ID, which is created on first use. */
    private EntityLog entityLog(String persistenceId) {
        return entityLogs.computeIfAbsent(persistenceId, id -> new EntityLog(world.randomness.fork("journal " + id)));
    }

    // ---- requests

    void setLatency(Duration minimum, Duration meanExtra) {
        latencyModel = random -> minimum.toNanos() + (long) (meanExtra.toNanos() * random.nextExponential());
    }

    /**
     * Returns a random one-way latency in nanoseconds. The latency shrinks near the end of the test's wait, so that a long
     * series of writes does not make the test time out.
     */
    private long defaultLatency(Randomness random) {
        long nanos = DEFAULT_MINIMUM_NANOS + (long) (DEFAULT_MEAN_EXTRA_NANOS * random.nextExponential());
        long maxNanos = (world.waitDeadline() - world.clock.nanos()) / LATENCIES_PER_WAIT;
        return Math.max(MIN_LATENCY_NANOS, Math.min(nanos, maxNanos));
    }

    void failNext(String persistenceId, Failure failure) {
        entityLog(persistenceId).plannedFailures.add(failure);
    }

    /** Throws a {@link JournalException} if the test has planned this failure, which uses it up, or the seed injects it. */
    public void throwIfInjected(VirtualProcess client, String persistenceId, Failure failure) {
        var operation = failure.name().toLowerCase(Locale.ROOT).replace('_', ' ') + " of " + persistenceId;
        if (entityLog(persistenceId).plannedFailures.remove(failure)) {
            world.trace.add("journal", "injected failure: " + operation);
        } else if (!world.faults.failsJournal(client, failure, operation)) {
            return;
        }
        throw new JournalException("injected journal failure: " + operation, /* isInjected= */ true);
    }

    /**
     * Sends a request. Requests for one persistence ID arrive in order, so that a recovery sees all earlier writes, as
     * Akka requires (AsyncWriteJournal#asyncWriteMessages).
     *
     * @param failure the failure that can be injected in place of the operation
     */
    public <T> Future<T> request(VirtualProcess client, String persistenceId, Failure failure, Supplier<T> operation) {
        var entityLog = entityLog(persistenceId);
        clients.add(client);
        var reply = Promise.<T>apply();
        long now = world.clock.nanos();
        entityLog.lastArrivalNanos =
                Math.max(entityLog.lastArrivalNanos, now + latencyModel.applyAsLong(entityLog.random));
        long returnNanos = latencyModel.applyAsLong(entityLog.random);
        boolean isLostInCrash = entityLog.random.withProbability(0.5);
        world.events.schedule(entityLog.lastArrivalNanos - now, () -> {
            if (client.hasCrashed() && isLostInCrash) {
                return;
            }
            Try<T> result = Try.apply(() -> {
                throwIfInjected(client, persistenceId, failure);
                return operation.get();
            });
            world.events.scheduleFor(client, returnNanos, () -> reply.complete(result));
        });
        world.faults.onActivity("journal " + failure, client);
        return reply.future();
    }

    boolean isUsedBy(VirtualProcess process) {
        return clients.contains(process);
    }

    // ---- tables

    /**
     * Stores events atomically, and completes the future of {@link #nextWrite}.
     *
     * @param events events of one persistence ID, with ascending sequence numbers; not empty
     * @throws JournalException if the first sequence number is already used. The failure counts as injected if either
     *     of the two writers is stale, because a random pause has then caused the conflict.
     */
    public void append(VirtualProcess client, List<Event> events) {
        var first = events.get(0);
        var entityLog = entityLog(first.persistenceId);
        boolean isStale = world.faults.isStaleWriter(client);
        if (first.sequenceNr <= entityLog.highestSequenceNr) {
            throw new JournalException(
                    "duplicate key: another writer has used sequence number " + first.sequenceNr + " of "
                            + first.persistenceId + "; only one actor at a time may use a persistence ID",
                    /* isInjected= */ isStale || first.sequenceNr <= entityLog.lastStaleSequenceNr);
        }
        if (entityLog.highestSequenceNr == 0) {
            persistenceIds.add(first.persistenceId);
        }
        for (var event : events) {
            entityLog.events.put(event.sequenceNr, event);
            entityLog.highestSequenceNr = event.sequenceNr;
            eventsByOffset.put(++lastOffset, event);
        }
        if (isStale) {
            entityLog.lastStaleSequenceNr = entityLog.highestSequenceNr;
        }
        var completedWrite = nextWrite;
        nextWrite = Promise.apply();
        completedWrite.success(lastOffset);
    }

    /** Deletes events up to and including a sequence number. The highest sequence number is kept. */
    public void delete(String persistenceId, long toSequenceNr) {
        entityLog(persistenceId)
                .events
                .headMap(toSequenceNr, /* inclusive= */ true)
                .clear();
    }

    public long highestSequenceNr(String persistenceId) {
        return entityLog(persistenceId).highestSequenceNr;
    }

    /** Returns the events in an inclusive range of sequence numbers. */
    public List<Event> events(String persistenceId, long fromSequenceNr, long toSequenceNr) {
        return fromSequenceNr > toSequenceNr
                ? List.of()
                : List.copyOf(entityLog(persistenceId)
                        .events
                        .subMap(fromSequenceNr, /* fromInclusive= */ true, toSequenceNr, /* toInclusive= */ true)
                        .values());
    }

    /** Returns the undeleted events of all persistence IDs by offset, after the given offset. Offsets start at 1. */
    public NavigableMap<Long, Event> eventsAfter(long offset) {
        var events = new TreeMap<>(eventsByOffset.tailMap(offset, /* inclusive= */ false));
        events.values().removeIf(event -> !entityLog(event.persistenceId).events.containsKey(event.sequenceNr));
        return events;
    }

    /** Returns a future that completes with the last offset when events are next stored. */
    public Future<Long> nextWrite() {
        return nextWrite.future();
    }

    public List<String> persistenceIds() {
        return List.copyOf(persistenceIds);
    }

    /** Returns a copy of one node's durable store for Distributed Data, sorted by key. */
    public Map<String, StoredValue> durableData(String storeName) {
        return new TreeMap<>(durableStore(storeName));
    }

    public void putDurable(String storeName, String key, StoredValue value) {
        durableStore(storeName).put(key, value);
    }

    public void removeDurable(String storeName, String key) {
        durableStore(storeName).remove(key);
    }

    private Map<String, StoredValue> durableStore(String storeName) {
        return durableData.computeIfAbsent(storeName, name -> new TreeMap<>());
    }

    /** Returns the matching snapshot with the highest sequence number. */
    public Optional<Snapshot> latestSnapshot(String persistenceId, Predicate<Snapshot> matches) {
        return entityLog(persistenceId).snapshots.descendingMap().values().stream()
                .filter(matches)
                .findFirst();
    }

    /** Stores a snapshot, in place of any other with its sequence number. */
    public void saveSnapshot(String persistenceId, Snapshot snapshot) {
        entityLog(persistenceId).snapshots.put(snapshot.sequenceNr, snapshot);
    }

    public void deleteSnapshots(String persistenceId, Predicate<Snapshot> matches) {
        entityLog(persistenceId).snapshots.values().removeIf(matches);
    }
}
