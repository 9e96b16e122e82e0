package io.ringsim.scenario;

import io.ringsim.data.Amounts;
import io.ringsim.operation.OperationKind;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The settings for generating random operations or faults from the seed. Each run uses a random subset of the kinds, so
 * that runs differ more from each other.
 *
 * @param kinds the kinds to choose from, named as in scenario files
 * @param from the earliest time of a generated step
 * @param until the time by which all generated operations have started and all generated faults have ended
 * @param pace the frequency and duration of faults; generated from the seed if empty
 */
public record RandomSteps(List<String> kinds, Duration from, Duration until, Optional<Pace> pace) {
    /**
     * The frequency and duration of random faults.
     *
     * @param every the mean interval between two faults
     */
    public record Pace(Duration every, Duration shortest, Duration longest) {
        /** The minimum interval and duration. Generated times have millisecond resolution. */
        public static final Duration MIN_DURATION = Duration.ofMillis(100);

        public Pace {
            boolean isTooShort = every.compareTo(MIN_DURATION) < 0 || shortest.compareTo(MIN_DURATION) < 0;
            if (isTooShort || longest.compareTo(shortest) < 0) {
                throw new IllegalArgumentException("invalid fault pace: interval " + Amounts.duration(every)
                        + ", duration " + Amounts.duration(shortest) + " to " + Amounts.duration(longest));
            }
        }
    }

    public RandomSteps {
        kinds = List.copyOf(kinds);
        if (kinds.isEmpty() || until.compareTo(from) <= 0) {
            throw new IllegalArgumentException("random steps need at least one kind and a non-empty time window: "
                    + kinds + " from " + Amounts.duration(from) + " to " + Amounts.duration(until));
        }
    }

    /** Returns the length of the period. */
    public Duration span() {
        return until.minus(from);
    }

    /** Returns these settings with some of the kinds, or empty if none is left. */
    public Optional<RandomSteps> filterKinds(Predicate<String> isKept) {
        var keptKinds = kinds.stream().filter(isKept).toList();
        return keptKinds.isEmpty() ? Optional.empty() : Optional.of(new RandomSteps(keptKinds, from, until, pace));
    }

    /** Returns the operations among the {@link #kinds}. */
    public List<OperationKind> operations() {
        return kinds.stream()
                .flatMap(name -> OperationKind.findByName(name).stream())
                .toList();
    }
}
