package io.ringsim.runtime.junit;

import java.util.Collections;
import java.util.IdentityHashMap;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.opentest4j.IncompleteExecutionException;

/**
 * Carries the command that reruns a failed test with the same seed. It is attached as a suppressed exception and never
 * thrown.
 */
final class Replay extends Exception {
    private static final long serialVersionUID = 1;

    private Replay(String command) {
        super(command, null, false, false);
    }

    /** Attaches the command to the failure's root cause, so that it is printed at the end of the stack trace. */
    static void attach(long seed, ExtensionContext context, Throwable thrown) {
        if (!(thrown instanceof IncompleteExecutionException)) {
            last(thrown).addSuppressed(new Replay(command(seed, context)));
        }
    }

    private static Throwable last(Throwable thrown) {
        var seen = Collections.<Throwable>newSetFromMap(new IdentityHashMap<>());
        var last = thrown;
        for (var cause = thrown; cause != null && seen.add(cause); cause = cause.getCause()) {
            last = cause;
        }
        return last;
    }

    private static String command(long seed, ExtensionContext context) {
        return SeededTests.command(
                context.getRequiredTestClass(), context.getRequiredTestMethod().getName(), seed);
    }
}
