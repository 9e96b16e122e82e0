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

/** The dependencies among the steps of a timeline. Steps are identified by their index. */
public final class StepOrder {

    /** The steps with an index from {@code from}, inclusive, to {@code to}, exclusive. */
    public record Range(int from, int to) {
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

    /** A step may refer to a later one, so the passes repeat until one resolves no further step. */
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
        return awaitedBy(index)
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
    public Optional<Range> awaitedBy(int index) {
        if (!(steps.get(index).start() instanceof Step.Relative relative)) {
            return Optional.empty();
        }
        boolean isPrevious = relative.step().equals(Step.PREVIOUS);
        if (isPrevious && index == 0) {
            return Optional.empty();
        }
        var other = isPrevious ? partsOf(index - 1) : partsByName.get(relative.step());
        if (other == null) {
            return Optional.empty();
        }
        boolean isOwn = other.from() < index && index < other.to();
        if (relative instanceof Step.After) {
            return Optional.of(isOwn ? new Range(other.from(), index) : other);
        }
        int first = isOwn && isPrevious ? index - 1 : other.from();
        return Optional.of(new Range(first, first + 1));
    }

    /** Returns a time before which the step cannot start, or empty if it depends on a cycle or an unknown step. */
    public Optional<Duration> earliestStart(int index) {
        return Optional.ofNullable(earliestStarts.get(index));
    }

    /** Returns the steps, with a fixed time for each that starts with a step that has a fixed time. */
    public List<Step> withKnownTimes() {
        var timed = new ArrayList<>(steps);
        for (int i = 0; i < timed.size(); i++) {
            if (timed.get(i).start() instanceof Step.With with
                    && with.guard().isEmpty()
                    && timed.get(awaitedBy(i).orElseThrow().from()).start() instanceof Step.At at) {
                timed.set(i, timed.get(i).with(new Step.At(at.time().plus(with.delay()))));
            }
        }
        return timed;
    }

    /** Returns the steps with the given ascending indexes. A step that depends only on omitted steps inherits their trigger. */
    public List<Step> only(List<Integer> indexes) {
        var kept = new TreeSet<>(indexes);
        return indexes.stream()
                .map(index -> steps.get(index).with(inheritedStart(index, kept)))
                .toList();
    }

    /** Follows the references of a step through the omitted steps, and returns the first trigger that remains valid. */
    private Step.Start inheritedStart(int index, SortedSet<Integer> kept) {
        var parts = partsOf(index);
        boolean isFirstPart = kept.subSet(Math.min(parts.from(), index), index).isEmpty();
        int source = isFirstPart ? parts.from() : index;
        while (earliestStarts.containsKey(source) && steps.get(source).start() instanceof Step.Relative relative) {
            var awaited = awaitedBy(source).orElseThrow();
            var whole = isFirstPart || !relative.step().equals(Step.PREVIOUS) ? partsOf(awaited.from()) : awaited;
            if (!kept.subSet(whole.from(), whole.to()).isEmpty()) {
                break;
            }
            source = whole.from();
        }
        return steps.get(source).start();
    }
}
