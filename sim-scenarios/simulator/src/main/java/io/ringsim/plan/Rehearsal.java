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
import io.ringsim.operation.Operation;
import io.ringsim.operation.Operation.Cause;
import io.ringsim.operation.OperationKind;
import io.ringsim.operation.OperationKind.Effect;
import io.ringsim.operation.Replace;
import io.ringsim.ring.NodeId;
import io.ringsim.scenario.Model;
import io.ringsim.scenario.Scenario;
import io.ringsim.verdict.Violation;
import io.ringsim.verdict.ViolationKind;
import io.ringsim.verdict.Warning;
import io.ringsim.verdict.WarningKind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CancellationException;
import java.util.stream.Stream;

/**
 * One simulation of a change.
 *
 * @param change the change without the steps that were cancelled after its end, and with its cleanups
 * @param steps the operations that the command asks about; not empty
 * @param cleanup the cleanups that follow the change
 * @param initialBytes the data of each initial member
 * @param shortages the disks that are too small in the worst case of the unknown inputs; empty for a variation
 */
public record Rehearsal(
        Change change,
        RunResult result,
        List<Plan> steps,
        List<Plan> cleanup,
        Map<NodeId, Long> initialBytes,
        List<DiskBounds.Shortage> shortages) {
    /** The kinds of violations that a plan already reports in its steps, as a doubt or as a risk. */
    private static final List<ViolationKind> REPORTED_ELSEWHERE =
            List.of(ViolationKind.OPERATION_OUTCOME, ViolationKind.RANGE_MISSING, ViolationKind.DISK_MAY_FILL);

    /** The change fails if a larger share of the client requests still fails after it has ended. */
    private static final double FINAL_ERROR_RATE_MAX = 0.01;

    /** The change fails if at least this share of the client requests fails while it runs. */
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
         * @param isReported true for the main run, whose details the user sees; false for a variation, sample or remedy
         */
        RunResult run(Scenario scenario, RunListener listener, String purpose, boolean isReported);
    }

    public Rehearsal {
        steps = List.copyOf(steps);
        cleanup = List.copyOf(cleanup);
    }

    /**
     * Simulates the main run of a plan, whose details the user sees.
     *
     * @param scope with {@link Forecast.Scope#CHANGE}, the simulation omits the cleanups
     * @param purpose a few words for the progress display
     * @throws CancellationException if the run is interrupted
     * @throws BadInputException if no operation starts, or the run reaches a limit
     */
    static Rehearsal simulateReported(Change change, Forecast.Scope scope, Runner runner, String purpose) {
        return simulate(change, scope, runner, purpose, /* isReported= */ true);
    }

    /**
     * Simulates a variation, a sample or a remedy. Unlike {@link #simulateReported}, this does not throw if the run
     * reaches a limit; the unfinished step then counts as failed.
     */
    static Rehearsal simulateUnreported(Change change, Forecast.Scope scope, Runner runner, String purpose) {
        return simulate(change, scope, runner, purpose, /* isReported= */ false);
    }

    private static Rehearsal simulate(
            Change requestedChange, Forecast.Scope scope, Runner runner, String purpose, boolean isReported) {
        var recorder = new PlanRecorder(requestedChange, scope != Forecast.Scope.CHANGE);
        var result = runner.run(requestedChange.scenario(), recorder, purpose, isReported);
        if (isReported && result.wasEndedBy(EarlyEnd.Kind.LIMIT)) {
            throw BadInputException.in(
                    "plan",
                    "the simulation has no result, because "
                            + result.earlyEnd().orElseThrow().reason(),
                    "raise limits: in the scenario, or look for a step that is retried for ever");
        }
        if (result.wasEndedBy(EarlyEnd.Kind.INTERRUPTED)) {
            throw new CancellationException("the plan was interrupted");
        }
        return fromPlans(recorder, result);
    }

    private static Rehearsal fromPlans(PlanRecorder recorder, RunResult result) {
        Change change = recorder.executedChange();
        var steps = new ArrayList<Plan>();
        var cleanup = new ArrayList<Plan>();
        for (var plan : recorder.buildPlans(result)) {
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
        // If the operation in question never started, the plan shows the earlier steps, which explain why.
        var subjectPlans = steps.stream()
                .filter(plan -> plan.facts().step().filter(change::isSubject).isPresent())
                .toList();
        var shownSteps = subjectPlans.isEmpty() ? steps : subjectPlans;
        return new Rehearsal(change, result, shownSteps, cleanup, recorder.initialBytes(), List.of());
    }

    /** Returns a copy with the shortages that {@link DiskBounds} finds on the given disks. */
    Rehearsal boundedOn(Model.Disk disk, LoadedRing ring) {
        var capacities = new TreeMap<>(disk.capacities());
        capacities.keySet().retainAll(new HashSet<>(change.scenario().nodes()));
        var model = change.scenario()
                .model()
                .withDisk(new Model.Disk(disk.read(), disk.write(), disk.capacity(), capacities));
        var scenario = change.scenario().withModel(model);
        var sizes = new DiskSizes(scenario, initialBytes);
        var bounds = new DiskBounds(this, sizes, ring);
        return new Rehearsal(
                change.withScenario(scenario),
                result,
                steps.stream().map(step -> step.withCapacities(sizes)).toList(),
                cleanup.stream().map(step -> step.withCapacities(sizes)).toList(),
                initialBytes,
                bounds.findShortages());
    }

    DiskSizes diskSizes() {
        return new DiskSizes(change.scenario(), initialBytes);
    }

    /** Returns whether a full disk has stopped the run before the last step of the change was complete. */
    boolean isStoppedByFullDisk() {
        return steps.stream().anyMatch(Plan::hasRunOutOfSpace)
                || result.failure().map(Violation::kind).equals(Optional.of(ViolationKind.DISK_FILLED));
    }

    /** Returns whether a disk of known size is too small in the worst case. */
    public boolean mayExceedKnownDisk() {
        return shortages.stream().anyMatch(shortage -> !shortage.isSizeUnknown());
    }

    /** Returns the shortages that decide the verdict. After a single operation, a cleanup is only advice. */
    List<DiskBounds.Shortage> decidingShortages() {
        return shortages.stream()
                .filter(shortage -> change.kind() == Change.Kind.SEQUENCE || !isCleanup(shortage.step()))
                .toList();
    }

    boolean isCleanup(Plan plan) {
        return plan.facts().step().filter(change::isCleanup).isPresent();
    }

    /** Returns whether a step lacks space on a node for some values of the unknown inputs, and not for others. */
    private boolean mayFit(Plan step, NodeId node) {
        return shortages.stream()
                .anyMatch(shortage ->
                        shortage.step().facts().index() == step.facts().index()
                                && shortage.node().equals(node)
                                && !shortage.isCertain());
    }

    /**
     * Returns why the change does not work: the failed steps, and a lack of space for the repair that must follow. If
     * there are none, returns the run's first other violation, such as a full disk, or else an outage of the clients.
     */
    List<Failure> failures() {
        List<Failure> failures = stepFailures();
        repairShortage()
                .filter(space -> !space.fitsAfterCompaction())
                .filter(space -> steps.stream().noneMatch(step -> mayFit(step, space.node())))
                .map(space -> new Failure(PlanVerdict.WILL_FAIL, "the repair afterwards", space.describe()))
                .ifPresent(failures::add);
        if (failures.isEmpty()) {
            firstOtherViolation()
                    .map(violation -> new Failure(PlanVerdict.WILL_FAIL, violation.headline(), violation.message()))
                    .ifPresent(failures::add);
        }
        if (failures.isEmpty()) {
            describeOutage()
                    .ifPresent(reason -> failures.add(new Failure(PlanVerdict.WILL_FAIL, "client traffic", reason)));
        }
        return failures;
    }

    /**
     * Returns the steps that fail or lose data. A cleanup loses data if an earlier step has
     * moved ranges away from its node without streaming them to the new replicas.
     */
    private List<Failure> stepFailures() {
        // The cleanups of a sequence are part of the change, and not only advice.
        var plans = new ArrayList<>(steps);
        if (change.kind() == Change.Kind.SEQUENCE) {
            plans.addAll(cleanup);
        }
        var failures = new ArrayList<Failure>();
        var nodesWithoutData = nodesWithoutData();
        var nodesWithOldCopies = new TreeSet<NodeId>();
        for (var step : plans) {
            boolean movesRangesWithoutData = !nodesWithoutData.isEmpty()
                    && step.operation().hasEffect(Effect.SKIPS_STREAMING)
                    && !Collections.disjoint(nodesWithoutData, step.after().losersIn(step.before()));
            if (movesRangesWithoutData) {
                nodesWithOldCopies.addAll(step.before().losersIn(step.after()));
            }
            boolean isOpen = isCleanup(step) && step.hasRunOutOfSpace() && mayFit(step, step.node());
            if (!step.verdict().works() && !isOpen) {
                failures.add(new Failure(step.verdict(), step.label(), step.reason()));
            } else if (step.operation().hasRequestType(Cleanup.class) && nodesWithOldCopies.contains(step.node())) {
                var reason = "it deletes old copies, while " + Forecast.formatNames(nodesWithoutData)
                        + " never got the data; rebuild or repair first";
                failures.add(new Failure(PlanVerdict.WILL_FAIL, step.label(), reason));
            }
        }
        return failures;
    }

    /** Returns the first violation that the plan does not already report in a step or as a risk. */
    private Optional<Violation> firstOtherViolation() {
        // Once the operation in question has run, it does not matter that later steps were never triggered.
        boolean hasSubjectRun =
                lastStep().facts().step().filter(change::isSubject).isPresent();
        return Stream.concat(result.failure().stream(), findings().stream())
                .filter(violation -> !REPORTED_ELSEWHERE.contains(violation.kind()))
                .filter(violation -> violation.kind() != ViolationKind.STEP_NOT_TRIGGERED || !hasSubjectRun)
                .findFirst();
    }

    /** Describes the failed requests, if they are too many to be only a risk. */
    private Optional<String> describeOutage() {
        for (var phase : result.phases()) {
            if (phase.phase() == Phase.AFTER && phase.clients().errorRate() > FINAL_ERROR_RATE_MAX) {
                return Optional.of(Metric.formatPercentage(phase.clients().errorRate())
                        + " of the requests fail after the change");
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
        return Period.totalLength(Period.union(steps.stream()
                .map(step -> new Period(step.run().started(), step.run().ended()))
                .toList()));
    }

    Plan lastStep() {
        return Collections.max(
                steps,
                Comparator.comparing((Plan step) -> step.run().ended())
                        .thenComparingInt(step -> step.facts().index()));
    }

    /** Returns whether the join of a node that is joining today fails, or a remedy leaves it out for that reason. */
    boolean isStuckJoining(NodeId node) {
        return joinFailure(node).isPresent()
                || (!isReplacement(node)
                        && change.scenario().findStep("bootstrap", node).isEmpty());
    }

    /** Returns why the last bootstrap of a node has not made it a member. */
    Optional<Operation.Failure> joinFailure(NodeId node) {
        return result.operations().stream()
                .filter(run -> run.node().equals(node) && run.operation().equals(OperationKind.BOOTSTRAP.toString()))
                .reduce((earlier, later) -> later)
                .flatMap(RunResult.OperationRun::failure)
                .filter(failure -> failure.cause() != Cause.MISSING_DATA);
    }

    /** Returns whether the change starts the node as the replacement of another. */
    boolean isReplacement(NodeId node) {
        return steps.stream()
                .anyMatch(step -> step.node().equals(node) && step.operation().hasRequestType(Replace.class));
    }

    /** Returns the members that end as replicas of data which they do not have. */
    List<NodeId> nodesWithoutData() {
        return findings().stream()
                .filter(finding -> finding.kind() == ViolationKind.RANGE_MISSING)
                .map(finding -> finding.nodes().get(0))
                .distinct()
                .sorted()
                .toList();
    }

    /**
     * Returns the worst lack of disk space for the repair that must follow the change. A shortage that remains even
     * after compaction is worse than any other; apart from that, the largest deficit is the worst.
     */
    Optional<RepairSpace> repairShortage() {
        var nodesWithoutData = nodesWithoutData();
        return steps.stream()
                .flatMap(step -> step.facts().shortages().stream())
                .filter(space -> nodesWithoutData.contains(space.node()))
                .max(Comparator.comparing((RepairSpace space) -> !space.fitsAfterCompaction())
                        .thenComparingLong(RepairSpace::deficit));
    }
}
