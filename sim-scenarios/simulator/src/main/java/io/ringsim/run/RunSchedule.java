package io.ringsim.run;

import java.time.Duration;
import java.util.Optional;
import java.util.PriorityQueue;

/** A queue of tasks scheduled in virtual time. Tasks that are due at the same time run in insertion order. */
final class RunSchedule {
    private record Entry(Duration at, long sequence, Runnable task) implements Comparable<Entry> {
        @Override
        public int compareTo(Entry other) {
            int byTime = at.compareTo(other.at);
            return byTime != 0 ? byTime : Long.compare(sequence, other.sequence);
        }
    }

    private final PriorityQueue<Entry> entries = new PriorityQueue<>();
    private long sequence;

    void scheduleAt(Duration time, Runnable task) {
        entries.add(new Entry(time, sequence++, task));
    }

    /** Removes a task. Returns false if it has already run. */
    boolean cancel(Runnable task) {
        return entries.removeIf(entry -> entry.task().equals(task));
    }

    Optional<Duration> nextDueTime() {
        return Optional.ofNullable(entries.peek()).map(Entry::at);
    }

    boolean isEmpty() {
        return entries.isEmpty();
    }

    /** Runs all due tasks, and returns whether there were any. */
    boolean runDue(Duration now) {
        boolean hasRun = false;
        while (true) {
            var entry = entries.peek();
            if (entry == null || entry.at().compareTo(now) > 0) {
                return hasRun;
            }
            entries.remove();
            entry.task().run();
            hasRun = true;
        }
    }
}
