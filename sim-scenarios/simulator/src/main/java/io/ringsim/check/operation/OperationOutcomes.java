package io.ringsim.check.operation;

import io.ringsim.history.RunLog;
import io.ringsim.operation.Operation;
import io.ringsim.scenario.Expectation;
import io.ringsim.scenario.Observations;
import io.ringsim.spi.RangeStreamer.FailureCause;
import io.ringsim.verdict.CheckResult;
import io.ringsim.verdict.FailedOperation;
import io.ringsim.verdict.Violation;
import io.ringsim.verdict.ViolationKind;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.OptionalInt;
import java.util.TreeSet;

/** Checks that an operation has completed, or has ended as the scenario or the test expects. */
public final class OperationOutcomes {
    private OperationOutcomes() {}

    /**
     * Returns the result for one operation, which has a violation unless its outcome is expected.
     *
     * @param retriedAttempts the number of attempts, if the operation's step has the key {@code retry}
     */
    public static CheckResult check(
            RunLog.RequestedOperation requested,
            Operation.Outcome outcome,
            boolean isExpected,
            OptionalInt retriedAttempts,
            Observations run) {
        if (isExpected) {
            return CheckResult.of(1, List.of());
        }
        int attempts = retriedAttempts.orElse(1);
        var node = requested.operation().node();
        var ending = Expectation.Outcome.of(outcome).word();
        var message = requested.name() + " " + node + " " + ending
                + (attempts > 1 ? " in " + attempts + " attempts" : "") + ": " + outcome.reason();
        var causes = new TreeSet<>(List.of(outcome.cause().name()));
        outcome.sessions().stream()
                .filter(session -> !session.completed())
                .forEach(session -> causes.add(session.cause().name()));
        // The cause OTHER stands for many reasons, such as all failures of plug-ins.
        outcome.sessions().stream()
                .filter(session -> !session.completed() && session.cause() == FailureCause.OTHER)
                .limit(1)
                .forEach(session -> causes.add(Violation.shapeOf(session.failure())));
        var failure = FailedOperation.failureOf(outcome);
        var nodes = new LinkedHashSet<>(failure.map(Operation.Failure::nodes).orElse(List.of()));
        nodes.add(node);
        var violation = Violation.of(ViolationKind.OPERATION_OUTCOME, message, List.copyOf(nodes))
                .withSubject(requested.name() + " " + ending)
                .withCause(causes.toString());
        if (failure.isPresent()) {
            violation = violation.withOperation(new FailedOperation(
                    requested.name(),
                    node,
                    ending,
                    failure.get(),
                    attempts,
                    retriedAttempts.isPresent(),
                    run.originOfFailure(requested.operation())));
        }
        return CheckResult.of(1, List.of(violation));
    }
}
