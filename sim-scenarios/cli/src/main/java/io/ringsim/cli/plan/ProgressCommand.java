package io.ringsim.cli.plan;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.ringsim.cli.terminal.Arguments;
import io.ringsim.cli.terminal.ExitCode;
import io.ringsim.cli.terminal.OutputOptions;
import io.ringsim.cli.terminal.Printout;
import io.ringsim.cli.terminal.Shell;
import io.ringsim.cli.terminal.TextTable;
import io.ringsim.data.Amounts;
import io.ringsim.input.Units;
import io.ringsim.nodetool.NetstatsProgress;
import io.ringsim.nodetool.NetstatsProgress.Peer;
import io.ringsim.report.DataTable;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code progress} command. */
@Command(
        name = "progress",
        description = "Shows streaming progress and the time remaining, from nodetool netstats.",
        footer = {
            "",
            "Two outputs of the same node give a measured rate. Run date before each, or use --interval.",
            "",
            "Examples:",
            "  ringsim progress examples/cluster/netstats.txt"
        })
public final class ProgressCommand implements Callable<Integer> {
    private static final String DEFAULT_THROUGHPUT = "24MiB/s";

    private final Shell shell;

    @Parameters(
            arity = "1..*",
            paramLabel = "FILE",
            description = "Outputs of nodetool netstats, oldest first; - reads standard input.")
    private List<String> files = new ArrayList<>();

    @Option(
            names = "--interval",
            paramLabel = "TIME",
            description =
                    "The time between the first and the last output, for example 10m (default: from the times in the file).")
    private Optional<String> interval = Optional.empty();

    @Option(
            names = "--throughput",
            paramLabel = "RATE",
            description = "Each sender's throughput limit, used if no rate can be measured (default: "
                    + DEFAULT_THROUGHPUT + ").")
    private String throughput = DEFAULT_THROUGHPUT;

    @Mixin
    private OutputOptions output = new OutputOptions();

    ProgressCommand(Shell shell) {
        this.shell = shell;
    }

    @JsonInclude(JsonInclude.Include.ALWAYS)
    private record Row(@JsonUnwrapped Peer session, Optional<Long> remainingSeconds) {}

    @JsonInclude(JsonInclude.Include.ALWAYS)
    private record Document(
            String schema,
            String mode,
            long doneBytes,
            long totalBytes,
            boolean measured,
            Optional<Long> remainingSeconds,
            List<Row> peers) {}

    @Override
    public Integer call() {
        long limit = Arguments.read("--throughput", throughput, Units::rate);
        var progress = NetstatsProgress.read(
                files.stream().map(shell::read).toList(),
                interval.map(text -> Arguments.read("--interval", text, Units::time)));
        boolean measured = progress.interval().isPresent();
        Optional<Duration> remaining = measured ? progress.remaining() : progress.remainingAt(limit);
        List<Row> rows = progress.peers().stream()
                .map(peer -> new Row(peer, peer.remaining().map(Duration::toSeconds)))
                .toList();
        var document = new Document(
                "ringsim/progress/1",
                progress.mode(),
                progress.doneBytes(),
                progress.bytes(),
                measured,
                remaining.map(Duration::toSeconds),
                rows);
        var table = table(progress.peers());
        new Printout(table, () -> text(progress, remaining, limit, table), () -> document, () -> rows)
                .print(shell, output.format());
        return ExitCode.OK;
    }

    private static DataTable<Peer> table(List<Peer> peers) {
        return DataTable.of(peers)
                .csv("operation", Peer::operation)
                .text("Peer", Peer::peer)
                .csv("peer")
                .text("Direction", Peer::direction)
                .csv("direction")
                .number("Files", peer -> peer.doneFiles() + "/" + peer.files())
                .csv("done_files", Peer::doneFiles)
                .csv("files", Peer::files)
                .bytes("Done", Peer::doneBytes)
                .csv("done_bytes")
                .number("Total", peer -> peer.hasUnknownSize() ? "unknown" : Amounts.bytes(peer.bytes()))
                .csv("bytes", Peer::bytes)
                .number("Progress", peer -> peer.hasUnknownSize() ? "-" : percentage(peer.doneBytes(), peer.bytes()))
                .number("Rate", ProgressCommand::rate)
                .number("Remaining", ProgressCommand::state)
                .csv("remaining_seconds", peer -> peer.remaining().map(Duration::toSeconds));
    }

    private static String rate(Peer peer) {
        return (peer.remainingBytes() > 0 || peer.hasUnknownSize())
                        && peer.bytesPerSecond().isPresent()
                ? Amounts.bytes(Math.round(peer.bytesPerSecond().getAsDouble())) + "/s"
                : "-";
    }

    private static String text(
            NetstatsProgress progress, Optional<Duration> remaining, long limit, DataTable<Peer> table) {
        if (progress.peers().isEmpty()) {
            return "No streams are running."
                    + (progress.mode().isEmpty() ? "" : " The node is " + progress.mode() + ".")
                    + (progress.mode().endsWith("ING")
                            ? " If that persists, check nodetool compactionstats, and the log for a failed stream.\n"
                            : "\n");
        }

        return progress.peers().stream().map(Peer::operation).distinct().collect(Collectors.joining(", "))
                + ": "
                + (progress.hasUnknownSize()
                        ? "running, " + Amounts.bytes(progress.doneBytes())
                                + " done. The size and the time remaining are unknown: the output shows a total of 0, as that of ScyllaDB does."
                        : percentage(progress.doneBytes(), progress.bytes()) + " done, "
                                + Amounts.bytes(progress.doneBytes()) + " of "
                                + Amounts.bytes(progress.bytes()) + ". " + outlook(progress, remaining, limit))
                + "\n\n" + TextTable.of(table);
    }

    private static String state(Peer peer) {
        if (peer.waiting() || peer.isStalled()) {
            return peer.waiting() ? "waiting" : "stalled";
        }
        return peer.remaining()
                .map(time -> time.isZero() ? "done" : Amounts.estimate(time))
                .orElse("-");
    }

    private static String outlook(NetstatsProgress progress, Optional<Duration> remaining, long limit) {
        if (progress.doneBytes() == progress.bytes()) {
            return "The receiver may still be building indexes: check nodetool compactionstats.";
        }
        if (progress.interval().isEmpty()) {
            return remaining
                            .map(time -> "At least " + Amounts.estimate(time) + " remaining, assuming "
                                    + Amounts.bytes(limit) + "/s per sender.\n")
                            .orElse("")
                    + "To measure the rate, provide two outputs, with the output of date before each or with --interval.";
        }
        String measured = Amounts.duration(progress.interval().get());
        return remaining
                .map(time ->
                        "About " + Amounts.estimate(time) + " remaining, at the rate of the last " + measured + ".")
                .orElse("The time remaining is unknown: "
                        + Amounts.count(
                                progress.peers().stream()
                                        .filter(Peer::isStalled)
                                        .count(),
                                "session")
                        + " made no progress in " + measured + ".");
    }

    private static String percentage(long done, long total) {
        return Amounts.percentage(total == 0 ? 1 : (double) done / total);
    }
}
