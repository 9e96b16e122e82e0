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
 * Checks that no operation has left a replica empty. The check of token ranges cannot detect this case: a node that has
 * received only a few bytes still covers all its ranges. Only a comparison of sizes shows that the data is missing.
 */
public final class EmptyReplicas {
    private EmptyReplicas() {}

    /**
     * Adds a violation for each empty replica to the result of the check of token ranges. Returns that result unchanged if
     * it already has findings.
     *
     * @param operations the operations in the order in which they ended, because a later rebuild or repair refills a replica
     */
    public static CheckResult addTo(CheckResult rangeCheck, List<OperationFacts> operations) {
        if (!rangeCheck.violations().isEmpty() || !rangeCheck.tolerated().isEmpty()) {
            return rangeCheck;
        }
        var violationsByNode = new LinkedHashMap<NodeId, Violation>();
        for (var facts : operations) {
            var operation = facts.operation();
            if (facts.leavesEmptyReplicas()) {
                var sources = facts.emptySources().orElseThrow();
                for (var node : operation.hasRequestType(Alter.class) ? sources.nodes() : List.of(operation.node())) {
                    var message = node + " lacks data after " + operation.label() + ": " + sources.describe();
                    violationsByNode.put(node, Violation.of(ViolationKind.RANGE_MISSING, message, node));
                }
            } else if (operation.isCompleted() && operation.hasEffect(Effect.REFILLS_REPLICAS)) {
                violationsByNode.remove(operation.node());
            }
        }
        return new CheckResult(
                rangeCheck.examined(),
                List.copyOf(violationsByNode.values()),
                List.of(),
                rangeCheck.skipped(),
                rangeCheck.inapplicable());
    }
}
