package io.ringsim.report;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import com.fasterxml.jackson.annotation.JsonTypeName;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.ringsim.history.RunEvent;
import io.ringsim.history.RunEvent.Untyped;
import io.ringsim.history.RunResult.NodeRun;
import io.ringsim.ring.Location;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Token;
import io.ringsim.scenario.Expectation;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.math.BigInteger;
import java.time.Duration;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The lines of {@code events.ndjson}: one {@code node-at-start} per node, the events in order of time, and one
 * {@code node-at-end} per node.
 *
 * <p>An event has {@code at}, {@code kind} and, if it is about one node, {@code node}. Its other fields follow in alphabetical
 * order. All values are strings, the items of a list are separated by spaces, and a value that is empty or 0 is omitted.
 */
final class EventJson {
    static final String AT_START = "node-at-start";
    static final String AT_END = "node-at-end";

    private static final List<String> HEADER_FIELDS = List.of("at", "kind", "node");
    private static final Pattern CAPITAL = Pattern.compile("[A-Z]");
    private static final JsonNodeFactory JSON_NODES = JsonNodeFactory.instance;

    /**
     * The record classes of {@link RunEvent}, keyed by event kind. Initialization fails if two classes have the same
     * kind.
     */
    private static final Map<String, Class<? extends RunEvent>> TYPES_BY_KIND = recordTypes(RunEvent.class)
            .filter(type -> type != Untyped.class)
            .collect(Collectors.toUnmodifiableMap(EventJson::kind, type -> type));

    /** For each event class, the accessors of its record components by JSON field name, without the header fields. */
    private static final ClassValue<Map<String, Method>> ACCESSORS = new ClassValue<>() {
        @Override
        protected Map<String, Method> computeValue(Class<?> type) {
            var accessors = new TreeMap<String, Method>();
            for (var component : type.getRecordComponents()) {
                accessors.put(fieldName(component), component.getAccessor());
            }
            accessors.keySet().removeAll(HEADER_FIELDS);
            return accessors;
        }
    };

    /** The fields that every line has. */
    record Header(Duration at, String kind, Optional<NodeId> node) {}

    @JsonPropertyOrder({"at", "kind", "node", "datacenter", "rack", "state", "up", "load", "bytes_in", "bytes_out"})
    private record NodeLine(
            Duration at,
            String kind,
            NodeId node,
            String datacenter,
            String rack,
            String state,
            boolean up,
            long load,
            @JsonProperty("bytes_in") long bytesIn,
            @JsonProperty("bytes_out") long bytesOut,
            double owns,
            Optional<String> partitioner,
            List<String> tokens) {}

    private EventJson() {}

    /** Returns the leaves of a sealed hierarchy of event types. */
    private static Stream<Class<? extends RunEvent>> recordTypes(Class<? extends RunEvent> type) {
        return type.isSealed()
                ? Arrays.stream(type.getPermittedSubclasses())
                        .flatMap(sub -> recordTypes(sub.asSubclass(RunEvent.class)))
                : Stream.of(type);
    }

    private static String kind(Class<? extends RunEvent> type) {
        return type.getAnnotation(JsonTypeName.class).value();
    }

    /** Returns the name of a record component in snake case. */
    private static String fieldName(RecordComponent component) {
        return CAPITAL.matcher(component.getName()).replaceAll("_$0").toLowerCase(Locale.ROOT);
    }

    static String toLine(RunEvent event) {
        var untyped = toUntyped(event);
        var line = new LinkedHashMap<String, Object>();
        line.put("at", untyped.at());
        line.put("kind", untyped.kind());
        untyped.subject().ifPresent(node -> line.put("node", node));
        line.putAll(untyped.fields());
        return Json.compact(line);
    }

    /** Converts an event to its untyped form, which has the same fields as the event's JSON line. */
    static Untyped toUntyped(RunEvent event) {
        if (event instanceof Untyped untyped) {
            return untyped;
        }
        var fields = new TreeMap<String, String>();
        for (var field : ACCESSORS.get(event.getClass()).entrySet()) {
            try {
                fields.put(field.getKey(), formatField(field.getValue().invoke(event)));
            } catch (ReflectiveOperationException inaccessible) {
                throw new LinkageError("cannot read " + field.getValue(), inaccessible);
            }
        }
        fields.values().removeAll(List.of("", "0"));
        return new Untyped(event.at(), kind(event.getClass()), event.subject(), fields);
    }

    private static String formatField(Object value) {
        if (value instanceof List<?> items) {
            return items.stream().map(EventJson::formatField).collect(Collectors.joining(" "));
        }
        if (value instanceof Optional<?> optional) {
            return optional.map(EventJson::formatField).orElse("");
        }
        return value instanceof Expectation.Outcome outcome ? outcome.word() : value.toString();
    }

