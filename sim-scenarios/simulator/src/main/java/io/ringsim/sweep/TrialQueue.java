package io.ringsim.sweep;

import io.ringsim.history.RunResult;
import java.util.BitSet;
import java.util.NavigableSet;
import java.util.OptionalLong;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;
import java.util.function.BooleanSupplier;
import java.util.function.LongFunction;

/**
 * The numbered trials of one sweep. Thread-safe.
 *
 * <p>Local threads {@link #take} trials, and remote workers {@link #borrow} them. When no new trial is left, local
 * threads also run the borrowed trials that have no result yet, so a sweep finishes even if workers fail. The first
 * result of a trial wins.
 */
public final class TrialQueue {
    private final LongFunction<Trial> trials;
    private final BiPredicate<Long, RunResult> ends;
    private final BiConsumer<Long, RunResult> done;
    private final BooleanSupplier isInterrupted;
    private final BitSet finished = new BitSet();
    private final NavigableSet<Long> borrowed = new TreeSet<>();
    private long next;
    private long last;

    TrialQueue(
            LongFunction<Trial> trials,
            long count,
            BiPredicate<Long, RunResult> ends,
            BiConsumer<Long, RunResult> done,
            BooleanSupplier isInterrupted) {
        this.trials = trials;
        this.last = count - 1;
        this.ends = ends;
        this.done = done;
        this.isInterrupted = isInterrupted;
    }

    public Trial trial(long number) {
        return trials.apply(number);
    }

    /** Returns the number of the next trial for a local thread, which must run it, or empty if none is left. */
    synchronized OptionalLong take() {
        if (isWanted(next)) {
            return OptionalLong.of(next++);
        }
        var open = borrowed.pollFirst();
        return open != null && isWanted(open) ? OptionalLong.of(open) : OptionalLong.empty();
    }

    /**
     * Assigns the next trial to a remote worker, which may never reply. Returns the trial number, or empty if none is
     * left.
     */
    public synchronized OptionalLong borrow() {
        if (!isWanted(next)) {
            return OptionalLong.empty();
        }
        borrowed.add(next);
        return OptionalLong.of(next++);
    }

    synchronized boolean isWanted(long number) {
        return number <= last && !finished.get(Math.toIntExact(number)) && !isInterrupted.getAsBoolean();
    }

    /**
     * Records the result of a trial. Returns false if the trial already has a result, or the sweep stopped at an
     * earlier trial.
     */
    public synchronized boolean add(long number, RunResult result) {
        if (number > last || finished.get(Math.toIntExact(number))) {
            return false;
        }
        done.accept(number, result);
        finished.set(Math.toIntExact(number));
        borrowed.remove(number);
        if (ends.test(number, result)) {
            last = number;
        }

        return true;
    }

    synchronized void abandon() {
        last = -1;
    }

    /** Rejects all further results, and returns the number of the last trial that counts. */
    synchronized long close() {
        long end = last;
        abandon();
        return end;
    }
}
