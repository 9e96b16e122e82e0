package io.ringsim.verification;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toList;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.ringsim.file.ScenarioSchema;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Generates the reference of scenario keys from the JSON Schema. Keys that several steps share are described once. */
class ScenarioReferenceTest {
    /** A definition of the schema, and when a scenario needs it. */
    private record Section(String name, String use) {}

    /** A key of a mapping. Nested keys have dotted names. */
    private record Key(String name, String type, boolean isRequired, String description) {
        String line() {
            return "- `" + name + "` (" + type + (isRequired ? ", required" : "") + "): " + description + "\n";
        }
    }

    /** An operation or fault with one meaning. {@code do: alter} has two, and so two of these. */
    private record Step(String heading, String description) {}

    private static final List<Section> MAPPINGS = List.of(
            new Section("ring", "A cluster that you describe by hand."),
            new Section("datacenter", "An entry of `datacenters`."),
            new Section("import", "Your own cluster."),
            new Section("keyspace", "An entry of `keyspaces`."),
            new Section(
                    "table",
                    "Give a table a size (`data_per_node` or `data`) to measure the streaming of terabytes. Give it"
                            + " `rows` to check the data, or to run clients. A ring can have both kinds."),
            new Section("table_files", "An entry of `node_files`."),
            new Section("model", "The `cassandra.yaml` and the hardware of your cluster."),
            new Section(
                    "workload",
                    "Clients that measure latencies and errors, and"
                            + " [check every response](checks.md#what-clients-check)."),
            new Section(
                    "arrival",
                    "These keys select a message, for [`when`](faults.md#start-a-step-at-a-message) or for [a fault](faults.md#select-messages)."));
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
    private static final List<String> SECTIONS = Stream.concat(
                    MAPPINGS.stream().map(Section::name), Stream.of("step", "expectation"))
            .toList();

    /** A longer list of values is left to the description. Only {@code drawn} has one, with the keys of {@code model}. */
    private static final int LISTED_VALUES_MAX = 40;

    /** The consistency levels that all requests accept. The page lists them once, as the type {@code level}. */
    private static final String LEVELS =
            "`ONE`, `TWO`, `THREE`, `QUORUM`, `ALL`, `LOCAL_QUORUM`, `EACH_QUORUM`, `LOCAL_ONE`";

    private final StringBuilder page = new StringBuilder("""
        # Scenario keys

        <!-- Generated from the JSON Schema by ScenarioReferenceTest. Edit descriptions.properties or SettingTable instead. -->

        Each key of [a scenario](../guides/write-a-scenario.md) has its [type](#value-types) in parentheses. An unknown key is an error, and `./ringsim validate --schema` prints the JSON Schema for your editor.

        """);

    @Test
    void theReferenceDescribesEveryKeyOfTheSchema() throws IOException {
        var schema = new ObjectMapper().readTree(ScenarioSchema.text());
        var types = schema.get("$defs");

        list("## Top level", keys(List.of(schema)));
        for (var section : MAPPINGS) {
            list("## " + section.name() + "\n\n" + section.use(), keys(List.of(types.get(section.name()))));
        }
        steps(types);
        list("""
            ## expectation

            An entry of `expect` adds to the [checks of every run](checks.md): `{ operation: bootstrap n7, outcome: completed, within: 1h }` or `{ p99: 50ms, during: bootstrap n7 }`.""", keys(types.at("/expectation/oneOf").valueStream().toList()));
        page.append("## Value types\n\n- level: A consistency level: " + LEVELS + ".\n");
        types.properties().stream()
                .filter(type -> !SECTIONS.contains(type.getKey()))
                .forEach(type ->
                        page.append("- " + type.getKey() + ": " + description(type.getKey(), type.getValue()) + "\n"));

        Repository.assertGenerated("docs/reference/scenario.md", page);
    }

    private void steps(JsonNode types) {
        var forms = types.at("/step/oneOf").valueStream().toList();
        list(
                "## step\n\nEach step of the [`timeline`](timeline.md) has an operation (`do`) or a `fault`. These keys"
                        + " say when and how often it runs:",
                keys(forms).stream()
                        .filter(key -> STEP_KEYS.contains(key.name()))
                        .toList());

        var steps = keysOfSteps(forms);
        var selectors = keys(List.of(types.get("arrival")));
        var shared = sharedKeys(steps.values().stream()
                .flatMap(List::stream)
                .filter(key -> !isDescribedIn(selectors, key))
                .toList());
        list("### Shared keys\n\nThe steps below name the keys of this list that they accept.", shared);

        var settings = keys(List.of(types.get("model")));
        var headings = steps.keySet().stream().map(Step::heading).distinct().toList();
        for (var heading : headings) {
            page.append("### " + heading + "\n\n");
            steps.forEach((step, keys) -> {
                if (step.heading().equals(heading)) {
                    step(step, keys, shared, settings, selectors);
                }
            });
        }
        page.append("### fault: a plug-in\n\nAny other name selects a [fault plug-in]"
                + "(../guides/write-a-plugin.md#the-nine-kinds). The other keys of the step are its options.\n\n");
    }

