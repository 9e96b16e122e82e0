package io.ringsim.cli.terminal;

import io.ringsim.input.BadInput;
import io.ringsim.report.FolderFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Writes the output files of commands. */
public final class Outputs {
    private Outputs() {}

    /** Writes text to a file. An existing file is overwritten only if {@code force} is true. */
    public static void write(Path path, String text, boolean force) {
        Path file = FolderFiles.followLatest(path);
        if (Files.exists(file) && !force) {
            throw BadInput.in(file.toString(), "the file already exists", "choose another file, or add --force");
        }
        try {
            Files.writeString(file, text);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write " + file, e);
        }
    }
}
