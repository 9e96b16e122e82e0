package io.ringsim.cli.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.cli.CommandResult;
import io.ringsim.cli.Commands;
import io.ringsim.cli.terminal.ExitCode;
import io.ringsim.cli.terminal.Shell;
import io.ringsim.cli.terminal.Terminal;
import io.ringsim.host.disk.DataFormat;
import io.ringsim.run.RingRunner;
import io.ringsim.server.HostLogs;
import io.ringsim.storage.disk.NoSpaceLeftException;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.PipedInputStream;
import java.io.PipedOutputStream;
import java.io.PrintStream;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests {@code ringsim up} together with {@code ringsim cql} as its client. */
@ExtendWith(HostLogs.class)
class UpCommandTest {
    private static final Pattern ADDRESS = Pattern.compile("1 node serves CQL at (127\\.0\\.0\\.1:\\d+),.*");

    private static Thread up;
    private static String address;

    @BeforeAll
    static void start() throws IOException {
        var output = new PipedInputStream(10_000);
        var shell = new Shell(
                new PrintStream(new PipedOutputStream(output), true, StandardCharsets.UTF_8),
                System.err,
                InputStream.nullInputStream(),
                Terminal.NONE,
                RingRunner::new);
        up = new Thread(() -> {
            int code = Commands.execute(shell, "up", "--nodes", "1", "--port", "0");
            shell.out().println("ringsim up exited with " + code); // ends the wait below if the ring cannot start
        });
        up.start();
        var line =
                ADDRESS.matcher(new BufferedReader(new InputStreamReader(output, StandardCharsets.UTF_8)).readLine());
        assertThat(line.matches()).isTrue();
        address = line.group(1);
    }

    @AfterAll
    static void stop() throws InterruptedException {
        up.interrupt();
        up.join();
    }

    @Tag("full")
    @Test
    void theShellExecutesPipedStatements() {
        var ran = CommandResult.piped("""
            CREATE KEYSPACE shop WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 1};
            USE shop;
            CREATE TABLE orders (who text, at int, what text, PRIMARY KEY (who, at)); -- one; two
            consistency quorum
            BEGIN BATCH
              INSERT INTO orders (who, at, what) VALUES ('alice', 1, 'tea; hot');
              INSERT INTO orders (who, at, what) VALUES ('alice', 12, 'rice');
            APPLY BATCH;
            SELECT * FROM orders;
            EXPAND ON
            SELECT what FROM orders WHERE who = 'alice' LIMIT 1
            """, "cql", address);

        assertThat(ran.err()).isEmpty();
        assertThat(ran.out()).isEqualTo("""
            Consistency level is QUORUM

             who   | at | what
            -------+----+----------
             alice |  1 | tea; hot
             alice | 12 | rice

            (2 rows)
            Expanded output is on

            @ Row 1
             what | tea; hot

            (1 row)
            """);
        assertThat(ran.exitCode()).isEqualTo(ExitCode.OK);
    }

    @Tag("full")
    @Test
    void aFailedStatementIsReportedAndExecutionContinues() {
        var ran =
                CommandResult.with("cql", address, "-e", "SELEC 1; CONSISTENCY QUORUMM; SELECT key FROM system.local");

        assertThat(ran.err()).startsWith("line 1:0 ").hasLineCount(2);
        assertThat(ran.out()).contains(" local\n");
        assertThat(ran.exitCode()).isEqualTo(ExitCode.FAILED);
    }

    @Tag("full")
    @Test
    void aTracedStatementPrintsItsTrace() {
        var ran = CommandResult.piped("TRACING ON\nSELECT * FROM system.local;\n", "cql", address);

        assertThat(ran.err()).isEmpty();
        assertThat(ran.out())
                .contains(
                        "Tracing session: ",
                        "source_elapsed",
                        "Parsing SELECT * FROM system.local [Native-Transport-Requests-1]")
                .containsPattern("Request complete \\| [-0-9]+ [0-9:]+\\.\\d{6} \\| " + address
                        + " \\| +[1-9]\\d* \\| 127.0.0.1\n\n$");
    }

    @Test
    void aPortInUseIsReported() throws IOException {
        try (var taken = new ServerSocket(0)) {
            var port = String.valueOf(taken.getLocalPort());

            var ran = CommandResult.with("up", "--nodes", "1", "--port", port);

            assertThat(ran.exitCode()).isEqualTo(ExitCode.ENVIRONMENT);
            assertThat(ran.err()).contains(port, "choose another --port");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"added-nodes", "founding", "n2/node-record"})
    void aCorruptFileIsReportedInOneLine(String name, @TempDir Path folder) throws IOException {
        DataFormat.claim(folder);
        Files.writeString(folder.resolve("added-nodes"), "n2\tdatacenter1\track1\t7");
        Files.createDirectory(folder.resolve("n2"));
        var file = Files.writeString(folder.resolve(name), "garbage");

        var ran = CommandResult.with("up", "--nodes", "1", "--port", "0", "--directory", folder.toString());

        assertThat(ran.exitCode()).isEqualTo(ExitCode.ENVIRONMENT);
        assertThat(ran.err()).hasLineCount(1).startsWith("ringsim up: " + file).contains("; restore");
    }

    @ParameterizedTest
    @ValueSource(strings = {"n2 xyz n1", "n2 join n1", "n2 replace"})
    void aCorruptRequestOfAnAddedNodeIsNotExecuted(String request, @TempDir Path folder) throws IOException {
        DataFormat.claim(folder);
        var file = Files.writeString(folder.resolve("added-nodes"), request + "\tdatacenter1\track1\t7");

        var ran = CommandResult.with("up", "--nodes", "1", "--port", "0", "--directory", folder.toString());

        assertThat(ran.exitCode()).isEqualTo(ExitCode.ENVIRONMENT);
        assertThat(ran.err()).startsWith("ringsim up: " + file + " is malformed");
    }

    @ParameterizedTest
    @ValueSource(strings = {"n1", "."})
    void aFileInPlaceOfADirectoryIsNotBlamedOnThePort(String data, @TempDir Path folder) throws IOException {
        DataFormat.claim(folder);
        Files.createFile(folder.resolve("n1"));

        var ran = CommandResult.with(
                "up",
                "--nodes",
                "1",
                "--port",
                "0",
                "--directory",
                folder.resolve(data).toString());

        assertThat(ran.exitCode()).isEqualTo(ExitCode.ENVIRONMENT);
        assertThat(ran.err())
                .containsPattern("n1: file already exists|n1.data: .* is a file instead of a directory")
                .contains("choose another --directory")
                .doesNotContain("--port");
    }

    @Test
    void aDiskErrorNamesTheDirectoryAndOneRemedy() {
        assertThat(UpCommand.describe(new NoSpaceLeftException("format-version.tmp"), Path.of("ring")))
                .isEqualTo("ring: no space left on the disk; free some space, or choose another --directory");
        assertThat(UpCommand.describe(new IOException("lock: read-only; remount it"), Path.of("ring")))
                .isEqualTo("ring: lock: read-only; remount it");
    }
}
