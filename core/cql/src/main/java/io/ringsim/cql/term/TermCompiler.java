package io.ringsim.cql.term;

import static io.ringsim.cql.response.CqlError.check;
import static io.ringsim.cql.response.CqlError.invalid;

import com.datastax.oss.protocol.internal.response.error.FunctionFailure;
import io.ringsim.cql.response.CqlError;
import io.ringsim.cql.schema.CqlTypeResolver;
import io.ringsim.cql.syntax.Term;
import io.ringsim.cql.type.CqlType;
import io.ringsim.cql.type.CustomType;
import io.ringsim.cql.type.Elements;
import io.ringsim.cql.type.InvalidValueException;
import io.ringsim.cql.type.JsonValues;
import io.ringsim.cql.type.ListType;
import io.ringsim.cql.type.MapType;
import io.ringsim.cql.type.SetType;
import io.ringsim.cql.type.SimpleType;
import io.ringsim.cql.type.TupleType;
import io.ringsim.cql.type.UserType;
import io.ringsim.cql.type.ValueText;
import io.ringsim.cql.type.VectorType;
import io.ringsim.data.Bytes;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * Compiles terms to expressions: constants, bind markers, collection literals, function calls, casts and arithmetic.
 * Where the expected type is known, as in INSERT and WHERE, constants and markers take that type. Elsewhere the type
 * must be inferable from the term itself.
 */
public final class TermCompiler {
    /**
     * The clause in which a term appears, which decides how to compile column references and context-dependent
     * functions such as aggregates.
     */
    public interface Context {
        Expression column(String name);

        /**
         * Compiles a context-dependent function, such as {@code token} or {@code writetime}. Returns empty for any
         * other function.
         */
        Optional<Expression> special(Term.Call call, TermCompiler terms);

        /**
         * Compiles an element, slice or field selection, or any other term whose type cannot be inferred from the term
         * alone.
         */
        Expression part(Term term, TermCompiler terms);

        /** Returns true for the selection clause of a SELECT, where terms have no expected type. */
        default boolean isSelection() {
            return false;
        }
    }

    private record MatchKey(Term term, CqlType type) {}

    private static final NativeFunctions BUILTINS = new NativeFunctions();

    /** The types for which a zero-length value is not treated as null. */
    private static final List<SimpleType> STRINGS = List.of(SimpleType.TEXT, SimpleType.ASCII, SimpleType.BLOB);

    /** The name of a bind variable in the selection clause of a SELECT. */
    private static final String SELECTION = "[selection]";

    /**
     * A cache of assignability results. Each argument is tested against each overload, so nested calls would otherwise
     * take exponential time.
     */
    private final Map<MatchKey, Assignability> matches = new LinkedHashMap<>();

    /** The compiled function calls. A collection literal compiles its elements twice, which nesting would multiply. */
    private final Map<Term, Expression> inferredCalls = new LinkedHashMap<>();

    private final CqlTypeResolver types;
    private final Variables variables;
    private final Context context;

    public TermCompiler(CqlTypeResolver types, Variables variables, Context context) {
        this.types = types;
        this.variables = variables;
        this.context = context;
    }

    /**
     * Compiles a term without an expected type. A constant gets its default type, such as {@code int} for a small
     * integer.
     */
    public Expression infer(Term term) {
        var expression = term instanceof Term.Call ? inferredCalls.get(term) : null;
        if (expression == null) {
            expression = compile(term);
        }
        if (term instanceof Term.Call) {
            inferredCalls.put(term, expression);
        }
        variables.chargePlan("", expression.type());
        return expression;
    }

    private Expression compile(Term term) {
        if (term instanceof Term.ColumnRef column) {
            return context.column(column.name());
        } else if (term instanceof Term.Literal literal && literal.kind() != Term.Kind.NULL) {
            return literal(literal, new Receiver("value", defaultType(literal)));
        } else if (term instanceof Term.Typed typed) {
            return typed(typed, new Receiver(SELECTION, types.of(typed.type()).frozen()));
        } else if (term instanceof Term.TupleLiteral parenthesized
                && parenthesized.fields().size() == 1) {
            return infer(parenthesized.fields().get(0));
        }
        return isFunction(term)
                ? function(term, Optional.empty())
                : inferCompound(term).orElseGet(() -> context.part(term, this));
    }

