package io.ringsim.runtime.linearizability;

import io.ringsim.runtime.linearizability.OrderSearch.Verdict;
import io.ringsim.runtime.linearizability.RecordedCall.Outcome;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;

/**
 * The calls of one key of a history, their verdict, and the shrinking of a violation.
 *
 * <p>Shrinking never deletes a call, because deleting a write would make a correct read wrong. It makes the call
 * optional, as if its outcome were unknown. That only allows more orders, so the calls that remain required are a
 * violation whatever the other calls did.
 */
final class HistoryPartition<S, C> {
    /**
     * The calls that cannot be ordered, in the order of their ends.
     *
     * @param earlier the number of first returned calls that the violation also needs
     */
    record Conflict<C>(int earlier, List<RecordedCall<C>> calls) {}

    private static final int MAX_CALLS = 8;
    private static final int CALLS_AFTER_EARLIER = 3; // enough for an old write, a new write and a read
    private static final long SHRINKING_STEPS = 20_000L * OrderSearch.STEPS_PER_STATE;

    private final Specification<S, C> model;
    final List<RecordedCall<C>> calls; // in the order of their starts
    final List<RecordedCall<C>> returned; // in the order of their ends
    final OrderSearch<S, C> search;

    HistoryPartition(Specification<S, C> model, List<RecordedCall<C>> calls, int stateLimit) {
        this.model = model;
        this.calls = calls;
        this.returned = with(Outcome.RETURNED).stream()
                .sorted(Comparator.comparingInt(call -> call.end().sequence()))
                .toList();
        this.search = new OrderSearch<>(
                model, returned, with(Outcome.UNKNOWN), (long) stateLimit * OrderSearch.STEPS_PER_STATE);
    }

    List<RecordedCall<C>> with(Outcome outcome) {
        return calls.stream().filter(call -> call.outcome() == outcome).toList();
    }

    /** Returns the call at which the search ended, unless the calls are linearizable. */
    RecordedCall<C> stuckCall() {
        return returned.get(search.stuckAt());
    }

    /**
     * Shrinks a violation to calls of which none can be made optional. Works from the last call backwards, so the earlier
     * calls are still required, and can be summarized, if the conflict grows too large or a search is undecided.
     */
    Conflict<C> shrink() {
        var candidates = returned.stream()
                .filter(call -> call.startsBeforeEndOf(stuckCall()))
                .toList();
        var needed = new ArrayList<RecordedCall<C>>();
        int remaining = candidates.size();
        int chunk = 1;
        while (remaining > 0 && needed.size() < MAX_CALLS) {
            chunk = Math.min(chunk, remaining);
            var verdict = requiring(concat(candidates.subList(0, remaining - chunk), needed)).verdict;
            if (verdict == Verdict.UNDECIDED) {
                break;
            }
            if (verdict == Verdict.VIOLATED) {
                remaining -= chunk;
                chunk *= 2;
            } else if (chunk > 1) {
                chunk /= 2;
            } else {
                needed.add(0, candidates.get(--remaining));
                if (requiring(needed).verdict == Verdict.VIOLATED) {
                    return new Conflict<>(0, needed);
                }
            }
        }
        var kept = concat(candidates.subList(0, remaining), needed);
        int earlier = search.stuckAt();
        if (!needed.isEmpty()) {
            var firstShown = needed.get(Math.max(0, needed.size() - CALLS_AFTER_EARLIER));
            earlier = Math.min(earlier, returned.indexOf(firstShown));
        }
        int firstEnd = returned.get(earlier).end().sequence();
        kept.removeIf(call -> call.end().sequence() < firstEnd);
        return new Conflict<>(earlier, kept);
    }

    /** Runs a search in which all other calls are optional, except for those that failed. */
    OrderSearch<S, C> requiring(List<RecordedCall<C>> required) {
        var starts = new BitSet();
        required.forEach(call -> starts.set(call.start().sequence()));
        return search(
                required,
                call -> call.outcome() != Outcome.FAILED
                        && !starts.get(call.start().sequence()));
    }

    /** Runs a search for a report. Its limit is in proportion to the cost of finding the violation. */
    OrderSearch<S, C> search(List<RecordedCall<C>> required, Predicate<RecordedCall<C>> isOptional) {
        var optional = calls.stream().filter(isOptional).toList();
        return new OrderSearch<>(model, required, optional, 2 * search.steps() + SHRINKING_STEPS);
    }

    static <T> List<T> concat(List<T> first, List<T> second) {
        var both = new ArrayList<>(first);
        both.addAll(second);
        return both;
    }
}
