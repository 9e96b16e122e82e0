package io.ringsim.runtime.hooks;

import static io.ringsim.runtime.hooks.WaitHooks.NO_TIMEOUT;

import io.ringsim.runtime.RealWorld;
import io.ringsim.runtime.World;
import java.util.concurrent.Exchanger;
import java.util.concurrent.Phaser;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.StampedLock;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * Hooks that the Java agent calls in place of the blocking methods of {@code Phaser}, {@code Exchanger} and
 * {@code StampedLock}. In a simulation, a thread that would block yields to the event loop.
 * Outside a simulation the hooks call the JDK. Only instrumented code may call these methods.
 */
@RealWorld("calls the JDK outside a simulation")
@API(status = API.Status.INTERNAL)
public final class SynchronizerHooks {
    private SynchronizerHooks() {}

    public static int arriveAndAwaitAdvance(Phaser phaser) {
        var world = World.current();
        return world == null ? phaser.arriveAndAwaitAdvance() : awaitAdvance(phaser, phaser.arrive());
    }

    public static int awaitAdvance(Phaser phaser, int phase) {
        var world = World.current();
        if (world != null) {
            world.await(() -> hasAdvanced(phaser, phase), "Phaser.awaitAdvance");
        }
        return phaser.awaitAdvance(phase);
    }

    public static int awaitAdvanceInterruptibly(Phaser phaser, int phase) throws InterruptedException {
        var world = World.current();
        if (world != null) {
            WaitHooks.await(world, () -> hasAdvanced(phaser, phase), NO_TIMEOUT, "Phaser.awaitAdvance");
        }
        return phaser.awaitAdvanceInterruptibly(phase);
    }

    public static int awaitAdvanceInterruptibly(Phaser phaser, int phase, long timeout, TimeUnit unit)
            throws InterruptedException, TimeoutException {
        var world = World.current();
        if (world != null) {
            long nanos = unit.toNanos(timeout);
            boolean isInTime = WaitHooks.await(world, () -> hasAdvanced(phaser, phase), nanos, "Phaser.awaitAdvance");
            if (!isInTime) {
                throw new TimeoutException();
            }
        }
        return phaser.awaitAdvanceInterruptibly(phase, timeout, unit);
    }

    private static boolean hasAdvanced(Phaser phaser, int phase) {
        return phase < 0 || phaser.getPhase() != phase;
    }

    public static <T> @Nullable T exchange(Exchanger<T> exchanger, T item) throws InterruptedException {
        var world = World.current();
        return world == null
                ? exchanger.exchange(item)
                : meet(world, exchanger, item, NO_TIMEOUT).receivedItem();
    }

    public static <T> @Nullable T exchange(Exchanger<T> exchanger, T item, long timeout, TimeUnit unit)
            throws InterruptedException, TimeoutException {
        var world = World.current();
        if (world == null) {
            return exchanger.exchange(item, timeout, unit);
        }
        var party = meet(world, exchanger, item, unit.toNanos(timeout));
        if (!party.hasMet()) {
            throw new TimeoutException();
        }
        return party.receivedItem();
    }

    private static <T> Rendezvous.Party<T> meet(World world, Exchanger<T> exchanger, T item, long nanos)
            throws InterruptedException {
        var rendezvous = world.stateOf(exchanger, () -> new Rendezvous<T>(world, /* isOneWay= */ false));
        return rendezvous.meet(item, nanos, "Exchanger.exchange");
    }

    public static long readLock(StampedLock lock) {
        var world = World.current();
        if (world == null) {
            return lock.readLock();
        }
        world.await(() -> !lock.isWriteLocked(), "StampedLock.readLock");
        return lock.readLock();
    }

    public static long readLockInterruptibly(StampedLock lock) throws InterruptedException {
        var world = World.current();
        return world == null ? lock.readLockInterruptibly() : tryReadLock(lock, NO_TIMEOUT, TimeUnit.NANOSECONDS);
    }

    public static long tryReadLock(StampedLock lock, long timeout, TimeUnit unit) throws InterruptedException {
        var world = World.current();
        if (world == null) {
            return lock.tryReadLock(timeout, unit);
        }
        WaitHooks.await(world, () -> !lock.isWriteLocked(), unit.toNanos(timeout), "StampedLock.tryReadLock");
        return lock.tryReadLock();
    }

    public static long writeLock(StampedLock lock) {
        var world = World.current();
        if (world == null) {
            return lock.writeLock();
        }
        world.await(() -> isUnlocked(lock), "StampedLock.writeLock");
        return lock.writeLock();
    }

    public static long writeLockInterruptibly(StampedLock lock) throws InterruptedException {
        var world = World.current();
        return world == null ? lock.writeLockInterruptibly() : tryWriteLock(lock, NO_TIMEOUT, TimeUnit.NANOSECONDS);
    }

    public static long tryWriteLock(StampedLock lock, long timeout, TimeUnit unit) throws InterruptedException {
        var world = World.current();
        if (world == null) {
            return lock.tryWriteLock(timeout, unit);
        }
        WaitHooks.await(world, () -> isUnlocked(lock), unit.toNanos(timeout), "StampedLock.tryWriteLock");
        return lock.tryWriteLock();
    }

    private static boolean isUnlocked(StampedLock lock) {
        return !lock.isWriteLocked() && !lock.isReadLocked();
    }
}
