package io.ringsim.storage.engine;

import static java.util.Objects.requireNonNull;

import io.ringsim.storage.memtable.OpOrder;
import io.ringsim.storage.table.Io;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;

/**
 * An {@link Io} that runs disk tasks on an executor. Commit log, flush and compaction tasks each have a serial queue,
 * and reads run concurrently. On a simulated disk, a task's callback and the next task of its queue wait until the
 * simulated disk time has passed.
 */
public final class ExecutorIo implements Io {
    /** A scheduler that runs a task after a delay. */
    @FunctionalInterface
    public interface Timer {
        void schedule(Duration delay, Runnable task);
    }

    private final Executor executor;
    private final Timer timer;
    private final LongSupplier extraNanos;
    private final SerialQueue log = new SerialQueue();
    private final SerialQueue flush = new SerialQueue();
    private final SerialQueue compaction = new SerialQueue();

    private final ReentrantLock lock = new ReentrantLock();
    private final Condition idle = lock.newCondition();
    /** The number of tasks currently running. */
    private int running;

    private boolean isShutDown;

    /**
     * Creates an instance that runs tasks on the executor.
     *
     * @param extraNanos returns the simulated duration, in nanoseconds, of the disk operations since the previous call,
     *     or {@link Long#MAX_VALUE} if they never complete; always 0 for a real disk
     */
    public ExecutorIo(Executor executor, Timer timer, LongSupplier extraNanos) {
        this.executor = executor;
        this.timer = timer;
        this.extraNanos = extraNanos;
    }

    @Override
    public <T> void runAfter(Duration delay, TaskQueue queue, Task<? extends T> task, Outcome<? super T> then) {
        if (delay.isZero()) {
            run(queue, task, then);
        } else {
            timer.schedule(delay, () -> run(queue, task, then));
        }
    }

    /** Waits for the barrier without blocking a thread, so that virtual time can pass. */
    @Override
    public <T> void runAfter(OpOrder.Barrier barrier, Task<? extends T> task, Outcome<? super T> then) {
        Runnable work = () -> perform(task, then, flush::startNext);
        flush.add(() -> {
            if (barrier.isPassed()) {
                work.run();
            } else {
                barrier.whenPassed(() -> executor.execute(work));
            }
        });
    }

    @Override
    public <T> void run(TaskQueue queue, Task<? extends T> task, Outcome<? super T> then) {
        switch (queue) {
            case READ -> read(executor, task, then);
            case LOG -> log.run(task, then);
            case FLUSH -> flush.run(task, then);
            case COMPACTION -> compaction.run(task, then);
        }
    }

    /** Runs a task of the read queue on the given executor. */
    public <T> void read(Executor reader, Task<? extends T> task, Outcome<? super T> then) {
        reader.execute(() -> perform(task, then, () -> {}));
    }

    /** A queue whose tasks run one at a time, in submission order. */
    private final class SerialQueue {
        private final Queue<Runnable> queue = new ArrayDeque<>();
        private boolean isActive;

        private <T> void run(Task<? extends T> task, Outcome<? super T> then) {
            add(() -> perform(task, then, this::startNext));
        }

        /** Queues work, which must call {@link #startNext} when it has finished. */
        private void add(Runnable work) {
            synchronized (this) {
                queue.add(work);
                if (isActive) {
                    return;
                }
                isActive = true;
            }
            startNext();
        }

        private void startNext() {
            Runnable work;
            synchronized (this) {
                work = queue.poll();
                isActive = work != null;
            }
            if (work != null) {
                executor.execute(work);
            }
        }
    }

    /**
     * Stops starting tasks, and blocks until the running tasks have finished. The callbacks of tasks that never started
     * are not invoked. Must not be called from a task.
     */
    public void shutdown() {
        lock.lock();
        try {
            isShutDown = true;
            while (running > 0) {
                idle.awaitUninterruptibly();
            }
        } finally {
            lock.unlock();
        }
    }

    private <T> void perform(Task<? extends T> task, Outcome<? super T> then, Runnable releaseQueue) {
        if (tryStartTask()) {
            Runnable outcome;
            try {
                outcome = runCapturingOutcome(task, then);
            } catch (RuntimeException bug) {
                // Fail the callback and release the queue before rethrowing.
                completeAfterDiskTime(() -> then.failed(new IOException("internal error: " + bug, bug)), releaseQueue);
                throw bug;
            } finally {
                finishTask();
            }
            completeAfterDiskTime(outcome, releaseQueue);
        }
    }

    private boolean tryStartTask() {
        lock.lock();
        try {
            if (isShutDown) {
                return false;
            }
            running++;
            return true;
        } finally {
            lock.unlock();
        }
    }

    private void finishTask() {
        lock.lock();
        try {
            running--;
            idle.signalAll();
        } finally {
            lock.unlock();
        }
    }

    /** Runs the task, and returns an action that passes its result or failure to the callback. */
    private static <T> Runnable runCapturingOutcome(Task<? extends T> task, Outcome<? super T> then) {
        try {
            T result = task.run();
            return () -> then.succeeded(result);
        } catch (IOException failure) {
            return () -> then.failed(failure);
        } catch (UncheckedIOException wrapped) {
            var failure = requireNonNull(wrapped.getCause());
            return () -> then.failed(failure);
        }
    }

    private void completeAfterDiskTime(Runnable outcome, Runnable releaseQueue) {
        // Long.MAX_VALUE means that the simulated disk hangs: the callback never runs, and the queue stays blocked.
        long diskNanos = extraNanos.getAsLong();
        if (diskNanos == 0) {
            finish(outcome, releaseQueue);
        } else if (diskNanos != Long.MAX_VALUE) {
            timer.schedule(Duration.ofNanos(diskNanos), () -> finish(outcome, releaseQueue));
        }
    }

    private static void finish(Runnable outcome, Runnable releaseQueue) {
        try {
            outcome.run();
        } finally {
            releaseQueue.run();
        }
    }
}
