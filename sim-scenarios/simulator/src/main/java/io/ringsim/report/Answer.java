package io.ringsim.report;

import io.ringsim.data.Amounts;
import io.ringsim.history.Deviation;
import io.ringsim.history.Overload;
import io.ringsim.history.RunResult;
import io.ringsim.history.RunText;
import io.ringsim.history.SessionCounts;
import io.ringsim.metric.RequestGroup;
import io.ringsim.verdict.CheckResult;
import io.ringsim.verdict.ViolationKind;
import io.ringsim.verdict.WarningKind;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.stream.Stream;

/**
 * The summary at the top of the terminal output and of the HTML report. It answers an operator's main questions about a
 * run: how long the operations took, what limited them, and how they affected disks, replicas and clients.
 *
 * <p>The full form has a line for each of these topics. The brief form, which is shown next to the {@link PhaseTable},
 * has the duration, the main limit and the lines that need attention.
 */
public final class Answer {
    /** One line of the summary. A warning is highlighted, but does not fail the run. */
    public record Line(String label, String text, boolean isWarning) {
        static Line info(String label, String text) {
            return new Line(label, text, /* isWarning= */ false);
        }

        static Line warning(String label, String text) {
            return new Line(label, text, /* isWarning= */ true);
        }

        /** Returns the text, marked as a warning if it is one. */
        public String markedText() {
            return (isWarning ? "Warning: " : "") + text;
        }
    }

    /**
     * The number of lines that the full form aims for. The lines on limits are cut to fit, but at least one is kept.
     */
    private static final int LINES_MAX = 10;

    /** The number of reasons that the "Timeline" line gives for deviations from the timeline. */
    private static final int DEVIATION_REASONS_MAX = 3;

    private static final List<ViolationKind> STALE_DATA_KINDS = List.of(
            ViolationKind.STALE_READ,
            ViolationKind.DELETED_VALUE_RETURNED,
            ViolationKind.INCREMENT_MISSED,
            ViolationKind.QUORUM_LOST,
            ViolationKind.WRITE_NOT_DELIVERED);

    private final RunResult run;
    private final RunMetrics metrics;

    private Answer(RunResult run) {
        this.run = run;
        this.metrics = new RunMetrics(run);
    }

    /** Returns the full form, which is empty if the run was abandoned and therefore has no metrics. */
    public static List<Line> of(RunResult run) {
        return run.metrics().isEmpty() ? List.of() : new Answer(run).lines();
    }

    /**
     * Returns the brief form, followed by a line on the invariants that were not checked, if there are any.
     *
     * @param listOfChecks where the reader finds all checks, such as {@code --verbose}
     */
    public static List<Line> briefLinesOf(RunResult run, String listOfChecks) {
        var lines = new ArrayList<Line>(run.metrics().isEmpty() ? List.of() : new Answer(run).briefLines());
        assumedClients(run).ifPresent(lines::add);
        describeUncheckedInvariants(run, listOfChecks).ifPresent(text -> lines.add(Line.info("Not checked", text)));
        return lines;
    }

    /** Returns the brief form for the top of a page, after a line on the client load. */
    static List<Line> headerLinesOf(RunResult run) {
        var lines = briefLinesOf(run, "the table of checks");
        run.load().ifPresent(load -> lines.add(0, Line.info("Load", load.describe())));
        return lines;
    }

    private static Optional<Line> assumedClients(RunResult run) {
        return run.warningOf(WarningKind.ASSUMED_CLIENTS).map(warning -> Line.info("Assumed", warning.toString()));
    }

    private static Optional<String> describeUncheckedInvariants(RunResult run, String listOfChecks) {
        if (run.invariants().isEmpty() && run.isPartial()) {
            return Optional.of("all invariants");
        }
        var skippedNames = run.invariants().stream()
                .filter(check -> check.status() == CheckResult.Status.SKIPPED)
                .map(RunResult.InvariantRun::name)
                .toList();
        return skippedNames.size() > 1
                ? Optional.of(skippedNames.size() + " invariants; " + listOfChecks + " lists them")
                : skippedNames.stream().findFirst();
    }

