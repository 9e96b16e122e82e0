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
    private WaitHooks() {}

    public static void sleep(TimeUnit unit, long timeout) throws InterruptedException {
        TimeHooks.sleep(java.time.Duration.ofNanos(Math.max(0, unit.toNanos(timeout))));
    }

    public static void await(CountDownLatch latch) throws InterruptedException {
        var world = World.current();
        if (world == null) {
            latch.await();
        } else {
            await(world, () -> latch.getCount() == 0, Long.MAX_VALUE, "CountDownLatch.await");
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
        if (world != null && mayBeCompletedBy(world, future)) {
            awaitTasks(world, future::isDone, Long.MAX_VALUE, "Future.get");
        }
        return future.get();
    }

    public static @Nullable Object get(Future<?> future, long timeout, TimeUnit unit)
            throws InterruptedException, ExecutionException, TimeoutException {
        var world = World.current();
        if (world == null || !mayBeCompletedBy(world, future)) {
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

    /** Waits uninterruptibly for a future. A fork-join pool lets another task run in the meantime. */
    static void join(World world, Future<?> future, String operation) {
        if (future.isDone()) {
            return;
        }
        WorldExecutor.setJoining(true);
        try {
            world.await(future::isDone, operation);
        } finally {
            WorldExecutor.setJoining(false);
        }
    }

    /** Waits for the result of other tasks. A fork-join pool lets another task run in the meantime. */
    static boolean awaitTasks(World world, BooleanSupplier done, long nanos, String operation)
            throws InterruptedException {
        if (done.getAsBoolean()) {
            return true;
        }
        WorldExecutor.setJoining(true);
        try {
            return await(world, done, nanos, operation);
        } finally {
            WorldExecutor.setJoining(false);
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
        return world == null ? queue.take() : pollFor(world, queue, Long.MAX_VALUE, "BlockingQueue.take");
    }

    private static @Nullable Object pollFor(World world, BlockingQueue<?> queue, long nanos, String operation)
            throws InterruptedException {
        if (queue instanceof WorldSynchronousQueue) {
            return queue.poll(nanos, TimeUnit.NANOSECONDS);
        }
        requireSimulated(world, queue);
        if (queue instanceof DelayQueue<?> delays) {
            return pollExpired(world, delays, nanos, operation);
        }
        return pollWith(world, queue, queue::poll, nanos, operation);
    }

    private static @Nullable Object pollWith(
            World world, BlockingQueue<?> queue, Supplier<@Nullable Object> poll, long nanos, String operation)
            throws InterruptedException {
        var taken = new AtomicReference<@Nullable Object>();
        tryFor(
                world,
                () -> {
                    taken.set(poll.get());
                    return taken.get() != null;
                },
                () -> !queue.isEmpty(),
                nanos,
                operation);
        return taken.get();
    }

    private static @Nullable Object pollExpired(World world, DelayQueue<?> queue, long nanos, String operation)
            throws InterruptedException {
        long deadline = world.deadlineAfter(nanos);
        while (true) {
            var expired = queue.poll();
            if (expired != null || world.nanos() >= deadline) {
                return expired;
            }
            var head = queue.peek();
            long left = deadline == Long.MAX_VALUE ? deadline : deadline - world.nanos();
            await(
                    world,
                    () -> queue.peek() != head,
                    head == null ? left : Math.min(left, head.getDelay(TimeUnit.NANOSECONDS)),
                    operation);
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
            // Subclasses often implement offer with put, to make a pool block its callers.
            await(world, () -> queue.remainingCapacity() > 0, Long.MAX_VALUE, "BlockingQueue.put");
            queue.put(element);
        } else {
            offerFor(world, queue, element, Long.MAX_VALUE, "BlockingQueue.put");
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
        return tryFor(world, () -> queue.offer(element), () -> queue.remainingCapacity() > 0, nanos, operation);
    }

    public static @Nullable Object takeLast(BlockingDeque<?> deque) throws InterruptedException {
        var world = World.current();
        return world == null
                ? deque.takeLast()
                : pollWith(world, deque, deque::pollLast, Long.MAX_VALUE, "BlockingDeque.takeLast");
    }

    public static @Nullable Object pollLast(BlockingDeque<?> deque, long timeout, TimeUnit unit)
            throws InterruptedException {
        var world = World.current();
        return world == null
                ? deque.pollLast(timeout, unit)
                : pollWith(world, deque, deque::pollLast, unit.toNanos(timeout), "BlockingDeque.pollLast");
    }

    public static <T> void putFirst(BlockingDeque<T> deque, T element) throws InterruptedException {
        var world = World.current();
        if (world == null) {
            deque.putFirst(element);
        } else {
            tryFor(
                    world,
                    () -> deque.offerFirst(element),
                    () -> deque.remainingCapacity() > 0,
                    Long.MAX_VALUE,
                    "BlockingDeque.putFirst");
        }
    }

    public static <T> boolean offerFirst(BlockingDeque<T> deque, T element, long timeout, TimeUnit unit)
            throws InterruptedException {
        var world = World.current();
        return world == null
                ? deque.offerFirst(element, timeout, unit)
                : tryFor(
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
        return remove(queue, 0);
    }

    /** Never delivers a reference in a simulation, because garbage collection is nondeterministic. */
    public static @Nullable Reference<?> remove(ReferenceQueue<?> queue, long millis) throws InterruptedException {
        var world = World.current();
        if (world == null) {
            return queue.remove(millis);
        }
        await(
                world,
                () -> false,
                millis == 0 ? Long.MAX_VALUE : TimeUnit.MILLISECONDS.toNanos(millis),
                "ReferenceQueue.remove");
        return null;
    }

    // ---- Scala's Await

    public static @Nullable Object result(Awaitable<?> awaitable, Duration within)
            throws InterruptedException, TimeoutException {
        runUntilComplete(awaitable, within);
        return Await$.MODULE$.result(awaitable, within);
    }

    public static @Nullable Object result(Object await, Awaitable<?> awaitable, Duration within)
            throws InterruptedException, TimeoutException {
        return result(awaitable, within);
    }

    public static Awaitable<?> ready(Awaitable<?> awaitable, Duration within)
            throws InterruptedException, TimeoutException {
        runUntilComplete(awaitable, within);
        return Await$.MODULE$.ready(awaitable, within);
    }

    public static Awaitable<?> ready(Object await, Awaitable<?> awaitable, Duration within)
            throws InterruptedException, TimeoutException {
        return ready(awaitable, within);
    }

    private static void runUntilComplete(Awaitable<?> awaitable, Duration within) throws TimeoutException {
        var world = World.current();
        if (world != null && awaitable instanceof scala.concurrent.Future<?> future) {
            if (!AwaitBlockContext.await(world, future, within)) {
                throw new TimeoutException("Future timed out after [" + within + "]");
            }
        }
    }

    // ---- shared wait logic

    /**
     * Blocks until the condition holds or the timeout elapses, and returns whether it holds. {@link Long#MAX_VALUE}
     * means no timeout.
     */
    static boolean await(World world, BooleanSupplier done, long nanos, String operation) throws InterruptedException {
        var waiting = Thread.currentThread();
        BooleanSupplier over = () -> done.getAsBoolean() || waiting.isInterrupted();
        if (nanos == Long.MAX_VALUE) {
            world.await(over, operation);
        } else {
            world.await(over, nanos, operation);
        }
        if (Thread.interrupted()) {
            throw new InterruptedException(operation + " was interrupted");
        }
        return done.getAsBoolean();
    }

    /**
     * Retries the attempt whenever it may succeed, because another thread can get there first. Returns false on
     * timeout.
     */
    static boolean tryFor(
            World world, BooleanSupplier attempt, BooleanSupplier maySucceed, long nanos, String operation)
            throws InterruptedException {
        long deadline = world.deadlineAfter(nanos);
        while (!attempt.getAsBoolean()) {
            long left = deadline == Long.MAX_VALUE ? deadline : deadline - world.nanos();
            if (!await(world, maySucceed, left, operation)) {
                return false;
            }
        }
        return true;
    }

    /**
     * Returns whether to wait in virtual time. Other futures wait with instrumented code of their own, or else let the
     * driver thread wait for real threads; an actor or task may not do that.
     */
    private static boolean mayBeCompletedBy(World world, Future<?> future) {
        return future instanceof CompletableFuture
                || future instanceof FutureTask
                || future instanceof ForkJoinTask
                || world.isInTurn();
    }
}
