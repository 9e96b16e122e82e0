package io.ringsim.experiment;

import io.ringsim.data.Amounts;
import io.ringsim.experiment.MetricChange.Verdict;
import io.ringsim.experiment.ScenarioResult.Status;
import io.ringsim.metric.Metric;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;

/** An earlier result, with which the scenarios of a command are compared. */
public final class Baseline {
    private final List<ScenarioResult> earlier;
    private final Tolerances tolerances;
    private final List<String> files;

    /**
     * The differences from a baseline. Scenarios are given by name.
     *
     * @param regressions the regressions of each scenario that has any
     * @param otherSeeds the scenarios that ran with other seeds, so that their metrics also differ at random
     * @param differences the settings that differ, and the metrics that have regressed or are undecided
     */
    public record Comparison(
            Map<String, List<String>> regressions,
            List<String> otherSeeds,
            List<String> fixed,
            List<String> added,
            List<String> missing,
            Map<String, Differences> differences) {}

    /** The differences of one scenario from its baseline. */
    public record Differences(List<ChangedSetting> settings, List<MetricChange> metrics) {}

    /** Creates a baseline for the given scenario files, which include the files that a filter leaves out. */
    public Baseline(SuiteResult earlier, Tolerances tolerances, List<String> files) {
        this.earlier = earlier.scenarios();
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
                new LinkedHashMap<>());
        var filteredOut = new ArrayList<>(files);
        filteredOut.removeAll(results.stream().map(ScenarioResult::file).toList());
        earlier.stream()
                .filter(old -> !filteredOut.contains(old.file()))
                .forEach(old -> comparison.missing().add(old.name()));
        for (var result : results) {
            var old = find(result);
            old.ifPresent(found -> comparison.missing().remove(found.name()));
            old.filter(found -> !found.seeds().equals(result.seeds()))
                    .ifPresent(any -> comparison.otherSeeds().add(result.name()));
            differences(result).ifPresent(all -> comparison.differences().put(result.name(), notable(all)));
            var regressions = regressions(result);
            if (old.filter(Baseline::hasRun).isEmpty()) {
                comparison.added().add(result.name());
            } else if (!regressions.isEmpty()) {
                comparison.regressions().put(result.name(), regressions);
            } else if (result.outcome() == Status.PASSED
                    && !old.get().failures().isEmpty()) {
                comparison.fixed().add(result.name());
            }
        }
        return comparison;
    }

    private static Differences notable(Differences all) {
        return new Differences(
                all.settings(),
                all.metrics().stream()
                        .filter(change -> change.verdict() != Verdict.ACCEPTED)
                        .toList());
    }

    /** Returns the settings that differ and the change of every metric, or empty if the baseline lacks the scenario. */
    public Optional<Differences> differences(ScenarioResult result) {
        return find(result).filter(Baseline::hasRun).map(old -> {
            var metrics = new LinkedHashMap<String, Metric>();
            for (var side : List.of(old, result)) {
                side.samples().forEach(sample -> metrics.put(sample.metric().column(), sample.metric()));
            }
            return new Differences(
                    ChangedSetting.between(old.settings(), result.settings()),
                    metrics.values().stream()
                            .map(metric -> change(old, result, metric))
                            .toList());
        });
    }

    Optional<MetricChange> change(ScenarioResult result, Metric metric) {
        return find(result).map(old -> change(old, result, metric));
    }

    private MetricChange change(ScenarioResult old, ScenarioResult result, Metric metric) {
        return new RegressionRule(metric, old, old.values(metric), result, result.values(metric))
                .judge(isComparable(old, result) ? tolerances.of(metric) : Double.POSITIVE_INFINITY);
    }

    /** The metrics of runs that ended early are not comparable. */
    private static boolean isComparable(ScenarioResult old, ScenarioResult result) {
        return old.outcome() == Status.PASSED && result.outcome() == Status.PASSED;
    }

    /** Returns a line with the settings that differ and then one for each regression, or nothing without a regression. */
    public List<String> regressions(ScenarioResult result) {
        var old = find(result).filter(Baseline::hasRun);
        var lines = new ArrayList<>(old.map(found -> regressions(found, result)).orElse(List.of()));
        if (!lines.isEmpty()) {
            lines.add(
                    0,
                    ChangedSetting.describe(
                            ChangedSetting.between(old.orElseThrow().settings(), result.settings())));
        }
        return lines;
    }

    private List<String> regressions(ScenarioResult old, ScenarioResult result) {
        var newFailures = new TreeSet<>(result.failedSeeds());
        old.failedSeeds().forEach(newFailures::remove);
        if (!newFailures.isEmpty()) {
            return List.of(Amounts.count(newFailures.size(), "new failure") + ", first with seed " + newFailures.first()
                    + "; in the baseline, " + old.counts());
        }
        var lines = new ArrayList<String>();
        for (var sample : result.samples()) {
            var change = change(old, result, sample.metric());
            if (change.verdict() == Verdict.REGRESSED) {
                lines.add(change.describe(sample.metric().name()));
            } else if (isComparable(old, result)) {
                lines.addAll(slowerOperations(old, result, sample.metric()));
            }
        }
        return lines;
    }

    /** Describes the single operations of a kind that have regressed. */
    private List<String> slowerOperations(ScenarioResult old, ScenarioResult result, Metric kind) {
        var lines = new ArrayList<String>();
        for (var now : result.operations()) {
            var metric = now.metric();
            if (metric.name().equals(kind.name())) {
                old.operations().stream()
                        .filter(before -> before.metric().equals(metric))
                        .map(before -> new RegressionRule(metric, old, before.values(), result, now.values())
                                .judgeSingleOperation(tolerances.of(kind)))
                        .filter(change -> change.verdict() == Verdict.REGRESSED)
                        .forEach(change -> lines.add(change.describe(metric.description())));
            }
        }
        return lines;
    }

    /** Finds a scenario by its file, or else by its name, because the baseline may come from another directory. */
    Optional<ScenarioResult> find(ScenarioResult result) {
        return earlier.stream()
                .filter(old -> old.file().equals(result.file()) && old.variant().equals(result.variant()))
                .findFirst()
                .or(() -> earlier.stream()
                        .filter(old -> old.name().equals(result.name()) && !files.contains(old.file()))
                        .findFirst());
    }

    private static boolean hasRun(ScenarioResult result) {
        return result.notRun() < result.runs();
    }
}
