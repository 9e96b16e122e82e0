package io.ringsim.runtime;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apiguardian.api.API;

/** The situations that at least one run of a sweep should reach, and whether a run has reached them. */
@API(status = API.Status.INTERNAL)
public final class SweepCoverage<T> {
    private final Map<T, Boolean> reached = new LinkedHashMap<>();

    /** Records one observation. A situation that was reached once stays reached. */
    public void add(T situation, boolean isReached) {
        reached.merge(situation, isReached, Boolean::logicalOr);
    }

    void addAll(SweepCoverage<T> other) {
        other.reached.forEach(this::add);
    }

    /** Returns the situations that were never reached, in the order of their first observation. */
    public List<T> uncovered() {
        return reached.entrySet().stream()
                .filter(entry -> !entry.getValue())
                .map(Map.Entry::getKey)
                .toList();
    }
}
