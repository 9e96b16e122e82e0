package io.ringsim.runtime.hooks;

import static io.ringsim.runtime.hooks.WaitHooks.NO_TIMEOUT;

import io.ringsim.runtime.World;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.AbstractQueuedLongSynchronizer;
import java.util.concurrent.locks.AbstractQueuedSynchronizer;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * Hooks that the Java agent calls in place of the JDK's locks, semaphores and {@code LockSupport}. In a simulation, a
 * thread that would block yields to the event loop. Only instrumented code may call these methods.
 */
@API(status = API.Status.INTERNAL)
public final class LockHooks {
    private LockHooks() {}

    // ---- locks

    public static void lock(Lock lock) {
        var world = World.current();
        if (world == null) {
            lock.lock();
            return;
        }
        while (!world.locks().acquire(lock)) {
            world.await(() -> isFree(lock), "Lock.lock");
        }
    }

    public static void lockInterruptibly(Lock lock) throws InterruptedException {
        var world = World.current();
        if (world == null) {
            lock.lockInterruptibly();
        } else {
            WaitHooks.retryUntilTimeout(
                    world, () -> world.locks().acquire(lock), () -> isFree(lock), NO_TIMEOUT, "Lock.lockInterruptibly");
        }
    }

    public static boolean tryLock(Lock lock, long timeout, TimeUnit unit) throws InterruptedException {
        var world = World.current();
        return world == null
                ? lock.tryLock(timeout, unit)
                : WaitHooks.retryUntilTimeout(
                        world,
                        () -> world.locks().acquire(lock),
                        () -> isFree(lock),
                        unit.toNanos(timeout),
                        "Lock.tryLock");
    }

    public static boolean tryLock(Lock lock) {
        var world = World.current();
        return world == null ? lock.tryLock() : world.locks().acquire(lock);
    }

    public static void unlock(Lock lock) {
        var world = World.current();
        if (world == null) {
            lock.unlock();
        } else {
            world.locks().release(lock);
        }
    }

    public static Condition newCondition(Lock lock) {
        var realCondition = lock.newCondition();
        boolean isJdkCondition = realCondition instanceof AbstractQueuedSynchronizer.ConditionObject
                || realCondition instanceof AbstractQueuedLongSynchronizer.ConditionObject;
        return isJdkCondition ? new WorldCondition(lock, realCondition) : realCondition;
    }

    public static boolean hasWaiters(ReentrantLock lock, Condition condition) {
        return WorldCondition.countWaiters(condition, real -> lock.hasWaiters(real) ? 1 : 0) > 0;
    }

    public static int getWaitQueueLength(ReentrantLock lock, Condition condition) {
        return WorldCondition.countWaiters(condition, lock::getWaitQueueLength);
    }

    public static boolean hasWaiters(ReentrantReadWriteLock lock, Condition condition) {
        return WorldCondition.countWaiters(condition, real -> lock.hasWaiters(real) ? 1 : 0) > 0;
    }

    public static int getWaitQueueLength(ReentrantReadWriteLock lock, Condition condition) {
        return WorldCondition.countWaiters(condition, lock::getWaitQueueLength);
    }

    /** Returns whether the lock is free. Locks other than {@code ReentrantLock} are probed with {@code tryLock}. */
    private static boolean isFree(Lock lock) {
        if (lock instanceof ReentrantLock reentrantLock) {
            return !reentrantLock.isLocked();
        }
        boolean isFree = lock.tryLock();
        if (isFree) {
            lock.unlock();
        }
        return isFree;
    }

    // ---- semaphores

    public static void acquire(Semaphore semaphore) throws InterruptedException {
        if (World.current() == null) {
            semaphore.acquire();
        } else {
            acquire(semaphore, 1);
        }
    }

    public static void acquire(Semaphore semaphore, int permits) throws InterruptedException {
        var world = World.current();
        if (world == null) {
            semaphore.acquire(permits);
        } else {
            tryAcquire(world, semaphore, permits, NO_TIMEOUT);
        }
    }

    public static void acquireUninterruptibly(Semaphore semaphore) {
        if (World.current() == null) {
            semaphore.acquireUninterruptibly();
        } else {
            acquireUninterruptibly(semaphore, 1);
        }
    }

    public static void acquireUninterruptibly(Semaphore semaphore, int permits) {
        var world = World.current();
        if (world == null) {
            semaphore.acquireUninterruptibly(permits);
            return;
        }
        while (!semaphore.tryAcquire(permits)) {
            world.await(() -> semaphore.availablePermits() >= permits, "Semaphore.acquireUninterruptibly");
        }
    }

    public static boolean tryAcquire(Semaphore semaphore, long timeout, TimeUnit unit) throws InterruptedException {
        return World.current() == null ? semaphore.tryAcquire(timeout, unit) : tryAcquire(semaphore, 1, timeout, unit);
    }

    public static boolean tryAcquire(Semaphore semaphore, int permits, long timeout, TimeUnit unit)
            throws InterruptedException {
        var world = World.current();
        return world == null
                ? semaphore.tryAcquire(permits, timeout, unit)
                : tryAcquire(world, semaphore, permits, unit.toNanos(timeout));
    }

    private static boolean tryAcquire(World world, Semaphore semaphore, int permits, long nanos)
            throws InterruptedException {
        return WaitHooks.retryUntilTimeout(
                world,
                () -> semaphore.tryAcquire(permits),
                () -> semaphore.availablePermits() >= permits,
                nanos,
                "Semaphore.acquire");
    }

    // ---- parking

    public static void park() {
        if (World.current() == null) {
            LockSupport.park();
        } else {
            park(/* blocker= */ null);
        }
    }

    public static void park(@Nullable Object blocker) {
        var world = World.current();
        if (world == null) {
            LockSupport.park(blocker);
        } else {
            parkFor(world, NO_TIMEOUT);
        }
    }

    public static void parkNanos(long nanos) {
        if (World.current() == null) {
            LockSupport.parkNanos(nanos);
        } else {
            parkNanos(/* blocker= */ null, nanos);
        }
    }

    public static void parkNanos(@Nullable Object blocker, long nanos) {
        var world = World.current();
        if (world == null) {
            LockSupport.parkNanos(blocker, nanos);
        } else {
            parkFor(world, nanos);
        }
    }

    public static void parkUntil(long millis) {
        if (World.current() == null) {
            LockSupport.parkUntil(millis);
        } else {
            parkUntil(/* blocker= */ null, millis);
        }
    }

    public static void parkUntil(@Nullable Object blocker, long millis) {
        var world = World.current();
        if (world == null) {
            LockSupport.parkUntil(blocker, millis);
        } else {
            parkFor(world, TimeUnit.MILLISECONDS.toNanos(millis - TimeHooks.currentTimeMillis()));
        }
    }

    private static void parkFor(World world, long nanos) {
        var thread = Thread.currentThread();
        if (nanos == NO_TIMEOUT) {
            world.await(() -> world.threads().hasPermit(thread), "LockSupport.park");
        } else {
            world.await(() -> world.threads().hasPermit(thread), nanos, "LockSupport.parkNanos");
        }
        world.threads().takePermit(thread);
    }

    public static void unpark(@Nullable Thread thread) {
        var world = World.current();
        if (world == null || thread == null) {
            LockSupport.unpark(thread);
        } else {
            world.startedThreads().unpark(thread);
        }
    }
}
