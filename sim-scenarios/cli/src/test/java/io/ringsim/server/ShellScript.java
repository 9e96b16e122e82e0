package io.ringsim.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;

/** Runs the shell commands of a page, with {@code ringsim} bound to this build. */
public final class ShellScript {
    /**
     * Shell code that makes a polling loop poll more often, and fail as soon as a background process has failed. A
     * process that was killed has not failed.
     */
    public static final String FAIL_FAST = """
        sleep() {
          jobs > jobs.txt
          if grep -Ev 'Running|Killed|Terminated|Done( |$)' jobs.txt >&2; then
            echo 'a background process has failed' >&2
            exit 1
          fi
          command sleep 0.2
        }
        """;

    static final Duration LIMIT = Wait.LIMIT.multipliedBy(3);

    /** The lock on the addresses and ports of the pages, if a script cannot have its own loopback interface. */
    private static final Path LOCK = Path.of(System.getProperty("java.io.tmpdir"), "ringsim-guide.lock");

    /** Whether a script runs in its own network namespace. */
    static final boolean HAS_OWN_LOOPBACK = hasOwnLoopback();

    /** The standard output and the standard error of a script. */
    public record Output(String out, String err) {}

    private ShellScript() {}

    /**
     * Runs a script in a directory, and asserts that it succeeds.
     *
     * @param options the JVM options of each command. Those of {@link TestHosts} are added for {@code ringsim node}.
     */
    public static Output run(Path folder, String options, String script) throws IOException {
        return run(folder, options, "", script);
    }

    /** Runs a script whose {@code ringsim} begins with the given shell code, which may execute the command and exit. */
    public static Output run(Path folder, String options, String interceptor, String script) throws IOException {
        PackagedJar.createArchive();
        writeLauncher(folder.resolve("ringsim"), interceptor);
        Files.writeString(folder.resolve("script"), "set -eu\n" + FAIL_FAST + script);
        var out = folder.resolve("stdout.log");
        var err = folder.resolve("stderr.log");
        var shell = new ProcessBuilder(
                        HAS_OWN_LOOPBACK
                                ? List.of("unshare", "--net", "sh", "-c", "ip link set lo up && exec sh script")
                                : List.of("sh", "script"))
                .directory(folder.toFile())
                .redirectInput(new File("/dev/null")) // commands that read standard input would otherwise block
                .redirectOutput(out.toFile())
                .redirectError(err.toFile());
        shell.environment().merge("PATH", folder + ":", (path, first) -> first + path);
        shell.environment().put("RINGSIM_JAVA_OPTS", options);
        shell.environment().put("RINGSIM_CDS", "on"); // no background job may outlive the test
        int exitCode = !HAS_OWN_LOOPBACK && script.contains("ringsim node") ? runLocked(shell) : run(shell);
        assertThat(exitCode).as("the exit code of %s", folder.resolve("script")).isZero();
        return new Output(Files.readString(out), Files.readString(err));
    }

    private static int run(ProcessBuilder shell) throws IOException {
        return ChildProcess.start("the script", shell).awaitExit(LIMIT);
    }

    /** Synchronized, because a file lock only excludes other processes. */
    private static synchronized int runLocked(ProcessBuilder shell) throws IOException {
        try (var channel = FileChannel.open(LOCK, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            channel.lock(); // the lock is held until the channel is closed
            return run(shell);
        }
    }

    private static void writeLauncher(Path file, String interceptor) throws IOException {
        var command = PackagedJar.launcher()
                .map(launcher -> "'" + launcher + "'")
                .orElse("'%s/bin/java' -XX:+UseSerialGC $RINGSIM_JAVA_OPTS -cp '%s' io.ringsim.cli.Main"
                        .formatted(System.getProperty("java.home"), System.getProperty("java.class.path")));
        Files.writeString(file, """
            #!/bin/sh
            %s
            [ "${1:-}" != node ] || RINGSIM_JAVA_OPTS="%s $RINGSIM_JAVA_OPTS"
            exec %s "$@"
            """.formatted(interceptor, String.join(" ", TestHosts.OPTIONS), command));
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    private static boolean hasOwnLoopback() {
        try {
            var probe = new ProcessBuilder("unshare", "--net", "ip", "link", "set", "lo", "up").start();
            return probe.onExit().join().exitValue() == 0;
        } catch (IOException noUnshare) {
            return false;
        }
    }
}
