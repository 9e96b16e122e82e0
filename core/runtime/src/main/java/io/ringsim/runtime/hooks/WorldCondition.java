package io.ringsim.runtime.hooks;

import io.ringsim.runtime.WaitSet;
import io.ringsim.runtime.World;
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
final class WorldCondition implements Condition {
    private final Lock lock;
    private final Condition real;

    WorldCondition(Lock lock, Condition real) {
        this.lock = lock;
        this.real = real;
    }

    /** Counts the real and the simulated threads that wait for a condition. */
    static int waiters(Condition condition, ToIntFunction<Condition> realWaiters) {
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
            hasSignalWithin(world, Long.MAX_VALUE);
        }
    }

    @Override
    public boolean await(long time, TimeUnit unit) throws InterruptedException {
        var world = World.current();
        return world == null ? real.await(time, unit) : hasSignalWithin(world, unit.toNanos(time));
    }

    @Override
    public long awaitNanos(long nanos) throws InterruptedException {
        var world = World.current();
        if (world == null) {
            return real.awaitNanos(nanos);
        }
        long deadline = world.deadlineAfter(nanos);
        hasSignalWithin(world, nanos);
        return deadline - world.nanos();
    }

    @Override
    public boolean awaitUntil(Date deadline) throws InterruptedException {
        var world = World.current();
        return world == null
                ? real.awaitUntil(deadline)
                : hasSignalWithin(
                        world, TimeUnit.MILLISECONDS.toNanos(deadline.getTime() - TimeHooks.currentTimeMillis()));
    }

    private boolean hasSignalWithin(World world, long nanos) throws InterruptedException {
        int holds = releaseAll();
        var signal = waitSet(world).expect();
        try {
            return WaitHooks.await(world, signal::isGiven, nanos, "Condition.await");
        } finally {
            waitSet(world).remove(signal);
            reacquire(holds);
        }
    }

    @Override
    public void awaitUninterruptibly() {
        var world = World.current();
        if (world == null) {
            real.awaitUninterruptibly();
        } else {
            int holds = releaseAll();
            world.await(waitSet(world).expect()::isGiven, "Condition.awaitUninterruptibly");
            reacquire(holds);
        }
    }

    private int releaseAll() {
        int holds = holds();
        for (int i = 0; i < holds; i++) {
            LockHooks.unlock(lock);
        }
        return holds;
    }

    private void reacquire(int holds) {
        for (int i = 0; i < holds; i++) {
            LockHooks.lock(lock);
        }
    }

    private int holds() {
        int holds = 1;
        if (lock instanceof ReentrantLock plain) {
            holds = plain.getHoldCount();
        } else if (lock instanceof WriteLock write) {
            holds = write.getHoldCount();
        }
        if (holds == 0) {
            throw new IllegalMonitorStateException("the lock of this condition is not held");
        }
        return holds;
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
