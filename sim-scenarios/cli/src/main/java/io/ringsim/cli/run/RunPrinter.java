package io.ringsim.cli.run;

import io.ringsim.cli.terminal.Color;
import io.ringsim.cli.terminal.Format;
import io.ringsim.cli.terminal.Shell;
import io.ringsim.cli.terminal.Terminal;
import io.ringsim.cli.terminal.TextTable;
import io.ringsim.data.Amounts;
import io.ringsim.explain.Offender;
import io.ringsim.history.RunResult;
import io.ringsim.history.RunResult.ExpectationRun;
import io.ringsim.history.RunResult.SessionRun;
import io.ringsim.host.setting.Profile;
import io.ringsim.report.Advice;
import io.ringsim.report.Answer;
import io.ringsim.report.DataTable;
import io.ringsim.report.ExpectationSummary;
import io.ringsim.report.LoadTables;
import io.ringsim.report.OperationLimits;
import io.ringsim.report.PhaseTable;
import io.ringsim.report.RunJson;
import io.ringsim.report.StoredRun;
import io.ringsim.scenario.Expectation;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Prints the result of a single run. */
final class RunPrinter {
    /** The number of lines above which a summary omits the blank lines between its blocks. */
    private static final int MAX_SPACED_LINES = 20;

    static final int WRAP_WIDTH = 100;

    /** The spaces before each column of the list of expectations. */
    private static final int COLUMN_GAP = 2;

    /**
     * The length below which the duration of an operation is printed in addition to its start and end. Times of a
     * minute or more are printed in whole seconds, which is too coarse for such an operation.
     */
    private static final Duration BRIEF_OPERATION = Duration.ofSeconds(10);

    private final Shell shell;
    private final Format format;
    private final boolean isVerbose;
    private final boolean hasRegressed;
    private final Function<RunResult, Path> folderOf;

    /**
     * Creates a printer that looks up the folder of each run with the given function.
     *
     * @param hasRegressed whether the runs passed their checks, but their scenario is worse than its baseline
     */
    RunPrinter(
            Shell shell, Format format, boolean isVerbose, boolean hasRegressed, Function<RunResult, Path> folderOf) {
        this.isVerbose = isVerbose;
        this.hasRegressed = hasRegressed;
        this.shell = shell;
        this.format = format;
        this.folderOf = folderOf;
    }

    /** Prints a run as text, JSON or NDJSON. */
    void print(RunResult result) {
        if (format == Format.TEXT) {
            printText(result);
            return;
        }
        shell.out().print(format.json(RunJson.document(result, hasRegressed)));
        printSummary(result);
    }

    /** Prints the outcome, and the commands that examine a failure, to standard error. */
    void printSummary(RunResult result) {
        explainCommand(result).ifPresent(command -> shell.printErr("Explain: " + command));
        shell.printErr(summaryLine(result, Terminal.NONE));
    }

    private void printText(RunResult result) {
        var blocks = new ArrayList<String>();
        blocks.add(headline(result));
        result.load().ifPresent(load -> blocks.add(wrapLine("  " + load.describe() + ".", /* indent= */ 2)));
        blocks.add(expectations(result));
        var phases = isVerbose ? PhaseTable.withTimes(result) : PhaseTable.of(result);
        blocks.add(phases.rows().isEmpty() ? "" : TextTable.of(phases).indent(2));
        var lines = isVerbose ? Answer.of(result) : Answer.briefLinesOf(result, "--verbose");
        blocks.add(lines.stream().map(this::answerLine).collect(Collectors.joining()));
        blocks.add(isVerbose ? details(result) : "");
        blocks.add(footer(result));
        blocks.removeIf(String::isEmpty);
        String spacedText = String.join("\n", blocks);
        boolean keepsBlankLines = isVerbose || spacedText.lines().count() <= MAX_SPACED_LINES;
        shell.out().print(shell.terminal().fit(keepsBlankLines ? spacedText : String.join("", blocks)));
    }

