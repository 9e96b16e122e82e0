package io.ringsim.cli.run;

import static java.util.Objects.requireNonNull;

import io.ringsim.input.Problems;
import io.ringsim.input.Source;
import io.ringsim.yaml.Yaml;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Generates the built-in scenarios that cross operations with faults. The definition explains its own format. */
final class FaultMatrix {
    private static final Pattern VARIABLE = Pattern.compile("\\$([a-z]+)");

    private FaultMatrix() {}

    /** Returns the text of each scenario by its name, which has the form {@code suite/operation-fault-target-table}. */
    static Map<String, String> generate(Source source) {
        var definition = (Yaml.Mapping) Yaml.read(source, new Problems()).orElseThrow();
        Map<String, Map<String, String>> cells = Collections.singletonMap("", textsOf(definition));
        for (var axis : definition.child("axes").entries().keySet()) {
            cells = cross(cells, definition.child("axes").child(axis));
        }
        var scenarios = new LinkedHashMap<String, String>();
        cells.forEach((cell, values) -> {
            var rule = findRule(definition.child("cells"), cell);
            if (!rule.containsKey("excluded")) {
                values.putAll(textsOf(definition.child("outcomes").child(rule.getOrDefault("outcome", ""))));
                values.putAll(rule);
                values.put("cell", cell);
                scenarios.put(values.get("suite") + "/" + cell, expand("$scenario", values));
            }
        });
        return scenarios;
    }

    private static Map<String, Map<String, String>> cross(Map<String, Map<String, String>> cells, Yaml.Mapping axis) {
        var crossed = new LinkedHashMap<String, Map<String, String>>();
        cells.forEach((cell, values) -> {
            for (var choice : axis.entries().keySet()) {
                var combined = new LinkedHashMap<>(values);
                combined.putAll(textsOf(axis.child(choice)));
                crossed.put(cell.isEmpty() ? choice : cell + "-" + choice, combined);
            }
        });
        return crossed;
    }

    private static Map<String, String> findRule(Yaml.Mapping rules, String cell) {
        for (var pattern : rules.entries().keySet()) {
            if (cell.matches(pattern)) {
                return textsOf(rules.child(pattern));
            }
        }
        throw new IllegalStateException(cell + " has no outcome, and is not excluded");
    }

    private static Map<String, String> textsOf(Yaml.Mapping mapping) {
        var texts = new LinkedHashMap<String, String>();
        mapping.entries().forEach((key, entry) -> {
            if (entry.value() instanceof Yaml.Scalar scalar) {
                texts.put(key, scalar.text());
            }
        });
        return texts;
    }

    private static String expand(String template, Map<String, String> values) {
        return VARIABLE.matcher(template)
                .replaceAll(variable ->
                        Matcher.quoteReplacement(expand(requireNonNull(values.get(variable.group(1))), values)));
    }
}
