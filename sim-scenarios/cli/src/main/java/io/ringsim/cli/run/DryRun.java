package io.ringsim.cli.run;

import io.ringsim.cli.terminal.Format;
import io.ringsim.cli.terminal.Printout;
import io.ringsim.cli.terminal.Shell;
import io.ringsim.data.Amounts;
import io.ringsim.file.Experiment;
import io.ringsim.file.StepText;
import io.ringsim.file.Variant;
import io.ringsim.report.DataTable;
import io.ringsim.scenario.Scenario;
import io.ringsim.scenario.generate.ScenarioGenerator;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * The output of {@code run --dry-run}: the ring and the timeline of each variant, without running anything. Random
 * parts of a scenario are generated from the first seed.
 */
final class DryRun {
    private final Shell shell;
    private final Format format;

    DryRun(Shell shell, Format format) {
        this.shell = shell;
        this.format = format;
    }

    /** The document of one variant. Each step is written as the keys of a scenario file. */
    record Document(
            String schema, String scenario, Map<String, String> variant, long seed, int nodes, List<String> steps) {}

    private record Row(Map<String, String> variant, String step) {}

    /** Prints the steps of every variant, including those generated randomly from the first seed. */
    void print(List<Experiment> experiments) {
        experiments.forEach(this::printExperiment);
    }

    private void printExperiment(Experiment experiment) {
        long seed = experiment.seedRange().first();
        var variants = experiment
                .mapScenarios(written -> ScenarioGenerator.generate(written, seed))
                .variants();
        var documents =
                variants.stream().map(variant -> document(variant, seed)).toList();
        Supplier<String> text =
                () -> variants.stream().map(variant -> text(variant, seed)).collect(Collectors.joining("\n"));
        Object json = documents.size() == 1 ? documents.get(0) : documents;
        new Printout(csv(documents), text, () -> json, () -> documents).print(shell, format);

        if (experiment.isSweep()) {
            shell.printErr(experiment.firstScenario().name() + ": the sweep has "
                    + Amounts.count(experiment.runCount(), "run") + "; the steps are those of seed " + seed);
        }
    }

    private static Document document(Variant variant, long seed) {
        Scenario scenario = variant.scenario();
        var steps = new ArrayList<String>();
        for (var step : scenario.timeline()) {
            String yaml = new StepText(scenario.ring()).format(step);
            steps.add(yaml.substring(2, yaml.length() - 2)); // without the enclosing "{ " and " }"
        }
        return new Document(
                "ringsim/dry-run/2",
                scenario.name(),
                variant.values(),
                seed,
                scenario.ring().nodes().size(),
                steps);
    }

    private static DataTable<Row> csv(List<Document> documents) {
        var rows = new ArrayList<Row>();
        for (Document document : documents) {
            document.steps().forEach(step -> rows.add(new Row(document.variant(), step)));
        }
        var table = DataTable.of(rows).csv("step", Row::step);
        for (String key : documents.get(0).variant().keySet()) {
            table = table.csv(key, row -> row.variant().getOrDefault(key, ""));
        }
        return table;
    }

    private static String text(Variant variant, long seed) {
        Scenario scenario = variant.scenario();
        var ring = scenario.ring();
        var lines = new ArrayList<String>();
        lines.add(variant.label(scenario.name()) + ", seed " + seed + ": "
                + Amounts.count(ring.nodes().size(), "node") + ", "
                + ring.partitioner().name() + ", profile " + scenario.profile());
        for (var datacenter : ring.datacenters()) {
            lines.add("  " + datacenter.name() + ": "
                    + Amounts.count(datacenter.nodes().size(), "node") + " in " + String.join(", ", datacenter.racks())
                    + "; num_tokens " + datacenter.numTokens());
        }
        scenario.keyspaces().forEach(keyspace -> lines.add("  " + keyspace.name() + ": " + keyspace.replication()));
        lines.add("\nTimeline");
        scenario.timeline().forEach(step -> lines.add("  " + new StepText(ring).describe(step)));
        lines.add("\n" + Amounts.count(scenario.expect().size(), "expectation") + "; limited to "
                + Amounts.duration(scenario.limits().virtual()) + " of virtual time or "
                + Amounts.count(scenario.limits().events()) + " events. Nothing was run.\n");
        return String.join("\n", lines);
    }
}
