package io.ringsim.cli.run;

import io.ringsim.cli.terminal.Color;
import io.ringsim.cli.terminal.Format;
import io.ringsim.cli.terminal.Shell;
import io.ringsim.cli.terminal.Terminal;
import io.ringsim.cli.terminal.TextTable;
import io.ringsim.data.Amounts;
import io.ringsim.experiment.Baseline;
import io.ringsim.experiment.MessageTable;
import io.ringsim.experiment.ResultTable;
import io.ringsim.experiment.ScenarioResult;
import io.ringsim.experiment.ScenarioResult.Status;
import io.ringsim.experiment.SuiteResult;
import io.ringsim.experiment.TrialCost;
import io.ringsim.file.Variant;
import io.ringsim.history.RequestCounts;
import io.ringsim.probe.Assertion;
import io.ringsim.probe.Probe;
import io.ringsim.report.DataTable;
import io.ringsim.report.RunJson;
import io.ringsim.sweep.SweepResult;
import io.ringsim.verdict.Violation;
import io.ringsim.verdict.Warning;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Prints the results of a sweep, an experiment, a suite or a comparison: the failures and regressions, the table, and
 * then notes and totals. If standard output carries data, it prints to standard error, and omits the tables.
 */
final class ResultsPrinter {
    private static final int FAILURES_SHOWN = 20;
    private static final int OTHER_VARIANTS_SHOWN = 5;
    private static final int WRAP_WIDTH = 120;
    private static final String REQUESTS_NOTE =
            "Each retry counts here. clients.error_rate also counts the requests that found no node to connect to.\n\n";

    private final PrintStream out;
    private final Terminal terminal;
    private final boolean isText;

    ResultsPrinter(Shell shell, Format format) {
        isText = format == Format.TEXT;
        out = isText ? shell.out() : shell.err();
        terminal = isText ? shell.terminal() : Terminal.NONE;
    }

    /** Prints the line with which a suite reports that a scenario has ended. */
    void printLine(ScenarioResult ended, Optional<Baseline> baseline) {
        if (Variant.isMessageTrial(ended.variant())) {
            return; // its table follows
        }
        var scenario = SuiteResult.of(List.of(ended), List.of(), /* interrupted= */ false, baseline)
                .scenarios()
                .get(0);
        var status = scenario.outcome();
        String word = String.format(Locale.ROOT, "%-10s", RunJson.lowerCaseName(status));
        String runs = scenario.runs() > 1 ? scenario.formatOutcomes() + ", " : "";
        out.print(paint(word, status == Status.PASSED, List.of()) + scenario.name() + " (" + runs
                + Amounts.duration(scenario.wallTime()) + ")\n");
        out.flush();
    }

    private String paint(String text, boolean passed, List<Warning> warnings) {
        var passedColor = warnings.isEmpty() ? Color.GREEN : Color.YELLOW;
        return terminal.paint(passed ? passedColor : Color.RED, text);
    }

    private String outcomes(ScenarioResult scenario) {
        return paint(scenario.formatOutcomes(), scenario.outcome() == Status.PASSED, scenario.warnings());
    }

    /** Prints the number of runs of one file with each outcome. */
    void printHeadline(SuiteResult sweep) {
        String totals = paint(sweep.sweepTotals(), sweep.hasPassed(), sweep.warnings());
        out.print(sweep.scenarios().get(0).scenario() + ": " + totals + "\n");
    }

    void printCaveat(SuiteResult suite) {
        suite.caveat().ifPresent(caveat -> out.print(caveat + "\n"));
    }

    /** Prints what the seeds of a variant covered: probes, assertions, requests and checks. */
    void printCoverage(ScenarioResult variant, SweepResult sweep) {
        var text = new StringBuilder(variant.name() + ": " + outcomes(variant) + "\n\n");
        if (!sweep.unreachedProbes().isEmpty()) {
            int probeCount = Probe.values().length;
            text.append("Probes: " + (probeCount - sweep.unreachedProbes().size()) + " of " + probeCount
                    + " reached. Not reached:\n");
            sweep.unreachedProbes().forEach(probe -> text.append("  " + probe + ": " + probe.description() + "\n"));
            text.append("\n");
        }
        if (!sweep.unreachedStagesByAction().isEmpty()) {
            text.append("Moves, with the states of their node that no seed reached:\n");
            sweep.unreachedStagesByAction().forEach((move, stages) -> text.append("  " + move + ": " + stages + "\n"));
            text.append("\n");
        }
        int assertionCount = Assertion.values().length;
        text.append("Assertions: "
                + (assertionCount - sweep.unevaluatedAssertions().size()) + " of " + assertionCount + " evaluated.");
        text.append(sweep.unevaluatedAssertions().isEmpty() ? "\n" : " Not evaluated:\n");
        sweep.unevaluatedAssertions().forEach(rule -> text.append("  " + rule + ": " + rule.sentence() + "\n"));
        text.append("\n");
        text.append(sweep.requests().isEmpty() ? "" : requestTable(sweep) + REQUESTS_NOTE);
        out.print(terminal.fit(text + CheckTables.ofSweep(sweep.checks())));
    }

    /** Prints the failures and regressions, the table and the notes. */
    void print(SuiteResult suite, ResultTable table) {
        var boundaries = table.boundaries();
        boundaries.forEach(boundary -> printWrapped(boundary));
        printFindings(suite, /* isSearch= */ !boundaries.isEmpty());
        if (isText) {
            printMessageTables(table.messageTables());
        }
        // A search in which no value passes has the most to say, so it omits the blank lines.
        printTable(table, !boundaries.isEmpty() && !suite.hasPassInEachFile() ? "" : "\n");
        suite.notes().forEach(this::printWrapped);
    }

