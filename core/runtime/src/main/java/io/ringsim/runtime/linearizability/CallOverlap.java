package io.ringsim.runtime.linearizability;

import io.ringsim.runtime.linearizability.RecordedCall.Outcome;
import java.util.BitSet;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Counts the calls that contended with another call, to warn of histories that cannot show a race. */
public final class CallOverlap {
    private record Count(long calls, long contended) {
        Count plus(Count other) {
            return new Count(calls + other.calls, contended + other.contended);
        }
    }

    private static final int MIN_PERCENT = 10;
    private static final int MIN_CALLS = 20; // a shorter history is scripted, and its order is intended

    private final Map<String, Count> histories = new LinkedHashMap<>();

    /**
     * Adds the calls of a history, by key and in the order of their starts. Two reads do not contend. A call with an
     * unknown outcome never ends, and would seem to overlap all later calls, so only its start counts.
     */
    public <C> void add(String history, Specification<?, C> model, Collection<List<RecordedCall<C>>> partitions) {
        for (var calls : partitions) {
            var contended = new BitSet();
            for (int i = 0; i < calls.size(); i++) {
                var call = calls.get(i);
                boolean hasEnded = call.outcome() != Outcome.UNKNOWN;
                for (int j = i + 1; hasEnded && j < calls.size() && calls.get(j).startsBeforeEndOf(call); j++) {
                    var other = calls.get(j);
                    if (!model.onlyReads(call.call(), call.result())
                            || !model.onlyReads(other.call(), other.result())) {
                        contended.set(i);
                        contended.set(j);
                    }
                }
            }
            histories.merge(history, new Count(calls.size(), contended.cardinality()), Count::plus);
        }
    }

    public void addAll(CallOverlap other) {
        other.histories.forEach((history, count) -> histories.merge(history, count, Count::plus));
    }

    /** Prints a warning for each history with too little overlap to standard error, and resets the counts. */
    public void warn(String test) {
        histories.forEach((history, count) -> {
            if (count.calls >= MIN_CALLS && count.contended * 100 < count.calls * MIN_PERCENT) {
                System.err.println("RingSim: warning: " + history + " of " + test + " has too little overlap to show a"
                        + " race: only " + count.contended + " of " + count.calls + " calls contended with"
                        + " another call on the same key. Make the calls with ConcurrentClients.run, or use fewer keys"
                        + " and more clients.");
            }
        });
        histories.clear();
    }
}
