package io.ringsim.runtime.hooks;

import static io.ringsim.runtime.hooks.WaitHooks.NO_TIMEOUT;

import io.ringsim.runtime.EventQueue;
import io.ringsim.runtime.RealWorld;
import io.ringsim.runtime.StaticWork;
import io.ringsim.runtime.Turn;
import io.ringsim.runtime.VirtualProcess;
import io.ringsim.runtime.World;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.AbstractExecutorService;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Delayed;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.RunnableFuture;
import java.util.concurrent.RunnableScheduledFuture;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The executor that stands in for a thread pool in one simulation. Its tasks run as turns of the event loop, and its
 * delays use virtual time.
 *
 * <p>A task is <em>delayed</em> until it is due, <em>queued</em> until the pool has a thread for it, and then
 * <em>active</em>: runnable, running or blocked. At most as many tasks are active as the pool has threads. The
 * simulation's scheduling policy chooses only among the active tasks, so a single-threaded pool keeps submission order.
 *
 * <p>An exception from a task passed to {@code execute} ends the run, unless its thread has an uncaught exception
 * handler. An exception from a submitted task is stored in its future. A task belongs to the simulated process that
 * submitted it rather than to the one that created the pool, because all processes share a pool in a static field.
 */
final class WorldExecutor extends AbstractExecutorService implements World.Closing {
    /** The executor whose task the calling thread is running, if any. */
    private static final ThreadLocal<@Nullable WorldExecutor> CURRENT_EXECUTOR = new ThreadLocal<>();

    private final World world;
    private final PoolPolicy policy;
    private final PoolWorkers workers;
    private final Set<ActiveTask> activeTasks = new LinkedHashSet<>();
    /** The processes that submitted each queued task, oldest first. One task may be queued several times. */
    private final IdentityHashMap<Runnable, Queue<VirtualProcess>> submittersByTask = new IdentityHashMap<>();

    private final TreeSet<Task<?>> delayedTasks = new TreeSet<>();
    private long nextSequence;
    private long completedTaskCount;
    private int largestPoolSize;
    private int joiningTaskCount; // the number of active tasks that do not count toward the pool size
    private boolean isShutdown;
    private boolean isStopped; // whether shutdownNow has been called
    private boolean hasReportedTermination;

    /** The pool sizes, the work queue and the callbacks of an executor. */
    interface PoolPolicy {
        int corePoolSize();

        /** Returns the maximum pool size. Threads beyond the core size are used only when the queue is full. */
        default int maximumPoolSize() {
            return corePoolSize();
        }

        BlockingQueue<Runnable> queue();

        /** Returns an unstarted thread from the pool's factory, or null if the factory refuses. */
        @Nullable
        Thread newThread(Runnable worker);

        /** Returns how long a thread may be idle before it is retired. */
        long keepAliveNanos(int poolSize);

        default boolean isThreadPerTask() {
            return false;
        }

        /** Returns whether the real pool is shut down. */
        boolean isShutdown();

        default void reject(Runnable task) {
            throw new RejectedExecutionException("the executor is shut down, or its thread factory returned null");
        }

        default void beforeTask(Runnable task) {}

        default void afterTask(Runnable task, @Nullable Throwable thrown) {}

        default void onTerminated() {}

        /** Returns whether a delayed task that was scheduled before {@code shutdown} still runs afterwards. */
        default boolean runsAfterShutdown(boolean isPeriodic) {
            return !isPeriodic;
        }

        /** Returns whether the pool adds a thread while a task waits for a future, as a fork-join pool does. */
        default boolean compensates() {
            return false;
        }
    }