    private String headline(RunResult result) {
        var profile = result.profile()
                .map(name -> (name.equals(Profile.RINGSIM.toString()) ? "profile " : "Cassandra ") + name + ", ");
        var line = result.scenario() + ": " + verdict(result, shell.terminal())
                + (result.summary().isEmpty() ? "" : ", " + result.summary()) + " (" + profile.orElse("") + "seed "
                + result.seed() + ")";
        if (result.failure().isEmpty()) {
            return line + "\n";
        }
        return wrapLine(line, /* indent= */ 2)
                + Advice.of(result).remedies().stream()
                        .map(remedy -> wrapLine("  " + remedy.label() + ": " + remedy.text(), /* indent= */ 2))
                        .collect(Collectors.joining());
    }

    /** Lists the expectations, and the failed invariants that the headline does not name. */
    private String expectations(RunResult run) {
        var rows = ExpectationSummary.of(run);
        int statusWidth =
                rows.stream().mapToInt(row -> status(row).length()).max().orElse(0);
        // A very long name does not widen the column.
        int titleWidth = rows.stream()
                .mapToInt(row -> row.name().length())
                .filter(length -> length < WRAP_WIDTH / 2)
                .max()
                .orElse(1);
        var text = new StringBuilder();
        for (var row : rows) {
            String paddedStatus = String.format("%-" + statusWidth + "s", status(row));
            String status = shell.terminal().paint(row.passed() ? Color.GREEN : Color.RED, paddedStatus);
            String line = String.format("  %s  %-" + titleWidth + "s  %s", status, row.name(), row.detail());
            int detailColumn = statusWidth + titleWidth + 3 * COLUMN_GAP;
            text.append(wrapLine(line.stripTrailing(), detailColumn));
        }
        return text.toString();
    }

    private static String status(ExpectationRun expectation) {
        if (expectation.passed()) {
            return "ok";
        }
        return expectation.failsRun() ? "FAILED" : "skipped";
    }

    private String answerLine(Answer.Line line) {
        var label = String.format("  %-14s", line.label());
        return wrapLine(
                (line.isWarning() ? shell.terminal().paint(Color.YELLOW, label) : label) + line.text(), label.length());
    }

    private String wrapLine(String line, int indent) {
        return shell.terminal().wrap(line, " ".repeat(indent), isVerbose ? Integer.MAX_VALUE : WRAP_WIDTH) + "\n";
    }

    private String details(RunResult result) {
        var text = new StringBuilder();
        result.operations().forEach(operation -> appendOperation(operation, result, text));
        result.clients().ifPresent(clients -> text.append(ClientTable.of(clients)));
        text.append(result.resources().isEmpty() ? "" : TextTable.of(LoadTables.resources(result.resources())) + "\n");
        return text + CheckTables.ofRun(result, shell.terminal()) + "Virtual time "
                + Amounts.duration(result.virtualTime()) + ", wall time " + Amounts.duration(result.wallTime()) + ", "
                + Amounts.count(result.events()) + " events"
                + (result.traceHash().isEmpty() ? "" : ", trace " + result.traceHash()) + "\n";
    }

    private String footer(RunResult result) {
        var text = new StringBuilder();
        Advice.of(result).caveats().forEach(line -> text.append(wrapLine(line.markedText(), /* indent= */ 2)));
        Path report = folderOf.apply(result).resolve("report.html");
        text.append(Files.exists(report) ? "Report: " + report : "No HTML report in " + folderOf.apply(result))
                .append('\n');
        explainCommand(result).ifPresent(command -> text.append("Explain: " + command + "\n"));
        return text
                + (result.outcome() == RunResult.Verdict.PASSED ? "" : summaryLine(result, shell.terminal()) + "\n");
    }

