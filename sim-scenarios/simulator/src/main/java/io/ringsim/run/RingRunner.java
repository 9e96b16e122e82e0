package io.ringsim.run;

import io.ringsim.check.ErrorChecks;
import io.ringsim.history.RunListener;
import io.ringsim.history.RunResult;
import io.ringsim.node.Subsystems;
import io.ringsim.plugin.InstalledPlugin;
import io.ringsim.plugin.PluginException;
import io.ringsim.runtime.RealWorld;
import io.ringsim.scenario.Scenario;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.function.UnaryOperator;

/** Runs scenarios on simulated rings. */
public final class RingRunner implements ScenarioRunner {
    private final UnaryOperator<Subsystems> subsystems;

    public RingRunner() {
        this(UnaryOperator.identity());
    }

    /**
     * Creates a runner whose nodes use modified subsystems, for example to test that a deliberate bug is detected.
     *
     * @param subsystems maps the default subsystems to the ones to use
     */
    public RingRunner(UnaryOperator<Subsystems> subsystems) {
        this.subsystems = subsystems;
    }

    @Override
    @RealWorld("wall-clock time is only reported; the simulation never reads it")
    public RunResult run(Scenario scenario, long seed, RunListener listener) {
        long startNanos = System.nanoTime();
        var result = InstalledPlugin.all().isEmpty()
                ? runUntimed(scenario, seed, listener, () -> {})
                : runWatched(scenario, seed, listener);
        return result.withWallTime(Duration.ofNanos(System.nanoTime() - startNanos));
    }

    /** Runs on another thread, which is given up if a plug-in hangs. The run then fails, without further results. */
    @SuppressWarnings("PMD.PreserveStackTrace") // rethrows the cause of the CompletionException
    @RealWorld("the calling thread only waits for the simulation")
    private RunResult runWatched(Scenario scenario, long seed, RunListener listener) {
        var result = new CompletableFuture<RunResult>();
        var runner = Thread.ofPlatform().name("ringsim-run").daemon().start(() -> {
            try (var watchdog = WatchdogThread.watch(hang -> result.complete(resultOfHang(scenario, seed, hang)))) {
                result.complete(
                        runUntimed(scenario, seed, detachedWhenDone(listener, result), watchdog::reportOpenCall));
            } catch (RuntimeException | Error thrown) {
                result.completeExceptionally(new CompletionException(thrown));
            }
        });
        forwardInterrupt(result, runner);
        try {
            return result.join();
        } catch (CompletionException wrapped) {
            if (wrapped.getCause() instanceof Error error) {
                throw error;
            }
            throw wrapped.getCause() instanceof RuntimeException thrown ? thrown : wrapped;
        }
    }

    /** Waits until a run has ended, or passes an interrupt on to its thread, as a test's timeout sends one. */
    @RealWorld("the calling thread only waits for the simulation")
    private static void forwardInterrupt(Future<RunResult> result, Thread runner) {
        try {
            result.get();
        } catch (InterruptedException _) {
            runner.interrupt();
            Thread.currentThread().interrupt();
        } catch (ExecutionException _) {
            // The caller rethrows its cause.
        }
    }

    /** Returns a listener that ends a run which continues after it has been given up, before that run reaches the caller. */
    @SuppressWarnings("PMD.PreserveStackTrace") // unwraps the InvocationTargetException
    private static RunListener detachedWhenDone(RunListener listener, Future<RunResult> result) {
        InvocationHandler handler = (proxy, method, arguments) -> {
            if (result.isDone()) {
                throw new CancellationException("the run has been given up");
            }
            try {
                return method.invoke(listener, arguments);
            } catch (InvocationTargetException thrown) {
                throw thrown.getTargetException();
            }
        };
        return (RunListener)
                Proxy.newProxyInstance(RunListener.class.getClassLoader(), new Class<?>[] {RunListener.class}, handler);
    }

    private static RunResult resultOfHang(Scenario scenario, long seed, PluginException hang) {
        var violation = ErrorChecks.ofHang(hang);
        return RunResult.of(scenario.name(), seed, RunResult.Verdict.FAILED)
                .withReason(violation.describe(Optional.empty()))
                .withFailure(Optional.of(violation));
    }

    private RunResult runUntimed(Scenario scenario, long seed, RunListener listener, Runnable beforeClose) {
        RingRun run;
        try {
            run = new RingRun(scenario, seed, listener, subsystems);
        } catch (CancellationException cancelled) {
            return RunResult.undecided(
                    scenario.name(), seed, "interrupted during the set-up", Duration.ZERO, List.of());
        }
        RunResult result;
        try (run) {
            try {
                result = run.run();
            } finally {
                beforeClose.run();
            }
        }
        return run.resultAfterClose(result);
    }
}
