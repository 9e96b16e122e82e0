package io.ringsim.runtime.hooks;

import io.ringsim.runtime.AwaitBlockContext;
import io.ringsim.runtime.World;
import java.lang.ref.Reference;
import java.lang.ref.ReferenceQueue;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingDeque;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.DelayQueue;
import java.util.concurrent.Delayed;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ForkJoinTask;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;
import scala.concurrent.Await$;
import scala.concurrent.Awaitable;
import scala.concurrent.duration.Duration;

/**
 * Hooks that the Java agent calls in place of the JDK's blocking calls. In a simulation, the calling thread yields to
 * the event loop until its condition holds or its timeout elapses in virtual time. Outside a simulation the hooks call
 * the JDK. Only instrumented code may call these methods.
 */
@API(status = API.Status.INTERNAL)
public final class WaitHooks {
    /** The timeout, in nanoseconds, of a wait that has no time limit. */
    static final long NO_TIMEOUT = Long.MAX_VALUE;

    private WaitHooks() {}

    public static void sleep(TimeUnit unit, long timeout) throws InterruptedException {
        if (World.current() == null) {
            unit.sleep(timeout);
        } else {
            TimeHooks.sleep(java.time.Duration.ofNanos(Math.max(0, unit.toNanos(timeout))));
        }
    }

    public static void await(CountDownLatch latch) throws InterruptedException {
        var world = World.current();
        if (world == null) {
            latch.await();
        } else {
            await(world, () -> latch.getCount() == 0, NO_TIMEOUT, "CountDownLatch.await");
        }
    }

    public static boolean await(CountDownLatch latch, long timeout, TimeUnit unit) throws InterruptedException {
        var world = World.current();
        return world == null
                ? latch.await(timeout, unit)
                : await(world, () -> latch.getCount() == 0, unit.toNanos(timeout), "CountDownLatch.await");
    }

    public static @Nullable Object get(Future<?> future) throws InterruptedException, ExecutionException {
        var world = World.current();
        if (world != null && shouldWaitInVirtualTime(world, future)) {
            awaitTasks(world, future::isDone, NO_TIMEOUT, "Future.get");
        }
        return future.get();
    }

    public static @Nullable Object get(Future<?> future, long timeout, TimeUnit unit)
            throws InterruptedException, ExecutionException, TimeoutException {
        var world = World.current();
        if (world == null || !shouldWaitInVirtualTime(world, future)) {
            return future.get(timeout, unit);
        }
        if (!awaitTasks(world, future::isDone, unit.toNanos(timeout), "Future.get")) {
            throw new TimeoutException("timed out after " + timeout + " " + unit + " of virtual time");
        }
        return future.get();
    }

    public static @Nullable Object join(CompletableFuture<?> future) {
        var world = World.current();
        if (world != null) {
            join(world, future, "CompletableFuture.join");
        }
        return future.join();
    }

    /**
     * Waits uninterruptibly for a future. If the caller is a task of a fork-join pool, the pool may start another task
     * during the wait.
     */
    static void join(World world, Future<?> future, String operation) {
        if (future.isDone()) {
            return;
        }
        WorldExecutor.beginJoin();
        try {
            world.await(future::isDone, operation);
        } finally {
            WorldExecutor.endJoin();
        }
    }

    /**
     * Waits for a condition that depends on other tasks, and returns false on timeout. If the caller is a task of a
     * fork-join pool, the pool may start another task during the wait.
     */
    static boolean awaitTasks(World world, BooleanSupplier condition, long nanos, String operation)
            throws InterruptedException {
        if (condition.getAsBoolean()) {
            return true;
        }
        WorldExecutor.beginJoin();
        try {
            return await(world, condition, nanos, operation);
        } finally {
            WorldExecutor.endJoin();
        }
    }

    // ---- queues

