package io.ringsim.runtime.junit;

import io.ringsim.runtime.TestIdentity;

/**
 * Carries the command that reruns a failed test with the same seed. It is attached as a suppressed exception and never
 * thrown.
 */
final class ReplayException extends Exception {
    private static final long serialVersionUID = 1;

    private ReplayException(String command) {
        super(command, /* cause= */ null, /* enableSuppression= */ false, /* writableStackTrace= */ false);
    }

    /** Attaches the command to the failure's root cause, so that it is printed at the end of the stack trace. */
    static void attach(String command, Throwable thrown) {
        TestIdentity.rootCause(thrown).addSuppressed(new ReplayException(command));
    }
}
