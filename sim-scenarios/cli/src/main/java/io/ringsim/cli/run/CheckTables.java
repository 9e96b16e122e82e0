package io.ringsim.cli.run;

import io.ringsim.cli.terminal.Color;
import io.ringsim.cli.terminal.Terminal;
import io.ringsim.cli.terminal.TextTable;
import io.ringsim.data.Amounts;
import io.ringsim.report.CheckText;
import io.ringsim.scenario.log.RunResult;
import io.ringsim.sweep.CheckCoverage;
import java.util.List;

/** Formats the checks of a run or a sweep as text. */
final class CheckTables {
    private CheckTables() {}

    /** Returns one summary line for a passing run, and otherwise, or if asked, the table of all checks as well. */
    static String ofRun(RunResult run, boolean isVerbose, Terminal terminal) {
        if (run.outcome() != RunResult.Verdict.PASSED
                && run.expectations().isEmpty()
                && run.invariants().isEmpty()) {
            return "Checks: none ran\n";
        }
        var summary = "Checks: " + terminal.paint(Color.of(run.outcome()), CheckText.summary(run));
        if (!isVerbose && run.outcome() == RunResult.Verdict.PASSED) {
            return summary + "; --verbose lists them\n";
        }
        var failed = terminal.paint(Color.RED, "FAILED");
        var table = new TextTable("Check", "Result", "Detail");
        run.expectations()
                .forEach(one -> table.row(
                        one.name(), one.failsRun() ? failed : one.status().toString(), one.detail()));
        run.invariants()
                .forEach(one ->
                        table.row(one.name(), one.failsRun() ? failed : CheckText.status(one), CheckText.detail(one)));
        var text = new StringBuilder().append(table).append('\n');
        var tolerated = run.invariants().stream()
                .flatMap(check -> CheckText.tolerated(check).stream().map(line -> "  " + check.name() + ": " + line))
                .toList();
        if (isVerbose && !tolerated.isEmpty()) {
            text.append("Tolerated anomalies\n")
                    .append(String.join("\n", tolerated))
                    .append("\n\n");
        }
        return text + summary + (isVerbose || tolerated.isEmpty() ? "" : "; --verbose lists the anomalies") + "\n";
    }

    /** Returns the table of the number of seeds in which each check ran, and if asked why it was skipped. */
    static String ofSweep(List<CheckCoverage> checks, boolean isVerbose) {
        if (checks.isEmpty()) {
            return "";
        }
        var table = new TextTable(
                "Check, in seeds",
                ">Ran",
                ">Failed",
                ">Skipped",
                ">Not applicable",
                ">Anomalies tolerated",
                "Examined");
        var reasons = new StringBuilder();
        for (var check : checks) {
            table.row(
                    check.name(),
                    Amounts.count(check.ran()),
                    Amounts.count(check.failed()),
                    Amounts.count(check.skipped()),
                    Amounts.count(check.notApplicable()),
                    Amounts.count(check.tolerated()),
                    Amounts.count(check.examined()) + " " + CheckText.plural(check.unit(), check.examined()));
            check.skipReasons()
                    .forEach((reason, seeds) -> reasons.append(
                            "  " + check.name() + ", " + Amounts.count(seeds, "seed") + ": " + reason + "\n"));
        }
        return table + "\n" + (isVerbose && reasons.length() > 0 ? "Skipped checks\n" + reasons + "\n" : "");
    }
}
