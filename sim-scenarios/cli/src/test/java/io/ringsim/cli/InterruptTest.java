package io.ringsim.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import io.ringsim.history.RunResult;
import io.ringsim.report.RunFolder;
import io.ringsim.server.ChildProcess;
import io.ringsim.server.HostLogs;
import io.ringsim.server.TestHosts;
import io.ringsim.server.TestPorts;
import io.ringsim.server.Wait;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the command in a separate process and stops it with a signal. */
@ExtendWith(HostLogs.class)
@Tag("full")
class InterruptTest {
    private static final String ENDLESS = """
        ringsim: 1
        name: endless
        ring: { datacenters: { dc1: { nodes: 6, num_tokens: 16 } } }
        keyspaces: { k: { replication: { class: SimpleStrategy, replication_factor: 3 },
          tables: { t: { data_per_node: 1500GiB, sstables: 500 } } } }
        model: { shortcuts: { bundle_files: false } }
        timeline: [ { at: 1s, do: bootstrap, node: n7 } ]
        limits: { virtual: 9000h, events: 9000M }
        """;

    @TempDir
    private Path folder = Path.of("");

    @BeforeEach
    void write() throws IOException {
        Files.writeString(folder.resolve("endless.yaml"), ENDLESS);
    }

    @Test
    void ctrlCSavesThePartialRun() throws Exception {
        var process = start("--seed", "7");
        awaitEvents("7");
        assumeThat(ignoresSigint(process))
                .as("who started the tests ignores SIGINT")
                .isFalse();

        process.signal("INT");

        assertInterrupted(process.awaitExit(), "7");
    }

    @Test
    void sigtermSavesThePartialRun() throws Exception {
        var process = start("--seed", "8");
        awaitEvents("8");

        assertInterrupted(process.terminate(), "8");
    }

    @Test
    void aLongPlanShowsProgressAndStopsOnASignal() throws Exception {
        var process = java("plan", "endless.yaml", "--set", "model.shortcuts.large_steps=false");
        awaitText(folder.resolve("stderr.log"), "plan, the change: ");

        assertThat(process.terminate()).isEqualTo(130);

        assertThat(folder.resolve("stdout.log")).isEmptyFile();
        assertThat(folder.resolve("stderr.log"))
                .content()
                .contains("Interrupted")
                .doesNotContain("\tat ");
    }

    @Test
    void anInterruptedSweepStartsNoMoreSeedsAndSavesTheRunningOnes() throws Exception {
        var process = start("--seeds", "1..500", "--jobs", "2");
        awaitEvents("1");
        awaitEvents("2");

        assertThat(process.terminate()).isEqualTo(130);

        assertThat(Files.readString(folder.resolve("stdout.log"))).contains("endless: 500 seeds, 500 not run");
        assertThat(folder.resolve("out/endless/3")).doesNotExist();
        assertThat(folder.resolve("out/endless/.results")).isEmptyDirectory();
        assertThat(RunFolder.read(folder.resolve("out/endless/1")).result().reason())
                .isEqualTo("interrupted");
    }

    @Test
    void anInterruptedSuiteNamesTheScenariosThatDidNotRun() throws Exception {
        var process = start("bootstrap", "--jobs", "1");
        awaitEvents("42");

        assertThat(process.terminate()).isEqualTo(130);
        assertThat(folder.resolve("stdout.log")).content().contains("not finished: endless, bootstrap", "Interrupted.");
        assertThat(folder.resolve("out/junit.xml")).content().contains("errors=\"2\"");
    }

    @ParameterizedTest
    @ValueSource(strings = {"TERM", "INT"})
    void aSignalledHostDrainsAndExitsGracefully(String signal) throws Exception {
        Files.writeString(folder.resolve("host.conf"), """
            ringsim.host {
              name = alone, port = %1$d, seeds = ["127.0.0.1:%1$d"], data-directory = data, admin.port = 0
            }
            """.formatted(TestPorts.reserve()));
        var process = java("node", "--config", "host.conf");
        assumeThat(signal.equals("INT") && ignoresSigint(process))
                .as("who started the tests ignores SIGINT")
                .isFalse();
        awaitText(folder.resolve("stderr.log"), "alone is running");

        process.signal(signal);

        assertThat(process.awaitExit()).isZero();
    }

