package io.ringsim.cli.run;

import io.ringsim.cli.terminal.Format;
import io.ringsim.cli.terminal.Shell;
import io.ringsim.cli.terminal.TextTable;
import io.ringsim.data.Amounts;
import io.ringsim.experiment.ExperimentResult;
import io.ringsim.experiment.SuiteResult;
import io.ringsim.experiment.VariantResult;
import io.ringsim.history.RunResult;
import io.ringsim.metric.Metric;
import io.ringsim.metric.MetricSelection;
import io.ringsim.metric.SampleMean;
import io.ringsim.report.Csv;
import io.ringsim.report.DataTable;
import io.ringsim.report.Json;
import io.ringsim.report.RunJson;
import java.io.PrintStream;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;

/** Prints the results of {@code run}: a table that compares the variants, or one row of data for each run. */
final class ExperimentPrinter {
    private static final int WARNINGS_SHOWN = 20;

    private final Shell shell;
    private final Format format;
    private final boolean isVerbose;
    private final ExperimentResult result;
    private final MetricSelection selection;
    private final List<Metric> metrics;

    ExperimentPrinter(
            Shell shell, Format format, boolean isVerbose, ExperimentResult result, MetricSelection selection) {
        this.shell = shell;
        this.format = format;
        this.isVerbose = isVerbose;
        this.result = result;
        this.selection = selection;
        metrics = format == Format.TEXT ? selection.orMain(result.metrics()) : selection.orAll(result.metrics());
    }

    /** Prints the results. JSON includes {@code suite}, if present. */
    void print(boolean isSweep, Optional<SuiteResult> suite) {
        selection
                .unmatched(result.metrics())
                .forEach(name -> shell.printErr("--metric: warning: no run has a value for " + name));
        boolean isPlainRun = !isSweep
                && result.variants().size() == 1
                && selection.patterns().isEmpty();
        if (isPlainRun && format != Format.CSV) {
            forEachRun((variant, run) -> runPrinter(variant).print(run));
            return;
        }
        switch (format) {
            case TEXT -> text(isSweep);
            case JSON -> json(isSweep, suite);
            case NDJSON -> forEachRun((variant, run) -> shell.out().print(line(variant, run) + "\n"));
            case CSV -> csv();
        }
        if (isSweep) {
            printWarnings(format == Format.TEXT ? shell.out() : shell.err());
        } else if (format != Format.TEXT) {
            forEachRun((variant, run) -> runPrinter(variant).printSummary(run));
        }
    }

    private void printWarnings(PrintStream out) {
        var warnings = result.warnings();
        warnings.stream().limit(WARNINGS_SHOWN).forEach(warning -> out.print("Warning: " + warning + "\n"));
        if (warnings.size() > WARNINGS_SHOWN) {
            out.print("... and " + Amounts.count(warnings.size() - WARNINGS_SHOWN, "more warning")
                    + "; --format json lists all of them\n");
        }
    }

    private void text(boolean isSweep) {
        boolean isBrief = !isVerbose
                && result.keys().isEmpty()
                && result.variants().stream()
                        .anyMatch(variant -> !variant.totals().failures().isEmpty());
        if (isSweep && isBrief) {
            result.variants().forEach(variant -> sweepPrinter(variant).printBriefly());
            if (selection.patterns().isEmpty()) {
                return;
            }
        } else if (isSweep) {
            result.variants().forEach(this::details);
        } else {
            forEachRun((variant, run) -> runPrinter(variant).print(run));
            shell.out().print("\n");
        }
        if (!result.keys().isEmpty()) {
            shell.out().print(result.names().get(0) + ": " + result.summary() + "\n\n");
        } else if (metrics.isEmpty()) {
            return;
        }
        String table = TextTable.of(result.keys().isEmpty() ? rowPerMetric() : rowPerVariant());
        shell.out().print(shell.terminal().fit(table) + "\n");
        if (showsAnyMean((mean, runs) -> mean.ci95().isPresent())) {
            shell.out().print("Values are means over the seeds +/- their 95% confidence intervals.\n");
        }
        if (showsAnyMean((mean, runs) -> mean.count() < runs)) {
            shell.out()
                    .print(
                            "n is the number of runs that have the metric; an operation has a duration only if it completed.\n");
        }
        int hidden = result.metrics().size() - metrics.size();
        if (hidden > 0 && selection.patterns().isEmpty()) {
            shell.out().print("--metric or --format csv shows " + Amounts.count(hidden, "more metric") + ".\n");
        }
    }

