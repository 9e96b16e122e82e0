package io.ringsim.experiment;

import io.ringsim.data.Amounts;
import io.ringsim.experiment.ScenarioResult.Status;
import io.ringsim.input.BadInput;
import io.ringsim.input.Source;
import io.ringsim.report.Json;
import io.ringsim.report.RunJson;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** The results of all scenarios of one command. This is the content of {@code results.json}. */
public record SuiteResult(
        String schema,
        boolean interrupted,
        List<ScenarioResult> scenarios,
        List<String> warnings,
        Optional<Baseline.Comparison> baseline) {
    public static final String FILE = "results.json";

    private static final String SCHEMA = "ringsim/suite/1";
    private static final int NAMES_SHOWN = 10;

    /** A failure or the regressions of a scenario, in the words that the terminal, the summary and the page share. */
    public record Finding(
            ScenarioResult scenario, String heading, String text, Optional<ScenarioResult.Failure> failure) {}

    public static SuiteResult of(
            List<ScenarioResult> scenarios, List<String> warnings, boolean interrupted, Optional<Baseline> baseline) {
        return new SuiteResult(
                SCHEMA, interrupted, scenarios, warnings, baseline.map(earlier -> earlier.compare(scenarios)));
    }

    /**
     * Reads the result that an earlier command wrote to its output directory.
     *
     * @throws BadInput if the directory has no result
     */
    public static SuiteResult read(Path directory) {
        Path file = directory.resolve(FILE);
        if (!Files.isRegularFile(file)) {
            throw BadInput.in(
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

    /** Returns the outcome of a scenario with the given regressions. */
    public static Status status(ScenarioResult scenario, List<String> regressions) {
        return scenario.outcome() == Status.PASSED && !regressions.isEmpty() ? Status.REGRESSED : scenario.outcome();
    }

    Status status(ScenarioResult scenario) {
        return status(scenario, regressions(scenario));
    }

    List<String> regressions(ScenarioResult scenario) {
        return baseline.map(changes -> changes.regressions().get(scenario.name()))
                .orElse(List.of());
    }

    List<ScenarioResult> worstFirst() {
        return scenarios.stream().sorted(Comparator.comparing(this::status)).toList();
    }

    /** Returns the failures and regressions, the worst scenario first. */
    public List<Finding> findings() {
        boolean isSuite =
                scenarios.stream().map(ScenarioResult::file).distinct().count() > 1;
        var findings = new ArrayList<Finding>();
        for (var scenario : worstFirst()) {
            String place = (isSuite ? scenario.file() : scenario.scenario())
                    + scenario.name().substring(scenario.scenario().length());
            for (var failure : scenario.failures()) {
                long first = failure.seeds().get(0);
                String seeds = failure.seeds().size() == 1
                        ? "seed " + first
                        : failure.seeds().size() + " of " + (scenario.runs() - scenario.notRun()) + " seeds, first "
                                + first;
                String heading = place + ", " + seeds + ": " + RunJson.word(failure.outcome());
                findings.add(new Finding(scenario, heading, failure.summary(), Optional.of(failure)));
            }
            if (!regressions(scenario).isEmpty()) {
                findings.add(new Finding(
                        scenario, place + ": regressed", String.join("\n", regressions(scenario)), Optional.empty()));
            }
        }
        return findings;
    }

    /** Returns the warnings, the scenarios that did not finish, and the differences from the baseline. */
    public List<String> notes() {
        var notes = new ArrayList<String>();
        warnings.stream().limit(NAMES_SHOWN).forEach(warning -> notes.add("Warning: " + warning));
        if (warnings.size() > NAMES_SHOWN) {
            notes.add(FILE + " has " + Amounts.count(warnings.size() - NAMES_SHOWN, "more warning"));
        }
        if (scenarios.size() > 1) {
            note(notes, "Not run or not finished:", names(one -> one.notRun() > 0));
        }
        baseline.ifPresent(changes -> {
            differences(changes).forEach((title, names) -> {
                if (names.size() < scenarios.size()) {
                    note(notes, title + "; in", names);
                } else {
                    notes.add(title + (names.size() > 1 ? "; in all scenarios" : ""));
                }
            });
            note(
                    notes,
                    "Warning: the baseline has other seeds, so fewer changes can be detected:",
                    changes.otherSeeds());
            note(
                    notes,
                    "Metrics are compared only for the first seeds of",
                    names(one -> one.storedSeeds().size() < one.runs() - one.notRun()));
            note(notes, "Not in the baseline (new):", changes.added());
            note(notes, "Only in the baseline (missing):", changes.missing());
            note(notes, "Fixed since the baseline:", changes.fixed());
            notes.add("Baseline: " + Amounts.count(changes.regressions().size(), "scenario") + " regressed");
        });
        return notes;
    }

    /** Returns the scenarios that have each undecided metric and, unless they have regressed, each change of settings. */
    private static Map<String, List<String>> differences(Baseline.Comparison comparison) {
        var names = new TreeMap<String, List<String>>();
        comparison.differences().forEach((name, differences) -> {
            var titles = new ArrayList<String>();
            if (!differences.settings().isEmpty() && !comparison.regressions().containsKey(name)) {
                titles.add(ChangedSetting.describe(differences.settings()));
            }
            differences.metrics().stream()
                    .filter(change -> change.verdict() != MetricChange.Verdict.REGRESSED)
                    .forEach(change -> titles.add(change.metric().name() + " is " + change.verdict().text));
            titles.forEach(title ->
                    names.computeIfAbsent(title, any -> new ArrayList<>()).add(name));
        });
        return names;
    }

    private List<String> names(Predicate<ScenarioResult> filter) {
        return scenarios.stream().filter(filter).map(ScenarioResult::name).toList();
    }

    private static void note(List<String> notes, String title, List<String> names) {
        if (!names.isEmpty()) {
            int more = names.size() - NAMES_SHOWN;
            notes.add(title + " " + names.stream().limit(NAMES_SHOWN).collect(Collectors.joining(", "))
                    + (more > 0 ? " and " + more + " more" : ""));
        }
    }

    /** Returns the number of scenarios with each outcome: {@code 5 scenarios: 1 failed, 4 passed (50 runs)}. */
    public String totals() {
        long runs =
                scenarios.stream().mapToLong(one -> one.runs() - one.notRun()).sum();
        var counts =
                scenarios.stream().collect(Collectors.groupingBy(this::status, TreeMap::new, Collectors.counting()));
        return (interrupted ? "Interrupted. " : "") + Amounts.count(scenarios.size(), "scenario") + ": "
                + counts.entrySet().stream()
                        .map(count -> count.getValue() + " " + RunJson.word(count.getKey()))
                        .collect(Collectors.joining(", "))
                + " (" + Amounts.count(runs, "run") + ")";
    }
}
