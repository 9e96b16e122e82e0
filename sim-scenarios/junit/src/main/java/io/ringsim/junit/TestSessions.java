package io.ringsim.junit;

import com.datastax.oss.driver.api.core.CqlIdentifier;
import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.DriverException;
import com.datastax.oss.driver.api.core.config.DriverConfigLoader;
import com.datastax.oss.driver.api.core.config.OptionsMap;
import com.datastax.oss.driver.api.core.config.TypedDriverOption;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import com.datastax.oss.driver.api.core.metadata.Node;
import com.datastax.oss.driver.api.core.metadata.NodeState;
import com.datastax.oss.driver.api.core.type.DataTypes;
import com.datastax.oss.driver.api.core.type.codec.registry.CodecRegistry;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/** The Java driver sessions of a ring, tuned for tests. This class is loaded only if the application has the driver. Thread-safe. */
final class TestSessions {
    private static final Duration RECONNECTION_DELAY = Duration.ofMillis(50);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(5);
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private final Engine.Nodes nodes;
    private final RingDefinition definition;
    private final Map<String, CqlSession> byDatacenter = new TreeMap<>();

    TestSessions(Engine.Nodes nodes, RingDefinition definition) {
        this.nodes = nodes;
        this.definition = definition;
    }

    /**
     * Loads the driver's options and codecs while the ring starts. Wait for the result before the application runs: two threads that
     * initialize the driver's classes in different orders can deadlock. A failure is left for {@link #get} to report.
     */
    static CompletableFuture<?> loadInBackground() {
        return CompletableFuture.runAsync(TestSessions::loadDriver, task -> new Thread(task, "ringsim-warm-up").start())
                .handle((result, failure) -> true);
    }

    private static void loadDriver() {
        OptionsMap.driverDefaults();
        CodecRegistry.DEFAULT.codecFor(DataTypes.TEXT);
        CqlSession.builder();
    }

    /** Returns the session for a datacenter. Connects, and blocks, if there is no session yet or it has been closed. */
    synchronized CqlSession get(String datacenter) {
        byDatacenter.values().removeIf(CqlSession::isClosed);
        return byDatacenter.computeIfAbsent(
                datacenter, any -> open(nodes.contactPoints(datacenter), datacenter, definition));
    }

    /** Returns an action that undoes any later USE on the sessions. */
    synchronized Runnable saveKeyspaces() {
        var savedKeyspaces = new TreeMap<String, CqlIdentifier>();
        byDatacenter.forEach(
                (datacenter, session) -> session.getKeyspace().ifPresent(name -> savedKeyspaces.put(datacenter, name)));
        return () -> restoreKeyspaces(savedKeyspaces);
    }

    private synchronized void restoreKeyspaces(Map<String, CqlIdentifier> savedKeyspaces) {
        byDatacenter.forEach((datacenter, session) -> {
            var keyspace = savedKeyspaces.getOrDefault(datacenter, CqlIdentifier.fromInternal(definition.keyspace));
            if (!session.isClosed() && !session.getKeyspace().equals(Optional.of(keyspace))) {
                session.execute("USE " + keyspace.asCql(false));
            }
        });
    }

    synchronized void close() {
        byDatacenter.values().forEach(CqlSession::close);
    }

    static CqlSession open(List<InetSocketAddress> contactPoints, String datacenter, RingDefinition definition) {
        var builder = CqlSession.builder()
                .addContactPoints(contactPoints)
                .withLocalDatacenter(datacenter)
                .withKeyspace(CqlIdentifier.fromInternal(definition.keyspace))
                .withConfigLoader(DriverConfigLoader.fromMap(driverOptions()));
        definition.users.entrySet().stream()
                .findFirst()
                .ifPresent(user -> builder.withAuthCredentials(user.getKey(), user.getValue()));
        return builder.build();
    }

