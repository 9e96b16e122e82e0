package io.ringsim.runtime.hooks;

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
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The executor that stands in for a thread pool in one simulation. Its tasks run as turns of the event
 * loop, and its delays use virtual time.
 *
 * <p>At most as many tasks are active (scheduled or blocked) as the executor has threads. The scheduling policy chooses
 * among the active tasks, so a single-threaded executor keeps submission order. An exception from a task passed to
 * {@code execute} ends the run. An exception from a submitted task is stored in its future. A task belongs to the
 * process that submitted it, because hosts share the pools in static fields.
 */
final class WorldExecutor extends AbstractExecutorService implements World.Closing {
    private static final ThreadLocal<@Nullable WorldExecutor> RUNNING = new ThreadLocal<>();

    private final World world;
    private final PoolPolicy policy;
    private final Set<ActiveTask> active = new LinkedHashSet<>();
    private final IdentityHashMap<Runnable, Queue<VirtualProcess>> submitters =
            new IdentityHashMap<>(); // of queued tasks
    private final TreeSet<Task<?>> delayed = new TreeSet<>();
    private long scheduled;
    private long completed;
    private int largest;
    private int compensated; // the number of active tasks that do not count toward the pool size
    private boolean shutdown;
    private boolean stopped;
    private boolean terminated;

    /** The pool sizes, the work queue and the callbacks of an executor. */
    interface PoolPolicy {
        int core();

        /** Returns the maximum pool size. Threads beyond the core size are used only when the queue is full. */
        default int maximum() {
            return core();
        }

        BlockingQueue<Runnable> queue();

        /** Returns whether the real pool is shut down. */
        boolean isShutdown();

        default void reject(Runnable task) {
            throw new RejectedExecutionException("the executor is shut down");
        }

        default void before(Runnable task) {}

        default void after(Runnable task, @Nullable Throwable thrown) {}

        default void terminated() {}

        default boolean runsAfterShutdown(boolean isPeriodic) {
            return !isPeriodic;
        }

        /** Returns whether the pool adds a thread while a task waits for a future, as a fork-join pool does. */
        default boolean compensates() {
            return false;
        }
    }

    /** The policy of a pool with a fixed size, an unbounded queue and no callbacks. */
    record Fixed(int core, boolean isShutdown, boolean compensates, BlockingQueue<Runnable> queue)
            implements PoolPolicy {
        Fixed(int core, boolean isShutdown, boolean compensates) {
            this(core, isShutdown, compensates, new LinkedBlockingQueue<>());
        }
    }

    WorldExecutor(World world, PoolPolicy policy) {
        this.world = world;
        this.policy = policy;
        this.shutdown = policy.isShutdown();
        this.terminated = shutdown;
    }

    @Override
    public void onWorldClosed() {
        queue().clear(); // the pool's real threads must not find these tasks later
    }

    World world() {
        return world;
    }

    @Override
    public void execute(Runnable task) {
        checkCanSubmit(Objects.requireNonNull(task));
        if (shutdown) {
            policy.reject(task);
        } else {
            put(task, world.process(), world::submit);
        }
    }

    private void checkCanSubmit(Runnable task) {
        if (!world.isRunningThread()) {
            throw world.externalCall("the task " + task.getClass().getName() + " for a simulated executor");
        }
        if (world.isClosed()) {
            throw new RejectedExecutionException("the simulation is closed");
        }
    }

    private void put(Runnable task, VirtualProcess process, Consumer<Turn> start) {
        if (!hasIdleThread() && active.removeIf(execution -> execution.process.hasCrashed())) {
            startQueued();
        }
        if (!hasIdleThread() && policy.queue().offer(task)) {
            submitters.computeIfAbsent(task, first -> new ArrayDeque<>(1)).add(process);
            startQueued(); // a custom queue may have blocked until the threads were idle
        } else if (hasIdleThread() || active() < policy.maximum()) {
            start.accept(activate(task, process));
        } else {
            policy.reject(task);
        }
    }

    /** As in the JDK, a pool with a core size of zero still gets one thread. */
    private boolean hasIdleThread() {
        return active() < Math.max(1, policy.core());
    }

    /** Gives queued tasks to the idle core threads. */
    void startQueued() {
        while (hasIdleThread() && !policy.queue().isEmpty()) {
            startNext();
        }
    }

