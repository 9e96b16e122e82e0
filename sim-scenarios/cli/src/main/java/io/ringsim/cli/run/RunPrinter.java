package io.ringsim.cli.run;

import io.ringsim.cli.terminal.Color;
import io.ringsim.cli.terminal.Format;
import io.ringsim.cli.terminal.Shell;
import io.ringsim.cli.terminal.Terminal;
import io.ringsim.cli.terminal.TextTable;
import io.ringsim.data.Amounts;
import io.ringsim.experiment.RunWarnings;
import io.ringsim.explain.Offender;
import io.ringsim.history.ResourceUse;
import io.ringsim.history.RunResult;
import io.ringsim.history.RunResult.SessionRun;
import io.ringsim.report.DataTable;
import io.ringsim.report.LoadTables;
import io.ringsim.report.RunJson;
import io.ringsim.report.StoredRun;
import io.ringsim.scenario.Expectation;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Prints the result of a single run. */
final class RunPrinter {
    /** The mean utilization from which resources are listed without {@code --verbose}. */
    private static final double BUSY = 0.1;

    private final Shell shell;
    private final Format format;
    private final boolean isVerbose;
    private final Function<RunResult, Path> folder;

    /** Creates a printer that looks up the folder of each run with the given function. */
    RunPrinter(Shell shell, Format format, boolean isVerbose, Function<RunResult, Path> folder) {
        this.isVerbose = isVerbose;
        this.shell = shell;
        this.format = format;
        this.folder = folder;
    }

    /** Prints a run as text, JSON or NDJSON. */
    void print(RunResult result) {
        if (format == Format.TEXT) {
            text(result);
            return;
        }
        shell.out().print(format == Format.JSON ? RunJson.pretty(result) : RunJson.compact(result) + "\n");
        printSummary(result);
    }

    /** Prints the outcome, and the commands that examine a failure, to standard error. */
    void printSummary(RunResult result) {
        explainCommand(result).ifPresent(command -> shell.printErr("Explain " + command));
        shell.printErr(summaryLine(result, Terminal.NONE));
    }

    private void text(RunResult result) {
        var text = new StringBuilder();
        text.append(result.scenario())
                .append(", seed ")
                .append(result.seed())
                .append(": ")
                .append(shell.terminal().verdict(result.outcome()));
        if (!result.reason().isEmpty()) {
            text.append(", ").append(result.summary());
        }
        text.append("\n\n");
        for (RunResult.OperationRun operation : result.operations()) {
            operation(operation, text);
        }

        result.clients().ifPresent(clients -> text.append(ClientTable.of(clients)));
        resources(result.resources(), text);
        RunWarnings.of(List.of(result)).forEach(warning -> text.append("Warning: " + warning + "\n\n"));
        text.append(CheckTables.ofRun(result, isVerbose, shell.terminal()));
        text.append("Virtual time ").append(Amounts.duration(result.virtualTime()));
        text.append(", wall time ").append(Amounts.duration(result.wallTime()));
        text.append(", ")
                .append(Amounts.count(result.events()))
                .append(" events")
                .append(result.traceHash().isEmpty() ? "" : ", trace " + result.traceHash());
        Path report = folder.apply(result).resolve("report.html");
        text.append('\n')
                .append(Files.exists(report) ? "Report " + report : "No HTML report in " + folder.apply(result))
                .append('\n');
        explainCommand(result)
                .ifPresent(command -> text.append("Explain ").append(command).append('\n'));
        text.append(summaryLine(result, shell.terminal())).append('\n');
        shell.out().print(shell.terminal().fit(text));
    }

    private void operation(RunResult.OperationRun operation, StringBuilder text) {
        text.append(operation.operation())
                .append(' ')
                .append(operation.node())
                .append(' ')
                .append(shell.terminal().paint(color(operation), RunJson.word(operation.outcome())))
                .append(isAsExpected(operation) ? " as expected" : "");
        text.append(", ")
                .append(Amounts.duration(operation.started()))
                .append(" to ")
                .append(Amounts.duration(operation.ended()));
        if (!operation.reason().isEmpty()) {
            text.append(": ").append(operation.reason());
        }
        text.append('\n');
        if (!operation.sessions().isEmpty()) {
            text.append(TextTable.of(DataTable.of(operation.sessions())
                    .text(
                            "  Peer",
                            one -> "  " + (one.node().equals(operation.node()) ? "" : one.node() + " with ")
                                    + one.peer())
                    .text("State", SessionRun::state)
                    .bytes("Received", SessionRun::bytesReceived)
                    .count("Files", SessionRun::filesReceived)
                    .bytes("Sent", SessionRun::bytesSent)
                    .count("Files", SessionRun::filesSent)
                    .count("Retries", SessionRun::retries)));
        }
        text.append('\n');
    }

    private void resources(List<ResourceUse> resources, StringBuilder text) {
        if (resources.stream()
                .anyMatch(use ->
                        isVerbose || use.mean() >= BUSY || !use.saturated().isZero())) {
            text.append(TextTable.of(LoadTables.resources(resources))).append('\n');
        }
    }

    private static Color color(RunResult.OperationRun operation) {
        if (operation.outcome() == Expectation.Outcome.COMPLETED) {
            return Color.GREEN;
        }
        return operation.expected() ? Color.YELLOW : Color.RED;
    }

    private static boolean isAsExpected(RunResult.OperationRun operation) {
        return operation.expected() && operation.outcome() != Expectation.Outcome.COMPLETED;
    }

    private String summaryLine(RunResult result, Terminal terminal) {
        return "seed " + result.seed() + ": " + terminal.verdict(result.outcome())
                + (result.outcome() == RunResult.Verdict.PASSED
                        ? ""
                        : "; reproduce with " + StoredRun.replay(folder.apply(result), result.seed()));
    }

    Optional<String> explainCommand(RunResult result) {
        return Offender.first(result).map(any -> StoredRun.explain(folder.apply(result)));
    }
}
