package io.ringsim.runtime;

import java.util.IdentityHashMap;
import java.util.Objects;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * Simulates the threads that application code and pools start. The {@code Thread} object is never really started: a
 * simulation thread takes on its {@link ThreadContext} and executes its {@code run} method as a task.
 */
@RealWorld("handles the JDK's Thread objects without starting them")
@API(status = API.Status.INTERNAL)
public final class StartedThreads {
    private static final ThreadLocal<Boolean> IS_ISOLATED = ThreadLocal.withInitial(() -> false);

    private final World world;
    private final IdentityHashMap<Thread, Work> workByThread = new IdentityHashMap<>();
    private final IdentityHashMap<Thread, Thread> threadsByWorker = new IdentityHashMap<>();

    StartedThreads(World world) {
        this.world = world;
    }

    /** The execution state of one application thread. */
    private static final class Work {
        private @Nullable Thread worker;
        // An interrupt or unpark that arrives before a worker runs the thread is kept here, and passed on to the
        // worker.
        private boolean isInterrupted;
        private boolean hasPermit;
        private boolean hasEnded;
    }

    public void start(Thread thread) {
        register(thread);
        world.threads.execute(() -> run(thread, thread, /* hasEnded= */ () -> true));
    }

    /** Makes a thread alive without scheduling it. */
    public void register(Thread thread) {
        if (workByThread.putIfAbsent(thread, new Work()) != null) {
            throw new IllegalThreadStateException("thread \"" + thread.getName() + "\" was already started");
        }
    }

    /**
     * Runs the body on the calling thread, which meanwhile stands in for a registered thread.
     *
     * @param hasEnded tells afterwards whether the thread has ended. A pool's thread runs again for its next task.
     */
    public void run(Thread thread, Runnable body, BooleanSupplier hasEnded) {
        var work = Objects.requireNonNull(workByThread.get(thread));
        var worker = Thread.currentThread();
        work.worker = worker;
        threadsByWorker.put(worker, thread);
        if (work.hasPermit) {
            world.threads.givePermit(worker);
        }
        if (work.isInterrupted) {
            worker.interrupt();
        }
        work.hasPermit = false;
        work.isInterrupted = false;
        var workerContext = ThreadContext.of(worker);
        ThreadContext.of(thread).applyTo(worker);
        try {
            world.runOnTaskThread(() -> runAndHandleException(thread, body));
        } finally {
            work.worker = null;
            threadsByWorker.remove(worker);
            work.hasEnded = hasEnded.getAsBoolean();
            ThreadContext.of(thread).withLocalsOf(work.hasEnded ? null : worker).applyTo(thread);
            workerContext.applyTo(worker);
        }
    }

    private static void runAndHandleException(Thread thread, Runnable body) {
        try {
            body.run();
        } catch (Exception uncaught) {
            var handler = thread.getUncaughtExceptionHandler();
            if (handler == null || handler instanceof ThreadGroup) {
                throw uncaught;
            }
            handler.uncaughtException(thread, uncaught);
        }
    }

    /** Ends a pool's thread, unless it is running. */
    public void endIfIdle(Thread thread) {
        var work = Objects.requireNonNull(workByThread.get(thread));
        work.hasEnded = work.worker == null;
    }

    /** Runs a task without thread-local values, as the JDK's common pool may, and discards the values that it sets. */
    public void runIsolated(Runnable task) {
        var worker = Thread.currentThread();
        var workerContext = ThreadContext.of(worker);
        workerContext.withLocalsOf(null).applyTo(worker);
        IS_ISOLATED.set(true);
        try {
            world.runOnTaskThread(task);
        } finally {
            workerContext.applyTo(worker);
        }
    }

    /** Returns whether the calling code is a task of {@link #runIsolated}, which the JDK would run in a common pool. */
    public static boolean isInIsolatedTask() {
        return IS_ISOLATED.get();
    }

    /** Gives a thread the thread-local values, name and context class loader of another one. */
    public static void copyContext(Thread from, Thread to) {
        ThreadContext.of(from).applyTo(to);
    }

    public boolean contains(Thread thread) {
        return workByThread.containsKey(thread);
    }

    public boolean isAlive(Thread thread) {
        var work = workByThread.get(thread);
        return work == null ? thread.isAlive() : !work.hasEnded;
    }

    public void interrupt(Thread thread) {
        thread.interrupt(); // sets the interrupt status on the application's Thread object too
        var work = workByThread.get(thread);
        if (work == null) {
            return;
        }
        if (work.worker != null) {
            work.worker.interrupt();
        } else {
            work.isInterrupted = true;
        }
    }

    /** Returns the application's thread that a worker is running, or else the worker. */
    public Thread applicationThreadOf(Thread worker) {
        return threadsByWorker.getOrDefault(worker, worker);
    }

    /** Returns the worker that is running an application's thread, or else that thread. */
    public Thread workerOf(Thread thread) {
        var work = workByThread.get(thread);
        return work == null || work.worker == null ? thread : work.worker;
    }

    /** Implements {@code LockSupport.unpark}. */
    public void unpark(Thread thread) {
        var work = workByThread.get(thread);
        if (work != null && work.worker == null) {
            work.hasPermit = true;
        } else if (world.threads.contains(workerOf(thread))) {
            world.threads.givePermit(workerOf(thread));
        } else {
            LockSupport.unpark(thread);
        }
    }
}
