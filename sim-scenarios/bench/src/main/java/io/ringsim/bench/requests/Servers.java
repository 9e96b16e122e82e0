package io.ringsim.bench.requests;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.ringsim.bench.harness.BenchFolder;
import io.ringsim.bench.requests.RequestLoad.Measurement;
import io.ringsim.cli.BenchCommand;
import io.ringsim.cli.terminal.Ports;
import io.ringsim.runtime.RealWorld;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/** The processes of one ring and of its client, each in its own scratch directory. Closing kills them. */
@RealWorld("runs separate processes")
final class Servers implements AutoCloseable {
    static final List<String> ADDRESSES = List.of("127.0.15.1", "127.0.15.2", "127.0.15.3");
    static final int CQL_PORT = 9042;

    private static final List<String> HEAP = List.of("-Xms1g", "-Xmx1g");
    private static final Duration TIMEOUT = Duration.ofMinutes(5);
    private static final int LOG_LINES = 10;
    private static final String CLIENT = "client";

    private static final String HOST = """
        ringsim.host {
          name = host%2$d, listen-address = "%1$s", admin.address = "%1$s", cql-port = %3$d
          seeds = ["%4$s:25520"], datacenter = datacenter1
        }
        """;

    private static final String CASSANDRA = """
        listen_address: %1$s
        rpc_address: %1$s
        native_transport_port: %2$d
        seed_provider: [{class_name: org.apache.cassandra.locator.SimpleSeedProvider, parameters: [{seeds: "%3$s"}]}]
        partitioner: Murmur3Partitioner
        endpoint_snitch: SimpleSnitch
        num_tokens: 16
        commitlog_sync: periodic
        commitlog_sync_period: 10s
        write_request_timeout: 15s
        read_request_timeout: 15s
        native_transport_timeout: 15s
        """;

    private final BenchFolder folder = BenchFolder.create("requests");
    private final Map<String, Process> processes = new LinkedHashMap<>();

    /**
     * Starts three hosts, and returns the JVM option of their collector. A copy of the launcher chooses their options. It
     * runs the jar on this class path, which may be that of another build, and never rebuilds it.
     */
    String startHosts() throws IOException, InterruptedException {
        var checkoutLauncher = jarOf(Servers.class).resolveSibling("../../ringsim");
        var original = Path.of(System.getProperty("ringsim.bench.launcher", checkoutLauncher.toString()));
        var launcher = Files.copy(original, folder.path().resolve("ringsim")).toAbsolutePath();
        Files.copy(jarOf(BenchCommand.class), folder.createDirectory("lib").resolve("ringsim.jar"));
        var seeds = String.join(":25520\", \"", ADDRESSES);
        for (var address : ADDRESSES) {
            var config = HOST.formatted(address, ADDRESSES.indexOf(address), CQL_PORT, seeds);
            startServer(
                    address,
                    RequestClient.SETTINGS + config,
                    List.of("sh", launcher.toString(), "node", "--config", "server.conf"));
        }
        awaitCqlPorts();
        var flags = Files.readString(logOf(ADDRESSES.getFirst()));
        return Pattern.compile("-XX:\\+Use\\w+GC\\b")
                .matcher(flags)
                .results()
                .findFirst()
                .orElseThrow()
                .group();
    }

    /** Starts three nodes of the recorder's server. Of the recorder's options, it omits those that slow a JVM down. */
    void startCassandra(Path javaHome, Path server, String collector) throws IOException, InterruptedException {
        var command = new ArrayList<>(List.of(javaHome.resolve("bin/java").toString(), collector));
        command.addAll(HEAP);
        Files.readAllLines(server.resolve("jvm.options")).stream()
                .filter(option -> option.startsWith("-D") || option.startsWith("--add-"))
                .forEach(command::add);
        command.addAll(List.of(
                "-Dcassandra.config=file:server.conf",
                "-Dcassandra.storagedir=.",
                "-Dcassandra-foreground=yes",
                "-Dcassandra.skip_wait_for_gossip_to_settle=0",
                "-Dlogback.configurationFile=" + server.resolve("logback.xml"),
                "-cp",
                server + "/target/lib/*",
                "org.apache.cassandra.service.CassandraDaemon"));
        for (var address : ADDRESSES) {
            startServer(address, CASSANDRA.formatted(address, CQL_PORT, String.join(",", ADDRESSES)), command);
        }
        awaitCqlPorts();
    }

