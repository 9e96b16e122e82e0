package io.ringsim.plan;

import io.ringsim.history.EarlyEnd;
import io.ringsim.history.RepairSpace;
import io.ringsim.history.RunListener;
import io.ringsim.history.RunResult;
import io.ringsim.input.BadInputException;
import io.ringsim.metric.Metric;
import io.ringsim.metric.Period;
import io.ringsim.metric.Phase;
import io.ringsim.operation.Cleanup;
import io.ringsim.operation.OperationKind.Effect;
import io.ringsim.ring.NodeId;
import io.ringsim.scenario.Scenario;
import io.ringsim.verdict.Violation;
import io.ringsim.verdict.ViolationKind;
import io.ringsim.verdict.Warning;
import io.ringsim.verdict.WarningKind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.CancellationException;
import java.util.stream.Stream;

/**
 * One simulation of a change.
 *
 * @param change the change without the steps that were cancelled after its end, and with its cleanups
 * @param steps the operations that the command asks about; not empty
 * @param cleanup the cleanups that follow the change
 */
public record Rehearsal(Change change, RunResult result, List<Plan> steps, List<Plan> cleanup) {
    /** The failures of a run that a plan reports in its steps or as a risk. */
    private static final List<ViolationKind> REPORTED_ELSEWHERE =
            List.of(ViolationKind.OPERATION_OUTCOME, ViolationKind.RANGE_MISSING);

    private static final double FINAL_ERROR_RATE_MAX = 0.01;
    private static final double OUTAGE_ERROR_RATE = 0.5;

    /** The reason why a change does not work, with the step or other subject that it concerns. */
    public record Failure(PlanVerdict verdict, String subject, String reason) {
        @Override
        public String toString() {
            return subject + ": " + reason;
        }
    }

    /** Runs the scenarios of a plan. */
    @FunctionalInterface
    public interface Runner {
        /**
         * Runs a scenario with its own seed, and blocks until the run has ended.
         *
         * @param purpose a few words for the progress display
         * @param isReported whether the plan reports this run
         */
        RunResult run(Scenario scenario, RunListener listener, String purpose, boolean isReported);
    }

    public Rehearsal {
        steps = List.copyOf(steps);
        cleanup = List.copyOf(cleanup);
    }

    /**
     * Simulates a change.
     *
     * @throws CancellationException if the run is interrupted
     * @throws BadInputException if no operation starts, or the reported run reaches a limit; in another run, its step fails
     */
    static Rehearsal of(Change requested, boolean cleansUp, Runner runner, String purpose, boolean isReported) {
        var recorder = new PlanRecorder(requested, cleansUp);
        var result = runner.run(requested.scenario(), recorder, purpose, isReported);
        if (isReported && result.endedBy(EarlyEnd.Kind.LIMIT)) {
            throw BadInputException.in(
                    "plan",
                    "the simulation has no result, because "
                            + result.earlyEnd().orElseThrow().reason(),
                    "raise limits: in the scenario, or look for a step that is retried for ever");
        }
        if (result.endedBy(EarlyEnd.Kind.INTERRUPTED)) {
            throw new CancellationException("the plan was interrupted");
        }
        return fromPlans(recorder.asRun(), result, recorder.plans(result));
    }

    private static Rehearsal fromPlans(Change change, RunResult result, List<Plan> plans) {
        var steps = new ArrayList<Plan>();
        var cleanup = new ArrayList<Plan>();
        for (var plan : plans) {
            if (plan.facts().step().filter(change::isCleanup).isPresent()) {
                cleanup.add(plan);
            } else {
                steps.add(plan);
            }
        }
        if (steps.isEmpty()) {
            throw BadInputException.in(
                    "plan", "no operation has started: " + result.summary(), "ringsim run shows the timeline");
        }
        // An operation that never starts is explained by the steps before it.
        var subjectPlans = steps.stream()
                .filter(plan -> plan.facts().step().filter(change::isSubject).isPresent())
                .toList();
        return new Rehearsal(change, result, subjectPlans.isEmpty() ? steps : subjectPlans, cleanup);
    }

    /** Returns the steps that do not work, or else any other failure of the run, such as a disk that writes have filled. */
    List<Failure> failures() {
        List<Failure> failures = stepFailures();
        shortage()
                .filter(space -> !space.fitsAfterCompaction())
                .map(space -> new Failure(PlanVerdict.WILL_FAIL, "the repair afterwards", space.describe()))
                .ifPresent(failures::add);
        if (failures.isEmpty()) {
            firstOtherViolation()
                    .map(violation -> new Failure(PlanVerdict.WILL_FAIL, violation.headline(), violation.message()))
                    .ifPresent(failures::add);
        }
        if (failures.isEmpty()) {
            outage().ifPresent(reason -> failures.add(new Failure(PlanVerdict.WILL_FAIL, "client traffic", reason)));
        }
        return failures;
    }