    /**
     * The policy of a pool with a fixed size, an unbounded queue and no callbacks. Without a size limit, each task gets
     * a new thread.
     */
    record FixedPolicy(
            int corePoolSize,
            boolean isShutdown,
            boolean compensates,
            ThreadFactory factory,
            long maxIdleNanos,
            BlockingQueue<Runnable> queue)
            implements PoolPolicy {
        FixedPolicy(int corePoolSize, boolean isShutdown, boolean compensates, ThreadFactory factory) {
            this(corePoolSize, isShutdown, compensates, factory, NO_TIMEOUT, new LinkedBlockingQueue<>());
        }

        @Override
        public long keepAliveNanos(int poolSize) {
            return maxIdleNanos;
        }

        @Override
        public @Nullable Thread newThread(Runnable worker) {
            return factory.newThread(worker);
        }

        @Override
        public boolean isThreadPerTask() {
            return corePoolSize == Integer.MAX_VALUE;
        }
    }

    WorldExecutor(World world, PoolPolicy policy) {
        this.world = world;
        this.policy = policy;
        this.workers = new PoolWorkers(world, policy, this);
        this.isShutdown = policy.isShutdown();
        this.hasReportedTermination = isShutdown;
    }

    @Override
    public void onWorldClosed() {
        queue().clear(); // the pool's real threads must not find these tasks later
    }

    /** Implements {@code prestartCoreThread}. */
    boolean prestart() {
        return !isShutdown && workers.prestart();
    }

    /** Implements {@code prestartAllCoreThreads}. */
    int prestartAll() {
        int count = 0;
        while (prestart()) {
            count++;
        }
        return count;
    }

    /** Schedules a forked task in the fork-join pool that runs the calling task, or else as in the common pool. */
    static void fork(World world, Runnable task) {
        var executor = CURRENT_EXECUTOR.get();
        if (executor != null && executor.policy.compensates()) {
            executor.dispatch(task, world.process(), /* isNew= */ true); // also after a shutdown
        } else {
            world.threads().execute(task);
        }
    }

    World world() {
        return world;
    }

    @Override
    public void execute(Runnable task) {
        checkCanSubmit(Objects.requireNonNull(task));
        if (isShutdown) {
            policy.reject(task);
        } else {
            dispatch(task, world.process(), /* isNew= */ true);
        }
    }

    private void checkCanSubmit(Runnable task) {
        if (!world.isRunningThread()) {
            throw world.recordExternalCall("the task " + task.getClass().getName() + " for a simulated executor");
        }
        if (world.isClosed()) {
            throw new RejectedExecutionException("the simulation is closed");
        }
    }

    /**
     * Starts, queues or rejects a task, by the rules of {@code ThreadPoolExecutor#execute}.
     *
     * @param isNew whether the task is being submitted, and may therefore run at once, or is a delayed task that is due
     */
    private void dispatch(Runnable task, VirtualProcess process, boolean isNew) {
        if (!hasIdleThread()) {
            releaseThreadsOfCrashedProcesses();
        }
        boolean hasIdleThread = hasIdleThread();
        var worker = hasIdleThread ? workers.take(isNew) : null;
        if (worker == null && !policy.isThreadPerTask() && policy.queue().offer(task)) {
            submittersByTask.computeIfAbsent(task, any -> new ArrayDeque<>(1)).add(process);
            startQueuedTasks(); // a custom queue may have blocked until the threads were idle
            return;
        }
        if (!hasIdleThread && activeCount() < policy.maximumPoolSize()) {
            worker = workers.take(isNew);
        }
        if (worker == null) {
            policy.reject(task);
        } else if (isNew) {
            world.submit(activate(task, process, worker));
        } else {
            world.enqueue(activate(task, process, worker));
        }
    }

    private void releaseThreadsOfCrashedProcesses() {
        var crashedTasks = activeTasks.stream()
                .filter(activeTask -> activeTask.process.hasCrashed())
                .toList();
        crashedTasks.forEach(activeTask -> activeTask.freeThread(/* isReusable= */ false));
        if (!crashedTasks.isEmpty()) {
            startQueuedTasks();
        }
    }

    /** Returns whether a core thread is free. As in the JDK, a pool with a core size of zero still gets one thread. */
    private boolean hasIdleThread() {
        return activeCount() < Math.max(1, policy.corePoolSize());
    }

