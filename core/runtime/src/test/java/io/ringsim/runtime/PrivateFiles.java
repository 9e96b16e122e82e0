package io.ringsim.runtime;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Gives the secret files of tests a mode that RingSim accepts, whatever the umask is. */
public final class PrivateFiles {
    private PrivateFiles() {}

    /** Writes a file that only its owner can read, and returns its path. */
    public static Path write(Path file, String text) throws IOException {
        return restrict(Files.writeString(file, text));
    }

    /** Makes a file readable only by its owner, and returns its path. */
    public static Path restrict(Path file) {
        file.toFile().setReadable(false, /* ownerOnly= */ false);
        file.toFile().setReadable(true, /* ownerOnly= */ true);
        return file;
    }
}
