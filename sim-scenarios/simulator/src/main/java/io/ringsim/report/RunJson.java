package io.ringsim.report;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.ringsim.explain.Offender;
import io.ringsim.history.RunResult;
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
     * Parses the JSON of a run, and checks its schema version.
     *
     * @throws RunFolderException if the text is corrupt or has another schema version
     */
    static JsonNode parse(String file, String text) {
        JsonNode run = Json.parse(file, text);
        String schema = Json.bind(file, run, Header.class).schema();
        if (!schema.equals(SCHEMA)) {
            throw RunFolderException.badInput(
                    file,
                    "has the unsupported schema \"" + schema + "\"",
                    "this version reads " + SCHEMA + ", so run the scenario again");
        }
        return run;
    }

    /**
     * Returns the result that {@link #parse} has read.
     *
     * @param nodes the ring at the end of the run, which is stored with the events and not in this JSON
     * @throws RunFolderException if a field is missing or invalid
     */
    static RunResult bind(String file, JsonNode run, List<RunResult.NodeRun> nodes) {
        var nodeArray = ((ObjectNode) run).putArray("nodes");
        nodes.forEach(nodeArray::addPOJO);
        return Json.bind(file, run, RunResult.class);
    }

    /** Returns the name of an enum constant in lower case, as it appears in JSON. */
    public static String lowerCaseName(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }
}
