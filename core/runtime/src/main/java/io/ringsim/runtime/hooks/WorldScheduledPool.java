package io.ringsim.runtime.hooks;

import static io.ringsim.runtime.hooks.WaitHooks.NO_TIMEOUT;

import io.ringsim.runtime.RealWorld;
import io.ringsim.runtime.StaticWork;
import io.ringsim.runtime.hooks.WorldExecutor.Timing;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionHandler;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * The class that the Java agent uses in place of {@code ScheduledThreadPoolExecutor}, also as the superclass of
 * application subclasses. The caller's simulation runs the tasks in virtual time.
 */
@RealWorld("behaves like ScheduledThreadPoolExecutor outside a simulation")
@API(status = API.Status.INTERNAL)
@SuppressWarnings("this-escape") // creating the binding calls no overridable method
public class WorldScheduledPool extends ScheduledThreadPoolExecutor {
    private final PoolBinding binding = new PoolBinding(getClass(), Policy::new);

    public WorldScheduledPool(int core) {
        super(core);
    }

    public WorldScheduledPool(int core, ThreadFactory factory) {
        super(core, factory);
    }

    public WorldScheduledPool(int core, RejectedExecutionHandler rejectionHandler) {
        super(core, rejectionHandler);
    }

    public WorldScheduledPool(int core, ThreadFactory factory, RejectedExecutionHandler rejectionHandler) {
        super(core, factory, rejectionHandler);
    }

    /** Takes the callbacks from the enclosing pool. */
    private final class Policy extends ThreadPoolPolicy {
        /** Whether this policy's simulation owns the pool. Only the owner shuts the real pool down. */
        private final boolean isOwner;

        private Policy(boolean isOwner) {
            super(WorldScheduledPool.this, new LinkedBlockingQueue<>());
            this.isOwner = isOwner;
        }

        @Override
        public boolean runsAfterShutdown(boolean isPeriodic) {
            return isPeriodic
                    ? getContinueExistingPeriodicTasksAfterShutdownPolicy()
                    : getExecuteExistingDelayedTasksAfterShutdownPolicy();
        }

        @Override
        public boolean isShutdown() {
            return WorldScheduledPool.super.isShutdown();
        }

        @Override
        public void beforeTask(Runnable task) {
            beforeExecute(ThreadHooks.currentThread(), task);
        }

        @Override
        public void afterTask(Runnable task, @Nullable Throwable thrown) {
            afterExecute(task, thrown);
        }

        @Override
        public void onTerminated() {
            if (isOwner) {
                WorldScheduledPool.super.shutdown(); // calls terminated()
            } else {
                WorldScheduledPool.this.terminated();
            }
        }
    }

    /**
     * In a simulation, runs the task without wrapping it in a future, so that an exception from the task ends the run.
     * An application's subclass keeps the JDK's behavior, because it may rely on {@code execute} calling {@code
     * schedule}.
     */
    @Override
    public void execute(Runnable task) {
        var simulated = binding.simulatedExecutor();
        if (simulated == null || getClass() != WorldScheduledPool.class) {
            super.execute(task);
        } else {
            simulated.execute(task);
        }
    }

    @Override
    public ScheduledFuture<?> schedule(Runnable task, long delay, TimeUnit unit) {
        var simulated = binding.simulatedExecutor();
        return simulated == null
                ? super.schedule(task, delay, unit)
                : simulated.schedule(
                        Executors.callable(task), Timing.once(delay, unit), future -> decorateTask(task, future));
    }

    @Override
    public <V> ScheduledFuture<V> schedule(Callable<V> task, long delay, TimeUnit unit) {
        var simulated = binding.simulatedExecutor();
        return simulated == null
                ? super.schedule(task, delay, unit)
                : simulated.schedule(task, Timing.once(delay, unit), future -> decorateTask(task, future));
    }

    @Override
    public ScheduledFuture<?> scheduleAtFixedRate(Runnable task, long delay, long period, TimeUnit unit) {
        var simulated = binding.simulatedExecutor();
        if (simulated == null) {
            StaticWork.reportIfInInitializer("a periodic task");
            return super.scheduleAtFixedRate(task, delay, period, unit);
        }
        return simulated.schedule(
                Executors.callable(task), Timing.fixedRate(delay, period, unit), future -> decorateTask(task, future));
    }

    @Override
    public ScheduledFuture<?> scheduleWithFixedDelay(Runnable task, long delay, long period, TimeUnit unit) {
        var simulated = binding.simulatedExecutor();
        if (simulated == null) {
            StaticWork.reportIfInInitializer("a periodic task");
            return super.scheduleWithFixedDelay(task, delay, period, unit);
        }
        return simulated.schedule(
                Executors.callable(task), Timing.fixedDelay(delay, period, unit), future -> decorateTask(task, future));
    }

