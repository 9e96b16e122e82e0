package io.ringsim.history;

import io.ringsim.history.RunResult.FaultRun;
import io.ringsim.history.RunResult.NodeRun;
import io.ringsim.history.RunResult.OperationRun;
import io.ringsim.host.setting.Profile;
import io.ringsim.node.Mode;
import io.ringsim.operation.Operation.Cause;
import io.ringsim.operation.OperationKind;
import io.ringsim.ring.Keyspace;
import io.ringsim.ring.NodeId;
import io.ringsim.scenario.Expectation.Outcome;
import io.ringsim.scenario.Fault;
import io.ringsim.scenario.Impact;
import io.ringsim.scenario.fault.BitRot;
import io.ringsim.scenario.fault.Crash;
import io.ringsim.verdict.FailedOperation;
import io.ringsim.verdict.FailedOperation.InjectedStep;
import io.ringsim.verdict.ViolationKind;
import io.ringsim.verdict.Warning;
import io.ringsim.verdict.WarningKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Chooses the change to a scenario that overcomes its failed operation. The choice depends on the whole run, so that it
 * never asks for what the scenario already does, for the end of a fault that has ended, or for a step on a dead node.
 */
record Remedies(RunResult run, FailedOperation failed, OperationRun attempt) {
    private static final List<String> FORCIBLE =
            List.of(OperationKind.REPLACE.toString(), OperationKind.REMOVE.toString());
    private static final List<String> EVICTIONS = List.of(
            OperationKind.REPLACE.toString(), OperationKind.REMOVE.toString(), OperationKind.ASSASSINATE.toString());
    private static final List<String> UNFINISHED_STATES =
            List.of(Mode.JOINING.toString(), Mode.LEAVING.toString(), Mode.MOVING.toString());

    private static final List<String> STARTS = List.of(
            OperationKind.START.toString(), OperationKind.BOOTSTRAP.toString(), OperationKind.REPLACE.toString());
    private static final List<String> SURVEY_STATES = List.of(Mode.STARTING.toString(), Mode.JOINING.toString());
    private static final int SYSTEM_REPLICAS = 3;

    static Optional<String> of(RunResult run) {
        boolean isProvoked = run.failedOperation()
                .flatMap(FailedOperation::origin)
                .flatMap(FailedOperation.Origin::fault)
                .isPresent();
        boolean isExpectation = run.failure()
                .filter(failure -> failure.kind() == ViolationKind.EXPECTATION_NOT_MET)
                .isPresent();
        return run.failedOperation()
                .flatMap(failed ->
                        attemptOf(run, failed).flatMap(attempt -> new Remedies(run, failed, attempt).choose()))
                .or(() -> run.failure().flatMap(failure -> CheckRemedies.of(run, failure)))
                .or(() -> run.warningOf(WarningKind.BROKEN_PLUGIN_RULE)
                        .filter(any -> !isProvoked && !isExpectation)
                        .map(Warning::toString));
    }

    private Optional<String> choose() {
        var fault = failed.origin().flatMap(FailedOperation.Origin::fault);
        if (failed.origin().isPresent() && fault.isEmpty()) {
            return Optional.empty(); // No change to the scenario fixes a bug.
        }
        if (wasOvercome()) {
            return Optional.of("a later step has made up for it; add " + expectation());
        }
        return switch (failed.failure().cause()) {
            case MISSING_DATA ->
                Optional.of(
                        failed.operation().equals(OperationKind.REPAIR.toString())
                                ? "the forced repair has accepted a loss; add "
                                        + expectedLoss("repair " + failed.node())
                                : repairsAndExpectation());
            case NO_HEALTHY_REPLICA ->
                Optional.of("to accept the loss, repair "
                        + failed.failure().nodes().getFirst()
                        + " with all replicas and force: true; if the failure is intended, add " + expectation());
            case CONCURRENT_CHANGE, RANGES_MOVING -> awaitOtherChange();
            case DISK_FULL ->
                fault.isEmpty() ? Optional.of("use larger disks (model.disk.capacity)") : overcome(fault.get());
            case NO_SOURCE -> fault.isEmpty() ? alterSystemKeyspaces() : overcome(fault.get());
            case WRONG_STATE, NOT_A_MEMBER -> endSurvey().or(() -> fault.flatMap(this::overcome));
            default -> fault.flatMap(this::overcome);
        };
    }

