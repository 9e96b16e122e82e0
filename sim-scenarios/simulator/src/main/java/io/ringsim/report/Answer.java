package io.ringsim.report;

import io.ringsim.data.Amounts;
import io.ringsim.history.Deviation;
import io.ringsim.history.Limit;
import io.ringsim.history.Overload;
import io.ringsim.history.RunResult;
import io.ringsim.history.RunResult.ExpectationRun;
import io.ringsim.history.RunResult.OperationRun;
import io.ringsim.history.RunText;
import io.ringsim.history.UnderReplication;
import io.ringsim.host.setting.Profile;
import io.ringsim.metric.Bound;
import io.ringsim.metric.MetricTable;
import io.ringsim.metric.Period;
import io.ringsim.metric.RequestGroup;
import io.ringsim.scenario.Expectation;
import io.ringsim.scenario.Impact;
import io.ringsim.verdict.CheckResult;
import io.ringsim.verdict.Violation;
import io.ringsim.verdict.ViolationKind;
import io.ringsim.verdict.Warning;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The lines with which the terminal and the report open: what a run took, what limited it, and whether it was safe.
 * With the verdict, they are at most ten. The brief form has only those that need attention, beside the {@link PhaseTable}.
 */
public final class Answer {
    /** One line. A warning does not fail the run. */
    public record Line(String label, String text, boolean isWarning) {}

    /** Only the longest overload gets a line. */
    private static final Comparator<Overload> LONGEST_FIRST =
            Comparator.comparing(overload -> overload.from().minus(overload.until()));

    private static final int LINES_MAX = 9;

    /** The number of nodes, steps or operations that a line names. */
    private static final int NAMED_MAX = 4;

    private static final List<ViolationKind> STALE_DATA = List.of(
            ViolationKind.STALE_READ,
            ViolationKind.DELETED_VALUE_RETURNED,
            ViolationKind.INCREMENT_MISSED,
            ViolationKind.QUORUM_LOST,
            ViolationKind.WRITE_NOT_DELIVERED);

    private final RunResult run;

    private Answer(RunResult run) {
        this.run = run;
    }

    /** Returns the lines of a run; none if it has no metrics, because it was abandoned. */
    public static List<Line> of(RunResult run) {
        return run.metrics().isEmpty() ? List.of() : new Answer(run).lines();
    }

    /** Returns the duration, its main limit, and the lines that report trouble. */
    public static List<Line> brief(RunResult run) {
        var lines = new ArrayList<Line>(run.metrics().isEmpty() ? List.of() : new Answer(run).briefLines());
        uncheckedInvariants(run).ifPresent(text -> lines.add(new Line("Not checked", text, false)));
        return lines;
    }

    private static Optional<String> uncheckedInvariants(RunResult run) {
        if (run.invariants().isEmpty() && run.isPartial()) {
            return Optional.of("all invariants");
        }
        var skippedNames = run.invariants().stream()
                .filter(check -> check.status() == CheckResult.Status.SKIPPED)
                .map(RunResult.InvariantRun::name)
                .toList();
        return skippedNames.size() > 1
                ? Optional.of(skippedNames.size() + " invariants; --verbose lists them")
                : skippedNames.stream().findFirst();
    }

    private List<Line> briefLines() {
        var lines = new ArrayList<Line>();
        lines.add(new Line(
                "Duration", duration() + (value("streamed") > 0 ? "; " + format("streamed") + " moved" : ""), false));
        slowest(run).ifPresent(operation -> {
            boolean hasOtherKinds = run.operations().stream()
                    .anyMatch(other -> !other.operation().equals(operation.operation()));
            lines.add(new Line(
                    "Limited by", (hasOtherKinds ? operation.operation() + ": " : "") + limits(operation, run), false));
        });
        var risk = risk();
        lines().stream()
                .filter(line -> line.isWarning || (run.risk().isPresent() && line.equals(risk)))
                .forEach(lines::add);
        if (!run.deviations().isEmpty()) {
            lines.add(new Line("Timeline", deviations(), false));
        }
        return lines;
    }