    /** Runs the client against the servers, or with an embedded ring if none was started. Blocks until it ends. */
    List<Measurement> measure(int callers, String collector) throws IOException, InterruptedException {
        var command = new ArrayList<>(List.of(System.getProperty("java.home") + "/bin/java", collector));
        command.addAll(HEAP);
        command.addAll(List.of("--sun-misc-unsafe-memory-access=allow", "--enable-native-access=ALL-UNNAMED"));
        command.add("-Dringsim.bench.quick=" + Boolean.getBoolean("ringsim.bench.quick"));
        var classPath = jarOf(BenchCommand.class) + ":" + jarOf(Servers.class);
        command.addAll(List.of("-cp", classPath, RequestClient.class.getName(), String.valueOf(callers)));
        processes.values().forEach(server -> command.add(String.valueOf(server.pid())));
        var results = folder.createDirectory(CLIENT).resolve(RequestClient.RESULTS);
        var client = start(CLIENT, command);
        if (!client.waitFor(TIMEOUT.toSeconds(), TimeUnit.SECONDS)) {
            throw failure(CLIENT, "the client did not end within " + TIMEOUT.toMinutes() + " minutes");
        }
        if (client.exitValue() != 0) {
            throw failure(CLIENT, "the client failed");
        }
        return List.of(new ObjectMapper().readValue(results.toFile(), Measurement[].class));
    }

    private void startServer(String address, String config, List<String> command) throws IOException {
        Ports.requireFree("time for the benchmark", address, CQL_PORT);
        Files.writeString(folder.createDirectory(address).resolve("server.conf"), config);
        start(address, command);
    }

    private Process start(String name, List<String> command) throws IOException {
        // The kernel then kills the process even if this JVM gets SIGKILL.
        var builder = new ProcessBuilder("setpriv", "--pdeathsig", "KILL");
        builder.command().addAll(command);
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        builder.environment().put("RINGSIM_CDS", "off");
        builder.environment().put("RINGSIM_JAVA_OPTS", String.join(" ", HEAP) + " -XX:+PrintCommandLineFlags");
        var process = builder.directory(folder.path().resolve(name).toFile())
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(logOf(name).toFile()))
                .start();
        processes.put(name, process);
        return process;
    }

    private void awaitCqlPorts() throws IOException, InterruptedException {
        long start = System.nanoTime();
        while (!ADDRESSES.stream().allMatch(Servers::isListening)) {
            for (var server : processes.entrySet()) {
                if (server.getValue().waitFor(100, TimeUnit.MILLISECONDS)) {
                    throw failure(server.getKey(), "the server at " + server.getKey() + " exited");
                }
            }
            if (System.nanoTime() - start > TIMEOUT.toNanos()) {
                throw failure(ADDRESSES.getFirst(), "the servers did not open their CQL ports");
            }
        }
    }

    private static boolean isListening(String address) {
        try (var _ = new Socket(InetAddress.ofLiteral(address), CQL_PORT)) {
            return true;
        } catch (IOException _) {
            return false;
        }
    }

    /** Quotes the log, because the scratch directory is deleted at the exit. */
    private IOException failure(String name, String description) throws IOException {
        var log = Files.readAllLines(logOf(name));
        var end = log.subList(Math.max(0, log.size() - LOG_LINES), log.size());
        return new IOException(description + "; the log ends with:\n" + String.join("\n", end));
    }

    /** Returns the file with the output of a process, to which Cassandra also appends its log. */
    private Path logOf(String name) {
        return folder.path().resolve(name).resolve("system.log");
    }

    private static Path jarOf(Class<?> type) {
        return Path.of(URI.create(
                type.getProtectionDomain().getCodeSource().getLocation().toString()));
    }

    @Override
    public void close() {
        processes.values().forEach(process -> process.destroyForcibly().onExit().join());
        folder.close();
    }
}
