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
import io.ringsim.data.TableId;
import io.ringsim.input.Suggestion;
import io.ringsim.ring.Keyspace;
import io.ringsim.ring.NetworkTopologyStrategy;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;
import scala.concurrent.Future;
import scala.concurrent.Promise;

/**
 * The table of one persistence plugin, which exists before the ring is ready. Every statement must be idempotent, because it is
 * repeated if its coordinator is lost. A statement names the table as {@code $table}. Thread-safe.
 */
@API(status = API.Status.INTERNAL)
public final class PersistenceTable {
    public static final String ROOT = "ringsim.persistence";

    /** The default number of rows in a page. */
    public static final int PAGE_SIZE = Ring.PAGE_SIZE;

    /** The size limit of a mutation, which applies to snapshots. */
    private static final long MUTATION_BYTES_MAX = 16L << 20;

    /** The size limit of a lightweight transaction, which applies to events and durable states. */
    private static final long TRANSACTION_BYTES_MAX = 7L << 20;

    /** The bytes of a write that are kept free for its keys and timestamps. */
    private static final int OVERHEAD_BYTES = 32 << 10;

    private static final List<String> KEYS = List.of(
            "keyspace",
            "replication-factor",
            "start-host",
            "external-plugin",
            "journal",
            "snapshot-store",
            "state",
            "query");

    /** The plugins that have a table. An application without Akka Persistence loads this type too. */
    public enum Plugin {
        JOURNAL(
                "journal",
                "events",
                "(persistence_id text, sequence_nr bigint, highest bigint STATIC, deleted_to bigint STATIC,"
                        + " writer text, event blob, PRIMARY KEY (persistence_id, sequence_nr))"),
        SNAPSHOT_STORE(
                "snapshot-store",
                "snapshots",
                "(persistence_id text, sequence_nr bigint, saved_at bigint, snapshot blob, metadata blob,"
                        + " PRIMARY KEY (persistence_id, sequence_nr, saved_at)) WITH CLUSTERING ORDER BY (sequence_nr DESC, saved_at DESC)"),
        STATE("state", "states", "(persistence_id text PRIMARY KEY, revision bigint, write_id uuid, state blob)");

        private final String key;
        private final String table;
        private final String definition;

        Plugin(String section, String table, String definition) {
            this.key = "akka.persistence." + section + ".plugin";
            this.table = table;
            this.definition = definition;
        }

        /** Returns the plugins that a configuration makes Akka's defaults. */
        static List<Plugin> selectedIn(Config config) {
            return Stream.of(values())
                    .filter(plugin -> config.hasPath(plugin.key)
                            && config.getString(plugin.key).startsWith(ROOT + "."))
                    .toList();
        }

        /** Declares the plugin's table, and returns its id. */
        TableId declare(ActorSystem<?> system, HostSettings settings, DeclaredTables tables) {
            var config = system.settings().config();
            var name = config.getString(ROOT + ".keyspace");
            int factor = config.getInt(ROOT + ".replication-factor");
            var replicas = new TreeMap<String, Integer>();
            replicas.put(
                    settings.location().datacenter(),
                    HostLinks.hasArtery(system)
                            ? factor
                            : Math.min(factor, settings.nodes().size()));
            var keyspace = settings.ring().keyspaces().stream()
                    .filter(listed -> listed.name().equals(name))
                    .findFirst()
                    .orElse(new Keyspace(name, new NetworkTopologyStrategy(replicas)));
            tables.declare(keyspace, table, definition);
            return new TableId(name, table);
        }
    }

    private final ActorSystem<?> system;
    private final Ring ring;
    private final TableId id;
    private final long bytesMax;