    /** Gives queued tasks to the idle core threads. */
    void startQueuedTasks() {
        boolean hasStarted = true;
        while (hasStarted && hasIdleThread()) {
            hasStarted = maybeStartNextTask();
        }
    }

    /** Returns false if no task is queued, or if there is no thread for it. The task then stays in the queue. */
    private boolean maybeStartNextTask() {
        var worker = policy.queue().isEmpty() ? null : workers.take(/* isNewTask= */ false);
        if (worker == null) {
            return false;
        }
        var next = policy.queue().poll();
        if (next == null) { // a custom queue may hold its tasks back
            worker.release(/* isReusable= */ true);
            return false;
        }
        var processes = submittersByTask.get(next); // null if the application has added the task to the queue itself
        var process = processes == null ? world.process() : processes.remove();
        if (processes != null && processes.isEmpty()) {
            submittersByTask.remove(next);
        }
        world.enqueue(activate(next, process, worker));
        return true;
    }

    /** Counts a task as occupying a thread, and returns the turn that the caller must hand to the event loop. */
    private Turn activate(Runnable task, VirtualProcess process, PoolWorkers.Worker worker) {
        var turn = new ActiveTask(task, process, worker);
        activeTasks.add(turn);
        largestPoolSize = Math.max(largestPoolSize, activeCount());
        return turn;
    }

    /**
     * Notes that the calling task starts to wait for another task. In a pool that {@linkplain PoolPolicy#compensates
     * compensates}, the waiting task does not count toward the pool size until {@link #endJoin}.
     */
    static void beginJoin() {
        adjustJoiningTaskCount(1);
    }

    /** Notes that the wait that began with {@link #beginJoin} is over. */
    static void endJoin() {
        adjustJoiningTaskCount(-1);
    }

    private static void adjustJoiningTaskCount(int delta) {
        var executor = CURRENT_EXECUTOR.get();
        if (executor != null && executor.policy.compensates()) {
            executor.joiningTaskCount += delta;
            executor.startQueuedTasks();
        }
    }

    /** Returns the number of threads that have a task. */
    int activeCount() {
        return activeTasks.size() - joiningTaskCount;
    }

    int largestPoolSize() {
        return largestPoolSize;
    }

    long completedTaskCount() {
        return completedTaskCount;
    }

    long taskCount() {
        return completedTaskCount + activeTasks.size() + policy.queue().size() + delayedTasks.size();
    }

    boolean isIdle() {
        return activeTasks.isEmpty() && policy.queue().isEmpty();
    }

    boolean hasWaitingTasks() {
        return !policy.queue().isEmpty() || !delayedTasks.isEmpty();
    }

    /** Returns whether the calling thread is running a task of this executor. */
    boolean isCurrent() {
        return equals(CURRENT_EXECUTOR.get());
    }

    BlockingQueue<Runnable> queue() {
        return policy.queue();
    }

    /** Returns a copy of the queued tasks, followed by the delayed tasks. */
    BlockingQueue<Runnable> waitingTasks() {
        var queuedTasks = new LinkedBlockingQueue<>(policy.queue());
        delayedTasks.forEach(task -> queuedTasks.add(task.decorated));
        return queuedTasks;
    }

    /** Removes the matching tasks that are queued or delayed. Returns whether there were any. */
    boolean removeIf(Predicate<Runnable> matches) {
        var matchingDelayedTasks = delayedTasks.stream()
                .filter(task -> matches.test(task.decorated))
                .toList();
        matchingDelayedTasks.forEach(Task::cancelTimer);
        return policy.queue().removeIf(matches) || !matchingDelayedTasks.isEmpty();
    }

    /** A task that occupies a thread of the pool: it is in the run queue, running or blocked. */
    private final class ActiveTask implements Turn {
        private final Runnable task;
        private final VirtualProcess process;
        private final PoolWorkers.Worker worker;
        private boolean hasStarted;

