package io.ringsim.run;

import io.ringsim.check.expectation.MetricThreshold;
import io.ringsim.data.Amounts;
import io.ringsim.history.Overload;
import io.ringsim.history.RunResult;
import io.ringsim.history.RunText;
import io.ringsim.metric.Bound;
import io.ringsim.metric.MetricTable;
import io.ringsim.metric.Period;
import io.ringsim.operation.Bootstrap;
import io.ringsim.scenario.Impact;
import java.time.Duration;
import java.util.Comparator;
import java.util.Optional;
import java.util.function.Predicate;

/** Explains a failed expectation by the overloads, faults or full disks that have probably caused it. */
final class FailureCauses {
    private final RunParts parts;

    FailureCauses(RunParts parts) {
        this.parts = parts;
    }

    /** Returns the clause to append to the expectation's message, or an empty string if no cause is known. */
    String explain(RunResult.ExpectationRun expectation) {
        Period period = periodOfFailure(expectation);
        boolean addsNodes =
                parts.ring.operations().stream().anyMatch(started -> started.hasRequestType(Bootstrap.class));
        String orMoreNodes = addsNodes ? "" : ", or more nodes";
        if (isUpperBound(expectation, bound -> bound.column().equals(MetricTable.FAILED_SESSIONS))) {
            return describeFirstFailedSession();
        }
        if (expectation.missed().isEmpty()) {
            return isUpperBound(expectation, Bound::ofDiskSpace) ? "; use larger disks" + orMoreNodes : "";
        }

        String faults = describeFaults(period);
        return highestOverload(period)
                .map(overload -> describe(overload) + (faults.isEmpty() ? "; use less traffic" + orMoreNodes : faults))
                .orElse(faults);
    }

    /** Returns the time from the failure of an expectation to the end of that phase, or the whole run if the time is unknown. */
    private Period periodOfFailure(RunResult.ExpectationRun expectation) {
        var from = expectation.decided().orElse(Duration.ZERO);
        var until = parts.takeMeasurements().phases().values().stream()
                .map(Period::until)
                .filter(end -> expectation.decided().isPresent() && end.compareTo(from) > 0)
                .findFirst()
                .orElse(parts.ring.now());
        return new Period(from, until);
    }

    private String describeFirstFailedSession() {
        return parts.log.endedSessions().stream()
                .filter(session -> !session.failure().isEmpty())
                .findFirst()
                .map(session -> "; the session of " + session.node() + " with " + session.peer() + " failed: "
                        + session.failure())
                .orElse("");
    }

    private boolean isUpperBound(RunResult.ExpectationRun failedExpectation, Predicate<Bound> filter) {
        var table = parts.takeMeasurements().table();
        for (var expectation : parts.scenario().expect()) {
            if (expectation instanceof MetricThreshold threshold
                    && threshold.min().isEmpty()) {
                Bound bound = threshold.bound(table);
                if (filter.test(bound) && bound.expectation().equals(failedExpectation.name())) {
                    return true;
                }
            }
        }
        return false;
    }

    private String describeFaults(Period period) {
        return RunText.describeFaults(parts.log.faults().results().stream()
                .filter(fault -> fault.impact() != Impact.NONE)
                .filter(fault -> fault.ended().compareTo(period.from()) >= 0
                        && fault.started().compareTo(period.until()) < 0)
                .toList());
    }

    private Optional<Overload> highestOverload(Period period) {
        return parts.log.load().overloads().stream()
                .filter(overload -> overload.until().compareTo(period.from()) > 0
                        && overload.from().compareTo(period.until()) < 0)
                .max(Comparator.comparingDouble(Overload::peak));
    }

    private static String describe(Overload overload) {
        return ", because the " + overload.resource().label() + " of " + overload.node() + " is overloaded (demand "
                + Amounts.percentage(overload.peak()) + ")";
    }
}