    /**
     * Starts this member's host if {@code start-host} is on, and declares the plugin's table. {@link Ring} declares
     * only the tables of Akka's default plugins, but an entity may have selected this plugin in code.
     */
    public PersistenceTable(ExtendedActorSystem classic, Plugin plugin) {
        var config = classic.settings().config();
        check(config);
        this.system = Adapter.toTyped(classic);
        this.ring = Ring.get(system);
        if (config.getBoolean(ROOT + ".start-host")) {
            ring.initOnce();
        }
        this.id = plugin.declare(system, ring.settings(), ring.tables());
        this.bytesMax = (plugin == Plugin.SNAPSHOT_STORE ? MUTATION_BYTES_MAX : TRANSACTION_BYTES_MAX) - OVERHEAD_BYTES;
        ring.createMissingTables();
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

    /**
     * Executes a statement. Rejects an oversized write beforehand, with a message about entities, because the ring's
     * own error speaks of mutations, which the application does not know.
     */
    public CompletionStage<List<CqlRow>> execute(String cql, ConsistencyLevel level, @Nullable Object... values) {
        long bytes = 0;
        for (var value : values) {
            bytes += value instanceof byte[] blob ? blob.length : 0;
        }
        if (bytes > bytesMax) {
            var problem = "one write of " + id.table() + " has " + bytes + " bytes, but the limit is " + bytesMax
                    + "; persist less at once, or keep large values outside the entity";
            return CompletableFuture.failedFuture(invalidWrite(problem));
        }
        return ring.tables()
                .ensure(id.toString())
                .thenCompose(exists -> ring.executeIdempotent(withTableName(cql), level, values));
    }

    /** Executes a conditional write, and returns the row with its result. */
    public CompletionStage<CqlRow> writeIf(String cql, @Nullable Object... values) {
        return execute(cql, ConsistencyLevel.QUORUM, values).thenApply(rows -> rows.get(0));
    }

    public static boolean isApplied(CqlRow result) {
        return value(result, "[applied]", Boolean.class);
    }

    /** Returns the rows of a query at QUORUM. */
    public Source<CqlRow, NotUsed> select(String cql, int pageSize, Object... values) {
        var call = GatewayMessage.Call.of(withTableName(cql), /* isIdempotent= */ true);
        var paged = ring.bindStatement(call, ConsistencyLevel.QUORUM, pageSize, values);
        var rowByRow = ring.bindStatement(call, ConsistencyLevel.QUORUM, 1, values);
        // A page of large rows can exceed the size of a message, or the timeout.
        PageReader reader = from -> paged.read(from)
                .exceptionallyCompose(
                        failure -> pageSize == 1 ? CompletableFuture.failedFuture(failure) : rowByRow.read(from));
        return PageReader.pages(from -> ring.tables().ensure(id.toString()).thenCompose(exists -> reader.read(from)))
                .mapConcat(CqlRow::of);
    }

    private String withTableName(String cql) {
        return cql.replace("$table", CqlName.quoteIfNeeded(id.keyspace()) + "." + id.table());
    }

    static <T> T value(CqlRow row, String column, Class<T> type) {
        return Objects.requireNonNull(row.get(column, type), column);
    }

    /** Returns a number of the row, or 0 if the row lacks it. */
    public static long numberOrZero(CqlRow row, String column) {
        return row.columns().contains(column) ? Objects.requireNonNullElse(row.get(column, Long.class), 0L) : 0;
    }

    public byte[] serialize(Object object) {
        return Codec.serialize(system, object);
    }

    public Object deserialize(byte[] serialized) {
        return Codec.deserialize(system, serialized);
    }

    /** Returns the exception for a write that cannot succeed if it is repeated. */
    public static RingException invalidWrite(String problem) {
        return new RingException(RingException.Kind.INVALID, problem);
    }

    /**
     * Converts a stage to a Scala future. Unwraps a {@code CompletionException}, so that Akka Persistence logs and
     * matches the real cause.
     */
    public static <T> Future<T> toScala(CompletionStage<T> stage) {
        var promise = Promise.<T>apply();
        stage.whenComplete((value, failure) -> {
            if (failure == null) {
                promise.success(value);
            } else {
                promise.failure(RingException.unwrap(failure));
            }
        });
        return promise.future();
    }

    public static Future<Void> toScalaVoid(CompletionStage<?> stage) {
        return toScala(stage.thenAccept(result -> {}));
    }
}
