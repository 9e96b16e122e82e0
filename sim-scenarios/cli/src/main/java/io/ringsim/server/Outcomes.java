package io.ringsim.server;

import io.ringsim.operation.Operation;
import io.ringsim.report.Json;
import io.ringsim.scenario.Expectation;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Formats the outcome of an operation for the admin API. */
final class Outcomes {
    private Outcomes() {}

    static String json(Operation.Outcome outcome) {
        return json(Expectation.Outcome.of(outcome).word(), outcome.reason());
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
