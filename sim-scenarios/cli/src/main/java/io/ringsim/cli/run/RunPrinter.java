package io.ringsim.cli.run;

import com.fasterxml.jackson.databind.util.RawValue;
import io.ringsim.cli.terminal.Format;
import io.ringsim.cli.terminal.Shell;
import io.ringsim.cli.terminal.TextTable;
import io.ringsim.data.Amounts;
import io.ringsim.report.Csv;
import io.ringsim.report.Json;
import io.ringsim.report.RunJson;
import io.ringsim.report.StoredRun;
import io.ringsim.scenario.Expectation;
import io.ringsim.scenario.explain.Offender;
import io.ringsim.scenario.fault.VerbFault;
import io.ringsim.scenario.log.RunResult;
import io.ringsim.sweep.SweepResult;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Prints the results of runs and sweeps. */
final class RunPrinter {
    private final Shell shell;
    private final Format format;
    private final boolean isVerbose;
    private final Function<RunResult, Path> folder;

    RunPrinter(Shell shell, Format format, boolean isVerbose, Path out) {
        this(shell, format, isVerbose, result -> out.resolve(result.scenario()).resolve(Long.toString(result.seed())));
    }

    /** Creates a printer that looks up the folder of each run with the given function. */
    RunPrinter(Shell shell, Format format, boolean isVerbose, Function<RunResult, Path> folder) {
        this.isVerbose = isVerbose;
        this.shell = shell;
        this.format = format;
        this.folder = folder;
    }

    /** Prints the results of individual runs. */
    void print(List<RunResult> results) {
        switch (format) {
            case TEXT -> results.forEach(this::text);
            case JSON -> {
                if (results.size() == 1) {
                    shell.out().print(RunJson.pretty(results.get(0)));
                } else {
                    shell.out().print(json(Optional.empty(), results));
                }
            }
            case NDJSON, CSV -> lines(results);
        }
        if (format != Format.TEXT) {
            for (RunResult result : results) {
                explainCommand(result).ifPresent(command -> shell.printErr("Explain " + command));
                shell.printErr(summaryLine(result));
            }
        }
    }

    void printSweeps(List<SweepResult> sweeps) {
        var printer = new SweepPrinter(shell, isVerbose, this::replayCommand, this::explainCommand);

        var runs = sweeps.stream().flatMap(sweep -> sweep.runs().stream()).toList();
        switch (format) {
            case TEXT -> sweeps.forEach(printer::text);
            case JSON ->
                shell.out()
                        .print(json(
                                Optional.of(sweeps.stream().map(printer::json).toList()), runs));
            case NDJSON, CSV -> lines(runs);
        }
    }

    /** Returns an indented document in which each run takes one line. */
    private static String json(Optional<List<SweepPrinter.SweepJson>> sweeps, List<RunResult> runs) {
        record Document(String schema, Optional<List<SweepPrinter.SweepJson>> sweeps, List<RawValue> runs) {}
        var lines = runs.stream().map(run -> new RawValue(RunJson.compact(run))).toList();
        return Json.pretty(new Document("ringsim/runs/1", sweeps, lines));
    }

    /** Prints one NDJSON or CSV line per run. */
    private void lines(List<RunResult> results) {
        if (format == Format.NDJSON) {
            results.forEach(result -> shell.out().print(RunJson.compact(result) + "\n"));
            return;
        }
        var csv = new Csv("scenario", "seed", "outcome", "reason", "virtual_time", "wall_time", "events", "trace_hash");
        results.forEach(run -> csv.row(
                run.scenario(),
                run.seed(),
                RunJson.word(run.outcome()),
                run.reason(),
                run.virtualTime(),
                run.wallTime(),
                run.events(),
                run.traceHash()));
        shell.out().print(csv);
    }

    private void text(RunResult result) {
        var text = new StringBuilder();
        text.append(result.scenario())
                .append(", seed ")
                .append(result.seed())
                .append(": ")
                .append(RunJson.word(result.outcome()));
        if (!result.reason().isEmpty()) {
            text.append(", ").append(result.reason());
        }
        text.append("\n\n");
        for (RunResult.OperationRun operation : result.operations()) {
            operation(operation, text);
        }
        result.faults().stream()
                .filter(fault -> fault.detail().endsWith(VerbFault.UNMATCHED))
                .forEach(fault -> text.append("Warning: " + fault.fault() + " " + fault.detail() + "\n\n"));
        result.clients().ifPresent(clients -> text.append(ClientTable.of(clients, result.invariants())));
        text.append(CheckTables.ofRun(result, isVerbose));
        text.append("Virtual time ").append(Amounts.duration(result.virtualTime()));
        text.append(", wall time ").append(Amounts.duration(result.wallTime()));
        text.append(", ")
                .append(Amounts.count(result.events()))
                .append(" events, trace ")
                .append(result.traceHash());
        text.append("\nReport ")
                .append(folder.apply(result).resolve("report.html"))
                .append('\n');
        explainCommand(result)
                .ifPresent(command -> text.append("Explain ").append(command).append('\n'));
        text.append(summaryLine(result)).append('\n');
        shell.out().print(text);
    }

    private static void operation(RunResult.OperationRun operation, StringBuilder text) {
        text.append(operation.operation())
                .append(' ')
                .append(operation.node())
                .append(' ')
                .append(RunJson.word(operation.outcome()))
                .append(isAsExpected(operation) ? " as expected" : "");
        text.append(", ")
                .append(Amounts.timestamp(operation.started()))
                .append(" to ")
                .append(Amounts.timestamp(operation.ended()));
        if (!operation.reason().isEmpty()) {
            text.append(": ").append(operation.reason());
        }
        text.append('\n');
        if (!operation.sessions().isEmpty()) {
            var table = new TextTable("  Peer", "State", ">Received", ">Files", ">Sent", ">Files", ">Retries");
            operation
                    .sessions()
                    .forEach(session -> table.row(
                            "  " + (session.node().equals(operation.node()) ? "" : session.node() + " with ")
                                    + session.peer(),
                            session.state(),
                            Amounts.bytes(session.bytesReceived()),
                            Amounts.count(session.filesReceived()),
                            Amounts.bytes(session.bytesSent()),
                            Amounts.count(session.filesSent()),
                            Amounts.count(session.retries())));
            text.append(table);
        }
        text.append('\n');
    }

    private static boolean isAsExpected(RunResult.OperationRun operation) {
        return operation.expected() && operation.outcome() != Expectation.Outcome.COMPLETED;
    }

    private String summaryLine(RunResult result) {
        return "seed " + result.seed() + ": " + RunJson.word(result.outcome())
                + (result.outcome() == RunResult.Verdict.PASSED ? "" : "; reproduce with " + replayCommand(result));
    }

    private Optional<String> explainCommand(RunResult result) {
        return Offender.first(result).map(any -> StoredRun.explain(folder.apply(result)));
    }

    private String replayCommand(RunResult result) {
        return "./ringsim run " + folder.apply(result).resolve("scenario.lock.yaml") + " --seed " + result.seed()
                + StoredRun.pluginOptions();
    }
}
