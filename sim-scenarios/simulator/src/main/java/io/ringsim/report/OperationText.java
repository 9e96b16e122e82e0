package io.ringsim.report;

import io.ringsim.check.expectation.OperationEnds;
import io.ringsim.data.Amounts;
import io.ringsim.history.RunResult;
import io.ringsim.history.RunResult.OperationRun;
import io.ringsim.history.RunText;
import io.ringsim.metric.Period;
import io.ringsim.scenario.Expectation;
import io.ringsim.verdict.FailedOperation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Describes the operations of a run for the {@link Answer}: how long they took, and which did not complete. */
final class OperationText {
    private OperationText() {}

    /** Returns the time that the operations took in total and, if there are several kinds, for each kind. */
    static String describeDuration(RunResult run) {
        var metrics = new RunMetrics(run);
        if (run.operations().isEmpty()) {
            return metrics.format("run_time") + ", without an operation";
        }
        var parts = new ArrayList<String>();
        var groupsByKind =
                Groups.groupBy(run.operations(), OperationRun::operation).values();
        groupsByKind.forEach(
                ofKind -> parts.add(title(ofKind) + (groupsByKind.size() > 1 ? " in " + busyTime(ofKind) : "")));
        boolean isTotalKnown = run.metrics().containsKey("operations.duration_s");
        var total = isTotalKnown ? metrics.format("operations.duration") : "at least " + busyTime(run.operations());
        return total + " for " + RunText.listNames(parts);
    }

    /**
     * Describes the first of the operations that did not complete, and counts the others. Also says if a later
     * operation of the same kind completed on the same node.
     */
    static String describeUnfinished(List<OperationRun> unfinished, RunResult run) {
        var first = unfinished.get(0);
        boolean wasRepeated = run.operations().stream()
                .filter(later -> later.operation().equals(first.operation())
                        && later.node().equals(first.node()))
                .anyMatch(later -> isCompleted(later) && later.started().compareTo(first.ended()) >= 0);
        return title(List.of(first)) + " " + RunJson.lowerCaseName(first.outcome()) + " after "
                + Amounts.duration(durationOf(first))
                + ": "
                + first.failure().map(FailedOperation::describe).orElse(first.reason())
                + (unfinished.size() > 1
                        ? " (and " + (unfinished.size() - 1) + " more, " + busyTime(unfinished) + " in all)"
                        : "")
                + (wasRepeated ? "; a later " + first.operation() + " on " + first.node() + " completed" : "");
    }

    /** Returns a title for operations of one kind, such as {@code bootstrap n7} or {@code 3 x bootstrap}. */
    static String title(List<OperationRun> ofKind) {
        var first = ofKind.get(0);
        boolean isOfOneNode =
                ofKind.stream().allMatch(operation -> operation.node().equals(first.node()));
        return (ofKind.size() == 1 ? "" : ofKind.size() + " x ")
                + first.operation()
                + (isOfOneNode ? " " + first.node() : "");
    }

    /** Returns whether the headline or a passed expectation already says how the operation has ended. */
    static boolean isReported(OperationRun operation, RunResult run) {
        var title = OperationEnds.title(operation.operation(), operation.node(), operation.outcome());
        return run.expectations().stream()
                        .anyMatch(expectation ->
                                expectation.passed() && expectation.name().startsWith(title))
                || run.failedOperation()
                        .filter(failed -> failed.operation().equals(operation.operation())
                                && failed.node().equals(operation.node()))
                        .isPresent();
    }

    static boolean isCompleted(OperationRun operation) {
        return operation.outcome() == Expectation.Outcome.COMPLETED;
    }

    static Duration durationOf(OperationRun operation) {
        return operation.ended().minus(operation.started());
    }

    /** Formats the time during which at least one of the operations was running. */
    private static String busyTime(List<OperationRun> operations) {
        var periods = operations.stream().map(operation -> new Period(operation.started(), operation.ended()));
        return Amounts.duration(Period.totalLength(Period.union(periods.toList())));
    }
}
