package io.ringsim.runtime;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.AbstractExecutorService;
import java.util.concurrent.Callable;
import java.util.concurrent.Delayed;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.RunnableFuture;
import java.util.concurrent.RunnableScheduledFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * The executor that {@link java.util.concurrent.Executors} returns in a simulation. Its tasks run as turns of the event
 * loop, and its delays use virtual time.
 *
 * <p>At most as many tasks are active (scheduled or blocked) as the executor has threads. The scheduling policy chooses
 * among the active tasks, so a single-threaded executor keeps submission order. An exception from a task passed to
 * {@code execute} ends the run. An exception from a submitted task is stored in its future.
 */
final class WorldExecutor extends AbstractExecutorService implements ScheduledExecutorService {
    private final World world;
    private final VirtualProcess process;
    private final PoolPolicy policy;
    private final Set<ReadyTask> ready = new LinkedHashSet<>();
    private final Set<Task<?>> delayed = new LinkedHashSet<>();
    private final Set<Thread> busy = new LinkedHashSet<>();
    private boolean shutdown;

    /** The pool sizes, the work queue and the rejection policy of an executor. */
    interface PoolPolicy {
        int core();

        /** Returns the maximum pool size. Threads beyond the core size are used only when the queue is full. */
        int maximum();

        Queue<Runnable> queue();

        default void reject(Runnable task) {
            throw new RejectedExecutionException("the executor is shut down");
        }

        default void run(Runnable task) {
            task.run();
        }
    }

    private record Fixed(int core, Queue<Runnable> queue) implements PoolPolicy {
        private Fixed {
            if (core < 1) {
                throw new IllegalArgumentException("an executor needs at least one thread, but got " + core);
            }
        }

        @Override
        public int maximum() {
            return core;
        }
    }

    WorldExecutor(World world, int threads) {
        this(world, new Fixed(threads, new ArrayDeque<>()));
    }

    WorldExecutor(World world, PoolPolicy policy) {
        this.world = world;
        this.process = world.process();
        this.policy = policy;
    }

    @Override
    public void execute(Runnable task) {
        checkCanSubmit(task);
        if (shutdown) {
            policy.reject(task);
        } else {
            put(task);
        }
    }

    private void checkCanSubmit(Runnable task) {
        if (!world.isRunningThread()) {
            throw world.pendingErrors.externalCall(
                    "the task " + task.getClass().getName() + " for a simulated executor");
        }
        if (world.isClosed()) {
            throw new RejectedExecutionException("the simulation is closed");
        }
    }

    private void put(Runnable task) {
        int taken = active();
        if (taken >= policy.core() && policy.queue().offer(task)) {
            return;
        }
        if (taken < policy.maximum()) {
            world.submit(assign(task));
        } else {
            policy.reject(task);
        }
    }

    /** Returns the number of threads that have a task. */
    int active() {
        return ready.size() + busy.size();
    }

    private Turn assign(Runnable task) {
        var turn = new ReadyTask(task);
        ready.add(turn);
        return turn;
    }

    /** A task that is assigned to a thread and is in the run queue. */
    private final class ReadyTask implements Turn {
        private final Runnable task;

        private ReadyTask(Runnable task) {
            this.task = task;
        }

        @Override
        public VirtualProcess process() {
            return process;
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
            if (ready.remove(this)) {
                world.threads.run(this::run);
            }
        }

        private void run() {
            busy.add(Thread.currentThread());
            try {
                policy.run(task);
            } finally {
                busy.remove(Thread.currentThread());
                var next = policy.queue().poll();
                if (next != null) {
                    world.loop.ready(assign(next));
                }
            }
        }
    }

    @Override
    public ScheduledFuture<?> schedule(Runnable task, long delay, TimeUnit unit) {
        return scheduleTask(new Task<@Nullable Object>(task, null, 0), unit.toNanos(delay));
    }

    @Override
    public <V> ScheduledFuture<V> schedule(Callable<V> task, long delay, TimeUnit unit) {
        return scheduleTask(new Task<>(task, 0), unit.toNanos(delay));
    }

    @Override
    public ScheduledFuture<?> scheduleAtFixedRate(Runnable task, long delay, long period, TimeUnit unit) {
        return every(task, delay, period, unit);
    }

    /** Tasks take no virtual time, so fixed delay and fixed rate are equivalent. */
    @Override
    public ScheduledFuture<?> scheduleWithFixedDelay(Runnable task, long delay, long pause, TimeUnit unit) {
        return every(task, delay, pause, unit);
    }

