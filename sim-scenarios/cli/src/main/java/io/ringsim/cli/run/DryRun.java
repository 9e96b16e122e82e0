package io.ringsim.cli.run;

import io.ringsim.cli.terminal.Format;
import io.ringsim.cli.terminal.Printout;
import io.ringsim.cli.terminal.Shell;
import io.ringsim.cli.terminal.TextTable;
import io.ringsim.data.Amounts;
import io.ringsim.file.Experiment;
import io.ringsim.file.StepText;
import io.ringsim.file.Variant;
import io.ringsim.plan.Estimate;
import io.ringsim.plan.Plan;
import io.ringsim.plan.PlanVerdict;
import io.ringsim.report.DataTable;
import io.ringsim.scenario.Scenario;
import io.ringsim.scenario.Step;
import io.ringsim.scenario.generate.ScenarioGenerator;
import io.ringsim.scenario.plan.TimelinePlan;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Prints the plan of each operation in a scenario without running the scenario. */
final class DryRun {
    private final Shell shell;
    private final Format format;

    DryRun(Shell shell, Format format) {
        this.shell = shell;
        this.format = format;
    }

    /** A step with its plan if the step is an operation. The label is for people; CSV and JSON have its keys. */
    private record PlannedStep(String step, String label, Optional<Plan> result) {
        Optional<Plan> plan() {
            return result.filter(plan -> plan.verdict() != PlanVerdict.REFUSED);
        }

        Optional<String> refusal() {
            return result.filter(plan -> plan.verdict() == PlanVerdict.REFUSED).map(Plan::reason);
        }

        String bytes() {
            return plan().map(plan -> Amounts.bytes(plan.totalBytes())).orElse("");
        }

        String duration() {
            return plan().map(plan -> Amounts.estimate(plan.estimate().likely()))
                    .orElse("");
        }

        List<String> risks() {
            return plan().map(plan -> plan.verdict().works() ? plan.warnings() : List.of("will fail: " + plan.reason()))
                    .orElse(List.of());
        }

        String limitedBy() {
            return plan().map(plan -> plan.estimate().limitedBy())
                    .or(() -> refusal().map(reason -> "refused: " + reason))
                    .orElse("");
        }

        StepJson json() {
            var estimate = plan().map(Plan::estimate);
            return new StepJson(
                    step,
                    plan().map(Plan::totalBytes),
                    estimate.map(Estimate::likely),
                    estimate.map(Estimate::limitedBy),
                    plan().map(any -> risks()),
                    refusal());
        }
    }

    record StepJson(
            String step,
            Optional<Long> totalBytes,
            Optional<Duration> likely,
            Optional<String> limitedBy,
            Optional<List<String>> warnings,
            Optional<String> refused) {}

    record Document(
            String schema, String scenario, Map<String, String> variant, long seed, int nodes, List<StepJson> steps) {}

    /** Prints the steps of every variant, including those generated randomly from the first seed. */
    void print(List<Experiment> experiments) {
        for (var experiment : experiments) {
            var plans = new LinkedHashMap<Variant, List<PlannedStep>>();
            long seed = experiment.seedRange().first();
            for (var variant : experiment
                    .map(written -> ScenarioGenerator.of(written, seed))
                    .variants()) {
                plans.put(variant, plan(variant.scenario(), seed));
            }
            var documents = documents(seed, plans);
            new Printout(
                            csv(experiment.variants().get(0).values().keySet(), plans),
                            () -> text(seed, plans),
                            () -> documents.size() == 1 ? documents.get(0) : documents,
                            () -> documents)
                    .print(shell, format);
            plans.keySet().stream()
                    .flatMap(variant -> variant.scenario().unplannedLoad().stream())
                    .distinct()
                    .forEach(shell::printErr);
            if (experiment.isSweep()) {
                shell.printErr(experiment.first().name() + ": the sweep has " + Amounts.count(experiment.runs(), "run")
                        + "; the plans are those of seed " + seed);
            }
        }
    }

