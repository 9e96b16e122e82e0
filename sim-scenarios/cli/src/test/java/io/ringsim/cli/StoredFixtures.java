package io.ringsim.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.ZipInputStream;

/** The archives of files that earlier builds have stored. Never replace one: users have such files. */
public final class StoredFixtures {
    public static final Path DIRECTORY =
            Path.of(System.getProperty("ringsim.root"), "sim-scenarios/cli/src/test/resources/data-formats");

    private StoredFixtures() {}

    /** Extracts the archive with a file name into a directory. */
    public static void unzip(String name, Path directory) throws IOException {
        try (var in = new ZipInputStream(Files.newInputStream(DIRECTORY.resolve(name)))) {
            for (var entry = in.getNextEntry(); entry != null; entry = in.getNextEntry()) {
                var file = directory.resolve(entry.getName());
                if (entry.isDirectory()) {
                    Files.createDirectories(file);
                } else {
                    Files.createDirectories(file.getParent());
                    Files.copy(in, file);
                }
            }
        }
    }
}