    private static List<OperationRun> operationsWithLimits(RunResult run) {
        return run.operations().stream()
                .filter(operation -> !operation.limits().isEmpty())
                .filter(operation -> isCompleted(operation) || operation.outcome() == Expectation.Outcome.UNFINISHED)
                .toList();
    }

    /** Returns the longest operation of the kind that took the most time, among those that have a limit. */
    public static Optional<OperationRun> slowest(RunResult run) {
        return groupBy(operationsWithLimits(run), OperationRun::operation).values().stream()
                .max(Comparator.comparingLong(Answer::totalNanos))
                .map(ofKind -> Collections.max(ofKind, Comparator.comparing(Answer::length)));
    }

    /** Returns the expectations in an operator's words. Those that several nodes have met, as for {@code node: all}, share an entry. */
    public static List<ExpectationRun> expectations(RunResult run) {
        var nodes = run.nodes().stream().map(node -> node.node().value()).collect(Collectors.toSet());
        Function<ExpectationRun, String> withoutNode = expectation -> {
            var words = expectation.name().split(" ", 2);
            return expectation.passed() && nodes.contains(words[0]) ? words[1] : expectation.name();
        };
        var byClaim = groupBy(run.expectations().stream().distinct().toList(), withoutNode);

        var entries = new ArrayList<ExpectationRun>();
        for (var claim : byClaim.entrySet()) {
            List<ExpectationRun> group = claim.getValue();
            if (group.size() > NAMED_MAX) {
                String name = "each of " + group.size() + " nodes " + claim.getKey();
                entries.add(new ExpectationRun(name, true, "", Optional.empty()));
            } else {
                group.forEach(expectation -> entries.add(inPlainWords(expectation, run)));
            }
        }
        return entries;
    }

    private static ExpectationRun inPlainWords(ExpectationRun expectation, RunResult run) {
        return new ExpectationRun(
                run.boundOf(expectation).map(Bound::title).orElse(expectation.name()),
                expectation.status(),
                expectation.passed(),
                expectation.evidence().map(Violation::headline).orElse(expectation.detail()),
                expectation.decided(),
                expectation.evidence(),
                expectation.missed());
    }

    /** Returns the warnings that neither the run's first line, nor these lines, nor the validation have already shown. */
    public static List<Warning> otherWarnings(RunResult run) {
        var longest = run.overloads().stream()
                .min(LONGEST_FIRST)
                .map(overload -> overload.resource().label());
        return run.warnings().stream()
                .filter(warning -> switch (warning.kind()) {
                    case LOST_WRITES, MINORITY_WRITES, FULL_DISK, IDLE_PLUGIN -> false;
                    case FAILED_REQUESTS -> run.worstMinute().isEmpty();
                    case OVERLOAD -> !longest.equals(Optional.of(warning.subject()));
                    default -> true;
                })
                .toList();
    }

    private List<Line> lines() {
        List<Line> progress = progressLines();
        List<Line> impact = impactLines();
        int linesLeft = Math.max(1, LINES_MAX - progress.size() - impact.size());
        return Stream.of(progress, limitLines(linesLeft), impact)
                .flatMap(List::stream)
                .toList();
    }

    /** Returns the lines on how long the operations took and what they achieved. */
    private List<Line> progressLines() {
        var lines = new ArrayList<Line>();
        lines.add(new Line("Duration", duration(), false));
        var unfinished = run.operations().stream()
                .filter(operation -> !isCompleted(operation))
                .toList();
        if (!unfinished.isEmpty()) {
            lines.add(new Line("Not completed", describeUnfinished(unfinished), true));
        }
        if (value("streamed") > 0) {
            lines.add(new Line("Data moved", describeDataMoved(), false));
        }
        return lines;
    }

