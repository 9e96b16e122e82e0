package io.ringsim.cli.run;

import static java.util.Objects.requireNonNull;

import io.ringsim.cli.terminal.Arguments;
import io.ringsim.cli.terminal.ExitCode;
import io.ringsim.cli.terminal.Format;
import io.ringsim.cli.terminal.OutputOptions;
import io.ringsim.cli.terminal.Printout;
import io.ringsim.cli.terminal.Shell;
import io.ringsim.cli.terminal.TextTable;
import io.ringsim.data.Amounts;
import io.ringsim.file.PluginJars;
import io.ringsim.gossip.cassandra.PacketFields;
import io.ringsim.input.BadInputException;
import io.ringsim.input.Units;
import io.ringsim.report.DataTable;
import io.ringsim.report.Report;
import io.ringsim.report.StoredRun;
import io.ringsim.report.StreamTable;
import io.ringsim.scenario.Scenario;
import io.ringsim.trace.MessageTrace;
import io.ringsim.trace.TraceRow;
import io.ringsim.trace.TracedMessage;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The {@code trace} command. */
@Command(
        name = "trace",
        description = "Shows the messages between the nodes of a stored run, as text or as a sequence diagram.",
        footer = {
            "",
            "The command replays the run to capture the messages. A key selects its reads, writes and Paxos rounds, and the"
                    + " range reads, streamed files and repairs that cover it. Without a subject, the stream sessions"
                    + " are listed first, with their names and outcomes. Write timestamps and ballots are shown as the time since the start of the run."
                    + " A session is grouped by phase, with the state changes of both ends.",
            "",
            "Exits with 4, and shows nothing, if the replay differs from the stored run.",
            "",
            "Examples:",
            "  ringsim run bootstrap && ringsim trace out/latest n7",
            "  ringsim trace out/latest n7 --startup",
            "  ringsim trace out/latest n7 FILE RECEIVED",
            "  ringsim trace out/latest op1-s2 -o session.svg",
            "  ringsim trace out/latest --until 31.5s --last 40",
            "  ringsim run examples/internals/write-path.yaml && ringsim trace out/latest n1 --storage",
            "  ringsim run examples/internals/gossip-round.yaml",
            "  ringsim trace out/latest n3 n4 --round --until 4.6s -o round.svg",
            "  ringsim trace out/latest n1 GOSSIP_DIGEST_SYN --until 1s --last 1 --wire"
        })
public final class TraceCommand implements Callable<Integer> {
    private final Shell shell;

    @Parameters(index = "0", paramLabel = "RUN", description = "A run folder, such as out/latest.")
    private String runFolder = "";

    @Parameters(
            index = "1..*",
            paramLabel = "SUBJECT",
            description = "Shows only the messages of a node (n3), a key as a failure prints it (k7, 168ad1...), a"
                    + " session (op1-s2) or a message type (PAXOS_PROPOSE). With several subjects, a message must have"
                    + " one of the types and concern all other subjects (default: all messages).")
    private List<String> subjects = new ArrayList<>();

    @Option(names = "--last", paramLabel = "N", description = "Shows only the last N messages (default: 200).")
    private int maxMessages = 200;

    @Option(
            names = "--until",
            paramLabel = "TIME",
            description = "Shows only the messages sent up to this virtual time, and stops the replay soon after.")
    private String until = "";

    @Option(names = "--all", description = "Includes gossip and streamed file data.")
    private boolean includesAll;

    @Option(
            names = "--full",
            description = "Prints long lists and values without abbreviation, as all formats except text do.")
    private boolean printsFullValues;

    @Option(
            names = "--round",
            description = "Shows one gossip round: the last Syn up to --until, with its Ack and Ack2. The first node"
                    + " among the subjects is the sender of the Syn, and the second is its receiver.")
    private boolean showsRound;

    @Option(
            names = "--wire",
            description = "Shows the header fields and the bytes of each packet. Requires a run of profile 0.6.")
    private boolean showsPackets;

    @Option(
            names = {"-o", "--output"},
            paramLabel = "FILE",
            description = "Writes a sequence diagram to this .svg file instead of printing the messages.")
    private String diagramFile = "";

    @Option(
            names = "--storage",
            description =
                    "Shows the storage engine's work instead of messages: commit log allocations and syncs, memtable"
                            + " merges, and the steps of each flush. The subjects must be nodes.")
    private boolean showsStorage;

    @Option(
            names = "--startup",
            description = "Shows the start-up steps of the given nodes, or of all, with their virtual durations.")
    private boolean showsStartup;

    @Spec
    private @Nullable CommandSpec spec;

    @Mixin
    private OutputOptions output = new OutputOptions();

    TraceCommand(Shell shell) {
        this.shell = shell;
    }

    @Override
    public Integer call() {
        checkOptions();
        var end = until.isEmpty() ? Duration.ofSeconds(Long.MAX_VALUE) : Arguments.read("--until", until, Units::time);
        if (showsStartup) {
            requireOnly("--startup");
            return StartupTrace.show(shell, runFolder, subjects, end, output.format());
        }
        if (showsStorage) {
            requireOnly("--storage", "--last");
            return new StorageTraceView(shell, output.format(), runFolder).show(subjects, end, maxMessages);
        }
        return showMessages(end);
    }

