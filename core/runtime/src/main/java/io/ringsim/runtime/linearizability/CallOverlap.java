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
        boolean hasTooLittleOverlap() {
            return calls >= MIN_CALLS && contended * 100 < calls * MIN_CONTENDED_PERCENT;
        }

        Count plus(Count other) {
            return new Count(calls + other.calls, contended + other.contended);
        }
    }

    private static final int MIN_CONTENDED_PERCENT = 10;
    private static final int MIN_CALLS = 20; // a shorter history is scripted, and its order is intended

    private final Map<String, Count> countsByHistory = new LinkedHashMap<>();

    /**
     * Counts the calls of a history, and those of them that contend: that overlap with another call on the same key,
     * unless both are reads. A call with an unknown outcome never ends and would seem to overlap all later calls, so it
     * contends only with the calls during which it starts.
     *
     * @param history the name of the history
     * @param partitions the calls of each key, in the order of their starts
     */
    public <C> void add(String history, Specification<?, C> model, Collection<List<RecordedCall<C>>> partitions) {
        for (var calls : partitions) {
            countsByHistory.merge(history, new Count(calls.size(), countContended(model, calls)), Count::plus);
        }
    }

    private static <C> int countContended(Specification<?, C> model, List<RecordedCall<C>> calls) {
        var contended = new BitSet();
        for (int i = 0; i < calls.size(); i++) {
            var call = calls.get(i);
            if (call.outcome() == Outcome.UNKNOWN) {
                continue;
            }
            for (int j = i + 1; j < calls.size() && calls.get(j).startsBeforeEndOf(call); j++) {
                var laterCall = calls.get(j);
                boolean areBothReads = model.onlyReads(call.call(), call.result())
                        && model.onlyReads(laterCall.call(), laterCall.result());
                if (!areBothReads) {
                    contended.set(i);
                    contended.set(j);
                }
            }
        }
        return contended.cardinality();
    }

    public void addAll(CallOverlap other) {
        other.countsByHistory.forEach((history, count) -> countsByHistory.merge(history, count, Count::plus));
    }

    /** Prints a warning for each history with too little overlap to standard error, and resets the counts. */
    public void warnAndReset(String test) {
        for (var entry : countsByHistory.entrySet()) {
            var history = entry.getKey();
            var count = entry.getValue();
            if (count.hasTooLittleOverlap()) {
                System.err.println("RingSim: warning: " + history + " of " + test + " has too little overlap to show a"
                        + " race: only " + count.contended + " of " + count.calls + " calls contended with"
                        + " another call on the same key. Make the calls with ConcurrentClients.run, or use fewer keys"
                        + " and more clients.");
            }
        }
        countsByHistory.clear();
    }
}
