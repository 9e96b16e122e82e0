package io.ringsim.run;

import io.ringsim.check.RingInvariants;
import io.ringsim.check.client.WorkloadChecks;
import io.ringsim.check.expectation.Expectations;
import io.ringsim.history.RunLog;
import io.ringsim.history.RunResult;
import io.ringsim.metric.Measurements;
import io.ringsim.metric.Period;
import io.ringsim.node.Mode;
import io.ringsim.node.Node;
import io.ringsim.operation.OperationKind;
import io.ringsim.probe.Probe;
import io.ringsim.process.RunningRing;
import io.ringsim.process.TrackedOperation;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Status;
import io.ringsim.ring.TokenRing;
import io.ringsim.scenario.DocumentedLoss;
import io.ringsim.scenario.Expectation;
import io.ringsim.scenario.Expectation.Finding;
import io.ringsim.scenario.Observations;
import io.ringsim.scenario.OperatorAction;
import io.ringsim.scenario.Scenario;
import io.ringsim.scenario.SentMessage;
import io.ringsim.scenario.Step;
import io.ringsim.verdict.CheckResult;
import io.ringsim.verdict.FailedOperation;
import io.ringsim.verdict.Violation;
import io.ringsim.workload.RunningWorkload;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Evaluates a scenario's expectations against a run, and determines which results can still change. */
final class ExpectationChecker implements Observations {
    /** The scenario at the start of the run, without the steps and expectations that a test adds later. */
    private final Scenario scenario;

    private final RunParts parts;
    private final RunningRing ring;

    /** The differences between the nodes' ring views at each of the {@link #comparisonTimes}. */
    private final SortedMap<Duration, List<String>> disagreements = new TreeMap<>();

    private final SentMessages sentMessages;

    ExpectationChecker(RunParts parts) {
        this.scenario = parts.scenario();
        this.parts = parts;
        this.ring = parts.ring;
        var types = scenario.expect().stream()
                .flatMap(expectation -> expectation.messageTypes().stream())
                .distinct()
                .toList();
        this.sentMessages = new SentMessages(types);
        sentMessages.observe(ring);
    }

    /** Returns the virtual times at which the run must call {@link #compareViews}. */
    List<Duration> comparisonTimes() {
        return scenario.expect().stream()
                .flatMap(expectation -> expectation.comparesViewsAt().stream())
                .toList();
    }

    void compareViews(Duration time) {
        disagreements.put(time, RingInvariants.problems(RingInvariants.viewsAgree(ring)));
    }

    List<Finding> evaluateAll() {
        return scenario.expect().stream()
                .map(expectation -> expectation.evaluate(this))
                .toList();
    }

    /** Returns the result of each expectation of the scenario and its steps, given the findings of {@link #evaluateAll}. */
    List<RunResult.ExpectationRun> resultsOf(List<Finding> findings, Optional<String> earlyEndReason) {
        var results = new ArrayList<RunResult.ExpectationRun>();
        for (int i = 0; i < findings.size(); i++) {
            var finding = findings.get(i);
            var unchecked = scenario.expect().get(i).uncheckedReason(this);
            results.add(
                    unchecked.isPresent()
                            ? RunResult.ExpectationRun.unchecked(finding.name(), unchecked.get())
                            : RunResult.ExpectationRun.of(finding, earlyEndReason));
        }
        results.addAll(parts.stepClient.expectations(earlyEndReason));
        return results;
    }

    /** Lists the expectations, as the scenario words them, of a run whose ring cannot be queried any more. */
    List<RunResult.ExpectationRun> skipAll(String earlyEndReason) {
        return scenario.expect().stream()
                .map(expectation -> RunResult.ExpectationRun.skipped(Expectations.format(expectation), earlyEndReason))
                .toList();
    }

    /** Returns whether the operation completed or ended with an outcome that the scenario expects. */
    boolean isExpected(RunLog.RequestedOperation requested, Expectation.Outcome outcome) {
        return outcome == Expectation.Outcome.COMPLETED
                || scenario.expect().stream()
                        .filter(expectation -> expectation.coversStep(stepNamesOf(requested.operation())))
                        .anyMatch(expectation -> expectation.expectsOutcome(
                                requested.name(), requested.operation().node(), outcome));
    }

    @Override
    public Optional<FailedOperation.Origin> originOfFailure(TrackedOperation operation) {
        return new FailureOrigins(parts).ofFailure(operation);
    }

