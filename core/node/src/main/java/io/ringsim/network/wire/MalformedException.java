package io.ringsim.network.wire;

/** Thrown when bytes cannot be decoded. The caller is expected to add the file name and offset to the error. */
public final class MalformedException extends Exception {
    private static final long serialVersionUID = 1L;

    public MalformedException(String message) {
        super(message);
    }

    public MalformedException(String message, Throwable cause) {
        super(message, cause);
    }
}
