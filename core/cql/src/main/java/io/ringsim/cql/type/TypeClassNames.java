package io.ringsim.cql.type;

import io.ringsim.cql.response.CqlError;
import io.ringsim.data.Bytes;
import io.ringsim.data.ComparatorType;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Converts between CQL types and the class names of Cassandra's {@code TypeParser}. */
public final class TypeClassNames {
    private static final String PACKAGE = "org.apache.cassandra.db.marshal.";
    private static final Pattern NAME =
            Pattern.compile("(?s)\\s*(?:" + Pattern.quote(PACKAGE) + ")?(\\w+)\\s*(?:\\((.*)\\))?\\s*");

    /** The maximum nesting of parameters, which are parsed recursively. */
    private static final int MAX_DEPTH = 30;

    private TypeClassNames() {}

    /**
     * Parses a class name, with or without its package, followed by any parameters in parentheses.
     *
     * @throws CqlError if the class is unknown or has the wrong parameters
     */
    public static CqlType parse(String text) {
        var matcher = NAME.matcher(text);
        if (!matcher.matches()) {
            throw unknown(text);
        }
        var name = matcher.group(1);
        var parameters = split(Objects.requireNonNullElse(matcher.group(2), ""));
        if (parameters.isEmpty()) {
            return name.equals("LexicalUUIDType")
                    ? new CustomType(PACKAGE + name, SimpleType.UUID, ComparatorType.LEXICAL_UUID)
                    : SimpleType.ofClass(name).orElseThrow(() -> unknown(text));
        }
        return switch (name) {
            case "FrozenType" -> types(parameters, 1, text).get(0);
            case "ListType" -> new ListType(types(parameters, 1, text).get(0), false);
            case "SetType" -> new SetType(types(parameters, 1, text).get(0), false);
            case "MapType" -> {
                var parts = types(parameters, 2, text);
                yield new MapType(parts.get(0), parts.get(1), false);
            }
            case "TupleType" -> new TupleType(types(parameters, parameters.size(), text));
            case "VectorType" -> {
                if (parameters.size() != 2 || !parameters.get(1).matches("\\d{1,9}")) {
                    throw error(text, "expected an element type and a dimension");
                }
                yield new VectorType(parse(parameters.get(0)), Integer.parseInt(parameters.get(1)));
            }
            case "CompositeType" -> opaque(name, parameters.stream().map(TypeClassNames::component));
            case "DynamicCompositeType" -> opaque(name, parameters.stream().map(TypeClassNames::alias));
            default -> throw unknown(text);
        };
    }

    private static List<CqlType> types(List<String> parameters, int count, String text) {
        if (parameters.size() != count) {
            throw error(text, "expected " + count + " type parameters");
        }
        return parameters.stream().map(each -> parse(each).frozen()).toList();
    }

    private static CqlType opaque(String name, Stream<String> parameters) {
        return new CustomType(applied(name, parameters), SimpleType.BLOB, ComparatorType.BYTES);
    }

    private static String component(String text) {
        var matcher = NAME.matcher(text);
        return matcher.matches() && matcher.group(1).equals("ReversedType") && matcher.group(2) != null
                ? applied("ReversedType", Stream.of(of(parse(matcher.group(2)))))
                : of(parse(text));
    }

    private static String alias(String text) {
        var parts = text.split("\\s*=>", 2);
        if (parts.length != 2 || !parts[0].matches("\\w")) {
            throw error(text, "expected an alias such as s => UTF8Type");
        }
        return parts[0] + "=>" + component(parts[1]);
    }

    /** Splits parameters at the commas that are outside of all parentheses. */
    private static List<String> split(String text) {
        var parts = new ArrayList<String>();
        int depth = 0;
        int start = 0;
        for (int i = 0; i < text.length(); i++) {
            char next = text.charAt(i);
            depth += next == '(' ? 1 : next == ')' ? -1 : 0;
            if (depth > MAX_DEPTH) {
                throw error(text, "the type is nested too deeply");
            } else if (next == ',' && depth == 0) {
                parts.add(text.substring(start, i).strip());
                start = i + 1;
            }
        }
        if (!text.isBlank()) {
            parts.add(text.substring(start).strip());
        }
        return parts;
    }

    private static CqlError unknown(String text) {
        return error(text, "RingSim does not support this type class; use a CQL type");
    }

    private static CqlError error(String text, String reason) {
        return CqlError.syntax("Error setting type " + text + ": " + reason);
    }

    /** Returns the class name of a type, as Cassandra's {@code AbstractType#toString} does. */
    public static String of(CqlType type) {
        return of(type, false);
    }

    private static String of(CqlType type, boolean isInFrozen) {
        if (type instanceof CustomType custom) {
            return custom.className();
        } else if (type instanceof SimpleType) {
            return PACKAGE
                    + (type == SimpleType.COUNTER
                            ? "CounterColumnType"
                            : type.order().className());
        } else if (type instanceof VectorType vector) {
            return PACKAGE + "VectorType(" + of(vector.element(), isInFrozen) + " , " + vector.dimension() + ")";
        } else if (!isInFrozen && !type.isMultiCell()) {
            return type instanceof TupleType ? of(type, true) : applied("FrozenType", Stream.of(of(type, true)));
        } else if (type instanceof UserType user) {
            var fields = user.fields().stream()
                    .map(field -> Bytes.utf8(field.name()).toHex() + ":" + of(field.type(), isInFrozen));
            return applied(
                    "UserType",
                    Stream.concat(
                            Stream.of(user.keyspace(), Bytes.utf8(user.name()).toHex()), fields));
        }
        var name = type instanceof ListType
                ? "ListType"
                : type instanceof SetType ? "SetType" : type instanceof MapType ? "MapType" : "TupleType";
        return applied(name, type.parts().stream().map(part -> of(part, isInFrozen)));
    }

    private static String applied(String name, Stream<String> parameters) {
        return parameters.collect(Collectors.joining(",", PACKAGE + name + "(", ")"));
    }
}