    @Override
    public List<String> stepNamesOf(TrackedOperation operation) {
        return parts.log.operationLog().stepNamesOf(operation);
    }

    @Override
    public List<SentMessage> sentMessages() {
        return sentMessages.all();
    }

    boolean expectsDocumentedLoss() {
        return scenario.expect().contains(new DocumentedLoss());
    }

    @Override
    public RunningRing ring() {
        return ring;
    }

    @Override
    public List<RunningWorkload> clients() {
        return parts.clients.workloads().stream().map(WorkloadChecks::clients).toList();
    }

    @Override
    public Optional<Duration> requestsOpenSince() {
        return Stream.concat(
                        clients().stream().map(RunningWorkload::openSince), Stream.of(parts.statements.openSince()))
                .flatMap(Optional::stream)
                .min(Comparator.naturalOrder());
    }

    @Override
    public List<Step> pendingSteps() {
        return parts.timeline.pending();
    }

    @Override
    public List<Violation> lostWrites() {
        var violations = new ArrayList<>(parts.clients.lostWrites());
        violations.addAll(parts.statements.checks().lostWrites());
        return violations;
    }

    @Override
    public Optional<String> unjudgedData() {
        return parts.history.unjudged().describe();
    }

    @Override
    public Measurements measurements() {
        return parts.takeMeasurements();
    }

    @Override
    public Optional<Duration> faultFreeSince() {
        return parts.settling.faultFreeSince();
    }

    @Override
    public List<String> unsettledActivities() {
        return parts.settling.unfinishedActivities();
    }

    @Override
    public Optional<TokenRing> members() {
        return nodeStates().stream()
                .filter(state -> isMemberMode(state.mode()))
                .findFirst()
                .map(state -> state.knowledge().view().ring());
    }

    private static boolean isMemberMode(Mode mode) {
        return mode == Mode.NORMAL || mode == Mode.MOVING || mode == Mode.LEAVING;
    }

    @Override
    public List<ModeSince> modesOf(NodeId node) {
        return parts.log.modesOf(node);
    }

    @Override
    public boolean hasStreamed(NodeId node) {
        return parts.log.hasStreamed(node);
    }

    @Override
    public boolean isAt(NodeId node, Probe probe) {
        return parts.probes.isAt(node, probe);
    }

    @Override
    public Optional<TrackedOperation> removalOf(NodeId node) {
        return ring.operations().stream()
                .filter(operation ->
                        operation.leadsTo(Status.REMOVED) && operation.node().equals(node) && operation.isCompleted())
                .filter(any -> !ring.node(node).isPresent())
                .findFirst();
    }

    @Override
    public List<TrackedOperation> startedOperations(String operation, NodeId node) {
        var kind = OperationKind.findByName(operation).orElse(null);
        return Stream.concat(parts.log.requested().stream(), parts.log.adoptedOperations().stream())
                .filter(requested -> requested.kind() == kind)
                .map(RunLog.RequestedOperation::operation)
                .distinct()
                .filter(running -> running.node().equals(node))
                .toList();
    }

    @Override
    public boolean hangs(TrackedOperation operation) {
        return parts.hangs.hangs(operation);
    }

    @Override
    public long plannedCount(String operation, NodeId node) {
        Predicate<Step> isOfOperation = step -> OperatorAction.matches(step, operation, node);
        long declaredSteps = scenario.timeline().stream().filter(isOfOperation).count();
        long omittedSteps =
                parts.log.leftOutSteps().stream().filter(isOfOperation).count();
        return declaredSteps - omittedSteps;
    }

    @Override
    public List<String> disagreementsAt(Duration time) {
        return disagreements.getOrDefault(time, List.of());
    }

    @Override
    public Map<String, CheckResult> checks() {
        return parts.invariants.currentResults();
    }

    @Override
    public boolean isRetried(String operation, NodeId node) {
        return scenario.timeline().stream()
                .anyMatch(step -> step.retry().isPresent() && OperatorAction.matches(step, operation, node));
    }

    @Override
    public boolean hasStreamedOrRequestReport(NodeId node, double missingBytes) {
        return ring.requestProgressAfter(node, missingBytes);
    }

    @Override
    public List<Node.State> nodeStates() {
        ring.deliverPending();
        return ring.nodeStates();
    }

    @Override
    public Duration extension() {
        return Period.totalLength(parts.settling.extension());
    }
}
