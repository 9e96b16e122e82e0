package io.ringsim.host;

/** The failure of a request, an operation or a host. A {@code CompletionException} may wrap it. It has no stack trace. */
public final class RingException extends RuntimeException {
    private static final long serialVersionUID = 1;

    /** The kinds of failure, which tell whether anything may have changed. */
    public enum Kind {
        /** The statement, the table or a value is invalid. Nothing has changed, and a retry fails again. */
        INVALID,
        /** Too few replicas are up, no host is reachable, or too many requests are waiting. Nothing has changed. */
        UNAVAILABLE,
        /** The replicas or the coordinator did not respond in time. A write may still be applied. */
        TIMEOUT,
        /** An operation was rejected before it started. */
        REFUSED,
        /** Replicas, an operation or the host failed, for example on a full disk. The change may be partly applied. */
        FAILED
    }

    /** The kind of failure. */
    private final Kind kind;

    RingException(Kind kind, String message) {
        super(message, null, true, false);
        this.kind = kind;
    }

    /** {@return the kind of failure} */
    public Kind kind() {
        return kind;
    }
}