    private void startNext() {
        var next = policy.queue().poll();
        if (next != null) {
            var processes = submitters.get(next); // null if the application has added the task to the queue itself
            var process = processes == null ? world.process() : processes.remove();
            if (processes != null && processes.isEmpty()) {
                submitters.remove(next);
            }
            world.ready(activate(next, process));
        }
    }

    private Turn activate(Runnable task, VirtualProcess process) {
        var turn = new ActiveTask(task, process);
        active.add(turn);
        largest = Math.max(largest, active());
        return turn;
    }

    /** Notes that the calling task starts or stops a wait for which its pool may have to add a thread. */
    static void setJoining(boolean isJoining) {
        var executor = RUNNING.get();
        if (executor != null && executor.policy.compensates()) {
            executor.compensated += isJoining ? 1 : -1;
            executor.startQueued();
        }
    }

    /** Returns the number of threads that have a task. */
    int active() {
        return active.size() - compensated;
    }

    int largest() {
        return largest;
    }

    long completed() {
        return completed;
    }

    long taskCount() {
        return completed + active.size() + policy.queue().size() + delayed.size();
    }

    boolean isIdle() {
        return active.isEmpty() && policy.queue().isEmpty();
    }

    BlockingQueue<Runnable> queue() {
        return policy.queue();
    }

    /** Returns a copy of the queued tasks, followed by the delayed tasks. */
    BlockingQueue<Runnable> waiting() {
        var queuedTasks = new LinkedBlockingQueue<>(policy.queue());
        delayed.forEach(task -> queuedTasks.add(task.decorated));
        return queuedTasks;
    }

    /** Removes the matching tasks that are queued or delayed. Returns whether there were any. */
    boolean removeIf(Predicate<Runnable> matches) {
        var removed =
                delayed.stream().filter(task -> matches.test(task.decorated)).toList();
        removed.forEach(Task::cancelTimer);
        return policy.queue().removeIf(matches) || !removed.isEmpty();
    }

    /** A task that occupies a thread of the pool: it is in the run queue, running or blocked. */
    private final class ActiveTask implements Turn {
        private final Runnable task;
        private final VirtualProcess process;
        private @Nullable Thread thread;

        private ActiveTask(Runnable task, VirtualProcess process) {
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
        public void take() {
            if (process.hasCrashed()) {
                end();
            } else if (active.contains(this)) {
                world.threads().run(this::run);
            }
        }

        private void run() {
            thread = Thread.currentThread();
            RUNNING.set(WorldExecutor.this);
            try {
                policy.before(task);
                try {
                    task.run();
                } catch (Throwable thrown) {
                    policy.after(task, thrown);
                    throw thrown;
                }
                policy.after(task, null);
            } finally {
                RUNNING.remove();
                completed++;
                end();
            }
        }

        private void end() {
            if (active.remove(this) && active() < Math.max(1, policy.maximum())) {
                startNext();
            }
            tryTerminate();
        }
    }

    /** The start and the repetition of a scheduled task, in nanoseconds. A period of zero means no repetition. */
    record Timing(long delay, long period, boolean isFixedRate) {
        static Timing once(long delay, TimeUnit unit) {
            return new Timing(unit.toNanos(delay), 0, false);
        }

        static Timing every(long delay, long period, TimeUnit unit, boolean isFixedRate) {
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
        task.due = world.deadlineAfter(timing.delay);
        var decorated = decorator.apply(task);
        task.decorated = decorated;
        if (shutdown) {
            policy.reject(decorated);
        } else if (task.isPeriodic() && StaticWork.starts("a periodic task")) {
            return decorated; // never runs, as in all later seeds
        } else if (timing.delay <= 0) {
            put(decorated, task.process, world::submit);
        } else {
            task.startTimer();
        }
        return decorated;
    }

    @Override
    public void shutdown() {
        shutdown = true;
        List.copyOf(delayed).stream()
                .filter(task -> !policy.runsAfterShutdown(task.isPeriodic()))
                .forEach(task -> task.cancel(false));
        tryTerminate();
    }

