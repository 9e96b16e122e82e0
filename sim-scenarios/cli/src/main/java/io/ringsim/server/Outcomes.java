package io.ringsim.server;

import io.ringsim.operation.Operation;
import io.ringsim.report.Json;
import io.ringsim.scenario.Expectation;
import io.ringsim.verdict.FailedOperation;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Formats the outcome of an operation for the admin API. */
final class Outcomes {
    private Outcomes() {}

    static String json(Operation.Outcome outcome) {
        return json(outcome, /* isRepair= */ false);
    }

    static String json(Operation.Outcome outcome, boolean isRepair) {
        var fields = new LinkedHashMap<String, Object>();
        FailedOperation.failureOf(outcome).ifPresent(failure -> {
            fields.put("cause", failure.cause().name());
            fields.put("atFault", failure.nodes());
            remedyOf(failure, isRepair).ifPresent(remedy -> fields.put("remedy", remedy));
        });
        return json(Expectation.Outcome.of(outcome).word(), outcome.reason(), fields);
    }

    private static Optional<String> remedyOf(Operation.Failure failure, boolean isRepair) {
        var when = " on its host, once all replicas are up, replaced or removed";
        var again = ", and run the operation again";
        return failure.nodes().stream().findFirst().map(node -> switch (failure.cause()) {
            case CORRUPT_REPLICA -> "run ringsim admin repair --node " + node + when + again;
            case NO_HEALTHY_REPLICA ->
                "restore the files of " + failure.nodes()
                        + ", or accept the loss with ringsim admin repair --force --node " + node
                        + when;
            case MISSING_DATA ->
                isRepair
                        ? "the loss is accepted; load a backup if rows are missing"
                        : "run ringsim admin repair --node " + node + when;
            case DISK_FULL -> "free disk space on " + node + ", as with ringsim admin clear-snapshot" + again;
            case DISK_FAILED -> "check the disk of " + node + again;
            case NODE_DOWN, UNREACHABLE, STALLED, CORRUPT_TRANSFER ->
                "check " + failure.nodes() + " and the network between them with ringsim status" + again;
            default -> null;
        });
    }

    /** Returns the outcome of an operation on several nodes, which has failed if there is a problem. */
    static String json(List<String> problems) {
        return json(problems.isEmpty() ? "completed" : "failed", String.join("; ", problems));
    }

    /** Returns the outcome as one line of JSON. */
    static String json(String outcome, String reason) {
        return json(outcome, reason, Collections.emptyMap());
    }

    /** Returns the outcome and further fields as one line of JSON. */
    static String json(String outcome, String reason, Map<String, Object> results) {
        var fields = new LinkedHashMap<String, Object>();
        fields.put("schema", "ringsim/outcome/1");
        fields.put("outcome", outcome);
        fields.put("reason", reason);
        fields.putAll(results);
        return Json.compact(fields);
    }
}
