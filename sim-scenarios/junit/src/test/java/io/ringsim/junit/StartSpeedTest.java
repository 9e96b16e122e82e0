package io.ringsim.junit;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.cql.door.Passwords;
import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/**
 * Prints how soon a ring of three answers in a new JVM with default options, and how much memory that JVM has taken.
 * {@code -Dringsim.starts=5} says how many JVMs to try.
 */
@EnabledOnOs(OS.LINUX)
@EnabledIfSystemProperty(named = "ringsim.starts", matches = "\\d+")
class StartSpeedTest {
    /** What only the other tests of this module need. */
    private static final Pattern OF_OTHER_TESTS = Pattern.compile("spring|logback|persistence|alpakka|sharding");

    @Test
    void aRingAnswersInANewJvm() throws IOException, InterruptedException {
        for (int i = 0; i < Integer.getInteger("ringsim.starts"); i++) {
            printFigures(start(Start.class, String.valueOf(System.currentTimeMillis())));
        }
    }

    /** By default a JVM sizes its heap by the machine, whatever it needs. Gradle gives tests this limit. */
    @Test
    void aRingAnswersInAHeapOf512Megabytes() throws IOException, InterruptedException {
        for (int i = 0; i < Integer.getInteger("ringsim.starts"); i++) {
            System.out.print("with -Xmx512m: ");
            printFigures(start(Start.class, String.valueOf(System.currentTimeMillis()), "-Xmx512m"));
        }
    }

    /** As a server is measured: its clients are in another process. */
    @Test
    void aRingServesADriverInAnotherJvm() throws IOException, InterruptedException {
        for (int i = 0; i < Integer.getInteger("ringsim.starts"); i++) {
            var ring = start(Serve.class, "");
            try {
                printFigures(start(
                        Ask.class, ring.inputReader(StandardCharsets.UTF_8).readLine()));
            } finally {
                ring.getOutputStream().close();
            }
            printFigures(ring);
        }
    }

    private static Process start(Class<?> main, String argument, String... options) throws IOException {
        var classpath = Arrays.stream(System.getProperty("java.class.path").split(File.pathSeparator, -1))
                .filter(entry ->
                        !OF_OTHER_TESTS.matcher(new File(entry).getName()).find())
                .collect(Collectors.joining(File.pathSeparator));
        var java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        var command = new ArrayList<>(List.of(java, "-cp", classpath));
        command.addAll(List.of(options));
        command.addAll(List.of(main.getName(), argument));
        return new ProcessBuilder(command).start();
    }

    private static void printFigures(Process process) throws IOException, InterruptedException {
        process.inputReader(StandardCharsets.UTF_8).lines().forEach(System.out::println);
        var errors = new String(process.getErrorStream().readAllBytes(), StandardCharsets.UTF_8);

        assertThat(process.waitFor()).as(errors).isZero();
    }

    /** The most that the process has had. */
    private static long residentMegabytes() throws IOException {
        for (var line : Files.readAllLines(Path.of("/proc/self/status"))) {
            if (line.startsWith("VmHWM")) {
                return Long.parseLong(line.replaceAll("\\D", "")) * 1024 / 1_000_000;
            }
        }
        throw new IllegalStateException("Linux does not tell VmHWM");
    }

    /** A JVM with a ring and no driver. It prints a node's port, and serves until its input ends. */
    static final class Serve {
        private Serve() {}

        @SuppressWarnings("NullAway") // the ring does not look at JUnit's context
        public static void main(String[] arguments) throws Exception {
            var ring = TestRing.ofNodes(3);
            ring.beforeAll(null);
            System.out.println(ring.contactPoints().get(0).getPort());
            System.in.transferTo(OutputStream.nullOutputStream());
            System.out.printf("the ring that answered it in %d MB%n", residentMegabytes());
            ring.afterAll(null);
        }
    }

    /** A JVM with a driver and no ring. Its argument is a node's port. */
    static final class Ask {
        private Ask() {}

        public static void main(String[] arguments) throws IOException {
            var node = new InetSocketAddress(InetAddress.getLoopbackAddress(), Integer.parseInt(arguments[0]));
            try (var session = TestSessions.open(List.of(node), "test", Passwords.NONE)) {
                session.execute("SELECT key FROM system.local");
                System.out.printf("a driver alone in %d MB%n", residentMegabytes());
            }
        }
    }

    /** A JVM with a ring and a driver. Its argument is the moment at which it was started, in milliseconds. */
    static final class Start {
        private Start() {}

        @SuppressWarnings("NullAway") // the ring does not look at JUnit's context
        public static void main(String[] arguments) throws Exception {
            long began = Long.parseLong(arguments[0]);
            var ring = TestRing.ofNodes(3);
            ring.beforeAll(null);
            long ringMillis = System.currentTimeMillis() - began;
            long ringMemory = residentMegabytes();
            ring.session().execute("SELECT key FROM system.local");
            long queryMillis = System.currentTimeMillis() - began;
            long queryMemory = residentMegabytes();
            ring.afterAll(null);

            long again = System.currentTimeMillis();
            var second = TestRing.ofNodes(3);
            second.beforeAll(null);
            second.session().execute("SELECT key FROM system.local");
            System.out.printf(
                    "ring after %d ms in %d MB; first query after %d ms in %d MB; of a second ring after %d ms%n",
                    ringMillis, ringMemory, queryMillis, queryMemory, System.currentTimeMillis() - again);
            second.afterAll(null);
        }
    }
}