    /** With SimpleStrategy, some ranges of a system keyspace have no replica in the source datacenter of a rebuild. */
    private Optional<String> alterSystemKeyspaces() {
        var names = run.profile().flatMap(Profile::of).stream()
                .flatMap(profile -> profile.operations().rules().systemKeyspaces().stream())
                .map(Keyspace::name)
                .toList();
        return FailedOperation.keyspaceWithoutSource(failed.failure())
                .filter(keyspace ->
                        names.contains(keyspace) && failed.operation().equals(OperationKind.REBUILD.toString()))
                .map(any -> "add " + alterSteps(names) + " before " + subject()
                        + ", which then needs after: previous; or give it a keyspace");
    }

    /** Returns the steps that replicate the keyspaces to each datacenter that can be the source of the rebuild. */
    private String alterSteps(List<String> keyspaces) {
        var sizes = run.nodes().stream()
                .filter(node -> !node.tokens().isEmpty())
                .collect(Collectors.groupingBy(
                        node -> node.location().datacenter(), TreeMap::new, Collectors.counting()));
        run.nodes().stream()
                .filter(node -> node.node().equals(failed.node()) && sizes.size() > 1)
                .forEach(node -> sizes.remove(node.location().datacenter()));
        boolean isFirst = run.steps().stream().noneMatch(step -> step.started().compareTo(attempt.started()) < 0);
        var steps = new ArrayList<String>();
        for (var keyspace : keyspaces) {
            sizes.forEach((datacenter, size) -> steps.add("{ "
                    + (isFirst && steps.isEmpty() ? "at: 0s" : "after: previous")
                    + ", do: alter, node: " + failed.node() + ", keyspace: " + keyspace + ", dc: " + datacenter
                    + ", replication_factor: " + Math.min(SYSTEM_REPLICAS, size) + " }"));
        }
        return String.join(", ", steps);
    }

    /** Cassandra's refusal says only that the node is no member. An eviction is refused by its coordinator. */
    private Optional<String> endSurvey() {
        return run.nodes().stream()
                .filter(any -> failed.failure().reason().contains("not a member of the token ring yet"))
                .filter(node -> node.node().equals(failed.node()) || EVICTIONS.contains(failed.operation()))
                .filter(this::wasInSurvey)
                .findFirst()
                .map(node -> node.node() + " runs with write_survey; put { after: previous, do: join, node: "
                        + node.node() + " } before " + subject());
    }

    /** Returns whether a node had completed its start before the attempt, and has not become NORMAL by itself. */
    private boolean wasInSurvey(NodeRun node) {
        boolean hasStarted = run.operations().stream()
                .filter(start -> start.node().equals(node.node()) && STARTS.contains(start.operation()))
                .filter(start -> start.started().compareTo(attempt.started()) <= 0)
                .reduce((earlier, later) -> later)
                .filter(start ->
                        start.outcome() == Outcome.COMPLETED && start.ended().compareTo(attempt.ended()) <= 0)
                .isPresent();
        boolean isWaiting = node.up() && SURVEY_STATES.contains(node.state());
        return hasStarted && (isWaiting || hasCompletedLater(node.node(), List.of("join")));
    }

