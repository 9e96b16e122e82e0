package io.ringsim.bench.harness;

import io.ringsim.runtime.RealWorld;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Comparator;

/**
 * A scratch directory for a benchmark. It is below the working directory, unless the system property
 * {@code ringsim.bench.folder} specifies another location.
 *
 * <p>Closing it truncates its files; they are deleted only when the JVM exits. Some file systems, such as ext4, scan
 * recently deleted inodes when they create a file, so deleting earlier would penalize the contender that creates more
 * files.
 */
public record BenchFolder(Path path) implements AutoCloseable {
    /** The parent directory of all scratch directories of this process. */
    @RealWorld("deletes the scratch files in a shutdown hook")
    private static final class ProcessRoot {
        private static final Path PATH = create();

        private static Path create() {
            try {
                var parent = Path.of(System.getProperty("ringsim.bench.folder", "out/bench"));
                var created = Files.createTempDirectory(Files.createDirectories(parent), "run-");
                Runtime.getRuntime().addShutdownHook(new Thread(() -> delete(created)));
                return created;
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        private static void delete(Path folder) {
            // After Ctrl-C or SIGTERM, child processes may still write there.
            ProcessHandle.current()
                    .children()
                    .filter(ProcessHandle::destroyForcibly)
                    .forEach(child -> child.onExit().join());
            try (var paths = Files.walk(folder)) {
                for (var path : paths.sorted(Comparator.reverseOrder()).toList()) {
                    Files.deleteIfExists(path);
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    public static BenchFolder create(String name) {
        try {
            return new BenchFolder(Files.createTempDirectory(ProcessRoot.PATH, name + "-"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Creates a subdirectory. */
    public Path createDirectory(String name) {
        try {
            return Files.createDirectory(path.resolve(name));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Truncates all files to free their disk space. */
    @Override
    public void close() {
        try (var paths = Files.walk(path)) {
            for (var file : paths.filter(Files::isRegularFile).toList()) {
                FileChannel.open(file, StandardOpenOption.WRITE, StandardOpenOption.TRUNCATE_EXISTING)
                        .close();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
