package io.ringsim.host;

import akka.NotUsed;
import akka.actor.ExtendedActorSystem;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Adapter;
import akka.stream.javadsl.Source;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigValue;
import io.ringsim.client.ConsistencyLevel;
import io.ringsim.cql.type.CqlName;
import io.ringsim.data.Bytes;
import io.ringsim.data.TableId;
import io.ringsim.input.Suggestion;
import io.ringsim.ring.Keyspace;
import io.ringsim.ring.NetworkTopologyStrategy;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;
import scala.concurrent.Future;
import scala.concurrent.Promise;

/**
 * The table of one persistence plugin, which is created at its first use. Every statement must be idempotent, because it is
 * repeated if its coordinator is lost. A statement names the table as {@code $table}. Thread-safe.
 */
final class PersistenceTable {
    static final String ROOT = "ringsim.persistence";

    private static final List<String> KEYS =
            List.of("keyspace", "replication-factor", "start-host", "journal", "snapshot-store", "state", "query");

    private final ActorSystem<?> system;
    private final Ring ring;
    private final TableId id;

    /**
     * Starts this member's host, unless the application does that.
     *
     * @param definition the part of the CREATE TABLE statement that follows the name
     */
    PersistenceTable(ExtendedActorSystem classic, String name, String definition) {
        var config = classic.settings().config();
        check(config);
        this.system = Adapter.toTyped(classic);
        this.ring = Ring.get(system);
        this.id = new TableId(config.getString(ROOT + ".keyspace"), name);
        if (config.getBoolean(ROOT + ".start-host")) {
            ring.initOnce();
        }
        var settings = ring.settings();
        int factor = config.getInt(ROOT + ".replication-factor");
        var replicas = new TreeMap<String, Integer>();
        replicas.put(
                settings.location().datacenter(),
                HostLinks.hasArtery(system)
                        ? factor
                        : Math.min(factor, settings.nodes().size()));
        var keyspace = settings.ring().keyspaces().stream()
                .filter(listed -> listed.name().equals(id.keyspace()))
                .findFirst()
                .orElse(new Keyspace(id.keyspace(), new NetworkTopologyStrategy(replicas)));
        ring.tables().declare(keyspace, name, definition);
    }

    /**
     * Checks the keys of {@code ringsim.persistence}.
     *
     * @throws IllegalArgumentException with the place and a remedy, if one is unknown or invalid
     */
    static void check(Config config) {
        var keys = config.getConfig(ROOT);
        for (var key : new TreeSet<>(keys.root().keySet())) {
            require(
                    KEYS.contains(key),
                    keys.root().getOrDefault(key, keys.root()),
                    "unknown key " + ROOT + "." + key + "; " + Suggestion.remedy(key, KEYS));
        }
        var keyspace = keys.getString("keyspace");
        require(
                keyspace.matches("\\w{1,48}"),
                keys.getValue("keyspace"),
                ROOT + ".keyspace is not a valid name; use up to 48 letters, digits and '_'");
        require(
                keys.getInt("replication-factor") >= 1,
                keys.getValue("replication-factor"),
                ROOT + ".replication-factor is too small; use 1 or more");
        var tables = HostKeys.ROOT + ".keyspaces." + keyspace + ".tables";
        if (config.hasPath(tables)) {
            require(
                    Collections.disjoint(config.getStringList(tables), List.of("events", "snapshots", "states")),
                    config.getValue(tables),
                    tables + " lists a table of the persistence plugins; remove it, because they create their tables");
        }
    }

    private static void require(boolean condition, ConfigValue value, String problem) {
        if (!condition) {
            throw new IllegalArgumentException(value.origin().description() + ": " + problem);
        }
    }

    CompletionStage<List<CqlRow>> execute(String cql, ConsistencyLevel level, @Nullable Object... values) {
        return ring.tables().ensure(id).thenCompose(exists -> ring.executeIdempotent(named(cql), level, values));
    }

    /** Executes a conditional write, and returns the row with its result. */
    CompletionStage<CqlRow> writeIf(String cql, @Nullable Object... values) {
        return execute(cql, ConsistencyLevel.QUORUM, values).thenApply(rows -> rows.get(0));
    }

    static boolean isApplied(CqlRow result) {
        return value(result, "[applied]", Boolean.class);
    }

    /** Returns the rows of a query at QUORUM. */
    Source<CqlRow, NotUsed> select(String cql, int pageSize, Object... values) {
        var call = GatewayMessage.Call.of(named(cql), true);
        var paged = ring.statement(call, ConsistencyLevel.QUORUM, pageSize, values);
        var single = ring.statement(call, ConsistencyLevel.QUORUM, 1, values);
        // A page of large rows can exceed the size of a message, or the timeout.
        return Ring.pages(from -> ring.tables()
                        .ensure(id)
                        .thenCompose(exists -> paged.read(from)
                                .exceptionallyCompose(failure ->
                                        pageSize == 1 ? CompletableFuture.failedFuture(failure) : single.read(from))))
                .mapConcat(CqlRow::of);
    }

    private String named(String cql) {
        return cql.replace("$table", CqlName.quoted(id.keyspace()) + "." + id.table());
    }

    static <T> T value(CqlRow row, String column, Class<T> type) {
        return Objects.requireNonNull(row.get(column, type), column);
    }

    /** Returns a number of the row, or 0 if the row lacks it. */
    static long number(CqlRow row, String column) {
        return row.columns().contains(column) ? Objects.requireNonNullElse(row.get(column, Long.class), 0L) : 0;
    }

    byte[] serialize(Object object) {
        return Codec.serialize(system, object);
    }

    /** Returns the object in a column, or empty if the column is null. */
    Optional<Object> deserialize(CqlRow row, String column) {
        return Optional.ofNullable(row.get(column, ByteBuffer.class))
                .map(buffer -> Codec.deserialize(
                        system, Bytes.read(buffer, buffer.remaining()).toArray()));
    }

    /** Converts a stage for Akka, which should log and match the cause of a {@link CompletionException}. */
    static <T> Future<T> toScala(CompletionStage<T> stage) {
        var promise = Promise.<T>apply();
        stage.whenComplete((value, failure) -> {
            if (failure == null) {
                promise.success(value);
            } else {
                promise.failure(
                        failure instanceof CompletionException && failure.getCause() != null
                                ? failure.getCause()
                                : failure);
            }
        });
        return promise.future();
    }

    static Future<Void> ignoringResult(CompletionStage<?> stage) {
        return toScala(stage.thenAccept(result -> {}));
    }
}
