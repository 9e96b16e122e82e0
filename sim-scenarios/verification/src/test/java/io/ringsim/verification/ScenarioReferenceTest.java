package io.ringsim.verification;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.ringsim.file.ScenarioSchema;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Generates the reference of scenario keys from the JSON Schema. */
class ScenarioReferenceTest {
    private static final List<String> MAPPINGS =
            List.of("ring", "datacenter", "import", "keyspace", "table", "model", "workload");
    private static final List<String> STEP_KEYS = List.of(
            "name",
            "at",
            "when",
            "after",
            "with",
            "wait",
            "repeat",
            "every",
            "gap",
            "wait_for_ring",
            "count",
            "if_present",
            "retry");
    private static final List<String> SECTIONS =
            Stream.concat(MAPPINGS.stream(), Stream.of("step", "expectation")).toList();

    private final StringBuilder page = new StringBuilder("""
        # Scenario keys

        <!-- Generated from the JSON Schema by ScenarioReferenceTest. Edit descriptions.properties or SettingTable instead. -->

        A scenario is a YAML file. An unknown key is an error. [Write a scenario](../guides/write-a-scenario.md) has complete examples, and `./ringsim validate --schema` prints the JSON Schema for your editor.

        """);

    @Test
    void theReferenceDescribesEveryKeyOfTheSchema() throws IOException {
        var schema = new ObjectMapper().readTree(ScenarioSchema.text());
        var types = schema.get("$defs");

        table("## Top level", rows(List.of(schema)));
        MAPPINGS.forEach(name -> table("## " + name, rows(List.of(types.get(name)))));
        steps(types);
        page.append(
                "### fault: a plug-in\n\nAny other name selects a [fault plug-in](plugins.md#fault). The other keys of the step are its options.\n\n");

        page.append("## expectation\n\nEach entry of `expect` has the keys of one of these tables.\n\n");
        for (var expectation : types.get("expectation").get("oneOf")) {
            table("### expect: " + expectation.get("properties").fieldNames().next(), rows(List.of(expectation)));
        }
        page.append("## Value types\n\n| type | description |\n|---|---|\n");
        types.properties().stream()
                .filter(type -> !SECTIONS.contains(type.getKey()))
                .forEach(type -> page.append(
                        "| " + type.getKey() + " | " + description(type.getKey(), type.getValue()) + " |\n"));

        Repository.assertGenerated("docs/reference/scenario.md", page);
    }

    /** An operation can have several forms in the schema. They share one table. */
    private void steps(JsonNode types) {
        var steps = types.get("step").get("oneOf").valueStream().toList();
        var common = rows(steps);
        common.keySet().retainAll(STEP_KEYS);
        table("## step\n\nEach step of the `timeline` has an operation (`do`) or a `fault`, and these keys:", common);
        for (var verb : List.of("do", "fault")) {
            var name = "/properties/" + verb + "/const";
            for (var kind : steps.stream()
                    .map(step -> step.at(name))
                    .filter(JsonNode::isTextual)
                    .distinct()
                    .toList()) {
                var forms = steps.stream()
                        .filter(step -> step.at(name).equals(kind))
                        .toList();
                var rows = rows(forms);
                rows.keySet().removeAll(STEP_KEYS);
                rows.remove(verb);
                table(
                        "### " + verb + ": " + kind.asText() + "\n\n"
                                + description(
                                        kind.asText(),
                                        forms.get(0).get("properties").get(verb)),
                        rows);
            }
        }
    }

    private void table(String heading, Map<String, String> rows) {
        page.append(heading).append("\n\n");
        if (!rows.isEmpty()) {
            page.append("| key | type | description |\n|---|---|---|\n");
            rows.forEach((key, cells) -> page.append("| `" + key + "` | " + cells + " |\n"));
            page.append('\n');
        }
    }

    /** Returns the cells of each key, with nested keys as dotted paths. A key is required if all forms require it. */
    private static Map<String, String> rows(List<JsonNode> forms) {
        var rows = new LinkedHashMap<String, String>();
        for (var form : forms) {
            for (var key : form.path("properties").properties()) {
                boolean required = forms.stream()
                        .allMatch(each -> each.path("required")
                                .valueStream()
                                .anyMatch(name -> name.asText().equals(key.getKey())));
                rows.putIfAbsent(
                        key.getKey(),
                        type(key.getValue()) + (required ? ", required" : "") + " | "
                                + description(key.getKey(), key.getValue()));
                rows(nested(key.getValue()).toList())
                        .forEach((inner, cells) -> rows.putIfAbsent(key.getKey() + "." + inner, cells));
            }
        }
        return rows;
    }

    private static Stream<JsonNode> nested(JsonNode schema) {
        if (schema.has("properties")) {
            return Stream.of(schema);
        }
        return Stream.concat(schema.path("anyOf").valueStream(), Stream.ofNullable(schema.get("additionalProperties")))
                .flatMap(ScenarioReferenceTest::nested);
    }

    private static String description(String key, JsonNode schema) {
        assertThat(schema.path("description").asText())
                .as("the description of " + key)
                .isNotBlank();
        return schema.get("description").asText();
    }

    private static String type(JsonNode schema) {
        if (schema.has("$ref")) {
            var name = schema.get("$ref").asText().replace("#/$defs/", "");
            return SECTIONS.contains(name) ? "[" + name + "](#" + name + ")" : name + range(schema);
        }
        if (schema.has("enum")) {
            return schema.get("enum")
                    .valueStream()
                    .map(value -> "`" + value.asText() + "`")
                    .distinct()
                    .collect(joining(", "));
        }
        if (schema.has("const")) {
            return schema.get("const").isBoolean()
                    ? "flag"
                    : "`" + schema.get("const").asText() + "`";
        }
        if (schema.has("anyOf")) {
            var alternatives = schema.get("anyOf")
                    .valueStream()
                    .map(ScenarioReferenceTest::type)
                    .distinct()
                    .toList();
            var first = alternatives.get(0);
            if (first.startsWith("integer") && alternatives.contains("string")) {
                return first; // the string is the same number with a suffix: 20k
            }
            return String.join(" or ", alternatives).replace(" or list of " + first, ", or a list of them");
        }
        if (schema.has("items")) {
            return "list of " + type(schema.get("items"));
        }
        if (schema.path("additionalProperties").has("$ref")) {
            return "map of " + type(schema.get("additionalProperties"));
        }
        var type = schema.path("type").isArray()
                ? schema.get("type").get(0).asText()
                : schema.path("type").asText();
        return type.replace("object", "mapping").replace("boolean", "flag") + range(schema);
    }

    private static String range(JsonNode schema) {
        return schema.has("maximum") && schema.get("maximum").asLong() < Integer.MAX_VALUE
                ? " " + schema.path("minimum").asText("0") + " to " + schema.get("maximum")
                : "";
    }
}
