package io.ringsim.runtime.linearizability;

import io.ringsim.runtime.linearizability.OrderSearch.Verdict;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The check of a history against a model, one key at a time.
 *
 * @param stateLimit the number of states that the search may store for each key
 */
public record HistoryChecker<S, C>(Specification<S, C> model, int stateLimit, ValueFormat format) {
    /** The text of a call, result or state in a report. */
    @FunctionalInterface
    public interface ValueFormat {
        String text(@Nullable Object value);
    }

    /**
     * A history that is not linearizable, or whose search has reached the limit.
     *
     * @param moments the virtual times at which the conflicting calls start and end, ascending; empty if undecided
     */
    public record Failure(boolean isUndecided, String description, List<Duration> moments) {}

    /**
     * Returns the first violation, or else the first undecided key, or empty if the history is linearizable.
     *
     * @param callsByKey the calls of each key, in the order of their starts
     */
    public Optional<Failure> check(Map<Optional<Object>, List<RecordedCall<C>>> callsByKey) {
        Failure undecided = null;
        for (var entry : callsByKey.entrySet()) {
            var partition = new HistoryPartition<>(model, entry.getValue(), stateLimit);
            var report = new HistoryReport<>(partition, entry.getKey(), format);
            if (partition.search.verdict == Verdict.VIOLATED) {
                return Optional.of(report.explainViolation());
            }
            if (partition.search.verdict == Verdict.UNDECIDED && undecided == null) {
                undecided = new Failure(/* isUndecided= */ true, report.describeUndecided(stateLimit), List.of());
            }
        }
        return Optional.ofNullable(undecided);
    }
}
