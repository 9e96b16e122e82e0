package io.ringsim.cli.terminal;

import io.ringsim.runtime.RealWorld;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * A shutdown hook that handles Ctrl-C and SIGTERM while a command runs. It asks the command to stop and gives it time
 * to save and print its results. The process then exits with the command's exit code, regardless of the signal.
 *
 * <p>The hook also runs when Akka exits after a fatal error. The process then ends at once; see {@link FatalErrors}.
 */
@RealWorld("signals come from the operating system")
public final class Interrupt implements AutoCloseable {
    private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(20);
    private static final CountDownLatch FINISHED = new CountDownLatch(1);
    private static volatile int exitCode = ExitCode.INTERRUPTED;

    private final CompletableFuture<Boolean> stopRequest = new CompletableFuture<>();
    private final Duration timeout;
    private final Thread hook;
    private final Thread commandThread = Thread.currentThread();

    private Interrupt(Duration timeout) {
        this.timeout = timeout;
        this.hook = new Thread(this::onShutdown, "ringsim-interrupt");
    }

    /** Installs the hook, until {@link #close}. */
    public static Interrupt watch() {
        return watch(DEFAULT_TIMEOUT);
    }

    /** Installs the hook with a custom timeout for the command to finish. */
    public static Interrupt watch(Duration timeout) {
        var interrupt = new Interrupt(timeout);
        Runtime.getRuntime().addShutdownHook(interrupt.hook);
        return interrupt;
    }

    /** Signals that the command has written all its output, so that the hook can exit with the given code. */
    public static void commandFinished(int code) {
        exitCode = code;
        FINISHED.countDown();
    }

    public boolean isRequested() {
        return stopRequest.isDone();
    }

    /** Runs the action when an interrupt arrives, or immediately if one has already arrived. */
    @SuppressWarnings("FutureReturnValueIgnored") // no stage depends on the action
    public void onInterrupt(Runnable action) {
        stopRequest.thenRun(action);
    }

    private void onShutdown() {
        FatalErrors.haltIfExitWasCalled(commandThread);
        stopRequest.complete(true);
        try {
            boolean finishedInTime = FINISHED.await(timeout.toMillis(), TimeUnit.MILLISECONDS);
            FatalErrors.haltIfExitWasCalled(commandThread); // a fatal error during the shutdown
            Runtime.getRuntime().halt(finishedInTime ? exitCode : ExitCode.INTERRUPTED);
        } catch (InterruptedException alsoInterrupted) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void close() {
        if (!isRequested()) {
            try {
                Runtime.getRuntime().removeShutdownHook(hook);
            } catch (IllegalStateException shutdownInProgress) {
                stopRequest.complete(true);
            }
        }
    }
}
