package io.ringsim.sweep;

import io.ringsim.history.EarlyEnd;
import io.ringsim.history.RunResult;
import io.ringsim.verdict.ViolationKind;
import java.util.Optional;

/**
 * The fields of a run's failure that do not depend on the seed. Runs with equal patterns failed in the same way.
 *
 * @param kind the kind of the {@link RunResult#failure}; empty if the run has none, in which case {@code subject} and
 *     {@code cause} are empty too
 * @param end the limit or interruption that ended a run without a failure
 */
public record FailurePattern(
        RunResult.Verdict outcome, Optional<ViolationKind> kind, String subject, String cause, Optional<EarlyEnd> end) {
    public static FailurePattern of(RunResult run) {
        if (run.failure().isEmpty()) {
            return new FailurePattern(run.outcome(), Optional.empty(), "", "", run.earlyEnd());
        }
        var failure = run.failure().get();
        return new FailurePattern(
                run.outcome(), Optional.of(failure.kind()), failure.subject(), failure.cause(), Optional.empty());
    }
}