    private ScheduledFuture<?> every(Runnable task, long delay, long period, TimeUnit unit) {
        if (period <= 0) {
            throw new IllegalArgumentException("the period must be positive: " + period + " " + unit);
        }
        return scheduleTask(
                new Task<@Nullable Object>(task, null, Math.max(1, unit.toNanos(period))), unit.toNanos(delay));
    }

    private <V extends @Nullable Object> Task<V> scheduleTask(Task<V> task, long nanos) {
        checkCanSubmit(task);
        if (shutdown) {
            policy.reject(task);
        }
        task.waitFor(nanos);
        return task;
    }

    /** Cancels periodic tasks. Delayed one-shot tasks still run, as in the JDK. */
    @Override
    public void shutdown() {
        shutdown = true;
        List.copyOf(delayed).stream().filter(Task::isPeriodic).forEach(task -> task.cancel(false));
    }

    @Override
    public List<Runnable> shutdownNow() {
        shutdown = true;
        var unstarted = new ArrayList<Runnable>();
        ready.forEach(turn -> unstarted.add(turn.task));
        unstarted.addAll(policy.queue());
        unstarted.addAll(delayed);
        ready.clear();
        policy.queue().clear();
        delayed.forEach(Task::cancelTimer);
        delayed.clear();
        busy.forEach(Thread::interrupt);
        return unstarted;
    }

    @Override
    public boolean isShutdown() {
        return shutdown;
    }

    @Override
    public boolean isTerminated() {
        return shutdown && busy.isEmpty() && ready.isEmpty() && policy.queue().isEmpty() && delayed.isEmpty();
    }

    @Override
    public boolean awaitTermination(long timeout, TimeUnit unit) throws InterruptedException {
        return WaitHooks.await(world, this::isTerminated, unit.toNanos(timeout), "ExecutorService.awaitTermination");
    }

    /** Runs the tasks sequentially until one succeeds. */
    @Override
    public <T> T invokeAny(Collection<? extends Callable<T>> tasks) throws InterruptedException, ExecutionException {
        ExecutionException last = null;
        for (var task : tasks) {
            try {
                return submit(task).get();
            } catch (ExecutionException failed) {
                last = failed;
            }
        }
        if (last == null) {
            throw new IllegalArgumentException("invokeAny needs at least one task");
        }
        throw last;
    }

    @Override
    public <T> T invokeAny(Collection<? extends Callable<T>> tasks, long timeout, TimeUnit unit)
            throws InterruptedException, ExecutionException {
        return invokeAny(tasks);
    }

    @Override
    protected <T> RunnableFuture<T> newTaskFor(Callable<T> task) {
        return new Task<>(task, 0);
    }

    @Override
    protected <T extends @Nullable Object> RunnableFuture<T> newTaskFor(Runnable task, T value) {
        return new Task<>(task, value, 0);
    }

    /** A task and its result. A thread that waits for the result yields to the event loop. */
    private final class Task<V extends @Nullable Object> extends FutureTask<V> implements RunnableScheduledFuture<V> {
        private final long period;
        private long due;
        private EventQueue.@Nullable Event timer;

        private Task(Callable<V> task, long period) {
            super(task);
            this.period = period;
        }

        private Task(Runnable task, @Nullable V value, long period) {
            super(task, value);
            this.period = period;
        }

        private void waitFor(long nanos) {
            due = world.deadlineAfter(nanos);
            delayed.add(this);
            timer = world.timer(nanos, () -> {
                delayed.remove(this);
                put(this);
            });
        }

        private void cancelTimer() {
            if (timer != null) {
                timer.cancel();
            }
        }

        @Override
        public void run() {
            if (period == 0) {
                super.run();
            } else if (runAndReset()) {
                if (shutdown) {
                    cancel(false);
                } else {
                    waitFor(period);
                }
            }
        }

        @Override
        public boolean cancel(boolean mayInterruptIfRunning) {
            boolean cancelled = super.cancel(mayInterruptIfRunning);
            if (cancelled && delayed.remove(this)) {
                cancelTimer();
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
            return period > 0;
        }

        @Override
        public long getDelay(TimeUnit unit) {
            return unit.convert(due - world.clock.nanos(), TimeUnit.NANOSECONDS);
        }

        @Override
        public int compareTo(Delayed other) {
            return Long.compare(getDelay(TimeUnit.NANOSECONDS), other.getDelay(TimeUnit.NANOSECONDS));
        }
    }
}
