package io.ringsim.yaml;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The optional and required keys of a YAML mapping, from which the published JSON Schema is generated.
 *
 * <p>The type of a key is either the name of a schema definition or inline JSON.
 *
 * @param rules additional constraints in JSON, all of which must hold
 */
public record MappingSchema(Map<String, String> keys, List<String> required, List<String> rules) {
    /** The schema of a mapping without keys. */
    public static final MappingSchema EMPTY = new MappingSchema(new LinkedHashMap<>(), List.of(), List.of());

    /** Returns a copy with an additional optional key. */
    public MappingSchema optionalKey(String key, String type) {
        var extendedKeys = new LinkedHashMap<>(keys);
        extendedKeys.put(key, type);
        return new MappingSchema(extendedKeys, required, rules);
    }

    /** Returns a copy with an additional required key. */
    public MappingSchema requiredKey(String key, String type) {
        return new MappingSchema(optionalKey(key, type).keys, append(required, key), rules);
    }

    /** Returns a copy with an additional constraint, such as {@code exactlyOne("at", "when")}. */
    public MappingSchema where(String rule) {
        return new MappingSchema(keys, required, append(rules, rule));
    }

    private static List<String> append(List<String> names, String name) {
        var extended = new ArrayList<>(names);
        extended.add(name);
        return List.copyOf(extended);
    }

    /** Returns a copy with the keys and constraints of the other schema appended. */
    public MappingSchema and(MappingSchema other) {
        var mergedKeys = new LinkedHashMap<>(keys);
        mergedKeys.putAll(other.keys);
        return new MappingSchema(
                mergedKeys,
                Stream.concat(required.stream(), other.required.stream()).toList(),
                Stream.concat(rules.stream(), other.rules.stream()).toList());
    }

    /** Returns a constraint that requires exactly one of the keys. */
    public static String exactlyOne(String... keys) {
        return "{ \"oneOf\": " + requireEach(keys) + " }";
    }

    /** Returns a constraint that requires at least one of the keys. */
    public static String anyOf(String... keys) {
        return "{ \"anyOf\": " + requireEach(keys) + " }";
    }

    private static String requireEach(String... keys) {
        return jsonArray(Stream.of(keys).map(key -> "{ \"required\": " + stringArray(List.of(key)) + " }"));
    }

    /** Returns an enum type with the given values. */
    public static String enumOf(List<String> words) {
        return "{ \"enum\": " + stringArray(words) + " }";
    }

    /** Returns a type that accepts the values of both types. */
    public static String either(String type, String other) {
        return "{ \"anyOf\": " + jsonArray(Stream.of(type(type), type(other))) + " }";
    }

    /** Returns a type that accepts one value of the given type, or a list of at least one. */
    public static String oneOrMore(String type) {
        return either(type, "{ \"type\": \"array\", \"minItems\": 1, \"items\": " + type(type) + " }");
    }

    private static String stringArray(List<String> texts) {
        return jsonArray(texts.stream().map(text -> "\"" + text + "\""));
    }

    private static String jsonArray(Stream<String> items) {
        return items.collect(Collectors.joining(", ", "[ ", " ]"));
    }

    /** Returns the JSON Schema of the mapping. */
    public String json() {
        var properties = properties();
        var schema = "{ \"type\": \"object\", \"additionalProperties\": false, \"properties\": { " + properties
                + " }, \"required\": " + stringArray(required);
        return schema + (rules.isEmpty() ? "" : ", \"allOf\": " + jsonArray(rules.stream())) + " }";
    }

    /** Returns the members of the schema's {@code properties} object, without braces. */
    public String properties() {
        return keys.entrySet().stream()
                .map(key -> "\"" + key.getKey() + "\": " + type(key.getValue()))
                .collect(Collectors.joining(", "));
    }

    private static String type(String type) {
        return type.startsWith("{") ? type : "{ \"$ref\": \"#/$defs/" + type + "\" }";
    }
}
