package io.ringsim.cli.terminal;

import io.ringsim.runtime.RealWorld;
import org.jspecify.annotations.Nullable;

/**
 * Ends the process at once, and never with exit code 0, when the JVM can no longer be trusted. The nodes are not
 * drained: they replay their commit logs at the next start.
 */
@RealWorld("ends the process")
public final class FatalErrors {
    /** Released to make room for the message when the heap is exhausted. */
    @SuppressWarnings("UnusedVariable")
    private static volatile byte @Nullable [] reserve;

    private static final int RESERVE_BYTES = 256 << 10;

    private static volatile boolean isInstalled;

    private FatalErrors() {}

    /** Makes an uncaught {@link Error} on any thread fatal. Akka's threads have their own handler; see {@link Interrupt}. */
    public static void install() {
        isInstalled = true;
        reserve = new byte[RESERVE_BYTES];
        Thread.setDefaultUncaughtExceptionHandler(FatalErrors::onUncaught);
    }

    private static void onUncaught(Thread thread, Throwable failure) {
        if (!(failure instanceof Error)) {
            System.err.print("Exception in thread \"" + thread.getName() + "\" ");
            failure.printStackTrace(System.err);
            return;
        }
        reserve = null;
        boolean isMemory = failure instanceof OutOfMemoryError;
        try {
            if (isMemory) {
                System.err.print("ringsim: out of memory (");
                System.err.print(failure);
                System.err.println("); allow a larger heap, for example with RINGSIM_JAVA_OPTS=-Xmx4g");
            } else {
                System.err.println("ringsim: fatal internal error. Please report this bug with the lines below.");
                failure.printStackTrace(System.err);
            }
        } finally {
            Runtime.getRuntime().halt(isMemory ? ExitCode.ENVIRONMENT : ExitCode.BUG);
        }
    }

    /**
     * Ends the process if a thread other than {@code command} is in {@code System.exit}, which Akka calls after it has
     * printed a fatal error. A signal runs the same shutdown hooks, and only the stack of the exiting thread differs.
     */
    static void haltIfExitWasCalled(Thread command) {
        if (!isInstalled) {
            return; // another program runs the command, and may exit for its own reasons
        }
        try {
            for (var thread : Thread.getAllStackTraces().entrySet()) {
                for (var frame : thread.getValue()) {
                    if (thread.getKey() != command
                            && frame.getClassName().equals("java.lang.Runtime")
                            && frame.getMethodName().equals("exit")) {
                        System.err.println("ringsim: exiting after a fatal error of the JVM");
                        Runtime.getRuntime().halt(ExitCode.ENVIRONMENT);
                    }
                }
            }
        } catch (OutOfMemoryError exhausted) {
            Runtime.getRuntime().halt(ExitCode.ENVIRONMENT);
        }
    }
}