    /**
     * Returns the type that can be inferred from the term alone. Returns empty for constants and markers, which are
     * assignable to several types.
     */
    private Optional<CqlType> ownType(Term term) {
        if (isCompound(term)) {
            return compoundType(term);
        }
        return term instanceof Term.Literal || term instanceof Term.Marker
                ? Optional.empty()
                : Optional.of(infer(term).type().frozen());
    }

    private static SimpleType defaultType(Term.Literal literal) {
        return switch (literal.kind()) {
            case INTEGER -> {
                int bits = new BigInteger(literal.text()).bitLength();
                if (bits < Integer.SIZE) {
                    yield SimpleType.INT;
                }
                yield bits < Long.SIZE ? SimpleType.BIGINT : SimpleType.VARINT;
            }
            case FLOAT -> SimpleType.DOUBLE;
            case BOOLEAN -> SimpleType.BOOLEAN;
            case DURATION -> SimpleType.DURATION;
            case UUID -> SimpleType.UUID;
            case HEX -> SimpleType.BLOB;
            case STRING, NULL -> SimpleType.TEXT;
        };
    }

    /** Compiles a function argument. The resulting expression rejects unset values. */
    public Expression argument(String function, int index, Term term, CqlType type) {
        boolean isMarker = (term instanceof Term.Typed typed ? typed.term() : term) instanceof Term.Marker;
        var name = isMarker && isSelection() ? SELECTION : "arg" + index + "(system." + function + ")";
        var argument = of(term, new Receiver(name, type));
        return argument.rejectUnset("Invalid unset value for argument in call to function " + function);
    }

    private boolean isSelection() {
        return context.isSelection();
    }

    public CqlTypeResolver types() {
        return types;
    }

    /** Compiles a term whose value is assigned to the given receiver. */
    public Expression of(Term term, Receiver receiver) {
        variables.chargePlan(receiver.name(), receiver.type());
        if (term instanceof Term.Marker marker) {
            return variables.declare(marker, receiver.name(), receiver.type());
        } else if (term instanceof Term.Literal literal) {
            return literal(literal, receiver);
        } else if (isCompound(term)) {
            return compound(term, receiver);
        } else if (term instanceof Term.Typed typed) {
            return typed(typed, receiver);
        }
        return assigned(term, receiver);
    }

    /**
     * Compiles a term with a type hint. The hinted type only has to be assignable to the receiver; the value has the
     * receiver's type.
     */
    private Expression typed(Term.Typed typed, Receiver receiver) {
        var type = types.of(typed.type()).frozen();
        check(
                isAssignable(typed.term(), type),
                isSelection()
                        ? "Cannot assign value " + typed + " to " + typed + " of type " + typed.type()
                        : "Cannot cast value " + typed.term() + " to type " + typed.type());
        check(
                Assignability.of(type, receiver.type()).isAssignable(),
                "Cannot assign value " + typed + " to " + receiver.name() + " of type " + receiver.type());
        return Expression.of(receiver.type(), of(typed.term(), receiver)::compute);
    }

    private static Expression literal(Term.Literal literal, Receiver receiver) {
        if (literal.kind() == Term.Kind.NULL) {
            return Expression.of(receiver.type(), scope -> Value.NULL);
        }
        if (!(CustomType.represented(receiver.type()) instanceof SimpleType simple)
                || !isAssignable(literal.kind(), simple)) {
            throw invalid("Invalid " + literal.kind() + " constant (" + literal.text() + ") for \"" + receiver.name()
                    + "\" of type " + receiver.type());
        }
        check(
                simple != SimpleType.ASCII || literal.text().chars().allMatch(sign -> sign < 0x80),
                "Invalid ASCII character in string literal: java.nio.charset.UnmappableCharacterException: Input length"
                        + " = 1");
        Value value;
        try {
            value = Value.of(ValueText.parse(simple, literal.text()));
        } catch (InvalidValueException e) {
            throw invalid(String.valueOf(e.getMessage()), e);
        }
        return Expression.of(receiver.type(), scope -> value);
    }