    /** Returns the lines on how the run affected disks, replicas and clients. */
    private List<Line> impactLines() {
        var lines = new ArrayList<Line>();
        run.fullestDisk()
                .ifPresent(disk -> lines.add(
                        new Line("Fullest disk", RunText.disk(disk, run) + balance(), RunText.isNearlyFull(disk))));
        run.fullestDisk()
                .flatMap(RunText::diskRange)
                .ifPresent(range -> lines.add(new Line("Peak range", range, false)));
        lines.add(risk());
        run.clients()
                .ifPresent(clients -> lines.add(
                        new Line("Clients", clients(clients), clients.total().failed() > 0)));
        staleData().ifPresent(lines::add);
        run.overloads().stream()
                .min(LONGEST_FIRST)
                .ifPresent(longest -> lines.add(new Line("Overload", RunText.overload(longest, run), true)));
        if (!run.deviations().isEmpty()) {
            lines.add(new Line("Timeline", deviations(), false));
        }

        return lines;
    }

    private double value(String column) {
        var metric = MetricTable.BUILT_IN.find(column).get(0).metric();
        return run.metrics().getOrDefault(metric.column(), 0.0);
    }

    private String format(String column) {
        return MetricTable.BUILT_IN.find(column).get(0).metric().format(value(column));
    }

    private static Duration length(OperationRun operation) {
        return operation.ended().minus(operation.started());
    }

    private static long totalNanos(List<OperationRun> operations) {
        return operations.stream()
                .mapToLong(operation -> length(operation).toNanos())
                .sum();
    }

    private static <T, K> Map<K, List<T>> groupBy(List<T> items, Function<T, K> key) {
        return items.stream().collect(Collectors.groupingBy(key, LinkedHashMap::new, Collectors.toList()));
    }

    /** Returns {@code bootstrap n7}, or {@code 3 x bootstrap} for several operations of one kind. */
    private static String title(List<OperationRun> ofKind) {
        var first = ofKind.get(0);
        boolean isOfOneNode =
                ofKind.stream().allMatch(operation -> operation.node().equals(first.node()));
        return (ofKind.size() == 1 ? "" : ofKind.size() + " x ")
                + first.operation()
                + (isOfOneNode ? " " + first.node() : "");
    }

    private static boolean isCompleted(OperationRun operation) {
        return operation.outcome() == Expectation.Outcome.COMPLETED;
    }

    /** Returns the time during which any of the operations was running. */
    private static String busyTime(List<OperationRun> operations) {
        var periods = operations.stream().map(operation -> new Period(operation.started(), operation.ended()));
        return Amounts.duration(Period.total(Period.union(periods.toList())));
    }

    private String duration() {
        if (run.operations().isEmpty()) {
            return format("run_time") + ", without an operation";
        }
        var parts = new ArrayList<String>();
        var kinds = groupBy(run.operations(), OperationRun::operation).values();
        kinds.forEach(ofKind -> parts.add(title(ofKind) + (kinds.size() > 1 ? " in " + busyTime(ofKind) : "")));
        boolean isKnown = run.metrics().containsKey("operations.duration_s");
        var total = isKnown ? format("operations.duration") : "at least " + busyTime(run.operations());
        return total + " for " + RunText.names(parts);
    }

    private String describeUnfinished(List<OperationRun> operations) {
        var first = operations.get(0);
        boolean wasRepeated = run.operations().stream()
                .filter(later -> later.operation().equals(first.operation())
                        && later.node().equals(first.node()))
                .anyMatch(later -> isCompleted(later) && later.started().compareTo(first.ended()) >= 0);
        return title(List.of(first)) + " " + RunJson.word(first.outcome()) + " after " + Amounts.duration(length(first))
                + ": " + first.reason()
                + (operations.size() > 1
                        ? " (and " + (operations.size() - 1) + " more, " + busyTime(operations) + " in all)"
                        : "")
                + (wasRepeated ? "; a later " + first.operation() + " on " + first.node() + " completed" : "");
    }

