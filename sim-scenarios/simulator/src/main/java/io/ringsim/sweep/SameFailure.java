package io.ringsim.sweep;

import io.ringsim.history.RunResult;
import io.ringsim.history.RunResult.OperationRun;
import io.ringsim.ring.NodeId;
import io.ringsim.scenario.CustomInvariant;
import io.ringsim.scenario.Expectation;
import io.ringsim.scenario.Expectation.Outcome;
import io.ringsim.scenario.Expectation.Premise;
import io.ringsim.scenario.OperatorAction;
import io.ringsim.scenario.Scenario;
import io.ringsim.scenario.Step;
import io.ringsim.verdict.Check;
import io.ringsim.verdict.ViolationKind;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Decides whether a smaller scenario fails because of the same bug as the original. An equal pattern is not enough: a
 * ring that has lost its only replica reports missing data without any bug.
 */
final class SameFailure {
    private final RunResult original;
    private final FailurePattern pattern;

    SameFailure(RunResult original) {
        this.original = original;
        this.pattern = FailurePattern.of(original);
    }

    /**
     * Returns why a failure of the candidate could be expected by design, without running it.
     *
     * @param before the scenario that the candidate is a reduction of
     */
    Optional<String> rejectionReason(Scenario candidate, Scenario before) {
        boolean dropsPermission = before.expect().stream()
                .anyMatch(expectation -> !candidate.expect().contains(expectation) && permits(expectation, candidate));
        if (dropsPermission) {
            return Optional.of("an expected failure is no longer expected");
        }

        var premise = premise(before);
        boolean hasSameRing = candidate.ring().equals(before.ring())
                && candidate.keyspaces().equals(before.keyspaces())
                && operations(candidate).equals(operations(before));
        if (premise != Premise.NONE && !hasSameRing) {
            return Optional.of("the ring, data or operations differ from those that the failed expectation is about");
        }

        boolean hasSameTimeline = candidate.timeline().equals(before.timeline())
                && candidate.workloads().equals(before.workloads());
        if (premise == Premise.TIMELINE && !hasSameTimeline) {
            return Optional.of("the faults or clients differ from those that the failed expectation is about");
        }
        return Optional.empty();
    }

    /**
     * Returns whether the run has the same failure, no other failure than the original, and the same outcome of each
     * operation that remains.
     */
    boolean isShownBy(Scenario candidate, RunResult run) {
        if (!isSameOrWorse(FailurePattern.of(run)) || !failures(original).containsAll(failures(run))) {
            return false;
        }
        var operationNames = Stream.concat(
                operatorActions(candidate).map(SameFailure::name),
                run.operations().stream().map(SameFailure::name));
        return operationNames.distinct().allMatch(operation -> hasSameOutcome(operation, candidate, run));
    }

    /** A stale read becomes a lost write when the reduction removes the last replica that had the write. */
    private boolean isSameOrWorse(FailurePattern other) {
        return other.equals(pattern)
                || (pattern.kind().equals(Optional.of(ViolationKind.STALE_READ))
                        && other.kind().equals(Optional.of(ViolationKind.LOST_WRITE)));
    }

    /** Returns whether the expectation makes something acceptable that the scenario can still cause. */
    private static boolean permits(Expectation expectation, Scenario scenario) {
        boolean permitsLoss =
                expectation.allowsLostWrites() ? !scenario.workloads().isEmpty() : expectation.allowsDocumentedLoss();
        boolean permitsViolation =
                scenario.invariants().stream().map(CustomInvariant::name).anyMatch(expectation::allowsViolationOf)
                        || Check.titles().stream().anyMatch(expectation::allowsViolationOf);
        return permitsLoss
                || permitsViolation
                || operatorActions(scenario).anyMatch(operation -> expectsFailure(expectation, operation));
    }

    private static boolean expectsFailure(Expectation expectation, OperatorAction operation) {
        return Stream.of(Outcome.values())
                .filter(outcome -> outcome != Outcome.COMPLETED)
                .anyMatch(outcome -> expectation.expectsOutcome(operation.name(), operation.node(), outcome));
    }

    /** Built-in checks hold for every scenario. An expectation, or the condition of a step, may not. */
    private Premise premise(Scenario scenario) {
        if (original.invariants().stream().anyMatch(RunResult.InvariantRun::failsRun)) {
            return Premise.NONE;
        }
        if (original.expectations().stream().allMatch(RunResult.ExpectationRun::passed)) {
            return Premise.TIMELINE;
        }
        return scenario.expect().stream()
                .map(Expectation::premise)
                .max(Comparator.naturalOrder())
                .orElse(Premise.NONE);
    }

    private boolean hasSameOutcome(String operation, Scenario candidate, RunResult run) {
        var originalAttempts = attempts(original, operation);
        var candidateAttempts = attempts(run, operation);
        if (originalAttempts.isEmpty() || candidateAttempts.isEmpty()) {
            // The repairs and removals that follow a disturbed operation are not steps, so only one run may have them.
            boolean isStep =
                    operatorActions(candidate).anyMatch(action -> name(action).equals(operation));
            return isStep
                    ? originalAttempts.isEmpty() && candidateAttempts.isEmpty()
                    : last(candidateAttempts).outcome() == Outcome.COMPLETED;
        }

        var originalOutcomes =
                originalAttempts.stream().map(OperationRun::outcome).toList();
        var originalEnd = last(originalAttempts);
        var candidateEnd = last(candidateAttempts);
        return candidateEnd.outcome() == originalEnd.outcome()
                && candidateAttempts.stream().map(OperationRun::outcome).allMatch(originalOutcomes::contains)
                && (candidateEnd.expected() || hasSameCause(originalEnd, candidateEnd));
    }

    /** A failure that moves to another node has another cause. A rejection has no sessions, so it must be of the same kind. */
    private static boolean hasSameCause(OperationRun before, OperationRun after) {
        return after.outcome() == Outcome.REFUSED
                ? after.refusal().equals(before.refusal())
                : failedPeers(before).containsAll(failedPeers(after));
    }

    private static List<NodeId> failedPeers(OperationRun operation) {
        return operation.sessions().stream()
                .filter(session -> !session.failure().isEmpty())
                .map(RunResult.SessionRun::peer)
                .toList();
    }

    private static List<String> failures(RunResult run) {
        return Stream.concat(
                        run.invariants().stream()
                                .filter(RunResult.InvariantRun::failsRun)
                                .map(RunResult.InvariantRun::name),
                        run.expectations().stream()
                                .filter(expectation -> !expectation.passed())
                                .map(RunResult.ExpectationRun::name))
                .toList();
    }

    private static List<Step> operations(Scenario scenario) {
        return scenario.timeline().stream()
                .filter(step -> step.action() instanceof OperatorAction)
                .toList();
    }

    private static Stream<OperatorAction> operatorActions(Scenario scenario) {
        return operations(scenario).stream().map(step -> (OperatorAction) step.action());
    }

    private static List<OperationRun> attempts(RunResult run, String operation) {
        return run.operations().stream()
                .filter(attempt -> name(attempt).equals(operation))
                .toList();
    }

    private static OperationRun last(List<OperationRun> attempts) {
        return attempts.get(attempts.size() - 1);
    }

    private static String name(OperatorAction operation) {
        return operation.name() + " " + operation.node();
    }

    private static String name(OperationRun operation) {
        return operation.operation() + " " + operation.node();
    }
}
