package io.ringsim.runtime.hooks;

import io.ringsim.runtime.RealWorld;
import io.ringsim.runtime.StartedThreads;
import io.ringsim.runtime.StaticWork;
import io.ringsim.runtime.TaskThread;
import io.ringsim.runtime.World;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Spliterator;
import java.util.TimerTask;
import java.util.concurrent.AbstractExecutorService;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.AbstractQueuedLongSynchronizer;
import java.util.concurrent.locks.AbstractQueuedSynchronizer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.BaseStream;
import java.util.stream.DoubleStream;
import java.util.stream.Gatherer;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * Hooks that the Java agent calls in place of creating threads, executors and parallel streams. In a simulation,
 * streams stay sequential and the simulation schedules all tasks and threads. Outside a simulation the hooks call the
 * JDK. Only instrumented code may call these methods.
 */
@RealWorld("starts real threads outside a simulation")
@API(status = API.Status.INTERNAL)
public final class ThreadHooks {
    private static final int UNBOUNDED = Integer.MAX_VALUE;

    private ThreadHooks() {}

    /** Rejects a call that no simulation supports, if the calling thread belongs to one. */
    public static void unsupported(String message) {
        var world = World.current();
        if (world != null) {
            throw world.violation(message);
        }
    }

    // ---- streams

    public static Stream<?> parallelStream(Collection<?> collection) {
        return World.current() == null ? collection.parallelStream() : collection.stream();
    }

    public static BaseStream<?, ?> parallel(BaseStream<?, ?> stream) {
        return World.current() == null ? stream.parallel() : stream.sequential();
    }

    public static IntStream parallel(IntStream stream) {
        return World.current() == null ? stream.parallel() : stream.sequential();
    }

    public static LongStream parallel(LongStream stream) {
        return World.current() == null ? stream.parallel() : stream.sequential();
    }

    public static DoubleStream parallel(DoubleStream stream) {
        return World.current() == null ? stream.parallel() : stream.sequential();
    }

    public static Stream<?> stream(Spliterator<?> elements, boolean parallel) {
        return StreamSupport.stream(elements, parallel && World.current() == null);
    }

    public static IntStream intStream(Spliterator.OfInt elements, boolean parallel) {
        return StreamSupport.intStream(elements, parallel && World.current() == null);
    }

    public static LongStream longStream(Spliterator.OfLong elements, boolean parallel) {
        return StreamSupport.longStream(elements, parallel && World.current() == null);
    }

    public static DoubleStream doubleStream(Spliterator.OfDouble elements, boolean parallel) {
        return StreamSupport.doubleStream(elements, parallel && World.current() == null);
    }

    public static Stream<?> stream(Supplier<Spliterator<Object>> elements, int characteristics, boolean parallel) {
        return StreamSupport.stream(elements, characteristics, parallel && World.current() == null);
    }

    public static IntStream intStream(Supplier<Spliterator.OfInt> elements, int characteristics, boolean parallel) {
        return StreamSupport.intStream(elements, characteristics, parallel && World.current() == null);
    }

    public static LongStream longStream(Supplier<Spliterator.OfLong> elements, int characteristics, boolean parallel) {
        return StreamSupport.longStream(elements, characteristics, parallel && World.current() == null);
    }

    public static DoubleStream doubleStream(
            Supplier<Spliterator.OfDouble> elements, int characteristics, boolean parallel) {
        return StreamSupport.doubleStream(elements, characteristics, parallel && World.current() == null);
    }

    /** Rejects the gatherer when a stream uses it, because it may have been created outside the simulation. */
    @SuppressWarnings("unchecked") // the gatherer's state has a private type
    public static <T, R> Gatherer<T, ?, R> mapConcurrent(int maxConcurrency, Function<T, R> mapper) {
        var real = (Gatherer<T, Object, R>) Gatherers.<T, R>mapConcurrent(maxConcurrency, mapper);
        Supplier<Object> initializer = () -> {
            unsupported("Gatherers.mapConcurrent is not simulated: use Executors.newVirtualThreadPerTaskExecutor");
            return real.initializer().get();
        };
        return Gatherer.ofSequential(initializer, real.integrator(), real.finisher());
    }

    // ---- executors

