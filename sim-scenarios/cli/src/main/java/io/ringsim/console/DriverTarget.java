package io.ringsim.console;

import com.datastax.oss.driver.api.core.AllNodesFailedException;
import com.datastax.oss.driver.api.core.CqlIdentifier;
import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.DefaultConsistencyLevel;
import com.datastax.oss.driver.api.core.DriverException;
import com.datastax.oss.driver.api.core.auth.AuthenticationException;
import com.datastax.oss.driver.api.core.config.DefaultDriverOption;
import com.datastax.oss.driver.api.core.config.DriverConfigLoader;
import com.datastax.oss.driver.api.core.cql.Row;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import com.datastax.oss.driver.internal.core.loadbalancing.DcInferringLoadBalancingPolicy;
import java.net.Inet6Address;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.StreamSupport;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/** A {@link Target} that connects to a running ring with the Cassandra Java driver. */
public final class DriverTarget implements Target {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final CqlSession session;
    private final String banner;

    private DriverTarget(CqlSession session, String banner) {
        this.session = session;
        this.banner = banner;
    }

    /**
     * Connects to the ring, using the given address as the contact point.
     *
     * @param tls the TLS context, or empty for unencrypted connections
     * @throws CommandException if no node is reachable, or if authentication or the TLS handshake fails
     */
    public static DriverTarget connect(InetSocketAddress address, Optional<Login> login, Optional<SSLContext> tls)
            throws CommandException {
        var config = DriverConfigLoader.programmaticBuilder()
                .withDuration(DefaultDriverOption.METADATA_SCHEMA_WINDOW, Duration.ofMillis(1))
                .withDuration(DefaultDriverOption.REQUEST_TIMEOUT, TIMEOUT)
                .withDuration(DefaultDriverOption.CONNECTION_INIT_QUERY_TIMEOUT, TIMEOUT)
                .withDuration(DefaultDriverOption.CONTROL_CONNECTION_TIMEOUT, TIMEOUT)
                .withBoolean(DefaultDriverOption.REQUEST_WARN_IF_SET_KEYSPACE, false)
                .withClass(DefaultDriverOption.LOAD_BALANCING_POLICY_CLASS, DcInferringLoadBalancingPolicy.class)
                .build();
        var builder = CqlSession.builder().addContactPoint(address).withConfigLoader(config);
        login.ifPresent(credentials -> builder.withAuthCredentials(credentials.user(), credentials.password()));
        tls.ifPresent(builder::withSslContext);
        try {
            var session = builder.build();
            return new DriverTarget(session, queryBanner(session));
        } catch (DriverException failure) {
            throw new CommandException(connectFailureReason(failure, address));
        }
    }

    private static String connectFailureReason(DriverException failure, InetSocketAddress address) {
        if (!(failure instanceof AllNodesFailedException allFailed)) {
            return String.valueOf(failure.getMessage());
        }
        // The driver wraps a rejected login or TLS handshake in a generic connection error.
        for (var error : nodeErrors(allFailed)) {
            for (Throwable cause = error; cause != null; cause = cause.getCause()) {
                if (cause instanceof AuthenticationException) {
                    return cause.getMessage() + "; pass --user, and set RINGSIM_PASSWORD";
                }
                if (cause instanceof SSLException) {
                    return String.valueOf(cause.getMessage());
                }
            }
        }
        var note = address.getAddress() instanceof Inet6Address ? " (only IPv4 is supported)" : "";
        return "cannot connect to " + address.getHostString() + ":" + address.getPort() + note
                + "; ringsim up starts a ring at 127.0.0.1:9042";
    }

    private static List<Throwable> nodeErrors(AllNodesFailedException failure) {
        return failure.getAllErrors().values().stream().flatMap(List::stream).toList();
    }

    /** The credentials for password authentication. */
    public record Login(String user, String password) {
        /** Returns only the user name, to keep the password out of logs. */
        @Override
        public String toString() {
            return "login of " + user;
        }
    }

    private static String queryBanner(CqlSession session) {
        var local = session.execute("SELECT cluster_name, release_version FROM system.local")
                .one();
        int nodeCount = session.getMetadata().getNodes().size();
        String cluster = local == null
                ? ""
                : " to " + local.getString("cluster_name") + ", Cassandra " + local.getString("release_version");
        return "Connected" + cluster + ", " + nodeCount + (nodeCount == 1 ? " node" : " nodes");
    }

    private static String requestFailureReason(DriverException failure) {
        List<Throwable> errors =
                failure instanceof AllNodesFailedException allFailed ? nodeErrors(allFailed) : List.of();
        Throwable reason = errors.isEmpty() ? failure : errors.get(0);
        return String.valueOf(reason.getMessage());
    }

    @Override
    public String banner() {
        return banner;
    }

    @Override
    public Reply execute(String text, Settings settings) throws CommandException {
        try {
            var statement = SimpleStatement.newInstance(text)
                    .setConsistencyLevel(DefaultConsistencyLevel.valueOf(settings.level()))
                    .setSerialConsistencyLevel(DefaultConsistencyLevel.valueOf(settings.serial()))
                    .setTracing(settings.isTraced());
            var result = session.execute(statement);
            var columns = StreamSupport.stream(result.getColumnDefinitions().spliterator(), false)
                    .map(column -> new Column(column.getName().asInternal(), column.getType()))
                    .toList();
            var info = result.getExecutionInfo();
            return new Reply(columns, rawRows(result.iterator()), info.getWarnings(), StoredTraces.read(session, info));
        } catch (DriverException failure) {
            throw new CommandException(requestFailureReason(failure));
        }
    }

    /** Returns the serialized cells of each row. The iterator is lazy, so that the driver fetches pages on demand. */
    private static Iterator<List<@Nullable ByteBuffer>> rawRows(Iterator<Row> rows) {
        return new Iterator<>() {
            @Override
            public boolean hasNext() {
                return rows.hasNext();
            }

            @Override
            public List<@Nullable ByteBuffer> next() {
                var row = rows.next();
                var cells = new ArrayList<@Nullable ByteBuffer>();
                for (int i = 0; i < row.size(); i++) {
                    cells.add(row.getBytesUnsafe(i));
                }
                return cells;
            }
        };
    }

    @Override
    public Optional<String> runCommand(String line) {
        return Optional.empty();
    }

    @Override
    public List<String> commandHelp() {
        return List.of();
    }

    @Override
    public String promptContext() {
        return session.getKeyspace().map(CqlIdentifier::asInternal).orElse("");
    }

    @Override
    public NavigableSet<String> completionNames() {
        var names = new TreeSet<String>();
        for (var keyspace : session.getMetadata().getKeyspaces().values()) {
            names.add(keyspace.getName().asCql(/* pretty= */ true));
            if (keyspace.getName().asInternal().startsWith("system")) {
                continue;
            }
            for (var table : keyspace.getTables().values()) {
                names.add(table.getName().asCql(/* pretty= */ true));
                table.getColumns().keySet().forEach(column -> names.add(column.asCql(/* pretty= */ true)));
            }
        }
        return names;
    }

    @Override
    public void close() {
        session.close();
    }
}