    /** Returns true if a constant of the given kind is assignable to the type. */
    private static boolean isAssignable(Term.Kind kind, SimpleType type) {
        return switch (type) {
            case ASCII, TEXT, INET -> kind == Term.Kind.STRING;
            case DATE, TIME, TIMESTAMP -> kind == Term.Kind.STRING || kind == Term.Kind.INTEGER;
            case BIGINT, COUNTER, INT, SMALLINT, TINYINT, VARINT -> kind == Term.Kind.INTEGER;
            case DECIMAL, DOUBLE, FLOAT -> kind == Term.Kind.INTEGER || kind == Term.Kind.FLOAT;
            case UUID, TIMEUUID -> kind == Term.Kind.UUID;
            case BOOLEAN -> kind == Term.Kind.BOOLEAN;
            case BLOB -> kind == Term.Kind.HEX;
            case DURATION -> kind == Term.Kind.DURATION || kind == Term.Kind.INTEGER;
        };
    }

    /** Returns true if the term is assignable to the type. */
    boolean isAssignable(Term term, CqlType type) {
        return match(term, type).isAssignable();
    }

    Assignability match(Term term, CqlType type) {
        var key = new MatchKey(term, type);
        var cached = matches.get(key);
        if (cached == null) {
            cached = computeMatch(term, type);
            matches.put(key, cached);
        }
        return cached;
    }

    private Assignability computeMatch(Term term, CqlType type) {
        if (term instanceof Term.Marker) {
            return Assignability.WEAK;
        } else if (term instanceof Term.Literal literal) {
            return match(literal, type);
        } else if (term instanceof Term.Typed typed) {
            return Assignability.of(types.of(typed.type()), type);
        } else if (term instanceof Term.TupleLiteral parenthesized
                && parenthesized.fields().size() == 1
                && !(type instanceof TupleType)) {
            return match(parenthesized.fields().get(0), type);
        } else if (isCompound(term)) {
            return Assignability.weakIf(arePartsAssignable(term, type));
        }
        return isFunction(term)
                ? matchFunction(term, type)
                : Assignability.of(infer(term).type(), type);
    }

    private static Assignability match(Term.Literal literal, CqlType type) {
        if (literal.kind() == Term.Kind.NULL) {
            return Assignability.WEAK;
        }
        return type == defaultType(literal)
                ? Assignability.EXACT
                : Assignability.weakIf(CustomType.represented(type) instanceof SimpleType simple
                        && isAssignable(literal.kind(), simple));
    }

    /** Normalizes a function name to lower case. */
    static String lower(String name) {
        return name.toLowerCase(Locale.ROOT);
    }

    private static boolean isFunction(Term term) {
        return term instanceof Term.Call
                || term instanceof Term.Operation
                || term instanceof Term.Negation
                || term instanceof Term.Cast;
    }

    /** Compiles a function call or column reference, whose type must be assignable to the receiver. */
    private Expression assigned(Term term, Receiver receiver) {
        if (term instanceof Term.Call call && isFromJson(call)) {
            return ofJson(call, receiver);
        }
        var expression = isFunction(term) ? function(term, Optional.of(receiver.type())) : infer(term);
        if (!Assignability.of(expression.type(), receiver.type()).isAssignable()) {
            var name = term instanceof Term.Call call ? "system." + call.function() : term.toString();
            throw invalid(
                    receiver.name().matches("arg\\d+\\(.*\\)")
                            ? "Type error: " + name + " cannot be passed as argument "
                                    + receiver.name().replaceFirst("arg(\\d+)\\((.*)\\)", "$1 of function $2 of type ")
                                    + receiver.type()
                            : "Type error: cannot assign result of function " + name + " (type " + expression.type()
                                    + ") to " + receiver.name() + " (type " + receiver.type() + ")");
        }
        return expression;
    }

