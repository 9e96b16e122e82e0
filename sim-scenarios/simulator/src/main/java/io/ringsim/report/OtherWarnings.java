package io.ringsim.report;

import io.ringsim.history.RunResult;
import io.ringsim.operation.Operation;
import io.ringsim.verdict.Warning;
import java.util.List;
import java.util.Optional;

/** Selects the warnings that are printed after the {@link Answer}, so that no problem is reported twice. */
public final class OtherWarnings {
    private OtherWarnings() {}

    /** Returns the warnings that the run's first line, its {@link Answer} and the validation do not already show. */
    public static List<Warning> of(RunResult run) {
        Optional<String> shownResource =
                Answer.longestOverload(run).map(overload -> overload.resource().label());
        return run.warnings().stream()
                .filter(warning -> switch (warning.kind()) {
                    case LOST_WRITES, MINORITY_WRITES, FULL_DISK, IDLE_PLUGIN -> false;
                    case INCOMPLETE_READS, ASSUMED_CLIENTS -> false;
                    case NO_SPACE ->
                        run.failedOperation()
                                .filter(failed -> failed.failure().cause() == Operation.Cause.DISK_FULL
                                        && failed.failure().nodes().containsAll(warning.nodes()))
                                .isEmpty();
                    case FAILED_REQUESTS -> run.worstMinute().isEmpty();
                    case OVERLOAD -> !shownResource.equals(Optional.of(warning.subject()));
                    case HIGH_UTILIZATION -> shownResource.isEmpty();
                    default -> true;
                })
                .toList();
    }
}