    public static @Nullable Object poll(BlockingQueue<?> queue, long timeout, TimeUnit unit)
            throws InterruptedException {
        var world = World.current();
        return world == null
                ? queue.poll(timeout, unit)
                : pollFor(world, queue, unit.toNanos(timeout), "BlockingQueue.poll");
    }

    public static @Nullable Object take(BlockingQueue<?> queue) throws InterruptedException {
        var world = World.current();
        return world == null ? queue.take() : pollFor(world, queue, NO_TIMEOUT, "BlockingQueue.take");
    }

    /** Takes an element from any kind of queue, waiting in virtual time. Returns null on timeout. */
    private static @Nullable Object pollFor(World world, BlockingQueue<?> queue, long nanos, String operation)
            throws InterruptedException {
        if (queue instanceof WorldSynchronousQueue) {
            return queue.poll(nanos, TimeUnit.NANOSECONDS);
        }
        requireSimulated(world, queue);
        if (queue instanceof DelayQueue<?> delayQueue) {
            return pollExpired(world, delayQueue, nanos, operation);
        }
        return retryPoll(world, queue, queue::poll, nanos, operation);
    }

    /** Calls {@code poll} whenever the queue is not empty, until it returns an element. Returns null on timeout. */
    private static @Nullable Object retryPoll(
            World world, BlockingQueue<?> queue, Supplier<@Nullable Object> poll, long nanos, String operation)
            throws InterruptedException {
        var element = new AtomicReference<@Nullable Object>();
        BooleanSupplier tryPoll = () -> {
            element.set(poll.get());
            return element.get() != null;
        };
        retryUntilTimeout(world, tryPoll, () -> !queue.isEmpty(), nanos, operation);
        return element.get();
    }

    /** Takes an element whose delay has expired in virtual time. Returns null on timeout. */
    @SuppressWarnings("ReferenceEquality")
    private static @Nullable Object pollExpired(World world, DelayQueue<?> queue, long nanos, String operation)
            throws InterruptedException {
        long deadline = world.deadlineAfter(nanos);
        while (true) {
            var expired = queue.poll();
            if (expired != null || world.nanos() >= deadline) {
                return expired;
            }
            var head = queue.peek();
            long waitNanos = nanosUntil(world, deadline);
            if (head != null) {
                waitNanos = Math.min(waitNanos, head.getDelay(TimeUnit.NANOSECONDS));
            }
            await(world, () -> queue.peek() != head, waitNanos, operation);
        }
    }

    /** Rejects a queue whose readiness cannot be observed without blocking. */
    private static void requireSimulated(World world, BlockingQueue<?> queue) {
        if (queue instanceof SynchronousQueue) {
            throw world.violation(
                    "waiting for a SynchronousQueue that uninstrumented code created is not simulated: use a LinkedBlockingQueue");
        }
    }

    public static <T> void put(BlockingQueue<T> queue, T element) throws InterruptedException {
        var world = World.current();
        if (world == null) {
            queue.put(element);
        } else if (queue instanceof LinkedBlockingQueue || queue instanceof ArrayBlockingQueue) {
            // Subclasses of these queues often implement offer by calling put, so that a pool blocks its callers.
            // This hook therefore waits for space instead of retrying offer, which would call the hook again.
            await(world, () -> queue.remainingCapacity() > 0, NO_TIMEOUT, "BlockingQueue.put");
            queue.put(element);
        } else {
            offerFor(world, queue, element, NO_TIMEOUT, "BlockingQueue.put");
        }
    }

    public static <T> boolean offer(BlockingQueue<T> queue, T element, long timeout, TimeUnit unit)
            throws InterruptedException {
        var world = World.current();
        return world == null
                ? queue.offer(element, timeout, unit)
                : offerFor(world, queue, element, unit.toNanos(timeout), "BlockingQueue.offer");
    }

