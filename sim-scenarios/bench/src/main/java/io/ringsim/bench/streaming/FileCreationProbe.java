package io.ringsim.bench.streaming;

import io.ringsim.bench.harness.BenchFolder;
import io.ringsim.data.Amounts;
import io.ringsim.runtime.RealWorld;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.Consumer;

/**
 * Detects slow file creation. Without a journal, ext4 scans all recently deleted inodes when it creates a file.
 * After a build or an earlier benchmark, that scan dominates the cost of a file, and an SSTable has eight files where
 * the baseline has one.
 */
@RealWorld("measures real time")
final class FileCreationProbe {
    /**
     * The number of files that a benchmark round creates. A smaller sample could miss the slowdown, because the first
     * few files may find free inodes without scanning the recently deleted ones.
     */
    private static final int FILES = 512;

    private static final Duration SLOW = Duration.ofNanos(60_000);

    private FileCreationProbe() {}

    /** Reports slow file creation. Does not wait for it to speed up, because on some machines it never does. */
    static void warnIfSlow(Consumer<String> progress) {
        try {
            var perFile = measureTimePerFile();
            if (perFile.compareTo(SLOW) > 0) {
                progress.accept("creating a file takes " + Amounts.duration(perFile) + ", which lowers the ratios for"
                        + " small SSTables; ext4 is slow for six minutes after many deletions, as in a build");
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Duration measureTimePerFile() throws IOException {
        Path folder = BenchFolder.create("files").path();
        long before = System.nanoTime();
        for (int i = 0; i < FILES; i++) {
            Files.createFile(folder.resolve(String.valueOf(i)));
        }
        return Duration.ofNanos((System.nanoTime() - before) / FILES);
    }
}