    public static ExecutorService newFixedThreadPool(int threads) {
        return newFixedThreadPool(threads, Executors.defaultThreadFactory());
    }

    public static ExecutorService newFixedThreadPool(int threads, ThreadFactory factory) {
        return new WorldThreadPool(threads, threads, 0, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), factory);
    }

    public static ExecutorService newCachedThreadPool() {
        return newCachedThreadPool(Executors.defaultThreadFactory());
    }

    public static ExecutorService newCachedThreadPool(ThreadFactory factory) {
        return new WorldThreadPool(0, UNBOUNDED, 1, TimeUnit.MINUTES, new SynchronousQueue<>(), factory);
    }

    public static ExecutorService newSingleThreadExecutor() {
        return newSingleThreadExecutor(Executors.defaultThreadFactory());
    }

    public static ExecutorService newSingleThreadExecutor(ThreadFactory factory) {
        return new WorldExecutorService(Executors.newSingleThreadExecutor(factory), /* threads= */ 1, factory);
    }

    public static ExecutorService newWorkStealingPool() {
        return newWorkStealingPool(RandomHooks.availableProcessors(Runtime.getRuntime()));
    }

    public static ExecutorService newWorkStealingPool(int parallelism) {
        return new WorldForkJoinPool(
                parallelism, ForkJoinPool.defaultForkJoinWorkerThreadFactory, /* handler= */ null, /* isAsync= */ true);
    }

    public static ExecutorService newThreadPerTaskExecutor(ThreadFactory factory) {
        return new WorldExecutorService(Executors.newThreadPerTaskExecutor(factory), UNBOUNDED, factory);
    }

    public static ExecutorService newVirtualThreadPerTaskExecutor() {
        return newThreadPerTaskExecutor(Thread.ofVirtual().factory());
    }

    public static ScheduledExecutorService newSingleThreadScheduledExecutor() {
        return newSingleThreadScheduledExecutor(Executors.defaultThreadFactory());
    }

    public static ScheduledExecutorService newSingleThreadScheduledExecutor(ThreadFactory factory) {
        return Executors.unconfigurableScheduledExecutorService(new WorldScheduledPool(1, factory));
    }

    public static ScheduledExecutorService newScheduledThreadPool(int threads) {
        return newScheduledThreadPool(threads, Executors.defaultThreadFactory());
    }

    public static ScheduledExecutorService newScheduledThreadPool(int threads, ThreadFactory factory) {
        return new WorldScheduledPool(threads, factory);
    }

    public static <T> List<Future<T>> invokeAll(ExecutorService pool, Collection<Callable<T>> tasks)
            throws InterruptedException {
        var simulated = executorForInherited(pool, "invokeAll", Collection.class);
        return simulated == null ? pool.invokeAll(tasks) : simulated.invokeAll(pool, tasks, WaitHooks.NO_TIMEOUT);
    }

    public static <T> List<Future<T>> invokeAll(
            ExecutorService pool, Collection<Callable<T>> tasks, long timeout, TimeUnit unit)
            throws InterruptedException {
        var simulated = executorForInherited(pool, "invokeAll", Collection.class, long.class, TimeUnit.class);
        return simulated == null
                ? pool.invokeAll(tasks, timeout, unit)
                : simulated.invokeAll(pool, tasks, unit.toNanos(timeout));
    }

    public static <T> T invokeAny(ExecutorService pool, Collection<Callable<T>> tasks)
            throws InterruptedException, ExecutionException {
        var simulated = executorForInherited(pool, "invokeAny", Collection.class);
        return simulated == null ? pool.invokeAny(tasks) : simulated.invokeAny(pool, tasks);
    }

    public static <T> T invokeAny(ExecutorService pool, Collection<Callable<T>> tasks, long timeout, TimeUnit unit)
            throws InterruptedException, ExecutionException, TimeoutException {
        var simulated = executorForInherited(pool, "invokeAny", Collection.class, long.class, TimeUnit.class);
        return simulated == null
                ? pool.invokeAny(tasks, timeout, unit)
                : simulated.invokeAny(pool, tasks, unit.toNanos(timeout));
    }

    /**
     * Returns an executor to wait in place of a method that the pool inherits from {@code AbstractExecutorService},
     * which would wait in real time. Returns null outside a simulation, or if the pool has its own method.
     */
    private static @Nullable WorldExecutor executorForInherited(
            ExecutorService pool, String method, Class<?>... parameters) {
        boolean isInherited =
                World.current() != null && declarerOf(pool, method, parameters) == AbstractExecutorService.class;
        return isInherited ? WorldForkJoinPool.commonExecutor() : null;
    }

    /**
     * Called before {@code Method.invoke}. Returns the hook that replaces a static method of {@code Executors} or
     * {@code Thread}, or else the method itself. This is needed because libraries that also run on older JDKs create
     * their executors and virtual threads reflectively.
     */
    public static Method reflected(Method method) {
        var type = method.getDeclaringClass();
        boolean hasHooks = type == Executors.class || type == Thread.class;
        if (!hasHooks || !Modifier.isStatic(method.getModifiers())) {
            return method;
        }
        try {
            return ThreadHooks.class.getMethod(method.getName(), method.getParameterTypes());
        } catch (NoSuchMethodException notRedirected) {
            return method;
        }
    }

    // ---- threads

    /**
     * Replaces {@code thread.start()}. If a subclass overrides {@code start}, the override runs, and its
     * {@code super.start()} reaches {@link #start(Thread, Class)}.
     */
    public static void start(Thread thread) {
        var world = World.current();
        // Log4j's threads must be real, because Log4j is not instrumented. They still reach this hook, because the
        // Disruptor library, which is instrumented, starts them.
        if (thread.getClass().getName().startsWith("org.apache.logging.")) {
            thread.start();
            return;
        }
        StaticWork.reportIfInInitializer("a thread");
        if (world != null && thread.getClass().getName().equals("java.lang.VirtualThread")) {
            throw world.violation(
                    "a virtual thread that was created reflectively or before the simulation cannot be simulated:"
                            + " use Thread.ofVirtual() directly, or configure the library to use platform threads");
        }
        if (world == null || declarerOf(thread, "start") != Thread.class) {
            thread.start();
        } else {
            world.startedThreads().start(thread);
        }
    }

    private static Class<?> declarerOf(Object receiver, String method, Class<?>... parameters) {
        try {
            return receiver.getClass().getMethod(method, parameters).getDeclaringClass();
        } catch (NoSuchMethodException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    /** Replaces {@code super.start()} in the given {@code Thread} subclass. */
    public static void start(Thread thread, Class<?> subclass) throws Throwable {
        StaticWork.reportIfInInitializer("a thread");
        var world = World.current();
        if (world == null) {
            MethodHandles.privateLookupIn(subclass, MethodHandles.lookup())
                    .findSpecial(Thread.class, "start", MethodType.methodType(void.class), subclass)
                    .invoke(thread);
        } else {
            world.startedThreads().start(thread);
        }
    }

    public static void join(Thread thread) throws InterruptedException {
        join(thread, /* millis= */ 0);
    }

    public static void join(Thread thread, long millis) throws InterruptedException {
        var world = World.current();
        if (world == null || !isSimulated(thread) || millis < 0) {
            thread.join(millis);
        } else {
            PoolWorkers.join(world, thread, WaitHooks.timeoutNanos(millis));
        }
    }

    public static void join(Thread thread, long millis, int nanos) throws InterruptedException {
        if (!isSimulated(thread) || TimeHooks.isRejectedByJdk(millis, nanos)) {
            thread.join(millis, nanos); // rejects an invalid timeout
        } else {
            join(thread, WaitHooks.roundUpToMillis(millis, nanos));
        }
    }

    public static boolean join(Thread thread, Duration timeout) throws InterruptedException {
        if (!isSimulated(thread)) {
            return thread.join(timeout);
        }
        timedJoin(TimeUnit.NANOSECONDS, thread, TimeUnit.NANOSECONDS.convert(timeout));
        return !isAlive(thread);
    }

    public static void timedJoin(TimeUnit unit, Thread thread, long timeout) throws InterruptedException {
        if (!isSimulated(thread)) {
            unit.timedJoin(thread, timeout);
        } else if (timeout > 0) {
            join(thread, unit.toMillis(timeout), (int) (unit.toNanos(timeout) % TimeHooks.NANOS_PER_MILLI));
        }
    }

    private static boolean isSimulated(Thread thread) {
        var world = World.current();
        return world != null && world.startedThreads().contains(thread);
    }

    /** Returns the thread that the application started, rather than the simulation's thread that stands in for it. */
    public static Thread currentThread() {
        var thread = Thread.currentThread();
        var world = thread instanceof TaskThread ? World.current() : null;
        return world == null ? thread : world.startedThreads().applicationThreadOf(thread);
    }

    public static boolean isInterrupted(Thread thread) {
        var world = World.current();
        return (world == null ? thread : world.startedThreads().workerOf(thread)).isInterrupted();
    }

    public static boolean isAlive(Thread thread) {
        var world = World.current();
        return world == null ? thread.isAlive() : PoolWorkers.isAlive(world, thread);
    }

    public static boolean isVirtual(Thread thread) {
        return thread.isVirtual() || thread instanceof VirtualStandIn;
    }

    public static boolean cancel(TimerTask task) {
        return WorldTimer.cancel(task);
    }

    public static void interrupt(Thread thread) {
        var world = World.current();
        if (world == null) {
            thread.interrupt();
        } else {
            world.startedThreads().interrupt(thread);
        }
    }

    // ---- custom synchronizers, which are rejected only if they would wait

    public static boolean tryAcquireNanos(AbstractQueuedSynchronizer sync, int amount, long nanos)
            throws InterruptedException {
        return sync.tryAcquireNanos(amount, World.current() == null ? nanos : 0) || rejectWait(sync, nanos);
    }

    public static boolean tryAcquireSharedNanos(AbstractQueuedSynchronizer sync, int amount, long nanos)
            throws InterruptedException {
        return sync.tryAcquireSharedNanos(amount, World.current() == null ? nanos : 0) || rejectWait(sync, nanos);
    }

    public static boolean tryAcquireNanos(AbstractQueuedLongSynchronizer sync, long amount, long nanos)
            throws InterruptedException {
        return sync.tryAcquireNanos(amount, World.current() == null ? nanos : 0) || rejectWait(sync, nanos);
    }

    public static boolean tryAcquireSharedNanos(AbstractQueuedLongSynchronizer sync, long amount, long nanos)
            throws InterruptedException {
        return sync.tryAcquireSharedNanos(amount, World.current() == null ? nanos : 0) || rejectWait(sync, nanos);
    }

    private static boolean rejectWait(Object sync, long nanos) {
        if (nanos > 0) {
            unsupported("waiting for " + sync.getClass().getName()
                    + " is not simulated: use a lock, latch or semaphore of the JDK");
        }
        return false;
    }

    // ---- thread builders

    public static Thread startVirtualThread(Runnable task) {
        return start(Thread.ofVirtual(), task);
    }

    public static Thread start(Thread.Builder builder, Runnable task) {
        var thread = unstarted(builder, task);
        start(thread);
        return thread;
    }

    public static Thread unstarted(Thread.Builder builder, Runnable task) {
        return toSimulatableThread(builder.unstarted(task), task);
    }

    public static ThreadFactory factory(Thread.Builder builder) {
        var realFactory = builder.factory();
        return task -> toSimulatableThread(realFactory.newThread(task), task);
    }

    /**
     * In a simulation, replaces a virtual thread with a platform thread that has the same settings, because the {@code
     * run} method of a virtual thread does nothing. Returns any other thread unchanged.
     */
    static Thread toSimulatableThread(Thread builtThread, Runnable task) {
        return World.current() != null && builtThread.isVirtual() ? new VirtualStandIn(builtThread, task) : builtThread;
    }

    @RealWorld("is never really started in a simulation")
    private static final class VirtualStandIn extends Thread {
        private VirtualStandIn(Thread virtual, Runnable task) {
            super(
                    /* group= */ null,
                    task,
                    virtual.getName(),
                    /* stackSize= */ 0,
                    /* inheritInheritableThreadLocals= */ false);
            StartedThreads.copyContext(virtual, this);
            setDaemon(true);
            setUncaughtExceptionHandler(virtual.getUncaughtExceptionHandler());
        }
    }
}
