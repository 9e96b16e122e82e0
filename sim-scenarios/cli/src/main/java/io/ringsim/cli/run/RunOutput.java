package io.ringsim.cli.run;

import io.ringsim.cli.terminal.Format;
import io.ringsim.cli.terminal.Shell;
import io.ringsim.experiment.ResultTable;
import io.ringsim.experiment.ScenarioResult;
import io.ringsim.experiment.SuiteResult;
import io.ringsim.experiment.VariantResult;
import io.ringsim.metric.MetricSelection;
import java.nio.file.Path;
import java.util.List;

/**
 * Prints the results of {@code run}, in the form that fits a single run, a sweep or a suite.
 *
 * @param metrics the values of {@code --metric}
 * @param isSuite whether the command names anything but one scenario
 * @param isSweep whether the command is a suite, or has several seeds or variants
 */
record RunOutput(
        Shell shell, Format format, List<String> metrics, boolean isVerbose, boolean isSuite, boolean isSweep) {
    /** Prints the runs, the findings and the table, and then the paths of the HTML pages. */
    void print(List<VariantResult> results, SuiteResult suite, ResultTable table, List<Path> pages) {
        table.unmatchedPatternWarnings().forEach(shell::printErr);
        var data = new RunData(shell, format, results, suite, new MetricSelection(metrics));
        var printer = new ResultsPrinter(shell, format);
        if (!isSweep) {
            printSingleRun(results.get(0), data);
        } else if (format == Format.TEXT) {
            printSweepOpening(results, suite, printer);
        } else {
            data.printSweep();
        }

        boolean hasBaseline = suite.baseline().isPresent();
        if (isSweep || hasBaseline) {
            printer.print(suite, table);
        } else if (!metrics.isEmpty()) {
            printer.printTable(table, "\n");
        }
        if (isSuite || hasBaseline) {
            printer.printTotals(suite);
        }
        pages.forEach(printer::printReport);
    }

    /**
     * Prints the result of the run. In CSV, or in JSON with {@code --metric}, prints the run as a row of data with its
     * metrics instead.
     */
    private void printSingleRun(VariantResult variant, RunData data) {
        boolean printsMetricRow = format == Format.CSV || (format != Format.TEXT && !metrics.isEmpty());
        if (printsMetricRow) {
            data.printRuns();
            variant.runs().forEach(runPrinter(variant, data.hasRegressed(variant))::printSummary);
        } else {
            variant.runs().forEach(runPrinter(variant, data.hasRegressed(variant))::print);
        }
    }

    /**
     * Prints the text that precedes the table of a sweep: the checks of each variant with {@code --verbose}, the
     * headline unless the sweep is a suite, and the caveat about the model.
     */
    private void printSweepOpening(List<VariantResult> variants, SuiteResult suite, ResultsPrinter printer) {
        if (isVerbose) {
            for (int i = 0; i < variants.size(); i++) {
                printChecks(variants.get(i), suite.scenarios().get(i), printer);
            }
        }
        if (!isSuite) {
            printer.printHeadline(suite);
        }
        printer.printCaveat(suite);
    }

    private void printChecks(VariantResult variant, ScenarioResult summary, ResultsPrinter printer) {
        if (summary.runs() == 1 && summary.variant().isEmpty()) {
            variant.runs().forEach(runPrinter(variant, summary.hasRegressed())::print);
        } else {
            printer.printCoverage(summary, variant.totals());
        }
    }

    private RunPrinter runPrinter(VariantResult variant, boolean hasRegressed) {
        return new RunPrinter(
                shell, format, isVerbose, hasRegressed, run -> variant.folder().runFolder(run.seed()));
    }
}
