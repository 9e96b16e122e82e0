package io.ringsim.runtime;

/** A failed operation of the simulated journal or snapshot store. */
final class JournalException extends RuntimeException {
    private final boolean isInjected;

    JournalException(String message, boolean isInjected) {
        super(message);
        this.isInjected = isInjected;
    }

    /** Returns whether the test or the seed caused the failure, rather than the application. */
    boolean isInjected() {
        return isInjected;
    }
}
