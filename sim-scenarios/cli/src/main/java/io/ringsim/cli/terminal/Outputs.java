package io.ringsim.cli.terminal;

import io.ringsim.input.BadInputException;
import io.ringsim.report.FolderFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;

/** Writes the output files of commands. */
public final class Outputs {
    private Outputs() {}

    /** Checks the name of a scenario file that is to be written. The name must have a YAML extension, or none. */
    public static void requireYaml(String option, String file) {
        if (file.matches("(?i).*\\.(?!ya?ml$)[a-z][a-z0-9]*")) {
            throw BadInputException.in(
                    option,
                    "unsupported file extension in " + file + ", which would be a scenario in YAML",
                    "use .yaml; for an HTML report, pass that file to ringsim run");
        }
    }

    /** Writes text to a new file, and throws {@link BadInputException} if the file exists. */
    public static void create(Path path, String text) {
        write(path, text, /* force= */ false);
    }

    /** Writes text to a file. An existing file is overwritten only if {@code force} is true. */
    public static void write(Path path, String text, boolean force) {
        Path file = FolderFiles.followLatest(path);
        if (Files.exists(file) && !force) {
            throw BadInputException.in(
                    file.toString(), "the file already exists", "choose another file, or add --force");
        }
        boolean isNew = Files.notExists(file, LinkOption.NOFOLLOW_LINKS);
        try (var writer = Files.newBufferedWriter(file)) {
            writer.write(text);
        } catch (IOException e) {
            if (isNew) {
                discard(file, e);
            }
            throw new UncheckedIOException("cannot write " + file, e);
        }
    }

    /** Deletes a file that a failed command has created, so that a retry does not refuse to overwrite it. */
    public static void discard(Path file, Exception failure) {
        try {
            Files.deleteIfExists(FolderFiles.followLatest(file));
        } catch (IOException e) {
            failure.addSuppressed(e);
        }
    }
}