    private void checkOptions() {
        if (maxMessages < 1) {
            throw BadInputException.in(
                    "--last",
                    "'" + maxMessages + "' is not a valid number of messages",
                    "use a positive number, for example --last 200");
        }
        if (!diagramFile.isEmpty() && !diagramFile.toLowerCase(Locale.ROOT).endsWith(".svg")) {
            throw BadInputException.in("--output", "unsupported file extension in " + diagramFile, "use .svg");
        }
        if (showsPackets && !diagramFile.isEmpty()) {
            throw BadInputException.in("--wire", "a sequence diagram cannot show packets", "omit --wire or --output");
        }
    }

    /** Replays the run, prints or draws its messages up to a virtual time, and returns the exit code. */
    private int showMessages(Duration end) {
        StoredRun stored = Replays.read(runFolder);
        Scenario scenario = ScenarioFiles.read(stored);
        boolean isFull = printsFullValues || output.format() != Format.TEXT;
        var trace = new MessageTrace(
                scenario,
                stored.result(),
                new MessageTrace.Query(subjects, end, maxMessages, includesAll, isFull, showsRound, showsPackets));
        int exitCode = Replays.observeUntil(shell, stored, scenario, trace, trace::isComplete);
        if (exitCode != ExitCode.OK) {
            return exitCode;
        }
        var messages = trace.rows();
        if (diagramFile.isEmpty()) {
            var sessions = StreamTable.overview(stored.result());
            if (subjects.isEmpty()
                    && !showsRound
                    && output.format() == Format.TEXT
                    && !sessions.rows().isEmpty()) {
                shell.out().print(TextTable.of(sessions) + "\n");
            }
            print(messages);
        } else {
            String title = scenario.name() + ", seed " + stored.result().seed()
                    + (subjects.isEmpty() ? "" : ": " + String.join(" ", subjects));
            Report.writeTrace(title, messages, Arguments.read("--output", diagramFile, Path::of));
            shell.printErr("Wrote " + diagramFile + ".");
        }

        printOmissions(trace, messages.size());

        return ExitCode.OK;
    }

    /**
     * Rejects every option except the option that selects the view, the options of that view, and the options that all
     * views share.
     */
    private void requireOnly(String view, String... viewOptions) {
        var allowed = new ArrayList<>(List.of(view, "--until", "--format", PluginJars.OPTION));
        allowed.addAll(List.of(viewOptions));
        for (var option : requireNonNull(spec).commandLine().getParseResult().matchedOptions()) {
            if (!allowed.contains(option.longestName())) {
                throw BadInputException.in(option.longestName(), "this option does not apply to " + view, "omit it");
            }
        }
    }

    /** Says what the output leaves out, and which option shows it. */
    private void printOmissions(MessageTrace trace, int shownCount) {
        if (shownCount == 0 && showsRound) {
            shell.printErr("No gossip round"
                    + (subjects.isEmpty() ? "" : " from " + String.join(" to ", subjects))
                    + (until.isEmpty()
                            ? " has happened in this run."
                            : " has happened by " + until + "; use a later --until, or omit it."));
        } else if (shownCount == 0) {
            shell.printErr("No message matches. Heartbeats, Akka Cluster's own messages, and requests that a"
                    + " coordinator serves from its own store are not traced.");
        }
        if (trace.matchCount() > shownCount) {
            shell.printErr("Showing the last " + shownCount + " of " + trace.matchCount()
                    + " messages; use --last to show more.");
        }
        if (trace.omittedCount() > 0) {
            shell.printErr("Omitted " + Amounts.count(trace.omittedCount(), "message")
                    + " of gossip and streamed file data; use --all to include them.");
        }
        if (trace.hasBundles()) {
            shell.printErr("Small files were sent in bundles. To trace each file, run the scenario with"
                    + " --set model.shortcuts.bundle_files=false.");
        }
        if (trace.isAbbreviated()) {
            shell.printErr("Long lists and values are abbreviated; use --full to print all of them.");
        }
    }

    private void print(List<TraceRow> rows) {
        var messages = rowsOfType(TracedMessage.class, rows);
        var steps = rowsOfType(TraceRow.Step.class, rows);
        if (!steps.isEmpty() && output.format().hasOnlyRows()) {
            shell.printErr("Omitted " + Amounts.count(steps.size(), "state change")
                    + " and task results; use --format text or json to include them.");
        }
        record Document(String schema, List<TracedMessage> messages, List<TraceRow.Step> steps) {}
        var table = DataTable.of(messages)
                .csv("sent", TracedMessage::sent)
                .csv("arrived", TracedMessage::arrived)
                .csv("from", TracedMessage::from)
                .csv("to", TracedMessage::to)
                .csv("kind", TracedMessage::kind)
                .csv("trouble", TracedMessage::trouble)
                .csv("text", TracedMessage::text)
                .csv("verb", TracedMessage::verb)
                .csv("phase", TracedMessage::phase)
                .csv("packet", message -> message.packet().map(PacketFields::hex));
        Printout.of(table)
                .withText(() -> TraceText.of(rows, printsFullValues))
                .withDocument(() -> new Document("ringsim/trace/1", messages, steps))
                .print(shell, output.format());
    }

    private static <T> List<T> rowsOfType(Class<T> type, List<TraceRow> rows) {
        return rows.stream().filter(type::isInstance).map(type::cast).toList();
    }
}
