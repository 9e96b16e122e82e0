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
    /** Takes the place of a name such as {@code list} in the switches below if a type has no type parameters. */
    private static final String NO_PARAMETERS = "";

    /** Resolves and validates a parsed type name. */
    public CqlType resolve(TypeName name) {
        return switch (name.parts().isEmpty() ? NO_PARAMETERS : name.name()) {
            case "frozen" -> {
                var type = resolveFrozen(onlyTypeParameter(name));
                if (type instanceof SimpleType) {
                    throw CqlError.syntax(
                            "frozen<> is only allowed on collections, tuples, and user-defined types (got " + type
                                    + ")");
                }
                yield type;
            }
            case "list" -> new ListType(resolveElement(name, onlyTypeParameter(name)), /* isFrozen= */ false);
            case "set" -> new SetType(resolveKey(name, onlyTypeParameter(name), "inside sets"), /* isFrozen= */ false);
            case "map" ->
                new MapType(
                        resolveKey(name, keyTypeParameter(name), "as map keys"),
                        resolveElement(name, valueTypeParameter(name)),
                        /* isFrozen= */ false);
            case "tuple" -> resolveTuple(name);
            case "vector" -> resolveVector(name);
            case NO_PARAMETERS -> resolveUnparameterized(name);
            default -> throw CqlError.syntax("Unknown type " + name);
        };
    }

    private CqlType resolveTuple(TypeName name) {
        var fields = name.parts().stream().map(this::resolveFrozen).toList();
        check(!fields.contains(SimpleType.COUNTER), "Counters are not allowed inside tuples");
        return new TupleType(fields);
    }

    /**
     * Resolves a type inside {@code frozen<>}. All nested types are frozen too, whether or not they are declared as
     * frozen.
     */
    private CqlType resolveFrozen(TypeName inner) {
        return switch (inner.parts().isEmpty() ? NO_PARAMETERS : inner.name()) {
            case "list" -> new ListType(resolveFrozen(onlyTypeParameter(inner)), /* isFrozen= */ true);
            case "set" ->
                new SetType(
                        checkOrderable(resolveFrozen(onlyTypeParameter(inner)), "inside sets: frozen<" + inner + ">"),
                        /* isFrozen= */ true);
            case "map" ->
                new MapType(
                        checkOrderable(resolveFrozen(keyTypeParameter(inner)), "as map keys: frozen<" + inner + ">"),
                        resolveFrozen(valueTypeParameter(inner)),
                        /* isFrozen= */ true);
            default -> resolve(inner).frozen();
        };
    }

    private static TypeName onlyTypeParameter(TypeName name) {
        return typeParameter(name, /* expectedCount= */ 1, /* index= */ 0);
    }

    private static TypeName keyTypeParameter(TypeName map) {
        return typeParameter(map, /* expectedCount= */ 2, /* index= */ 0);
    }

    private static TypeName valueTypeParameter(TypeName map) {
        return typeParameter(map, /* expectedCount= */ 2, /* index= */ 1);
    }

    private static TypeName typeParameter(TypeName name, int expectedCount, int index) {
        if (name.parts().size() != expectedCount) {
            throw CqlError.syntax(name.name() + " expects " + expectedCount + " type parameters, got "
                    + name.parts().size());
        }
        return name.parts().get(index);
    }

    private CqlType resolveKey(TypeName collection, TypeName element, String place) {
        return checkOrderable(resolveElement(collection, element), place + ": " + collection);
    }

    /** Rejects {@code duration} as a set element or map key, because durations have no ordering. */
    private static CqlType checkOrderable(CqlType type, String place) {
        check(type != SimpleType.DURATION, "Durations are not allowed " + place);
        return type;
    }

    private CqlType resolveElement(TypeName collection, TypeName element) {
        boolean isPlainName = element.parts().isEmpty()
                && element.dimension() == 0
                && !element.name().startsWith("'");
        check(
                !isPlainName || SimpleType.findByName(element.name()).isPresent(),
                "Non-frozen UDTs are not allowed inside collections: " + collection);
        var type = resolve(element);
        check(type != SimpleType.COUNTER, "Counters are not allowed inside collections: " + collection);
        var kind = type instanceof UserType ? "UDTs" : "collections";
        check(!type.isMultiCell(), "Non-frozen " + kind + " are not allowed inside collections: " + collection);
        return type;
    }

    private CqlType resolveVector(TypeName name) {
        var type = new VectorType(resolve(onlyTypeParameter(name)), name.dimension());
        check(name.dimension() > 0, "vectors may only have positive dimensions; given " + name.dimension());
        return type;
    }

    /** Resolves a quoted class name, a native type or a user-defined type. */
    private CqlType resolveUnparameterized(TypeName name) {
        if (name.name().startsWith("'")) {
            var type = TypeClassNames.parse(name.name().replace("'", ""));
            // The schema stores the type in CQL syntax, so that form of the type must be valid too.
            return type.parts().isEmpty() ? type : resolve(CqlStatementParser.parseType(type.toString()));
        }
        var nativeType = name.keyspace().isEmpty() ? SimpleType.findByName(name.name()) : Optional.<SimpleType>empty();
        if (nativeType.isPresent()) {
            return nativeType.get();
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