    private List<PlannedStep> plan(Scenario scenario, long seed) {
        return scenario.ring().hosting().isFounding()
                ? scenario.timeline().stream()
                        .map(step -> planned(scenario, step, Optional.empty()))
                        .toList()
                : lines(scenario, TimelinePlan.of(scenario, seed));
    }

    private static DataTable<?> csv(Set<String> keys, Map<Variant, List<PlannedStep>> plans) {
        record Row(Variant variant, PlannedStep line) {}
        var rows = new ArrayList<Row>();
        plans.forEach((variant, lines) -> lines.forEach(line -> rows.add(new Row(variant, line))));
        var table = DataTable.of(rows)
                .csv("step", row -> row.line.step)
                .csv("bytes", row -> row.line.bytes())
                .csv("likely", row -> row.line.duration())
                .csv("limited_by", row -> row.line.limitedBy());
        for (String key : keys) {
            table = table.csv(key, row -> row.variant.values().getOrDefault(key, ""));
        }
        return table;
    }

    private static List<Document> documents(long seed, Map<Variant, List<PlannedStep>> plans) {
        var documents = new ArrayList<Document>();
        plans.forEach((variant, lines) -> documents.add(new Document(
                "ringsim/dry-run/1",
                variant.scenario().name(),
                variant.values(),
                seed,
                variant.scenario().ring().nodes().size(),
                lines.stream().map(PlannedStep::json).toList())));
        return documents;
    }

    /** Prints each variant, and then once the warnings that several variants all have. */
    private static String text(long seed, Map<Variant, List<PlannedStep>> plans) {
        var common = new ArrayList<String>();
        if (plans.size() > 1) {
            common.addAll(warnings(plans.values().iterator().next()));
            plans.values().forEach(lines -> common.retainAll(warnings(lines)));
        }
        var text = new StringBuilder();
        plans.forEach((variant, lines) -> text.append(text(variant, seed, lines, common)));
        return text + (common.isEmpty() ? "" : "\nIn every variant:\n" + String.join("", common));
    }

    private static List<String> warnings(List<PlannedStep> lines) {
        return lines.stream()
                .flatMap(line -> line.risks().stream().map(risk -> "! " + line.label + ": " + risk + "\n"))
                .toList();
    }

    private static String text(Variant variant, long seed, List<PlannedStep> lines, List<String> omitted) {
        Scenario scenario = variant.scenario();
        var table = DataTable.of(lines)
                .text("Step", PlannedStep::label)
                .number("Streams", PlannedStep::bytes)
                .number("Duration", PlannedStep::duration)
                .text("Limited by", PlannedStep::limitedBy);
        var warnings = warnings(lines).stream().filter(warning -> !omitted.contains(warning));
        return variant.label(scenario.name()) + ", seed " + seed + ": "
                + scenario.ring().nodes().size() + " nodes, "
                + scenario.ring().partitioner().name() + ", profile " + scenario.profile() + "\n\n"
                + TextTable.of(table) + "\n" + warnings.collect(Collectors.joining())
                + Amounts.count(scenario.expect().size(), "expectation") + "; limited to "
                + Amounts.duration(scenario.limits().virtual()) + " of virtual time or "
                + Amounts.count(scenario.limits().events()) + " events. Nothing was run.\n";
    }

    private static List<PlannedStep> lines(Scenario scenario, TimelinePlan timeline) {
        var plans = new TreeMap<Integer, Plan>();
        timeline.steps().forEach(step -> plans.put(step.index(), step.plan()));
        return IntStream.range(0, scenario.timeline().size())
                .filter(index -> !timeline.skipped().contains(index))
                .mapToObj(index ->
                        planned(scenario, scenario.timeline().get(index), Optional.ofNullable(plans.get(index))))
                .toList();
    }

    private static PlannedStep planned(Scenario scenario, Step step, Optional<Plan> plan) {
        var text = new StepText(scenario.ring());
        String yaml = text.of(step);
        return new PlannedStep(yaml.substring(2, yaml.length() - 2), text.describe(step), plan);
    }
}
