package io.ringsim.server;

import static org.assertj.core.api.Assertions.assertThat;

import com.datastax.oss.driver.api.core.AllNodesFailedException;
import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.DefaultConsistencyLevel;
import com.datastax.oss.driver.api.core.DriverException;
import com.datastax.oss.driver.api.core.NoNodeAvailableException;
import com.datastax.oss.driver.api.core.NodeUnavailableException;
import com.datastax.oss.driver.api.core.config.DefaultDriverOption;
import com.datastax.oss.driver.api.core.config.DriverConfigLoader;
import com.datastax.oss.driver.api.core.cql.ResultSet;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import com.datastax.oss.driver.api.core.loadbalancing.NodeDistance;
import com.datastax.oss.driver.api.core.metadata.Node;
import com.datastax.oss.driver.api.core.servererrors.AlreadyExistsException;
import com.datastax.oss.driver.api.core.servererrors.InvalidQueryException;
import com.datastax.oss.driver.api.core.servererrors.ServerError;
import com.datastax.oss.driver.api.core.servererrors.SyntaxError;
import com.datastax.oss.driver.api.core.servererrors.UnavailableException;
import io.ringsim.server.ClientHistory.Outcome;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/**
 * A Java driver that sends statements at QUORUM through the nodes of one host, and records their outcomes. The driver
 * never repeats a change: each statement names one node, and is not idempotent. Thread-safe.
 */
final class RoundsClient implements AutoCloseable {
    static final int PORT = 9042;
    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    /** The last time that any client used, in microseconds. It orders the history, and the timestamps of writes. */
    private static final AtomicLong CLOCK = new AtomicLong();

    private final String address;
    private final ClientHistory history;
    private final CqlSession session;
    private final AtomicInteger sent = new AtomicInteger();

    RoundsClient(String address, ClientHistory history) {
        this.address = address;
        this.history = history;
        var config = DriverConfigLoader.programmaticBuilder()
                .withDuration(DefaultDriverOption.REQUEST_TIMEOUT, TIMEOUT)
                .withDuration(DefaultDriverOption.CONNECTION_INIT_QUERY_TIMEOUT, TIMEOUT)
                .withDuration(DefaultDriverOption.CONTROL_CONNECTION_TIMEOUT, TIMEOUT)
                .withDuration(DefaultDriverOption.CONTROL_CONNECTION_AGREEMENT_TIMEOUT, Duration.ZERO)
                .withString(DefaultDriverOption.RECONNECTION_POLICY_CLASS, "ConstantReconnectionPolicy")
                .withDuration(DefaultDriverOption.RECONNECTION_BASE_DELAY, Duration.ofMillis(500))
                .withBoolean(DefaultDriverOption.METADATA_SCHEMA_ENABLED, false)
                .withBoolean(DefaultDriverOption.METADATA_TOKEN_MAP_ENABLED, false)
                .withInt(DefaultDriverOption.NETTY_IO_SHUTDOWN_QUIET_PERIOD, 0)
                .withInt(DefaultDriverOption.NETTY_ADMIN_SHUTDOWN_QUIET_PERIOD, 0)
                .build();
        this.session = CqlSession.builder()
                .withConfigLoader(config)
                .addContactPoint(new InetSocketAddress(address, PORT))
                .withLocalDatacenter("dc1")
                .withNodeDistanceEvaluator((node, datacenter) -> isOwn(node) ? null : NodeDistance.IGNORED)
                .build();
    }

    private boolean isOwn(Node node) {
        return StandInNetwork.addressOf(node.getEndPoint()).equals(address);
    }

    /** Returns the nodes of the host that the driver is connected to. */
    List<Node> nodes() {
        return session.getMetadata().getNodes().values().stream()
                .filter(node -> isOwn(node) && node.getOpenConnections() > 0)
                .toList();
    }

    Outcome create(String table) {
        return change("CREATE TABLE shop." + table + " (id int PRIMARY KEY, v text)", false, table + "/");
    }

    Outcome drop(String table) {
        return change("DROP TABLE shop." + table, true, table + "/");
    }

    Outcome truncate(String table) {
        return change("TRUNCATE shop." + table, true, table + "/row/");
    }

    Outcome addColumn(String table, String column) {
        return change("ALTER TABLE shop." + table + " ADD " + column + " text", false, column(table, column));
    }

    Outcome dropColumn(String table, String column) {
        return change("ALTER TABLE shop." + table + " DROP " + column, true, column(table, column));
    }

