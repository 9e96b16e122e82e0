package io.ringsim.runtime.hooks;

import static io.ringsim.runtime.hooks.WaitHooks.NO_TIMEOUT;

import io.ringsim.runtime.RealWorld;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.PriorityBlockingQueue;
import java.util.concurrent.RejectedExecutionHandler;
import java.util.concurrent.RunnableFuture;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * The class that the Java agent uses in place of {@code ThreadPoolExecutor}, also as the superclass of
 * application subclasses. The caller's simulation schedules the tasks, and honours the pool's queue, sizes and
 * rejection policy.
 */
@RealWorld("behaves like ThreadPoolExecutor outside a simulation")
@API(status = API.Status.INTERNAL)
@SuppressWarnings("this-escape") // creating the binding calls no overridable method
public class WorldThreadPool extends ThreadPoolExecutor {
    private final PoolBinding binding = new PoolBinding(getClass(), Policy::new);

    public WorldThreadPool(int core, int maximum, long keepAlive, TimeUnit unit, BlockingQueue<Runnable> queue) {
        super(core, maximum, keepAlive, unit, queue);
    }

    public WorldThreadPool(
            int core,
            int maximum,
            long keepAlive,
            TimeUnit unit,
            BlockingQueue<Runnable> queue,
            ThreadFactory factory) {
        super(core, maximum, keepAlive, unit, queue, factory);
    }

    public WorldThreadPool(
            int core,
            int maximum,
            long keepAlive,
            TimeUnit unit,
            BlockingQueue<Runnable> queue,
            RejectedExecutionHandler rejectionHandler) {
        super(core, maximum, keepAlive, unit, queue, rejectionHandler);
    }

    public WorldThreadPool(
            int core,
            int maximum,
            long keepAlive,
            TimeUnit unit,
            BlockingQueue<Runnable> queue,
            ThreadFactory factory,
            RejectedExecutionHandler rejectionHandler) {
        super(core, maximum, keepAlive, unit, queue, factory, rejectionHandler);
    }

    /** Takes the maximum size and the callbacks from the enclosing pool. */
    private final class Policy extends ThreadPoolPolicy {
        /**
         * Whether this policy's simulation owns the pool. Only the owner uses the real queue and shuts the real pool
         * down.
         */
        private final boolean isOwner;

        private Policy(boolean isOwner) {
            super(WorldThreadPool.this, isOwner ? WorldThreadPool.super.getQueue() : newSimilarQueue());
            this.isOwner = isOwner;
        }

        @Override
        public int maximumPoolSize() {
            return getMaximumPoolSize();
        }

        @Override
        public boolean isShutdown() {
            return WorldThreadPool.super.isShutdown();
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
                WorldThreadPool.super.shutdown(); // calls terminated()
            } else {
                WorldThreadPool.this.terminated();
            }
        }
    }

    /**
     * Returns an empty queue with the order and capacity of the pool's real queue. A simulation that does not own the
     * pool cannot use the real queue, because real threads may be taking tasks from it.
     */
    private BlockingQueue<Runnable> newSimilarQueue() {
        var realQueue = super.getQueue();
        if (realQueue instanceof PriorityBlockingQueue<Runnable> priorityQueue) {
            return new PriorityBlockingQueue<>(1, priorityQueue.comparator());
        }
        int capacity = (int) Math.min(Integer.MAX_VALUE, (long) realQueue.remainingCapacity() + realQueue.size());
        return capacity == 0 ? new SynchronousQueue<>() : new LinkedBlockingQueue<>(capacity);
    }

    @Override
    public void execute(Runnable task) {
        var simulated = binding.simulatedExecutor();
        if (simulated == null) {
            super.execute(task);
        } else {
            simulated.execute(task);
        }
    }

    @Override
    protected <T> RunnableFuture<T> newTaskFor(Callable<T> task) {
        var simulated = binding.simulatedExecutor();
        return simulated == null ? super.newTaskFor(task) : simulated.newTaskFor(task);
    }

    @Override
    protected <T extends @Nullable Object> RunnableFuture<T> newTaskFor(Runnable task, T value) {
        var simulated = binding.simulatedExecutor();
        return simulated == null ? super.newTaskFor(task, value) : simulated.newTaskFor(task, value);
    }

    @Override
    public BlockingQueue<Runnable> getQueue() {
        var simulated = binding.simulatedExecutor();
        return simulated == null ? super.getQueue() : simulated.queue();
    }

    @Override
    public void setCorePoolSize(int size) {
        var simulated = binding.simulatedExecutor();
        if (simulated == null) {
            super.setCorePoolSize(size);
        } else {
            resize(simulated, size);
        }
    }

    /**
     * Changes the core size in a simulation. The queue is emptied during the change, because the superclass would start
     * real threads for the queued tasks.
     */
    private void resize(WorldExecutor simulated, int size) {
        var queuedTasks = new ArrayList<Runnable>();
        simulated.queue().drainTo(queuedTasks);
        try {
            super.setCorePoolSize(size);
        } finally {
            simulated.queue().addAll(queuedTasks);
        }
        simulated.startQueuedTasks();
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
