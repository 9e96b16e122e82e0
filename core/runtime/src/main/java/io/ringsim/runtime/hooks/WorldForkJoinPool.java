package io.ringsim.runtime.hooks;

import io.ringsim.runtime.RealWorld;
import io.ringsim.runtime.hooks.WorldExecutor.Timing;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ForkJoinTask;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * The class that the Java agent uses in place of {@code ForkJoinPool}, also as the superclass of
 * application subclasses. The caller's simulation runs the tasks; {@link ForkJoinHooks} handles their subtasks.
 */
@RealWorld("behaves like ForkJoinPool outside a simulation")
@API(status = API.Status.INTERNAL)
@SuppressWarnings("this-escape") // creating the binding calls no overridable method
public class WorldForkJoinPool extends ForkJoinPool {
    /** Stands in for the JDK's common pool, to which it passes the tasks from outside a simulation. */
    static final WorldForkJoinPool COMMON = new WorldForkJoinPool(/* isCommon= */ true);

    private static final long DEFAULT_KEEP_ALIVE_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final PoolBinding binding;
    private final boolean isCommon;

    /** Creates the stand-in for the common pool. In a simulation, its number of threads is unlimited. */
    private WorldForkJoinPool(boolean isCommon) {
        super(/* parallelism= */ 1);
        this.isCommon = isCommon;
        var factory = Thread.ofPlatform()
                .name("ForkJoinPool.commonPool-worker")
                .daemon()
                .inheritInheritableThreadLocals(false)
                .factory();
        this.binding = PoolBinding.shared(() -> new WorldExecutor.FixedPolicy(
                Integer.MAX_VALUE, /* isShutdown= */ false, /* compensates= */ false, factory));
    }

    public WorldForkJoinPool() {
        this(RandomHooks.availableProcessors(Runtime.getRuntime()));
    }

    public WorldForkJoinPool(int parallelism) {
        this(parallelism, defaultForkJoinWorkerThreadFactory, /* handler= */ null, /* isAsync= */ false);
    }

    public WorldForkJoinPool(
            int parallelism,
            ForkJoinWorkerThreadFactory factory,
            Thread.@Nullable UncaughtExceptionHandler handler,
            boolean isAsync) {
        super(parallelism, factory, handler, isAsync);
        this.isCommon = false;
        this.binding = bind(parallelism, DEFAULT_KEEP_ALIVE_NANOS);
    }

    public WorldForkJoinPool(
            int parallelism,
            ForkJoinWorkerThreadFactory factory,
            Thread.@Nullable UncaughtExceptionHandler handler,
            boolean isAsync,
            int core,
            int maximum,
            int minimumRunnable,
            Predicate<? super ForkJoinPool> saturate,
            long keepAlive,
            TimeUnit unit) {
        super(parallelism, factory, handler, isAsync, core, maximum, minimumRunnable, saturate, keepAlive, unit);
        this.isCommon = false;
        this.binding = bind(parallelism, unit.toNanos(keepAlive));
    }

    /** Returns the executor of the common pool in the calling thread's simulation, or null outside a simulation. */
    static @Nullable WorldExecutor commonExecutor() {
        return COMMON.binding.simulatedExecutor();
    }

    private PoolBinding bind(int parallelism, long keepAliveNanos) {
        return new PoolBinding(
                getClass(),
                isOwner -> new WorldExecutor.FixedPolicy(
                        parallelism,
                        super.isShutdown(),
                        /* compensates= */ true,
                        worker -> getFactory().newThread(this),
                        keepAliveNanos,
                        new LinkedBlockingQueue<>()));
    }

    @Override
    public void execute(Runnable task) {
        var simulated = binding.simulatedExecutor();
        if (simulated != null) {
            simulated.execute(task);
        } else if (isCommon) {
            commonPool().execute(task);
        } else {
            super.execute(task);
        }
    }

    @Override
    public void execute(ForkJoinTask<?> task) {
        var simulated = binding.simulatedExecutor();
        if (simulated != null) {
            simulated.execute(() -> ForkJoinHooks.run(task));
        } else if (isCommon) {
            commonPool().execute(task);
        } else {
            super.execute(task);
        }
    }

    private static <T> ForkJoinTask<T> start(WorldExecutor simulated, ForkJoinTask<T> task) {
        simulated.execute(() -> ForkJoinHooks.run(task));
        return task;
    }

    @Override
    public <T> T invoke(ForkJoinTask<T> task) {
        var simulated = binding.simulatedExecutor();
        if (simulated != null) {
            return ForkJoinHooks.join(start(simulated, task));
        }
        return isCommon ? commonPool().invoke(task) : super.invoke(task);
    }

    @Override
    public <T> ForkJoinTask<T> submit(ForkJoinTask<T> task) {
        var simulated = binding.simulatedExecutor();
        if (simulated != null) {
            return start(simulated, task);
        }
        return isCommon ? commonPool().submit(task) : super.submit(task);
    }

