package io.ringsim.runtime;

import java.util.ArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;

/**
 * The locks that threads of a world hold. Any other lock that is taken belongs to a thread outside, such as that of a second world
 * which fills a cache of a library. The world stands still until that thread is done, so that its run is the same as if it were alone.
 */
@RealWorld("waits for threads outside of the world")
final class HeldLocks {
    /** Real time. After that the holder may be the driver, which took the lock before it made the world. */
    private static final long PATIENCE_SECONDS = 10;

    private final ArrayList<Lock> held = new ArrayList<>(); // once for each hold

    /** Takes the lock; false if a thread of this world has it. */
    boolean take(Lock lock) {
        boolean isTaken = lock.tryLock() || (isHeldOutside(lock) && takeFromOutside(lock));
        if (isTaken) {
            held.add(lock);
        }
        return isTaken;
    }

    void giveBack(Lock lock) {
        lock.unlock();
        int last = held.lastIndexOf(lock);
        if (last >= 0) {
            held.remove(last);
        }
    }

    /** The halves of a read-write lock do not say to which lock they belong, so any that the world holds may be in the way. */
    private boolean isHeldOutside(Lock lock) {
        return lock instanceof ReentrantLock
                ? !held.contains(lock)
                : held.stream().allMatch(ReentrantLock.class::isInstance);
    }

    private static boolean takeFromOutside(Lock lock) {
        boolean wasInterrupted = Thread.interrupted();
        try {
            return lock.tryLock(PATIENCE_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException byTheWatchdog) {
            wasInterrupted = true;
            return false;
        } finally {
            if (wasInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