        private ActiveTask(Runnable task, VirtualProcess process, PoolWorkers.Worker worker) {
            this.worker = worker;
            this.task = task;
            this.process = process;
        }

        @Override
        public @Nullable VirtualProcess process() {
            return process.hasCrashed() ? null : process; // after a crash the turn must still run, to free the thread
        }

        @Override
        public boolean mayWaitForever() {
            return true;
        }

        @Override
        public String subject() {
            return "the task " + task.getClass().getName() + " of an executor";
        }

        @Override
        public void execute() {
            if (process.hasCrashed()) {
                end(/* isThreadReusable= */ false);
            } else if (activeTasks.contains(this)) {
                hasStarted = true;
                worker.run(this::run);
            }
        }

        private void run() {
            boolean hasReturned = false;
            CURRENT_EXECUTOR.set(WorldExecutor.this);
            try {
                policy.beforeTask(task);
                try {
                    task.run();
                } catch (Throwable thrown) {
                    policy.afterTask(task, thrown);
                    throw thrown;
                }
                policy.afterTask(task, /* thrown= */ null);
                hasReturned = true;
            } finally {
                CURRENT_EXECUTOR.remove();
                completedTaskCount++;
                end(/* isThreadReusable= */ hasReturned);
            }
        }

        /** Frees this task's thread for the next queued task. */
        private void end(boolean isThreadReusable) {
            boolean wasActive = freeThread(isThreadReusable);
            if (wasActive && activeCount() < Math.max(1, policy.maximumPoolSize())) {
                maybeStartNextTask();
            }
            maybeReportTermination();
        }

        /** Returns false if the thread was freed before. */
        private boolean freeThread(boolean isReusable) {
            boolean wasActive = activeTasks.remove(this);
            if (wasActive) {
                worker.release(isReusable);
            }
            return wasActive;
        }
    }

    /** The start and the repetition of a scheduled task, in nanoseconds. A period of zero means no repetition. */
    record Timing(long delay, long period, boolean isFixedRate) {
        static Timing once(long delay, TimeUnit unit) {
            return new Timing(unit.toNanos(delay), /* period= */ 0, /* isFixedRate= */ false);
        }

        static Timing fixedRate(long delay, long period, TimeUnit unit) {
            return periodic(delay, period, unit, /* isFixedRate= */ true);
        }

        static Timing fixedDelay(long delay, long period, TimeUnit unit) {
            return periodic(delay, period, unit, /* isFixedRate= */ false);
        }

        static Timing periodic(long delay, long period, TimeUnit unit, boolean isFixedRate) {
            if (period <= 0) {
                throw new IllegalArgumentException("the period must be positive: " + period + " " + unit);
            }
            return new Timing(unit.toNanos(delay), unit.toNanos(period), isFixedRate);
        }
    }

    /** Schedules a task. The decorator works as {@code ScheduledThreadPoolExecutor#decorateTask} does. */
    <V> ScheduledFuture<V> schedule(
            Callable<V> body, Timing timing, UnaryOperator<RunnableScheduledFuture<V>> decorator) {
        var task = new Task<>(body, timing);
        checkCanSubmit(task);
        task.dueNanos = world.deadlineAfter(timing.delay);
        var decorated = decorator.apply(task);
        task.decorated = decorated;
        if (isShutdown) {
            policy.reject(decorated);
        } else if (task.isPeriodic() && StaticWork.reportIfInInitializer("a periodic task")) {
            // A static initializer runs once per JVM, so later seeds would not have this task. No seed runs it.
            return decorated;
        } else if (timing.delay <= 0) {
            dispatch(decorated, task.process, /* isNew= */ true);
        } else {
            workers.prestart();
            task.startTimer();
        }
        return decorated;
    }

    @Override
    public void shutdown() {
        isShutdown = true;
        for (var task : List.copyOf(delayedTasks)) {
            if (!policy.runsAfterShutdown(task.isPeriodic())) {
                task.cancel(/* mayInterruptIfRunning= */ false);
            }
        }
        maybeReportTermination();
    }

