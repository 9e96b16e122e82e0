package io.ringsim.workload;

import io.ringsim.client.ConsistencyLevel;
import io.ringsim.data.TableId;
import io.ringsim.runtime.copy.CopyStyle;
import io.ringsim.setup.RequestRate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.apiguardian.api.API;
import org.immutables.value.Value;

/**
 * The client load on a ring: the table, the request mix and rate, and the consistency levels. Start from {@link #on}.
 * Immutable and thread-safe.
 *
 * <pre>{@code
 * void runClients(SimulatedRing ring) {
 *     ring.run(Workload.on("ks", "t")
 *             .withClients(10)
 *             .withRate(200)
 *             .withConsistency(ConsistencyLevel.QUORUM, ConsistencyLevel.ONE));
 * }
 * }</pre>
 *
 * @param table the table to use, which must store real rows
 * @param clients the number of clients, at least 1
 * @param rate the total rate of all clients, whose stages begin when they start; a constant 0 for a closed loop without pauses
 * @param mix the proportions of the request kinds
 * @param keys the number and distribution of the keys
 * @param writeLevels the consistency levels from which each write picks one at random; not empty
 * @param readLevels the consistency levels from which each read picks one at random; not empty, and without ANY
 * @param timeout the time after which a client stops waiting for the response to one attempt
 * @param policy how the clients choose coordinators and retry failed requests
 * @param equalTimestamps the probability that a write reuses the key and timestamp of the client's previous write, from
 *     0 to 1
 * @param clockSkew the greatest offset of a client's clock, from 0 to one day. Every second client takes
 *     timestamps from its own clock, which is ahead or behind by a random part of this; the others use the coordinator's.
 * @param valueBytes the size of the values that a write stores under one key, in bytes; at least 8
 * @param duration the minimum virtual time for which a scenario runs the clients
 * @param requests the maximum total number of requests, after which the clients stop; at least 1
 * @param generator creates a custom request generator for each client; if empty, the clients follow the mix
 * @param name the name in metrics and expectations; workloads with different names use different keys
 * @param datacenter the datacenter whose nodes the clients use as coordinators; if empty, they use all nodes
 * @param arrivals the arrival process; a rate of 0 always means a closed loop
 * @param transport how the requests reach their coordinators
 */