    private Optional<String> overcome(InjectedStep fault) {
        boolean isRingSim = run.profile().equals(Optional.of(Profile.RINGSIM.toString()));
        boolean areSourcesLost = failed.failure().cause() == Cause.NO_SOURCE
                && failed.failure().nodes().stream().allMatch(node -> node.equals(failed.node()) || isEvicted(node));
        if (areSourcesLost && isRingSim && FORCIBLE.contains(failed.operation())) {
            return Optional.of(
                    "its sources are lost too; add force: true to " + subject() + ", and " + expectedLoss(subject()));
        }
        boolean isPermanent = fault.kind().equals(Crash.Kind.LOSE_DISK.word())
                || (fault.kind().equals(BitRot.NAME) && (!isRingSim || failed.isRetried()))
                || (isEvicted(failed.node()) && !EVICTIONS.contains(failed.operation()));
        if (isPermanent || areSourcesLost) {
            return Optional.of("if the failure is intended, add " + expectation() + orMoreReplicas());
        }
        var outages = outages();
        if (!outages.stream().allMatch(outage -> canEndByRestart(outage, fault))) {
            return Optional.of(endOutages(outages));
        }
        if (!needsEnd(fault)) {
            return retry();
        }
        boolean endsProcess =
                Stream.of(Crash.Kind.values()).anyMatch(kind -> kind.word().equals(fault.kind()));
        return Optional.of(
                "add " + (endsProcess ? "restart_after" : "for") + ": 1m to " + fault.label() + andRetry(", and "));
    }

    /** Returns the faults that kept the nodes of the failure down. Omits a node whose eviction had already begun. */
    private List<FaultRun> outages() {
        return run.faults().stream()
                .filter(fault -> fault.started().compareTo(attempt.ended()) <= 0 && outlastsAttempt(fault))
                .filter(fault -> failed.failure().nodes().stream()
                        .anyMatch(node -> fault.hadImpactOn(Impact.STOPPED, node) && !wasBeingEvicted(node)))
                .toList();
    }

    /**
     * Returns whether {@code restart_after} has ended an outage, or can be added to the blamed step. That key would also
     * restart a node that is to be evicted, and make a later start fail.
     */
    private boolean canEndByRestart(FaultRun outage, InjectedStep blamed) {
        if (laterStepFor(outage).isPresent()) {
            return false;
        }
        return faultsOf(blamed).anyMatch(outage::equals)
                ? faultsOf(blamed).noneMatch(this::hitsEvictedNode)
                : outage.ended().compareTo(run.virtualTime()) < 0;
    }

    /** Asks for the steps that end the outages. If they wait for the failed step, they wait for all of its retries. */
    private String endOutages(List<FaultRun> outages) {
        var steps = outages.stream()
                .map(outage -> laterStepFor(outage)
                        .map(step -> step.operation() + " " + step.node())
                        .orElse("start " + outage.target().nodes().getFirst()))
                .collect(Collectors.joining(" and "));
        return outages.stream().allMatch(outage -> outage.started().compareTo(attempt.started()) < 0)
                ? steps + " before " + subject() + orMoreReplicas()
                : steps + " at a fixed time (at:) after the fault" + andRetry(", and add ");
    }

    /** Returns the step that has started or evicted a stopped node after the failure. */
    private Optional<OperationRun> laterStepFor(FaultRun outage) {
        return run.operations().stream()
                .filter(step ->
                        step.operation().equals(OperationKind.START.toString()) || EVICTIONS.contains(step.operation()))
                .filter(step -> outage.target().nodes().contains(step.dead().orElse(step.node())))
                .filter(step -> step.started().compareTo(attempt.ended()) >= 0)
                .findFirst();
    }

    private String orMoreReplicas() {
        return FailedOperation.keyspaceWithoutSource(failed.failure())
                .filter(any -> failed.failure().cause() == Cause.NO_SOURCE)
                .map(keyspace -> ", or raise the replication factor of " + keyspace)
                .orElse("");
    }

    /** Returns whether a fault needs a duration. A step that ends it later may be waiting for the failed step. */
    private boolean needsEnd(InjectedStep step) {
        return faultsOf(step)
                .filter(fault -> fault.injection() == Fault.Injection.LASTING && step.isEndless())
                .anyMatch(fault -> outlastsAttempt(fault) && !hitsEvictedNode(fault));
    }

    private Stream<FaultRun> faultsOf(InjectedStep step) {
        return run.faults().stream()
                .filter(fault ->
                        fault.fault().equals(step.kind()) && fault.started().equals(step.at()));
    }

    private boolean outlastsAttempt(FaultRun fault) {
        return fault.ended().compareTo(attempt.ended()) >= 0;
    }

