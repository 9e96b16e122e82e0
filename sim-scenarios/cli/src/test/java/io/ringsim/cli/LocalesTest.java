package io.ringsim.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.ringsim.cli.terminal.IoErrors;
import io.ringsim.cli.terminal.Ports;
import io.ringsim.server.ChildProcess;
import io.ringsim.server.HostLogs;
import io.ringsim.storage.disk.NoSpaceLeftException;
import io.ringsim.storage.disk.RealDisk;
import io.ringsim.storage.disk.Reserve;
import io.ringsim.storage.disk.SystemErrors;
import io.ringsim.storage.disk.WholeFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Starts JVMs without a locale, and with one in which the C library translates its messages. */
@Tag("full")
@ExtendWith(HostLogs.class)
@EnabledOnOs(OS.LINUX)
class LocalesTest {
    private static final String UTF_8_TEA = "$(printf 'th\\303\\251')";
    private static final String REMEDY = "set a UTF-8 locale";

    @TempDir
    private Path folder;

    private record Result(int exitCode, String output) {}

    /** Runs a script without the locale of the test. In the script, {@code "$@"} starts the main class. */
    private Result run(Class<?> main, String script) throws IOException {
        var command = new ArrayList<>(List.of("sh", "-c", script, "sh"));
        command.addAll(ChildProcess.java(List.of(), main));
        var log = folder.resolve("output.log");
        var shell = new ProcessBuilder(command)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        shell.environment().keySet().removeIf(name -> name.startsWith("LC_") || name.startsWith("LANG"));
        int exitCode = ChildProcess.start("the script", shell).awaitExit();
        return new Result(exitCode, new String(Files.readAllBytes(log), StandardCharsets.UTF_8));
    }

    private void assertRejected(String script, String place) throws IOException {
        var result = run(Main.class, script);

        assertThat(result.output()).contains(place + ": has bytes that are not valid in", REMEDY);
        assertThat(result.exitCode()).isEqualTo(2);
    }

    @Test
    void anArgumentThatTheJvmCouldNotDecodeIsRejected() throws IOException {
        assertRejected("\"$@\" cql 127.0.0.1:1 -e \"INSERT INTO k.t (v) VALUES ('" + UTF_8_TEA + "')\"", "argument 4");
        assertRejected("LC_ALL=C.UTF-8 \"$@\" token \"$(printf 'th\\351')\"", "argument 2");
    }

    @Test
    void aFileOfArgumentsThatIsNotUtf8IsRejected() throws IOException {
        Files.writeString(folder.resolve("arguments"), "th\u00E9", StandardCharsets.ISO_8859_1);

        assertThat(CommandResult.with("token", "@" + folder.resolve("arguments")))
                .satisfies(result -> assertThat(result.err()).contains("argument 2", REMEDY))
                .returns(2, CommandResult::exitCode);
    }

    @Test
    void aUtf8LocaleAcceptsEveryCharacter() throws IOException {
        var result = run(Main.class, "LC_ALL=C.UTF-8 \"$@\" token " + UTF_8_TEA + "$(printf '\\357\\277\\275')");

        assertThat(result.exitCode()).as(result.output()).isZero();
    }

    @Test
    void aPasswordThatTheJvmCouldNotDecodeIsNotHashed() throws IOException {
        assertRejected("RINGSIM_PASSWORD=" + UTF_8_TEA + " \"$@\" hash-password", "RINGSIM_PASSWORD");
    }

    @Test
    void aHostRejectsASubstitutionThatTheJvmCouldNotDecode() throws IOException {
        Files.writeString(folder.resolve("host.conf"), """
            ringsim.host { name = a, seeds = ["127.0.0.1:25520"], rack = "r-"${RACK} }
            """);

        var result = run(Main.class, "RACK=" + UTF_8_TEA + " \"$@\" node --check --config host.conf");

        assertThat(result.output()).contains("ringsim.host.rack", REMEDY);
        assertThat(result.exitCode()).isEqualTo(2);
    }

    @Test
    void errorsOfTheSystemAreRecognizedInGerman() throws IOException {
        var mount = "unshare --map-root-user --mount sh -c 'mount -t tmpfs -o size=8m tmpfs volume && exec \"$@\"' sh ";
        assumeTrue(Files.exists(Path.of("/usr/share/locale/de/LC_MESSAGES/libc.mo")), "needs libc-l10n");
        var preparation = "mkdir volume && localedef -i de_DE -f ISO-8859-1 ./de_DE && " + mount + "true";
        assumeTrue(run(InGerman.class, preparation).exitCode() == 0, "needs locales, and a mount namespace");

        var result = run(InGerman.class, mount + "env LOCPATH=\"$PWD\" LANG=de_DE \"$@\"");

        assertThat(result.exitCode()).as(result.output()).isZero();
    }

    /** The assertions of the German JVM, whose directory {@code volume} is a small file system. */
    public static final class InGerman {
        private InGerman() {}

        public static void main(String[] arguments) throws IOException {
            var disk = RealDisk.at(Path.of("volume"));
            Reserve.fill(disk, 1 << 20);
            assertThatThrownBy(() -> WholeFiles.write(disk, "filler", new byte[8 << 20]))
                    .isInstanceOfSatisfying(
                            NoSpaceLeftException.class,
                            full -> assertThat(IoErrors.describe(new UncheckedIOException(full)))
                                    .contains("no space left"))
                    .cause()
                    .hasMessageContaining("kein Speicherplatz")
                    .matches(SystemErrors::isDiskFull);
            disk.lock().close();
            Reserve.use(disk, () -> WholeFiles.write(disk, "record", new byte[100]));

            var quota = new IOException("Der zugewiesene Plattenplatz (Quota) ist \u00FCberschritten");
            assertThat(SystemErrors.isDiskFull(quota, Path.of("."))).isTrue();
            assertThat(SystemErrors.isDiskFull(new IOException("Eingabe-/Ausgabefehler"), Path.of("volume")))
                    .isFalse();
            assertThat(SystemErrors.inEnglish("failed: Verbindungsaufbau abgelehnt"))
                    .isEqualTo("failed: Connection refused");

            try (var taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
                assertThatThrownBy(() -> Ports.requireFree("--port", "127.0.0.1", taken.getLocalPort()))
                        .hasMessageContaining("choose another --port");
            }
        }
    }
}