    private void appendOperation(RunResult.OperationRun operation, RunResult run, StringBuilder text) {
        text.append(operation.operation())
                .append(' ')
                .append(operation.node())
                .append(' ')
                .append(shell.terminal().paint(color(operation), RunJson.lowerCaseName(operation.outcome())))
                .append(isAsExpected(operation, run) ? " as expected" : "")
                .append(isAdded(operation, run) ? " (added by RingSim)" : "");
        text.append(", ")
                .append(Amounts.duration(operation.started()))
                .append(" to ")
                .append(Amounts.duration(operation.ended()));
        var length = operation.ended().minus(operation.started());
        if (length.compareTo(BRIEF_OPERATION) < 0 && operation.ended().toMinutes() > 0) {
            text.append(" (").append(Amounts.duration(length)).append(')');
        }
        if (!operation.reason().isEmpty()) {
            text.append(": ").append(operation.reason());
        }
        text.append('\n');

        if (!operation.limits().isEmpty()) {
            text.append("  Limited by ")
                    .append(OperationLimits.describe(operation, run))
                    .append('\n');
        }
        if (!operation.sessions().isEmpty()) {
            text.append(sessionTable(operation));
        }
        text.append('\n');
    }

    private static String sessionTable(RunResult.OperationRun operation) {
        var table = DataTable.of(operation.sessions())
                .text(
                        "  Peer",
                        session -> "  " + (session.node().equals(operation.node()) ? "" : session.node() + " with ")
                                + session.peer())
                .text("State", SessionRun::state)
                .bytes("Received", SessionRun::bytesReceived)
                .count("Files", SessionRun::filesReceived)
                .bytes("Sent", SessionRun::bytesSent)
                .count("Files", SessionRun::filesSent)
                .count("Retries", SessionRun::retries);
        return TextTable.of(
                operation.sessions().stream().noneMatch(SessionRun::isResumed)
                        ? table
                        : table.count("Attempt", session -> session.attempt() + 1)
                                .bytes("Reused", SessionRun::bytesReused));
    }

    private static Color color(RunResult.OperationRun operation) {
        if (operation.outcome() == Expectation.Outcome.COMPLETED) {
            return Color.GREEN;
        }
        return operation.expected() ? Color.YELLOW : Color.RED;
    }

    /**
     * Returns whether the operation did not complete, and the scenario expects that outcome. A failure that RingSim has
     * retried is also marked as expected, but is excluded here because the scenario did not ask for it.
     */
    private static boolean isAsExpected(RunResult.OperationRun operation, RunResult run) {
        var laterOperations = run.operations()
                .subList(
                        run.operations().indexOf(operation) + 1,
                        run.operations().size());
        boolean isRetried = laterOperations.stream()
                .anyMatch(other -> other.node().equals(operation.node()) && isAdded(other, run));
        return operation.expected() && operation.outcome() != Expectation.Outcome.COMPLETED && !isRetried;
    }

    /** Returns whether RingSim added the operation to the timeline, for example as a retry. */
    private static boolean isAdded(RunResult.OperationRun operation, RunResult run) {
        var label = operation.operation() + " " + operation.node();
        return run.deviations().stream()
                .anyMatch(step -> step.isAdded()
                        && step.label().equals(label)
                        && step.at().equals(operation.started()));
    }

    private String verdict(RunResult result, Terminal terminal) {
        return hasRegressed ? terminal.paint(Color.RED, "regressed") : terminal.verdict(result.outcome());
    }

    private String summaryLine(RunResult result, Terminal terminal) {
        return "seed " + result.seed() + ": " + verdict(result, terminal)
                + (result.outcome() == RunResult.Verdict.PASSED
                        ? ""
                        : "; reproduce with " + StoredRun.replayCommand(folderOf.apply(result), result.seed()));
    }

    private Optional<String> explainCommand(RunResult result) {
        return Offender.hasExplanation(result)
                ? Optional.of(StoredRun.explainCommand(folderOf.apply(result)))
                : Optional.empty();
    }
}