    /**
     * Tests whether a function's result is assignable to the type. An invalid call counts as assignable, so that its
     * own error is reported when it is compiled.
     */
    private Assignability matchFunction(Term term, CqlType type) {
        if (term instanceof Term.Call call && isFromJson(call)) {
            return Assignability.WEAK;
        }
        try {
            var expected = isSelection() ? Optional.<CqlType>empty() : Optional.of(type);
            var result = overloads(term)
                    .map(overloads -> overloads.choose(this, expected).result())
                    .orElseGet(() -> function(term, expected).type());
            return Assignability.of(result, type);
        } catch (CqlError e) {
            return Assignability.WEAK;
        }
    }

    private static boolean isFromJson(Term.Call call) {
        return lower(call.function()).replace("_", "").equals("fromjson")
                && call.arguments().size() == 1;
    }

    /** Compiles {@code from_json}, which parses its argument as a value of the receiver's type. */
    private Expression ofJson(Term.Call call, Receiver receiver) {
        var json = of(call.arguments().get(0), new Receiver("arg0(system.fromjson)", SimpleType.TEXT));
        return Expression.of(receiver.type(), scope -> {
            var text = json.computeArgument(scope);
            try {
                return text.isPresent()
                        ? Value.of(JsonValues.read(receiver.type(), text.bytes().toUtf8(), scope.budget()))
                        : Value.NULL;
            } catch (InvalidValueException e) {
                throw new CqlError(
                        new FunctionFailure(String.valueOf(e.getMessage()), "system", "fromjson", List.of("text")), e);
            }
        });
    }

    private Expression function(Term term, Optional<CqlType> expected) {
        var overloads = overloads(term);
        if (overloads.isPresent()) {
            var chosen = overloads.get().choose(this, isSelection() ? Optional.empty() : expected);
            return apply(chosen, term.parts());
        } else if (term instanceof Term.Call call) {
            return special(call);
        }
        return infer(((Term.Cast) term).term()); // a cast to the term's own type does nothing
    }

    /**
     * Returns the candidate overloads for a call, operator or cast, or empty if no function with a fixed signature
     * applies.
     */
    private Optional<Overloads> overloads(Term term) {
        if (term instanceof Term.Operation operation) {
            return Optional.of(new Overloads("", term, Operators.of(operation.operator())));
        } else if (term instanceof Term.Negation) {
            return Optional.of(new Overloads("system._negate", term, Operators.NEGATIONS));
        } else if (term instanceof Term.Cast cast) {
            return casts(cast);
        }
        var call = (Term.Call) term;
        return Optional.of(BUILTINS.named(lower(call.function())))
                .filter(functions ->
                        !functions.isEmpty() && call.keyspace().orElse("system").equals("system"))
                .map(functions -> new Overloads(call.function(), term, functions));
    }

    private Optional<Overloads> casts(Term.Cast cast) {
        if (!(types.of(cast.type()) instanceof SimpleType type)) {
            throw CqlError.syntax("no viable alternative at input '" + cast.type() + "'");
        }
        if (match(cast.term(), type) == Assignability.EXACT) {
            return Optional.empty();
        }
        var castFunctions = Casts.to(type, BUILTINS);
        check(!castFunctions.isEmpty(), cast.term() + " cannot be cast to " + type);
        return Optional.of(new Overloads("system.cast_as_" + type, cast, castFunctions));
    }

