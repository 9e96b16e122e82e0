package io.ringsim.cli.run;

import io.ringsim.cli.terminal.Color;
import io.ringsim.cli.terminal.Format;
import io.ringsim.cli.terminal.Shell;
import io.ringsim.cli.terminal.Terminal;
import io.ringsim.data.Amounts;
import io.ringsim.experiment.ScenarioResult;
import io.ringsim.experiment.SuiteResult;
import io.ringsim.report.RunJson;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;

/** Prints a suite as a test runner does: one line for each scenario, then the failures, then the totals. */
final class SuitePrinter {
    private final PrintStream out;
    private final Terminal terminal;

    /** Creates a printer. It uses standard error if standard output carries data. */
    SuitePrinter(Shell shell, Format format) {
        out = format == Format.TEXT ? shell.out() : shell.err();
        terminal = format == Format.TEXT ? shell.terminal() : Terminal.NONE;
    }

    void printLine(ScenarioResult scenario, List<String> regressions) {
        var status = SuiteResult.status(scenario, regressions);
        var color = status == ScenarioResult.Status.PASSED ? Color.GREEN : Color.RED;
        out.print(terminal.paint(color, String.format(Locale.ROOT, "%-10s", RunJson.word(status))) + scenario.name()
                + " (" + (scenario.runs() > 1 ? scenario.counts() + ", " : "") + Amounts.duration(scenario.wallTime())
                + ")\n");
        out.flush();
    }

    void printSummary(SuiteResult suite) {
        for (var finding : suite.findings()) {
            String replay =
                    finding.failure().map(failure -> "\n" + failure.replay()).orElse("");
            out.print("\n" + terminal.paint(Color.RED, finding.heading()) + "\n" + (finding.text() + replay).indent(2));
        }
        out.print("\n");
        suite.notes().forEach(note -> out.print(note + "\n"));
        out.print(suite.totals() + "\n");
    }

    void printReport(Path page) {
        out.print("Report " + page + "\n");
    }
}
