package io.ringsim.runtime.linearizability;

import io.ringsim.runtime.linearizability.OrderSearch.Verdict;
import io.ringsim.runtime.linearizability.RecordedCall.Outcome;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;

/**
 * The calls of one key of a history. The constructor searches for a linearizable order of the calls. If there is none,
 * {@link #shrink} reduces the violation to a few calls for the report.
 *
 * <p>Shrinking never deletes a call, because deleting a write would make a correct read wrong. Instead, shrinking makes
 * the call optional, as if its outcome were unknown. An optional call only allows more orders, so if the calls that
 * remain required still cannot be ordered, they are a violation regardless of what the other calls did.
 */
final class HistoryPartition<S, C> {
    /**
     * The result of shrinking a violation.
     *
     * @param earlierCallCount the number of calls at the start of {@link HistoryPartition#returnedCalls} that the
     *     violation also depends on, and that a report only summarizes; 0 if the listed calls are a violation on their
     *     own
     * @param calls the calls that cannot be ordered, in the order of their ends
     */
    record Conflict<C>(int earlierCallCount, List<RecordedCall<C>> calls) {}

    private static final int MAX_CONFLICT_CALLS = 8;
    private static final int MAX_LISTED_AFTER_SUMMARY = 3; // enough for an old write, a new write and a read
    private static final long SHRINKING_STEPS = 20_000L * OrderSearch.STEPS_PER_STATE;

    private final Specification<S, C> model;
    final List<RecordedCall<C>> calls; // in the order of their starts
    final List<RecordedCall<C>> returnedCalls; // in the order of their ends
    final OrderSearch<S, C> search;

    HistoryPartition(Specification<S, C> model, List<RecordedCall<C>> calls, int stateLimit) {
        this.model = model;
        this.calls = calls;
        this.returnedCalls = callsWith(Outcome.RETURNED).stream()
                .sorted(Comparator.comparingInt(call -> call.end().sequence()))
                .toList();
        this.search = new OrderSearch<>(
                model, returnedCalls, callsWith(Outcome.UNKNOWN), (long) stateLimit * OrderSearch.STEPS_PER_STATE);
    }

    List<RecordedCall<C>> callsWith(Outcome outcome) {
        return calls.stream().filter(call -> call.outcome() == outcome).toList();
    }

    /** Returns the first call that the search could not order. Must not be called if the calls are linearizable. */
    RecordedCall<C> stuckCall() {
        return returnedCalls.get(search.stuckIndex());
    }

    /**
     * Shrinks a violation to a set of calls in which every call is needed for the violation. The calls are tested from
     * the last to the first. If the set grows too large or a search is undecided, shrinking stops early. The untested
     * calls are then the earliest ones, so the conflict can summarize them as a count.
     */
    Conflict<C> shrink() {
        var candidates = returnedCalls.stream()
                .filter(call -> call.startsBeforeEndOf(stuckCall()))
                .toList();
        var neededCalls = new ArrayList<RecordedCall<C>>();
        int untestedCount = candidates.size();
        // The number of calls to make optional at once. It doubles while the violation persists, and halves otherwise.
        int chunkSize = 1;
        while (untestedCount > 0 && neededCalls.size() < MAX_CONFLICT_CALLS) {
            chunkSize = Math.min(chunkSize, untestedCount);
            var verdict =
                    searchRequiring(concat(candidates.subList(0, untestedCount - chunkSize), neededCalls)).verdict;
            if (verdict == Verdict.UNDECIDED) {
                break;
            }
            if (verdict == Verdict.VIOLATED) {
                untestedCount -= chunkSize;
                chunkSize *= 2;
            } else if (chunkSize > 1) {
                chunkSize /= 2;
            } else {
                // The violation disappears if this one call is optional, so the conflict needs the call.
                untestedCount--;
                neededCalls.add(0, candidates.get(untestedCount));
                if (searchRequiring(neededCalls).verdict == Verdict.VIOLATED) {
                    return new Conflict<>(/* earlierCallCount= */ 0, neededCalls);
                }
            }
        }
        return summarizeEarlierCalls(candidates.subList(0, untestedCount), neededCalls);
    }

    /** Returns a conflict that lists only the last calls, and counts those that returned before them. */
    private Conflict<C> summarizeEarlierCalls(List<RecordedCall<C>> untestedCalls, List<RecordedCall<C>> neededCalls) {
        var conflictCalls = concat(untestedCalls, neededCalls);
        int earlierCallCount = search.stuckIndex();
        if (!neededCalls.isEmpty()) {
            var firstShown = neededCalls.get(Math.max(0, neededCalls.size() - MAX_LISTED_AFTER_SUMMARY));
            earlierCallCount = Math.min(earlierCallCount, returnedCalls.indexOf(firstShown));
        }
        int firstEnd = returnedCalls.get(earlierCallCount).end().sequence();
        conflictCalls.removeIf(call -> call.end().sequence() < firstEnd);
        return new Conflict<>(earlierCallCount, conflictCalls);
    }

    /**
     * Runs a search in which only the given calls are required. Failed calls are left out, and the rest are optional.
     */
    OrderSearch<S, C> searchRequiring(List<RecordedCall<C>> required) {
        var requiredStarts = new BitSet();
        required.forEach(call -> requiredStarts.set(call.start().sequence()));
        return search(
                required,
                call -> call.outcome() != Outcome.FAILED
                        && !requiredStarts.get(call.start().sequence()));
    }

    /**
     * Runs an additional search for a report. Its step limit grows with the steps that the original search has taken.
     */
    OrderSearch<S, C> search(List<RecordedCall<C>> required, Predicate<RecordedCall<C>> isOptional) {
        var optional = calls.stream().filter(isOptional).toList();
        return new OrderSearch<>(model, required, optional, 2 * search.steps() + SHRINKING_STEPS);
    }

    static <T> List<T> concat(List<T> first, List<T> second) {
        var concatenation = new ArrayList<>(first);
        concatenation.addAll(second);
        return concatenation;
    }
}
