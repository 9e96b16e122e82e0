package io.ringsim.cql.term;

import static io.ringsim.cql.response.CqlError.check;

import io.ringsim.cql.response.StatementBudget;
import io.ringsim.cql.syntax.Term;
import io.ringsim.cql.type.CqlType;
import io.ringsim.cql.type.CustomType;
import io.ringsim.cql.type.Elements;
import io.ringsim.cql.type.JsonValues;
import io.ringsim.cql.type.ListType;
import io.ringsim.cql.type.MapType;
import io.ringsim.cql.type.SetType;
import io.ringsim.cql.type.Similarity;
import io.ringsim.cql.type.SimpleType;
import io.ringsim.cql.type.TupleType;
import io.ringsim.cql.type.UserType;
import io.ringsim.cql.type.ValueText;
import io.ringsim.cql.type.VectorType;
import io.ringsim.data.Bytes;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BiFunction;

/**
 * The built-in functions whose signature depends on the type of their first argument: collection functions, vector
 * similarity, {@code to_json}, masking functions and {@code floor}.
 */
final class GenericFunctions {
    private static final List<String> NAMES = List.of(
            "collection_count",
            "collection_min",
            "collection_max",
            "collection_sum",
            "collection_avg",
            "map_keys",
            "map_values",
            "tojson",
            "to_json",
            "mask_default",
            "mask_null",
            "mask_replace",
            "mask_inner",
            "mask_outer",
            "similarity_cosine",
            "similarity_euclidean",
            "similarity_dot_product",
            "floor");

    private final String name;
    private final Term firstArgument;
    /** The type of the first argument, which decides the signature. */
    private final CqlType argumentType;

    private GenericFunctions(String name, Term firstArgument, CqlType argumentType) {
        this.name = name;
        this.firstArgument = firstArgument;
        this.argumentType = argumentType;
    }

    static boolean isGeneric(Term.Call call) {
        return NAMES.contains(TermCompiler.normalizeName(call.function()))
                && !call.arguments().isEmpty();
    }

    /**
     * Returns the index of the argument whose type decides the signature. That is the first argument, except in a
     * similarity function whose first vector is a literal or a marker, which has no type of its own.
     */
    static int typedArgumentIndex(Term.Call call) {
        var first = call.arguments().get(0);
        boolean isUntyped =
                first instanceof Term.Marker || first instanceof Term.ListLiteral || first instanceof Term.Literal;
        boolean comparesVectors = call.arguments().size() == 2
                && TermCompiler.normalizeName(call.function()).startsWith("similarity_");
        return isUntyped && comparesVectors ? 1 : 0;
    }

    /** Returns the argument types of a function, given the type of its {@link #typedArgumentIndex}. */
    static List<CqlType> argumentTypes(String function, CqlType first, int count) {
        var types = new ArrayList<CqlType>(List.of(first));
        for (int i = 1; i < count; i++) {
            types.add(typeOfArgument(function, first, i));
        }
        return types;
    }

    private static CqlType typeOfArgument(String function, CqlType first, int position) {
        if (function.startsWith("mask_replace") || function.startsWith("similarity_")) {
            return first;
        } else if (function.equals("floor")) {
            return position == 1 ? SimpleType.DURATION : first;
        }
        // mask_inner and mask_outer take (value, begin, end, padding).
        return position == 3 ? SimpleType.TEXT : SimpleType.INT;
    }

    static Expression compile(Term.Call call, List<Expression> arguments) {
        var name = TermCompiler.normalizeName(call.function());
        var function = new GenericFunctions(
                name, call.arguments().get(0), arguments.get(0).type());
        if (name.startsWith("mask_")) {
            return function.compileMask(arguments);
        } else if (name.startsWith("similarity_")) {
            return function.compileSimilarity(arguments);
        } else if (name.equals("floor")) {
            return function.compileFloor(arguments);
        } else if (name.equals("tojson") || name.equals("to_json")) {
            return function.compileToJson(arguments.get(0));
        }
        return function.compileCollectionFunction(arguments.get(0));
    }

    private Expression compileToJson(Expression input) {
        return Expression.of(SimpleType.TEXT, scope -> {
            var value = input.compute(scope);
            var json = value.isPresent() ? JsonValues.print(argumentType, value.bytes(), scope.budget()) : "null";
            return Value.of(Bytes.utf8(json));
        });
    }