    private static OptionsMap driverOptions() {
        // Ignore application.conf: its contact points would be added to these, and could belong to a real cluster.
        var options = OptionsMap.driverDefaults();
        options.put(TypedDriverOption.METADATA_SCHEMA_WINDOW, Duration.ofMillis(1));
        options.put(TypedDriverOption.METADATA_TOPOLOGY_WINDOW, Duration.ofMillis(1));
        options.put(TypedDriverOption.NETTY_DAEMON, true);
        // The driver would warn of each attempt to reach a node that the test has stopped.
        options.put(TypedDriverOption.CONNECTION_WARN_INIT_ERROR, false);
        options.put(TypedDriverOption.REQUEST_WARN_IF_SET_KEYSPACE, false);
        options.put(TypedDriverOption.SESSION_LEAK_THRESHOLD, 0);
        // The native clock takes a third of a second to load, and each additional I/O thread uses 4 MiB.
        options.put(TypedDriverOption.TIMESTAMP_GENERATOR_FORCE_JAVA_CLOCK, true);
        options.put(TypedDriverOption.NETTY_IO_SIZE, 1);
        options.put(TypedDriverOption.NETTY_IO_SHUTDOWN_QUIET_PERIOD, 0);
        // With a quiet period of 0, closing the session races with the termination of its thread, and sometimes prints
        // a stack trace.
        options.put(TypedDriverOption.NETTY_ADMIN_SHUTDOWN_UNIT, "MILLISECONDS");
        options.put(TypedDriverOption.NETTY_ADMIN_SHUTDOWN_QUIET_PERIOD, 50);
        options.put(TypedDriverOption.NETTY_ADMIN_SHUTDOWN_TIMEOUT, 15_000);
        options.put(TypedDriverOption.RECONNECTION_BASE_DELAY, RECONNECTION_DELAY);
        options.put(TypedDriverOption.RECONNECTION_MAX_DELAY, Duration.ofSeconds(1));
        options.put(TypedDriverOption.REQUEST_TIMEOUT, Duration.ofSeconds(25)); // longer than the nodes' timeouts
        options.put(TypedDriverOption.METADATA_SCHEMA_REQUEST_TIMEOUT, Duration.ofSeconds(10));
        options.put(TypedDriverOption.CONNECTION_SET_KEYSPACE_TIMEOUT, Duration.ofSeconds(10));
        options.put(TypedDriverOption.CONNECTION_INIT_QUERY_TIMEOUT, Duration.ofSeconds(10));
        options.put(TypedDriverOption.CONTROL_CONNECTION_TIMEOUT, Duration.ofSeconds(10));
        return options;
    }

    /**
     * Blocks until the session of a running node's datacenter can use the node.
     *
     * @throws IllegalStateException after 60 seconds
     */
    synchronized void awaitConnected(InetSocketAddress address) {
        long deadlineNanos = System.nanoTime() + TIMEOUT.toNanos();
        byDatacenter.forEach((datacenter, session) -> {
            if (nodes.contactPoints(datacenter).contains(address)) {
                await(session, () -> isConnected(session, address), deadlineNanos, "reconnected to " + address);
            }
        });
    }

    /**
     * Blocks until no session has a connection to a stopped node.
     *
     * @throws IllegalStateException after 60 seconds
     */
    synchronized void awaitDisconnected(InetSocketAddress address) {
        long deadlineNanos = System.nanoTime() + TIMEOUT.toNanos();
        for (CqlSession session : byDatacenter.values()) {
            await(session, () -> isDisconnected(session, address), deadlineNanos, "disconnected from " + address);
        }
    }

    /** Polls until the condition holds or the session is closed. The description completes the error message. */
    private static void await(CqlSession session, BooleanSupplier condition, long deadlineNanos, String description) {
        while (!session.isClosed() && !condition.getAsBoolean()) {
            if (System.nanoTime() - deadlineNanos > 0) {
                throw new IllegalStateException("the session has not " + description + " after " + TIMEOUT.toSeconds()
                        + "s; see the driver's log");
            }
            LockSupport.parkNanos(POLL_INTERVAL.toNanos());
        }
    }

    private static boolean isConnected(CqlSession session, InetSocketAddress address) {
        return driverNodesAt(session, address).anyMatch(node -> isUsable(session, node));
    }

    private static boolean isDisconnected(CqlSession session, InetSocketAddress address) {
        return driverNodesAt(session, address).allMatch(node -> node.getOpenConnections() == 0);
    }

    private static Stream<Node> driverNodesAt(CqlSession session, InetSocketAddress address) {
        return session.getMetadata().getNodes().values().stream()
                .filter(node -> node.getEndPoint().resolve().equals(address));
    }

    /**
     * Returns whether the node is UP and answers a probe query. The state alone is not enough, because the driver may
     * open its control connection to the node before the connection pool.
     */
    private static boolean isUsable(CqlSession session, Node node) {
        if (node.getState() != NodeState.UP) {
            return false;
        }
        try {
            var probe =
                    SimpleStatement.newInstance("SELECT key FROM system.local").setNode(node);
            return session.execute(probe).one() != null;
        } catch (DriverException notYet) {
            return false;
        }
    }
}