    /** Describes the keys that only this step has, and names those that are described elsewhere. */
    private void step(Step step, List<Key> keys, List<Key> shared, List<Key> settings, List<Key> selectors) {
        var ofShared = keys.stream().filter(key -> isDescribedIn(shared, key)).toList();
        var ofModel = keys.stream().filter(key -> isDescribedIn(settings, key)).toList();
        var ofArrival =
                keys.stream().filter(key -> isDescribedIn(selectors, key)).toList();
        var own = new ArrayList<>(keys);
        own.removeAll(ofShared);
        own.removeAll(ofModel);
        own.removeAll(ofArrival);
        list(
                step.description()
                        + names("Keys", ofShared)
                        + names("Keys of [`model`](#model)", ofModel)
                        + names("Keys of [`arrival`](#arrival)", ofArrival),
                own);
    }

    /** The description of a setting in {@code model} continues with its default. */
    private static boolean isDescribedIn(List<Key> others, Key key) {
        return others.stream()
                .anyMatch(other ->
                        other.name().equals(key.name()) && other.description().startsWith(key.description()));
    }

    private static String names(String label, List<Key> keys) {
        if (keys.isEmpty()) {
            return "";
        }
        return keys.stream()
                .map(key -> "`" + key.name() + "`" + (key.isRequired() ? " (required)" : ""))
                .collect(joining(", ", " " + label + ": ", "."));
    }

    /** Returns the keys of each operation and then of each fault, without those of all steps. */
    private static Map<Step, List<Key>> keysOfSteps(List<JsonNode> forms) {
        var formsOfSteps = new LinkedHashMap<Step, List<JsonNode>>();
        for (var verb : List.of("do", "fault")) {
            for (var form : forms) {
                var kind = form.path("properties").path(verb);
                if (kind.has("const")) {
                    var heading = verb + ": " + kind.get("const").asText();
                    formsOfSteps
                            .computeIfAbsent(new Step(heading, description(heading, kind)), any -> new ArrayList<>())
                            .add(form);
                }
            }
        }
        var steps = new LinkedHashMap<Step, List<Key>>();
        formsOfSteps.forEach((step, own) -> steps.put(
                step,
                keys(own).stream()
                        .filter(key ->
                                !STEP_KEYS.contains(key.name()) && !key.name().matches("do|fault"))
                        .toList()));
        return steps;
    }

    /** Returns each key in its most frequent meaning, if several steps have that meaning. */
    private static List<Key> sharedKeys(List<Key> all) {
        var shared = new ArrayList<Key>();
        for (var name : all.stream().map(Key::name).distinct().sorted().toList()) {
            var meanings = all.stream()
                    .filter(key -> key.name().equals(name))
                    .collect(groupingBy(Key::description, LinkedHashMap::new, toList()));
            var uses = Collections.max(meanings.values(), Comparator.comparingInt(List::size));
            if (uses.size() > 1) {
                var types = uses.stream().map(Key::type).distinct().toList();
                var type = types.stream()
                        .filter(narrow ->
                                types.stream().noneMatch(wide -> !wide.equals(narrow) && wide.contains(narrow)))
                        .collect(joining(" or "));
                shared.add(new Key(name, type, false, uses.get(0).description()));
            }
        }
        return shared;
    }

    private void list(String introduction, List<Key> keys) {
        page.append(introduction).append("\n\n");
        if (!keys.isEmpty()) {
            keys.forEach(key -> page.append(key.line()));
            page.append('\n');
        }
    }

    /** Returns the keys of all forms, with their nested keys. A key is required if all forms require it. */
    private static List<Key> keys(List<JsonNode> forms) {
        var keys = new LinkedHashMap<String, Key>();
        for (var form : forms) {
            for (var property : form.path("properties").properties()) {
                var name = property.getKey();
                var schema = property.getValue();
                boolean isRequired = forms.stream()
                        .allMatch(each -> each.path("required")
                                .valueStream()
                                .anyMatch(required -> required.asText().equals(name)));
                keys.putIfAbsent(name, new Key(name, type(schema), isRequired, description(name, schema)));
                for (var inner : keys(nested(schema).toList())) {
                    var path = name + "." + inner.name();
                    keys.putIfAbsent(path, new Key(path, inner.type(), inner.isRequired(), inner.description()));
                }
            }
        }
        return List.copyOf(keys.values());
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
        if (schema.path("enum").size() > LISTED_VALUES_MAX) {
            return "word";
        }
        if (schema.has("enum")) {
            return schema.get("enum")
                    .valueStream()
                    .map(value -> "`" + value.asText() + "`")
                    .distinct()
                    .collect(joining(", "))
                    .replace(LEVELS, "level");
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
            return String.join(" or ", alternatives).replace(" or list of " + first, ", or a list");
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
                ? " " + schema.path("minimum").asText("0") + ".." + schema.get("maximum")
                : "";
    }
}
