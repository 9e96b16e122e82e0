package io.ringsim.cli.run;

import static java.util.Objects.requireNonNull;

import io.ringsim.cli.terminal.Arguments;
import io.ringsim.cli.terminal.ExitCode;
import io.ringsim.cli.terminal.Format;
import io.ringsim.cli.terminal.Interrupt;
import io.ringsim.cli.terminal.OutputOptions;
import io.ringsim.cli.terminal.ProgressStyle;
import io.ringsim.cli.terminal.Shell;
import io.ringsim.cli.terminal.TextTable;
import io.ringsim.data.Amounts;
import io.ringsim.input.BadInput;
import io.ringsim.input.Units;
import io.ringsim.report.Csv;
import io.ringsim.report.Report;
import io.ringsim.report.RunFolder;
import io.ringsim.report.StoredRun;
import io.ringsim.scenario.Scenario;
import io.ringsim.scenario.log.RunResult;
import io.ringsim.scenario.trace.MessageTrace;
import io.ringsim.scenario.trace.TracedMessage;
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
                    + " range reads, streamed files and repairs that cover it. Session names are listed in streams.csv in"
                    + " the run folder. Write timestamps and ballots are shown as the time since the start of the run.",
            "",
            "Examples:",
            "  ringsim trace out/latest n7",
            "  ringsim trace out/latest n7 --startup",
            "  ringsim trace out/latest n7 FILE RECEIVED",
            "  ringsim trace out/latest op1-s2 -o session.svg",
            "  ringsim trace out/latest --until 31.5s --last 40"
        })
public final class TraceCommand implements Callable<Integer> {
    private final Shell shell;

    @Parameters(index = "0", paramLabel = "RUN", description = "A run folder, such as out/latest.")
    private String run = "";

    @Parameters(
            index = "1..*",
            paramLabel = "SUBJECT",
            description = "Shows only the messages of a node (n3), a key as a failure prints it (k7, 168ad1...), a"
                    + " session (op1-s2) or a message type (PAXOS_PROPOSE). With several subjects, a message must have"
                    + " one of the types and concern all other subjects (default: all messages).")
    private List<String> subjects = new ArrayList<>();

    @Option(names = "--last", paramLabel = "N", description = "Shows only the last N messages (default: 200).")
    private int last = 200;

    @Option(
            names = "--until",
            paramLabel = "TIME",
            description = "Shows only the messages sent up to this virtual time.")
    private String until = "";

    @Option(names = "--all", description = "Includes gossip and streamed file data.")
    private boolean all;

    @Option(
            names = "--full",
            description = "Prints long lists and values without abbreviation, as all formats except text do.")
    private boolean full;

    @Option(
            names = {"-o", "--output"},
            paramLabel = "FILE",
            description = "Writes a sequence diagram to this .svg file instead of printing the messages.")
    private String file = "";

    @Option(
            names = "--startup",
            description = "Shows the start-up steps of the given nodes, or of all, with their virtual durations.")
    private boolean startup;

    @Spec
    private @Nullable CommandSpec spec;

    @Mixin
    private OutputOptions output = new OutputOptions();

    TraceCommand(Shell shell) {
        this.shell = shell;
    }

    @Override
    public Integer call() {
        if (last < 1) {
            throw BadInput.in(
                    "--last",
                    "'" + last + "' is not a valid number of messages",
                    "use a positive number, for example --last 200");
        }
        if (!file.isEmpty() && !file.toLowerCase(Locale.ROOT).endsWith(".svg")) {
            throw BadInput.in("--output", "unsupported file extension in " + file, "use .svg");
        }
        var end = until.isEmpty() ? Duration.ofSeconds(Long.MAX_VALUE) : Arguments.read("--until", until, Units::time);
        if (startup) {
            var given = requireNonNull(spec).commandLine().getParseResult();
            return StartupTrace.show(shell, given, run, subjects, end, output.format());
        }
        StoredRun stored = RunFolder.read(Arguments.read("RUN", run, Path::of));
        Scenario scenario = ScenarioFiles.read(stored).requireRing();
        boolean isFull = full || output.format() != Format.TEXT;
        var trace =
                new MessageTrace(scenario, stored.result(), new MessageTrace.Query(subjects, end, last, all, isFull));
        RunResult replayed;
        try (var interrupt = Interrupt.watch();
                var line = new ProgressLine(shell, ProgressStyle.of("auto", shell.terminal()), scenario, interrupt)) {
            replayed = shell.runner()
                    .get()
                    .run(scenario, stored.result().seed(), new CompositeRunListener(List.of(trace, line)));
            line.clear();
            if (interrupt.isRequested()) {
                return ExitCode.INTERRUPTED;
            }
        }
        var messages = trace.messages();
        if (file.isEmpty()) {
            print(messages);
        } else {
            String title = scenario.name() + ", seed " + stored.result().seed()
                    + (subjects.isEmpty() ? "" : ": " + String.join(" ", subjects));
            Report.writeTrace(title, messages, Arguments.read("--output", file, Path::of));
            shell.printErr("Wrote " + file + ".");
        }
        shell.out().flush();
        printOmissions(trace, messages.size());
        if (!stored.isPartial() && !replayed.traceHash().equals(stored.result().traceHash())) {
            shell.printErr("These messages are from a replay that differs from the stored run. To see where, run:"
                    + " ringsim replay " + run + StoredRun.pluginOptions());
        }
        return ExitCode.OK;
    }

    /** Says what the output leaves out, and which option shows it. */
    private void printOmissions(MessageTrace trace, int shown) {
        if (shown == 0) {
            shell.printErr("No message matches. Heartbeats, Akka Cluster's own messages, and requests that a"
                    + " coordinator serves from its own store are not traced.");
        }
        if (trace.count() > shown) {
            shell.printErr(
                    "Showing the last " + shown + " of " + trace.count() + " messages; use --last to show more.");
        }
        if (trace.omitted() > 0) {
            shell.printErr("Omitted " + Amounts.count(trace.omitted(), "message")
                    + " of gossip and streamed file data; use --all to include them.");
        }
        if (trace.isAbbreviated()) {
            shell.printErr("Long lists and values are abbreviated; use --full to print all of them.");
        }
    }

    private void print(List<TracedMessage> messages) {
        switch (output.format()) {
            case TEXT -> {
                var table = new TextTable(">Sent", "From", "To", ">Latency", "Message");
                messages.forEach(message -> table.row(
                        Amounts.timestamp(message.sent()),
                        message.from().value(),
                        message.to().value(),
                        latency(message),
                        message.verb() + (message.text().isEmpty() ? "" : " " + message.text())));
                shell.out().print(table);
            }
            case CSV -> {
                var csv = new Csv("sent", "arrived", "from", "to", "kind", "trouble", "text", "verb");
                messages.forEach(message -> csv.row(
                        message.sent(),
                        message.arrived(),
                        message.from(),
                        message.to(),
                        message.kind(),
                        message.trouble(),
                        message.text(),
                        message.verb()));
                shell.out().print(csv);
            }
            case JSON, NDJSON -> {
                record Document(String schema, List<TracedMessage> messages) {}
                shell.out().print(output.format().json(new Document("ringsim/trace/1", messages), messages));
            }
        }
    }

    private static String latency(TracedMessage message) {
        String time = message.arrived()
                .map(arrived -> Amounts.duration(arrived.minus(message.sent())))
                .orElse(message.trouble().isEmpty() ? "undelivered" : "lost");
        return message.trouble().isEmpty() ? time : time + " (" + message.trouble() + ")";
    }
}