    /** Compiles a context-dependent function, or a generic function whose signature depends on its first argument. */
    private Expression special(Term.Call call) {
        check(!isFromJson(call), call.function() + "() cannot be used in the selection clause of a SELECT statement");
        var special = context.special(call, this);
        if (special.isPresent()) {
            return special.get();
        }
        var name = call.keyspace().map(keyspaceName -> keyspaceName + ".").orElse("") + call.function();
        check(GenericFunctions.has(call), "Unknown function " + (isSelection() ? "'" + name + "'" : name + " called"));
        int typed = GenericFunctions.typedArgument(call);
        check(
                !(call.arguments().get(typed) instanceof Term.Marker),
                "Cannot infer type of argument ? in call to function system." + call.function()
                        + "(any): use type casts to disambiguate");
        var inferred = infer(call.arguments().get(typed));
        var expected = GenericFunctions.arguments(
                lower(call.function()), inferred.type(), call.arguments().size());
        var arguments = new ArrayList<Expression>();
        for (int i = 0; i < expected.size(); i++) {
            arguments.add(
                    i == typed
                            ? inferred
                            : argument(call.function(), i, call.arguments().get(i), expected.get(i)));
        }
        return GenericFunctions.of(call, arguments);
    }

    private Expression apply(CqlFunction function, List<Term> argumentTerms) {
        var arguments = new ArrayList<Expression>();
        for (int i = 0; i < argumentTerms.size(); i++) {
            arguments.add(argument(
                    function.name(),
                    i,
                    argumentTerms.get(i),
                    function.arguments().get(i)));
        }
        return Expression.of(function.result(), scope -> {
            var values = new ArrayList<Value>(arguments.size());
            for (var argument : arguments) {
                var value = argument.computeArgument(scope);
                if (!value.isPresent() || (value.bytes().isEmpty() && !takesEmpty(function, values.size()))) {
                    return Value.NULL;
                }
                values.add(value);
            }
            return function.body().call(values, scope);
        });
    }

    private static boolean takesEmpty(CqlFunction function, int argument) {
        return function.result() == SimpleType.BLOB
                || STRINGS.contains(function.arguments().get(argument));
    }

    private static boolean isCompound(Term term) {
        return term instanceof Term.ListLiteral
                || term instanceof Term.SetLiteral
                || term instanceof Term.MapLiteral
                || term instanceof Term.TupleLiteral;
    }

    /** Compiles a list, set, map, tuple, vector or user-defined type literal. */
    private Expression compound(Term term, Receiver receiver) {
        var type = receiver.type();
        checkNoMarker(term, receiver);
        if (term instanceof Term.ListLiteral list && type instanceof ListType listType) {
            return elements(
                    receiver, "list", list.elements(), listType.element(), values -> Elements.toCollection(values, 1));
        } else if (term instanceof Term.ListLiteral list && type instanceof VectorType vector) {
            return vector(receiver, list.elements(), vector);
        } else if (term instanceof Term.SetLiteral set && type instanceof SetType setType) {
            return elements(receiver, "set", set.elements(), setType.element(), setType::of);
        } else if (term instanceof Term.SetLiteral set && set.elements().isEmpty() && type instanceof MapType) {
            return Expression.of(type, scope -> Value.of(Elements.toCollection(List.of(), 2)));
        } else if (term instanceof Term.MapLiteral map && type instanceof MapType mapType) {
            return map(receiver, map.entries(), mapType);
        } else if (term instanceof Term.MapLiteral map && type instanceof UserType user) {
            return fields(receiver, map.entries(), user);
        } else if (term instanceof Term.TupleLiteral tuple && type instanceof TupleType tupleType) {
            return tuple(receiver, tuple.fields(), tupleType);
        } else if (term instanceof Term.TupleLiteral parenthesized
                && parenthesized.fields().size() == 1) {
            return of(parenthesized.fields().get(0), receiver);
        }
        check(
                !(term instanceof Term.ListLiteral),
                "Unexpected receiver type '" + type + "'; only list and vector are expected");
        boolean isUserTypeLiteral =
                term instanceof Term.MapLiteral map && map.entries().get(0).key() instanceof Term.ColumnRef;
        throw invalid("Invalid " + (isUserTypeLiteral ? "user type" : literalKind(term)) + " literal for "
                + receiver.name() + " of type " + type);
    }

