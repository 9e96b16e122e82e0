package io.ringsim.runtime.hooks;

import io.ringsim.runtime.RealWorld;
import io.ringsim.runtime.StartedThreads;
import io.ringsim.runtime.TaskThread;
import io.ringsim.runtime.World;
import java.util.ArrayDeque;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ForkJoinWorkerThread;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The threads of a pool in one simulation. They come from the pool's factory, and are created, reused and retired by
 * the rules of {@code ThreadPoolExecutor}. A worker keeps its thread-local values from one task to the next.
 *
 * <p>An idle worker has no timer, which would be an event of every run. An expired worker is retired when a task is
 * submitted, or when the application asks whether a thread of the pool is alive or joins one.
 */
@RealWorld("handles the JDK's Thread objects without starting them")
final class PoolWorkers {
    /** The JDK's default thread names. Their numbers depend on what ran earlier in the JVM, and are replaced. */
    private static final Pattern DEFAULT_NAME = Pattern.compile("(pool|ForkJoinPool)-\\d+-(thread|worker)-\\d+");

    private static final StackWalker STACK = StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE);
    private static final Number POOL_COUNTER = new AtomicLong(); // the key of each simulation's count of pools
    private static final long NEVER = Long.MAX_VALUE;

    private final World world;
    private final WorldExecutor.PoolPolicy policy;
    private final WorldExecutor executor;
    private final ArrayDeque<Worker> idleWorkers = new ArrayDeque<>(); // the longest idle first
    private int size;
    private int createdCount;
    private long poolNumber;

    PoolWorkers(World world, WorldExecutor.PoolPolicy policy, WorldExecutor executor) {
        this.world = world;
        this.policy = policy;
        this.executor = executor;
    }

    /** Returns the pool of each worker's thread, until the worker is retired. */
    private static Map<Thread, PoolWorkers> poolsByThread(World world) {
        return world.stateOf(PoolWorkers.class, IdentityHashMap::new);
    }

    /** Implements {@code Thread.isAlive} for any thread. */
    static boolean isAlive(World world, Thread thread) {
        var pool = poolsByThread(world).get(thread);
        if (pool != null) {
            pool.retireExpiredWorkers();
        }
        return world.startedThreads().isAlive(thread);
    }

    /** Implements {@code Thread.join} for any simulated thread. It wakes whenever a worker of the same pool expires. */
    static void join(World world, Thread thread, long nanos) throws InterruptedException {
        long deadline = world.deadlineAfter(nanos);
        while (isAlive(world, thread) && world.nanos() < deadline) {
            var pool = poolsByThread(world).get(thread);
            long wakeTime = pool == null ? deadline : Math.min(deadline, pool.nextExpiry());
            WaitHooks.await(
                    world,
                    () -> !world.startedThreads().isAlive(thread) || (pool != null && pool.nextExpiry() < wakeTime),
                    wakeTime == NEVER ? WaitHooks.NO_TIMEOUT : wakeTime - world.nanos(),
                    "Thread.join");
        }
    }

    /**
     * Returns the worker for a new or a queued task, or null if none is idle and the factory refuses to create one. A
     * new worker inherits the thread-local values of the calling thread.
     */
    @Nullable
    Worker take(boolean isNewTask) {
        boolean grows = false;
        // A fork-join pool, which is the kind that compensates, adds a thread only if none is idle.
        if (isNewTask && !policy.compensates()) {
            retireExpiredWorkers();
            grows = size < policy.corePoolSize();
        }
        var created = grows || idleWorkers.isEmpty() ? newWorker() : null;
        return created == null ? idleWorkers.poll() : created;
    }

    private @Nullable Worker newWorker() {
        var worker = new AtomicReference<Worker>(); // the factory needs the body before the worker can exist
        Runnable body = () -> Objects.requireNonNull(worker.get()).runTasks();
        var thread = policy.newThread(body);
        if (thread != null) {
            worker.set(new Worker(ThreadHooks.toSimulatableThread(thread, body)));
        }
        return worker.get();
    }

    private void retireExpiredWorkers() {
        while (nextExpiry() <= world.nanos()) {
            idleWorkers.remove().retire();
        }
    }

    /** Returns the virtual time at which the JDK would end the worker that has been idle longest, as things stand. */
    private long nextExpiry() {
        var worker = idleWorkers.peek();
        boolean isNeeded = policy.compensates() ? !executor.isIdle() : size == 1 && executor.hasWaitingTasks();
        if (worker == null || isNeeded) {
            return NEVER;
        }
        boolean isDismissed = executor.isShutdown() && !executor.hasWaitingTasks();
        long keepAliveNanos = isDismissed ? 0 : policy.keepAliveNanos(size);
        return worker.idleSinceNanos + Math.min(keepAliveNanos, NEVER - worker.idleSinceNanos);
    }

    /** Adds an idle worker if the pool has fewer than its core size. Returns whether it did. */
    boolean prestart() {
        var worker = size < policy.corePoolSize() ? newWorker() : null;
        return worker != null && idleWorkers.add(worker);
    }

    void retireIdleWorkers() {
        idleWorkers.forEach(Worker::retire);
        idleWorkers.clear();
    }

    /**
     * A thread of the pool. If the factory has wrapped the worker in other code, the worker keeps a real thread between
     * tasks, because that code must run only once. Other workers borrow a real thread for each task, which is cheaper.
     */
    final class Worker {
        private final Thread thread;
        private @Nullable Runnable task;
        private @Nullable TaskThread parkedThread;
        private @Nullable Boolean isWrapped;
        private long idleSinceNanos = world.nanos();
        private boolean isRetired;

        private Worker(Thread thread) {
            this.thread = thread;
            size++;
            createdCount++;
            var name = DEFAULT_NAME.matcher(thread.getName());
            if (name.matches()) {
                poolNumber = poolNumber == 0 ? world.incrementCounter(POOL_COUNTER) : poolNumber;
                thread.setName(name.group(1) + "-" + poolNumber + "-" + name.group(2) + "-" + createdCount);
            }
            world.startedThreads().register(thread);
            poolsByThread(world).put(thread, PoolWorkers.this);
        }

        /** Runs a task until it finishes or blocks. The task must end with {@link #release}. */
        void run(Runnable next) {
            task = next;
            if (parkedThread == null) {
                world.threads().run(() -> world.startedThreads().run(thread, this::runThread, () -> isRetired));
            } else {
                world.threads().resume(parkedThread);
            }
        }

        private void runThread() {
            if (thread instanceof ForkJoinWorkerThread) { // its run method would join the real pool
                invokeOverride("onStart");
                runTasks();
                invokeOverride("onTermination", Throwable.class);
            } else {
                ((Runnable) thread).run();
            }
        }

        /** Calls a protected callback of {@code ForkJoinWorkerThread} with null arguments, if a subclass overrides it. */
        private void invokeOverride(String name, Class<?>... parameters) {
            for (Class<?> type = thread.getClass(); type.getClassLoader() != null; type = type.getSuperclass()) {
                try {
                    var method = type.getDeclaredMethod(name, parameters);
                    method.setAccessible(true);
                    method.invoke(thread, new Object[parameters.length]);
                    return;
                } catch (NoSuchMethodException inherited) {
                    // try the superclass
                } catch (ReflectiveOperationException failed) {
                    throw new IllegalStateException(name + " of " + thread.getName() + " failed", failed);
                }
            }
        }

        private void runTasks() {
            while (task != null) {
                var current = task;
                task = null;
                if (isWrapped != null) { // not the first task
                    Thread.interrupted(); // clears an interrupt of the idle thread
                }
                current.run();
                if (!isRetired && isWrapped()) {
                    parkedThread = (TaskThread) Thread.currentThread();
                    world.threads().park();
                    parkedThread = null;
                }
            }
        }

        private boolean isWrapped() {
            if (isWrapped == null) {
                isWrapped = hasCallbacks()
                        || STACK.walk(frames -> frames.map(StackWalker.StackFrame::getDeclaringClass)
                                .takeWhile(type -> type != StartedThreads.class)
                                .anyMatch(type -> type.getNestHost() != PoolWorkers.class && type != Thread.class));
            }
            return isWrapped;
        }

        private boolean hasCallbacks() {
            return thread instanceof ForkJoinWorkerThread && thread.getClass() != ForkJoinWorkerThread.class;
        }

        void interrupt() {
            world.startedThreads().interrupt(thread);
        }

        /** Makes this worker available for another task, or retires it. */
        void release(boolean isReusable) {
            idleSinceNanos = world.nanos();
            if (!isReusable || policy.isThreadPerTask()) {
                retire();
            } else {
                idleWorkers.add(this);
            }
        }

        private void retire() {
            isRetired = true;
            size--;
            poolsByThread(world).remove(thread);
            var parked = parkedThread;
            if (parked == null) {
                world.startedThreads().endIfIdle(thread);
            } else {
                world.enqueue(() -> world.threads().resume(parked)); // lets the factory's code finish
            }
        }
    }
}
