package io.ringsim.experiment;

import io.ringsim.experiment.ScenarioResult.Status;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.StringJoiner;
import java.util.TreeMap;

/** The sentence that answers a search over one quantity: which values pass, and why the nearest other one does not. */
public final class Boundary {

    /** A value of the quantity, and why it does not pass. */
    public record Trial(String value, Optional<String> failure) {}

    private Boundary() {}

    /** Describes trials in ascending order: {@code count 1 to 3 pass; 4 fails (...)}. The passing values need not be adjacent. */
    public static String of(String quantity, List<Trial> trials) {
        var passing = new StringJoiner(", ");
        var reasons = new StringBuilder();
        int first = 0;
        for (int i = 0; i < trials.size(); i++) {
            var trial = trials.get(i);
            if (passes(trials, i) && !passes(trials, i + 1)) {
                passing.add((first < i ? trials.get(first).value + " to " : "") + trial.value);
            } else if (!passes(trials, i)) {
                first = i + 1;
                reasons.append(passes(trials, i - 1) || passes(trials, i + 1) ? reason(trial) : "");
            }
        }
        long passed = trials.stream().filter(trial -> trial.failure.isEmpty()).count();
        if (passed == 0) {
            return quantity + ": no value passes" + reasonsAtEnds(trials);
        }
        return quantity + " " + passing + (passed == 1 ? " passes" : " pass")
                + (reasons.isEmpty() ? "; no value fails" : reasons);
    }

    private static boolean passes(List<Trial> trials, int index) {
        return index >= 0 && index < trials.size() && trials.get(index).failure.isEmpty();
    }

    private static String reason(Trial trial) {
        return "; " + trial.value + " fails (" + trial.failure.orElseThrow() + ")";
    }

    private static String reasonsAtEnds(List<Trial> trials) {
        return reason(trials.get(0)) + (trials.size() > 1 ? reason(trials.get(trials.size() - 1)) : "");
    }

    /** Returns a sentence for each combination of the other keys of an experiment, if it varies a quantity and has a bound or a failure. */
    static List<String> of(ResultTable table) {
        var rows = table.rows;
        var axis = table.keys.stream()
                .map(key -> KeyAxis.of(
                        key,
                        rows.stream()
                                .map(row -> row.variant().getOrDefault(key, ""))
                                .distinct()
                                .toList()))
                .filter(candidate -> candidate.numbers().size() > 1)
                .max(Comparator.comparingInt(candidate -> candidate.numbers().size()))
                .orElse(null);
        boolean isQuestion = rows.stream()
                .anyMatch(row -> !row.bounds().isEmpty() || !row.failures().isEmpty());
        boolean isDecided =
                rows.stream().allMatch(row -> row.outcome() == Status.PASSED || row.outcome() == Status.FAILED);
        if (axis == null || table.suite.isSuite() || !isQuestion || !isDecided) {
            return List.of();
        }
        var searches = new LinkedHashMap<String, SortedMap<Double, Trial>>();
        for (var row : rows) {
            var others = new LinkedHashMap<>(row.variant());
            var value = Objects.requireNonNull(others.remove(axis.name()));
            var prefix = new StringBuilder();
            others.forEach((key, other) -> prefix.append(table.heading(key) + " " + other + ": "));
            var failure = row.failures().stream()
                    .findFirst()
                    .map(first -> first.missedBound().orElse(first.summary()));
            searches.computeIfAbsent(prefix + table.heading(axis.name()), any -> new TreeMap<>())
                    .put(axis.numbers().get(axis.values().indexOf(value)), new Trial(value, failure));
        }
        var sentences = new ArrayList<String>();
        searches.forEach((quantity, trials) -> sentences.add(of(quantity, List.copyOf(trials.values()))));
        var doubts = new LinkedHashMap<String, List<String>>();
        for (var row : rows) {
            row.warnings().stream()
                    .filter(any -> row.failures().isEmpty())
                    .flatMap(warning -> warning.consequence().stream())
                    .forEach(text -> doubts.computeIfAbsent(text, any -> new ArrayList<>())
                            .add(String.join(" ", row.variant().values())));
        }
        doubts.forEach((text, values) -> sentences.add("But " + text + " with " + String.join(", ", values)));
        return sentences;
    }
}
