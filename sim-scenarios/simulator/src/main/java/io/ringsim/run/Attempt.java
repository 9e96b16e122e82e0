package io.ringsim.run;

import io.ringsim.history.RunLog;
import io.ringsim.operation.OperationKind;
import io.ringsim.process.TrackedOperation;
import io.ringsim.scenario.Expectation;
import java.util.Optional;

/** An operation whose outcome the run judges: who has started it, who retries it, and whether it may fail. */
final class Attempt {
    /** Who answers for the outcome. */
    enum Origin {
        STEP,
        /** A Java test, whose request has been added to the timeline. */
        TEST,
        /** A Java test, whose request was refused and is not in the timeline, so that no expectation can name it. */
        TEST_WITHOUT_STEP,
        /** The repair of a corrupt replica. If it fails, the next attempt of the retried step reports the corruption. */
        ADDED_REPAIR,
        /** The node itself, which begins a join when it starts. */
        NODE
    }

    private final TrackedOperation operation;
    private OperationKind judgedKind;
    private Origin origin;
    private Optional<StepAttempts> retryingStep = Optional.empty();
    private boolean isAccepted;

    Attempt(TrackedOperation operation, OperationKind requestedKind, Origin origin) {
        this.operation = operation;
        this.judgedKind = requestedKind;
        this.origin = origin;
    }

    TrackedOperation operation() {
        return operation;
    }

    Origin origin() {
        return origin;
    }

    /** Returns the operation under the name by which expectations and violations refer to it. */
    RunLog.RequestedOperation judged() {
        return new RunLog.RequestedOperation(judgedKind, operation);
    }

    /** Makes a step answer for a join that its node has begun by itself. */
    void adoptBy(StepAttempts step) {
        origin = Origin.STEP;
        judgedKind = step.action().kind();
    }

    void retryBy(StepAttempts step) {
        retryingStep = Optional.of(step);
    }

    /** Returns the step that repeats the operation until it completes, if any. */
    Optional<StepAttempts> retryingStep() {
        return retryingStep;
    }

    /** Records that a test has seen the outcome, and has accepted it. */
    void accept() {
        isAccepted = true;
    }

    /** Returns whether the operation has ended with another outcome than {@code completed}. */
    boolean hasFailed() {
        return operation
                .outcome()
                .filter(outcome -> Expectation.Outcome.of(outcome) != Expectation.Outcome.COMPLETED)
                .isPresent();
    }

    boolean needsRetry() {
        return retryingStep.isPresent() && hasFailed();
    }

    /**
     * Returns whether the outcome is acceptable without an expectation. A start may have any outcome, because a node
     * that stays out of the ring has changed nothing.
     */
    boolean isExcused() {
        boolean willBeRetried = needsRetry() && !retryingStep.orElseThrow().wasAbandonedAfter(operation);
        boolean isOutsideTimeline = origin == Origin.NODE || origin == Origin.ADDED_REPAIR;
        return willBeRetried || isOutsideTimeline || isAccepted || operation.isStart();
    }
}
