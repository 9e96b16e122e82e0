package io.ringsim.streaming.files;

import org.jspecify.annotations.Nullable;

/** The failure of a {@link FileTransfer}. The message names the set, the member and the cause. */
public final class FileStreamingException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** The kinds of failure. */
    public enum Reason {
        /** The member offers no set of this name. */
        UNKNOWN_SET,
        /** The member's actor system does not answer. */
        UNREACHABLE,
        /** The member's actor system answers, but its file streaming is not started or makes no progress. */
        UNAVAILABLE,
        /** The source could not be listed or read, has invalid names, or changed during the transfer. */
        SOURCE_FAILED,
        /** The target could not be written or committed, for example because its disk is full, or is in use. */
        TARGET_FAILED,
        /** Content arrived corrupt more often than {@code max-retries} allows. */
        CORRUPT,
        /** The transfer was cancelled, or file streaming was stopped on this member. */
        CANCELLED
    }

    /** The kind of failure. */
    private final Reason reason;

    FileStreamingException(Reason reason, String message, @Nullable Throwable cause) {
        super(message, cause);
        this.reason = reason;
    }

    /** {@return the kind of failure} */
    public Reason reason() {
        return reason;
    }
}
