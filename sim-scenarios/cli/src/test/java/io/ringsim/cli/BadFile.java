package io.ringsim.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;

/** The files that a command must refuse in place of a regular one. Needs a POSIX system. */
public enum BadFile {
    /** A sparse file of 1,000 MiB. */
    OVERSIZED,
    PIPE,
    DEVICE,
    LOOP;

    /** Creates such a file at a path that does not exist. */
    public void create(Path path) throws IOException, InterruptedException {
        switch (this) {
            case OVERSIZED -> {
                try (var file = new RandomAccessFile(path.toFile(), "rw")) {
                    file.setLength(1000 << 20);
                }
            }
            case PIPE ->
                assertThat(new ProcessBuilder("mkfifo", path.toString()).start().waitFor())
                        .isZero();
            case DEVICE -> Files.createSymbolicLink(path, Path.of("/dev/zero"));
            case LOOP -> Files.createSymbolicLink(path, path);
        }
    }
}
