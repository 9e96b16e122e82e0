package io.ringsim.storage.memtable;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Orders operations against barriers, like Cassandra's {@code utils.concurrent.OpOrder}. The issuer of a
 * {@link Barrier} can wait until all earlier operations have finished, without blocking later operations.
 *
 * <p>Each operation joins a {@link Group}. A barrier expires the current group and opens a new one. The barrier is
 * passed when the expired group and all earlier groups have no running operations.
 */
public final class OpOrder {
    private volatile Group current = new Group(null);

    /** Starts an operation. The caller must close the returned group exactly once, also on failure. */
    public Group start() {
        while (true) {
            var group = current;
            if (group.enter()) {
                return group;
            }
            // A barrier expired this group after installing the next one, so retry.
        }
    }

    /**
     * Issues a barrier. Operations that have already started are before the barrier, and all later operations are after
     * it.
     */
    public Barrier issue() {
        synchronized (this) {
            var closed = current;
            current = new Group(closed);
            closed.expire();
            return new Barrier(closed);
        }
    }

    /** The operations that started between two consecutive barriers. */
    public static final class Group implements AutoCloseable {
        private static final int EXPIRED = 1 << 31;

        /** The number of running operations. The sign bit is set once the group has expired. */
        private final AtomicInteger running = new AtomicInteger();

        private volatile @Nullable Group before;
        private volatile @Nullable Thread waiting;

        private Group(@Nullable Group before) {
            this.before = before;
        }

        private boolean enter() {
            while (true) {
                int count = running.get();
                if (count < 0) {
                    return false;
                }
                if (running.compareAndSet(count, count + 1)) {
                    return true;
                }
            }
        }

        private void expire() {
            while (true) {
                int count = running.get();
                if (running.compareAndSet(count, count | EXPIRED)) {
                    return;
                }
            }
        }

        @Override
        public void close() {
            if (running.decrementAndGet() == EXPIRED) {
                LockSupport.unpark(waiting);
            }
        }

        private boolean isDone() {
            var earlier = before;
            if (earlier != null && !earlier.isDone()) {
                return false;
            }
            before = null; // Unlink the finished groups, so that they can be garbage collected.
            return running.get() == EXPIRED;
        }

        private void await() {
            var earlier = before;
            if (earlier != null) {
                earlier.await();
            }
            waiting = Thread.currentThread();
            while (running.get() != EXPIRED) {
                LockSupport.park(this);
            }
        }
    }

    /**
     * The boundary between the operations that started before a call of {@link OpOrder#issue} and those that started
     * after it.
     */
    public static final class Barrier {
        private final Group last;

        private Barrier(Group last) {
            this.last = last;
        }

        /** Returns the number of operations that started before the barrier and are still running. */
        public int running() {
            int count = 0;
            for (var group = last; group != null; group = group.before) {
                count += group.running.get() & ~Group.EXPIRED;
            }
            return count;
        }

        /** Returns true if all operations that started before the barrier have finished. */
        public boolean isPassed() {
            return last.isDone();
        }

        /** Blocks until all operations before the barrier have finished. Only one thread may wait at a time. */
        public void await() {
            last.await();
            if (!last.isDone()) {
                throw new IllegalStateException("a barrier was passed while earlier operations were still running");
            }
        }
    }
}
