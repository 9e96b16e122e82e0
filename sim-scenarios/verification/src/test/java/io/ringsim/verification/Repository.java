package io.ringsim.verification;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.stream.Stream;

/** The source files of the repository, by their paths from its root. */
final class Repository {
    static final Path ROOT = Path.of(System.getProperty("ringsim.root"));

    private Repository() {}

    /** Returns all files in sorted order, except the output of builds and runs, and hidden files other than .github. */
    static Stream<String> files() {
        return below(ROOT.toFile())
                .map(file -> ROOT.relativize(file.toPath()).toString().replace(File.separatorChar, '/'))
                .sorted();
    }

    private static Stream<File> below(File directory) {
        return Stream.of(Objects.requireNonNull(directory.listFiles()))
                .filter(file -> !file.getName().matches("\\.(?!github).*|target|out"))
                .flatMap(file -> file.isDirectory() ? below(file) : Stream.of(file));
    }

    static String read(String file) {
        try {
            return Files.readString(ROOT.resolve(file));
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    /** Asserts that a generated file is up to date. With {@code -Dringsim.golden=write}, writes it first. */
    static void assertGenerated(String file, CharSequence content) throws IOException {
        if (System.getProperty("ringsim.golden", "").equals("write")) {
            Files.writeString(ROOT.resolve(file), content);
        }
        assertThat(ROOT.resolve(file))
                .as("%s is generated; if the change is intended, update it with -Dringsim.golden=write", file)
                .hasContent(content.toString());
    }
}