    @Override
    public List<Runnable> shutdownNow() {
        shutdown = true;
        stopped = true;
        var unstarted = new ArrayList<Runnable>();
        for (var execution : List.copyOf(active)) {
            if (execution.thread == null) {
                unstarted.add(execution.task);
                active.remove(execution);
            } else {
                execution.thread.interrupt();
            }
        }
        unstarted.addAll(waiting());
        removeIf(any -> true);
        tryTerminate();
        return unstarted;
    }

    private void tryTerminate() {
        if (!terminated && isTerminated()) {
            terminated = true;
            policy.terminated();
        }
    }

    @Override
    public boolean isShutdown() {
        return shutdown;
    }

    @Override
    public boolean isTerminated() {
        return shutdown && isIdle() && delayed.isEmpty();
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
            var pending = new ArrayDeque<>(futures);
            WaitHooks.awaitTasks(world, () -> areDone(pending), nanos, "ExecutorService.invokeAll");
            return futures;
        } finally {
            futures.forEach(future -> future.cancel(true));
        }
    }

    /** Drops completed futures from the head of the queue, because this check runs before every step. */
    private static boolean areDone(Queue<? extends Future<?>> pending) {
        while (!pending.isEmpty() && pending.element().isDone()) {
            pending.remove();
        }
        return pending.isEmpty();
    }

    /** Implements {@code invokeAny} without a timeout. */
    <T> T invokeAny(ExecutorService pool, Collection<? extends Callable<T>> tasks)
            throws InterruptedException, ExecutionException {
        try {
            return invokeAny(pool, tasks, Long.MAX_VALUE);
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
        var first = new CompletableFuture<T>();
        var futures = new ArrayList<Future<Boolean>>();
        try {
            tasks.forEach(task -> futures.add(pool.submit(() -> first.complete(task.call()))));
            var pending = new ArrayDeque<>(futures);
            if (!WaitHooks.awaitTasks(
                    world, () -> first.isDone() || areDone(pending), nanos, "ExecutorService.invokeAny")) {
                throw new TimeoutException("no task succeeded in time");
            }
            if (!first.isDone()) {
                futures.get(0).get(); // throws, because all tasks have failed
            }
            return first.get();
        } finally {
            futures.forEach(future -> future.cancel(true));
        }
    }

    @Override
    protected <T> RunnableFuture<T> newTaskFor(Callable<T> task) {
        return new Task<>(task, new Timing(0, 0, false));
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
        private final long sequence = scheduled++;
        private Runnable decorated = this;
        private long due;
        private EventQueue.@Nullable Event timer;

        private Task(Callable<V> task, Timing timing) {
            super(task);
            this.timing = timing;
        }

        private void startTimer() {
            delayed.add(this);
            timer = world.timer(Math.max(0, due - world.nanos()), this::onDue);
        }

        /** Releases earlier tasks first: timers get random delays, but the JDK starts tasks in the order they are due. */
        private void onDue() {
            for (var task : List.copyOf(delayed.headSet(this, true))) {
                task.cancelTimer();
                put(task.decorated, task.process, world::ready);
            }
        }

        private void cancelTimer() {
            if (delayed.remove(this) && timer != null) {
                timer.cancel();
            }
        }

        @Override
        public void run() {
            if (!isPeriodic()) {
                super.run();
            } else if (mayRepeat() && runAndReset() && mayRepeat()) {
                long late = timing.isFixedRate ? world.nanos() - due : 0;
                due = world.deadlineAfter(timing.period) - late;
                startTimer();
            } else {
                cancel(false);
            }
        }

        private boolean mayRepeat() {
            return !shutdown || (!stopped && policy.runsAfterShutdown(true));
        }

        @Override
        public boolean cancel(boolean mayInterruptIfRunning) {
            boolean cancelled = super.cancel(mayInterruptIfRunning);
            if (cancelled) {
                cancelTimer();
                tryTerminate();
            }
            return cancelled;
        }

        @Override
        public V get() throws InterruptedException, ExecutionException {
            WaitHooks.await(world, this::isDone, Long.MAX_VALUE, "Future.get");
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
            return unit.convert(due - world.nanos(), TimeUnit.NANOSECONDS);
        }

        @Override
        public int compareTo(Delayed other) {
            int order = Long.compare(getDelay(TimeUnit.NANOSECONDS), other.getDelay(TimeUnit.NANOSECONDS));
            return order == 0 && other instanceof Task<?> task ? Long.compare(sequence, task.sequence) : order;
        }
    }
}
