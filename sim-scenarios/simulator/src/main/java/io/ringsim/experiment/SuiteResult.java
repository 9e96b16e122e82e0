package io.ringsim.experiment;

import io.ringsim.data.Amounts;
import io.ringsim.experiment.ScenarioResult.Status;
import io.ringsim.file.Variant;
import io.ringsim.input.BadInputException;
import io.ringsim.input.Source;
import io.ringsim.metric.Metric;
import io.ringsim.report.CalibrationCaveat;
import io.ringsim.report.Json;
import io.ringsim.report.RunJson;
import io.ringsim.verdict.Warning;
import io.ringsim.verdict.WarningKind;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The results of all scenarios of one command. This is the content of {@code results.json}. */
public record SuiteResult(
        String schema,
        boolean interrupted,
        List<ScenarioResult> scenarios,
        List<Warning> warnings,
        Optional<Baseline.Comparison> baseline) {
    public static final String FILE = "results.json";

    private static final String SCHEMA = "ringsim/suite/1";
    private static final int LISTED_MAX = 10;

    /** A failure or the regressions of a scenario, in the words that the terminal, the summary and the page share. */
    public record Finding(
            ScenarioResult scenario, String heading, String text, Optional<ScenarioResult.Failure> failure) {
        /** Returns the sentence that says how to overcome the failure. */
        public Optional<String> advice() {
            return failure.flatMap(ScenarioResult.Failure::remedy).map(remedy -> "Remedy: " + remedy);
        }
    }

    public static SuiteResult of(
            List<ScenarioResult> scenarios, List<Warning> warnings, boolean interrupted, Optional<Baseline> baseline) {
        var comparison = baseline.map(earlier -> earlier.compare(scenarios));
        var regressions = comparison.map(Baseline.Comparison::regressions).orElse(Collections.emptyMap());
        var costs = MessageTable.costsOf(scenarios);
        var compared = scenarios.stream()
                .map(scenario -> scenario.withRegression(regressions.containsKey(scenario.name())))
                .map(scenario -> scenario.withCost(Optional.ofNullable(costs.get(scenario.name()))))
                .toList();
        return new SuiteResult(SCHEMA, interrupted, compared, warnings, comparison);
    }

    /**
     * Reads the result that an earlier command wrote to its output directory.
     *
     * @throws BadInputException if the directory has no readable result
     */
    public static SuiteResult read(Path directory) {
        Path file = directory.resolve(FILE);
        if (!Files.isRegularFile(file)) {
            throw BadInputException.in(
                    directory.toString(),
                    "no " + FILE + " to compare with",
                    "specify the --out directory of an earlier ringsim run");
        }
        return Json.read(Source.read(file), SuiteResult.class);
    }

    /** Returns this result with its differences from a baseline. */
    public SuiteResult comparedWith(Baseline earlier) {
        return of(scenarios, warnings, interrupted, Optional.of(earlier));
    }

    public boolean hasRegression() {
        return baseline.filter(changes -> !changes.regressions().isEmpty()).isPresent();
    }

    List<String> regressions(ScenarioResult scenario) {
        return baseline.map(changes -> changes.regressions().get(scenario.name()))
                .orElse(List.of());
    }

    /** Returns whether the scenarios come from several files. */
    boolean isSuite() {
        return scenarios.stream().map(ScenarioResult::file).distinct().count() > 1;
    }

    List<ScenarioResult> scenariosWorstFirst() {
        return scenarios.stream()
                .sorted(Comparator.comparing(ScenarioResult::outcome))
                .toList();
    }

    /** Returns the failures and regressions, the worst scenario first. */
    public List<Finding> findings() {
        boolean isSuite = isSuite();
        var findings = new ArrayList<Finding>();
        for (var scenario : scenariosWorstFirst()) {
            String place = (isSuite ? scenario.file() : scenario.scenario())
                    + scenario.name().substring(scenario.scenario().length());
            for (var failure : scenario.failures()) {
                long first = failure.seeds().get(0);
                String seeds = failure.seeds().size() == 1
                        ? "seed " + first
                        : failure.seeds().size() + " of " + scenario.finishedRuns() + " seeds, first " + first;
                String heading = place + ", " + seeds + ": " + RunJson.lowerCaseName(failure.outcome());
                findings.add(new Finding(scenario, heading, failure.summary(), Optional.of(failure)));
            }
            if (!regressions(scenario).isEmpty()) {
                findings.add(new Finding(
                        scenario, place + ": regressed", String.join("\n", regressions(scenario)), Optional.empty()));
            }
        }
        return findings;
    }

    /** Returns a note if the results rely on parts of the model that were not validated against a real cluster. */
    public Optional<String> caveat() {
        // The setting is one profile, or a list in brackets.
        var profiles = scenarios.stream()
                .map(scenario -> scenario.settings().getOrDefault("profile", ""))
                .flatMap(setting -> Stream.of(setting.split("[^\\w.]+", -1)))
                .toList();
        boolean hasLatencies =
                metrics().stream().anyMatch(metric -> metric.name().equals("clients.p99"));
        return CalibrationCaveat.of(profiles, hasLatencies);
    }

    /** Returns the warnings, the scenarios that did not finish, and the differences from the baseline. */
    public List<String> notes() {
        var notes = new ArrayList<String>();
        var listedWarnings = listedWarnings();
        listedWarnings.forEach(warning -> notes.add("Warning: " + warning));
        if (warnings.size() > LISTED_MAX) {
            notes.add(FILE + " has " + Amounts.count(warnings.size() - listedWarnings.size(), "more warning"));
        }
        if (scenarios.size() > 1) {
            addNote(notes, "Not run or not finished:", names(scenario -> scenario.notRun() > 0));
        }
        baseline.map(this::baselineNotes).ifPresent(notes::addAll);
        return notes;
    }

    private List<Warning> listedWarnings() {
        // Many warnings of one kind must not hide the other kinds.
        var worstOfEachKind = new LinkedHashMap<WarningKind, Warning>();
        warnings.forEach(warning -> worstOfEachKind.putIfAbsent(warning.kind(), warning));
        var candidates = new ArrayList<>(worstOfEachKind.values());
        // The variants of an experiment mostly repeat each other's warnings.
        if (isSuite() || warnings.size() <= LISTED_MAX) {
            candidates.addAll(warnings);
        }
        return candidates.stream()
                .distinct()
                .limit(LISTED_MAX)
                .sorted(Warning.BY_RANK)
                .toList();
    }

    private List<String> baselineNotes(Baseline.Comparison changes) {
        var notes = new ArrayList<String>();
        changes.notes().forEach((title, names) -> {
            if (names.size() < scenarios.size()) {
                addNote(notes, title + "; in", names);
            } else {
                notes.add(title + (names.size() > 1 ? "; in all scenarios" : ""));
            }
        });
        addNote(
                notes,
                "Warning: the baseline has other seeds, so fewer changes can be detected:",
                changes.otherSeeds());
        var largeSweeps = names(scenario -> scenario.storedSeeds().size() < scenario.finishedRuns());
        addNote(notes, "Metrics are compared only for the first seeds of", largeSweeps);
        addNote(notes, "Not in the baseline (new):", changes.added());
        addNote(notes, "Only in the baseline (missing):", changes.missing());
        addNote(notes, "Fixed since the baseline:", changes.fixed());
        notes.add("Baseline: " + Amounts.count(changes.regressions().size(), "scenario") + " regressed");
        return notes;
    }

    private List<String> names(Predicate<ScenarioResult> filter) {
        return scenarios.stream().filter(filter).map(ScenarioResult::name).toList();
    }

    private static void addNote(List<String> notes, String title, List<String> names) {
        if (!names.isEmpty()) {
            int omitted = names.size() - LISTED_MAX;
            notes.add(title + " " + names.stream().limit(LISTED_MAX).collect(Collectors.joining(", "))
                    + (omitted > 0 ? " and " + omitted + " more" : ""));
        }
    }

    /** Returns the number of scenarios with each outcome: {@code 5 scenarios: 1 failed, 4 passed (50 runs)}. */
    public String totals() {
        long runs = scenarios.stream().mapToLong(ScenarioResult::finishedRuns).sum();
        var totals = countOutcomes(rows(/* areTrials= */ false), "scenario");
        return (interrupted ? "Interrupted. " : "") + totals + trialTotals() + " (" + Amounts.count(runs, "run") + ")";
    }

    private List<ScenarioResult> rows(boolean areTrials) {
        return scenariosWorstFirst().stream()
                .filter(row -> Variant.isMessageTrial(row.variant()) == areTrials)
                .toList();
    }

    private String trialTotals() {
        var trials = rows(/* areTrials= */ true);
        return trials.isEmpty() ? "" : "; " + countOutcomes(trials, "trial");
    }

    private static String countOutcomes(List<ScenarioResult> rows, String noun) {
        var counts = new LinkedHashMap<String, Long>();
        rows.forEach(row -> counts.merge(RunJson.lowerCaseName(row.outcome()), 1L, Long::sum));
        return Amounts.count(rows.size(), noun) + ": " + ScenarioResult.formatCounts(counts);
    }

    /** Returns the size and the outcomes of one file's sweep: {@code 2 variants, 6 runs, 5 passed, 1 failed}. */
    public String sweepTotals() {
        long runs = scenarios.stream().mapToLong(ScenarioResult::runs).sum();
        if (!trialTotals().isEmpty()) {
            return countOutcomes(rows(/* areTrials= */ false), "run") + trialTotals();
        }
        String size = keys().isEmpty()
                ? Amounts.count(runs, "seed")
                : Amounts.count(scenarios.size(), "variant") + ", " + Amounts.count(runs, "run");
        return size + ", " + ScenarioResult.formatOutcomes(scenarios);
    }

    /** Returns whether a check has failed in any run. */
    public boolean hasFailure() {
        var failures = scenarios.stream().flatMap(scenario -> scenario.failures().stream());
        return failures.anyMatch(failure -> failure.outcome() == Status.FAILED);
    }

    /** Returns whether all runs have ended and passed, and no scenario has regressed. */
    public boolean hasPassed() {
        return !interrupted && scenarios.stream().allMatch(scenario -> scenario.outcome() == Status.PASSED);
    }

    /** Returns whether each file has a variant that has passed with all its seeds. */
    public boolean hasPassInEachFile() {
        var filesWithPass = scenarios.stream()
                .filter(ScenarioResult::hasPassedChecks)
                .map(ScenarioResult::file)
                .toList();
        return scenarios.stream().allMatch(scenario -> filesWithPass.contains(scenario.file()));
    }

    /** Returns the dotted paths of the varied keys. */
    public List<String> keys() {
        return scenarios.stream()
                .flatMap(scenario -> scenario.variant().keySet().stream())
                .distinct()
                .toList();
    }

    /** Returns the metrics that at least one run has. */
    public List<Metric> metrics() {
        return scenarios.stream()
                .flatMap(ScenarioResult::measuredMetrics)
                .distinct()
                .toList();
    }
}
