package io.ringsim.file;

import io.ringsim.scenario.Scenario;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A scenario with one value for each varied key.
 *
 * @param values the value of each varied key as YAML, in the order of the keys; empty if nothing is varied
 */
public record Variant(Scenario scenario, Map<String, String> values) {
    public Variant {
        values = Collections.unmodifiableMap(new LinkedHashMap<>(values));
    }

    /** Returns the values in the form {@code KEY=VALUE}, as {@code --set} accepts them. */
    public List<String> settings() {
        return values.entrySet().stream()
                .map(value -> value.getKey() + "=" + value.getValue())
                .toList();
    }

    /** Returns a name followed by the values in parentheses, or only the name if nothing is varied. */
    public String label(String name) {
        return values.isEmpty() ? name : name + " (" + String.join(", ", settings()) + ")";
    }
}
