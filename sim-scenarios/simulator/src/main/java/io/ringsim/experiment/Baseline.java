package io.ringsim.experiment;

import io.ringsim.metric.MetricTable;
import io.ringsim.data.Amounts;
import io.ringsim.experiment.ScenarioResult.Status;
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
     */
    public record Comparison(
            Map<String, List<String>> regressions,
            List<String> otherSeeds,
            List<String> fixed,
            List<String> added,
            List<String> missing) {}

    /** Creates a baseline for the given scenario files, which include the files that a filter leaves out. */
    public Baseline(SuiteResult earlier, Tolerances tolerances, List<String> files) {
        this.earlier = earlier.scenarios();
        this.tolerances = tolerances;
        this.files = files;
    }

    /** Compares the results of all selected scenarios. A scenario that a filter leaves out is not missing. */
    Comparison compare(List<ScenarioResult> results) {
        var comparison = new Comparison(
                new LinkedHashMap<>(), new ArrayList<>(), new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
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

    /** Returns one sentence for each regression of a scenario. */
    public List<String> regressions(ScenarioResult result) {
        return find(result)
                .filter(Baseline::hasRun)
                .map(old -> regressions(old, result))
                .orElse(List.of());
    }

    private List<String> regressions(ScenarioResult old, ScenarioResult result) {
        var newFailures = new TreeSet<>(result.failedSeeds());
        old.failedSeeds().forEach(newFailures::remove);
        if (!newFailures.isEmpty()) {
            return List.of(Amounts.count(newFailures.size(), "new failure") + ", first with seed " + newFailures.first()
                    + "; in the baseline, " + old.counts());
        }
        if (old.outcome() != Status.PASSED || result.outcome() != Status.PASSED) {
            return List.of(); // the metrics of runs that ended early are not comparable
        }
        return result.metrics().entrySet().stream()
                .map(mean -> new RunComparison.Change(
                        MetricTable.BUILT_IN.ofColumn(mean.getKey()).orElseThrow(),
                        Optional.ofNullable(old.metrics().get(mean.getKey())),
                        Optional.of(mean.getValue())))
                .flatMap(change -> tolerances.regression(change).stream())
                .toList();
    }

    /** Finds a scenario by its file, or else by its name, because the baseline may come from another directory. */
    private Optional<ScenarioResult> find(ScenarioResult result) {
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
