package io.ringsim.host;

import akka.Done;
import akka.NotUsed;
import akka.actor.typed.ActorSystem;
import akka.stream.javadsl.Source;
import io.ringsim.client.ConsistencyLevel;
import io.ringsim.cql.server.DirectSession;
import io.ringsim.cql.type.CqlValue;
import io.ringsim.host.GatewayMessage.Action;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * A replicated table of keys and values, from {@link Ring#table}. Thread-safe, and no method blocks. Stages and sources
 * fail with a {@link RingException}, or with the exception of a codec.
 *
 * <p>As in Cassandra, the write with the highest timestamp wins. Timestamps come from the clock of the calling member, and
 * increase with each call. If the coordinating host is lost, the request is repeated on another one. It is also repeated twice if the
 * replicas are unavailable or time out.
 *
 * @param <K> the type of the keys, whose encoding has 1 to 65,535 bytes
 * @param <V> the type of the values, whose encoding has less than 16 MiB
 */
public final class Table<K, V> {
    private final ActorSystem<?> system;
    private final Ring ring;
    private final String name;
    private final Codec<K> keys;
    private final Codec<V> values;

    Table(ActorSystem<?> system, Ring ring, String name, Codec<K> keys, Codec<V> values) {
        this.system = system;
        this.ring = ring;
        this.name = name;
        this.keys = keys;
        this.values = values;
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
        return request(Action.PUT, level, () -> List.of(values.encode(system, value), keys.encode(system, key)))
                .thenApply(page -> Done.getInstance());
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
                .thenApply(page -> page.rows().stream().findFirst().flatMap(row -> values.decode(system, row.get(0))));
    }

    /**
     * Deletes the value of a key, if it has one.
     *
     * @param key the key, not null
     * @param level how many replicas must acknowledge the deletion
     * @return a stage that completes when they have
     */
    public CompletionStage<Done> delete(K key, ConsistencyLevel level) {
        return request(Action.DELETE, level, () -> List.of(keys.encode(system, key)))
                .thenApply(page -> Done.getInstance());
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
        return Ring.pages(from -> ring.submit(Action.SCAN, name, List::of, level, pageSize, from))
                .mapConcat(DirectSession.Page::rows)
                .mapConcat(row -> values
                        .decode(system, row.get(1))
                        .map(value -> Map.entry(keys.decode(system, row.get(0)).orElseThrow(), value))
                        .stream()
                        .toList());
    }

    private CompletionStage<DirectSession.Page> request(
            Action action, ConsistencyLevel level, Supplier<List<CqlValue>> bound) {
        return ring.submit(action, name, bound, level, Ring.PAGE_SIZE, Optional.empty());
    }
}
