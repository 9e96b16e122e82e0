package io.ringsim.check.operation;

import io.ringsim.history.OperationFacts;
import io.ringsim.operation.Alter;
import io.ringsim.operation.OperationKind.Effect;
import io.ringsim.ring.NodeId;
import io.ringsim.verdict.CheckResult;
import io.ringsim.verdict.Violation;
import io.ringsim.verdict.ViolationKind;
import java.util.LinkedHashMap;
import java.util.List;

/**
 * Checks that no operation has left a replica empty. A node that starts with a few bytes covers all its ranges, so the
 * check of the ranges passes, and only a comparison of sizes shows that the data is missing.
 */
public final class EmptyReplicas {
    private EmptyReplicas() {}

    /**
     * Returns the result of the check of the ranges, with a violation for each empty replica if that check has found nothing.
     *
     * @param operations the operations in the order of their ends; a later rebuild or repair fills a replica
     */
    public static CheckResult addTo(CheckResult ranges, List<OperationFacts> operations) {
        if (!ranges.violations().isEmpty() || !ranges.tolerated().isEmpty()) {
            return ranges;
        }
        var lacking = new LinkedHashMap<NodeId, Violation>();
        for (var facts : operations) {
            var operation = facts.operation();
            if (facts.leavesEmptyReplicas()) {
                var sources = facts.emptySources().orElseThrow();
                for (var node : operation.is(Alter.class) ? sources.nodes() : List.of(operation.node())) {
                    var message = node + " lacks data after " + operation.label() + ": " + sources.describe();
                    lacking.put(node, Violation.of(ViolationKind.RANGE_MISSING, message, node));
                }
            } else if (operation.isCompleted() && operation.has(Effect.REFILLS_REPLICAS)) {
                lacking.remove(operation.node());
            }
        }
        return new CheckResult(
                ranges.examined(), List.copyOf(lacking.values()), List.of(), ranges.skipped(), ranges.inapplicable());
    }
}
