package io.ringsim.scenario;

import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The dependencies among the steps of a timeline. Steps are identified by their index. Consecutive entries with the
 * same name are the parts of one step, such as the restarts of a rolling restart.
 */
public final class StepOrder {

    /** The steps with an index from {@code from}, inclusive, to {@code to}, exclusive. */
    public record Range(int from, int to) {
        /** Returns whether the set has the index of every step in this range. */
        public boolean isIn(BitSet steps) {
            return steps.nextClearBit(from) >= to;
        }
    }

    private final List<Step> steps;
    private final Map<String, Range> partsByName = new TreeMap<>();
    private final Map<Integer, Duration> earliestStarts = new LinkedHashMap<>();

    public StepOrder(List<Step> steps) {
        this.steps = List.copyOf(steps);
        for (int i = 0; i < steps.size(); i++) {
            var singleStep = new Range(i, i + 1);
            steps.get(i).name().ifPresent(name -> partsByName.merge(name, singleStep, StepOrder::extendIfAdjacent));
        }
        resolveEarliestStarts();
    }

    private static Range extendIfAdjacent(Range first, Range next) {
        return first.to() == next.from() ? new Range(first.from(), next.to()) : first;
    }

    /**
     * Computes the earliest start of each step. A step may refer to a later one, so the passes over the timeline repeat
     * until a pass resolves no further step.
     */
    private void resolveEarliestStarts() {
        var resolvedSteps = new BitSet();
        int resolvedCount;
        do {
            resolvedCount = earliestStarts.size();
            for (int i = resolvedSteps.nextClearBit(0); i < steps.size(); i = resolvedSteps.nextClearBit(i + 1)) {
                var start = resolveStart(i, resolvedSteps);
                if (start.isPresent()) {
                    earliestStarts.put(i, start.get());
                    resolvedSteps.set(i);
                }
            }
        } while (earliestStarts.size() > resolvedCount);
    }

    /** Returns the earliest start of a step, or empty if it awaits a step that is not resolved yet. */
    private Optional<Duration> resolveStart(int index, BitSet resolvedSteps) {
        var start = steps.get(index).start();
        if (!(start instanceof Step.Relative relative)) {
            return Optional.of(start.earliest());
        }
        return stepsAwaitedBy(index)
                .filter(range -> range.isIn(resolvedSteps))
                .map(range -> earliestStart(range.to() - 1).orElseThrow().plus(relative.delay()));
    }

    /** Returns all parts of the step to which the entry belongs. */
    public Range partsOf(int index) {
        return steps.get(index).name().map(partsByName::get).orElse(new Range(index, index + 1));
    }

    /**
     * Returns the steps whose start or end triggers the given one. A part that refers to its own step awaits the earlier
     * parts. Empty if the trigger is not relative, or refers to no step.
     */
    public Optional<Range> stepsAwaitedBy(int index) {
        if (!(steps.get(index).start() instanceof Step.Relative relative)) {
            return Optional.empty();
        }
        boolean isPrevious = relative.step().equals(Step.PREVIOUS);
        if (isPrevious && index == 0) {
            return Optional.empty();
        }
        var referencedParts = isPrevious ? partsOf(index - 1) : partsByName.get(relative.step());
        if (referencedParts == null) {
            return Optional.empty();
        }
        boolean isSelfReference = referencedParts.from() < index && index < referencedParts.to();
        if (relative instanceof Step.After) {
            return Optional.of(isSelfReference ? new Range(referencedParts.from(), index) : referencedParts);
        }
        int first = isSelfReference && isPrevious ? index - 1 : referencedParts.from();
        return Optional.of(new Range(first, first + 1));
    }

    /** Returns a time before which the step cannot start, or empty if it depends on a cycle or an unknown step. */
    public Optional<Duration> earliestStart(int index) {
        return Optional.ofNullable(earliestStarts.get(index));
    }

    /**
     * Returns the steps, in which a {@link Step.With} trigger is replaced by a fixed time wherever that time is known.
     * It is known if the trigger has no guard, and refers to a step that has a fixed time.
     */
    public List<Step> withKnownTimes() {
        var timedSteps = new ArrayList<>(steps);
        for (int i = 0; i < timedSteps.size(); i++) {
            if (!(timedSteps.get(i).start() instanceof Step.With with)
                    || with.guard().isPresent()) {
                continue;
            }
            Step awaitedStep = timedSteps.get(stepsAwaitedBy(i).orElseThrow().from());
            if (awaitedStep.start() instanceof Step.At at) {
                timedSteps.set(i, timedSteps.get(i).with(new Step.At(at.time().plus(with.delay()))));
            }
        }
        return timedSteps;
    }

    /** Returns the steps with the given ascending indexes. A step that depends only on omitted steps inherits their trigger. */
    public List<Step> retainSteps(List<Integer> indexes) {
        var keptIndexes = new TreeSet<>(indexes);
        return indexes.stream()
                .map(index -> steps.get(index).with(inheritedStart(index, keptIndexes)))
                .toList();
    }

    /** Follows the references of a step through the omitted steps, and returns the first trigger that remains valid. */
    private Step.Start inheritedStart(int index, SortedSet<Integer> keptIndexes) {
        var parts = partsOf(index);
        boolean isFirstKeptPart =
                keptIndexes.subSet(Math.min(parts.from(), index), index).isEmpty();
        int sourceIndex = isFirstKeptPart ? parts.from() : index;
        while (earliestStarts.containsKey(sourceIndex)
                && steps.get(sourceIndex).start() instanceof Step.Relative relative) {
            var awaitedRange = stepsAwaitedBy(sourceIndex).orElseThrow();
            // For a later part, "previous" means only the parts before it. Any other reference means a whole step.
            boolean refersToWholeStep = isFirstKeptPart || !relative.step().equals(Step.PREVIOUS);
            var referencedRange = refersToWholeStep ? partsOf(awaitedRange.from()) : awaitedRange;
            boolean isReferenceKept = !keptIndexes
                    .subSet(referencedRange.from(), referencedRange.to())
                    .isEmpty();
            if (isReferenceKept) {
                break;
            }
            sourceIndex = referencedRange.from();
        }
        return steps.get(sourceIndex).start();
    }
}
