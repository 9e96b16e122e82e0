package io.ringsim.cli.run;

import io.ringsim.cli.terminal.Color;
import io.ringsim.cli.terminal.Terminal;
import io.ringsim.cli.terminal.TextTable;
import io.ringsim.data.Amounts;
import io.ringsim.history.RunResult;
import io.ringsim.report.CheckText;
import io.ringsim.report.Checks;
import io.ringsim.report.DataTable;
import io.ringsim.sweep.CheckCoverage;
import java.util.List;

/** Formats the checks of a run or a sweep as text. */
final class CheckTables {
    private CheckTables() {}

    /** Returns the table of all checks, the tolerated anomalies and a summary. */
    static String ofRun(RunResult run, Terminal terminal) {
        boolean hasNoChecks = run.expectations().isEmpty() && run.invariants().isEmpty();
        if (hasNoChecks && run.outcome() != RunResult.Verdict.PASSED) {
            return "Checks: none ran\n";
        }
        var summary = "Checks: " + terminal.paint(Color.of(run.outcome()), CheckText.summary(run));

        var failedLabel = terminal.paint(Color.RED, "FAILED");
        var rows = Checks.rows(run).toList();
        var table = TextTable.of(Checks.table(rows, row -> row.failsRun() ? failedLabel : row.result()));
        var text = new StringBuilder(table).append('\n');
        var tolerated = run.invariants().stream()
                .flatMap(check ->
                        CheckText.describeTolerated(check).stream().map(line -> "  " + check.name() + ": " + line))
                .toList();
        if (!tolerated.isEmpty()) {
            text.append("Tolerated anomalies\n")
                    .append(String.join("\n", tolerated))
                    .append("\n\n");
        }
        return text + summary + "\n";
    }

    /** Returns the table of the number of seeds in which each check ran, and why it was skipped. */
    static String ofSweep(List<CheckCoverage> checks) {
        if (checks.isEmpty()) {
            return "";
        }
        var table = TextTable.of(DataTable.of(checks)
                .text("Check, in seeds", CheckCoverage::name)
                .count("Ran", CheckCoverage::ran)
                .count("Failed", CheckCoverage::failed)
                .count("Skipped", CheckCoverage::skipped)
                .count("Not applicable", CheckCoverage::notApplicable)
                .count("Anomalies tolerated", CheckCoverage::tolerated)
                .text(
                        "Examined",
                        check -> Amounts.count(check.examined()) + " "
                                + CheckText.pluralize(check.unit(), check.examined())));
        var reasons = new StringBuilder();
        for (var check : checks) {
            check.skipReasons()
                    .forEach((reason, seeds) -> reasons.append(
                            "  " + check.name() + ", " + Amounts.count(seeds, "seed") + ": " + reason + "\n"));
        }
        return table + "\n" + (reasons.length() > 0 ? "Skipped checks\n" + reasons + "\n" : "");
    }
}
