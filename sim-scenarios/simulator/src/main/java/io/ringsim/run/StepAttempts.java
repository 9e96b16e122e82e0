package io.ringsim.run;

import static java.util.Objects.requireNonNull;

import io.ringsim.operation.Operation;
import io.ringsim.operation.Operation.Outcome;
import io.ringsim.process.TrackedOperation;
import io.ringsim.scenario.OperatorAction;
import io.ringsim.scenario.Step;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The attempts of a step that runs an operation: the progress of the latest, and those that have not completed. */
final class StepAttempts implements StepProgress {
    private final Step step;
    private final OperatorAction action;

    /** The repairs that must end before the next attempt. */
    private final List<TrackedOperation> repairs = new ArrayList<>();

    /** Why the latest of these repairs found too few healthy replicas, if it did. */
    private Optional<String> unrepairable = Optional.empty();

    private StepProgress progress = Optional::empty;
    private @Nullable TrackedOperation lastFailed;
    private int failedCount;
    private boolean isAbandoned;

    StepAttempts(Step step, OperatorAction action) {
        this.step = step;
        this.action = action;
    }

    Step step() {
        return step;
    }

    OperatorAction action() {
        return action;
    }

    @Override
    public Optional<Duration> endTime() {
        return progress.endTime();
    }

    /** Lets the step end with its latest attempt. */
    void follow(StepProgress latestAttempt) {
        progress = latestAttempt;
    }

    /** Ends the step without a further attempt. */
    void end(Duration now) {
        progress = () -> Optional.of(now);
    }

    /** Ends the step because the operator gives up. */
    void abandon(Duration now) {
        isAbandoned = true;
        end(now);
    }

    boolean isAbandoned() {
        return isAbandoned;
    }

    boolean wasAbandonedAfter(TrackedOperation attempt) {
        return isAbandoned && attempt.equals(lastFailed);
    }

    void onFailed(TrackedOperation attempt) {
        failedCount++;
        lastFailed = attempt;
    }

    int failedCount() {
        return failedCount;
    }

    /** Returns the last attempt that has not completed. There must be one. */
    TrackedOperation lastFailed() {
        return requireNonNull(lastFailed);
    }

    /** Returns the outcome of {@link #lastFailed}. If it has found corruption that no repair could undo, says that. */
    Outcome lastFailure() {
        var outcome = lastFailed().outcome().orElseThrow();
        if (unrepairable.isEmpty() || outcome.cause() != Operation.Cause.CORRUPT_REPLICA) {
            return outcome;
        }
        var corrupt = outcome.failure().orElseThrow().nodes();
        var failure = new Operation.Failure(Operation.Cause.NO_HEALTHY_REPLICA, corrupt, unrepairable.get());
        return new Operation.Failed(failure, outcome.sessions());
    }

    void awaitRepair(TrackedOperation repair) {
        repairs.add(repair);
    }

    boolean awaitsRepairs() {
        return !repairs.isEmpty();
    }

    void removeEndedRepairs() {
        for (var repair : repairs) {
            unrepairable = repair.outcome()
                    .flatMap(Outcome::failure)
                    .filter(failure -> failure.cause() == Operation.Cause.NO_HEALTHY_REPLICA
                            || failure.cause() == Operation.Cause.NODE_DOWN)
                    .map(Operation.Failure::reason);
        }
        repairs.removeIf(TrackedOperation::isDone);
    }
}