    private String describeDataMoved() {
        if (run.nodes().isEmpty()) {
            return format("streamed"); // the events of a stored run are missing or damaged
        }
        var sender = Collections.max(run.nodes(), Comparator.comparingLong(RunResult.NodeRun::bytesOut));
        var receiver = Collections.max(run.nodes(), Comparator.comparingLong(RunResult.NodeRun::bytesIn));

        var text = new StringJoiner("; ").add(format("streamed"));
        text.add("most from " + sender.node() + " (" + Amounts.bytes(sender.bytesOut()) + "), most to "
                + receiver.node() + " (" + Amounts.bytes(receiver.bytesIn()) + ")");
        if (value("streamed_between_dcs") > 0) {
            text.add(format("streamed_between_dcs") + " between datacenters");
        }
        if (value("file_retries") > 0) {
            text.add(Amounts.count(Math.round(value("file_retries")), "file") + " sent again");
        }
        if (value("credit_wait") >= 1) {
            text.add("senders waited " + format("credit_wait") + " in all for credit");
        }
        return text.toString();
    }

    /** Returns a line for each kind of operation and of limit, the longest first. The longest operation stands for its line. */
    private List<Line> limitLines(int linesMax) {
        var byKindAndLimit = groupBy(
                operationsWithLimits(run),
                operation ->
                        List.of(operation.operation(), operation.limits().get(0).kind()));
        var groups = new ArrayList<>(byKindAndLimit.values());
        groups.sort(Comparator.comparingLong(Answer::totalNanos).reversed());

        var lines = new ArrayList<Line>();
        for (var group : groups.subList(0, Math.min(linesMax, groups.size()))) {
            var longest = Collections.max(group, Comparator.comparing(Answer::length));
            boolean omitsRest = lines.size() == linesMax - 1 && groups.size() > linesMax;
            var text = title(group) + ": " + limits(longest, run)
                    + (omitsRest ? "; --verbose has the other operations" : "");
            lines.add(new Line(lines.isEmpty() ? "Limited by" : "", text, false));
        }
        return lines;
    }

    /** Describes the limits of an operation, and the faults that may have contributed. */
    public static String limits(OperationRun operation, RunResult run) {
        var text = new StringJoiner("; ");
        for (var tied : groupBy(operation.limits(), Limit::time).values()) {
            long percent = Math.round(
                    100.0 * tied.get(0).time().toNanos() / length(operation).toNanos());
            var causes = tied.stream().map(Limit::describe).collect(Collectors.joining(" and "));
            text.add((percent == 0 ? "<1" : percent) + "% " + causes);
        }
        // A node that was down before the operation began is its reason, and not an obstacle.
        var faults = RunText.faults(run, operation.started(), operation.ended()).stream()
                .filter(fault ->
                        fault.impact() != Impact.STOPPED || fault.started().compareTo(operation.started()) > 0);
        return text + RunText.during(faults.toList());
    }

    private String balance() {
        return value("balance") == 0 ? "" : "; highest load " + format("balance") + " x the mean";
    }

    private Line risk() {
        if (run.risk().isEmpty()) {
            return new Line("At risk", "never: every range had all its replicas" + pendingHints(), false);
        }
        UnderReplication risk = run.risk().get();
        boolean lastsUntilEnd = value("missing_replicas.end") > 0;
        long peakMissingReplicas = Math.round(value("missing_replicas.peak"));
        var text = format("under_replicated") + " under-replicated, between " + Amounts.duration(risk.from()) + " and "
                + (lastsUntilEnd ? "the end" : Amounts.duration(risk.until())) + " (" + causes(risk)
                + "); at worst, a range lacked " + Amounts.count(peakMissingReplicas, "replica");
        return new Line("At risk", text + pendingHints(), lastsUntilEnd || peakMissingReplicas > 1);
    }