    private static <T> boolean offerFor(World world, BlockingQueue<T> queue, T element, long nanos, String operation)
            throws InterruptedException {
        if (queue instanceof WorldSynchronousQueue) {
            return queue.offer(element, nanos, TimeUnit.NANOSECONDS);
        }
        requireSimulated(world, queue);
        return retryUntilTimeout(
                world, () -> queue.offer(element), () -> queue.remainingCapacity() > 0, nanos, operation);
    }

    public static @Nullable Object takeFirst(BlockingDeque<?> deque) throws InterruptedException {
        return World.current() == null ? deque.takeFirst() : take(deque);
    }

    public static @Nullable Object pollFirst(BlockingDeque<?> deque, long timeout, TimeUnit unit)
            throws InterruptedException {
        return World.current() == null ? deque.pollFirst(timeout, unit) : poll(deque, timeout, unit);
    }

    public static <T> void putLast(BlockingDeque<T> deque, T element) throws InterruptedException {
        if (World.current() == null) {
            deque.putLast(element);
        } else {
            put(deque, element);
        }
    }

    public static <T> boolean offerLast(BlockingDeque<T> deque, T element, long timeout, TimeUnit unit)
            throws InterruptedException {
        return World.current() == null ? deque.offerLast(element, timeout, unit) : offer(deque, element, timeout, unit);
    }

    public static @Nullable Object takeLast(BlockingDeque<?> deque) throws InterruptedException {
        var world = World.current();
        return world == null
                ? deque.takeLast()
                : retryPoll(world, deque, deque::pollLast, NO_TIMEOUT, "BlockingDeque.takeLast");
    }

    public static @Nullable Object pollLast(BlockingDeque<?> deque, long timeout, TimeUnit unit)
            throws InterruptedException {
        var world = World.current();
        return world == null
                ? deque.pollLast(timeout, unit)
                : retryPoll(world, deque, deque::pollLast, unit.toNanos(timeout), "BlockingDeque.pollLast");
    }

    public static <T> void putFirst(BlockingDeque<T> deque, T element) throws InterruptedException {
        var world = World.current();
        if (world == null) {
            deque.putFirst(element);
        } else {
            retryUntilTimeout(
                    world,
                    () -> deque.offerFirst(element),
                    () -> deque.remainingCapacity() > 0,
                    NO_TIMEOUT,
                    "BlockingDeque.putFirst");
        }
    }

    public static <T> boolean offerFirst(BlockingDeque<T> deque, T element, long timeout, TimeUnit unit)
            throws InterruptedException {
        var world = World.current();
        return world == null
                ? deque.offerFirst(element, timeout, unit)
                : retryUntilTimeout(
                        world,
                        () -> deque.offerFirst(element),
                        () -> deque.remainingCapacity() > 0,
                        unit.toNanos(timeout),
                        "BlockingDeque.offerFirst");
    }

    public static @Nullable Delayed take(DelayQueue<?> queue) throws InterruptedException {
        return (Delayed) take((BlockingQueue<?>) queue);
    }

    public static @Nullable Delayed poll(DelayQueue<?> queue, long timeout, TimeUnit unit) throws InterruptedException {
        return (Delayed) poll((BlockingQueue<?>) queue, timeout, unit);
    }

    public static @Nullable Reference<?> remove(ReferenceQueue<?> queue) throws InterruptedException {
        return World.current() == null ? queue.remove() : remove(queue, /* millis= */ 0);
    }

    /** Never delivers a reference in a simulation, because garbage collection is nondeterministic. */
    public static @Nullable Reference<?> remove(ReferenceQueue<?> queue, long millis) throws InterruptedException {
        var world = World.current();
        if (world == null) {
            return queue.remove(millis);
        }
        await(world, () -> false, timeoutNanos(millis), "ReferenceQueue.remove");
        return null;
    }

    // ---- Scala's Await

    public static @Nullable Object result(Awaitable<?> awaitable, Duration timeout)
            throws InterruptedException, TimeoutException {
        maybeAwaitInSimulation(awaitable, timeout);
        return Await$.MODULE$.result(awaitable, timeout);
    }

