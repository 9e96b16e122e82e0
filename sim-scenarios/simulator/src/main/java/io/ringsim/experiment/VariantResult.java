package io.ringsim.experiment;

import io.ringsim.check.expectation.ScenarioMetrics;
import io.ringsim.history.RunResult;
import io.ringsim.metric.Metric;
import io.ringsim.metric.SampleMean;
import io.ringsim.report.FolderFiles;
import io.ringsim.report.InputWarnings;
import io.ringsim.sweep.FailurePattern;
import io.ringsim.sweep.SweepResult;
import io.ringsim.verdict.Warning;
import io.ringsim.verdict.WarningKind;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.math3.stat.descriptive.SummaryStatistics;

/** The runs of one variant and their statistics. Results are loaded one at a time, so that a large sweep fits the heap. */
public final class VariantResult {
    private final VariantFolder folder;
    private final List<Long> seeds;
    private final LongFunction<RunResult> resultLoader;
    private final SweepResult totals = new SweepResult();
    private final Map<Metric, SampleMean> means = new LinkedHashMap<>();
    private final SweepWarnings warnings = new SweepWarnings();

    /**
     * A hash of the trace, outcome and metrics of each seed, or an empty string if there are no runs. The trace alone would
     * not show every difference, because it omits background traffic.
     */
    private String digest = "";

    /**
     * Computes the statistics.
     *
     * @param seeds the seeds that have a result, in ascending order
     * @param resultLoader loads the result of a seed
     */
    public VariantResult(VariantFolder folder, List<Long> seeds, LongFunction<RunResult> resultLoader) {
        this.folder = folder;
        this.seeds = List.copyOf(seeds);
        this.resultLoader = resultLoader;
        var samples = new LinkedHashMap<Metric, SummaryStatistics>();
        runs().forEach(run -> accumulate(run, samples));
        samples.forEach((metric, sample) -> means.put(metric, SampleMean.of(sample)));
    }

    private void accumulate(RunResult run, Map<Metric, SummaryStatistics> samples) {
        totals.add(run);
        warnings.add(run, folder.scenario());
        Map<Metric, Double> metrics = metricsOf(run);
        digest = FolderFiles.digest(digest + List.of(run.seed(), run.traceHash(), FailurePattern.of(run), metrics));
        metrics.forEach((metric, value) ->
                samples.computeIfAbsent(metric, any -> new SummaryStatistics()).addValue(value));
    }

    public VariantFolder folder() {
        return folder;
    }

    /** Returns the results in seed order. */
    public Stream<RunResult> runs() {
        return seeds.stream().map(resultLoader::apply);
    }

    /** Returns the metrics of one of the runs. */
    public Map<Metric, Double> metricsOf(RunResult run) {
        return ScenarioMetrics.valuesOf(run, folder.scenario());
    }

    public SweepResult totals() {
        return totals;
    }

    /** Returns the warnings of the runs; see {@link SweepWarnings}. */
    public List<Warning> warnings() {
        return warnings.rankedWarnings();
    }

    /** Returns the mean of each metric that at least one run has. */
    public Map<Metric, SampleMean> means() {
        return Collections.unmodifiableMap(means);
    }

    /** Returns the warnings of each file, of each variant's runs, and of each varied key that changed nothing, by rank. */
    public static List<Warning> warningsOf(List<VariantResult> variants) {
        var warnings = new ArrayList<Warning>();
        var byScenario = variants.stream()
                .collect(
                        Collectors.groupingBy(result -> result.folder.name(), LinkedHashMap::new, Collectors.toList()));
        byScenario.forEach((name, scenarioVariants) -> {
            warnings.addAll(idleKeyWarnings(name, scenarioVariants));
            warnings.addAll(labeledWarnings(name, scenarioVariants));
            warnings.addAll(fileWarnings(scenarioVariants));
        });
        warnings.sort(Warning.BY_RANK);
        return warnings;
    }

    private static List<Warning> fileWarnings(List<VariantResult> variants) {
        var ofRuns = variants.stream()
                .flatMap(variant -> variant.warnings().stream())
                .toList();
        return InputWarnings.missingFrom(ofRuns, variants.getFirst().folder.inputWarnings());
    }

    private static List<Warning> idleKeyWarnings(String scenario, List<VariantResult> variants) {
        var warnings = new ArrayList<Warning>();
        for (String key : variants.get(0).folder.variant().values().keySet()) {
            if (hasNoEffect(key, variants)) {
                var message = scenario + ": varying " + key
                        + " changed nothing: all its values give the same trace, outcome and metrics";
                warnings.add(Warning.of(WarningKind.IDLE_VARIATION, message, "").withSubject(key));
            }
        }
        return warnings;
    }

    /** Returns the warnings of one scenario's variants. Of the variants' warnings that are alike, only the most severe remains. */
    private static List<Warning> labeledWarnings(String scenario, List<VariantResult> variants) {
        var groups = new LinkedHashMap<Warning.Group, LinkedHashMap<String, Warning>>();
        for (var variant : variants) {
            for (var warning : variant.warnings()) {
                groups.computeIfAbsent(warning.group(), any -> new LinkedHashMap<>())
                        .put(variant.folder.label(), warning);
            }
        }

        var labeled = new ArrayList<Warning>();
        for (var byVariant : groups.values()) {
            var worst = Collections.min(byVariant.entrySet(), Map.Entry.comparingByValue(Warning.BY_RANK));
            boolean isCommon = byVariant.size() == variants.size()
                    && byVariant.values().stream().allMatch(worst.getValue()::equals);
            var label = isCommon ? scenario : "worst of " + byVariant.size() + " variants";
            labeled.add(worst.getValue().withPrefix((byVariant.size() == 1 ? worst.getKey() : label) + ": "));
        }
        return labeled;
    }

    /** Returns whether the variants of a scenario that differ only in the key have the same results. */
    private static boolean hasNoEffect(String key, List<VariantResult> variants) {
        var digestsByOtherKeys = new LinkedHashMap<Map<String, String>, String>();
        for (var variant : variants) {
            var otherKeys = new TreeMap<>(variant.folder.variant().values());
            otherKeys.remove(key);
            String first = digestsByOtherKeys.computeIfAbsent(otherKeys, any -> variant.digest);
            if (first.isEmpty() || !first.equals(variant.digest)) {
                return false;
            }
        }
        return digestsByOtherKeys.size() < variants.size();
    }
}
