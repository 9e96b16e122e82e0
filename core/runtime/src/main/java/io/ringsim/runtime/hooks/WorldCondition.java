package io.ringsim.runtime.hooks;

import static io.ringsim.runtime.hooks.WaitHooks.NO_TIMEOUT;

import io.ringsim.runtime.WaitSet;
import io.ringsim.runtime.World;
import java.io.Serializable;
import java.util.Date;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.concurrent.locks.ReentrantReadWriteLock.WriteLock;
import java.util.function.ToIntFunction;

/**
 * A lock condition. In a simulation, a waiting thread releases the lock and yields to the event loop until it is
 * signalled. The simulation is looked up for each call, because applications keep conditions in static fields.
 */
@SuppressWarnings({"JavaUtilDate", "WaitNotInLoop"}) // awaitUntil takes a Date; the caller has the loop
final class WorldCondition implements Condition, Serializable {
    private static final long serialVersionUID = 1L;

    private final Lock lock;
    private final Condition real;

    WorldCondition(Lock lock, Condition real) {
        this.lock = lock;
        this.real = real;
    }

    /** Counts the real and the simulated threads that wait for a condition. */
    static int countWaiters(Condition condition, ToIntFunction<Condition> realWaiters) {
        var world = World.current();
        if (!(condition instanceof WorldCondition worldCondition)) {
            return realWaiters.applyAsInt(condition);
        }
        return realWaiters.applyAsInt(worldCondition.real)
                + (world == null ? 0 : worldCondition.waitSet(world).size());
    }

    private WaitSet waitSet(World world) {
        return world.stateOf(this, WaitSet::new);
    }

    @Override
    public void await() throws InterruptedException {
        var world = World.current();
        if (world == null) {
            real.await();
        } else {
            awaitSignal(world, NO_TIMEOUT);
        }
    }

    @Override
    public boolean await(long time, TimeUnit unit) throws InterruptedException {
        var world = World.current();
        return world == null ? real.await(time, unit) : awaitSignal(world, unit.toNanos(time));
    }

    @Override
    public long awaitNanos(long nanos) throws InterruptedException {
        var world = World.current();
        if (world == null) {
            return real.awaitNanos(nanos);
        }
        long deadline = world.deadlineAfter(nanos);
        awaitSignal(world, nanos);
        return deadline - world.nanos();
    }

    @Override
    public boolean awaitUntil(Date deadline) throws InterruptedException {
        var world = World.current();
        return world == null
                ? real.awaitUntil(deadline)
                : awaitSignal(world, TimeUnit.MILLISECONDS.toNanos(deadline.getTime() - TimeHooks.currentTimeMillis()));
    }

    private boolean awaitSignal(World world, long nanos) throws InterruptedException {
        int holdCount = releaseAll();
        var signal = waitSet(world).addWaiter();
        try {
            return WaitHooks.await(world, signal::isSignalled, nanos, "Condition.await");
        } finally {
            waitSet(world).remove(signal);
            reacquire(holdCount);
        }
    }

    @Override
    public void awaitUninterruptibly() {
        var world = World.current();
        if (world == null) {
            real.awaitUninterruptibly();
        } else {
            int holdCount = releaseAll();
            world.await(waitSet(world).addWaiter()::isSignalled, "Condition.awaitUninterruptibly");
            reacquire(holdCount);
        }
    }

    /** Releases all of the calling thread's holds on the lock, and returns their number. */
    private int releaseAll() {
        int holdCount = holdCount();
        for (int i = 0; i < holdCount; i++) {
            LockHooks.unlock(lock);
        }
        return holdCount;
    }

    private void reacquire(int holdCount) {
        for (int i = 0; i < holdCount; i++) {
            LockHooks.lock(lock);
        }
    }

    private int holdCount() {
        int holdCount = 1;
        if (lock instanceof ReentrantLock reentrantLock) {
            holdCount = reentrantLock.getHoldCount();
        } else if (lock instanceof WriteLock writeLock) {
            holdCount = writeLock.getHoldCount();
        }
        if (holdCount == 0) {
            throw new IllegalMonitorStateException("the lock of this condition is not held");
        }
        return holdCount;
    }

    @Override
    public void signal() {
        real.signal();
        var world = World.current();
        if (world != null) {
            waitSet(world).signalOne();
        }
    }

    @Override
    public void signalAll() {
        real.signalAll();
        var world = World.current();
        if (world != null) {
            waitSet(world).signalAll();
        }
    }
}
