package io.ringsim.bench.requests;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Behaviors;
import com.datastax.oss.driver.api.core.ConsistencyLevel;
import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.DriverException;
import com.datastax.oss.driver.api.core.config.DriverConfigLoader;
import com.datastax.oss.driver.api.core.cql.PreparedStatement;
import com.datastax.oss.driver.api.core.cql.ResultSet;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import com.datastax.oss.driver.api.core.data.ByteUtils;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.tools.attach.VirtualMachine;
import com.typesafe.config.ConfigFactory;
import io.ringsim.bench.requests.RequestLoad.Rows;
import io.ringsim.host.Codec;
import io.ringsim.host.Ring;
import io.ringsim.host.Table;
import io.ringsim.runtime.RealWorld;
import java.lang.management.ManagementFactory;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javax.management.MBeanServerConnection;
import javax.management.remote.JMXConnectorFactory;
import javax.management.remote.JMXServiceURL;

/** The process that runs a {@link RequestLoad}. Each ring gets a new one, so that no ring profits from a warm client. */
@RealWorld("runs as a separate process")
final class RequestClient {
    static final String RESULTS = "results.json";

    /** The settings of deployed and embedded hosts. With long timeouts, a stall of a cold JVM counts as latency. */
    static final String SETTINGS = """
        ringsim.host {
          commitlog-sync = periodic
          write-request-timeout = 15s, read-request-timeout = 15s
          keyspaces.shop { replication { class = SimpleStrategy, replication_factor = 3 }, tables = [orders] }
        }
        """;

    private static final int CONNECT_ATTEMPTS = 60;
    private static final String DRIVER = """
        datastax-java-driver {
          basic.request { consistency = QUORUM, timeout = 30s }
          basic.load-balancing-policy.local-datacenter = datacenter1
          advanced.protocol.version = V4
          advanced.connection.init-query-timeout = 30s
          advanced.control-connection.timeout = 30s
        }
        """;

    private RequestClient() {}

    /** Takes the number of callers and the servers' process IDs. Without any ID, it embeds a ring. */
    static void main(String[] args) {
        try {
            run(Integer.parseInt(args[0]), List.of(args).subList(1, args.length));
            System.exit(0);
        } catch (Exception failure) {
            for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
                System.err.println(cause);
            }
            System.exit(1);
        }
    }

    @SuppressWarnings("BanJNDI") // JMX connects only to the servers that the benchmark has started
    private static void run(int callers, List<String> pids) throws Exception {
        var servers = new ArrayList<MBeanServerConnection>();
        for (var pid : pids) {
            var url = new JMXServiceURL(VirtualMachine.attach(pid).startLocalManagementAgent());
            servers.add(JMXConnectorFactory.connect(url).getMBeanServerConnection());
        }
        var load = pids.isEmpty()
                ? new RequestLoad(embed(), List.of(ManagementFactory.getPlatformMBeanServer()))
                : new RequestLoad(connect(), servers);
        var results = new ArrayList<>(load.measureCold(callers));
        if (callers > 1) { // one caller alone would take much longer to warm up the JVMs
            results.addAll(load.measureWarm(callers));
        }
        new ObjectMapper().writeValue(Path.of(RESULTS).toFile(), results);
    }

    private static Rows embed() {
        var config = ConfigFactory.parseString(SETTINGS + "ringsim.host { name = shop, nodes = 3 }");
        var ring = Ring.get(ActorSystem.create(Behaviors.empty(), "shop", ConfigFactory.load(config)));
        ring.init();
        ring.ready().toCompletableFuture().join();
        return new TableRows(ring.table("shop.orders", Codec.longs(), Codec.bytes()));
    }

    /** Creates the table, and returns when every node can coordinate a read from all replicas. */
    private static Rows connect() throws InterruptedException {
        var builder = CqlSession.builder().withConfigLoader(DriverConfigLoader.fromString(DRIVER));
        Servers.ADDRESSES.forEach(address -> builder.addContactPoint(new InetSocketAddress(address, Servers.CQL_PORT)));
        var session = builder.build();
        for (int attempt = 1; ; attempt++) {
            try {
                return prepare(session);
            } catch (DriverException notReady) {
                if (attempt == CONNECT_ATTEMPTS) {
                    throw notReady;
                }
                Thread.sleep(Duration.ofSeconds(1));
            }
        }
    }

    private static Rows prepare(CqlSession session) {
        session.execute("CREATE KEYSPACE IF NOT EXISTS shop"
                + " WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 3}");
        session.execute("CREATE TABLE IF NOT EXISTS shop.items (k bigint PRIMARY KEY, v blob)");
        var readAll = SimpleStatement.newInstance("SELECT v FROM shop.items WHERE k = 0")
                .setConsistencyLevel(ConsistencyLevel.ALL);
        session.getMetadata().getNodes().values().forEach(node -> session.execute(readAll.setNode(node)));
        return new CqlRows(
                session,
                session.prepare("INSERT INTO shop.items (k, v) VALUES (?, ?)"),
                session.prepare("SELECT v FROM shop.items WHERE k = ?"));
    }

    private record TableRows(Table<Long, byte[]> table) implements Rows {
        @Override
        public void write(long key, byte[] value) {
            table.put(key, value).toCompletableFuture().join();
        }

        @Override
        public Optional<byte[]> read(long key) {
            return table.get(key).toCompletableFuture().join();
        }
    }

    private record CqlRows(CqlSession session, PreparedStatement insert, PreparedStatement select) implements Rows {
        @Override
        public void write(long key, byte[] value) {
            execute(insert, key, ByteBuffer.wrap(value));
        }

        @Override
        public Optional<byte[]> read(long key) {
            return Optional.ofNullable(execute(select, key).one())
                    .map(row -> row.getByteBuffer(0))
                    .map(ByteUtils::getArray);
        }

        private ResultSet execute(PreparedStatement statement, Object... values) {
            var result = session.execute(statement.bind(values));
            var errors = result.getExecutionInfo().getErrors();
            if (!errors.isEmpty()) {
                throw new IllegalStateException("the driver had to retry a request: " + errors);
            }
            return result;
        }
    }
}
