package io.ringsim.runtime;

import java.util.IdentityHashMap;
import java.util.concurrent.locks.LockSupport;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * Simulates the threads that application code starts. The {@code Thread} object is never really started: a simulation
 * thread takes its name and executes its {@code run} method as a task.
 */
@RealWorld("handles the JDK's Thread objects without starting them")
@API(status = API.Status.INTERNAL)
public final class StartedThreads {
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
        var work = new Work();
        if (workByThread.putIfAbsent(thread, work) != null) {
            throw new IllegalThreadStateException("thread \"" + thread.getName() + "\" was already started");
        }
        world.threads.execute(() -> run(thread, work));
    }

    private void run(Thread thread, Work work) {
        var worker = Thread.currentThread();
        var workerName = worker.getName();
        worker.setName(thread.getName());
        work.worker = worker;
        threadsByWorker.put(worker, thread);
        if (work.hasPermit) {
            world.threads.givePermit(worker);
        }
        if (work.isInterrupted) {
            worker.interrupt();
        }
        try {
            ((Runnable) thread).run();
        } catch (Exception uncaught) {
            var handler = thread.getUncaughtExceptionHandler();
            if (handler == null || handler instanceof ThreadGroup) {
                throw uncaught;
            }
            handler.uncaughtException(thread, uncaught);
        } finally {
            worker.setName(workerName);
            work.worker = null;
            threadsByWorker.remove(worker);
            work.hasEnded = true;
        }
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
