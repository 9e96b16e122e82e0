package io.ringsim.cli.run;

import io.ringsim.cli.terminal.Color;
import io.ringsim.cli.terminal.Format;
import io.ringsim.cli.terminal.Shell;
import io.ringsim.cli.terminal.Terminal;
import io.ringsim.cli.terminal.TextTable;
import io.ringsim.data.Amounts;
import io.ringsim.experiment.Baseline;
import io.ringsim.experiment.ResultTable;
import io.ringsim.experiment.ScenarioResult;
import io.ringsim.experiment.ScenarioResult.Status;
import io.ringsim.experiment.SuiteResult;
import io.ringsim.history.RequestCounts;
import io.ringsim.host.setting.Profile;
import io.ringsim.probe.Assertion;
import io.ringsim.probe.Probe;
import io.ringsim.report.Answer;
import io.ringsim.report.DataTable;
import io.ringsim.report.RunJson;
import io.ringsim.scenario.Scenario;
import io.ringsim.sweep.SweepResult;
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
    private static final int OTHER_SEEDS_SHOWN = 12;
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
    void printLine(ScenarioResult scenario, Optional<Baseline> baseline) {
        var status =
                SuiteResult.of(List.of(scenario), List.of(), false, baseline).status(scenario);
        String word = String.format(Locale.ROOT, "%-10s", RunJson.word(status));
        String runs = scenario.runs() > 1 ? scenario.outcomes() + ", " : "";
        out.print(paint(word, status == Status.PASSED, List.of()) + scenario.name() + " (" + runs
                + Amounts.duration(scenario.wallTime()) + ")\n");
        out.flush();
    }

    private String paint(String text, boolean passed, List<Warning> warnings) {
        var good = warnings.isEmpty() ? Color.GREEN : Color.YELLOW;
        return terminal.paint(passed ? good : Color.RED, text);
    }

    private String outcomes(ScenarioResult scenario) {
        return paint(scenario.outcomes(), scenario.outcome() == Status.PASSED, scenario.warnings());
    }

    /** Prints the number of runs of one file with each outcome. */
    void printHeadline(SuiteResult sweep) {
        String totals = paint(sweep.sweepTotals(), sweep.passed(), sweep.warnings());
        out.print(sweep.scenarios().get(0).scenario() + ": " + totals + "\n");
    }

    /** Prints which parts of the scenarios' results no real cluster has confirmed, if there are any. */
    void printCaveat(List<Scenario> scenarios) {
        var profiles = scenarios.stream()
                .flatMap(scenario -> scenario.profiles().stream())
                .map(Profile::toString)
                .toList();
        boolean hasLatencies = scenarios.stream()
                .anyMatch(scenario -> !scenario.workloads().isEmpty() || scenario.hasBackgroundTraffic());
        Answer.caveat(profiles, hasLatencies).ifPresent(caveat -> out.print(caveat + "\n"));
    }

    /** Prints what the seeds of a variant covered: probes, assertions, requests and checks. */
    void printCoverage(ScenarioResult variant, SweepResult sweep) {
        var text = new StringBuilder(variant.name() + ": " + outcomes(variant) + "\n\n");
        if (!sweep.unreached().isEmpty()) {
            int probeCount = Probe.values().length;
            text.append("Probes: " + (probeCount - sweep.unreached().size()) + " of " + probeCount
                    + " reached. Not reached:\n");
            sweep.unreached().forEach(probe -> text.append("  " + probe + ": " + probe.description() + "\n"));
            text.append("\n");
        }
        if (!sweep.unreachedMoves().isEmpty()) {
            text.append("Moves, with the states of their node that no seed reached:\n");
            sweep.unreachedMoves().forEach((move, stages) -> text.append("  " + move + ": " + stages + "\n"));
            text.append("\n");
        }
        int assertions = Assertion.values().length;
        text.append("Assertions: " + (assertions - sweep.unevaluated().size()) + " of " + assertions + " evaluated.");
        text.append(sweep.unevaluated().isEmpty() ? "\n" : " Not evaluated:\n");
        sweep.unevaluated().forEach(rule -> text.append("  " + rule + ": " + rule.sentence() + "\n"));
        text.append("\n");
        text.append(sweep.requests().isEmpty() ? "" : requests(sweep) + REQUESTS_NOTE);
        out.print(terminal.fit(text + CheckTables.ofSweep(sweep.checks())));
    }

    /** Prints the failures and regressions, the table, the notes and, if asked, the totals. */
    void print(SuiteResult suite, ResultTable table, boolean hasTotals) {
        var boundaries = table.boundaries();
        boundaries.forEach(boundary -> out.print(boundary + "\n"));
        printFindings(suite, !boundaries.isEmpty());
        printTable(table);
        suite.notes().forEach(note -> out.print(note + "\n"));
        out.print(hasTotals ? suite.totals() + "\n" : "");
    }

    /** Prints the failures and regressions. Those of one scenario are limited, so that they do not bury the others. In a search, a missed bound is a result. */
    private void printFindings(SuiteResult suite, boolean isSearch) {
        var counts = new LinkedHashMap<String, Integer>();
        for (var finding : suite.findings()) {
            String heading = "\n" + terminal.paint(Color.RED, finding.heading());
            var failure = finding.failure();
            if (failure.isEmpty()) {
                out.print(heading + "\n" + finding.text().indent(2));
            } else if (!(isSearch && failure.get().missedBound().isPresent())
                    && counts.merge(finding.scenario().name(), 1, Integer::sum) <= FAILURES_SHOWN) {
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

    void printReport(Path page) {
        out.print("Report: " + page + "\n");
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