@API(status = API.Status.EXPERIMENTAL)
@Value.Builder
@CopyStyle
public record Workload(
        @API(status = API.Status.INTERNAL) TableId table,
        int clients,
        RequestRate rate,
        Mix mix,
        KeyChoice keys,
        List<ConsistencyLevel> writeLevels,
        List<ConsistencyLevel> readLevels,
        @API(status = API.Status.INTERNAL) Duration timeout,
        ClientPolicy policy,
        @API(status = API.Status.INTERNAL) double equalTimestamps,
        Duration clockSkew,
        @API(status = API.Status.INTERNAL) int valueBytes,
        Duration duration,
        @API(status = API.Status.INTERNAL) long requests,
        @API(status = API.Status.INTERNAL) Optional<Supplier<RequestGenerator>> generator,
        String name,
        Optional<String> datacenter,
        Arrivals arrivals,
        Transport transport) {
    /** The name of a workload that has not been given one. */
    @API(status = API.Status.INTERNAL)
    public static final String DEFAULT_NAME = "default";

    /** The value of {@link #requests} with which the clients run until they are stopped. */
    @API(status = API.Status.INTERNAL)
    public static final long UNLIMITED = Integer.MAX_VALUE;

    /** The greatest {@link #clockSkew}. */
    @API(status = API.Status.INTERNAL)
    public static final Duration CLOCK_SKEW_MAX = Duration.ofDays(1);

    /** The request types of {@link Mix#statements}, except schema changes. A repeated type is chosen more often. */
    @API(status = API.Status.INTERNAL)
    public static final List<RequestType> STATEMENT_TYPES = List.of(
            RequestType.WRITE,
            RequestType.WRITE,
            RequestType.WRITE,
            RequestType.BATCH,
            RequestType.COUNTER,
            RequestType.READ,
            RequestType.READ,
            RequestType.SCAN,
            RequestType.SCAN);

    private static final Pattern NAME = Pattern.compile("[A-Za-z][A-Za-z0-9_-]{0,39}");

    /** The process that decides when requests arrive. */
    public enum Arrivals {
        /** Open loop at exactly the rate: a client has one request in each of its intervals, at a random offset. */
        FIXED,
        /** Open loop with exponentially distributed times between the requests. */
        POISSON,
        /** Closed loop: a client pauses after each response, so slow responses lower the rate. */
        CLOSED
    }

    /** The way in which requests reach their coordinators. */
    public enum Transport {
        /** As messages to the node's actor, as in an application with an embedded ring. */
        DIRECT,
        /** Over the native protocol. It needs whole hosts, and carries every request of a {@link Mix}. */
        CQL
    }

    /**
     * The default client timeout, as in Cassandra's drivers: the coordinator's longest timeout of 10 s, plus time for
     * the response to arrive.
     */
    private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(12);

    private static final int DEFAULT_CLIENTS = 5;
    private static final int DEFAULT_REQUESTS_PER_SECOND = 20;
    private static final int DEFAULT_VALUE_BYTES = 100;
    private static final Duration DEFAULT_DURATION = Duration.ofSeconds(30);

    /** The minimum value size, in bytes. Each value starts with the number of its write. */
    @API(status = API.Status.INTERNAL)
    public static final int VALUE_BYTES_MIN = Long.BYTES;

    /**
     * The proportions of the request kinds. All values range from 0 to 1. Requests that are neither writes nor deletes
     * are reads. Immutable.
     *
     * @param writes the fraction of requests that are writes
     * @param deletes the fraction of requests that are deletes
     * @param batches the fraction of writes that are logged batches of two keys
     * @param scans the fraction of reads that are range reads
     * @param adds the rate of additional counter and compare-and-set requests, as a fraction of the workload's rate
     * @param queues the rate of additional queue requests (inserts, deletes and paged reads), as a fraction of the
     *     workload's rate
     * @param statements the rate of additional CQL statements (indexed and paged queries, TTLs, collections, static
     *     columns, range deletions, batches and counters), as a fraction of the workload's rate
     */
    public record Mix(
            double writes,
            double deletes,
            double batches,
            double scans,
            double adds,
            double queues,
            double statements) {
        /** The default: 50% writes, 5% deletes and 45% single-key reads. */
        public static final Mix DEFAULTS = new Mix(0.5, 0.05, 0, 0, 0, 0, 0);

        /**
         * Validates the components.
         *
         * @throws IllegalArgumentException if a value is outside 0 to 1, or {@code writes + deletes} exceeds 1
         */
        public Mix {
            if (writes < 0 || deletes < 0 || writes + deletes > 1) {
                throw new IllegalArgumentException(
                        "writes, deletes and their sum must be between 0 and 1: " + writes + ", " + deletes);
            }
            var shares = List.of(batches, scans, adds, queues, statements);
            if (shares.stream().anyMatch(share -> share < 0 || share > 1)) {
                throw new IllegalArgumentException(
                        "batches, scans, adds, queues and statements must be between 0 and 1: " + shares);
            }
        }
    }

    /**
     * Validates the components, and makes immutable copies of the lists.
     *
     * @throws IllegalArgumentException if the name or a number is invalid, a list of levels is empty, a read level is ANY,
     *     or the transport cannot carry the requests
     */
    public Workload {
        writeLevels = List.copyOf(writeLevels);
        readLevels = List.copyOf(readLevels);
        if (!NAME.matcher(name).matches()) {
            throw new IllegalArgumentException(
                    "a workload name is a letter and up to 39 letters, digits, '_' or '-', but got '" + name + "'");
        }
        if (clients < 1 || valueBytes < VALUE_BYTES_MIN || requests < 1) {
            throw new IllegalArgumentException("invalid workload: " + clients + " clients, values of " + valueBytes
                    + " bytes, " + requests + " requests");
        }
        if (clockSkew.isNegative() || clockSkew.compareTo(CLOCK_SKEW_MAX) > 0) {
            throw new IllegalArgumentException("the clock skew must be from 0 to one day, but is " + clockSkew);
        }
        if (transport == Transport.CQL && generator.isPresent()) {
            throw new IllegalArgumentException("the CQL transport carries no generated requests");
        }
        if (writeLevels.isEmpty() || readLevels.isEmpty() || readLevels.contains(ConsistencyLevel.ANY)) {
            throw new IllegalArgumentException(
                    "writes and reads each need a consistency level, and reads cannot use ANY");
        }
    }

    /**
     * Returns the default workload: 5 clients that send a total of 20 requests per second at QUORUM, with
     * {@link Mix#DEFAULTS} and {@link KeyChoice#DEFAULTS}. It uses a 12 s timeout, {@link ClientPolicy#DEFAULTS}, exact clocks and
     * 100-byte values, lasts at least 30 s, and sends requests at a fixed rate.
     */
    public static Workload on(String keyspace, String table) {
        return on(new TableId(keyspace, table));
    }

    /** Returns the {@linkplain #on(String, String) default workload} on a table. */
    @API(status = API.Status.INTERNAL)
    public static Workload on(TableId table) {
        return new Workload(
                table,
                DEFAULT_CLIENTS,
                RequestRate.of(DEFAULT_REQUESTS_PER_SECOND),
                Mix.DEFAULTS,
                KeyChoice.DEFAULTS,
                List.of(ConsistencyLevel.QUORUM),
                List.of(ConsistencyLevel.QUORUM),
                DEFAULT_TIMEOUT,
                ClientPolicy.DEFAULTS,
                /* equalTimestamps= */ 0,
                /* clockSkew= */ Duration.ZERO,
                DEFAULT_VALUE_BYTES,
                DEFAULT_DURATION,
                UNLIMITED,
                /* generator= */ Optional.empty(),
                DEFAULT_NAME,
                /* datacenter= */ Optional.empty(),
                Arrivals.FIXED,
                Transport.DIRECT);
    }

    /**
     * {@return a copy with the given number of clients, which share the rate}
     *
     * @throws IllegalArgumentException if the count is less than 1
     */
    public Workload withClients(int count) {
        return copy().clients(count).build();
    }

    /**
     * {@return a copy with a constant request rate}
     *
     * @param perSecond the total requests per second of all clients; 0 for no pauses
     * @throws IllegalArgumentException if the rate is negative
     */
    public Workload withRate(double perSecond) {
        return withRate(RequestRate.of(perSecond));
    }

    /** {@return a copy with a total rate of all clients that can have stages} */
    public Workload withRate(RequestRate other) {
        return copy().rate(other).build();
    }

    /**
     * {@return a copy with the given keys}
     *
     * @param other the number and distribution of the keys
     */
    public Workload withKeys(KeyChoice other) {
        return copy().keys(other).build();
    }

    /** {@return a copy with the given routing and retries} */
    public Workload withPolicy(ClientPolicy other) {
        return copy().policy(other).build();
    }

    /** {@return a copy with the given proportions of the request kinds} */
    public Workload withMix(Mix other) {
        return copy().mix(other).build();
    }

    /**
     * {@return a copy with the given consistency levels}
     *
     * @param write the level of all writes
     * @param read the level of all reads
     * @throws IllegalArgumentException if a level is serial, or the read level is ANY
     */
    public Workload withConsistency(ConsistencyLevel write, ConsistencyLevel read) {
        if (write.isSerial() || read.isSerial()) {
            throw new IllegalArgumentException(
                    "plain writes and reads cannot use a serial level; use Mix.adds for conditional writes");
        }
        return copy().writeLevels(List.of(write)).readLevels(List.of(read)).build();
    }

    /**
     * {@return a copy that a scenario runs for at least the given time}
     *
     * @param minimum the virtual time from the start of the clients
     */
    public Workload lasting(Duration minimum) {
        return copy().duration(minimum).build();
    }

    /**
     * {@return a copy with the given name}
     *
     * @param other a letter, followed by up to 39 letters, digits, underscores or hyphens
     * @throws IllegalArgumentException if the name is invalid
     */
    public Workload named(String other) {
        return copy().name(other).build();
    }

    /**
     * {@return a copy whose clients use only the coordinators of one datacenter}
     *
     * @param home the name of the datacenter
     */
    public Workload withDatacenter(String home) {
        return copy().datacenter(Optional.of(home)).build();
    }

    /**
     * {@return a copy in which the clocks of every second client are skewed}
     *
     * @param greatest the greatest offset of a clock, in either direction; zero for exact clocks
     * @throws IllegalArgumentException if the offset is negative or above one day
     */
    public Workload withClockSkew(Duration greatest) {
        return copy().clockSkew(greatest).build();
    }

    /** {@return a copy with the given arrival process} */
    public Workload withArrivals(Arrivals other) {
        return copy().arrivals(other).build();
    }

    /**
     * {@return a copy with the given transport}
     *
     * @throws IllegalArgumentException if the transport cannot carry the requests
     */
    public Workload withTransport(Transport other) {
        return copy().transport(other).build();
    }

    /**
     * {@return the consistency levels of the requests of a type, as an immutable list; empty if the workload sends none}
     */
    @API(status = API.Status.INTERNAL)
    public List<ConsistencyLevel> levelsOf(RequestType type) {
        var levels = new ArrayList<ConsistencyLevel>();
        if (isSentByMainClients(type)) {
            levels.addAll(type.isRead() ? readLevels : writeLevels);
        }
        if (isSentBySideClients(type)) {
            levels.add(SideWorkload.levelOf(type));
        }
        return List.copyOf(levels);
    }

    private boolean isSentByMainClients(RequestType type) {
        boolean hasWrites = generator.isPresent() || mix.writes() + mix.deletes() > 0;
        boolean hasReads = generator.isPresent() || mix.writes() + mix.deletes() < 1;
        return switch (type) {
            case WRITE -> hasWrites;
            case BATCH -> hasWrites && mix.batches() > 0;
            case READ -> hasReads && mix.scans() < 1;
            case SCAN -> hasReads && mix.scans() > 0;
            default -> false;
        };
    }

    private boolean isSentBySideClients(RequestType type) {
        boolean isCounterOrPaxosRequest = mix.adds() > 0 && addTypes().contains(type);
        boolean isStatement = mix.statements() > 0 && (type == RequestType.SCHEMA || STATEMENT_TYPES.contains(type));
        boolean isQueueRequest = mix.queues() > 0 && (type == RequestType.READ || type == RequestType.WRITE);
        return isCounterOrPaxosRequest || isStatement || isQueueRequest;
    }

    /** {@return why this workload cannot run in one scenario with another, or empty if it can} */
    @API(status = API.Status.INTERNAL)
    public Optional<String> conflictWith(Workload other) {
        if (name.equals(other.name)) {
            return Optional.of("a workload named '" + name + "' has already been started; give this one another name");
        }
        boolean areBothOnTokens =
                keys.spread() == KeyChoice.Spread.ON_TOKENS && other.keys.spread() == KeyChoice.Spread.ON_TOKENS;
        if (areBothOnTokens && table.equals(other.table)) {
            return Optional.of(
                    "workloads " + other.name + " and " + name + " would overwrite each other's on-tokens keys");
        }
        return Optional.empty();
    }

    /** Returns the start of the names of this workload's keys. */
    @API(status = API.Status.INTERNAL)
    public String keyPrefix() {
        return name.equals(DEFAULT_NAME) ? "" : name + "-";
    }

    private WorkloadBuilder copy() {
        return new WorkloadBuilder().from(this);
    }

    /**
     * Returns the request types of {@link Mix#adds}. The CQL transport omits the counter updates and their reads, because
     * CQL sees no counter column in the workload's table.
     */
    @API(status = API.Status.INTERNAL)
    public List<RequestType> addTypes() {
        return transport == Transport.CQL
                ? List.of(RequestType.CONDITIONAL, RequestType.SERIAL_READ)
                : List.of(RequestType.CONDITIONAL, RequestType.COUNTER, RequestType.SERIAL_READ, RequestType.READ);
    }
}
