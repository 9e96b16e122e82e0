package io.ringsim.host;

import akka.Done;
import akka.NotUsed;
import akka.actor.typed.ActorSystem;
import akka.stream.javadsl.Source;
import io.ringsim.client.ConsistencyLevel;
import io.ringsim.cql.server.DirectSession;
import io.ringsim.cql.type.CqlValue;
import io.ringsim.data.Cell;
import io.ringsim.host.GatewayMessage.Action;
import io.ringsim.input.Units;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * A replicated table of keys and values, from {@link Ring#table}. Immutable and thread-safe, and no method blocks. Stages and sources
 * fail with a {@link RingException}, or with the exception of a codec.
 *
 * <pre>{@code
 * CompletionStage<Optional<String>> writeAndRead(Ring ring) {
 *     Table<String, String> orders = ring.table("shop.orders", Codec.utf8(), Codec.utf8());
 *     return orders.put("alice", "tea").thenCompose(done -> orders.get("alice"));
 * }
 * }</pre>
 *
 * <p>A write supersedes the earlier writes of its key, whatever the clocks of their members say. To that end it first reads
 * the key's timestamp at its own consistency level. The levels of the two writes must overlap, as QUORUM does with itself. The
 * unconditional writes of one member take effect in the order of the calls. A write that failed with {@code TIMEOUT} may still be applied, and may then
 * supersede later writes of other members for as long as its clock was ahead.
 *
 * <p>If the coordinating host is lost, a request is repeated on another one. It is also repeated twice if the replicas are
 * unavailable or time out. A conditional write is never repeated after such a failure.
 *
 * @param <K> the type of the keys, whose encoding has 1 to 65,535 bytes
 * @param <V> the type of the values, whose encoding has less than 16 MiB, or 7 MiB in a conditional write
 */
public final class Table<K, V> {
    /** The limit on the transactions of one {@link #replace}, of which only concurrent writes cause more than two. */
    private static final int REPLACE_ATTEMPTS_MAX = 10;

    /**
     * The settings of one view of the table.
     *
     * @param ttl in seconds, or 0 for the table's default
     */
    private record Options(ConsistencyLevel level, int ttl, boolean readsBeforeWrite) {}

    private final ActorSystem<?> system;
    private final Ring ring;
    private final String name;
    private final Codec<K> keys;
    private final Codec<V> values;
    private final Options options;

    Table(ActorSystem<?> system, Ring ring, String name, Codec<K> keys, Codec<V> values) {
        this(
                system,
                ring,
                name,
                keys,
                values,
                new Options(ConsistencyLevel.QUORUM, /* ttl= */ 0, /* readsBeforeWrite= */ true));
    }

    private Table(ActorSystem<?> system, Ring ring, String name, Codec<K> keys, Codec<V> values, Options options) {
        this.system = system;
        this.ring = ring;
        this.name = name;
        this.keys = keys;
        this.values = values;
        this.options = options;
    }

    private Table<K, V> withOptions(Options changed) {
        return new Table<>(system, ring, name, keys, values, changed);
    }

    /**
     * {@return a view of the table with another default consistency level}
     *
     * @param level the level of the calls that name none; QUORUM by default
     */
    public Table<K, V> withConsistency(ConsistencyLevel level) {
        return withOptions(new Options(
                Objects.requireNonNull(level, "the consistency level"), options.ttl(), options.readsBeforeWrite()));
    }

    /**
     * {@return a view of the table whose written values expire} The clocks of the nodes decide when.
     *
     * @param ttl the time to live, in whole seconds from 1 second to 20 years. By default, that of the table applies
     * @throws IllegalArgumentException if the time is out of range, or has a fraction of a second
     */
    public Table<K, V> withTtl(Duration ttl) {
        boolean isInRange = ttl.toSeconds() >= 1 && ttl.toSeconds() <= Cell.MAX_TTL;
        if (!isInRange || ttl.toNanosPart() != 0) {
            throw new IllegalArgumentException(
                    "a TTL has whole seconds, from 1 second to 20 years, not " + Units.formatDuration(ttl));
        }
        return withOptions(new Options(options.level(), (int) ttl.toSeconds(), options.readsBeforeWrite()));
    }

    /**
     * {@return a view of the table that writes without reading first} As in Cassandra, the timestamp then comes from the caller's clock, and a
     * write is acknowledged but has no effect if the key has a higher timestamp. Use it for keys that are written only once.
     */
    public Table<K, V> withoutReadBeforeWrite() {
        return withOptions(new Options(options.level(), options.ttl(), /* readsBeforeWrite= */ false));
    }

    /** {@return the result of {@link #put(Object, Object, ConsistencyLevel)} at the default level} */
    public CompletionStage<Done> put(K key, V value) {
        return put(key, value, options.level());
    }

    /**
     * Inserts or replaces the value of a key.
     *
     * @param key the key, not null
     * @param value the value, not null
     * @param level how many replicas must acknowledge the write
     * @return a stage that completes when they have
     */
    public CompletionStage<Done> put(K key, V value, ConsistencyLevel level) {
        return write(Action.PUT, level, () -> List.of(values.encode(system, value), keys.encode(system, key)));
    }

    /**
     * Inserts a value if the key has none, as a lightweight transaction. It needs a quorum of replicas at any level.
     *
     * @param key the key, not null
     * @param value the value, not null
     * @return whether the value was inserted. After a {@code TIMEOUT}, that is unknown
     */
    public CompletionStage<Boolean> putIfAbsent(K key, V value) {
        return request(Action.PUT_IF, options.level(), () -> encodePutIf(key, new CqlValue.Null(), value))
                .thenApply(page -> firstValue(page, Boolean.class));
    }

    /**
     * Replaces a value if it is the expected one, as a lightweight transaction. It needs a quorum of replicas at any level.
     *
     * <p>A value that {@link #get} or {@link #scan} has returned, and that was not modified, matches until the key is written again,
     * even if the codec would now encode it differently, as after a migration. Two values also match if the codec now gives them the same bytes.
     * So do equal strings, longs and byte arrays. The {@code equals} of other types is not used.
     *
     * @param key the key, not null
     * @param expected the current value, not null
     * @param value the new value, not null
     * @return whether the value was replaced. After a {@code TIMEOUT}, that is unknown
     */
    public CompletionStage<Boolean> replace(K key, V expected, V value) {
        return encode(() -> encodePutIf(key, values.encode(system, expected), value), options.level())
                .thenCompose(bound -> replaceIf(
                        bound,
                        stored -> values.isSameValue(system, stored, expected, bound.get(2)),
                        REPLACE_ATTEMPTS_MAX));
    }

    private List<CqlValue> encodePutIf(K key, CqlValue expected, V value) {
        return List.of(values.encode(system, value), keys.encode(system, key), expected);
    }

    /**
     * Runs a transaction that compares bytes. If it finds the expected value in other bytes, runs another one that expects
     * those. Only the last transaction can write, and its result is that of the call, so the call is linearizable.
     */
    private CompletionStage<Boolean> replaceIf(
            List<CqlValue> bound, Predicate<CqlValue.Scalar> isExpected, int attempts) {
        if (attempts == 0) {
            throw new RingException(
                    RingException.Kind.UNAVAILABLE,
                    "concurrent writes keep storing the expected value in other bytes in " + name + "; try again");
        }
        return submit(Action.PUT_IF, bound, options.level(), ring.nextTimestamp())
                .thenCompose(page -> {
                    // The stored value follows [applied] if the condition failed and the row exists.
                    var row = page.rows().get(0);
                    return row.size() > 1 && row.get(1) instanceof CqlValue.Scalar stored && isExpected.test(stored)
                            ? replaceIf(List.of(bound.get(0), bound.get(1), stored), isExpected, attempts - 1)
                            : CompletableFuture.completedFuture(firstValue(page, Boolean.class));
                });
    }

    private static <T> T firstValue(DirectSession.Page page, Class<T> type) {
        return type.cast(Objects.requireNonNull(page.rows().get(0).get(0).toJava()));
    }

    /** {@return the result of {@link #get(Object, ConsistencyLevel)} at the default level} */
    public CompletionStage<Optional<V>> get(K key) {
        return get(key, options.level());
    }

    /**
     * Reads the value of a key.
     *
     * @param key the key, not null
     * @param level how many replicas must respond
     * @return the newest value of those replicas, or empty if the key has none
     */
    public CompletionStage<Optional<V>> get(K key, ConsistencyLevel level) {
        return request(Action.GET, level, () -> List.of(keys.encode(system, key)))
                .thenApply(page ->
                        page.rows().stream().findFirst().flatMap(row -> values.decodeValue(system, row.get(0))));
    }

    /** {@return the result of {@link #delete(Object, ConsistencyLevel)} at the default level} */
    public CompletionStage<Done> delete(K key) {
        return delete(key, options.level());
    }

    /**
     * Deletes the value of a key, if it has one.
     *
     * @param key the key, not null
     * @param level how many replicas must acknowledge the deletion
     * @return a stage that completes when they have
     */
    public CompletionStage<Done> delete(K key, ConsistencyLevel level) {
        return write(Action.DELETE, level, () -> List.of(keys.encode(system, key)));
    }

    /** {@return the result of {@link #scan(ConsistencyLevel)} at the default level} */
    public Source<Map.Entry<K, V>, NotUsed> scan() {
        return scan(options.level());
    }

    /**
     * Reads all entries, in pages of 100.
     *
     * @param level how many replicas must respond for each page
     * @return the source that {@link #scan(ConsistencyLevel, int)} describes
     */
    public Source<Map.Entry<K, V>, NotUsed> scan(ConsistencyLevel level) {
        return scan(level, Ring.PAGE_SIZE);
    }

    /**
     * Reads all entries in the order of their tokens. A scan is not a snapshot: it may or may not see concurrent writes.
     *
     * @param level how many replicas must respond for each page
     * @param pageSize the number of entries per request, at least 1. A page must be smaller than 128 MiB
     * @return a source that reads each page when there is demand for it. Each materialization is a new scan
     * @throws IllegalArgumentException if the page size is less than 1
     */
    public Source<Map.Entry<K, V>, NotUsed> scan(ConsistencyLevel level, int pageSize) {
        if (pageSize < 1) {
            throw new IllegalArgumentException("the page size must be at least 1, not " + pageSize);
        }
        return PageReader.pages(from -> submit(
                        Action.SCAN,
                        new DirectSession.Parameters(List.of(), level, ring.nextTimestamp(), pageSize, from)))
                .mapConcat(DirectSession.Page::rows)
                .mapConcat(row -> decodeEntry(row).stream().toList());
    }

    /** Returns the entry of a row with a key and a value, or empty if the value is null. */
    private Optional<Map.Entry<K, V>> decodeEntry(List<CqlValue> row) {
        return values.decodeValue(system, row.get(1))
                .map(value -> Map.entry(keys.decode(system, row.get(0)).orElseThrow(), value));
    }

    private CompletionStage<DirectSession.Page> request(
            Action action, ConsistencyLevel level, Supplier<List<CqlValue>> bound) {
        return encode(bound, level).thenCompose(encoded -> submit(action, encoded, level, ring.nextTimestamp()));
    }

    private CompletionStage<Done> write(Action action, ConsistencyLevel level, Supplier<List<CqlValue>> bound) {
        if (!options.readsBeforeWrite()) {
            return request(action, level, bound).thenApply(page -> Done.getInstance());
        }
        return encode(bound, level).thenCompose(encoded -> readTimestampAndWrite(action, encoded, level));
    }

    /** Writes with a timestamp above the one that the key has. The key is the last of the bound values. */
    private CompletionStage<Done> readTimestampAndWrite(Action action, List<CqlValue> bound, ConsistencyLevel level) {
        var key = bound.get(bound.size() - 1);
        long now = ring.nextTimestamp();
        var readLevel = level == ConsistencyLevel.ANY ? ConsistencyLevel.ONE : level;
        var storedTimestamp = submit(Action.GET_TIMESTAMP, List.of(key), readLevel, now)
                .thenApply(page -> firstValue(page, Long.class));
        return ring.writeOrder()
                .write(
                        List.of(name, key),
                        now,
                        storedTimestamp,
                        timestamp -> submit(action, bound, level, timestamp).thenApply(page -> Done.getInstance()));
    }

    /** Runs the application's codecs on the calling thread. Their exceptions fail the stage. */
    private static CompletionStage<List<CqlValue>> encode(Supplier<List<CqlValue>> bound, ConsistencyLevel level) {
        Objects.requireNonNull(level, "the consistency level");
        return CompletableFuture.completedFuture(bound).thenApply(Supplier::get);
    }

    private CompletionStage<DirectSession.Page> submit(
            Action action, List<CqlValue> bound, ConsistencyLevel level, long timestamp) {
        return submit(action, new DirectSession.Parameters(bound, level, timestamp, Ring.PAGE_SIZE, Optional.empty()));
    }

    private CompletionStage<DirectSession.Page> submit(Action action, DirectSession.Parameters parameters) {
        boolean isIdempotent = action != Action.PUT_IF;
        var call = new GatewayMessage.Call(
                action, name, isIdempotent, options.ttl(), keys.columnTypes(), values.columnTypes());
        return ring.tables().ensure(name).thenCompose(exists -> ring.submit(call, parameters));
    }
}
