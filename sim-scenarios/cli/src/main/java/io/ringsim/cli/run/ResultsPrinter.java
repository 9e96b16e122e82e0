package io.ringsim.cli.run;

import io.ringsim.cli.terminal.Color;
import io.ringsim.cli.terminal.Format;
import io.ringsim.cli.terminal.Shell;
import io.ringsim.cli.terminal.Terminal;
import io.ringsim.cli.terminal.TextTable;
import io.ringsim.data.Amounts;
import io.ringsim.experiment.ExperimentResult;
import io.ringsim.experiment.ResultTable;
import io.ringsim.experiment.ScenarioResult;
import io.ringsim.experiment.ScenarioResult.Status;
import io.ringsim.experiment.SuiteResult;
import io.ringsim.history.RequestCounts;
import io.ringsim.history.RunResult;
import io.ringsim.probe.Probe;
import io.ringsim.report.DataTable;
import io.ringsim.report.RunJson;
import io.ringsim.sweep.SweepResult;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/**
 * Prints the results of a sweep, an experiment, a suite or a comparison: the failures and regressions, the table, and
 * then notes and totals. If standard output carries data, it prints to standard error, and omits the tables.
 */
final class ResultsPrinter {
    private static final int FAILURES_SHOWN = 20;
    private static final int OTHER_SEEDS_SHOWN = 12;
    private static final int PROBES_SHOWN = 12;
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
    void printLine(ScenarioResult scenario, List<String> regressions) {
        var status = SuiteResult.status(scenario, regressions);
        var color = status == Status.PASSED ? Color.GREEN : Color.RED;
        out.print(terminal.paint(color, String.format(Locale.ROOT, "%-10s", RunJson.word(status))) + scenario.name()
                + " (" + (scenario.runs() > 1 ? scenario.counts() + ", " : "") + Amounts.duration(scenario.wallTime())
                + ")\n");
        out.flush();
    }

    /** Prints the number of runs with each outcome. "passed" is not green if a run has a warning. */
    void printHeadline(String name, ExperimentResult result) {
        boolean isWarned = !result.warnings().isEmpty();
        String outcomes = result.outcomes(outcome -> outcome == RunResult.Verdict.PASSED && isWarned
                ? terminal.paint(Color.YELLOW, RunJson.word(outcome))
                : terminal.verdict(outcome));
        out.print(name + ": " + result.size() + ", " + outcomes + "\n");
    }

    /** Prints one line that counts the checks that ran. */
    void printChecks(SweepResult sweep) {
        var checks = sweep.checks();
        long everywhere =
                checks.stream().filter(check -> check.ran() == sweep.seeds()).count();
        long nowhere = checks.stream().filter(check -> check.ran() == 0).count();
        out.print("Checks: " + everywhere + " ran in every seed, " + (checks.size() - everywhere - nowhere)
                + " in some, " + nowhere + " did not run; --verbose lists checks, probes and metrics\n");
    }

    /** Prints what the seeds of a variant covered: probes, requests and checks. */
    void printCoverage(SweepResult sweep, boolean isVerbose) {
        String requests = sweep.requests().isEmpty() ? "" : requests(sweep) + REQUESTS_NOTE;
        out.print(terminal.fit("\n" + unreached(sweep.unreached(), isVerbose) + requests
                + (isVerbose ? CheckTables.ofSweep(sweep.checks()) : "")));
        if (!isVerbose) {
            printChecks(sweep);
        }
    }

    /** Prints the failures and regressions. Those of one scenario are limited, so that they do not bury the others. */
    void printFindings(SuiteResult suite) {
        var counts = new LinkedHashMap<String, Integer>();
        for (var finding : suite.findings()) {
            String heading = "\n" + terminal.paint(Color.RED, finding.heading());
            var failure = finding.failure();
            if (failure.isEmpty()) {
                out.print(heading + "\n" + finding.text().indent(2));
            } else if (counts.merge(finding.scenario().name(), 1, Integer::sum) <= FAILURES_SHOWN) {
                out.print(heading + ", " + finding.text() + "\n"
                        + String.join("\n", failure.get().commands()).indent(2)
                        + others(failure.get().seeds()));
            }
        }
        counts.forEach((name, count) -> {
            if (count > FAILURES_SHOWN) {
                out.print("\n" + name + " has " + Amounts.count(count - FAILURES_SHOWN, "more distinct failure")
                        + "; --format json lists all of them\n");
            }
        });
    }

    void printTable(ResultTable table) {
        if (isText && !table.isEmpty()) {
            out.print("\n" + terminal.fit(TextTable.of(table.text(this::outcomes))) + "\n");
            table.legend().forEach(line -> out.print(line + "\n"));
        } else if (isText) {
            out.print("\n");
        }
    }

    private String outcomes(ScenarioResult scenario) {
        var good = scenario.warnings().isEmpty() ? Color.GREEN : Color.YELLOW;
        return terminal.paint(scenario.outcome() == Status.PASSED ? good : Color.RED, scenario.outcomes());
    }

    /** Prints the warnings and notes, and the totals of a suite or a comparison. */
    void printNotes(SuiteResult suite, boolean hasTotals) {
        suite.notes().forEach(note -> out.print(note + "\n"));
        out.print(hasTotals ? suite.totals() + "\n" : "");
    }

    void printReport(Path page) {
        out.print("Report " + page + "\n");
    }

    /** Lists the probes that no run reached; all of them and with descriptions only if {@code isVerbose}. */
    private static String unreached(List<Probe> probes, boolean isVerbose) {
        if (probes.isEmpty()) {
            return "";
        }
        int all = Probe.values().length;
        var heading = "Probes: " + (all - probes.size()) + " of " + all + " reached. Not reached:";
        if (isVerbose) {
            return probes.stream()
                    .map(probe -> "\n  " + probe + ": " + probe.description())
                    .collect(Collectors.joining("", heading, "\n\n"));
        }
        var more = probes.size() > PROBES_SHOWN
                ? " and " + (probes.size() - PROBES_SHOWN) + " more, which --verbose lists"
                : "";
        return probes.stream()
                .limit(PROBES_SHOWN)
                .map(Probe::toString)
                .collect(Collectors.joining(", ", heading + " ", more + "\n\n"));
    }

    private static String requests(SweepResult sweep) {
        return TextTable.of(DataTable.of(sweep.requests())
                .text("Request", RequestCounts::kind)
                .count("Sent to a node", RequestCounts::sent)
                .percentage("Succeeded", counts -> (double) counts.succeeded() / counts.sent())
                .percentage("Had to succeed", counts -> (double) counts.required() / counts.sent())
                .count("Overload", RequestCounts::overloaded)
                .count("Contention", RequestCounts::contended));
    }

    /** Lists the other seeds of a failure, so that a fix can be tested on them without another sweep. */
    private static String others(List<Long> seeds) {
        if (seeds.size() == 1) {
            return "";
        }
        return seeds.stream()
                .skip(1)
                .limit(OTHER_SEEDS_SHOWN)
                .map(String::valueOf)
                .collect(Collectors.joining(", ", "  also: ", seeds.size() - 1 > OTHER_SEEDS_SHOWN ? ", ...\n" : "\n"));
    }
}