    private void require(boolean condition, String expectedKind) {
        check(
                condition,
                "Function system." + name + " requires a " + expectedKind + " argument, but found argument "
                        + firstArgument + " of type " + argumentType);
    }

    private Expression compileCollectionFunction(Expression collection) {
        if (name.startsWith("map_")) {
            return mapKeysOrValues(collection);
        } else if (name.equals("collection_count")) {
            return elementCount(collection);
        }
        var element = elementType();
        if (name.equals("collection_min") || name.equals("collection_max")) {
            require(argumentType instanceof ListType || argumentType instanceof SetType, "set or list");
            Comparator<Bytes> order = name.equals("collection_min") ? element.reversed() : element;
            return applyIfPresent(
                    collection,
                    element,
                    (value, budget) -> Elements.deserializeListOrSet(value).stream()
                            .max(budget.checking(order))
                            .map(Value::of)
                            .orElse(Value.NULL));
        }
        require(element instanceof SimpleType simple && Numbers.isNumeric(simple), "numeric set/list");
        var number = (SimpleType) element;
        return applyIfPresent(collection, number, (value, budget) -> {
            var sum = new RunningSum(number);
            for (var summand : Elements.deserializeListOrSet(value)) {
                budget.checkDeadline();
                sum.add(summand);
            }
            return Value.of(name.equals("collection_sum") ? sum.total() : sum.average());
        });
    }

    private Expression mapKeysOrValues(Expression collection) {
        require(argumentType instanceof MapType, "map");
        var map = (MapType) argumentType;
        boolean isMapKeys = name.equals("map_keys");
        CqlType resultType = isMapKeys
                ? new SetType(map.key(), /* isFrozen= */ false)
                : new ListType(map.value(), /* isFrozen= */ false);
        return applyIfPresent(collection, resultType, (value, budget) -> {
            var parts = Elements.deserializeMap(value);
            var selected = new ArrayList<Bytes>();
            for (int i = isMapKeys ? 0 : 1; i < parts.size(); i += 2) {
                selected.add(parts.get(i));
            }
            return Value.of(Elements.serializeListOrSet(selected));
        });
    }

    private Expression elementCount(Expression collection) {
        boolean isMap = argumentType instanceof MapType;
        require(isMap || argumentType instanceof ListType || argumentType instanceof SetType, "collection");
        int partsPerElement = Elements.partsPerElement(argumentType);
        return applyIfPresent(
                collection,
                SimpleType.INT,
                (value, budget) -> Value.of(ValueText.ofInt(
                        Elements.deserializeCollection(value, partsPerElement).size() / partsPerElement)));
    }

    /** Returns the element type of a list or set, or {@code blob} for any other type. */
    private CqlType elementType() {
        if (argumentType instanceof ListType list) {
            return list.element();
        }
        return argumentType instanceof SetType set ? set.element() : SimpleType.BLOB;
    }

    private static Expression applyIfPresent(
            Expression argument, CqlType result, BiFunction<Bytes, StatementBudget, Value> body) {
        return Expression.of(result, scope -> {
            var value = argument.computeArgument(scope);
            return value.isPresent() ? body.apply(value.bytes(), scope.budget()) : Value.NULL;
        });
    }

    private Expression compileMask(List<Expression> arguments) {
        return switch (name) {
            case "mask_null" -> Expression.of(argumentType, scope -> Value.NULL);
            case "mask_replace" -> {
                check(arguments.size() > 1, "Invalid number of arguments for function system." + name);
                yield Expression.of(argumentType, arguments.get(1)::compute);
            }
            case "mask_default" ->
                Expression.of(argumentType, scope -> Value.of(defaultMask(argumentType, scope.budget())));
            default -> {
                require(argumentType == SimpleType.TEXT || argumentType == SimpleType.ASCII, "text");
                check(arguments.size() > 2, "Invalid number of arguments for function system." + name);
                yield Expression.of(argumentType, scope -> maskText(arguments, scope));
            }
        };
    }

