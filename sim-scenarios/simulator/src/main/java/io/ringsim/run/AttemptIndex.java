package io.ringsim.run;

import static java.util.Objects.requireNonNull;

import io.ringsim.operation.OperationKind;
import io.ringsim.process.TrackedOperation;
import io.ringsim.ring.NodeId;
import io.ringsim.scenario.OperatorAction;
import io.ringsim.scenario.Step;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the {@link Attempt} of an operation, and the {@link StepAttempts} of a step.
 *
 * <p>A timeline can have equal steps. Each has its own attempts, but they have one goal: giving up one of them gives up
 * that goal, and an attempt of either counts as the last one.
 */
final class AttemptIndex {
    private record Label(OperationKind kind, NodeId node) {
        static Label of(TrackedOperation operation) {
            return new Label(operation.kind(), operation.node());
        }
    }

    private final Map<TrackedOperation, Attempt> attempts = new HashMap<>();
    private final IdentityHashMap<Step, StepAttempts> steps = new IdentityHashMap<>();

    /** The steps with retries. The label identifies the step of an attempt that a node has begun by itself. */
    private final Map<Label, StepAttempts> retriedStepsByLabel = new HashMap<>();

    /** Returns the attempts of a step, which are new if it has not started before. */
    StepAttempts add(Step step, OperatorAction action) {
        return steps.computeIfAbsent(step, _ -> new StepAttempts(step, action));
    }

    /** Returns the attempt of an operation. One that is already known keeps its origin and its kind. */
    Attempt add(TrackedOperation operation, OperationKind requestedKind, Attempt.Origin origin) {
        return attempts.computeIfAbsent(
                operation,
                _ -> new Attempt(operation, requestedKind, operation.isAutomatic() ? Attempt.Origin.NODE : origin));
    }

    /** Returns the attempt of an operation that has been added. */
    Attempt get(TrackedOperation operation) {
        return requireNonNull(attempts.get(operation));
    }

    /** Makes a step repeat an attempt until it completes. */
    void retry(Attempt attempt, StepAttempts step) {
        attempt.retryBy(step);
        retriedStepsByLabel.put(Label.of(attempt.operation()), step);
    }

    /** Returns the latest step that retries an operation of the same kind on the same node. */
    Optional<StepAttempts> findRetriedStepLike(TrackedOperation operation) {
        return Optional.ofNullable(retriedStepsByLabel.get(Label.of(operation)));
    }

    /** Returns, in no particular order, the steps with retries that the operator still stands by. */
    Stream<StepAttempts> pursuedSteps() {
        return steps.values().stream()
                .filter(started -> started.step().retry().isPresent() && !hasReturnedAfter(started))
                .filter(started -> abandonedSteps().map(StepAttempts::step).noneMatch(started.step()::equals));
    }

    /** Returns whether the operator has given up a step with this action. */
    boolean isAbandoned(OperatorAction action) {
        return abandonedSteps().map(StepAttempts::action).anyMatch(action::equals);
    }

    private Stream<StepAttempts> abandonedSteps() {
        return steps.values().stream().filter(StepAttempts::isAbandoned);
    }

    /** Returns whether a step has ended, and another has begun to join its node again. */
    private boolean hasReturnedAfter(StepAttempts step) {
        return step.isFinished()
                && steps.values().stream()
                        .anyMatch(other -> other.action() instanceof OperatorAction.Rejoin rejoin
                                && step.action().takesOut(rejoin.node()));
    }

    /**
     * Returns whether a node has completed the join by its own retries since the last attempt of the step. The
     * operations are searched because the mode of a node does not show a completed join while the node restarts.
     *
     * @param operations the operations that have reached a node, oldest first
     */
    boolean hasJoinedByItself(Step step, List<TrackedOperation> operations) {
        boolean hasJoined = false;
        Label attemptLabel = null;
        for (var operation : operations) {
            if (isRetriedBy(step, operation)) {
                attemptLabel = Label.of(operation);
                hasJoined = false;
            } else if (operation.isAutomatic() && Label.of(operation).equals(attemptLabel)) {
                hasJoined |= operation.isCompleted();
            }
        }
        return hasJoined;
    }

    private boolean isRetriedBy(Step step, TrackedOperation operation) {
        return Optional.ofNullable(attempts.get(operation))
                .flatMap(Attempt::retryingStep)
                .filter(retrying -> retrying.step().equals(step))
                .isPresent();
    }
}
