package io.ringsim.sweep;

import io.ringsim.history.RunListener;
import io.ringsim.history.RunResult;
import io.ringsim.run.ScenarioRunner;
import io.ringsim.runtime.RealWorld;
import java.util.Collections;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.slf4j.LoggerFactory;

/**
 * Runs trials in parallel, each in its own simulation.
 *
 * <p>The results do not depend on the degree of parallelism. When a result stops the sweep, later trials are cancelled
 * but all earlier trials are finished, so that result is always the first match in trial order.
 */
@RealWorld("simulations run in parallel, each on its own real thread")
public final class TrialExecutor {
    private final Supplier<ScenarioRunner> runnerFactory;
    private final int jobs;
    private final BooleanSupplier isInterrupted;
    private final Consumer<TrialQueue> offerToRemoteWorkers;

    /**
     * Creates an executor.
     *
     * @param jobs the number of parallel runs; 0 for one per core
     */
    public TrialExecutor(Supplier<ScenarioRunner> runnerFactory, int jobs, BooleanSupplier isInterrupted) {
        this(runnerFactory, jobs, isInterrupted, queue -> {});
    }

    private TrialExecutor(
            Supplier<ScenarioRunner> runnerFactory,
            int jobs,
            BooleanSupplier isInterrupted,
            Consumer<TrialQueue> offerToRemoteWorkers) {
        this.offerToRemoteWorkers = offerToRemoteWorkers;
        this.runnerFactory = runnerFactory;
        this.jobs = jobs > 0 ? jobs : Runtime.getRuntime().availableProcessors();
        this.isInterrupted = isInterrupted;
    }

    /** Returns a copy that offers each trial queue to remote workers. */
    public TrialExecutor withRemoteWorkers(Consumer<TrialQueue> workers) {
        return new TrialExecutor(runnerFactory, jobs, isInterrupted, workers);
    }

    public int jobs() {
        return jobs;
    }

    public boolean isInterrupted() {
        return isInterrupted.getAsBoolean();
    }

    /**
     * Runs trials 0 to {@code count - 1}, starting them in order. Blocks until they have finished.
     *
     * @param stopCondition tests whether a result stops the sweep
     * @param onResult receives each result as it arrives; calls are never concurrent
     * @return the results, keyed by trial number
     */
    public NavigableMap<Long, RunResult> run(
            LongFunction<Trial> trials, long count, Predicate<RunResult> stopCondition, Consumer<RunResult> onResult) {
        return runUntil(trials, count, (number, result) -> stopCondition.test(result), onResult);
    }

    /** Runs trials as {@link #run} does, but also passes the number of the trial to {@code stopCondition}. */
    NavigableMap<Long, RunResult> runUntil(
            LongFunction<Trial> trials,
            long count,
            BiPredicate<Long, RunResult> stopCondition,
            Consumer<RunResult> onResult) {
        var results = new TreeMap<Long, RunResult>();
        long lastNumber = stream(trials, count, stopCondition, (number, result) -> {
            results.put(number, result);
            onResult.accept(result);
        });
        return results.headMap(lastNumber, /* inclusive= */ true);
    }

    /**
     * Runs trials as {@link #run} does, but keeps no result in memory.
     *
     * @return the number of the trial that stopped the sweep, or {@code count - 1}
     */
    @SuppressWarnings("PMD.PreserveStackTrace") // rethrows the cause of the ExecutionException
    public long stream(
            LongFunction<Trial> trials,
            long count,
            BiPredicate<Long, RunResult> stopCondition,
            BiConsumer<Long, RunResult> onResult) {
        var queue = new TrialQueue(trials, count, stopCondition, onResult, isInterrupted);
        offerToRemoteWorkers.accept(queue);
        LoggerFactory.getILoggerFactory(); // SLF4J warns when a thread logs while another one initializes it
        var pool = Executors.newFixedThreadPool(jobs);
        try {
            for (var worker : pool.invokeAll(Collections.nCopies(jobs, (Callable<Boolean>) () -> drain(queue)))) {
                worker.get();
            }
            return queue.close();
        } catch (InterruptedException interruption) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while simulations were running", interruption);
        } catch (ExecutionException failure) {
            if (failure.getCause() instanceof OutOfMemoryError exhausted) {
                throw exhausted;
            }
            throw failure.getCause() instanceof RuntimeException unchecked
                    ? unchecked
                    : new IllegalStateException(failure.getCause());
        } finally {
            pool.shutdownNow();
        }
    }

    /** Runs trials until the queue has none left. The result is always true, and only makes the task a Callable. */
    private boolean drain(TrialQueue queue) {
        for (var next = queue.take(); next.isPresent(); next = queue.take()) {
            runTrial(queue, next.getAsLong());
        }
        return true;
    }

    private void runTrial(TrialQueue queue, long number) {
        boolean isDone = false;
        try {
            var trial = queue.trial(number);
            queue.addResult(
                    number,
                    runnerFactory
                            .get()
                            .run(
                                    trial.scenario(),
                                    trial.seed(),
                                    RunListener.stoppingWhen(() -> !queue.isWanted(number))));
            isDone = true;
        } finally {
            if (!isDone) { // the run threw an exception: cancel the other trials
                queue.abandon();
            }
        }
    }
}
