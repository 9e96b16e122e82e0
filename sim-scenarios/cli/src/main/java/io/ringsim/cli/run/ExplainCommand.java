package io.ringsim.cli.run;

import io.ringsim.cli.terminal.ExitCode;
import io.ringsim.cli.terminal.OutputOptions;
import io.ringsim.cli.terminal.Printout;
import io.ringsim.cli.terminal.ProgressStyle;
import io.ringsim.cli.terminal.Shell;
import io.ringsim.cli.terminal.TextTable;
import io.ringsim.data.Amounts;
import io.ringsim.explain.HistoryRecorder;
import io.ringsim.explain.KeyHistory;
import io.ringsim.explain.MetadataRecorder;
import io.ringsim.explain.Offender;
import io.ringsim.history.RunListener;
import io.ringsim.history.RunResult;
import io.ringsim.input.BadInputException;
import io.ringsim.report.DataTable;
import io.ringsim.report.HistorySection;
import io.ringsim.report.StoredRun;
import io.ringsim.verdict.Violation;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code explain} command. */
@Command(
        name = "explain",
        description =
                "Shows the events that led to the failure of a stored run, or the history of a key on every replica.",
        footer = {
            "",
            "The command replays the run, and lists where the key was sent, logged, synced, flushed, compacted, hinted,"
                    + " streamed, repaired, read and lost, between the faults and operations. For a table that models"
                    + " only sizes it shows the history of a token range.",
            "",
            "The text shows the events that explain the first failure, and marks the decisive one. If the failure"
                    + " names no key, these are the faults, operations and metadata entries.",
            "",
            "Exit codes: 0 the history was printed; 2 the run has no such key or table, or nothing to explain; 4 the"
                    + " replay differs from the stored run.",
            "",
            "Examples:",
            "  ringsim run cassandra-pitfalls/gc-grace-passed && ringsim explain out/latest",
            "  ringsim explain out/gc-grace-passed/42 --key k7 --table shop.orders --format csv",
            "  ringsim explain out/gc-grace-passed/42 --metadata"
        })
public final class ExplainCommand implements Callable<Integer> {
    private final Shell shell;

    @Parameters(paramLabel = "RUN", description = "A run folder, such as out/latest.")
    private String runFolder = "";

    @Option(
            names = "--key",
            paramLabel = "KEY",
            description = "A key as a failure prints it, or a token or range of a size-only table (default: that of the"
                    + " first data check that failed, even as expected).")
    private Optional<String> key = Optional.empty();

    @Option(
            names = "--table",
            paramLabel = "TABLE",
            description = "The table, such as shop.orders (default: the table that has the key).")
    private Optional<String> table = Optional.empty();

    @Option(
            names = "--metadata",
            description =
                    "Shows the entries of the metadata log instead of a key: schema changes, voters and departures.")
    private boolean showsMetadata;

    @Option(names = "--all", description = "Shows all events, as all formats except text do.")
    private boolean showsAll;

    @Mixin
    private OutputOptions output = new OutputOptions();

    ExplainCommand(Shell shell) {
        this.shell = shell;
    }

    @Override
    public Integer call() {
        StoredRun stored = Replays.read(runFolder);
        if (stored.isPartial()) {
            throw BadInputException.in(
                    runFolder,
                    "this run was interrupted, so a replay would differ",
                    "use " + stored.replayCommand() + " to complete it");
        }
        boolean selectsData = key.isPresent() || table.isPresent();
        boolean hasNoKeyToExplain = !selectsData && Offender.hasFailedWithoutOffender(stored.result());
        if (showsMetadata || hasNoKeyToExplain) {
            if (selectsData) {
                throw BadInputException.in(
                        "--metadata", "the log belongs to no key or table", "omit --key and --table");
            }
            var recorder = new MetadataRecorder();
            return replay(stored, recorder, replay -> print(recorder.log(replay), replay));
        }
        var recorder =
                new HistoryRecorder(stored.result(), nonBlankValue("--key", key), nonBlankValue("--table", table));
        return replay(stored, recorder, replay -> print(recorder.history(replay)));
    }

    /**
     * Replays the run with the recorder, and returns the exit code. Calls {@code print} only if the replay has
     * completed and is identical to the stored run.
     */
    private int replay(StoredRun stored, RunListener recorder, Consumer<RunResult> print) {
        var style = ProgressStyle.auto(shell.terminal());
        var replayed = Replays.run(shell, style, stored, ScenarioFiles.read(stored), recorder);
        if (replayed.isEmpty()) {
            return ExitCode.INTERRUPTED;
        }
        RunResult replay = replayed.get();
        int exitCode = Replays.verify(shell, stored, replay);
        if (exitCode == ExitCode.OK) {
            print.accept(replay);
        }
        return exitCode;
    }

    /** Returns the value of an option, or an empty string if the option is absent. */
    private static String nonBlankValue(String option, Optional<String> value) {
        if (value.filter(String::isBlank).isPresent()) {
            throw BadInputException.in(option, "the value is empty", "omit " + option + " to use the default");
        }
        return value.orElse("");
    }

    private void print(KeyHistory history) {
        if (history.unrelated() > 0) {
            shell.printErr(
                    "Faults and operations on other nodes are not shown: " + history.unrelated() + ". See log.txt.");
        }
        var title = history.scenario() + ", seed " + history.seed() + ": "
                + history.location().describe();
        Printout.of(HistorySection.table(history.events()))
                .withText(() -> text(title, history.events()))
                .withDocument(() -> history)
                .print(shell, output.format());
    }

    private void print(MetadataRecorder.Log log, RunResult replay) {
        var table = DataTable.of(log.entries())
                .csv("at", MetadataRecorder.Entry::at)
                .csv("epoch", MetadataRecorder.Entry::epoch)
                .csv("hash", MetadataRecorder.Entry::hash)
                .csv("parent", MetadataRecorder.Entry::parent)
                .csv("node", MetadataRecorder.Entry::node)
                .csv("change", MetadataRecorder.Entry::change);
        var subject = replay.failure()
                .filter(Violation::isOfAssertion)
                .map(failure -> "the events before " + failure.headline())
                .orElse("the metadata log, faults and operations");
        var title = log.scenario() + ", seed " + log.seed() + ": " + subject;
        Printout.of(table)
                .withText(() -> text(title, log.events(), "Timestamp", "Holds"))
                .withDocument(() -> log)
                .print(shell, output.format());
    }

    private String text(String title, List<KeyHistory.Entry> events, String... emptyColumns) {
        var shownEvents = events.stream()
                .filter(event -> showsAll || event.focus().isPresent())
                .toList();

        boolean hasSigns = shownEvents.stream()
                .flatMap(event -> event.focus().stream())
                .anyMatch(focus -> !focus.sign().isEmpty());
        int omittedCount = events.size() - shownEvents.size();
        return title + "\n\n" + TextTable.of(HistorySection.table(shownEvents).withoutColumns(emptyColumns))
                + (hasSigns ? "\n" + KeyHistory.LEGEND + "\n" : "")
                + (omittedCount == 0
                        ? ""
                        : "Not shown: " + Amounts.count(omittedCount, "event") + ". Add --all to see them.\n");
    }
}
