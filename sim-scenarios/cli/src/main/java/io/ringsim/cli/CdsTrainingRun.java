package io.ringsim.cli;

import com.typesafe.config.ConfigUtil;
import io.ringsim.cli.terminal.ExitCode;
import io.ringsim.cli.terminal.Shell;
import io.ringsim.cli.terminal.Terminal;
import io.ringsim.run.RingRunner;
import io.ringsim.runtime.RealWorld;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * A training run for class data sharing (CDS). It runs the common commands once in one process: a host, a development
 * ring, a plan, a scenario and a sweep. The launcher starts it with {@code -XX:DumpLoadedClassList} and archives the listed
 * classes and lambdas, so that later commands start faster.
 */
@RealWorld("starts a real ring")
final class CdsTrainingRun {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final long OUTPUT_POLL_MILLIS = 20;
    private static final long STATUS_POLL_MILLIS = 200;
    private static final String UNREACHABLE_ADDRESS = "127.0.0.1:1";
    private static final Pattern LOOPBACK_ADDRESS = Pattern.compile("127\\.0\\.0\\.1:(\\d+)");

    private static final String HOST_CONFIG = """
        ringsim.host {
          name = host1, port = %1$d, seeds = ["127.0.0.1:%1$d"], nodes = 2, num-tokens = 4, data-directory = %3$s
          keyspaces.shop { replication { class = SimpleStrategy, replication_factor = 1 }, tables = [orders] }
          admin { port = %2$d, token-file = %4$s }
        }
        """;

    private static final String STATEMENTS = """
        CREATE KEYSPACE shop WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 3};
        CREATE TABLE shop.orders (who text, at int, what text, PRIMARY KEY (who, at));
        INSERT INTO shop.orders (who, at, what) VALUES ('alice', 1, 'tea');
        SELECT * FROM shop.orders WHERE who = 'alice'
        """;

    private final Path folder;

    private CdsTrainingRun(Path folder) {
        this.folder = folder;
    }

    /** A command that runs on its own thread, with its captured output. */
    @RealWorld("runs several commands concurrently")
    private static final class RunningCommand {
        private final ByteArrayOutputStream output = new ByteArrayOutputStream();
        private final Thread thread;

        private RunningCommand(String... arguments) {
            var out = new PrintStream(output, true, StandardCharsets.UTF_8);
            var shell = new Shell(out, out, InputStream.nullInputStream(), Terminal.NONE, RingRunner::new);
            thread = new Thread(() -> Commands.execute(shell, arguments), arguments[0]);
            thread.setDaemon(true);
            thread.start();
        }

        private String output() {
            return output.toString(StandardCharsets.UTF_8);
        }

        private String awaitOutput() throws InterruptedException {
            thread.join(TIMEOUT.toMillis());
            return output();
        }
    }

    public static void main(String[] args) throws IOException, InterruptedException {
        Locale.setDefault(Locale.ROOT);
        var folder = Files.createTempDirectory("ringsim-rehearsal");
        try {
            new CdsTrainingRun(folder).runCommands();
        } finally {
            deleteRecursively(folder);
        }
        System.exit(ExitCode.OK); // also stops any command that is still running
    }

    private void runCommands() throws IOException, InterruptedException {
        int adminPort = freePort();
        var adminAddress = "127.0.0.1:" + adminPort;
        var tokenFile = Files.createTempFile(folder, "token", ""); // readable only by its owner
        var config = Files.writeString(
                folder.resolve("host.conf"),
                HOST_CONFIG.formatted(
                        freePort(), adminPort, toConfigString(folder.resolve("data")), toConfigString(tokenFile)));
        Files.writeString(tokenFile, "known to this process only");
        var host = new RunningCommand("node", "--config", config.toString());
        var up = new RunningCommand("up", "--port", "0");

        var out = folder.resolve("out").toString();
        new RunningCommand("run", "bootstrap", "--out", out).awaitOutput();
        // The chaos suite loads the classes for rows, clients and faults. Each seed uses another profile.
        new RunningCommand("run", "chaos", "--seeds", "1..3", "--out", out).awaitOutput();

        new RunningCommand("cql", awaitAddress(up), "-e", STATEMENTS).awaitOutput();
        up.thread.interrupt();

        awaitNodes(adminAddress);
        planDecommission(adminAddress);
        new RunningCommand("admin", "stop", "--live", adminAddress, "--token-file", tokenFile.toString()).awaitOutput();
        up.awaitOutput();
        host.awaitOutput();
    }

    private void planDecommission(String adminAddress) throws IOException, InterruptedException {
        var ring = Files.writeString(
                folder.resolve("ring"), new RunningCommand("ring", "--live", adminAddress).awaitOutput());
        new RunningCommand(
                        "plan",
                        "decommission",
                        "--force",
                        "--no-report",
                        "--ring",
                        ring.toString(),
                        "--replication",
                        "SimpleStrategy:1",
                        "--node",
                        "host1-1")
                .awaitOutput();
    }

    private static String toConfigString(Path path) {
        return ConfigUtil.quoteString(path.toString());
    }

    private static int freePort() throws IOException {
        try (var socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        }
    }

    /**
     * Waits for the command to print a loopback address, and returns it. Returns an unreachable address if the command
     * exits or the wait times out.
     */
    private static String awaitAddress(RunningCommand command) throws InterruptedException {
        long maxPolls = TIMEOUT.toMillis() / OUTPUT_POLL_MILLIS;
        for (int poll = 0; poll < maxPolls && command.thread.isAlive(); poll++) {
            var matcher = LOOPBACK_ADDRESS.matcher(command.output());
            if (matcher.find()) {
                return matcher.group();
            }
            Thread.sleep(OUTPUT_POLL_MILLIS);
        }
        return UNREACHABLE_ADDRESS;
    }

    /** Waits until the last node of the host has joined, or the wait times out. */
    private static void awaitNodes(String adminAddress) throws InterruptedException {
        for (int i = 0; i < TIMEOUT.toMillis() / STATUS_POLL_MILLIS; i++) {
            if (new RunningCommand("status", "--live", adminAddress)
                    .awaitOutput()
                    .contains("UN  host1-2")) {
                return;
            }
            Thread.sleep(STATUS_POLL_MILLIS);
        }
    }

    private static void deleteRecursively(Path folder) throws IOException {
        List<Path> paths;
        try (var walk = Files.walk(folder)) {
            paths = walk.sorted(Comparator.reverseOrder()).toList();
        }
        for (var path : paths) {
            Files.deleteIfExists(path);
        }
    }
}
