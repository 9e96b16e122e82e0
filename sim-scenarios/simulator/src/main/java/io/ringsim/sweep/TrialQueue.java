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
    private final BiPredicate<Long, RunResult> stopCondition;
    private final BiConsumer<Long, RunResult> onResult;
    private final BooleanSupplier isInterrupted;
    private final BitSet finishedTrials = new BitSet();
    private final NavigableSet<Long> borrowedTrials = new TreeSet<>();
    private long nextNumber;

    /** The number of the last trial that counts. It drops when a result stops the sweep, and is -1 once the queue is closed. */
    private long lastNumber;

    TrialQueue(
            LongFunction<Trial> trials,
            long count,
            BiPredicate<Long, RunResult> stopCondition,
            BiConsumer<Long, RunResult> onResult,
            BooleanSupplier isInterrupted) {
        this.trials = trials;
        this.lastNumber = count - 1;
        this.stopCondition = stopCondition;
        this.onResult = onResult;
        this.isInterrupted = isInterrupted;
    }

    public Trial trial(long number) {
        return trials.apply(number);
    }

    /** Returns the number of the next trial for a local thread, which must run it, or empty if none is left. */
    synchronized OptionalLong take() {
        if (isWanted(nextNumber)) {
            return OptionalLong.of(nextNumber++);
        }
        var unanswered = borrowedTrials.pollFirst();
        return unanswered != null && isWanted(unanswered) ? OptionalLong.of(unanswered) : OptionalLong.empty();
    }

    /**
     * Assigns the next trial to a remote worker, which may never reply. Returns the trial number, or empty if none is
     * left.
     */
    public synchronized OptionalLong borrow() {
        if (!isWanted(nextNumber)) {
            return OptionalLong.empty();
        }
        borrowedTrials.add(nextNumber);
        return OptionalLong.of(nextNumber++);
    }

    /** Returns whether the sweep still needs the result of a trial. */
    synchronized boolean isWanted(long number) {
        return number <= lastNumber && !finishedTrials.get(Math.toIntExact(number)) && !isInterrupted.getAsBoolean();
    }

    /**
     * Records the result of a trial. Returns false if the trial already has a result, or the sweep stopped at an
     * earlier trial.
     */
    public synchronized boolean addResult(long number, RunResult result) {
        if (number > lastNumber || finishedTrials.get(Math.toIntExact(number))) {
            return false;
        }
        onResult.accept(number, result);
        finishedTrials.set(Math.toIntExact(number));
        borrowedTrials.remove(number);
        if (stopCondition.test(number, result)) {
            lastNumber = number;
        }

        return true;
    }

    /** Cancels all trials, and rejects all further results. */
    synchronized void abandon() {
        lastNumber = -1;
    }

    /** Rejects all further results, and returns the number of the last trial that counts. */
    synchronized long close() {
        long end = lastNumber;
        abandon();
        return end;
    }
}