    @Override
    public List<Runnable> shutdownNow() {
        isShutdown = true;
        isStopped = true;
        var unstartedTasks = new ArrayList<Runnable>();
        for (var activeTask : List.copyOf(activeTasks)) {
            if (!activeTask.hasStarted) {
                unstartedTasks.add(activeTask.task);
                activeTask.freeThread(/* isReusable= */ false);
            } else {
                activeTask.worker.interrupt();
            }
        }
        unstartedTasks.addAll(waitingTasks());
        removeIf(any -> true);
        maybeReportTermination();
        return unstartedTasks;
    }

    private void maybeReportTermination() {
        if (!hasReportedTermination && isTerminated()) {
            hasReportedTermination = true;
            workers.retireIdleWorkers();
            policy.onTerminated();
        }
    }

    @Override
    public boolean isShutdown() {
        return isShutdown;
    }

    @Override
    public boolean isTerminated() {
        return isShutdown && isIdle() && delayedTasks.isEmpty();
    }

    @Override
    public boolean awaitTermination(long timeout, TimeUnit unit) throws InterruptedException {
        return WaitHooks.await(world, this::isTerminated, unit.toNanos(timeout), "ExecutorService.awaitTermination");
    }

    /** Implements {@code invokeAll}. The tasks are submitted through the pool, whose methods may be overridden. */
    <T> List<Future<T>> invokeAll(ExecutorService pool, Collection<? extends Callable<T>> tasks, long nanos)
            throws InterruptedException {
        var futures = new ArrayList<Future<T>>();
        try {
            tasks.forEach(task -> futures.add(pool.submit(task)));
            var pendingFutures = new ArrayDeque<>(futures);
            WaitHooks.awaitTasks(
                    world, () -> dropDoneAndCheckEmpty(pendingFutures), nanos, "ExecutorService.invokeAll");
            return futures;
        } finally {
            futures.forEach(future -> future.cancel(/* mayInterruptIfRunning= */ true));
        }
    }

    /**
     * Removes the completed futures from the head of the queue, and returns whether all futures have completed. The
     * event loop evaluates this condition before every step, so the removal saves checking the same futures repeatedly.
     */
    private static boolean dropDoneAndCheckEmpty(Queue<? extends Future<?>> pendingFutures) {
        while (!pendingFutures.isEmpty() && pendingFutures.element().isDone()) {
            pendingFutures.remove();
        }
        return pendingFutures.isEmpty();
    }

