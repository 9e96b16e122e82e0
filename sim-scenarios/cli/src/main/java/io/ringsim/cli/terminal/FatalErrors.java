package io.ringsim.cli.terminal;

import io.ringsim.plugin.PluginException;
import io.ringsim.runtime.RealWorld;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * Ends the process at once, and never with exit code 0, when the JVM can no longer be trusted. The nodes are not
 * drained: they replay their commit logs at the next start.
 */
@RealWorld("ends the process")
public final class FatalErrors {
    /** Released to make room for the message when the heap is exhausted. */
    @SuppressWarnings("UnusedVariable")
    private static volatile byte @Nullable [] memoryReserve;

    private static final int RESERVE_BYTES = 256 << 10;

    private static volatile boolean isInstalled;

    /**
     * The message for an exhausted heap. It is built in advance, while memory is still available, and suggests at least
     * twice the current heap limit, in GiB.
     */
    private static final String HEAP_EXHAUSTED =
            "ringsim: out of memory; allow a larger heap, for example with RINGSIM_JAVA_OPTS=-Xmx"
                    + 2 * ((Runtime.getRuntime().maxMemory() >> 30) + 1) + "g";

    private FatalErrors() {}

    /**
     * Makes an uncaught {@link Error} on any thread fatal. Also replaces {@code System.err} with an
     * {@link AkkaErrorFilter}, because Akka's threads do not use the default exception handler.
     */
    public static void install() {
        isInstalled = true;
        memoryReserve = new byte[RESERVE_BYTES];
        var err = System.err;
        Thread.setDefaultUncaughtExceptionHandler((thread, failure) -> onUncaught(thread, failure, err));
        System.setErr(new AkkaErrorFilter(err));
    }

    /** Prints one sentence and returns true if the failure or one of its causes is an {@link OutOfMemoryError}. */
    public static boolean reportIfOutOfMemory(Throwable failure, PrintStream err) {
        for (var cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof OutOfMemoryError) {
                memoryReserve = null;
                var reason = cause.getMessage();
                boolean isNative = reason != null && (reason.contains("native") || reason.contains("Metaspace"));
                err.println(
                        isNative
                                ? "ringsim: out of memory outside the heap (" + reason
                                        + "); raise the process's limits on memory and threads"
                                : HEAP_EXHAUSTED);
                return true;
            }
        }
        return false;
    }

    /**
     * Prints a message and ends the process if the failure was caused by a lack of memory. The method is synchronized so
     * that the message appears only once, because several threads usually run out of memory together.
     */
    private static synchronized void haltIfOutOfMemory(Throwable failure, PrintStream err) {
        boolean halts = true; // stays true if printing the message throws
        try {
            halts = reportIfOutOfMemory(failure, err);
        } finally {
            if (halts) {
                Runtime.getRuntime().halt(ExitCode.ENVIRONMENT);
            }
        }
    }

    /** Reports a plug-in that keeps the command from ending, and ends the process unless another program embeds the command. */
    public static void haltAfter(PluginException hang, Shell shell) {
        shell.out().flush();
        shell.printErr("ringsim: a plug-in did not return: " + hang.getMessage());
        if (isInstalled) {
            Runtime.getRuntime().halt(ExitCode.FAILED);
        }
    }

    private static void onUncaught(Thread thread, Throwable failure, PrintStream err) {
        haltIfOutOfMemory(failure, err);
        if (!(failure instanceof Error)) {
            err.print("Exception in thread \"" + thread.getName() + "\" ");
            failure.printStackTrace(err);
            return;
        }
        try {
            err.println("ringsim: fatal internal error. Please report this bug with the lines below.");
            failure.printStackTrace(err);
        } finally {
            Runtime.getRuntime().halt(ExitCode.BUG);
        }
    }

    /**
     * Replaces Akka's report of an {@link OutOfMemoryError}. Akka's threads have a handler that cannot be configured
     * ({@code ActorSystemImpl#uncaughtExceptionHandler}). It prints a headline, which is dropped here, and then the error.
     */
    private static final class AkkaErrorFilter extends PrintStream {
        private final PrintStream err;
        private volatile boolean isInHeadline;

        AkkaErrorFilter(PrintStream err) {
            super(err, true, StandardCharsets.UTF_8);
            this.err = err;
        }

        @Override
        public void print(@Nullable String text) {
            if ("Uncaught error from thread [".equals(text)) {
                memoryReserve = null;
                isInHeadline = true;
            } else if (!isInHeadline) {
                err.print(text);
            }
        }

        @Override
        public void println(@Nullable String text) {
            if (!isInHeadline) {
                err.println(text);
            }
        }

        @Override
        public void println(@Nullable Object line) {
            if (isInHeadline && line instanceof Throwable failure) {
                haltIfOutOfMemory(failure, err);
                isInHeadline = false;
            }
            err.println(line);
        }
    }

    /**
     * Ends the process if a thread other than {@code commandThread} is in {@code System.exit}, which Akka calls after it has
     * printed a fatal error. A shutdown hook calls this method to distinguish such an exit from a signal. Both run the
     * same hooks, so the stack traces of the threads are the only evidence.
     */
    static void haltIfExitWasCalled(Thread commandThread) {
        if (!isInstalled) {
            return; // the command is embedded in another program, which may call System.exit for its own reasons
        }
        try {
            for (var thread : Thread.getAllStackTraces().entrySet()) {
                if (thread.getKey() != commandThread && isExiting(thread.getValue())) {
                    System.err.println("ringsim: exiting after a fatal error of the JVM");
                    Runtime.getRuntime().halt(ExitCode.ENVIRONMENT);
                }
            }
        } catch (OutOfMemoryError exhausted) {
            Runtime.getRuntime().halt(ExitCode.ENVIRONMENT);
        }
    }

    private static boolean isExiting(StackTraceElement[] stack) {
        for (var frame : stack) {
            if (frame.getClassName().equals("java.lang.Runtime")
                    && frame.getMethodName().equals("exit")) {
                return true;
            }
        }
        return false;
    }
}
