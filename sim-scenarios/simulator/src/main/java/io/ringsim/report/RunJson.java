package io.ringsim.report;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.ringsim.explain.Offender;
import io.ringsim.history.RunResult;
import io.ringsim.scenario.Fault;
import io.ringsim.scenario.Impact;
import io.ringsim.verdict.CheckResult;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** The JSON form of a run's result, as printed by {@code run --format json} and stored in {@code verdict.json}. */
public final class RunJson {
    private static final String SCHEMA = "ringsim/run/1";

    private RunJson() {}

    record Document(String schema, @JsonUnwrapped RunResult run, Optional<Offender> offending) {
        Document(RunResult run) {
            this(SCHEMA, run, Offender.first(run));
        }
    }

    record Header(String schema) {}

    /** Returns the run as indented JSON that ends with a line feed. */
    public static String pretty(RunResult run) {
        return Json.pretty(new Document(run));
    }

    /** Returns the run as one line of JSON, without a line feed. */
    public static String compact(RunResult run) {
        return Json.compact(new Document(run));
    }

    /**
     * Parses the JSON of a run.
     *
     * @param nodes the ring at the end of the run, which is stored with the events and not in this JSON
     * @throws RunFolderException if the text is corrupt or has another schema version
     */
    static RunResult read(String file, String text, List<RunResult.NodeRun> nodes) {
        JsonNode run = Json.parse(file, text);
        String schema = Json.bind(file, run, Header.class).schema();
        if (!schema.equals(SCHEMA)) {
            throw RunFolderException.badInput(
                    file, "has the unsupported schema \"" + schema + "\"", "this version reads " + SCHEMA);
        }
        run.path("operations").forEach(RunJson::upgrade);
        run.path("invariants").forEach(RunJson::upgradeInvariant);
        run.path("expectations").forEach(RunJson::upgradeExpectation);
        run.path("faults").forEach(RunJson::upgradeFault);
        upgradeOffender(run);
        if (run.path("clients") instanceof ObjectNode clients) { // older run folders have no rows per kind of request
            clients.withArrayProperty("requests");
            clients.withArrayProperty("latencies");
        }
        nodes.forEach(((ObjectNode) run).putArray("nodes")::addPOJO);
        return Json.bind(file, run, RunResult.class);
    }

    /** Adds the fields that older run folders lack: {@code expected}, and the node and plan of each session. */
    private static void upgrade(JsonNode stored) {
        if (stored instanceof ObjectNode operation) {
            boolean completed = operation.path("outcome").asText().equals("completed");
            operation.putIfAbsent("expected", BooleanNode.valueOf(completed));
            for (JsonNode each : operation.path("sessions")) {
                if (each instanceof ObjectNode session && operation.has("node")) {
                    session.putIfAbsent("node", operation.get("node"));
                    session.putIfAbsent("plan", session.textNode(""));
                }
            }
        }
    }

    /** Adds the fields that older run folders lack. They list only the checks that ran, and count only evaluations. */
    private static void upgradeInvariant(JsonNode stored) {
        if (stored instanceof ObjectNode invariant && !invariant.has("status")) {
            var status = invariant.path("violations").isEmpty() ? CheckResult.Status.PASSED : CheckResult.Status.FAILED;
            invariant.put("status", status.toString());
            invariant.put("examined", invariant.path("checks").asLong());
            invariant.put("unit", "evaluation").put("reason", "").put("expected", false);
            invariant.putArray("tolerated");
        }
    }

    /** Restores the one location that older run folders have, so that {@code explain} finds their offending key. */
    private static void upgradeOffender(JsonNode run) {
        var offender = run.path("offending");
        for (JsonNode stored : run.path("invariants")) {
            if (stored instanceof ObjectNode check
                    && check.path("name").equals(offender.path("check"))
                    && !check.has("locations")) {
                check.putObject("locations").set("0", offender);
            }
        }
    }

    /** Adds the status, which older run folders lack. They list only the expectations that were decided. */
    private static void upgradeExpectation(JsonNode stored) {
        if (stored instanceof ObjectNode expectation && !expectation.has("status")) {
            var status = expectation.path("passed").asBoolean() ? CheckResult.Status.PASSED : CheckResult.Status.FAILED;
            expectation.put("status", status.toString());
        }
    }

    /**
     * Adds the fields that the faults of version 0.1.0 lack, in the verdict or in an event. The names are those of that
     * version which the player draws specially, so a new fault needs no entry.
     */
    static void upgradeFault(JsonNode stored) {
        if (stored instanceof ObjectNode fault && !fault.has("impact")) {
            var impact = switch (fault.path("fault").asText()) {
                case "crash" -> Impact.STOPPED;
                case "down" -> Impact.DOWN;
                case "pause" -> Impact.PAUSED;
                case "partition" -> Impact.PARTITION;
                case "hold" -> Impact.HOLD;
                case "slow-disk", "stuck-disk", "hung-disk", "disk-full" -> Impact.DISK;
                case "corrupt-file" -> Impact.FILES;
                default -> Impact.NONE;
            };
            var injection = impact == Impact.FILES ? Fault.Injection.INSTANT : Fault.Injection.LASTING;
            fault.put("target", "").put("impact", impact.name()).put("injection", injection.name());
        }
    }

    /** Returns the name of an enum constant in lower case, as it appears in JSON. */
    public static String word(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }
}
