package io.ringsim.experiment;

import io.ringsim.data.Amounts;
import io.ringsim.experiment.MetricChange.Verdict;
import io.ringsim.metric.Metric;
import io.ringsim.metric.MetricTable;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;

/** An earlier result, with which the scenarios of a command are compared. */
public final class Baseline {
    private final List<ScenarioResult> baselineScenarios;
    final Tolerances tolerances;
    private final List<String> files;

    /**
     * The differences from a baseline. Scenarios are given by name.
     *
     * @param regressions the regressions of each scenario that has any
     * @param otherSeeds the scenarios that ran with other seeds, so that their metrics also differ at random
     * @param fixed the scenarios that pass now, and had failures in the baseline
     * @param added the scenarios that have no finished run in the baseline
     * @param missing the scenarios that only the baseline has
     * @param notes for each remark, the scenarios to which it applies. A remark describes either a change that cannot be
     *     judged, or changed settings that have caused no regression.
     */
    public record Comparison(
            Map<String, List<String>> regressions,
            List<String> otherSeeds,
            List<String> fixed,
            List<String> added,
            List<String> missing,
            Map<String, List<String>> notes) {}

    /** Creates a baseline for the given scenario files, which include the files that a filter leaves out. */
    public Baseline(SuiteResult earlier, Tolerances tolerances, List<String> files) {
        this.baselineScenarios = earlier.scenarios();
        this.tolerances = tolerances;
        this.files = files;
    }

    /** Compares the results of all selected scenarios. A scenario that a filter leaves out is not missing. */
    Comparison compare(List<ScenarioResult> results) {
        var comparison = new Comparison(
                new LinkedHashMap<>(),
                new ArrayList<>(),
                new ArrayList<>(),
                new ArrayList<>(),
                new ArrayList<>(),
                new TreeMap<>());
        var filteredOut = new ArrayList<>(files);
        filteredOut.removeAll(results.stream().map(ScenarioResult::file).toList());
        baselineScenarios.stream()
                .filter(old -> !filteredOut.contains(old.file()))
                .forEach(old -> comparison.missing().add(old.name()));
        for (var result : results) {
            var old = find(result);
            old.ifPresent(previous -> comparison.missing().remove(previous.name()));
            if (old.isEmpty() || old.get().finishedRuns() == 0) {
                comparison.added().add(result.name());
            } else {
                addDifferences(old.get(), result, comparison);
            }
        }
        return comparison;
    }

    /** Compares the two results of one scenario, and adds the differences to the comparison. */
    private void addDifferences(ScenarioResult old, ScenarioResult result, Comparison comparison) {
        var regressions = new ArrayList<String>();
        var notes = new ArrayList<String>();
        describeNewFailures(old, result).ifPresent(regressions::add);

        var comparedMetrics =
                result.measuredMetrics().filter(metric -> Double.isFinite(tolerance(old, result, metric)));
        for (var metric : comparedMetrics.toList()) {
            var change = change(old, result, metric, tolerances.percentFor(metric));
            if (change.verdict() == Verdict.REGRESSED) {
                regressions.add(change.describe(metric.name()));
                continue;
            }
            regressions.addAll(describeSlowerOperations(old, result, metric));
            if (change.verdict() != Verdict.ACCEPTED && change.isWorse()) {
                notes.add(metric.name() + " is " + change.verdict().text);
            }
        }

        var settings = ChangedSetting.between(old, result);
        if (!regressions.isEmpty()) {
            regressions.add(0, ChangedSetting.describe(settings));
            comparison.regressions().put(result.name(), regressions);
        } else if (!settings.isEmpty()) {
            notes.add(ChangedSetting.describe(settings));
        }
        for (String note : notes) {
            comparison.notes().computeIfAbsent(note, any -> new ArrayList<>()).add(result.name());
        }

        if (result.hasPassedChecks() && !old.failures().isEmpty()) {
            comparison.fixed().add(result.name());
        }
        if (!old.seeds().equals(result.seeds())) {
            comparison.otherSeeds().add(result.name());
        }
    }

    private static Optional<String> describeNewFailures(ScenarioResult old, ScenarioResult result) {
        var seeds = new TreeSet<>(result.failedSeeds());
        old.failedSeeds().forEach(seeds::remove);
        if (seeds.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(Amounts.count(seeds.size(), "new failure") + ", first with seed " + seeds.first()
                + "; in the baseline, " + old.formatOutcomes());
    }

    /** Describes each individual operation that has regressed, among those whose mean duration is the given metric. */
    private List<String> describeSlowerOperations(ScenarioResult old, ScenarioResult result, Metric operationMetric) {
        var lines = new ArrayList<String>();
        for (var operation : result.operations()) {
            var metric = operation.metric();
            if (!metric.name().equals(operationMetric.name())) {
                continue;
            }
            for (var oldOperation : old.operations()) {
                if (oldOperation.metric().equals(metric)) {
                    var rule = new RegressionRule(metric, old, oldOperation.values(), result, operation.values());
                    MetricChange change = rule.judge(tolerances.percentFor(operationMetric), Noise.SINGLE_OPERATION);
                    if (change.verdict() == Verdict.REGRESSED) {
                        lines.add(change.describe(metric.description()));
                    }
                }
            }
        }
        return lines;
    }

    /** Returns the change of a metric. The change has no values if the baseline lacks the scenario. */
    public MetricChange change(ScenarioResult result, Metric metric) {
        return find(result)
                .map(old -> change(old, result, metric, tolerance(old, result, metric)))
                .orElse(new MetricChange(metric, Optional.empty(), Optional.empty(), Verdict.ACCEPTED));
    }

    private static MetricChange change(ScenarioResult from, ScenarioResult to, Metric metric, double tolerance) {
        return new RegressionRule(metric, from, from.values(metric), to, to.values(metric)).judge(tolerance);
    }

    /**
     * Returns the tolerance of a metric in percent. It is infinite, which disables the comparison, unless both results have
     * passed, because a failed run may have ended early.
     */
    private double tolerance(ScenarioResult old, ScenarioResult result, Metric metric) {
        boolean isComparable = old.hasPassedChecks() && result.hasPassedChecks();
        return isComparable ? tolerances.percentFor(metric) : Double.POSITIVE_INFINITY;
    }

    /** Returns the metrics that have regressed, and the overall metrics that differ beyond the noise in either direction. */
    List<Metric> notablyChangedMetrics(ScenarioResult result) {
        var old = find(result).orElse(result);
        return result.measuredMetrics()
                .filter(metric ->
                        change(result, metric).verdict() == Verdict.REGRESSED || differsOverall(old, result, metric))
                .toList();
    }

    private static boolean differsOverall(ScenarioResult old, ScenarioResult result, Metric metric) {
        return !MetricTable.BUILT_IN.isDetail(metric) && (isWorse(old, result, metric) || isWorse(result, old, metric));
    }

    private static boolean isWorse(ScenarioResult from, ScenarioResult to, Metric metric) {
        return change(from, to, metric, Tolerances.DEFAULT_PERCENT).verdict() == Verdict.REGRESSED;
    }

    /** Finds a scenario by its file, or else by its name, because the baseline may come from another directory. */
    private Optional<ScenarioResult> find(ScenarioResult result) {
        return baselineScenarios.stream()
                .filter(old -> old.file().equals(result.file()) && old.variant().equals(result.variant()))
                .findFirst()
                .or(() -> baselineScenarios.stream()
                        .filter(old -> old.name().equals(result.name()) && !files.contains(old.file()))
                        .findFirst());
    }
}
