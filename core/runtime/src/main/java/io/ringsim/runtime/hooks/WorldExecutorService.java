package io.ringsim.runtime.hooks;

import static io.ringsim.runtime.hooks.WaitHooks.NO_TIMEOUT;

import java.util.Collection;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Wraps an executor whose class the JDK hides, so that the caller's simulation, if any, runs the tasks. */
final class WorldExecutorService implements ExecutorService {
    private final ExecutorService real;
    private final PoolBinding binding;

    WorldExecutorService(ExecutorService real, int threads, ThreadFactory factory) {
        this.real = real;
        this.binding = new PoolBinding(
                getClass(),
                isOwner ->
                        new WorldExecutor.FixedPolicy(threads, real.isShutdown(), /* compensates= */ false, factory));
    }

    @Override
    public void execute(Runnable task) {
        var simulated = binding.simulatedExecutor();
        if (simulated == null) {
            real.execute(task);
        } else {
            simulated.execute(task);
        }
    }

    @Override
    public Future<?> submit(Runnable task) {
        var simulated = binding.simulatedExecutor();
        return simulated == null ? real.submit(task) : simulated.submit(task);
    }

    @Override
    public <T> Future<T> submit(Runnable task, T result) {
        var simulated = binding.simulatedExecutor();
        return simulated == null ? real.submit(task, result) : simulated.submit(task, result);
    }

    @Override
    public <T> Future<T> submit(Callable<T> task) {
        var simulated = binding.simulatedExecutor();
        return simulated == null ? real.submit(task) : simulated.submit(task);
    }

    @Override
    public <T> List<Future<T>> invokeAll(Collection<? extends Callable<T>> tasks) throws InterruptedException {
        var simulated = binding.simulatedExecutor();
        return simulated == null ? real.invokeAll(tasks) : simulated.invokeAll(this, tasks, NO_TIMEOUT);
    }

    @Override
    public <T> List<Future<T>> invokeAll(Collection<? extends Callable<T>> tasks, long timeout, TimeUnit unit)
            throws InterruptedException {
        var simulated = binding.simulatedExecutor();
        return simulated == null
                ? real.invokeAll(tasks, timeout, unit)
                : simulated.invokeAll(this, tasks, unit.toNanos(timeout));
    }

    @Override
    public <T> T invokeAny(Collection<? extends Callable<T>> tasks) throws InterruptedException, ExecutionException {
        var simulated = binding.simulatedExecutor();
        return simulated == null ? real.invokeAny(tasks) : simulated.invokeAny(this, tasks);
    }

    @Override
    public <T> T invokeAny(Collection<? extends Callable<T>> tasks, long timeout, TimeUnit unit)
            throws InterruptedException, ExecutionException, TimeoutException {
        var simulated = binding.simulatedExecutor();
        return simulated == null
                ? real.invokeAny(tasks, timeout, unit)
                : simulated.invokeAny(this, tasks, unit.toNanos(timeout));
    }

    @Override
    public void shutdown() {
        var simulated = binding.simulatedExecutor();
        if (simulated == null) {
            real.shutdown();
        } else {
            simulated.shutdown();
        }
    }

    @Override
    public List<Runnable> shutdownNow() {
        var simulated = binding.simulatedExecutor();
        return simulated == null ? real.shutdownNow() : simulated.shutdownNow();
    }

    @Override
    public boolean isShutdown() {
        var simulated = binding.simulatedExecutor();
        return simulated == null ? real.isShutdown() : simulated.isShutdown();
    }

    @Override
    public boolean isTerminated() {
        var simulated = binding.simulatedExecutor();
        return simulated == null ? real.isTerminated() : simulated.isTerminated();
    }

    @Override
    public boolean awaitTermination(long timeout, TimeUnit unit) throws InterruptedException {
        var simulated = binding.simulatedExecutor();
        return simulated == null ? real.awaitTermination(timeout, unit) : simulated.awaitTermination(timeout, unit);
    }
}