    private boolean hitsEvictedNode(FaultRun fault) {
        return fault.impact() == Impact.STOPPED
                && fault.target().nodes().stream().anyMatch(this::isEvicted);
    }

    private boolean isEvicted(NodeId node) {
        return evictionsOf(node).findAny().isPresent();
    }

    private boolean wasBeingEvicted(NodeId node) {
        return evictionsOf(node)
                .anyMatch(eviction ->
                        eviction.equals(attempt) || eviction.started().compareTo(attempt.ended()) < 0);
    }

    private Stream<OperationRun> evictionsOf(NodeId node) {
        return run.operations().stream()
                .filter(operation -> EVICTIONS.contains(operation.operation()))
                .filter(operation -> operation.dead().orElse(operation.node()).equals(node));
    }

    /** Asks for a retry, unless the change that is in the way never ends. */
    private Optional<String> awaitOtherChange() {
        return run.nodes().stream()
                .filter(node ->
                        node.up() && !node.node().equals(failed.node()) && UNFINISHED_STATES.contains(node.state()))
                .findFirst()
                .map(node -> node.node() + " stays " + node.state() + "; complete that change first, or add "
                        + expectation())
                .or(this::retry);
    }

    private Optional<String> retry() {
        return failed.isRetried() ? Optional.empty() : Optional.of("add " + retryKey());
    }

    private String andRetry(String conjunction) {
        return failed.isRetried() ? "" : conjunction + retryKey();
    }

    private String retryKey() {
        return "retry: 30s to " + subject();
    }

    private String subject() {
        return failed.operation() + " " + failed.node();
    }

    private String expectation() {
        return "{ operation: " + subject() + ", outcome: " + failed.outcome() + " } to expect";
    }

    private static String expectedLoss(String subject) {
        return "{ operation: " + subject + ", outcome: incomplete } and { documented_data_loss: true } to expect";
    }

    /** Asks for a repair of each replica that lacks data, and is running at the end. */
    private String repairsAndExpectation() {
        var running =
                run.nodes().stream().filter(NodeRun::up).map(NodeRun::node).toList();
        var nodes = unrepairedNodes().stream()
                .filter(running::contains)
                .map(NodeId::value)
                .collect(Collectors.joining(", "));
        var repair = "{ after: previous, do: repair, node: [" + nodes + "], retry: 30s } to the timeline, and ";
        var down = run.nodes().stream()
                .filter(node -> !node.up() && !node.tokens().isEmpty() && !isEvicted(node.node()))
                .map(NodeRun::node)
                .toList();
        var first = down.isEmpty() ? "" : "start, replace or remove " + down + ", which a repair needs. Then ";
        boolean isDamaged = !nodes.isEmpty()
                && run.faults().stream().anyMatch(fault -> fault.fault().equals(BitRot.NAME));
        return (nodes.isEmpty() ? "add " : first + "add " + repair)
                + expectation()
                + (isDamaged ? ". If too few replicas hold the damaged keys, that repair needs force: true" : "");
    }

    private boolean wasOvercome() {
        return failed.failure().cause() == Cause.MISSING_DATA
                ? unrepairedNodes().isEmpty()
                : hasCompletedLater(failed.node(), List.of(failed.operation(), "resume"));
    }

    private List<NodeId> unrepairedNodes() {
        var refills = List.of(OperationKind.REPAIR.toString(), OperationKind.REBUILD.toString());
        return failed.failure().nodes().stream()
                .filter(node -> !hasCompletedLater(node, refills))
                .toList();
    }

    private static Optional<OperationRun> attemptOf(RunResult run, FailedOperation failed) {
        return run.operations().stream()
                .filter(attempt -> attempt.operation().equals(failed.operation())
                        && attempt.node().equals(failed.node()))
                .filter(attempt -> !attempt.expected())
                .findFirst();
    }

    private boolean hasCompletedLater(NodeId node, List<String> operations) {
        return run.operations().stream()
                .filter(later -> later.node().equals(node) && operations.contains(later.operation()))
                .anyMatch(later ->
                        later.outcome() == Outcome.COMPLETED && later.started().compareTo(attempt.ended()) >= 0);
    }
}
