package io.ringsim.bench.harness;

import java.util.PriorityQueue;

/**
 * A minimal event loop: a priority queue of tasks, ordered by time and then by submission. It is the baseline for what
 * any hand-written simulator would spend on the same messages.
 */
public final class BareLoop {
    private record Task(long dueNanos, long sequence, Runnable action) implements Comparable<Task> {
        @Override
        public int compareTo(Task other) {
            int byTime = Long.compare(dueNanos, other.dueNanos);
            return byTime != 0 ? byTime : Long.compare(sequence, other.sequence);
        }
    }

    private final PriorityQueue<Task> tasks = new PriorityQueue<>();
    private long sequence;
    private long nowNanos;

    public void schedule(long delayNanos, Runnable action) {
        tasks.add(new Task(nowNanos + delayNanos, sequence++, action));
    }

    /** Runs all tasks that are due by {@code endNanos}, and returns their number. */
    public long runUntil(long endNanos) {
        long executed = 0;
        for (var next = tasks.peek(); next != null && next.dueNanos <= endNanos; next = tasks.peek()) {
            tasks.remove();
            nowNanos = next.dueNanos;
            next.action.run();
            executed++;
        }
        return executed;
    }
}