    @Override
    public <T> ForkJoinTask<T> submit(Callable<T> task) {
        var simulated = binding.simulatedExecutor();
        if (simulated != null) {
            return start(simulated, ForkJoinTask.adapt(task));
        }
        return isCommon ? commonPool().submit(task) : super.submit(task);
    }

    @Override
    public <T> ForkJoinTask<T> submit(Runnable task, T result) {
        var simulated = binding.simulatedExecutor();
        if (simulated != null) {
            return start(simulated, ForkJoinTask.adapt(task, result));
        }
        return isCommon ? commonPool().submit(task, result) : super.submit(task, result);
    }

    @Override
    public ForkJoinTask<?> submit(Runnable task) {
        var simulated = binding.simulatedExecutor();
        if (simulated != null) {
            return start(simulated, ForkJoinTask.adapt(task));
        }
        return isCommon ? commonPool().submit(task) : super.submit(task);
    }

    @Override
    public <T> List<Future<T>> invokeAll(Collection<? extends Callable<T>> tasks) throws InterruptedException {
        var simulated = binding.simulatedExecutor();
        if (simulated == null) {
            return isCommon ? commonPool().invokeAll(tasks) : super.invokeAll(tasks);
        }
        return startAndJoin(simulated, tasks);
    }

    private static <T> List<Future<T>> startAndJoin(WorldExecutor simulated, Collection<? extends Callable<T>> tasks) {
        var startedTasks = new ArrayList<ForkJoinTask<T>>();
        for (var task : tasks) {
            startedTasks.add(start(simulated, ForkJoinTask.adapt(task)));
        }
        startedTasks.forEach(ForkJoinHooks::quietlyJoin);
        return new ArrayList<>(startedTasks);
    }

    @Override
    public <T> List<Future<T>> invokeAll(Collection<? extends Callable<T>> tasks, long timeout, TimeUnit unit)
            throws InterruptedException {
        var simulated = binding.simulatedExecutor();
        if (simulated != null) {
            return simulated.invokeAll(this, tasks, unit.toNanos(timeout));
        }
        return isCommon ? commonPool().invokeAll(tasks, timeout, unit) : super.invokeAll(tasks, timeout, unit);
    }

    @Override
    public <T> T invokeAny(Collection<? extends Callable<T>> tasks) throws InterruptedException, ExecutionException {
        var simulated = binding.simulatedExecutor();
        if (simulated != null) {
            return simulated.invokeAny(this, tasks);
        }
        return isCommon ? commonPool().invokeAny(tasks) : super.invokeAny(tasks);
    }

    @Override
    public <T> T invokeAny(Collection<? extends Callable<T>> tasks, long timeout, TimeUnit unit)
            throws InterruptedException, ExecutionException, TimeoutException {
        var simulated = binding.simulatedExecutor();
        if (simulated != null) {
            return simulated.invokeAny(this, tasks, unit.toNanos(timeout));
        }
        return isCommon ? commonPool().invokeAny(tasks, timeout, unit) : super.invokeAny(tasks, timeout, unit);
    }

    @Override
    public <T> ForkJoinTask<T> lazySubmit(ForkJoinTask<T> task) {
        if (binding.simulatedExecutor() != null) {
            return submit(task);
        }
        return isCommon ? commonPool().lazySubmit(task) : super.lazySubmit(task);
    }

    @Override
    public <T> ForkJoinTask<T> externalSubmit(ForkJoinTask<T> task) {
        if (binding.simulatedExecutor() != null) {
            return submit(task);
        }
        return isCommon ? commonPool().externalSubmit(task) : super.externalSubmit(task);
    }

    @Override
    public <T> List<Future<T>> invokeAllUninterruptibly(Collection<? extends Callable<T>> tasks) {
        var simulated = binding.simulatedExecutor();
        if (simulated != null) {
            return startAndJoin(simulated, tasks);
        }
        return isCommon ? commonPool().invokeAllUninterruptibly(tasks) : super.invokeAllUninterruptibly(tasks);
    }

    @Override
    public <V> ForkJoinTask<V> submitWithTimeout(
            Callable<V> task, long timeout, TimeUnit unit, Consumer<? super ForkJoinTask<V>> onTimeout) {
        ThreadHooks.unsupported("ForkJoinPool.submitWithTimeout is not simulated: use submit and schedule");
        return isCommon
                ? commonPool().submitWithTimeout(task, timeout, unit, onTimeout)
                : super.submitWithTimeout(task, timeout, unit, onTimeout);
    }

    @Override
    public int setParallelism(int size) {
        ThreadHooks.unsupported(
                "ForkJoinPool.setParallelism is not simulated: pass the parallelism to the constructor");
        return isCommon ? commonPool().setParallelism(size) : super.setParallelism(size);
    }

