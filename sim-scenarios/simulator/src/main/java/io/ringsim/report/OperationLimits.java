package io.ringsim.report;

import io.ringsim.history.Limit;
import io.ringsim.history.RunResult;
import io.ringsim.history.RunResult.OperationRun;
import io.ringsim.history.RunText;
import io.ringsim.report.Answer.Line;
import io.ringsim.scenario.Expectation;
import io.ringsim.scenario.Impact;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.stream.Collectors;

/**
 * Describes what limited the speed of a run's operations. A {@link Limit} is a resource or a wait that accounts for a
 * part of an operation's duration.
 */
public final class OperationLimits {
    private OperationLimits() {}

    /**
     * Finds the kind of operation that took the most time in total, and returns the longest operation of that kind.
     * The result includes its earlier attempts. Considers only operations that have a limit and either completed or were still
     * running at the end.
     */
    public static Optional<OperationRun> slowestOperation(RunResult run) {
        return Groups.groupBy(operationsWithLimits(run), OperationRun::operation).values().stream()
                .max(Comparator.comparingLong(OperationLimits::totalNanos))
                .map(ofKind -> Collections.max(ofKind, Comparator.comparing(OperationText::durationOf)));
    }

    /**
     * Describes the main limits of an operation, each with its percentage of the operation's duration, followed by the faults that
     * may have slowed the operation.
     */
    public static String describe(OperationRun operation, RunResult run) {
        var text = new StringJoiner("; ");
        for (var limitsOfEqualTime :
                Groups.groupBy(operation.mainLimits(), Limit::time).values()) {
            long percent = Math.round(100.0
                    * limitsOfEqualTime.get(0).time().toNanos()
                    / OperationText.durationOf(operation).toNanos());
            var causes = limitsOfEqualTime.stream().map(Limit::describe).collect(Collectors.joining(" and "));
            text.add((percent == 0 ? "<1" : percent) + "% " + causes);
        }
        // A node that was already down when the operation began counts as the reason for the operation, not as an
        // obstacle, so its fault is omitted.
        var faults = RunText.faultsBetween(run, operation.started(), operation.ended()).stream()
                .filter(fault ->
                        fault.impact() != Impact.STOPPED || fault.started().compareTo(operation.started()) > 0);
        return text + RunText.describeFaults(faults.toList());
    }

    /**
     * Returns the line for the brief answer. The line names the kind of operation only if the run has several kinds.
     */
    static Line briefLine(OperationRun operation, RunResult run) {
        boolean hasOtherKinds =
                run.operations().stream().anyMatch(other -> !other.operation().equals(operation.operation()));
        return Line.info("Limited by", (hasOtherKinds ? operation.operation() + ": " : "") + describe(operation, run));
    }

    /**
     * Groups the operations by their kind and the kind of their first limit, and returns a line for each group, up to
     * {@code linesMax}. The group that took the most time comes first. Each line shows the limits of the longest
     * operation in its group.
     */
    static List<Line> lines(RunResult run, int linesMax) {
        var byKindAndLimit = Groups.groupBy(
                operationsWithLimits(run),
                operation ->
                        List.of(operation.operation(), operation.limits().get(0).kind()));
        var groups = new ArrayList<>(byKindAndLimit.values());
        groups.sort(Comparator.comparingLong(OperationLimits::totalNanos).reversed());

        var lines = new ArrayList<Line>();
        for (var group : groups.subList(0, Math.min(linesMax, groups.size()))) {
            var longest = Collections.max(group, Comparator.comparing(OperationText::durationOf));
            boolean omitsRest = lines.size() == linesMax - 1 && groups.size() > linesMax;
            var text = OperationText.title(group) + ": " + describe(longest, run)
                    + (omitsRest ? "; the list of operations has the others" : "");
            lines.add(Line.info(lines.isEmpty() ? "Limited by" : "", text));
        }
        return lines;
    }

    private static List<OperationRun> operationsWithLimits(RunResult run) {
        return withAttempts(run).stream()
                .filter(operation -> !operation.limits().isEmpty())
                .filter(operation ->
                        OperationText.isCompleted(operation) || operation.outcome() == Expectation.Outcome.UNFINISHED)
                .toList();
    }

    /** Merges each operation that has failed with the next one of its kind on its node. */
    private static List<OperationRun> withAttempts(RunResult run) {
        var merged = new ArrayList<OperationRun>();
        var byTarget = Groups.groupBy(run.operations(), operation -> List.of(operation.operation(), operation.node()));
        for (var operations : byTarget.values()) {
            int first = 0;
            for (int next = 1; next <= operations.size(); next++) {
                if (next == operations.size() || !isRepeatedBy(operations.get(next - 1), operations.get(next))) {
                    merged.add(OperationRun.ofAttempts(operations.subList(first, next)));
                    first = next;
                }
            }
        }
        return merged;
    }

    private static boolean isRepeatedBy(OperationRun operation, OperationRun next) {
        return !OperationText.isCompleted(operation)
                && operation.outcome() != Expectation.Outcome.INCOMPLETE
                && operation.ended().compareTo(next.started()) <= 0;
    }

    private static long totalNanos(List<OperationRun> operations) {
        return operations.stream()
                .mapToLong(operation -> OperationText.durationOf(operation).toNanos())
                .sum();
    }
}
