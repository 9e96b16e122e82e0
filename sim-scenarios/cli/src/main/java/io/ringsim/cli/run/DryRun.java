package io.ringsim.cli.run;

import io.ringsim.cli.terminal.Format;
import io.ringsim.cli.terminal.Shell;
import io.ringsim.cli.terminal.TextTable;
import io.ringsim.data.Amounts;
import io.ringsim.plan.Estimate;
import io.ringsim.plan.Plan;
import io.ringsim.plan.PlanVerdict;
import io.ringsim.report.Csv;
import io.ringsim.scenario.Scenario;
import io.ringsim.scenario.Step;
import io.ringsim.scenario.file.Experiment;
import io.ringsim.scenario.file.StepText;
import io.ringsim.scenario.file.Variant;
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
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Prints the plan of each operation in a scenario without running the scenario. */
final class DryRun {
    private final Shell shell;
    private final Format format;

    DryRun(Shell shell, Format format) {
        this.shell = shell;
        this.format = format;
    }

    /** A timeline step as written in the scenario file, with its plan if the step is an operation. */
    private record PlannedStep(String step, Optional<Plan> result) {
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
            return plan().map(plan -> Amounts.duration(plan.estimate().likely()))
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
            switch (format) {
                case TEXT -> text(seed, plans);
                case CSV -> csv(experiment.variants().get(0).values().keySet(), plans);
                case JSON, NDJSON -> json(seed, plans);
            }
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
        return scenario.ring().hosts().isPresent()
                ? scenario.timeline().stream()
                        .map(step -> new PlannedStep(text(scenario, step), Optional.empty()))
                        .toList()
                : lines(scenario, TimelinePlan.of(scenario, seed));
    }

    private void csv(Set<String> keys, Map<Variant, List<PlannedStep>> plans) {
        var csv = new Csv()
                .row(Stream.concat(Stream.of("step", "bytes", "likely", "limited_by"), keys.stream())
                        .toArray());
        plans.forEach((variant, lines) -> lines.forEach(line -> csv.row(Stream.concat(
                        Stream.of(line.step, line.bytes(), line.duration(), line.limitedBy()),
                        variant.values().values().stream())
                .toArray())));
        shell.out().print(csv);
    }

    private void json(long seed, Map<Variant, List<PlannedStep>> plans) {
        var documents = new ArrayList<Document>();
        plans.forEach((variant, lines) -> documents.add(new Document(
                "ringsim/dry-run/1",
                variant.scenario().name(),
                variant.values(),
                seed,
                variant.scenario().ring().nodes().size(),
                lines.stream().map(PlannedStep::json).toList())));
        shell.out().print(format.json(documents.size() == 1 ? documents.get(0) : documents, documents));
    }

    /** Prints each variant, and then once the warnings that several variants all have. */
    private void text(long seed, Map<Variant, List<PlannedStep>> plans) {
        var common = new ArrayList<String>();
        if (plans.size() > 1) {
            common.addAll(warnings(plans.values().iterator().next()));
            plans.values().forEach(lines -> common.retainAll(warnings(lines)));
        }
        plans.forEach((variant, lines) -> text(variant, seed, lines, common));
        if (!common.isEmpty()) {
            shell.out().print("\nIn every variant:\n" + String.join("", common));
        }
    }

    private static List<String> warnings(List<PlannedStep> lines) {
        return lines.stream()
                .flatMap(line -> line.risks().stream().map(risk -> "! " + line.step + ": " + risk + "\n"))
                .toList();
    }

    private void text(Variant variant, long seed, List<PlannedStep> lines, List<String> omitted) {
        Scenario scenario = variant.scenario();
        var text = new StringBuilder();
        text.append(variant.label(scenario.name()))
                .append(", seed ")
                .append(seed)
                .append(": ");
        text.append(scenario.ring().nodes().size()).append(" nodes, ");
        text.append(scenario.ring().partitioner().name())
                .append(", profile ")
                .append(scenario.profile())
                .append("\n\n");
        var table = new TextTable("Step", ">Streams", ">Duration", "Limited by");
        lines.forEach(line -> table.row(line.step, line.bytes(), line.duration(), line.limitedBy()));
        text.append(table).append('\n');
        warnings(lines).stream().filter(warning -> !omitted.contains(warning)).forEach(text::append);
        text.append(Amounts.count(scenario.expect().size(), "expectation")).append("; limited to ");
        text.append(Amounts.duration(scenario.limits().virtual())).append(" of virtual time or ");
        text.append(Amounts.count(scenario.limits().events())).append(" events. Nothing was run.\n");
        shell.out().print(text);
    }

    private static List<PlannedStep> lines(Scenario scenario, TimelinePlan timeline) {
        var plans = new TreeMap<Integer, Plan>();
        timeline.steps().forEach(step -> plans.put(step.index(), step.plan()));
        return IntStream.range(0, scenario.timeline().size())
                .filter(index -> !timeline.skipped().contains(index))
                .mapToObj(index -> new PlannedStep(
                        text(scenario, scenario.timeline().get(index)), Optional.ofNullable(plans.get(index))))
                .toList();
    }

    private static String text(Scenario scenario, Step step) {
        String text = new StepText(scenario.ring()).of(step);
        return text.substring(2, text.length() - 2);
    }
}
