package io.ringsim.cql.server;

import io.ringsim.cql.response.CqlError;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs the computations of one connection's requests, in order, on the statement dispatcher. No actor waits for them,
 * and many requests of one client occupy one thread. A slow task keeps its thread, and the queue continues on another.
 * Virtual time does not advance within a task, so a simulation has no slow tasks. Thread-safe.
 */
final class RequestQueue implements Executor {
    /** The number of slow tasks that the queues of a node may leave behind: a quarter of the threads of the dispatcher. */
    static final int MAX_SLOW_TASKS = 16;

    /** The time after which a task is slow, and after which a busy queue lets other queues use its thread. */
    private static final long SLICE_NANOS = Duration.ofMillis(50).toNanos();

    /** The time after which a slow task fails, if the node has too many others. */
    private static final long OVERLOAD_NANOS = Duration.ofSeconds(1).toNanos();

    /**
     * The resources that the queues of a node share.
     *
     * @param clock returns the monotonic time in nanoseconds
     * @param timeout the time limit of a request
     */
    record Shared(Executor dispatcher, LongSupplier clock, Duration timeout, Semaphore slowTasks) {}

    private final Shared shared;
    private final Queue<Runnable> tasks = new ArrayDeque<>();
    private boolean isScheduled;
    private volatile boolean isClosed;

    /** The thread of the task that the queue waits for. Only this thread uses {@link #taskStart}. */
    private volatile @Nullable Thread owner;

    private long taskStart;

    RequestQueue(Shared shared) {
        this.shared = shared;
    }

    /** Returns the deadline of a request that arrives now. */
    Deadline newDeadline() {
        return new Deadline(this, shared.clock(), shared.timeout());
    }

    /** Records that the client has disconnected. The remaining tasks still run, but their deadlines are shorter. */
    void close() {
        isClosed = true;
    }

    boolean isClosed() {
        return isClosed;
    }

    @Override
    public void execute(Runnable task) {
        if (add(task)) {
            shared.dispatcher().execute(this::drain);
        }
    }

    /** Adds a task, and returns true if the queue was idle. */
    private synchronized boolean add(Runnable task) {
        tasks.add(task);
        boolean wasIdle = !isScheduled;
        isScheduled = true;
        return wasIdle;
    }

    private synchronized @Nullable Runnable poll() {
        isScheduled = !tasks.isEmpty();
        return tasks.poll();
    }

    /** Runs tasks for one time slice. They are stages of futures, and so throw nothing. */
    private void drain() {
        long start = shared.clock().getAsLong();
        for (taskStart = start;
                taskStart - start < SLICE_NANOS;
                taskStart = shared.clock().getAsLong()) {
            var task = poll();
            if (task == null) {
                return;
            }
            owner = Thread.currentThread();
            task.run();
            if (!Thread.currentThread().equals(owner)) {
                shared.slowTasks().release();
                return;
            }
            owner = null;
        }
        shared.dispatcher().execute(this::drain);
    }

    /**
     * Continues the queue on another thread if the calling task is slow.
     *
     * @throws CqlError OVERLOADED if the task cannot be left behind, and has delayed the queue for too long
     */
    void detachIfSlow(long now) {
        if (!Thread.currentThread().equals(owner) || now - taskStart < SLICE_NANOS) {
            return;
        } else if (shared.slowTasks().tryAcquire()) {
            owner = null;
            shared.dispatcher().execute(this::drain);
        } else if (now - taskStart >= OVERLOAD_NANOS) {
            throw CqlError.overloaded("Server is in overloaded state. Too many slow statements are running");
        }
    }
}