    private List<Line> briefLines() {
        var lines = new ArrayList<Line>();
        String dataMoved = metrics.value("streamed") > 0 ? "; " + metrics.format("streamed") + " moved" : "";
        lines.add(Line.info("Duration", OperationText.describeDuration(run) + dataMoved));
        streamingLine().ifPresent(lines::add);
        OperationLimits.slowestOperation(run).ifPresent(slowest -> lines.add(OperationLimits.briefLine(slowest, run)));

        Line riskLine = RiskLine.of(run);
        for (Line line : lines()) {
            boolean reportsRisk = run.risk().isPresent() && line.equals(riskLine);
            if (line.isWarning || reportsRisk) {
                lines.add(line);
            }
        }
        if (!run.deviations().isEmpty()) {
            lines.add(Line.info("Timeline", describeDeviations()));
        }
        return lines;
    }

    private List<Line> lines() {
        List<Line> progress = progressLines();
        List<Line> impact = impactLines();
        int linesLeft = Math.max(1, LINES_MAX - progress.size() - impact.size());
        return Stream.of(progress, OperationLimits.lines(run, linesLeft), impact)
                .flatMap(List::stream)
                .toList();
    }

    /** Returns the lines on how long the operations took and what they achieved. */
    private List<Line> progressLines() {
        var lines = new ArrayList<Line>();
        lines.add(Line.info("Duration", OperationText.describeDuration(run)));
        var unfinished = run.operations().stream()
                .filter(operation -> !OperationText.isCompleted(operation) && !OperationText.isReported(operation, run))
                .toList();
        if (!unfinished.isEmpty()) {
            lines.add(Line.warning("Not completed", OperationText.describeUnfinished(unfinished, run)));
        }
        if (metrics.value("streamed") > 0) {
            lines.add(Line.info("Data moved", describeDataMoved()));
        }
        streamingLine().ifPresent(lines::add);
        return lines;
    }

    /** Returns the line on the stream sessions of the operations, or empty if they had none. */
    private Optional<Line> streamingLine() {
        var sessions = run.operations().stream()
                .flatMap(operation -> operation.sessions().stream())
                .toList();
        if (sessions.isEmpty() || run.metrics().isEmpty()) {
            return Optional.empty();
        }

        long retries = Math.round(metrics.value("file_retries"));
        boolean hasReused = sessions.stream().anyMatch(session -> session.bytesReused() > 0);
        return Optional.of(Line.info(
                "Streaming",
                SessionCounts.describe(sessions) + ", " + retries + (retries == 1 ? " retry" : " retries")
                        + (hasReused ? "; reused " + metrics.format("reused") : "")
                        + "; senders waited " + metrics.format("credit_wait") + " for receivers"));
    }

    /** Returns the lines on how the run affected disks, replicas and clients. */
    private List<Line> impactLines() {
        var lines = new ArrayList<Line>();
        if (run.fullestDisk().isPresent()) {
            var disk = run.fullestDisk().get();
            lines.add(new Line(
                    "Fullest disk", RunText.describeDisk(disk, run) + describeBalance(), RunText.isNearlyFull(disk)));
            RunText.describeDiskRange(disk).ifPresent(range -> lines.add(Line.info("Peak range", range)));
        }
        lines.add(RiskLine.of(run));
        run.clients().map(this::clientsLine).ifPresent(lines::add);
        assumedClients(run).ifPresent(lines::add);
        staleDataLine().ifPresent(lines::add);
        longestOverload(run)
                .ifPresent(longest -> lines.add(Line.warning("Overload", RunText.describeOverload(longest, run))));
        if (!run.deviations().isEmpty()) {
            lines.add(Line.info("Timeline", describeDeviations()));
        }
        return lines;
    }

