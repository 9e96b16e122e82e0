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
 * The database behind {@link SimulatedJournal}, with the latency and the failures of its requests. It uses no class of
 * Akka Persistence, which may be missing from the class path.
 */
@API(status = API.Status.INTERNAL)
public final class JournalDatabase {
    private static final long DEFAULT_MINIMUM_NANOS = 100_000;
    private static final long DEFAULT_MEAN_EXTRA_NANOS = 200_000;
    private static final long SHORTEST_NANOS = 1_000;

    public record Event(
            String persistenceId,
            long sequenceNr,
            long timestamp,
            String writer,
            String manifest,
            List<String> tags,
            StoredValue payload,
            @Nullable StoredValue metadata) {}

    public record Snapshot(
            long sequenceNr,
            long timestamp,
            StoredValue state,
            @Nullable StoredValue metadata) {}

    /** The state of one persistence ID. */
    private static final class Partition {
        final NavigableMap<Long, Event> events = new TreeMap<>();
        final NavigableMap<Long, Snapshot> snapshots = new TreeMap<>();
        final List<Failure> plannedFailures = new ArrayList<>();
        final Randomness random;
        long highestSequenceNr;
        long lastStaleSequenceNr;
        long lastArrivalNanos;

        Partition(Randomness random) {
            this.random = random;
        }
    }

    private final World world;
    private final Map<String, Partition> partitions = new LinkedHashMap<>();
    private final List<String> persistenceIds = new ArrayList<>();
    private final NavigableMap<Long, Event> byOffset = new TreeMap<>();
    private final Set<VirtualProcess> clients = new LinkedHashSet<>();
    private final Map<String, Map<String, StoredValue>> durableData = new LinkedHashMap<>();
    private long lastOffset;
    private Promise<Long> nextWrite = Promise.apply();
    private ToLongFunction<Randomness> latency = this::defaultLatency;

    JournalDatabase(World world) {
        this.world = world;
    }

    private Partition partition(String persistenceId) {
        return partitions.computeIfAbsent(persistenceId, id -> new Partition(world.randomness.fork("journal " + id)));
    }

    // ---- requests

    void latency(Duration minimum, Duration meanExtra) {
        latency = random -> minimum.toNanos() + (long) (meanExtra.toNanos() * random.nextExponential());
    }

    /** Shrinks near the end of the test's wait, so that a long series of writes does not make the test time out. */
    private long defaultLatency(Randomness random) {
        long nanos = DEFAULT_MINIMUM_NANOS + (long) (DEFAULT_MEAN_EXTRA_NANOS * random.nextExponential());
        return Math.max(SHORTEST_NANOS, Math.min(nanos, (world.until() - world.clock.nanos()) / 1_000));
    }

    void failNext(String persistenceId, Failure failure) {
        partition(persistenceId).plannedFailures.add(failure);
    }

    /** Throws a {@link JournalException} if the test or the seed asks for this failure. */
    public void throwIfInjected(VirtualProcess client, String persistenceId, Failure failure) {
        var operation = failure.name().toLowerCase(Locale.ROOT).replace('_', ' ') + " of " + persistenceId;
        if (partition(persistenceId).plannedFailures.remove(failure)) {
            world.trace.add("journal", "injected failure: " + operation);
        } else if (!world.faults.failsJournal(client, failure, operation)) {
            return;
        }
        throw new JournalException("injected journal failure: " + operation, true);
    }

    /**
     * Sends a request. Requests for one persistence ID arrive in order, so that a recovery sees all earlier writes, as
     * Akka requires (AsyncWriteJournal#asyncWriteMessages).
     *
     * @param failure the failure that can be injected in place of the operation
     */
    public <T> Future<T> request(VirtualProcess client, String persistenceId, Failure failure, Supplier<T> operation) {
        var partition = partition(persistenceId);
        clients.add(client);
        var reply = Promise.<T>apply();
        long now = world.clock.nanos();
        partition.lastArrivalNanos = Math.max(partition.lastArrivalNanos, now + latency.applyAsLong(partition.random));
        long returnNanos = latency.applyAsLong(partition.random);
        boolean isLostInCrash = partition.random.withProbability(0.5);
        world.events.schedule(partition.lastArrivalNanos - now, () -> {
            if (client.hasCrashed() && isLostInCrash) {
                return;
            }
            Try<T> result = Try.apply(() -> {
                throwIfInjected(client, persistenceId, failure);
                return operation.get();
            });
            world.events.schedule(returnNanos, 0, () -> reply.complete(result), null, client, false);
        });
        world.faults.onActivity("journal " + failure, client);
        return reply.future();
    }