    @Override
    public BlockingQueue<Runnable> getQueue() {
        var simulated = binding.simulatedExecutor();
        return simulated == null ? super.getQueue() : simulated.waitingTasks();
    }

    @Override
    public <T> List<Future<T>> invokeAll(Collection<? extends Callable<T>> tasks) throws InterruptedException {
        var simulated = binding.simulatedExecutor();
        return simulated == null ? super.invokeAll(tasks) : simulated.invokeAll(this, tasks, NO_TIMEOUT);
    }

    @Override
    public <T> List<Future<T>> invokeAll(Collection<? extends Callable<T>> tasks, long timeout, TimeUnit unit)
            throws InterruptedException {
        var simulated = binding.simulatedExecutor();
        return simulated == null
                ? super.invokeAll(tasks, timeout, unit)
                : simulated.invokeAll(this, tasks, unit.toNanos(timeout));
    }

    @Override
    public <T> T invokeAny(Collection<? extends Callable<T>> tasks) throws InterruptedException, ExecutionException {
        var simulated = binding.simulatedExecutor();
        return simulated == null ? super.invokeAny(tasks) : simulated.invokeAny(this, tasks);
    }

    @Override
    public <T> T invokeAny(Collection<? extends Callable<T>> tasks, long timeout, TimeUnit unit)
            throws InterruptedException, ExecutionException, TimeoutException {
        var simulated = binding.simulatedExecutor();
        return simulated == null
                ? super.invokeAny(tasks, timeout, unit)
                : simulated.invokeAny(this, tasks, unit.toNanos(timeout));
    }

    @Override
    public void shutdown() {
        var simulated = binding.simulatedExecutor();
        if (simulated == null) {
            super.shutdown();
        } else {
            simulated.shutdown();
        }
    }

    @Override
    public List<Runnable> shutdownNow() {
        var simulated = binding.simulatedExecutor();
        return simulated == null ? super.shutdownNow() : simulated.shutdownNow();
    }

    @Override
    public boolean isShutdown() {
        var simulated = binding.simulatedExecutor();
        return simulated == null ? super.isShutdown() : simulated.isShutdown();
    }

    @Override
    public boolean isTerminated() {
        var simulated = binding.simulatedExecutor();
        return simulated == null ? super.isTerminated() : simulated.isTerminated();
    }

    @Override
    public boolean awaitTermination(long timeout, TimeUnit unit) throws InterruptedException {
        var simulated = binding.simulatedExecutor();
        return simulated == null ? super.awaitTermination(timeout, unit) : simulated.awaitTermination(timeout, unit);
    }

    @Override
    public boolean isTerminating() {
        var simulated = binding.simulatedExecutor();
        return simulated == null ? super.isTerminating() : simulated.isShutdown() && !simulated.isTerminated();
    }

    @Override
    public int getActiveCount() {
        var simulated = binding.simulatedExecutor();
        return simulated == null ? super.getActiveCount() : simulated.activeCount();
    }

    @Override
    public int getPoolSize() {
        var simulated = binding.simulatedExecutor();
        return simulated == null ? super.getPoolSize() : simulated.activeCount();
    }

    @Override
    public int getLargestPoolSize() {
        var simulated = binding.simulatedExecutor();
        return simulated == null ? super.getLargestPoolSize() : simulated.largestPoolSize();
    }

    @Override
    public long getTaskCount() {
        var simulated = binding.simulatedExecutor();
        return simulated == null ? super.getTaskCount() : simulated.taskCount();
    }

    @Override
    public long getCompletedTaskCount() {
        var simulated = binding.simulatedExecutor();
        return simulated == null ? super.getCompletedTaskCount() : simulated.completedTaskCount();
    }

    @Override
    public boolean remove(Runnable task) {
        var simulated = binding.simulatedExecutor();
        return simulated == null ? super.remove(task) : simulated.removeIf(task::equals);
    }

    @Override
    public void purge() {
        var simulated = binding.simulatedExecutor();
        if (simulated == null) {
            super.purge();
        } else {
            simulated.removeIf(task -> task instanceof Future<?> future && future.isCancelled());
        }
    }

    @Override
    public boolean prestartCoreThread() {
        var simulated = binding.simulatedExecutor();
        return simulated == null ? super.prestartCoreThread() : simulated.prestart();
    }

    @Override
    public int prestartAllCoreThreads() {
        var simulated = binding.simulatedExecutor();
        return simulated == null ? super.prestartAllCoreThreads() : simulated.prestartAll();
    }
}
