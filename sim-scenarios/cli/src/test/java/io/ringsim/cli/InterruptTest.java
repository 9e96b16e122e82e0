package io.ringsim.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import io.ringsim.report.RunFolder;
import io.ringsim.runtime.OtherJvm;
import io.ringsim.scenario.log.RunResult;
import java.io.IOException;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the command in a separate process and stops it with a signal. */
@Timeout(120)
class InterruptTest {
    private static final String ENDLESS = """
        ringsim: 1
        name: endless
        ring: { datacenters: { dc1: { nodes: 6, num_tokens: 16 } } }
        keyspaces: { k: { replication: { class: SimpleStrategy, replication_factor: 3 },
          tables: { t: { data_per_node: 1500GiB, sstables: 500 } } } }
        timeline: [ { at: 1s, do: bootstrap, node: n7 } ]
        limits: { virtual: 9000h, events: 9000M }
        """;

    @TempDir
    private Path folder = Path.of("");

    private final List<Process> processes = new ArrayList<>();

    /** A test that is skipped or fails leaves its process running, which would slow down all later tests. */
    @AfterEach
    void killProcesses() throws InterruptedException {
        for (var process : processes) {
            process.destroyForcibly().waitFor();
        }
    }

    @BeforeEach
    void write() throws IOException {
        Files.writeString(folder.resolve("endless.yaml"), ENDLESS);
    }

    @Test
    void ctrlCSavesThePartialRun() throws Exception {
        var process = start("--seed", "7");
        awaitEvents(process, "7");
        assumeThat(ignoresSigint(process))
                .as("who started the tests ignores SIGINT")
                .isFalse();

        new ProcessBuilder("kill", "-INT", Long.toString(process.pid())).start().waitFor();

        assertInterrupted(process, "7");
    }

    @Test
    void sigtermSavesThePartialRun() throws Exception {
        var process = start("--seed", "8");
        awaitEvents(process, "8");

        process.destroy();

        assertInterrupted(process, "8");
    }

    @Test
    void anInterruptedSweepStartsNoMoreSeedsAndSavesTheRunningOnes() throws Exception {
        var process = start("--seeds", "1..500", "--jobs", "2");
        var started = folder.resolve("err");
        awaitEvents(process, "1");
        awaitEvents(process, "2");

        process.destroy();

        assertThat(process.waitFor(60, TimeUnit.SECONDS)).isTrue();
        assertThat(process.exitValue()).as(Files.readString(started)).isEqualTo(130);
        assertThat(Files.readString(folder.resolve("stdout"))).contains("endless: 2 seeds, 2 undecided");
        assertThat(folder.resolve("out/endless/.results")).isEmptyDirectory();
        assertThat(RunFolder.read(folder.resolve("out/endless/1")).result().reason())
                .isEqualTo("interrupted");
    }

    @ParameterizedTest
    @ValueSource(strings = {"TERM", "INT"})
    void aSignalledHostDrainsAndExitsGracefully(String signal) throws Exception {
        Files.writeString(folder.resolve("host.conf"), """
            akka.cluster.seed-node-timeout = 200ms
            ringsim.host {
              name = alone, port = %1$d, seeds = ["127.0.0.1:%1$d"], data-directory = data, admin.port = 0
            }
            """.formatted(freePort()));
        var process = java("node", "--config", "host.conf");
        assumeThat(signal.equals("INT") && ignoresSigint(process))
                .as("who started the tests ignores SIGINT")
                .isFalse();
        awaitText(process, folder.resolve("err"), "alone is running");

        new ProcessBuilder("kill", "-" + signal, Long.toString(process.pid()))
                .start()
                .waitFor();

        assertThat(process.waitFor(100, TimeUnit.SECONDS)).isTrue();
        assertThat(process.exitValue())
                .as(Files.readString(folder.resolve("err")))
                .isZero();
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

        assertThat(process.waitFor()).isEqualTo(5);
        assertThat(Files.readString(folder.resolve("err")))
                .contains("RINGSIM_JAVA_OPTS")
                .doesNotContain("Uncaught", "\tat ");
    }

    private int exitCodeAfterErrorOn(String... threadAndCommand) throws Exception {
        var process = java(FailingCommand.class, threadAndCommand);
        assertThat(process.waitFor(100, TimeUnit.SECONDS)).isTrue();
        assertThat(Files.readString(folder.resolve("err"))).contains("planted");
        return process.exitValue();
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

    private static int freePort() throws IOException {
        try (var socket = new ServerSocket(0)) {
            return socket.getLocalPort();
        }
    }

    private void assertInterrupted(Process process, String seed) throws Exception {
        assertThat(process.waitFor(60, TimeUnit.SECONDS)).isTrue();
        assertThat(process.exitValue())
                .as(Files.readString(folder.resolve("err")))
                .isEqualTo(130);
        assertThat(Files.readString(folder.resolve("stdout"))).contains("undecided, interrupted");
        var stored = RunFolder.read(folder.resolve("out/endless").resolve(seed));
        assertThat(stored.result().outcome()).isEqualTo(RunResult.Verdict.UNDECIDED);
        assertThat(stored.result().reason()).isEqualTo("interrupted");
        assertThat(stored.result().virtualTime()).isGreaterThan(Duration.ofSeconds(1));
        assertThat(stored.result().traceHash()).isNotEmpty();
        assertThat(stored.events()).isNotEmpty();
        assertThat(folder.resolve("out/latest/report.html")).isNotEmptyFile();
    }

    private Process start(String... more) throws IOException {
        return java(Stream.concat(Stream.of("run", "endless.yaml", "--out", "out"), Stream.of(more))
                .toArray(String[]::new));
    }

    private Process java(String... arguments) throws IOException {
        return java(Main.class, arguments);
    }

    private Process java(Class<?> main, String... arguments) throws IOException {
        var command = new ArrayList<String>();
        command.add(OtherJvm.thisJavaHome().resolve("bin").resolve("java").toString());
        command.addAll(OtherJvm.QUICK);
        command.addAll(List.of("-cp", OtherJvm.classPath(), main.getName()));
        command.addAll(List.of(arguments));
        var process = new ProcessBuilder(command)
                .directory(folder.toFile())
                .redirectOutput(folder.resolve("stdout").toFile())
                .redirectError(folder.resolve("err").toFile())
                .start();
        processes.add(process);
        return process;
    }

    private void awaitEvents(Process process, String seed) throws Exception {
        awaitText(process, folder.resolve("out/endless").resolve(seed).resolve("log.txt"), "bootstrap");
    }

    private void awaitText(Process process, Path file, String text) throws Exception {
        while (!Files.exists(file) || !Files.readString(file).contains(text)) {
            assertThat(process.isAlive())
                    .as("the process exited before it wrote '%s': %s", text, Files.readString(folder.resolve("err")))
                    .isTrue();
            TimeUnit.MILLISECONDS.sleep(50);
        }
    }

    /** A process started in the background by a shell without job control. */
    private static boolean ignoresSigint(Process process) throws IOException {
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
