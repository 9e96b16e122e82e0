package io.ringsim.operation;

import io.ringsim.input.MalformedTextException;
import io.ringsim.input.Suggestion;
import io.ringsim.input.Units;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Partitioner;
import io.ringsim.ring.TokenRange;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Validates the field values of a {@link RequestForm} against the target cluster. */
public record FormValues(Partitioner partitioner, List<String> datacenters, List<String> keyspaces) {
    public FormValues {
        datacenters = List.copyOf(datacenters);
        keyspaces = List.copyOf(keyspaces);
    }

    /**
     * Validates the value of a field, and returns it with its lists, durations and ranges in canonical form.
     *
     * @throws MalformedTextException if the value is invalid
     */
    public String validate(RequestForm.Field field, String text) {
        return field.items(text).stream()
                .map(item -> validate(field.kind(), item))
                .collect(Collectors.joining(","));
    }

    private String validate(RequestForm.Kind kind, String text) {
        return switch (kind) {
            case FLAG -> requireOneOf("neither true nor false", text, List.of("true", "false"));
            case TOKEN -> {
                partitioner.parse(text);
                yield text;
            }
            case DATACENTER -> requireOneOf("not a known datacenter", text, datacenters);
            case KEYSPACE -> requireOneOf("not a known keyspace", text, keyspaces);
            case COUNT -> {
                if (!text.matches("0|[1-9]\\d{0,2}")) {
                    throw new MalformedTextException(
                            "'" + text + "' is not a valid number of replicas", "use a whole number, such as 3");
                }
                yield text;
            }
            case NODES -> text;
            case NAME -> requireName(text);
            case TIME -> Units.formatDuration(Units.time(text));
            case RANGE -> format(parseRange(text, partitioner));
        };
    }

    static TokenRange parseRange(String text, Partitioner partitioner) {
        var tokens = text.split("\\.\\.", -1);
        if (tokens.length != 2) {
            throw new MalformedTextException("'" + text + "' is not a range", "use START..END, such as 0..42");
        }
        return new TokenRange(partitioner.parse(tokens[0]), partitioner.parse(tokens[1]));
    }

    static String format(TokenRange range) {
        return range.left() + ".." + range.right();
    }

    private static String requireOneOf(String problem, String text, List<String> choices) {
        if (!choices.contains(text)) {
            throw new MalformedTextException("'" + text + "' is " + problem, Suggestion.remedy(text, choices));
        }
        return text;
    }

    /** Returns the text if it is valid as the name of a directory, and otherwise throws a {@link MalformedTextException}. */
    public static String requireName(String text) {
        if (!text.matches("\\w[\\w.-]{0,249}")) {
            throw new MalformedTextException(
                    "'" + text + "' is not a valid name", "use letters, digits, '.', '_' and '-'");
        }
        return text;
    }

    /** Builds the request from field values that have already been validated. */
    public Request read(RequestForm form, NodeId node, SortedMap<String, String> values) {
        return form.request(new RequestForm.Arguments(node, partitioner, values));
    }

    /** Returns a new map with the text of each field that the request has. {@link #read} is the inverse. */
    public static SortedMap<String, String> textsOf(Request request) {
        var texts = new TreeMap<String, String>();
        request.fieldValues().forEach(value -> texts.put(value.getKey(), value.getValue()));
        texts.values().removeIf(String::isEmpty);
        return texts;
    }

    /** Returns the entry of a flag for {@link Request#fieldValues}. */
    static Map.Entry<String, String> flag(String field, boolean isSet) {
        return Map.entry(field, isSet ? "true" : "");
    }

    /** Returns the entry of a list for {@link Request#fieldValues}. */
    static Map.Entry<String, String> list(String field, List<?> items) {
        return Map.entry(field, items.stream().map(Object::toString).collect(Collectors.joining(",")));
    }
}