    boolean isUsedBy(VirtualProcess process) {
        return clients.contains(process);
    }

    // ---- tables

    /** Stores all events, which have one persistence ID and ascending sequence numbers, or none. */
    public void append(VirtualProcess client, List<Event> events) {
        var first = events.get(0);
        var partition = partition(first.persistenceId);
        boolean isStale = world.faults.isStaleWriter(client);
        if (first.sequenceNr <= partition.highestSequenceNr) {
            throw new JournalException(
                    "duplicate key: another writer has used sequence number " + first.sequenceNr + " of "
                            + first.persistenceId + "; only one actor at a time may use a persistence ID",
                    isStale || first.sequenceNr <= partition.lastStaleSequenceNr);
        }
        if (partition.highestSequenceNr == 0) {
            persistenceIds.add(first.persistenceId);
        }
        for (var event : events) {
            partition.events.put(event.sequenceNr, event);
            partition.highestSequenceNr = event.sequenceNr;
            byOffset.put(++lastOffset, event);
        }
        if (isStale) {
            partition.lastStaleSequenceNr = partition.highestSequenceNr;
        }
        var written = nextWrite;
        nextWrite = Promise.apply();
        written.success(lastOffset);
    }

    /** Deletes events up to and including a sequence number. The highest sequence number is kept. */
    public void delete(String persistenceId, long to) {
        partition(persistenceId).events.headMap(to, true).clear();
    }

    public long highestSequenceNr(String persistenceId) {
        return partition(persistenceId).highestSequenceNr;
    }

    /** Returns the events in an inclusive range of sequence numbers. */
    public List<Event> events(String persistenceId, long from, long to) {
        return from > to
                ? List.of()
                : List.copyOf(partition(persistenceId)
                        .events
                        .subMap(from, true, to, true)
                        .values());
    }

    /** Returns the events of all persistence IDs by offset, starting after the given one. Offsets start at 1. */
    public NavigableMap<Long, Event> eventsAfter(long offset) {
        var events = new TreeMap<>(byOffset.tailMap(offset, false));
        events.values().removeIf(event -> !partition(event.persistenceId).events.containsKey(event.sequenceNr));
        return events;
    }

    public Future<Long> nextWrite() {
        return nextWrite.future();
    }

    public List<String> persistenceIds() {
        return List.copyOf(persistenceIds);
    }

    /** Returns a copy of one node's durable store for Distributed Data, sorted by key. */
    public Map<String, StoredValue> durableData(String store) {
        return new TreeMap<>(durableStore(store));
    }

    public void putDurable(String store, String key, StoredValue value) {
        durableStore(store).put(key, value);
    }

    public void removeDurable(String store, String key) {
        durableStore(store).remove(key);
    }

    private Map<String, StoredValue> durableStore(String store) {
        return durableData.computeIfAbsent(store, name -> new TreeMap<>());
    }

    /** Returns the matching snapshot with the highest sequence number. */
    public Optional<Snapshot> latestSnapshot(String persistenceId, Predicate<Snapshot> matches) {
        return partition(persistenceId).snapshots.descendingMap().values().stream()
                .filter(matches)
                .findFirst();
    }

    /** Stores a snapshot, in place of any other with its sequence number. */
    public void saveSnapshot(String persistenceId, Snapshot snapshot) {
        partition(persistenceId).snapshots.put(snapshot.sequenceNr, snapshot);
    }

    public void deleteSnapshots(String persistenceId, Predicate<Snapshot> matches) {
        partition(persistenceId).snapshots.values().removeIf(matches);
    }
}