    /** Returns the run's longest overload, which is the only overload that gets a line. */
    static Optional<Overload> longestOverload(RunResult run) {
        return run.overloads().stream()
                .max(Comparator.comparing(overload -> overload.until().minus(overload.from())));
    }

    private String describeDataMoved() {
        if (run.nodes().isEmpty()) {
            return metrics.format("streamed"); // the events of a stored run are missing or damaged
        }
        var sender = Collections.max(run.nodes(), Comparator.comparingLong(RunResult.NodeRun::bytesOut));
        var receiver = Collections.max(run.nodes(), Comparator.comparingLong(RunResult.NodeRun::bytesIn));

        var text = new StringJoiner("; ").add(metrics.format("streamed"));
        text.add("most from " + sender.node() + " (" + Amounts.bytes(sender.bytesOut()) + "), most to "
                + receiver.node() + " (" + Amounts.bytes(receiver.bytesIn()) + ")");
        if (metrics.value("streamed_between_dcs") > 0) {
            text.add(metrics.format("streamed_between_dcs") + " between datacenters");
        }
        return text.toString();
    }

    private String describeBalance() {
        return metrics.value("balance") == 0 ? "" : "; highest load " + metrics.format("balance") + " x the mean";
    }

    private Line clientsLine(RunResult.ClientsRun clients) {
        var errors = clients.groups(RequestGroup.Dimension.ERROR).stream()
                .map(RequestGroup::name)
                .toList();
        // The metric covers only the workloads' reads. The checks also read, and must not be contradicted.
        boolean hasNoStaleReads = run.metrics().containsKey("clients.stale_reads")
                && metrics.value("clients.stale_reads") == 0
                && staleDataLine().isEmpty()
                && run.invariants().stream()
                        .flatMap(check -> check.findings().stream())
                        .noneMatch(violation -> STALE_DATA_KINDS.contains(violation.kind()));
        String text = clients.summary()
                + (errors.isEmpty() ? "" : " Errors: " + RunText.listNames(errors) + ".")
                + (hasNoStaleReads ? " No stale read." : "");
        return new Line("Clients", text, clients.total().failed() > 0);
    }

    /**
     * Returns a warning that counts the stale-data anomalies that the checks tolerated, such as a read that missed a
     * write. Returns empty if there were none.
     */
    private Optional<Line> staleDataLine() {
        var allTolerated = run.invariants().stream()
                .flatMap(check -> check.tolerated().stream())
                .toList();
        var parts = new ArrayList<String>();
        var reasons = new ArrayList<String>();
        for (var kind : STALE_DATA_KINDS) {
            var ofKind = allTolerated.stream()
                    .filter(anomaly -> anomaly.kind().equals(Optional.of(kind)))
                    .toList();
            if (!ofKind.isEmpty()) {
                parts.add(kind.headline("") + " (" + Amounts.count(ofKind.size(), "time") + ")");
                reasons.add(ofKind.get(0).reason());
            }
        }
        return reasons.stream()
                .findFirst()
                .map(first -> Line.warning("Stale data", String.join("; ", parts) + "; first because " + first));
    }

    /** Describes the steps that the run added to the timeline or left out of it, grouped by reason. */
    private String describeDeviations() {
        var parts = new ArrayList<String>();
        for (var sameReason :
                Groups.groupBy(run.deviations(), Deviation::reason).values()) {
            var steps = new ArrayList<String>();
            for (var ofAction : Groups.groupBy(sameReason, Deviation::action).values()) {
                var first = ofAction.get(0);
                steps.add(ofAction.size() == 1 ? first.label() : ofAction.size() + " x " + first.action());
            }
            parts.add((sameReason.get(0).isAdded() ? "RingSim added " : "left out ") + RunText.listNames(steps)
                    + ", because " + sameReason.get(0).reason());
        }
        int namedCount = Math.min(parts.size(), DEVIATION_REASONS_MAX);
        return String.join("; ", parts.subList(0, namedCount))
                + (parts.size() > namedCount ? "; the log has " + (parts.size() - namedCount) + " more" : "");
    }
}