    private List<Failure> stepFailures() {
        // The cleanups of a sequence are part of the change, and not only advice.
        var plans = new ArrayList<>(steps);
        if (change.kind() == Change.Kind.SEQUENCE) {
            plans.addAll(cleanup);
        }
        var failures = new ArrayList<Failure>();
        var nodesWithoutData = withoutData();
        var nodesWithOldCopies = new TreeSet<NodeId>();
        for (var step : plans) {
            boolean leavesGap = !nodesWithoutData.isEmpty()
                    && step.operation().has(Effect.SKIPS_STREAMING)
                    && !Collections.disjoint(nodesWithoutData, step.after().losersIn(step.before()));
            if (leavesGap) {
                nodesWithOldCopies.addAll(step.before().losersIn(step.after()));
            }
            if (!step.verdict().works()) {
                failures.add(new Failure(step.verdict(), step.label(), step.reason()));
            } else if (step.shortage().isPresent()) {
                failures.add(new Failure(
                        PlanVerdict.WILL_FAIL, step.label(), step.shortage().get()));
            } else if (step.operation().is(Cleanup.class) && nodesWithOldCopies.contains(step.node())) {
                var reason = "it deletes old copies, while " + Forecast.names(nodesWithoutData)
                        + " never got the data; rebuild or repair first";
                failures.add(new Failure(PlanVerdict.WILL_FAIL, step.label(), reason));
            }
        }
        return failures;
    }

    /** Returns the first violation that the plan does not already report in a step or as a risk. */
    private Optional<Violation> firstOtherViolation() {
        // The steps after the one operation do not matter, and never start if it hangs.
        boolean hasSubjectRun = last().facts().step().filter(change::isSubject).isPresent();
        return Stream.concat(result.failure().stream(), findings().stream())
                .filter(violation -> !REPORTED_ELSEWHERE.contains(violation.kind()))
                .filter(violation -> violation.kind() != ViolationKind.DISK_MAY_FILL || cleanup.isEmpty())
                .filter(violation -> violation.kind() != ViolationKind.STEP_NOT_TRIGGERED || !hasSubjectRun)
                .findFirst();
    }

    /** Describes the failed requests, if they are too many to be only a risk. */
    private Optional<String> outage() {
        for (var phase : result.phases()) {
            if (phase.phase() == Phase.AFTER && phase.clients().errorRate() > FINAL_ERROR_RATE_MAX) {
                return Optional.of(
                        Metric.percentage(phase.clients().errorRate()) + " of the requests fail after the change");
            }
        }
        return result.warnings().stream()
                .filter(warning ->
                        warning.kind() == WarningKind.FAILED_REQUESTS && warning.severity() >= OUTAGE_ERROR_RATE)
                .map(Warning::message)
                .findFirst();
    }

    private List<Violation> findings() {
        return result.invariants().stream()
                .flatMap(check -> check.findings().stream())
                .toList();
    }

    boolean works() {
        return failures().isEmpty();
    }

    public long totalBytes() {
        return steps.stream().mapToLong(Plan::totalBytes).sum();
    }

    /** Returns the time during which some step runs. Overlaps count once, and pauses do not count. */
    Duration duration() {
        return Period.total(Period.union(steps.stream()
                .map(step -> new Period(step.run().started(), step.run().ended()))
                .toList()));
    }

    Plan last() {
        return Collections.max(
                steps,
                Comparator.comparing((Plan step) -> step.run().ended())
                        .thenComparing(step -> step.facts().index()));
    }

    /** Returns the members that end as replicas of data which they do not have. */
    List<NodeId> withoutData() {
        return findings().stream()
                .filter(finding -> finding.kind() == ViolationKind.RANGE_MISSING)
                .map(finding -> finding.nodes().get(0))
                .distinct()
                .sorted()
                .toList();
    }

    /** Returns the largest lack of disk space for the repair that must follow the change. A failure precedes a risk. */
    Optional<RepairSpace> shortage() {
        var nodesWithoutData = withoutData();
        return steps.stream()
                .flatMap(step -> step.facts().shortages().stream())
                .filter(space -> nodesWithoutData.contains(space.node()))
                .max(Comparator.comparing((RepairSpace space) -> !space.fitsAfterCompaction())
                        .thenComparingLong(RepairSpace::deficit));
    }
}
