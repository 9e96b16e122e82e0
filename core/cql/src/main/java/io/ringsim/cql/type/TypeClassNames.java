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
                    : SimpleType.ofClass(name).orElseThrow(() -> unknownClassError(text));
        }
        return switch (name) {
            case "FrozenType" -> parseParameters(parameters, 1, text).get(0);
            case "ListType" -> new ListType(parseParameters(parameters, 1, text).get(0), /* isFrozen= */ false);
            case "SetType" -> new SetType(parseParameters(parameters, 1, text).get(0), /* isFrozen= */ false);
            case "MapType" -> {
                var parts = parseParameters(parameters, 2, text);
                yield new MapType(parts.get(0), parts.get(1), /* isFrozen= */ false);
            }
            case "TupleType" -> new TupleType(parseParameters(parameters, parameters.size(), text));
            case "VectorType" -> {
                if (parameters.size() != 2 || !parameters.get(1).matches("\\d{1,9}")) {
                    throw syntaxError(text, "expected an element type and a dimension");
                }
                yield new VectorType(parse(parameters.get(0)), Integer.parseInt(parameters.get(1)));
            }
            case "CompositeType" -> opaqueType(name, parameters.stream().map(TypeClassNames::normalizeComponent));
            case "DynamicCompositeType" -> opaqueType(name, parameters.stream().map(TypeClassNames::normalizeAlias));
            default -> throw unknownClassError(text);
        };
    }

    private static List<CqlType> parseParameters(List<String> parameters, int count, String text) {
        if (parameters.size() != count) {
            throw syntaxError(text, "expected " + count + " type parameters");
        }
        return parameters.stream().map(parameter -> parse(parameter).frozen()).toList();
    }

    private static CqlType opaqueType(String name, Stream<String> parameters) {
        return new CustomType(formatClassName(name, parameters), SimpleType.BLOB, ComparatorType.BYTES);
    }

    private static String normalizeComponent(String text) {
        var parsed = split(text);
        return parsed.name().equals("ReversedType") && parsed.parameters().size() == 1
                ? formatClassName(
                        "ReversedType",
                        Stream.of(format(parse(parsed.parameters().get(0)))))
                : format(parse(text));
    }

    private static String normalizeAlias(String text) {
        var parts = text.split("=>", 2);
        if (parts.length != 2 || !parts[0].strip().matches("\\w")) {
            throw syntaxError(text, "expected an alias such as s => UTF8Type");
        }
        return parts[0].strip() + "=>" + normalizeComponent(parts[1]);
    }

    /** Splits a name into its class and parameters, and reports a failure as Cassandra's syntax error. */
    private static TypeClassName split(String text) {
        try {
            return TypeClassName.parse(text, MAX_DEPTH);
        } catch (IllegalArgumentException malformed) {
            throw CqlError.syntax(errorMessage(text, String.valueOf(malformed.getMessage())), malformed);
        }
    }

    private static CqlError unknownClassError(String text) {
        return syntaxError(text, "RingSim does not support this type class; use a CQL type");
    }

    private static CqlError syntaxError(String text, String reason) {
        return CqlError.syntax(errorMessage(text, reason));
    }

    private static String errorMessage(String text, String reason) {
        return "Error setting type " + text + ": " + reason;
    }

    /** Returns the class name of a type, as Cassandra's {@code AbstractType#toString} does. */
    public static String format(CqlType type) {
        return format(type, /* isInFrozen= */ false);
    }

    private static String format(CqlType type, boolean isInFrozen) {
        if (type instanceof CustomType custom) {
            return custom.className();
        } else if (type instanceof SimpleType) {
            return PACKAGE + simpleName(type);
        } else if (type instanceof VectorType vector) {
            return PACKAGE + "VectorType(" + format(vector.element(), isInFrozen) + " , " + vector.dimension() + ")";
        } else if (!isInFrozen && !type.isMultiCell()) {
            // Only the outermost frozen type is marked. A tuple is always frozen, so it needs no mark.
            var name = format(type, /* isInFrozen= */ true);
            return type instanceof TupleType ? name : formatClassName("FrozenType", Stream.of(name));
        } else if (type instanceof UserType user) {
            var fields = user.fields().stream()
                    .map(field -> Bytes.utf8(field.name()).toHex() + ":" + format(field.type(), isInFrozen));
            return formatClassName(
                    "UserType",
                    Stream.concat(
                            Stream.of(user.keyspace(), Bytes.utf8(user.name()).toHex()), fields));
        }
        return formatClassName(containerName(type), type.parts().stream().map(part -> format(part, isInFrozen)));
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

    private static String formatClassName(String name, Stream<String> parameters) {
        return parameters.collect(Collectors.joining(",", PACKAGE + name + "(", ")"));
    }
}
