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
        long limitBytesPerSecond = Arguments.read("--throughput", throughput, Units::rate);
        var progress = NetstatsProgress.read(
                files.stream().map(shell::read).toList(),
                interval.map(text -> Arguments.read("--interval", text, Units::time)));
        boolean isMeasured = progress.interval().isPresent();
        Optional<Duration> remaining = isMeasured ? progress.remaining() : progress.remainingAt(limitBytesPerSecond);
        List<Row> rows = progress.peers().stream()
                .map(peer -> new Row(peer, peer.remaining().map(Duration::toSeconds)))
                .toList();
        var document = new Document(
                "ringsim/progress/1",
                progress.mode(),
                progress.doneBytes(),
                progress.bytes(),
                isMeasured,
                remaining.map(Duration::toSeconds),
                rows);
        var table = table(progress.peers());
        new Printout(
                        table,
                        () -> formatText(progress, remaining, limitBytesPerSecond, table),
                        () -> document,
                        () -> rows)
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
                .number("Remaining", ProgressCommand::formatRemaining)
                .csv("remaining_seconds", peer -> peer.remaining().map(Duration::toSeconds));
    }

    private static String rate(Peer peer) {
        boolean isUnfinished = peer.remainingBytes() > 0 || peer.hasUnknownSize();
        return isUnfinished && peer.bytesPerSecond().isPresent()
                ? Amounts.bytes(Math.round(peer.bytesPerSecond().getAsDouble())) + "/s"
                : "-";
    }

    private static String formatText(
            NetstatsProgress progress, Optional<Duration> remaining, long limitBytesPerSecond, DataTable<Peer> table) {
        if (progress.peers().isEmpty()) {
            // A mode such as JOINING or LEAVING means that an operation has not ended.
            return "No streams are running."
                    + (progress.mode().isEmpty() ? "" : " The node is " + progress.mode() + ".")
                    + (progress.mode().endsWith("ING")
                            ? " If that persists, check nodetool compactionstats, and the log for a failed stream.\n"
                            : "\n");
        }

        String operations =
                progress.peers().stream().map(Peer::operation).distinct().collect(Collectors.joining(", "));
        String status = progress.hasUnknownSize()
                ? "running, " + Amounts.bytes(progress.doneBytes())
                        + " done. The size and the time remaining are unknown: the output shows a total of 0, as that of ScyllaDB does."
                : percentage(progress.doneBytes(), progress.bytes()) + " done, "
                        + Amounts.bytes(progress.doneBytes()) + " of "
                        + Amounts.bytes(progress.bytes()) + ". "
                        + describeRemainingTime(progress, remaining, limitBytesPerSecond);
        return operations + ": " + status + "\n\n" + TextTable.of(table);
    }

    private static String formatRemaining(Peer peer) {
        if (peer.waiting() || peer.isStalled()) {
            return peer.waiting() ? "waiting" : "stalled";
        }
        return peer.remaining()
                .map(time -> time.isZero() ? "done" : Amounts.estimate(time))
                .orElse("-");
    }

    private static String describeRemainingTime(
            NetstatsProgress progress, Optional<Duration> remaining, long limitBytesPerSecond) {
        if (progress.doneBytes() == progress.bytes()) {
            return "The receiver may still be building indexes: check nodetool compactionstats.";
        }
        if (progress.interval().isEmpty()) {
            return remaining
                            .map(time -> "At least " + Amounts.estimate(time) + " remaining, assuming "
                                    + Amounts.bytes(limitBytesPerSecond) + "/s per sender.\n")
                            .orElse("")
                    + "To measure the rate, provide two outputs, with the output of date before each or with --interval.";
        }
        String interval = Amounts.duration(progress.interval().get());
        if (remaining.isPresent()) {
            return "About " + Amounts.estimate(remaining.get()) + " remaining, at the rate of the last " + interval
                    + ".";
        }
        long stalledSessions = progress.peers().stream().filter(Peer::isStalled).count();
        return "The time remaining is unknown: " + Amounts.count(stalledSessions, "session") + " made no progress in "
                + interval + ".";
    }

    private static String percentage(long doneBytes, long total) {
        return Amounts.percentage(total == 0 ? 1 : (double) doneBytes / total);
    }
}
