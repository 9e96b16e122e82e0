package io.ringsim.runtime;

import java.util.ArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import org.apiguardian.api.API;

/**
 * Tracks the locks held by a simulation's threads. Any other held lock belongs to an external thread, for example that
 * of another simulation filling a library's cache. The whole simulation blocks until that thread releases the lock, so
 * the contention does not affect the run.
 */
@RealWorld("blocks on locks held by threads outside the simulation")
@API(status = API.Status.INTERNAL)
public final class HeldLocks {
    /**
     * The real time to wait for an external holder. After that, the holder is assumed to be the driver thread, which
     * may have acquired the lock before it created the simulation.
     */
    private static final long TIMEOUT_SECONDS = 10;

    private final ArrayList<Lock> heldLocks = new ArrayList<>(); // one entry per hold

    /** Acquires the lock. Returns false if a thread of this simulation holds it. */
    public boolean acquire(Lock lock) {
        boolean isAcquired = lock.tryLock() || (isHeldOutside(lock) && awaitExternalHolder(lock));
        if (isAcquired) {
            heldLocks.add(lock);
        }
        return isAcquired;
    }

    boolean isAnyHeld() {
        return !heldLocks.isEmpty();
    }

    public void release(Lock lock) {
        lock.unlock();
        int last = heldLocks.lastIndexOf(lock);
        if (last >= 0) {
            heldLocks.remove(last);
        }
    }

    /**
     * Returns whether the holder must be an external thread. A read or write lock does not reveal its parent lock, so
     * any such lock that the simulation holds may be the conflicting one.
     */
    private boolean isHeldOutside(Lock lock) {
        return lock instanceof ReentrantLock
                ? !heldLocks.contains(lock)
                : heldLocks.stream().allMatch(ReentrantLock.class::isInstance);
    }

    private static boolean awaitExternalHolder(Lock lock) {
        boolean wasInterrupted = Thread.interrupted();
        try {
            return lock.tryLock(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException watchdogInterrupt) {
            wasInterrupted = true;
            return false;
        } finally {
            if (wasInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
