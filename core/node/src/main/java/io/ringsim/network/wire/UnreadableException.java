package io.ringsim.network.wire;

import java.io.Serial;

/** Thrown when received bytes cannot be deserialized as the expected type. The message is a single readable line. */
public final class UnreadableException extends Exception {
    @Serial
    private static final long serialVersionUID = 1;

    private static final int LENGTH_MAX = 300;

    public UnreadableException(String message) {
        super(oneLine(message));
    }

    /**
     * Attaches the underlying failure as a suppressed exception. Failures are classified by their root cause, and a parser
     * or constructor that rejects untrusted input must not count as a bug.
     */
    UnreadableException(String message, Throwable underlying) {
        this(message);
        addSuppressed(underlying);
    }

    private static String oneLine(String text) {
        var line = text.replaceAll("\\s+", " ");
        return line.length() <= LENGTH_MAX ? line : line.substring(0, LENGTH_MAX) + "...";
    }
}
