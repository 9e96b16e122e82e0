package io.ringsim.experiment;

import io.ringsim.data.Amounts;
import io.ringsim.history.RunResult;
import io.ringsim.metric.Metric;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The results of the variants of one file or, for CSV and JSON, of all files of a suite. */
public record ExperimentResult(List<VariantResult> variants) {

    public ExperimentResult {
        variants = List.copyOf(variants);
    }

    /** Returns the names of the scenarios. */
    public List<String> names() {
        return variants.stream()
                .map(variant -> variant.folder().name())
                .distinct()
                .toList();
    }

    /** Returns the dotted paths of the varied keys. */
    public List<String> keys() {
        return variants.stream()
                .flatMap(variant -> variant.folder().variant().values().keySet().stream())
                .distinct()
                .toList();
    }

    /** Returns the metrics that at least one run has. */
    public List<Metric> metrics() {
        return variants.stream()
                .flatMap(variant -> variant.means().keySet().stream())
                .distinct()
                .toList();
    }

    /** Returns a sentence for each varied key that changed nothing, and then the warnings of each variant's runs. */
    public List<String> warnings() {
        var warnings = new ArrayList<String>();
        for (String name : names()) {
            keys().stream()
                    .filter(key -> hasNoEffect(name, key))
                    .forEach(key -> warnings.add(name + ": varying " + key
                            + " changed nothing: all its values give the same trace, outcome and metrics"));
        }
        variants.forEach(variant -> variant.warnings()
                .forEach(warning -> warnings.add(variant.folder().label() + ": " + warning)));
        return warnings;
    }

    /** Returns whether the variants of a scenario that differ only in the key have the same results. */
    private boolean hasNoEffect(String name, String key) {
        var others = keys().stream().filter(other -> !other.equals(key)).toList();
        var groups = variants.stream()
                .filter(variant -> variant.folder().name().equals(name))
                .collect(Collectors.groupingBy(
                        variant -> others.stream().map(variant::value).toList(),
                        LinkedHashMap::new,
                        Collectors.mapping(VariantResult::digest, Collectors.toList())));
        return groups.values().stream()
                .allMatch(digests -> digests.size() > 1
                        && !digests.contains("")
                        && digests.stream().distinct().count() == 1);
    }

    public long count(RunResult.Verdict outcome) {
        return variants.stream()
                .mapToLong(variant -> variant.totals().count(outcome))
                .sum();
    }

    /** Returns the number of variants and runs, or of seeds if nothing is varied: {@code 2 variants, 6 runs}. */
    public String size() {
        long runs =
                variants.stream().mapToLong(variant -> variant.totals().seeds()).sum();
        return keys().isEmpty()
                ? Amounts.count(runs, "seed")
                : Amounts.count(variants.size(), "variant") + ", " + Amounts.count(runs, "run");
    }

    /** Formats the counts of the outcomes that occurred, with the given word for each: {@code 5 passed, 1 failed}. */
    public String outcomes(Function<RunResult.Verdict, String> word) {
        String text = Stream.of(RunResult.Verdict.values())
                .filter(outcome -> count(outcome) > 0)
                .map(outcome -> count(outcome) + " " + word.apply(outcome))
                .collect(Collectors.joining(", "));
        return text.isEmpty() ? "not run" : text;
    }
}
