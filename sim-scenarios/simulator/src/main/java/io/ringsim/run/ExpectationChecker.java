package io.ringsim.run;

import io.ringsim.check.InvariantChecks;
import io.ringsim.check.RingInvariants;
import io.ringsim.check.client.ClientChecks;
import io.ringsim.check.client.WorkloadChecks;
import io.ringsim.check.expectation.Expectations;
import io.ringsim.check.operation.HangDetector;
import io.ringsim.check.statement.StatementChecks;
import io.ringsim.history.RunLog;
import io.ringsim.history.RunResult;
import io.ringsim.metric.Measurements;
import io.ringsim.metric.Period;
import io.ringsim.node.Mode;
import io.ringsim.node.Node;
import io.ringsim.probe.Probe;
import io.ringsim.process.RunningRing;
import io.ringsim.process.TrackedOperation;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Status;
import io.ringsim.ring.TokenRing;
import io.ringsim.scenario.Expectation;
import io.ringsim.scenario.Expectation.Finding;
import io.ringsim.scenario.Observations;
import io.ringsim.scenario.OperatorAction;
import io.ringsim.scenario.Scenario;
import io.ringsim.verdict.CheckResult;
import io.ringsim.verdict.Violation;
import io.ringsim.workload.RunningWorkload;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Evaluates a scenario's expectations against a run, and determines which results can still change. */
final class ExpectationChecker implements Observations {
    private final Scenario scenario;
    private final RunningRing ring;
    private final RunLog log;
    private final ClientChecks clients;
    private final StatementChecks statements;
    private final Supplier<Measurements> measurements;
    private final SettlingTracker settling;
    private final InvariantChecks invariants;
    private final HangDetector hangs;
    private final ProbeLog probes;
    private final SortedMap<Duration, List<String>> disagreements = new TreeMap<>();

    ExpectationChecker(
            Scenario scenario,
            RunningRing ring,
            RunLog log,
            ClientChecks clients,
            StatementChecks statements,
            Supplier<Measurements> measurements,
            SettlingTracker settling,
            InvariantChecks invariants,
            HangDetector hangs,
            ProbeLog probes) {
        this.probes = probes;
        this.hangs = hangs;
        this.invariants = invariants;
        this.scenario = scenario;
        this.ring = ring;
        this.log = log;
        this.clients = clients;
        this.statements = statements;
        this.measurements = measurements;
        this.settling = settling;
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

    List<Finding> findings() {
        return scenario.expect().stream()
                .map(expectation -> expectation.evaluate(this))
                .toList();
    }

    /** Lists the expectations, as the scenario words them, of a run whose ring cannot be queried any more. */
    List<RunResult.ExpectationRun> skipAll(String earlyEnd) {
        return scenario.expect().stream()
                .map(expectation -> RunResult.ExpectationRun.skipped(Expectations.text(expectation), earlyEnd))
                .toList();
    }

    /** Returns whether the operation completed or ended with an outcome that the scenario expects. */
    boolean isExpected(RunLog.RequestedOperation requested, Expectation.Outcome outcome) {
        return outcome == Expectation.Outcome.COMPLETED
                || scenario.expect().stream()
                        .anyMatch(expectation -> expectation.expectsOutcome(
                                requested.word(), requested.operation().node(), outcome));
    }

    @Override
    public RunningRing ring() {
        return ring;
    }

    @Override
    public List<RunningWorkload> clients() {
        return clients.all().stream().map(WorkloadChecks::clients).toList();
    }

    @Override
    public List<Violation> lostWrites() {
        var lost = new ArrayList<>(clients.lostWrites());
        lost.addAll(statements.lostWrites());
        return lost;
    }

    @Override
    public Measurements measurements() {
        return measurements.get();
    }

    @Override
    public Optional<Duration> faultFreeSince() {
        return settling.faultFreeSince();
    }

    @Override
    public List<String> unsettled() {
        return settling.unsettled();
    }

    @Override
    public Optional<TokenRing> members() {
        return nodeStates().stream()
                .filter(state ->
                        state.mode() == Mode.NORMAL || state.mode() == Mode.MOVING || state.mode() == Mode.LEAVING)
                .findFirst()
                .map(state -> state.knowledge().view().ring());
    }

    @Override
    public List<ModeSince> modesOf(NodeId node) {
        return log.modesOf(node);
    }

    @Override
    public boolean hasStreamed(NodeId node) {
        return log.hasStreamed(node);
    }

    @Override
    public boolean isAt(NodeId node, Probe probe) {
        return probes.isAt(node, probe);
    }

    @Override
    public Optional<TrackedOperation> removalOf(NodeId node) {
        return ring.operations().stream()
                .filter(operation ->
                        operation.leadsTo(Status.REMOVED) && operation.node().equals(node) && operation.isCompleted())
                .findFirst();
    }

    @Override
    public List<TrackedOperation> startedOperations(String operation, NodeId node) {
        return Stream.concat(log.requested().stream(), log.adopted().stream())
                .filter(requested -> requested.word().equals(operation))
                .map(RunLog.RequestedOperation::operation)
                .distinct()
                .filter(running -> running.node().equals(node))
                .toList();
    }

    @Override
    public boolean hangs(TrackedOperation operation) {
        return hangs.hangs(operation);
    }

    @Override
    public long planned(String operation, NodeId node) {
        return scenario.timeline().stream()
                        .filter(step -> OperatorAction.matches(step, operation, node))
                        .count()
                - log.leftOut().stream()
                        .filter(step -> OperatorAction.matches(step, operation, node))
                        .count();
    }

    @Override
    public List<String> disagreementsAt(Duration time) {
        return disagreements.getOrDefault(time, List.of());
    }

    @Override
    public Map<String, CheckResult> checks() {
        return invariants.soFar();
    }

    @Override
    public boolean isRetried(String operation, NodeId node) {
        return scenario.timeline().stream()
                .anyMatch(step -> step.retry().isPresent() && OperatorAction.matches(step, operation, node));
    }

    @Override
    public boolean reportAfter(NodeId node, double missing) {
        return ring.reportAfter(node, missing);
    }

    @Override
    public List<Node.State> nodeStates() {
        ring.deliverPending();
        return ring.nodeStates();
    }

    @Override
    public Duration extension() {
        return Period.total(settling.extension());
    }
}
