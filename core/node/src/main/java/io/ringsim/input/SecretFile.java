package io.ringsim.input;

import io.ringsim.runtime.commandline.ShellWord;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;

/**
 * The rule for every file with a secret, a token, passwords or a private key: it must not be world-readable. Its group
 * may read it, as in a Kubernetes mount.
 */
public final class SecretFile {
    private SecretFile() {}

    /**
     * Checks the mode of a file.
     *
     * @throws BadInputException if the file is world-readable
     */
    public static void check(Path file) {
        var problems = new Problems();
        check(file, problems);
        problems.throwIfAny();
    }

    /** Adds an error to {@code problems} if a file is world-readable. */
    public static void check(Path file, Problems problems) {
        if (isWorldReadable(file)) {
            problems.add(Problem.error(
                    file.toString(),
                    "holds a secret, but is readable by all users",
                    "run chmod o-rwx " + ShellWord.quote(file.toAbsolutePath().toString())));
        }
    }

    /** Returns whether a regular file, or the target of a link, has the POSIX permission for others to read it. */
    public static boolean isWorldReadable(Path file) {
        try {
            return Files.isRegularFile(file)
                    && Files.getPosixFilePermissions(file).contains(PosixFilePermission.OTHERS_READ);
        } catch (IOException | UnsupportedOperationException unknownMode) {
            return false; // the file system has no modes, or reading the file fails with its own error
        }
    }
}
