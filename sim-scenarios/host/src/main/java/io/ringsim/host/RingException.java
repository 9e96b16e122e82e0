package io.ringsim.host;

import io.ringsim.operation.Operation;
import java.util.List;
import java.util.concurrent.CompletionException;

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

    /** Whether the request has the same effect if it is applied twice. */
    private final boolean isIdempotent;

    RingException(Kind kind, String message) {
        this(kind, message, false);
    }

    RingException(Kind kind, String message, boolean isIdempotent) {
        super(message, /* cause= */ null, /* enableSuppression= */ true, /* writableStackTrace= */ false);
        this.kind = kind;
        this.isIdempotent = isIdempotent;
    }

    /** Returns the exception for an operation that was refused or has failed. */
    static RingException of(Operation.Outcome outcome) {
        return new RingException(outcome instanceof Operation.Refused ? Kind.REFUSED : Kind.FAILED, outcome.reason());
    }

    /** Returns the outcome of an operation that a failure has ended or prevented. */
    static Operation.Outcome outcomeOf(Throwable failure) {
        var cause = unwrap(failure);
        var reason = String.valueOf(cause.getMessage());
        return cause instanceof RingException exception && exception.kind == Kind.REFUSED
                ? new Operation.Refused(reason)
                : new Operation.Failed(reason, List.of());
    }

    /** Returns the cause of a {@link CompletionException}, or else the failure itself. */
    static Throwable unwrap(Throwable failure) {
        return failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
    }

    /** {@return the kind of failure} */
    public Kind kind() {
        return kind;
    }

    /**
     * {@return whether the same call can be repeated safely, and may then succeed} It is true if nothing has changed, unless
     * the call is {@code INVALID}. After a {@code TIMEOUT} or {@code FAILED}, it is true only for the reads and the
     * unconditional writes of a {@link Table}. After any other call, read to find out whether it was applied.
     */
    public boolean isRetryable() {
        return switch (kind) {
            case INVALID -> false;
            case UNAVAILABLE, REFUSED -> true;
            case TIMEOUT, FAILED -> isIdempotent;
        };
    }
}