    /**
     * Reads an event. A line of an unknown kind, or with fields that do not fit its kind, is returned as {@link Untyped}.
     *
     * @param location the file and line, for error messages
     * @throws RunFolderException if the line has no valid {@link Header}
     */
    static RunEvent parseEvent(String location, JsonNode line) {
        var header = Json.bind(location, line, Header.class);
        var type = TYPES_BY_KIND.get(header.kind());
        return Optional.ofNullable(type)
                .flatMap(eventType -> bindTyped(location, line, eventType))
                .orElseGet(() -> bindUntyped(header, line));
    }

    private static Untyped bindUntyped(Header header, JsonNode line) {
        var fields = new TreeMap<String, String>();
        line.forEachEntry((name, value) -> fields.put(name, value.asText()));
        fields.keySet().removeAll(HEADER_FIELDS);
        return new Untyped(header.at(), header.kind(), header.node(), fields);
    }

    /** Binds a line to an event record. Returns empty if the fields of the line do not fit the record. */
    private static Optional<RunEvent> bindTyped(String location, JsonNode line, Class<? extends RunEvent> type) {
        try {
            var components = JSON_NODES.objectNode();
            for (var component : type.getRecordComponents()) {
                String text = line.path(fieldName(component)).asText();
                components.set(component.getName(), parseField(location, component.getGenericType(), text));
            }
            return Optional.of(Json.bind(location, components, type));
        } catch (RunFolderException mismatch) {
            return Optional.empty();
        }
    }

    /** Converts a field's text back to JSON that binds to the given type. This is the inverse of {@link #formatField}. */
    private static JsonNode parseField(String location, Type type, String text) {
        if (type instanceof ParameterizedType container) {
            var itemType = container.getActualTypeArguments()[0];
            if (container.getRawType().equals(Optional.class)) {
                return text.isEmpty() ? JSON_NODES.nullNode() : parseField(location, itemType, text);
            }
            var words = text.isEmpty() ? Stream.<String>empty() : Stream.of(text.split(" ", -1));
            return JSON_NODES
                    .arrayNode()
                    .addAll(words.map(word -> parseField(location, itemType, word))
                            .toList());
        }
        boolean isLiteral =
                type instanceof Class<?> plain && (plain.isPrimitive() || Number.class.isAssignableFrom(plain));
        if (!isLiteral) {
            return JSON_NODES.textNode(text);
        }
        // A value of 0 is omitted when the line is written.
        return Json.parse(location, text.isEmpty() ? "0" : text);
    }

    /** Returns the JSON line that describes a node at the start or the end of a run. */
    static String toLine(Duration at, String kind, NodeRun node) {
        return Json.compact(new NodeLine(
                at,
                kind,
                node.node(),
                node.location().datacenter(),
                node.location().rack(),
                node.state(),
                node.up(),
                node.load(),
                node.bytesIn(),
                node.bytesOut(),
                node.owns(),
                node.tokens().stream().findFirst().map(EventJson::partitionerOf),
                node.tokens().stream().map(Token::toString).toList()));
    }

    /**
     * Parses a {@code node-at-start} or {@code node-at-end} line.
     *
     * @param location the file and line, for error messages
     * @throws RunFolderException if a field is missing or invalid
     */
    static NodeRun parseNode(String location, JsonNode json) {
        var line = Json.bind(location, json, NodeLine.class);
        String partitioner = line.partitioner().orElse("no partitioner");
        try {
            return new NodeRun(
                    line.node(),
                    new Location(line.datacenter(), line.rack()),
                    line.tokens().stream()
                            .map(text -> parseToken(partitioner, text))
                            .toList(),
                    line.state(),
                    line.up(),
                    line.load(),
                    line.bytesIn(),
                    line.bytesOut(),
                    line.owns());
        } catch (IllegalArgumentException invalid) {
            throw RunFolderException.badInput(
                    location + ": tokens",
                    "should be tokens of " + partitioner,
                    "restore the file, or run the scenario again",
                    invalid);
        }
    }

    static String partitionerOf(Token token) {
        if (token instanceof Token.LongToken) {
            return "Murmur3Partitioner";
        }
        if (token instanceof Token.BigIntegerToken) {
            return "RandomPartitioner";
        }
        return token instanceof Token.StringToken ? "OrderPreservingPartitioner" : "ByteOrderedPartitioner";
    }

    static Token parseToken(String partitioner, String text) {
        return switch (partitioner) {
            case "Murmur3Partitioner" -> new Token.LongToken(Long.parseLong(text));
            case "RandomPartitioner" -> new Token.BigIntegerToken(new BigInteger(text));
            case "OrderPreservingPartitioner" -> new Token.StringToken(text);
            case "ByteOrderedPartitioner" -> new Token.BytesToken(text);
            default -> throw new IllegalArgumentException(partitioner);
        };
    }
}
