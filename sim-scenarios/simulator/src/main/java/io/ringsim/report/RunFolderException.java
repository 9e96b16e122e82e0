package io.ringsim.report;

import io.ringsim.storage.disk.SystemErrors;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * Thrown when a run folder or a report cannot be written or read. The message gives the path, the problem and a remedy.
 */
public final class RunFolderException extends RuntimeException {
    private static final long serialVersionUID = 1;
    private static final int BAD_INPUT = 2;
    private static final int ENVIRONMENT = 5;

    private final int exitCode;

    private RunFolderException(int exitCode, String place, String problem, String remedy, @Nullable Throwable cause) {
        super(
                place + ": " + problem + "; " + remedy,
                cause,
                /* enableSuppression= */ false,
                /* writableStackTrace= */ false);
        this.exitCode = exitCode;
    }

    /** Returns an exception for an I/O error. */
    static RunFolderException of(Path place, IOException cause) {
        if (cause instanceof AccessDeniedException) {
            return environment(place, "permission denied", "make it writable or choose another directory");
        }
        if (cause instanceof NoSuchFileException) {
            return environment(place, "cannot be created", "choose another directory");
        }
        if (cause instanceof NotDirectoryException) {
            return environment(place, "is not a directory", "move the file or choose another directory");
        }
        var remedy = SystemErrors.isDiskFull(cause, place)
                ? "free some space or choose another directory"
                : "check the directory or choose another one";
        return environment(place, reason(cause), remedy);
    }

    private static String reason(IOException cause) {
        String reason = cause instanceof FileSystemException file && file.getReason() != null
                ? file.getReason()
                : cause.getMessage();
        return reason == null || reason.isEmpty() ? "cannot be written" : uncapitalize(reason);
    }

    static RunFolderException environment(Path place, String problem, String remedy) {
        return new RunFolderException(ENVIRONMENT, place.toString(), problem, remedy, null);
    }

    static RunFolderException environment(Path place, String problem, String remedy, Throwable cause) {
        return new RunFolderException(ENVIRONMENT, place.toString(), problem, remedy, cause);
    }

    /** Returns an exception for a path that is not a run folder, or for a corrupt run folder. */
    static RunFolderException badInput(String place, String problem, String remedy) {
        return new RunFolderException(BAD_INPUT, place, problem, remedy, null);
    }

    static RunFolderException badInput(String place, String problem, String remedy, Throwable cause) {
        return new RunFolderException(BAD_INPUT, place, problem, remedy, cause);
    }

    /** Returns the exit code for the command: 5 for an environment error, or 2 for invalid input. */
    public int exitCode() {
        return exitCode;
    }

    private static String uncapitalize(String text) {
        return Character.toLowerCase(text.charAt(0)) + text.substring(1);
    }
}