    @Test
    void aFatalErrorOnAnAkkaThreadDoesNotExitWithZero() throws Exception {
        assertThat(exitCodeAfterErrorOn("stack", "ringsim-akka.actor", "up", "--nodes", "1", "--port", "0"))
                .isEqualTo(5);
    }

    @Test
    void aFatalErrorOnAnyOtherThreadEndsTheProcess() throws Exception {
        assertThat(exitCodeAfterErrorOn("stack", "ringsim-http", "serve")).isEqualTo(70);
    }

    @Test
    void anExhaustedHeapOnAnAkkaThreadIsOneSentence() throws Exception {
        var process = java(FailingCommand.class, "heap", "ringsim-akka.actor", "up", "--nodes", "1", "--port", "0");

        assertThat(process.awaitExit()).isEqualTo(5);
        assertThat(Files.readString(folder.resolve("stderr.log")))
                .contains("RINGSIM_JAVA_OPTS")
                .doesNotContain("Uncaught", "\tat ");
    }

    private int exitCodeAfterErrorOn(String... threadAndCommand) throws Exception {
        int exitCode = java(FailingCommand.class, threadAndCommand).awaitExit();
        assertThat(Files.readString(folder.resolve("stderr.log"))).contains("planted");
        return exitCode;
    }

    /** Runs a command, and reports an uncaught error. The arguments are heap or stack, a thread name prefix, and the command. */
    public static final class FailingCommand {
        private FailingCommand() {}

        public static void main(String[] arguments) {
            new Thread(() -> {
                        while (true) {
                            Thread.getAllStackTraces().keySet().stream()
                                    .filter(thread -> thread.getName().startsWith(arguments[1]))
                                    .forEach(thread -> thread.getUncaughtExceptionHandler()
                                            .uncaughtException(
                                                    thread,
                                                    arguments[0].equals("heap")
                                                            ? new OutOfMemoryError()
                                                            : new StackOverflowError("planted")));
                            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(50));
                        }
                    })
                    .start();
            Main.main(Arrays.copyOfRange(arguments, 2, arguments.length));
        }
    }

    private void assertInterrupted(int exitCode, String seed) throws Exception {
        assertThat(exitCode).isEqualTo(130);
        assertThat(Files.readString(folder.resolve("stdout.log"))).contains("undecided, interrupted");
        var stored = RunFolder.read(folder.resolve("out/endless").resolve(seed));
        assertThat(stored.result().outcome()).isEqualTo(RunResult.Verdict.UNDECIDED);
        assertThat(stored.result().reason()).isEqualTo("interrupted");
        assertThat(stored.result().virtualTime()).isGreaterThan(Duration.ofSeconds(1));
        assertThat(stored.result().traceHash()).isNotEmpty();
        assertThat(stored.events()).isNotEmpty();
        assertThat(folder.resolve("out/latest/report.html")).isNotEmptyFile();
    }

    private ChildProcess start(String... more) throws IOException {
        return java(Stream.concat(Stream.of("run", "endless.yaml", "--out", "out"), Stream.of(more))
                .toArray(String[]::new));
    }

    private ChildProcess java(String... arguments) throws IOException {
        return java(Main.class, arguments);
    }

    private ChildProcess java(Class<?> main, String... arguments) throws IOException {
        var process = new ProcessBuilder(ChildProcess.java(TestHosts.OPTIONS, main, arguments))
                .directory(folder.toFile())
                .redirectOutput(folder.resolve("stdout.log").toFile())
                .redirectError(folder.resolve("stderr.log").toFile());
        return ChildProcess.start("ringsim", process);
    }

    private void awaitEvents(String seed) {
        awaitText(folder.resolve("out/endless").resolve(seed).resolve("log.txt"), "bootstrap");
    }

    private static void awaitText(Path file, String text) {
        Wait.until(
                file + " contains '" + text + "'", () -> Files.readString(file).contains(text));
    }

    /** A process started in the background by a shell without job control. */
    private static boolean ignoresSigint(ChildProcess process) throws IOException {
        var status = Path.of("/proc", Long.toString(process.pid()), "status");
        if (!Files.isReadable(status)) {
            return false;
        }
        try (var lines = Files.lines(status, StandardCharsets.ISO_8859_1)) {
            return lines.filter(line -> line.startsWith("SigIgn:"))
                    .map(line -> line.substring(line.indexOf(':') + 1).strip())
                    .anyMatch(mask -> (Long.parseUnsignedLong(mask, 16) & 2) != 0);
        }
    }
}