    Outcome insert(String table, int id) {
        return change(
                "INSERT INTO shop." + table + " (id, v) VALUES (" + id + ", 'value " + id + "')",
                false,
                row(table, id));
    }

    Outcome delete(String table, int id) {
        return change("DELETE FROM shop." + table + " WHERE id = " + id, true, row(table, id));
    }

    private static String column(String table, String column) {
        return table + "/column/" + column + "/";
    }

    private static String row(String table, int id) {
        return table + "/row/" + id + "/";
    }

    private Outcome change(String cql, boolean isRemoval, String item) {
        long start = now();
        var outcome = Outcome.ACKNOWLEDGED;
        var text = cql + " through " + address;
        try {
            execute(SimpleStatement.newInstance(cql).setQueryTimestamp(start));
        } catch (DriverException failed) {
            text += ": " + failed;
            outcome = outcomeOf(failed, text);
        }
        history.add(new ClientHistory.Entry(text, isRemoval, item, start, now(), outcome));
        return outcome;
    }

    private static Outcome outcomeOf(Throwable failure, String statement) {
        if (failure instanceof AllNodesFailedException all) {
            return all.getAllErrors().values().stream()
                            .flatMap(List::stream)
                            .allMatch(error -> outcomeOf(error, statement) == Outcome.REJECTED)
                    ? Outcome.REJECTED
                    : Outcome.UNKNOWN;
        }
        assertThat(failure).as(statement).isNotInstanceOfAny(ServerError.class, SyntaxError.class);
        return failure instanceof UnavailableException
                        || failure instanceof InvalidQueryException
                        || failure instanceof AlreadyExistsException
                        || failure instanceof NodeUnavailableException
                ? Outcome.REJECTED
                : Outcome.UNKNOWN;
    }

    private static long now() {
        long micros = ChronoUnit.MICROS.between(Instant.EPOCH, Instant.now());
        return CLOCK.updateAndGet(last -> Math.max(last + 1, micros));
    }

    /** Executes a statement without recording it in the history. */
    ResultSet execute(SimpleStatement statement, DefaultConsistencyLevel level) {
        return session.execute(statement.setConsistencyLevel(level).setNode(nextNode()));
    }

    private ResultSet execute(SimpleStatement statement) {
        return execute(statement, nextNode());
    }

    private ResultSet execute(SimpleStatement statement, Node node) {
        return session.execute(
                statement.setConsistencyLevel(DefaultConsistencyLevel.QUORUM).setNode(node));
    }

    private Node nextNode() {
        var nodes = nodes();
        if (nodes.isEmpty()) {
            throw new NoNodeAvailableException();
        }
        return nodes.get(sent.getAndIncrement() % nodes.size());
    }

    /** Returns the distinct schemas of the host's nodes, each as its version followed by its tables and columns. */
    List<String> schemas() {
        return nodes().stream()
                .map(node -> execute(SimpleStatement.newInstance("SELECT schema_version FROM system.local"), node)
                                .map(local -> local.getUuid(0))
                                .all()
                        + " " + schema(node))
                .distinct()
                .toList();
    }

    private Set<String> schema(Node node) {
        var items = new TreeSet<String>();
        var query = "SELECT table_name, column_name FROM system_schema.columns WHERE keyspace_name = 'shop'";
        for (var row : execute(SimpleStatement.newInstance(query), node)) {
            var table = String.valueOf(row.getString(0));
            var column = String.valueOf(row.getString(1));
            if (!table.equals("orders") && !column.equals("v")) { // neither is created by a statement of its own
                items.add(column.equals("id") ? table + "/" : column(table, column));
            }
        }
        return items;
    }

    boolean hasTable(String table) {
        return schema(nextNode()).contains(table + "/");
    }

    /** Reads all tables, columns and rows. */
    Set<String> readAll() {
        var schema = schema(nextNode());
        var items = new TreeSet<>(schema);
        for (var item : schema) {
            if (!item.contains("/column/")) {
                var table = item.replace("/", "");
                for (var row : execute(SimpleStatement.newInstance("SELECT id, v FROM shop." + table))) {
                    assertThat(row.getString("v")).as(table).isEqualTo("value " + row.getInt("id"));
                    items.add(row(table, row.getInt("id")));
                }
            }
        }
        return items;
    }

    @Override
    public void close() {
        session.close();
    }
}