    /** Compiles a compound literal whose type can be inferred from its elements, such as {@code [min(a), max(a)]}. */
    private Optional<Expression> inferCompound(Term term) {
        return compoundType(term)
                .map(type -> type instanceof ListType list
                        ? withNulls(term.parts(), list)
                        : compound(term, new Receiver(term.toString(), type)));
    }

    private Optional<CqlType> compoundType(Term term) {
        if (term instanceof Term.ListLiteral list) {
            return firstType(list.elements()).map(element -> new ListType(element, true));
        } else if (term instanceof Term.SetLiteral set) {
            return firstType(set.elements()).map(element -> new SetType(element, true));
        } else if (term instanceof Term.TupleLiteral tuple) {
            var fields = tuple.fields().stream()
                    .flatMap(field -> ownType(field).stream())
                    .toList();
            if (fields.size() < tuple.fields().size()) {
                return Optional.empty();
            }
            return Optional.of(fields.size() == 1 ? fields.get(0) : new TupleType(fields));
        }
        return Optional.empty();
    }

    private Optional<CqlType> firstType(List<Term> elements) {
        return elements.stream().flatMap(element -> ownType(element).stream()).findFirst();
    }

    private Expression withNulls(List<Term> elements, ListType type) {
        var parts = elements.stream()
                .map(element -> of(element, new Receiver(element.toString(), type.element())))
                .toList();
        return Expression.of(type, scope -> Value.of(Elements.toList(optionals(parts, scope))));
    }

    private void checkNoMarker(Term term, Receiver receiver) {
        var type = receiver.type();
        boolean isCollection = type instanceof ListType || type instanceof SetType || type instanceof MapType;
        if (isCollection && !isSelection() && !(term instanceof Term.TupleLiteral) && hasMarker(term)) {
            throw invalid("Invalid " + (term instanceof Term.ListLiteral ? "list" : literalKind(term)) + " literal for "
                    + receiver.name() + ": bind variables are not supported inside collection literals");
        }
    }

    private static boolean hasMarker(Term term) {
        return term instanceof Term.Marker || term.parts().stream().anyMatch(TermCompiler::hasMarker);
    }

    private static String literalKind(Term term) {
        if (term instanceof Term.SetLiteral) {
            return "set";
        }
        return term instanceof Term.MapLiteral ? "map" : "tuple type";
    }

    private Expression elements(
            Receiver receiver,
            String literalKind,
            List<Term> elements,
            CqlType type,
            java.util.function.Function<List<Bytes>, Bytes> compose) {
        for (var element : elements) {
            check(
                    isAssignable(element, type),
                    "Invalid " + literalKind + " literal for " + receiver.name() + ": value " + element
                            + " is not of type " + type);
        }
        var parts = elements.stream()
                .map(element -> of(element, new Receiver("value(" + receiver.name() + ")", type)))
                .toList();
        return Expression.of(receiver.type(), scope -> Value.of(compose.apply(values(parts, scope))));
    }

    private static List<Bytes> values(List<Expression> parts, EvaluationScope scope) {
        var values = new ArrayList<Bytes>(parts.size());
        for (var part : parts) {
            values.add(notNull(part.computeArgument(scope)));
        }
        return values;
    }

    private static Bytes notNull(Value value) {
        check(!value.isUnset(), "unset value is not supported inside collections");
        check(!value.isNull(), "null is not supported inside collections");
        return value.bytes();
    }

    private Expression vector(Receiver receiver, List<Term> elements, VectorType type) {
        check(
                elements.size() == type.dimension(),
                "Invalid vector literal for " + receiver.name() + " of type " + type + "; expected " + type.dimension()
                        + " elements, but given " + elements.size());
        for (var element : elements) {
            check(
                    !(element instanceof Term.Literal literal) || literal.kind() != Term.Kind.NULL,
                    "null is not supported inside vectors");
        }
        return elements(receiver, "vector", elements, type.element(), type::toValue);
    }

