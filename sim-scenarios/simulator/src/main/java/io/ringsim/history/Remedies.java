package io.ringsim.history;

import io.ringsim.history.RunResult.NodeRun;
import io.ringsim.history.RunResult.OperationRun;
import io.ringsim.host.setting.Profile;
import io.ringsim.operation.Operation.Cause;
import io.ringsim.operation.OperationKind;
import io.ringsim.ring.NodeId;
import io.ringsim.scenario.Expectation.Outcome;
import io.ringsim.scenario.Fault;
import io.ringsim.scenario.fault.BitRot;
import io.ringsim.scenario.fault.Crash;
import io.ringsim.verdict.FailedOperation;
import io.ringsim.verdict.FailedOperation.InjectedStep;
import io.ringsim.verdict.ViolationKind;
import io.ringsim.verdict.Warning;
import io.ringsim.verdict.WarningKind;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Chooses the change to a scenario that overcomes its failed operation. The choice depends on the whole run, so that it
 * never asks for what the scenario already does, for the end of a fault that has ended, or for a step on a dead node.
 */
record Remedies(RunResult run, FailedOperation failed) {
    static Optional<String> of(RunResult run) {
        boolean isProvoked = run.failedOperation()
                .flatMap(FailedOperation::origin)
                .flatMap(FailedOperation.Origin::fault)
                .isPresent();
        boolean isExpectation = run.failure()
                .filter(failure -> failure.kind() == ViolationKind.EXPECTATION_NOT_MET)
                .isPresent();
        return run.failedOperation()
                .flatMap(failed -> new Remedies(run, failed).choose())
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
            case CONCURRENT_CHANGE, RANGES_MOVING -> retry();
            case DISK_FULL ->
                fault.isEmpty() ? Optional.of("use larger disks (model.disk.capacity)") : overcome(fault.get());
            default -> fault.flatMap(this::overcome);
        };
    }

    private Optional<String> overcome(InjectedStep fault) {
        boolean isForcible = failed.failure().cause() == Cause.NO_SOURCE
                && run.profile().equals(Optional.of(Profile.RINGSIM.toString()))
                && List.of(OperationKind.REPLACE.toString(), OperationKind.REMOVE.toString())
                        .contains(failed.operation());
        if (isForcible
                && failed.failure().nodes().stream().allMatch(node -> node.equals(failed.node()) || isEvicted(node))) {
            var subject = failed.operation() + " " + failed.node();
            return Optional.of(
                    "its sources are lost too; add force: true to " + subject + ", and " + expectedLoss(subject));
        }
        boolean isRepairable = run.profile().equals(Optional.of(Profile.RINGSIM.toString())) && !failed.isRetried();
        boolean isPermanent = fault.kind().equals(Crash.Kind.LOSE_DISK.word())
                || (fault.kind().equals(BitRot.NAME) && !isRepairable);
        if (isPermanent) {
            return Optional.of("if the failure is intended, add " + expectation());
        }
        if (!needsEnd(fault)) {
            return retry();
        }
        boolean endsProcess =
                Stream.of(Crash.Kind.values()).anyMatch(kind -> kind.word().equals(fault.kind()));
        return Optional.of("add " + (endsProcess ? "restart_after" : "for") + ": 1m to " + fault.label()
                + (failed.isRetried() ? "" : ", and " + retryKey()));
    }

    /** Returns whether a fault has lasted as long as the run, and no step has evicted the node that it has stopped. */
    private boolean needsEnd(InjectedStep step) {
        return run.faults().stream()
                .filter(fault ->
                        fault.fault().equals(step.kind()) && fault.started().equals(step.at()))
                .filter(fault -> fault.injection() == Fault.Injection.LASTING && step.isEndless())
                .filter(fault -> fault.ended().compareTo(run.virtualTime()) >= 0)
                .anyMatch(fault -> fault.target().nodes().stream().noneMatch(this::isEvicted));
    }

    private boolean isEvicted(NodeId node) {
        var evictions = Stream.of(OperationKind.REMOVE, OperationKind.ASSASSINATE, OperationKind.REPLACE)
                .map(OperationKind::toString)
                .toList();
        return run.operations().stream()
                .filter(operation -> evictions.contains(operation.operation()))
                .anyMatch(operation -> operation.dead().orElse(operation.node()).equals(node));
    }

    private Optional<String> retry() {
        return failed.isRetried() ? Optional.empty() : Optional.of("add " + retryKey());
    }

    private String retryKey() {
        return "retry: 30s to " + failed.operation() + " " + failed.node();
    }

    private String expectation() {
        return "{ operation: " + failed.operation() + " " + failed.node() + ", outcome: " + failed.outcome()
                + " } to expect";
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

    private boolean hasCompletedLater(NodeId node, List<String> operations) {
        var failedAt = run.operations().stream()
                .filter(attempt -> attempt.operation().equals(failed.operation())
                        && attempt.node().equals(failed.node()))
                .filter(attempt -> !attempt.expected())
                .map(OperationRun::ended)
                .findFirst()
                .orElse(Duration.ZERO);
        return run.operations().stream()
                .filter(later -> later.node().equals(node) && operations.contains(later.operation()))
                .anyMatch(later ->
                        later.outcome() == Outcome.COMPLETED && later.started().compareTo(failedAt) >= 0);
    }
}
