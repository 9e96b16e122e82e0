package io.ringsim.cql.type;

import static io.ringsim.data.TypeClassName.PACKAGE;

import io.ringsim.cql.response.CqlError;
import io.ringsim.data.Bytes;
import io.ringsim.data.ComparatorType;
import io.ringsim.data.TypeClassName;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Converts between CQL types and the class names of Cassandra's {@code TypeParser}. */
public final class TypeClassNames {
    /** The maximum nesting of parameters, which are parsed recursively. */
    private static final int MAX_DEPTH = 30;

    private TypeClassNames() {}

    /**
     * Parses a class name, with or without its package, followed by any parameters in parentheses.
     *
     * @throws CqlError if the class is unknown or has the wrong parameters
     */
    public static CqlType parse(String text) {
        var parsed = split(text);
        var name = parsed.name();
        var parameters = parsed.parameters();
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
        return parameters.stream().map(parameter -> parse(parameter).frozen()).toList();
    }

    private static CqlType opaque(String name, Stream<String> parameters) {
        return new CustomType(applied(name, parameters), SimpleType.BLOB, ComparatorType.BYTES);
    }

    private static String component(String text) {
        var parsed = split(text);
        return parsed.name().equals("ReversedType") && parsed.parameters().size() == 1
                ? applied("ReversedType", Stream.of(of(parse(parsed.parameters().get(0)))))
                : of(parse(text));
    }

    private static String alias(String text) {
        var parts = text.split("\\s*=>", 2);
        if (parts.length != 2 || !parts[0].matches("\\w")) {
            throw error(text, "expected an alias such as s => UTF8Type");
        }
        return parts[0] + "=>" + component(parts[1]);
    }

    /** Splits a name into its class and parameters, and reports a failure as Cassandra's syntax error. */
    private static TypeClassName split(String text) {
        try {
            return TypeClassName.parse(text, MAX_DEPTH);
        } catch (IllegalArgumentException malformed) {
            throw CqlError.syntax(errorMessage(text, String.valueOf(malformed.getMessage())), malformed);
        }
    }

    private static CqlError unknown(String text) {
        return error(text, "RingSim does not support this type class; use a CQL type");
    }

    private static CqlError error(String text, String reason) {
        return CqlError.syntax(errorMessage(text, reason));
    }

    private static String errorMessage(String text, String reason) {
        return "Error setting type " + text + ": " + reason;
    }

    /** Returns the class name of a type, as Cassandra's {@code AbstractType#toString} does. */
    public static String of(CqlType type) {
        return of(type, false);
    }

    private static String of(CqlType type, boolean isInFrozen) {
        if (type instanceof CustomType custom) {
            return custom.className();
        } else if (type instanceof SimpleType) {
            return PACKAGE + simpleName(type);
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
        return applied(containerName(type), type.parts().stream().map(part -> of(part, isInFrozen)));
    }

    private static String simpleName(CqlType type) {
        return type == SimpleType.COUNTER ? "CounterColumnType" : type.order().className();
    }

    private static String containerName(CqlType type) {
        if (type instanceof ListType) {
            return "ListType";
        } else if (type instanceof SetType) {
            return "SetType";
        }
        return type instanceof MapType ? "MapType" : "TupleType";
    }

    private static String applied(String name, Stream<String> parameters) {
        return parameters.collect(Collectors.joining(",", PACKAGE + name + "(", ")"));
    }
}