    /** Implements {@code invokeAny} without a timeout. */
    <T> T invokeAny(ExecutorService pool, Collection<? extends Callable<T>> tasks)
            throws InterruptedException, ExecutionException {
        try {
            return invokeAny(pool, tasks, NO_TIMEOUT);
        } catch (TimeoutException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    /** Implements {@code invokeAny}: returns the first successful result, and cancels the other tasks. */
    <T> T invokeAny(ExecutorService pool, Collection<? extends Callable<T>> tasks, long nanos)
            throws InterruptedException, ExecutionException, TimeoutException {
        if (tasks.isEmpty()) {
            throw new IllegalArgumentException("invokeAny needs at least one task");
        }
        var firstResult = new CompletableFuture<T>();
        var futures = new ArrayList<Future<Boolean>>();
        try {
            tasks.forEach(task -> futures.add(pool.submit(() -> firstResult.complete(task.call()))));
            var pendingFutures = new ArrayDeque<>(futures);
            boolean isInTime = WaitHooks.awaitTasks(
                    world,
                    () -> firstResult.isDone() || dropDoneAndCheckEmpty(pendingFutures),
                    nanos,
                    "ExecutorService.invokeAny");
            if (!isInTime) {
                throw new TimeoutException("no task succeeded in time");
            }
            if (!firstResult.isDone()) {
                futures.get(0).get(); // throws, because all tasks have failed
            }
            return firstResult.get();
        } finally {
            futures.forEach(future -> future.cancel(/* mayInterruptIfRunning= */ true));
        }
    }

    @Override
    protected <T> RunnableFuture<T> newTaskFor(Callable<T> task) {
        return new Task<>(task, Timing.once(0, TimeUnit.NANOSECONDS));
    }

    @Override
    @RealWorld("Executors.callable starts no thread")
    protected <T extends @Nullable Object> RunnableFuture<T> newTaskFor(Runnable task, T value) {
        return newTaskFor(Executors.callable(task, value));
    }

    /** A task and its result. A thread that waits for the result yields to the event loop. */
    private final class Task<V extends @Nullable Object> extends FutureTask<V> implements RunnableScheduledFuture<V> {
        private final Timing timing;
        private final VirtualProcess process = world.process();
        private final long sequence = nextSequence++;
        /** The task as the pool's decorator has wrapped it. This is the object that is queued and run. */
        private Runnable decorated = this;

        private long dueNanos;
        private EventQueue.@Nullable Event timer;

        private Task(Callable<V> task, Timing timing) {
            super(task);
            this.timing = timing;
        }

        private void startTimer() {
            delayedTasks.add(this);
            timer = world.scheduleTimer(Math.max(0, dueNanos - world.nanos()), this::onDue);
        }

        /**
         * Dispatches this task, after all delayed tasks that were due before it. Timers may fire out of order, because
         * they get random delays, but the JDK starts tasks in the order in which they are due.
         */
        private void onDue() {
            for (var task : List.copyOf(delayedTasks.headSet(this, /* inclusive= */ true))) {
                task.cancelTimer();
                dispatch(task.decorated, task.process, /* isNew= */ false);
            }
        }

        private void cancelTimer() {
            if (delayedTasks.remove(this) && timer != null) {
                timer.cancel();
            }
        }

        @Override
        public void run() {
            if (!isPeriodic()) {
                super.run();
                return;
            }
            boolean hasSucceeded = mayRepeat() && runAndReset();
            if (hasSucceeded && mayRepeat()) { // the task may have shut the pool down
                long latenessNanos = timing.isFixedRate ? world.nanos() - dueNanos : 0;
                dueNanos = world.deadlineAfter(timing.period) - latenessNanos;
                startTimer();
            } else {
                cancel(/* mayInterruptIfRunning= */ false);
            }
        }

        private boolean mayRepeat() {
            if (!isShutdown) {
                return true;
            }
            return !isStopped && policy.runsAfterShutdown(/* isPeriodic= */ true);
        }

        @Override
        public boolean cancel(boolean mayInterruptIfRunning) {
            boolean cancelled = super.cancel(mayInterruptIfRunning);
            if (cancelled) {
                cancelTimer();
                maybeReportTermination();
            }
            return cancelled;
        }

        @Override
        public V get() throws InterruptedException, ExecutionException {
            WaitHooks.await(world, this::isDone, NO_TIMEOUT, "Future.get");
            return super.get();
        }

        @Override
        public V get(long timeout, TimeUnit unit) throws InterruptedException, ExecutionException, TimeoutException {
            if (!WaitHooks.await(world, this::isDone, unit.toNanos(timeout), "Future.get")) {
                throw new TimeoutException("timed out after " + timeout + " " + unit + " of virtual time");
            }
            return super.get();
        }

        @Override
        public boolean isPeriodic() {
            return timing.period > 0;
        }

        @Override
        public long getDelay(TimeUnit unit) {
            return unit.convert(dueNanos - world.nanos(), TimeUnit.NANOSECONDS);
        }

        @Override
        public int compareTo(Delayed other) {
            int order = Long.compare(getDelay(TimeUnit.NANOSECONDS), other.getDelay(TimeUnit.NANOSECONDS));
            return order == 0 && other instanceof Task<?> task ? Long.compare(sequence, task.sequence) : order;
        }
    }
}
