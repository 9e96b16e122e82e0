package io.ringsim.host;

import akka.Done;
import io.ringsim.client.ConsistencyLevel;
import io.ringsim.cql.type.CqlName;
import io.ringsim.data.TableId;
import io.ringsim.data.TableMetadata;
import io.ringsim.ring.Keyspace;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.slf4j.LoggerFactory;

/** The tables that a member needs. Creates each of them, and its keyspace, if the ring lacks it. Thread-safe. */
final class DeclaredTables {
    /** The layout that CQL shows for a table of {@code ringsim.host.keyspaces}. */
    private static final String KEY_VALUE_LAYOUT = "(key blob, column1 blob, value blob, PRIMARY KEY (key, column1))";

    private static final String LOOKUP =
            "SELECT table_name FROM system_schema.tables WHERE keyspace_name = ? AND table_name = ?";

    private final Ring ring;
    private final SortedMap<String, Supplier<CompletionStage<Done>>> creations = new TreeMap<>();
    private final SortedMap<String, CompletableFuture<Done>> attempts = new TreeMap<>();

    DeclaredTables(Ring ring) {
        this.ring = ring;
    }

    /**
     * Declares the configured tables that have the standard layout. Tables with a comparator or options of Cassandra
     * 0.6 are skipped, because CQL cannot create them.
     */
    void declare(HostSettings.RingSettings settings) {
        for (var keyspace : settings.keyspaces()) {
            for (var table : settings.schema()) {
                var id = table.id();
                if (id.keyspace().equals(keyspace.name()) && table.equals(TableMetadata.standard(id))) {
                    declare(keyspace, id.table(), KEY_VALUE_LAYOUT);
                }
            }
        }
    }

    /**
     * Declares a table.
     *
     * @param definition the part of its CREATE TABLE statement that follows the name
     */
    void declare(Keyspace keyspace, String table, String definition) {
        var id = new TableId(keyspace.name(), table);
        declare(id.toString(), () -> findOrCreate(id, keyspace, definition));
    }

    /** Declares a table, or the tables of a plugin, with the idempotent action that creates them. */
    synchronized void declare(String name, Supplier<CompletionStage<Done>> creation) {
        creations.put(name, creation);
    }

    /** Returns a message that lists the declared tables not yet known to exist, or empty if all of them exist. */
    synchronized Optional<String> notReadyReason() {
        var missing = creations.keySet().stream().filter(name -> !exists(name)).toList();
        return missing.isEmpty() ? Optional.empty() : Optional.of("waiting for the tables of " + missing);
    }

    private boolean exists(String name) {
        var attempt = attempts.get(name);
        return attempt != null && attempt.isDone() && !attempt.isCompletedExceptionally();
    }

    /** Returns a stage that completes when all declared tables exist. */
    synchronized CompletionStage<Done> ensureAll() {
        CompletionStage<Done> allCreated = CompletableFuture.completedFuture(Done.getInstance());
        for (var table : creations.keySet()) {
            allCreated = allCreated.thenCompose(previous -> ensure(table));
        }
        return allCreated;
    }

    /** Returns a stage that completes when the table exists, or at once if it is not declared. The next call repeats a failed attempt. */
    synchronized CompletionStage<Done> ensure(String table) {
        var creation = creations.get(table);
        if (creation == null) {
            return CompletableFuture.completedFuture(Done.getInstance());
        }
        var attempt = attempts.get(table);
        if (attempt == null || attempt.isCompletedExceptionally()) {
            attempt = creation.get().toCompletableFuture();
            attempts.put(table, attempt);
        }
        return attempt;
    }

    private CompletionStage<Done> findOrCreate(TableId table, Keyspace keyspace, String definition) {
        return ring.executeIdempotent(LOOKUP, ConsistencyLevel.ONE, table.keyspace(), table.table())
                .thenCompose(rows ->
                        rows.isEmpty() ? create(table, keyspace, definition) : CompletableFuture.completedFuture(rows))
                .thenApply(rows -> Done.getInstance());
    }

    private CompletionStage<List<CqlRow>> create(TableId table, Keyspace owner, String definition) {
        var strategy = owner.replication();
        var replication = new StringJoiner(", ", "{", "}").add("'class': '" + strategy.name() + "'");
        strategy.options().forEach((option, value) -> replication.add("'" + option + "': '" + value + "'"));
        var keyspace = CqlName.quoteIfNeeded(table.keyspace());
        LoggerFactory.getLogger(Ring.class).info("creating the table {}, which the ring does not have", table);
        return ring.executeIdempotent(
                        "CREATE KEYSPACE IF NOT EXISTS " + keyspace + " WITH replication = " + replication,
                        ConsistencyLevel.QUORUM)
                .thenCompose(created -> ring.executeIdempotent(
                        "CREATE TABLE IF NOT EXISTS " + keyspace + "." + CqlName.quoteIfNeeded(table.table()) + " "
                                + definition,
                        ConsistencyLevel.QUORUM));
    }
}