    private static String causes(UnderReplication risk) {
        var causes = new StringJoiner("; ");
        if (!risk.down().isEmpty()) {
            causes.add(RunText.names(risk.down()) + (risk.down().size() == 1 ? " down" : " down at some point"));
        }
        if (!risk.withoutData().isEmpty()) {
            causes.add(RunText.names(risk.withoutData()) + " without data until a repair or rebuild");
        }
        if (!risk.withoutWrites().isEmpty()) {
            causes.add(RunText.names(risk.withoutWrites()) + " without some writes");
        }
        if (risk.hadTooFewNodes()) {
            causes.add("fewer nodes than the replication factor");
        }
        return causes.toString();
    }

    private String pendingHints() {
        return value("pending_hints.peak") > 0
                ? "; up to " + format("pending_hints.peak") + " hints on a node, " + hintsOutcome()
                : "";
    }

    /** Hints can disappear undelivered: they are discarded when their target leaves the ring, or their disk is lost. */
    private String hintsOutcome() {
        if (value("pending_hints.end") > 0) {
            return format("pending_hints.end") + " left at the end";
        }
        return value("pending_hints.drain_time") > 0
                ? "delivered in " + format("pending_hints.drain_time")
                : "none left at the end";
    }

    private String clients(RunResult.ClientsRun clients) {
        var errors = clients.groups(RequestGroup.Dimension.ERROR).stream()
                .map(RequestGroup::name)
                .toList();
        boolean isFresh = run.metrics().containsKey("clients.stale_reads") && value("clients.stale_reads") == 0;
        return clients.summary()
                + (errors.isEmpty() ? "" : " Errors: " + RunText.names(errors) + ".")
                + (isFresh ? " No stale read." : "");
    }

    /** Reports the tolerated reads that missed a write, and the writes that a replica or a quorum lacks. */
    private Optional<Line> staleData() {
        var allTolerated = run.invariants().stream()
                .flatMap(check -> check.tolerated().stream())
                .toList();
        var parts = new ArrayList<String>();
        var reasons = new ArrayList<String>();
        for (var kind : STALE_DATA) {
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
                .map(first -> new Line("Stale data", String.join("; ", parts) + "; first because " + first, true));
    }

    /** Returns the sentence that says which parts of a run's result no real cluster has confirmed, if there are any. */
    public static Optional<String> caveat(RunResult run) {
        return caveat(run.profile().stream().toList(), run.clients().isPresent());
    }

    /** Like {@link #caveat(RunResult)}, for results under the profiles with these names. */
    public static Optional<String> caveat(List<String> profiles, boolean hasLatencies) {
        var parts = new ArrayList<String>();
        var unrecorded = profiles.stream()
                .distinct()
                .filter(name ->
                        Profile.of(name).filter(Profile::lacksRecordings).isPresent())
                .toList();
        if (!unrecorded.isEmpty()) {
            parts.add("profile " + String.join(", ", unrecorded) + " (only 5.0 was recorded)");
        }
        if (hasLatencies) {
            parts.add("the latency model");
        }
        return parts.isEmpty()
                ? Optional.empty()
                : Optional.of("Not calibrated against a real cluster: " + String.join(", and ", parts) + ".");
    }

    private String deviations() {
        var parts = new ArrayList<String>();
        for (var sameReason : groupBy(run.deviations(), Deviation::reason).values()) {
            var steps = new ArrayList<String>();
            for (var ofAction : groupBy(sameReason, Deviation::action).values()) {
                var first = ofAction.get(0);
                steps.add(ofAction.size() == 1 ? first.label() : ofAction.size() + " x " + first.action());
            }
            parts.add((sameReason.get(0).isAdded() ? "RingSim added " : "left out ") + RunText.names(steps)
                    + ", because " + sameReason.get(0).reason());
        }
        int namedCount = Math.min(parts.size(), NAMED_MAX - 1);
        return String.join("; ", parts.subList(0, namedCount))
                + (parts.size() > namedCount ? "; the log has " + (parts.size() - namedCount) + " more" : "");
    }
}
