package io.ringsim.cli.run;

import io.ringsim.cli.terminal.Arguments;
import io.ringsim.cli.terminal.ExitCode;
import io.ringsim.cli.terminal.Format;
import io.ringsim.cli.terminal.OutputOptions;
import io.ringsim.cli.terminal.Shell;
import io.ringsim.report.PlanSummary;
import io.ringsim.report.Report;
import io.ringsim.report.RunJson;
import io.ringsim.report.StoredRun;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code report} command. */
@Command(
        name = "report",
        description = "Prints the report of a stored run, or writes it to a file.",
        footer = {
            "",
            "The file extension selects the format: html for the full report, svg for a diagram of the ring before and"
                    + " after the run, json for the result, csv for the stream sessions, and xml for a JUnit report.",
            "",
            "Examples:",
            "  ringsim report out/latest",
            "  ringsim report out/bootstrap/42 -o bootstrap.html -o junit.xml",
            "  ringsim report out/latest --format csv"
        })
public final class ReportCommand implements Callable<Integer> {
    private final Shell shell;

    @Parameters(paramLabel = "RUN", description = "A run folder, such as out/latest.")
    private String run = "";

    @Option(
            names = {"-o", "--output"},
            paramLabel = "FILE",
            description = "Writes the report to a .html, .svg, .json, .csv or .xml file. Can be repeated.")
    private List<String> files = new ArrayList<>();

    @Option(
            names = {"-v", "--verbose"},
            description = "Prints every check and tolerated anomaly. JSON, HTML and JUnit reports always include them.")
    private boolean isVerbose;

    @Mixin
    private OutputOptions output = new OutputOptions();

    ReportCommand(Shell shell) {
        this.shell = shell;
    }

    @Override
    public Integer call() {
        List<Path> targets = files.stream()
                .map(file -> Arguments.read("--output", file, Path::of))
                .toList();
        targets.forEach(Report::checkFormat);
        StoredRun stored = Replays.read(run);
        for (Path target : targets) {
            Report.write(stored, target);
            shell.printErr("Wrote " + target + ".");
        }
        if (files.isEmpty()) {
            print(stored);
        }
        return ExitCode.OK;
    }

    private void print(StoredRun stored) {
        if (output.format() == Format.CSV) {
            shell.out().print(Report.render(stored, "csv"));
        } else if (stored.plan().isPresent()) {
            printPlan(stored, stored.plan().get());
        } else {
            new RunPrinter(shell, output.format(), isVerbose, /* hasRegressed= */ false, any -> stored.folder())
                    .print(stored.result());
        }
    }

    private void printPlan(StoredRun stored, PlanSummary plan) {
        if (output.format() == Format.TEXT) {
            String checks = isVerbose ? "\n" + CheckTables.ofRun(stored.result(), shell.terminal()) : "";
            shell.out()
                    .print(plan.toText(stored.result()) + checks + "Report: "
                            + stored.folder().resolve("report.html") + "\n");
        } else {
            shell.out().print(output.format().json(RunJson.document(stored)));
        }
    }
}