    @Override
    public ForkJoinWorkerThreadFactory getFactory() {
        return isCommon ? commonPool().getFactory() : super.getFactory();
    }

    @Override
    public int getPoolSize() {
        if (binding.simulatedExecutor() != null) {
            return getActiveThreadCount();
        }
        return isCommon ? commonPool().getPoolSize() : super.getPoolSize();
    }

    @Override
    public long getStealCount() {
        return isCommon ? commonPool().getStealCount() : super.getStealCount();
    }

    @Override
    public String toString() {
        return isCommon ? commonPool().toString() : super.toString();
    }

    @Override
    public void shutdown() {
        if (isCommon) {
            return;
        }
        var simulated = binding.simulatedExecutor();
        if (simulated == null) {
            super.shutdown();
        } else {
            simulated.shutdown();
        }
    }

    @Override
    public List<Runnable> shutdownNow() {
        if (isCommon) {
            return List.of();
        }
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
        if (isCommon) {
            awaitQuiescence(timeout, unit);
            return false;
        }
        var simulated = binding.simulatedExecutor();
        return simulated == null ? super.awaitTermination(timeout, unit) : simulated.awaitTermination(timeout, unit);
    }

    @Override
    public boolean isTerminating() {
        var simulated = binding.simulatedExecutor();
        return simulated == null ? super.isTerminating() : simulated.isShutdown() && !simulated.isTerminated();
    }

    @Override
    public boolean isQuiescent() {
        var simulated = binding.simulatedExecutor();
        if (simulated != null) {
            return simulated.isIdle();
        }
        return isCommon ? commonPool().isQuiescent() : super.isQuiescent();
    }

    @Override
    public boolean awaitQuiescence(long timeout, TimeUnit unit) {
        var simulated = binding.simulatedExecutor();
        if (simulated != null) {
            return simulated.world().await(simulated::isIdle, unit.toNanos(timeout), "ForkJoinPool.awaitQuiescence");
        }
        return isCommon ? commonPool().awaitQuiescence(timeout, unit) : super.awaitQuiescence(timeout, unit);
    }

    @Override
    public int getActiveThreadCount() {
        var simulated = binding.simulatedExecutor();
        if (simulated != null) {
            return simulated.activeCount();
        }
        return isCommon ? commonPool().getActiveThreadCount() : super.getActiveThreadCount();
    }

    @Override
    public int getParallelism() {
        return isCommon ? ForkJoinHooks.getCommonPoolParallelism() : super.getParallelism();
    }

    @Override
    public void close() {
        if (isCommon) {
            return; // as for the JDK's common pool
        }
        var simulated = binding.simulatedExecutor();
        if (simulated == null) {
            super.close();
        } else {
            simulated.shutdown();
            simulated.world().await(simulated::isTerminated, "ForkJoinPool.close");
        }
    }

    @Override
    public ScheduledFuture<?> schedule(Runnable task, long delay, TimeUnit unit) {
        var simulated = binding.simulatedExecutor();
        if (simulated != null) {
            return simulated.schedule(Executors.callable(task), Timing.once(delay, unit), future -> future);
        }
        return isCommon ? commonPool().schedule(task, delay, unit) : super.schedule(task, delay, unit);
    }

    @Override
    public <V> ScheduledFuture<V> schedule(Callable<V> task, long delay, TimeUnit unit) {
        var simulated = binding.simulatedExecutor();
        if (simulated != null) {
            return simulated.schedule(task, Timing.once(delay, unit), future -> future);
        }
        return isCommon ? commonPool().schedule(task, delay, unit) : super.schedule(task, delay, unit);
    }

    @Override
    public ScheduledFuture<?> scheduleAtFixedRate(Runnable task, long delay, long period, TimeUnit unit) {
        var simulated = binding.simulatedExecutor();
        if (simulated != null) {
            var timing = Timing.periodic(delay, period, unit, /* isFixedRate= */ true);
            return simulated.schedule(Executors.callable(task), timing, future -> future);
        }
        return isCommon
                ? commonPool().scheduleAtFixedRate(task, delay, period, unit)
                : super.scheduleAtFixedRate(task, delay, period, unit);
    }

    @Override
    public ScheduledFuture<?> scheduleWithFixedDelay(Runnable task, long delay, long period, TimeUnit unit) {
        var simulated = binding.simulatedExecutor();
        if (simulated != null) {
            var timing = Timing.periodic(delay, period, unit, /* isFixedRate= */ false);
            return simulated.schedule(Executors.callable(task), timing, future -> future);
        }
        return isCommon
                ? commonPool().scheduleWithFixedDelay(task, delay, period, unit)
                : super.scheduleWithFixedDelay(task, delay, period, unit);
    }
}