    public static @Nullable Object result(Object await, Awaitable<?> awaitable, Duration timeout)
            throws InterruptedException, TimeoutException {
        return result(awaitable, timeout);
    }

    public static Awaitable<?> ready(Awaitable<?> awaitable, Duration timeout)
            throws InterruptedException, TimeoutException {
        maybeAwaitInSimulation(awaitable, timeout);
        return Await$.MODULE$.ready(awaitable, timeout);
    }

    public static Awaitable<?> ready(Object await, Awaitable<?> awaitable, Duration timeout)
            throws InterruptedException, TimeoutException {
        return ready(awaitable, timeout);
    }

    /**
     * In a simulation, waits in virtual time until a Scala future completes, so that the caller's real {@code Await}
     * returns at once. Does nothing outside a simulation, or if the awaitable is not a future.
     */
    private static void maybeAwaitInSimulation(Awaitable<?> awaitable, Duration timeout) throws TimeoutException {
        var world = World.current();
        if (world != null && awaitable instanceof scala.concurrent.Future<?> future) {
            if (!AwaitBlockContext.await(world, future, timeout)) {
                throw new TimeoutException("Future timed out after [" + timeout + "]");
            }
        }
    }

    // ---- shared wait logic

    /**
     * Blocks until the condition holds or the timeout elapses, and returns whether the condition holds.
     *
     * @param nanos the timeout in virtual time, or {@link #NO_TIMEOUT}
     * @param operation the name of the blocking call, for error messages
     */
    static boolean await(World world, BooleanSupplier condition, long nanos, String operation)
            throws InterruptedException {
        var waitingThread = Thread.currentThread();
        BooleanSupplier shouldWake = () -> condition.getAsBoolean() || waitingThread.isInterrupted();
        if (nanos == NO_TIMEOUT) {
            world.await(shouldWake, operation);
        } else {
            world.await(shouldWake, nanos, operation);
        }
        if (Thread.interrupted()) {
            throw new InterruptedException(operation + " was interrupted");
        }
        return condition.getAsBoolean();
    }

    /**
     * Repeats a non-blocking attempt until it succeeds, and waits for {@code maySucceed} between attempts. One wait is
     * not enough, because another thread may take the lock or element before this thread resumes. Returns false on
     * timeout.
     */
    static boolean retryUntilTimeout(
            World world, BooleanSupplier attempt, BooleanSupplier maySucceed, long nanos, String operation)
            throws InterruptedException {
        long deadline = world.deadlineAfter(nanos);
        while (!attempt.getAsBoolean()) {
            if (!await(world, maySucceed, nanosUntil(world, deadline), operation)) {
                return false;
            }
        }
        return true;
    }

    private static long nanosUntil(World world, long deadline) {
        return deadline == NO_TIMEOUT ? NO_TIMEOUT : deadline - world.nanos();
    }

    /** Converts a timeout in the convention of {@code Object.wait}, in which zero means no timeout. */
    static long timeoutNanos(long millis) {
        return millis == 0 ? NO_TIMEOUT : TimeUnit.MILLISECONDS.toNanos(millis);
    }

    /** Rounds a timeout up to whole milliseconds, as {@code Object.wait(long, int)} does. */
    static long roundUpToMillis(long millis, int nanos) {
        return nanos > 0 && millis < Long.MAX_VALUE ? millis + 1 : millis;
    }

    /**
     * Returns whether {@code Future.get} waits in virtual time. It always does for the JDK's futures, and for a caller
     * that is an actor or a task, which must not wait for real threads. The test itself calls {@code get} of any other
     * future directly: that method either waits in instrumented code, or waits for real threads.
     */
    private static boolean shouldWaitInVirtualTime(World world, Future<?> future) {
        return future instanceof CompletableFuture
                || future instanceof FutureTask
                || future instanceof ForkJoinTask
                || world.isInTurn();
    }
}
