package io.ringsim.history;

import io.ringsim.data.Amounts;
import io.ringsim.history.RunResult.OperationRun;
import io.ringsim.operation.Operation.Cause;
import io.ringsim.operation.OperationKind;
import io.ringsim.ring.NodeId;
import io.ringsim.scenario.Expectation.Outcome;
import io.ringsim.scenario.Impact;
import io.ringsim.verdict.Violation;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Chooses the change to a scenario that overcomes a failure which names no failed operation. See {@link Remedies}. */
final class CheckRemedies {
    private static final List<Impact> GOSSIP_BLOCKERS =
            List.of(Impact.MEMBERSHIP_MESSAGES, Impact.PARTITION, Impact.HOLD, Impact.LOSS);

    private CheckRemedies() {}

    static Optional<String> of(RunResult run, Violation failure) {
        return switch (failure.kind()) {
            case WRONG_MEMBERSHIP ->
                failure.nodes().stream()
                        .findFirst()
                        .flatMap(node -> lastChange(run, node, failure.cause()))
                        .filter(change -> change.outcome() == Outcome.COMPLETED)
                        .flatMap(change -> announce(run, change));
            case EXPECTATION_NOT_MET -> startSeed(run, failure.subject());
            default -> Optional.empty();
        };
    }

    /** Returns the node's last operation of the class that the cause of a membership violation names. */
    private static Optional<OperationRun> lastChange(RunResult run, NodeId node, String cause) {
        List<OperationKind> kinds = switch (cause) {
            case "departure" -> List.of(OperationKind.DECOMMISSION, OperationKind.REMOVE, OperationKind.ASSASSINATE);
            case "join" -> List.of(OperationKind.BOOTSTRAP, OperationKind.REPLACE);
            case "move" -> List.of(OperationKind.MOVE);
            default -> List.of();
        };
        return run.operations().stream()
                .filter(change -> change.node().equals(node) && kinds.stream().anyMatch(kind -> is(kind, change)))
                .reduce((earlier, later) -> later);
    }

    /** Asks that the peers learn of a completed change. Without a fault in the way, the violation is a bug. */
    private static Optional<String> announce(RunResult run, OperationRun change) {
        var faults = run.faults().stream()
                .filter(fault -> GOSSIP_BLOCKERS.contains(fault.impact()))
                .filter(fault -> fault.started().compareTo(change.ended()) <= 0
                        && fault.ended().compareTo(change.ended()) >= 0)
                .map(fault -> fault.fault() + " at " + Amounts.duration(fault.started()))
                .distinct()
                .collect(Collectors.joining(" and "));
        if (faults.isEmpty()) {
            return Optional.empty();
        }
        var subject = change.operation() + " " + change.node();
        var removal = is(OperationKind.DECOMMISSION, change)
                ? ", or add { after: previous, do: remove, node: " + change.node() + " } after " + subject
                : "";
        return Optional.of("gossip could not announce the change; end " + faults + " (for:) well before " + subject
                + " ends at " + Amounts.duration(change.ended()) + removal);
    }

    /** The node's later join excuses a start that has timed out, so only an expectation reports that start. */
    private static Optional<String> startSeed(RunResult run, String expectation) {
        return run.operations().stream()
                .filter(start -> is(OperationKind.START, start))
                .filter(start -> expectation.startsWith("start " + start.node() + " completes"))
                .reduce((earlier, later) -> later)
                .filter(start -> start.failure().stream().anyMatch(failure -> failure.cause() == Cause.UNREACHABLE))
                .map(start -> "no seed answered " + start.node() + "; start a seed, or end the fault that cuts it off,"
                        + " before start " + start.node());
    }

    private static boolean is(OperationKind kind, OperationRun operation) {
        return operation.operation().equals(kind.toString());
    }
}
