package io.ringsim.cql.schema;

import static io.ringsim.cql.response.CqlError.check;

import io.ringsim.cql.response.CqlError;
import io.ringsim.cql.syntax.CqlStatementParser;
import io.ringsim.cql.syntax.TypeName;
import io.ringsim.cql.type.CqlType;
import io.ringsim.cql.type.ListType;
import io.ringsim.cql.type.MapType;
import io.ringsim.cql.type.SetType;
import io.ringsim.cql.type.SimpleType;
import io.ringsim.cql.type.TupleType;
import io.ringsim.cql.type.TypeClassNames;
import io.ringsim.cql.type.UserType;
import io.ringsim.cql.type.VectorType;
import java.util.Optional;
import java.util.function.Function;

/**
 * Resolves type names to CQL types within a keyspace.
 *
 * @param userTypes looks up the keyspace's user-defined types by name
 */
public record CqlTypeResolver(String keyspace, Function<String, Optional<UserType>> userTypes) {
    /** Resolves and validates a parsed type name. */
    public CqlType of(TypeName name) {
        return switch (name.parts().isEmpty() ? "" : name.name()) {
            case "frozen" -> {
                var type = frozen(part(name, 1, 0));
                if (type instanceof SimpleType) {
                    throw CqlError.syntax(
                            "frozen<> is only allowed on collections, tuples, and user-defined types (got " + type
                                    + ")");
                }
                yield type;
            }
            case "list" -> new ListType(element(name, part(name, 1, 0)), false);
            case "set" -> new SetType(key(name, part(name, 1, 0), "inside sets"), false);
            case "map" ->
                new MapType(key(name, part(name, 2, 0), "as map keys"), element(name, part(name, 2, 1)), false);
            case "tuple" -> tuple(name);
            case "vector" -> vector(name);
            case "" -> simple(name);
            default -> throw CqlError.syntax("Unknown type " + name);
        };
    }

    private CqlType tuple(TypeName name) {
        var fields = name.parts().stream().map(this::frozen).toList();
        check(!fields.contains(SimpleType.COUNTER), "Counters are not allowed inside tuples");
        return new TupleType(fields);
    }

    /**
     * Resolves a type inside {@code frozen<>}. All nested types are frozen too, whether or not they are declared as
     * frozen.
     */
    private CqlType frozen(TypeName inner) {
        return switch (inner.parts().isEmpty() ? "" : inner.name()) {
            case "list" -> new ListType(frozen(part(inner, 1, 0)), true);
            case "set" ->
                new SetType(checkOrderable(frozen(part(inner, 1, 0)), "inside sets: frozen<" + inner + ">"), true);
            case "map" ->
                new MapType(
                        checkOrderable(frozen(part(inner, 2, 0)), "as map keys: frozen<" + inner + ">"),
                        frozen(part(inner, 2, 1)),
                        true);
            default -> of(inner).frozen();
        };
    }

    private static TypeName part(TypeName name, int parts, int index) {
        if (name.parts().size() != parts) {
            throw CqlError.syntax(name.name() + " expects " + parts + " type parameters, got "
                    + name.parts().size());
        }
        return name.parts().get(index);
    }

    private CqlType key(TypeName collection, TypeName element, String place) {
        return checkOrderable(element(collection, element), place + ": " + collection);
    }

    /** Rejects {@code duration} as a set element or map key, because durations have no ordering. */
    private static CqlType checkOrderable(CqlType type, String place) {
        check(type != SimpleType.DURATION, "Durations are not allowed " + place);
        return type;
    }

    private CqlType element(TypeName collection, TypeName element) {
        boolean isSimple = element.parts().isEmpty()
                && element.dimension() == 0
                && !element.name().startsWith("'");
        check(
                !isSimple || SimpleType.named(element.name()).isPresent(),
                "Non-frozen UDTs are not allowed inside collections: " + collection);
        var type = of(element);
        check(type != SimpleType.COUNTER, "Counters are not allowed inside collections: " + collection);
        var kind = type instanceof UserType ? "UDTs" : "collections";
        check(!type.isMultiCell(), "Non-frozen " + kind + " are not allowed inside collections: " + collection);
        return type;
    }

    private CqlType vector(TypeName name) {
        var type = new VectorType(of(part(name, 1, 0)), name.dimension());
        check(name.dimension() > 0, "vectors may only have positive dimensions; given " + name.dimension());
        return type;
    }

    private CqlType simple(TypeName name) {
        if (name.name().startsWith("'")) {
            var type = TypeClassNames.parse(name.name().replace("'", ""));
            // The schema stores the CQL name, so the rules for that name must hold too.
            return type.parts().isEmpty() ? type : of(CqlStatementParser.parseType(type.toString()));
        }
        var simple = name.keyspace().isEmpty() ? SimpleType.named(name.name()) : Optional.<SimpleType>empty();
        if (simple.isPresent()) {
            return simple.get();
        }
        var typeKeyspace = name.keyspace().orElse(keyspace);
        check(
                typeKeyspace.equals(keyspace),
                "Statement on keyspace " + keyspace + " cannot refer to a user type in keyspace " + typeKeyspace
                        + "; user types can only be used in the keyspace they are defined in");
        return userTypes
                .apply(name.name())
                .orElseThrow(() -> CqlError.invalid("Unknown type " + keyspace + "." + name.name()));
    }
}
