package io.ringsim.verification;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.ringsim.cli.Commands;
import io.ringsim.cli.terminal.ExitCode;
import io.ringsim.cli.terminal.Shell;
import io.ringsim.cli.terminal.Terminal;
import io.ringsim.run.RingRunner;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;

/**
 * One JVM with the packaged jar, which executes the {@code ringsim} commands of shell scripts, one at a time. A command
 * thus pays neither for class loading nor for compilation. The arguments and the exit code pass through named pipes.
 *
 * <p>A JVM cannot change its working directory, so all scripts run in the same one. Not thread-safe.
 */
final class WarmJvm {
    /**
     * The first lines of a launcher, which pass its command to the JVM.
     * Hosts, their clients, and a command that reads standard input or runs elsewhere continue to the real launcher.
     */
    static final String CLIENT = """
        case "$* " in
          node\\ * | up\\ * | serve\\ * | cql\\ * | *' --live '* | *' - '*) ;;
          *)
            if [ -p ../arguments ]; then
              printf '%s\\n' "$@" > ../arguments
              read -r code < ../exit-code
              cat ../out
              cat ../err >&2
              exit "$code"
            fi
        esac
        """;

    private final Path directory;
    private final Process process;

    /** Starts the JVM, whose files are in an existing, empty directory. */
    WarmJvm(Path root, Path home) throws IOException, InterruptedException {
        directory = Files.createDirectory(home.resolve("page"));
        if (new ProcessBuilder("mkfifo", "arguments", "exit-code")
                        .directory(home.toFile())
                        .start()
                        .waitFor()
                != 0) {
            throw new IOException("cannot create named pipes in " + home);
        }
        var jar = root.resolve("sim-scenarios/target/ringsim.jar");
        var tests = root.resolve("sim-scenarios/verification/target/test-classes");
        var command = new ArrayList<String>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(List.of(System.getProperty("ringsim.jit.options").split(" ", -1)));
        command.addAll(List.of(
                "-XX:+UseSerialGC",
                "-XX:ReservedCodeCacheSize=256m",
                "-javaagent:" + System.getProperty("ringsim.agent.jar"),
                "-Dringsim.log=OFF",
                "-Dringsim.checkout=true",
                "-cp",
                jar + File.pathSeparator + tests,
                WarmJvm.class.getName()));
        process = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(home.resolve("jvm.log").toFile())
                .start();
    }

    /** Deletes the files of earlier scripts from the working directory, and returns it. */
    Path emptyDirectory() throws IOException {
        try (var files = Files.walk(directory)) {
            for (var file : files.skip(1).sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
        return directory;
    }

    void stop() {
        process.destroyForcibly().onExit().join();
    }

    public static void main(String[] unused) throws IOException {
        Locale.setDefault(Locale.ROOT);
        while (true) {
            var arguments = Files.readAllLines(Path.of("../arguments")).toArray(String[]::new);
            Files.writeString(Path.of("../exit-code"), execute(arguments) + "\n");
        }
    }

    private static int execute(String[] arguments) throws IOException {
        try (var out = new PrintStream("../out", UTF_8);
                var err = new PrintStream("../err", UTF_8)) {
            System.setOut(out);
            System.setErr(err);
            try {
                return Commands.execute(
                        new Shell(out, err, InputStream.nullInputStream(), Terminal.NONE, RingRunner::new), arguments);
            } catch (RuntimeException | Error bug) {
                bug.printStackTrace(err); // the script must not wait for ever
                return ExitCode.BUG;
            }
        }
    }
}
