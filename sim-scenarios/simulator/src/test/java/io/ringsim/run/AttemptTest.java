package io.ringsim.run;

import static io.ringsim.operation.OperationKind.BOOTSTRAP;
import static io.ringsim.operation.OperationKind.REMOVE;
import static io.ringsim.operation.OperationKind.RESUME;
import static io.ringsim.operation.OperationKind.START;
import static io.ringsim.process.DetachedOperations.completed;
import static io.ringsim.process.DetachedOperations.refused;
import static io.ringsim.process.DetachedOperations.running;
import static java.time.Duration.ofMinutes;
import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.operation.RemoveNode;
import io.ringsim.process.TrackedOperation;
import io.ringsim.ring.NodeId;
import io.ringsim.run.Attempt.Origin;
import io.ringsim.scenario.OperatorAction;
import io.ringsim.scenario.Step;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which attempts may fail, and which step they belong to. No test starts a simulation. */
class AttemptTest {
    private static final OperatorAction REMOVAL = new OperatorAction.Requested(RemoveNode.of("n2"));

    private final AttemptIndex attempts = new AttemptIndex();

    private StepAttempts retriedStep(OperatorAction action) {
        return attempts.add(new Step(new Step.At(Duration.ZERO), action, Optional.of(ofMinutes(1))), action);
    }

    private Attempt attemptOf(StepAttempts step, TrackedOperation operation) {
        var attempt = attempts.add(operation, step.action().kind(), Origin.STEP);
        attempts.retry(attempt, step);
        if (attempt.needsRetry()) {
            step.onFailed(operation);
        }
        return attempt;
    }

    @ParameterizedTest
    @CsvSource({"STEP, false", "TEST, false", "TEST_WITHOUT_STEP, false", "ADDED_REPAIR, true", "NODE, true"})
    void aFailureIsExcusedOnlyIfNobodyHasAskedForTheOperation(Origin origin, boolean isExcused) {
        var attempt = new Attempt(refused(BOOTSTRAP, "n5"), BOOTSTRAP, origin);

        assertThat(attempt.isExcused()).isEqualTo(isExcused);
    }

    @Test
    void aStartMayHaveAnyOutcome() {
        assertThat(new Attempt(refused(START, "n1"), START, Origin.STEP).isExcused())
                .isTrue();
    }

    @Test
    void aFailureThatATestHasAcceptedIsExcused() {
        var attempt = new Attempt(refused(REMOVE, "n2"), REMOVE, Origin.TEST);

        attempt.accept();

        assertThat(attempt.isExcused()).isTrue();
    }

    @Test
    void aStepAnswersUnderItsOwnNameForAJoinThatItAdopts() {
        var attempt = new Attempt(refused(BOOTSTRAP, "n5"), BOOTSTRAP, Origin.NODE);

        attempt.adoptBy(retriedStep(new OperatorAction.Resume(new NodeId("n5"), Optional.empty())));

        assertThat(attempt.isExcused()).isFalse();
        assertThat(attempt.judged().kind()).isEqualTo(RESUME);
    }

    @Test
    void onlyAFailedAttemptOfARetriedStepNeedsARetry() {
        var step = retriedStep(REMOVAL);

        assertThat(attemptOf(step, refused(REMOVE, "n2")).needsRetry()).isTrue();
        assertThat(attemptOf(step, running(REMOVE, "n2")).needsRetry()).isFalse();
        assertThat(attemptOf(step, completed(REMOVE, "n2")).needsRetry()).isFalse();
        assertThat(new Attempt(refused(REMOVE, "n2"), REMOVE, Origin.STEP).needsRetry())
                .isFalse();
    }

    @Test
    void onlyTheLastFailureOfAnAbandonedStepIsNotExcused() {
        var step = retriedStep(REMOVAL);
        var first = attemptOf(step, refused(REMOVE, "n2"));
        var last = attemptOf(step, refused(REMOVE, "n2"));
        assertThat(last.isExcused()).isTrue();

        step.abandon(ofMinutes(9));

        assertThat(first.isExcused()).isTrue();
        assertThat(last.isExcused()).isFalse();
        assertThat(step.failedCount()).isEqualTo(2);
        assertThat(step.endTime()).contains(ofMinutes(9));
    }

    @Test
    void aSharedOperationKeepsItsOriginAndItsRetryingStep() {
        var step = retriedStep(REMOVAL);
        var attempt = attemptOf(step, running(REMOVE, "n2"));

        var shared = attempts.add(attempt.operation(), REMOVE, Origin.TEST);

        assertThat(shared.origin()).isEqualTo(Origin.STEP);
        assertThat(shared.retryingStep()).contains(step);
    }

    @Test
    void aRetriedStepIsFoundByTheKindAndTheNodeOfItsAttempt() {
        var step = retriedStep(REMOVAL);
        attemptOf(step, refused(REMOVE, "n2"));

        assertThat(attempts.findRetriedStepLike(running(REMOVE, "n2"))).contains(step);
        assertThat(attempts.findRetriedStepLike(running(REMOVE, "n3"))).isEmpty();
        assertThat(attempts.findRetriedStepLike(running(BOOTSTRAP, "n2"))).isEmpty();
    }

    @Test
    void equalStepsHaveTheirOwnAttemptsButOneGoal() {
        var first = retriedStep(REMOVAL);
        var second = retriedStep(REMOVAL);
        attemptOf(first, refused(REMOVE, "n2"));
        assertThat(attempts.pursuedSteps()).containsExactlyInAnyOrder(first, second);

        first.abandon(ofMinutes(9));

        assertThat(second.failedCount()).isZero();
        assertThat(second.isFinished()).isFalse();
        assertThat(attempts.pursuedSteps()).isEmpty();
        assertThat(attempts.isAbandoned(REMOVAL)).isTrue();
    }
}