    private void printMessageTables(List<MessageTable> tables) {
        for (var table : tables) {
            out.print("\n" + table.title() + "\n");
            printColumns(table, table.faults());
            table.describeMaxima().forEach(this::printWrapped);
        }
        if (!tables.isEmpty()) {
            out.print("\n");
            printWrapped(MessageTable.LEGEND);
        }
    }

    /** Prints the columns of some faults, in as many tables as the width of the terminal requires. */
    private void printColumns(MessageTable table, List<String> faults) {
        int count = faults.size();
        while (count > 1 && !terminal.fits(formatColumns(table, faults.subList(0, count)))) {
            count--;
        }
        out.print(terminal.fit(formatColumns(table, faults.subList(0, count))));
        if (count < faults.size()) {
            out.print("\n");
            printColumns(table, faults.subList(count, faults.size()));
        }
    }

    private String formatColumns(MessageTable table, List<String> faults) {
        return TextTable.of(table.toTable(faults, this::paintTrial, trial -> Optional.empty()));
    }

    private String paintTrial(ScenarioResult trial, String text) {
        boolean isExpensive = trial.cost().filter(TrialCost::expensive).isPresent();
        return isExpensive
                ? terminal.paint(Color.YELLOW, text)
                : paint(text, trial.outcome() == Status.PASSED, trial.warnings());
    }

    private void printWrapped(String line) {
        out.print(terminal.wrap(line, "  ", WRAP_WIDTH) + "\n");
    }

    private void printHeadline(String line) {
        out.print(terminal.wrap(line, "  ", RunPrinter.WRAP_WIDTH) + "\n");
    }

    void printTotals(SuiteResult suite) {
        out.print(suite.totals() + "\n");
    }

    /**
     * Prints the failures and regressions. At most {@link #FAILURES_SHOWN} failures are printed for each scenario, so
     * that one scenario does not hide the others.
     *
     * @param isSearch whether the sweep looks for the value at which runs begin to fail. A run that only misses a bound
     *     is then an expected result, and is not printed.
     */
    private void printFindings(SuiteResult suite, boolean isSearch) {
        var failureCounts = new LinkedHashMap<String, Integer>();
        var groups = suite.findings().stream()
                .collect(Collectors.groupingBy(ResultsPrinter::likenessOf, LinkedHashMap::new, Collectors.toList()));
        for (var alike : groups.values()) {
            var finding = alike.get(0);
            String heading = terminal.paint(Color.RED, finding.heading());
            var failure = finding.failure();
            if (failure.isEmpty()) {
                out.print("\n" + heading + "\n" + finding.text().indent(2));
                continue;
            }
            if (isSearch && failure.get().missedBound().isPresent()) {
                continue;
            }
            int failureCount = failureCounts.merge(finding.scenario().name(), 1, Integer::sum);
            if (failureCount <= FAILURES_SHOWN) {
                out.print(isSearch ? "" : "\n");
                printHeadline(heading + ", " + finding.text() + formatOtherVariants(alike));
                finding.advice().ifPresent(advice -> printHeadline("  " + advice));
                out.print(String.join("\n", failure.get().commands()).indent(2));
                failure.get().otherSeeds().ifPresent(seeds -> out.print(seeds.indent(2)));
            }
        }
        for (var scenario : failureCounts.entrySet()) {
            int omittedCount = scenario.getValue() - FAILURES_SHOWN;
            if (omittedCount > 0) {
                out.print("\n" + scenario.getKey() + " has " + Amounts.count(omittedCount, "more distinct failure")
                        + "; --format json lists all of them\n");
            }
        }
    }

    /** Returns a key that is equal for the variants of one file that fail for the same reason. The trials of single messages differ only in their fault. */
    private static Object likenessOf(SuiteResult.Finding finding) {
        var reason = Variant.isMessageTrial(finding.scenario().variant()) ? "" : Violation.shapeOf(finding.text());
        return finding.failure()
                .<Object>map(
                        failure -> List.of(finding.scenario().file(), failure.pattern(), failure.missedBound(), reason))
                .orElse(finding);
    }

    private static String formatOtherVariants(List<SuiteResult.Finding> alike) {
        var others = alike.stream()
                .skip(1)
                .map(finding -> String.join(" ", finding.scenario().variant().values()))
                .toList();
        int omitted = others.size() - OTHER_VARIANTS_SHOWN;
        var names = others.stream().limit(OTHER_VARIANTS_SHOWN).collect(Collectors.joining(", "));
        var more = omitted > 0 ? " and " + omitted + " more" : "";
        return others.isEmpty() ? "" : " (likewise " + names + more + ")";
    }

    void printTable(ResultTable table, String gap) {
        if (isText && !table.isEmpty()) {
            out.print(gap + terminal.fit(TextTable.of(table.toTextTable(this::outcomes))) + gap);
            table.legend().forEach(line -> out.print(line + "\n"));
        } else if (isText) {
            out.print("\n");
        }
    }

    void printReport(Path page) {
        out.print("Report: " + page + "\n");
    }

    private static String requestTable(SweepResult sweep) {
        return TextTable.of(DataTable.of(sweep.requests())
                .text("Request", RequestCounts::kind)
                .count("Sent to a node", RequestCounts::sent)
                .percentage("Succeeded", counts -> (double) counts.succeeded() / counts.sent())
                .percentage("Had to succeed", counts -> (double) counts.required() / counts.sent())
                .count("Overload", RequestCounts::overloaded)
                .count("Contention", RequestCounts::contended));
    }
}