    private Expression map(Receiver receiver, List<Term.Entry> entries, MapType type) {
        var parts = new ArrayList<Expression>();
        for (var entry : entries) {
            var errorPrefix = "Invalid map literal for " + receiver.name() + ": ";
            check(
                    isAssignable(entry.key(), type.key()),
                    errorPrefix + "key " + entry.key() + " is not of type " + type.key());
            check(
                    isAssignable(entry.value(), type.value()),
                    errorPrefix + "value " + entry.value() + " is not of type " + type.value());
            parts.add(of(entry.key(), new Receiver("key(" + receiver.name() + ")", type.key())));
            parts.add(of(entry.value(), new Receiver("value(" + receiver.name() + ")", type.value())));
        }
        return Expression.of(type, scope -> Value.of(type.of(values(parts, scope))));
    }

    private Expression fields(Receiver receiver, List<Term.Entry> entries, UserType type) {
        var fields = new ArrayList<Expression>();
        for (var field : type.fields()) {
            fields.add(Expression.of(field.type(), scope -> Value.NULL));
        }
        for (var entry : entries) {
            int index = entry.key() instanceof Term.ColumnRef name ? type.indexOf(name.name()) : -1;
            check(index >= 0, "Unknown field '" + entry.key() + "' in value of user defined type " + type.name());
            var field = type.fields().get(index);
            check(
                    isAssignable(entry.value(), field.type()),
                    "Invalid user type literal for " + receiver.name() + ": field " + field.name() + " is not of type "
                            + field.type());
            var value = of(entry.value(), new Receiver(receiver.name() + "." + field.name(), field.type()));
            var unset = "Invalid unset value for field '" + field.name() + "' of user defined type " + type.name();
            fields.set(index, type.isMultiCell() ? value : value.rejectUnset(unset));
        }
        return Expression.of(type, scope -> Value.of(Elements.toTuple(optionals(fields, scope))));
    }

    private static List<Optional<Bytes>> optionals(List<Expression> fields, EvaluationScope scope) {
        return fields.stream()
                .map(field -> field.computeArgument(scope).toOptional())
                .toList();
    }

    private Expression tuple(Receiver receiver, List<Term> fields, TupleType type) {
        var errorPrefix = "Invalid tuple literal for " + receiver.name() + ": ";
        check(
                fields.size() <= type.fields().size(),
                errorPrefix + "too many elements. Type " + type + " expects "
                        + type.fields().size() + " but got " + fields.size());
        var parts = new ArrayList<Expression>();
        for (int i = 0; i < fields.size(); i++) {
            var field = type.fields().get(i);
            check(isAssignable(fields.get(i), field), errorPrefix + "component " + i + " is not of type " + field);
            parts.add(of(fields.get(i), new Receiver(receiver.name() + "[" + i + "]", field))
                    .rejectUnset("Invalid unset value for tuple field number " + i));
        }
        return Expression.of(type, scope -> Value.of(Elements.toTuple(optionals(parts, scope))));
    }

    /**
     * Returns true if the elements of a compound literal are assignable to the type, as far as that can be checked
     * without bound values.
     */
    private boolean arePartsAssignable(Term term, CqlType type) {
        if (term instanceof Term.ListLiteral list) {
            return (type instanceof ListType of && all(list.elements(), of.element()))
                    || (type instanceof VectorType vector && all(list.elements(), vector.element()));
        } else if (term instanceof Term.SetLiteral set) {
            return (type instanceof SetType of && all(set.elements(), of.element()))
                    || (type instanceof MapType && set.elements().isEmpty());
        } else if (term instanceof Term.TupleLiteral tuple) {
            return type instanceof TupleType of
                    && tuple.fields().size() <= of.fields().size();
        }
        return type instanceof MapType || type instanceof UserType;
    }

    private boolean all(List<Term> elements, CqlType type) {
        return elements.stream().allMatch(element -> isAssignable(element, type));
    }
}