    /** Returns whether a mean in the table, together with the number of runs of its variant, passes a test. */
    private boolean showsAnyMean(BiPredicate<SampleMean, Integer> test) {
        return result.variants().stream()
                .anyMatch(variant -> metrics.stream()
                        .map(variant.means()::get)
                        .anyMatch(mean -> mean != null && test.test(mean, variant.runCount())));
    }

    private void details(VariantResult variant) {
        boolean showsAll = isVerbose || result.keys().isEmpty();
        if (showsAll || !variant.totals().failures().isEmpty()) {
            sweepPrinter(variant).printOutcomes();
        }
        if (showsAll) {
            sweepPrinter(variant).printCoverage();
        }
    }

    private DataTable<Metric> rowPerMetric() {
        return DataTable.of(metrics)
                .text("Metric", Metric::name)
                .number("Mean", result.variants().get(0)::format);
    }

    private DataTable<VariantResult> rowPerVariant() {
        var table = result.byKeys()
                .text(
                        "Runs",
                        variant -> ExperimentResult.outcomes(variant.totals()::count, sweepPrinter(variant)::verdict));
        for (var metric : metrics) {
            table = table.number(metric.name(), variant -> variant.format(metric));
        }
        return table;
    }

    /** Prints a line for each run. Only one run at a time is in memory. */
    private void csv() {
        var table = csvFields();
        shell.out().print(Csv.header(table));
        forEachRun((variant, run) -> shell.out().print(Csv.line(table, new Row(variant, run, variant.metricsOf(run)))));
    }

    private record Row(VariantResult variant, RunResult run, Map<Metric, Double> values) {}

    private DataTable<Row> csvFields() {
        var table = DataTable.<Row>of(List.of())
                .csv("scenario", row -> row.variant.folder().name())
                .csv("seed", row -> row.run.seed())
                .csv("outcome", row -> RunJson.word(row.run.outcome()))
                .csv("reason", row -> row.run.reason())
                .csv("virtual_time", row -> row.run.virtualTime())
                .csv("wall_time", row -> row.run.wallTime())
                .csv("events", row -> row.run.events())
                .csv("trace_hash", row -> row.run.traceHash());
        for (var key : result.keys()) {
            table = table.csv(key, row -> row.variant.value(key));
        }
        for (var metric : metrics) {
            table = table.csv(
                    metric.column(),
                    row -> Optional.ofNullable(row.values.get(metric)).map(Metric::plain));
        }
        return table;
    }

    /** Prints an indented document in which each run takes one line. Only one run at a time is in memory. */
    private void json(boolean isSweep, Optional<SuiteResult> suite) {
        record Head(
                String schema,
                List<String> warnings,
                Optional<SuiteResult> suite,
                Optional<List<SweepPrinter.SweepJson>> sweeps) {}
        var sweeps =
                result.variants().stream().map(variant -> sweepPrinter(variant).json(byColumn(variant.means())));
        shell.out()
                .print(unclosed(Json.pretty(new Head(
                                "ringsim/runs/1",
                                result.warnings(),
                                suite,
                                isSweep ? Optional.of(sweeps.toList()) : Optional.empty())))
                        + ",\n  \"runs\": [");
        var isFirst = new AtomicBoolean(true);
        forEachRun((variant, run) ->
                shell.out().print((isFirst.getAndSet(false) ? "" : ",") + "\n    " + line(variant, run)));
        shell.out().print("\n  ]\n}\n");
    }

    private String line(VariantResult variant, RunResult run) {
        return unclosed(RunJson.compact(run)) + ",\"variant\":"
                + Json.compact(variant.folder().variant().values()) + ",\"metrics\":"
                + Json.compact(byColumn(variant.metricsOf(run))) + "}";
    }

    private static String unclosed(String object) {
        return object.substring(0, object.lastIndexOf('}')).stripTrailing();
    }

    private <T> Map<String, T> byColumn(Map<Metric, T> values) {
        var columns = new LinkedHashMap<String, T>();
        metrics.stream()
                .filter(values::containsKey)
                .forEach(metric -> columns.put(metric.column(), values.get(metric)));
        return columns;
    }

    private void forEachRun(BiConsumer<VariantResult, RunResult> action) {
        result.variants().forEach(variant -> variant.runs().forEach(run -> action.accept(variant, run)));
    }

    private RunPrinter runPrinter(VariantResult variant) {
        return new RunPrinter(shell, format, isVerbose, run -> variant.folder().run(run.seed()));
    }

    private SweepPrinter sweepPrinter(VariantResult variant) {
        return new SweepPrinter(shell, isVerbose, variant, runPrinter(variant));
    }
}
