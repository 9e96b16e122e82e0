package io.ringsim.cli.terminal;

import io.ringsim.storage.disk.SystemErrors;
import java.io.UncheckedIOException;
import java.net.BindException;
import java.net.SocketException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.util.Locale;

/** Describes an I/O error in one sentence, with a remedy that fits its cause. */
public final class IoErrors {
    private IoErrors() {}

    /** Returns {@code problem; remedy}. A message that already has this form is returned unchanged. */
    public static String describe(UncheckedIOException failure) {
        Throwable cause = failure;
        while (cause.getCause() != null) {
            cause = cause.getCause();
        }
        var message = String.valueOf(failure.getMessage()).replaceFirst("^java\\.[\\w.]+: ", "");
        if (message.contains("; ")) {
            return message;
        }
        var reason = reason(cause);
        boolean hasReason = message.toLowerCase(Locale.ROOT).contains(reason.toLowerCase(Locale.ROOT));
        return (hasReason ? message : message + ": " + reason) + "; " + remedy(cause);
    }

    private static String reason(Throwable cause) {
        if (cause instanceof AccessDeniedException) {
            return "permission denied";
        }
        if (cause instanceof NoSuchFileException) {
            return "no such file or directory";
        }
        if (cause instanceof FileAlreadyExistsException) {
            return "file already exists";
        }
        var reason = cause instanceof FileSystemException file ? file.getReason() : cause.getMessage();
        return reason == null ? "" : reason;
    }

    private static String remedy(Throwable cause) {
        if (SystemErrors.isDiskFull(cause)) {
            return "free some space, or write to another disk";
        }
        if (cause instanceof BindException) {
            return "choose another port, or stop the process that uses the port";
        }
        if (cause instanceof SocketException) {
            return "check the address and the network";
        }
        if (cause instanceof AccessDeniedException) {
            return "change the permissions, or choose another path";
        }
        if (cause instanceof NoSuchFileException) {
            return "check the path, and that its directory exists";
        }
        return cause instanceof FileSystemException ? "choose another path" : "fix the cause and try again";
    }
}
