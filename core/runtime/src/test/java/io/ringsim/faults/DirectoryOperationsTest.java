package io.ringsim.faults;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;
import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ringsim.runtime.RandomFault;
import io.ringsim.runtime.Randomness;
import io.ringsim.runtime.Simulation;
import io.ringsim.runtime.TestTier;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Compares a simulated directory with a real one. */
class DirectoryOperationsTest {
    private static final List<String> FILES = List.of("a", "b", "sub/a", "sub/../b");

    @Test
    @EnabledOnOs(OS.LINUX)
    void randomOperationsHaveTheResultsAndExceptionsOfARealDirectory(@TempDir Path real) throws IOException {
        try (var simulation = Simulation.seeded(1)) {
            var simulated = simulation.directory("disk");
            for (long step = 0; step < TestTier.choose(1_000, 3_000); step++) {
                assertThat(outcome(simulated, step)).as("step " + step).isEqualTo(outcome(real, step));
                assertThat(tree(simulated)).as("after step " + step).isEqualTo(tree(real));
            }
        }
    }

    private static String outcome(Path directory, long step) {
        try {
            return String.valueOf(operate(directory, Randomness.of(step)));
        } catch (IOException failed) {
            return failed.getClass().getName();
        }
    }

    private static Object operate(Path directory, Randomness random) throws IOException {
        var file = directory.resolve(random.pick(FILES)).normalize();
        var other = directory.resolve(random.pick(FILES)).normalize();
        var text = String.valueOf(random.nextInt(10)).repeat(random.nextInt(5_000));
        return switch (random.nextInt(13)) {
            case 0 -> Files.size(Files.writeString(file, text));
            case 1 -> Files.size(Files.writeString(file, text, APPEND));
            case 2 -> Files.size(Files.createFile(file));
            case 3 -> Files.deleteIfExists(file);
            case 4 -> Files.deleteIfExists(directory.resolve("sub"));
            case 5 -> Files.isDirectory(Files.createDirectory(directory.resolve("sub")));
            case 6 -> Files.size(Files.move(file, other));
            case 7 -> Files.size(Files.move(file, other, ATOMIC_MOVE));
            case 8 -> Files.size(Files.move(file, other, REPLACE_EXISTING));
            case 9 -> Files.size(Files.copy(file, other));
            case 10 -> Files.size(Files.copy(file, other, REPLACE_EXISTING));
            case 11 -> transfer(file, directory.resolve("transferred"), random);
            default -> useChannel(file, text, random);
        };
    }

    private static List<Long> transfer(Path from, Path to, Randomness random) throws IOException {
        try (var source = FileChannel.open(from);
                var target = FileChannel.open(to, CREATE, WRITE)) {
            return List.of(
                    source.transferTo(random.nextInt(5_000), random.nextInt(5_000), target),
                    target.transferFrom(source, 0, random.nextInt(5_000)),
                    source.position(),
                    target.position());
        }
    }

    private static List<Object> useChannel(Path file, String text, Randomness random) throws IOException {
        try (var channel = FileChannel.open(file, READ, WRITE)) {
            var bytes = ByteBuffer.wrap(text.getBytes(ISO_8859_1));
            var first = ByteBuffer.allocate(100);
            var second = ByteBuffer.allocate(100);
            return List.of(
                    channel.position(random.nextInt(9_000)).write(bytes),
                    channel.truncate(random.nextInt(9_000)).position(),
                    channel.write(bytes.rewind(), random.nextInt(9_000)),
                    channel.read(new ByteBuffer[] {first, second}),
                    new String(second.array(), ISO_8859_1),
                    channel.position());
        }
    }

    private static List<String> tree(Path directory) throws IOException {
        var entries = new ArrayList<String>();
        try (var paths = Files.walk(directory)) {
            for (var path : paths.sorted().toList()) {
                entries.add(directory.relativize(path) + " "
                        + (Files.isDirectory(path) ? "" : Files.readString(path).hashCode()));
            }
        }
        return entries;
    }

    @Test
    void aListingAcceptsAGlob() throws IOException {
        try (var simulation = Simulation.seeded(1)) {
            var directory = simulation.directory("disk");
            var log = Files.createFile(directory.resolve("1.log"));
            Files.createFile(Files.createDirectories(directory.resolve("a/b")).resolve("2.log"));

            try (var logs = Files.newDirectoryStream(simulation.directory("disk"), "*.log")) {
                assertThat(logs).containsExactly(log);
            }
        }
    }

    @Test
    void unsupportedUseIsRejectedWithARemedy() {
        try (var simulation = Simulation.seeded(1)) {
            var directory = simulation.directory("disk");
            var second = Duration.ofSeconds(1);

            assertThatThrownBy(directory::toFile).hasMessageContaining("use java.nio.file.Files");
            assertThatThrownBy(() -> Files.getLastModifiedTime(directory)).hasMessageContaining("not support times");
            assertThatThrownBy(() -> simulation.directory("a/b")).hasMessageContaining("Files.createDirectories");
            assertThatThrownBy(() -> simulation.injectDiskFault(directory, RandomFault.CRASH, second))
                    .hasMessageContaining("not a disk fault");
            assertThatThrownBy(() -> simulation.injectDiskFault(Path.of("data"), RandomFault.DISK_FULL, second))
                    .hasMessageContaining("use simulation.directory");
        }
    }
}
