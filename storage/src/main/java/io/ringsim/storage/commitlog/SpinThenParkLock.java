package io.ringsim.storage.commitlog;

import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;

/**
 * A lock that spins before it parks. The lock is usually held for one small write system call, which takes about as
 * long as parking and unparking a thread.
 */
final class SpinThenParkLock extends ReentrantLock {
    private static final long serialVersionUID = 1;

    /** The number of spins before parking; a few microseconds in total. */
    private static final int MAX_SPINS = 200;

    /**
     * Acquires the lock and returns true. Returns false without the lock if {@code isDone} reports that another thread
     * has done the work.
     */
    boolean lockUnless(BooleanSupplier isDone) {
        for (int spins = 0; !isDone.getAsBoolean(); spins++) {
            if (spins == MAX_SPINS) {
                lock();
            } else if (!tryLock()) {
                Thread.onSpinWait();
                continue;
            }
            if (!isDone.getAsBoolean()) {
                return true;
            }
            unlock();
        }
        return false;
    }
}
