package io.ringsim.storage.memtable;

import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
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
            var expired = current;
            current = new Group(expired);
            expired.expire();
            return new Barrier(expired);
        }
    }

    /** The operations that started between two consecutive barriers. */
    public static final class Group implements AutoCloseable {
        private static final int EXPIRED = 1 << 31;

        /** The number of running operations. The sign bit is set once the group has expired. */
        private final AtomicInteger running = new AtomicInteger();

        private final Queue<Runnable> idleActions = new ConcurrentLinkedQueue<>();
        private final Queue<Runnable> suspended = new ConcurrentLinkedQueue<>();
        private volatile @Nullable Group previous;

        private Group(@Nullable Group previous) {
            this.previous = previous;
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

        /**
         * Suspends an operation that no thread is executing, and returns the action that resumes it. A thread that would
         * block in {@link Barrier#await} resumes the operation early, because a simulation has no other thread.
         *
         * @param continuation finishes the operation and closes this group; runs at most once
         */
        public Runnable suspend(Runnable continuation) {
            suspended.add(continuation);
            return () -> {
                if (suspended.remove(continuation)) {
                    continuation.run();
                }
            };
        }

        @Override
        public void close() {
            if (running.decrementAndGet() == EXPIRED) {
                runAll(idleActions);
            }
        }

        private boolean isDone() {
            var earlier = previous;
            if (earlier != null && !earlier.isDone()) {
                return false;
            }
            previous = null; // Unlink the finished groups, so that they can be garbage collected.
            return running.get() == EXPIRED;
        }

        private void whenDone(Runnable action) {
            var earlier = previous;
            if (earlier == null) {
                whenIdle(action);
            } else {
                earlier.whenDone(() -> whenIdle(action));
            }
        }

        private void whenIdle(Runnable action) {
            idleActions.add(action);
            if (running.get() == EXPIRED) {
                runAll(idleActions);
            }
        }

        private static void runAll(Queue<Runnable> actions) {
            for (var action = actions.poll(); action != null; action = actions.poll()) {
                action.run();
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
        public int runningOperations() {
            int count = 0;
            for (var group = last; group != null; group = group.previous) {
                count += group.running.get() & ~Group.EXPIRED;
            }
            return count;
        }

        /** Returns true if all operations that started before the barrier have finished. */
        public boolean isPassed() {
            return last.isDone();
        }

        /**
         * Runs the action once the barrier is passed: on this thread, or on the thread that finishes the last operation.
         * Does not block.
         */
        public void whenPassed(Runnable action) {
            last.whenDone(action);
        }

        /** Blocks until all operations before the barrier have finished. */
        public void await() {
            for (var group = last; group != null; group = group.previous) {
                Group.runAll(group.suspended);
            }
            var passed = new CompletableFuture<Boolean>();
            whenPassed(() -> passed.complete(true));
            passed.join();
            if (!last.isDone()) {
                throw new IllegalStateException("a barrier was passed while earlier operations were still running");
            }
        }
    }
}