    private Value maskText(List<Expression> arguments, EvaluationScope scope) {
        var value = arguments.get(0).compute(scope);
        if (!value.isPresent()) {
            return Value.NULL;
        }
        var text = value.bytes().toUtf8();
        int begin = maskOffset(arguments.get(1), scope);
        int end = text.length() - maskOffset(arguments.get(2), scope);
        var padding =
                arguments.size() > 3 ? arguments.get(3).compute(scope).bytes().toUtf8() : "*";
        scope.budget().charge(4L * text.length() * Math.max(1, padding.length()), "masked text");
        var masked = new StringBuilder();
        for (int i = 0; i < text.length(); i++) {
            boolean isInner = i >= begin && i < end;
            boolean isMasked = isInner == name.equals("mask_inner");
            masked.append(isMasked ? padding : text.substring(i, i + 1));
        }
        return Value.of(Bytes.utf8(masked.toString()));
    }

    private static int maskOffset(Expression offset, EvaluationScope scope) {
        var value = offset.emptyAsNull().compute(scope);
        return value.isPresent() ? ValueText.intOf(value.bytes()) : 0;
    }

    /** Returns the fixed value that {@code mask_default} substitutes for any value of the type. */
    private static Bytes defaultMask(CqlType type, StatementBudget budget) {
        if (type instanceof VectorType vector) {
            var element = defaultMask(vector.element(), budget);
            budget.charge((StatementBudget.VALUE_BYTES + 2L * element.size()) * vector.dimension(), "a default mask");
            return vector.serialize(Collections.nCopies(vector.dimension(), element));
        }
        if (type instanceof TupleType || type instanceof UserType) {
            return Elements.serializeTuple(type.parts().stream()
                    .map(field -> Optional.of(defaultMask(field, budget)))
                    .toList());
        }
        if (!(CustomType.representationOf(type) instanceof SimpleType simple)) {
            return Elements.serializeListOrSet(List.of());
        }
        return Numbers.isNumeric(simple)
                ? Numbers.serialize(simple, BigDecimal.ZERO)
                : switch (simple) {
                    case TEXT, ASCII -> Bytes.utf8("****");
                    case BLOB -> Bytes.EMPTY;
                    case BOOLEAN -> ValueText.parse(simple, "false");
                    case DATE -> ValueText.parse(simple, "1970-01-01");
                    case DURATION -> ValueText.parse(simple, "0s");
                    case INET -> ValueText.parse(simple, "0.0.0.0");
                    case UUID -> ValueText.parse(simple, "00000000-0000-0000-0000-000000000000");
                    case TIMEUUID -> ValueText.parse(simple, "00000000-0000-1000-8000-000000000000");
                    default -> Bytes.ofLong(0);
                };
    }

    private Expression compileSimilarity(List<Expression> vectors) {
        require(argumentType instanceof VectorType vector && vector.element() == SimpleType.FLOAT, "float vector");
        check(
                vectors.size() == 2,
                "Invalid number of arguments for function system." + name + "(vector<float, n>, vector<float, n>)");
        var similarity =
                Similarity.valueOf(name.substring("similarity_".length()).toUpperCase(Locale.ROOT));
        return Expression.of(SimpleType.FLOAT, scope -> {
            var left = vectors.get(0).compute(scope);
            var right = vectors.get(1).compute(scope);
            if (!left.isPresent() || !right.isPresent()) {
                return Value.NULL;
            }
            check(
                    similarity.isDefinedFor(left.bytes()) && similarity.isDefinedFor(right.bytes()),
                    "Function system.similarity_cosine doesn't support all-zero vectors.");
            return Value.of(
                    Numbers.serialize(SimpleType.FLOAT, (double) similarity.score(left.bytes(), right.bytes())));
        });
    }

    private Expression compileFloor(List<Expression> arguments) {
        check(arguments.size() == 2 || arguments.size() == 3, "Invalid number of arguments for function system.floor");
        boolean isDate = argumentType == SimpleType.DATE || argumentType == SimpleType.INT;
        check(
                isDate || argumentType == SimpleType.TIMESTAMP || argumentType == SimpleType.TIMEUUID,
                "Invalid call to function floor, none of its type signatures match");
        return Expression.of(isDate ? SimpleType.DATE : SimpleType.TIMESTAMP, scope -> {
            var values = new ArrayList<Bytes>();
            for (var argument : arguments) {
                var value = argument.emptyAsNull().compute(scope);
                if (!value.isPresent()) {
                    return Value.NULL;
                }
                values.add(value.bytes());
            }
            return Value.of(TimeFloor.compute(argumentType, values));
        });
    }
}
