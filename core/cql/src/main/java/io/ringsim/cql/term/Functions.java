package io.ringsim.cql.term;

import static io.ringsim.cql.answer.CqlError.check;
import static io.ringsim.cql.answer.CqlError.invalid;

import com.datastax.oss.protocol.internal.response.error.FunctionFailure;
import io.ringsim.cql.answer.CqlError;
import io.ringsim.cql.syntax.Term;
import io.ringsim.cql.type.CqlType;
import io.ringsim.cql.type.DurationValue;
import io.ringsim.cql.type.JsonValues;
import io.ringsim.cql.type.SimpleType;
import io.ringsim.data.Bytes;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Makes expressions of functions and arithmetic. */
final class Functions {
    private static final Builtins BUILTINS = new Builtins();

    private final Terms terms;

    Functions(Terms terms) {
        this.terms = terms;
    }

    /** The term's expression, whose type must be that of the receiver. */
    Expression of(Term term, Receiver receiver) {
        if (term instanceof Term.Call call && isFromJson(call)) {
            return ofJson(call, receiver);
        }
        if (term instanceof Term.Typed typed) {
            return terms.typed(typed, receiver);
        } else if (term instanceof Term.Operation operation
                && receiver.type() instanceof SimpleType simple
                && Numbers.isOne(simple)
                && fits(operation, simple)) {
            checkTyped(operation, operation.left() instanceof Term.Marker || operation.right() instanceof Term.Marker);
            return arithmetic(
                    operation.sign(),
                    simple,
                    terms.of(operation.left(), receiver),
                    terms.of(operation.right(), receiver));
        } else if (term instanceof Term.Negation negation && terms.fits(negation.term(), receiver.type())) {
            return negative(terms.of(negation.term(), receiver));
        }
        var expression = infer(term);
        boolean isArgument = receiver.name().matches("arg\\d+\\(.*\\)");
        check(
                !isArgument || isSame(expression.type(), receiver.type()),
                "Type error: " + nameOf(term) + " cannot be passed as argument "
                        + receiver.name().replaceFirst("arg(\\d+)\\((.*)\\)", "$1 of function $2 of type ")
                        + receiver.type());
        check(
                isSame(expression.type(), receiver.type()),
                "Type error: cannot assign result of function " + nameOf(term) + " (type " + expression.type() + ") to "
                        + receiver.name() + " (type " + receiver.type() + ")");
        return expression;
    }

    private static boolean isFromJson(Term.Call call) {
        return Terms.lower(call.function()).replace("_", "").equals("fromjson")
                && call.arguments().size() == 1;
    }

    /** The JSON of an argument as a value of the receiver. */
    private Expression ofJson(Term.Call call, Receiver receiver) {
        var json = terms.of(call.arguments().get(0), new Receiver("arg0(system.fromjson)", SimpleType.TEXT));
        return Expression.of(receiver.type(), scope -> {
            var text = json.compute(scope);
            try {
                return text.isPresent()
                        ? Value.of(JsonValues.read(receiver.type(), text.bytes().toUtf8()))
                        : Value.NULL;
            } catch (IllegalArgumentException wrong) {
                throw new CqlError(
                        new FunctionFailure(String.valueOf(wrong.getMessage()), "system", "fromjson", List.of("text")));
            }
        });
    }

    private static String nameOf(Term term) {
        return term instanceof Term.Call call ? "system." + call.function() : term.toString();
    }

    /** An ascii is a text too, and both are bytes to a blob. */
    static boolean isSame(CqlType given, CqlType wanted) {
        return given.frozen().equals(wanted.frozen())
                || (given == SimpleType.ASCII && wanted == SimpleType.TEXT)
                || (given == SimpleType.TIMEUUID && wanted == SimpleType.UUID)
                || (wanted == SimpleType.BLOB && (given == SimpleType.TEXT || given == SimpleType.ASCII));
    }

    boolean fits(Term term, CqlType type) {
        if (term instanceof Term.Operation operation && type instanceof SimpleType simple && Numbers.isOne(simple)) {
            return terms.fits(operation.left(), type) && terms.fits(operation.right(), type);
        } else if (term instanceof Term.Negation negation) {
            return terms.fits(negation.term(), type);
        }
        return (term instanceof Term.Call call && isFromJson(call))
                || isSame(infer(term).type(), type);
    }

    /** The expression of a term by itself: a constant has the type it is mostly meant for. */
    Expression infer(Term term) {
        if (term instanceof Term.ColumnOf column) {
            return terms.column(column.name());
        } else if (term instanceof Term.Literal literal && literal.kind() != Term.Kind.NULL) {
            return terms.of(term, new Receiver("value", natural(literal)));
        } else if (term instanceof Term.Typed typed) {
            var type = terms.types().of(typed.type()).frozen();
            return terms.of(typed.term(), new Receiver("[selection]", type));
        } else if (term instanceof Term.Negation negation) {
            return negative(infer(negation.term()));
        } else if (term instanceof Term.Operation operation) {
            return operation(operation);
        } else if (term instanceof Term.Cast cast) {
            return cast(cast);
        } else if (term instanceof Term.Call call) {
            return call(call);
        }
        return terms.part(term);
    }

    private static SimpleType natural(Term.Literal literal) {
        return switch (literal.kind()) {
            case INTEGER -> literal.text().length() < 10 ? SimpleType.INT : SimpleType.BIGINT;
            case FLOAT -> SimpleType.DOUBLE;
            case BOOLEAN -> SimpleType.BOOLEAN;
            case DURATION -> SimpleType.DURATION;
            case UUID -> SimpleType.UUID;
            case HEX -> SimpleType.BLOB;
            case STRING, NULL -> SimpleType.TEXT;
        };
    }

    private Expression operation(Term.Operation operation) {
        checkTyped(operation, !isTyped(operation.left()) || !isTyped(operation.right()));
        var left = infer(operation.left());
        var right = infer(operation.right());
        if (left.type() instanceof SimpleType first && right.type() instanceof SimpleType second) {
            if (Numbers.isOne(first) && Numbers.isOne(second)) {
                return arithmetic(operation.sign(), Numbers.common(first, second), left, right);
            } else if (operation.sign() == '+' && isText(first) && isText(second)) {
                return both(SimpleType.TEXT, left, right, (a, b) -> Bytes.utf8(a.toUtf8() + b.toUtf8()));
            } else if ((first == SimpleType.DATE || first == SimpleType.TIMESTAMP)
                    && second == SimpleType.DURATION
                    && (operation.sign() == '+' || operation.sign() == '-')) {
                return both(first, left, right, (time, by) -> {
                    var duration = DurationValue.of(by);
                    return Numbers.plus(
                            first,
                            time,
                            operation.sign() == '+'
                                    ? duration
                                    : new DurationValue(-duration.months(), -duration.days(), -duration.nanos()));
                });
            }
        }
        throw invalid("the '" + operation.sign() + "' operation is not supported between " + operation.left() + " and "
                + operation.right());
    }

    private static void checkTyped(Term.Operation operation, boolean isAmbiguous) {
        check(
                !isAmbiguous,
                "Ambiguous '" + operation.sign() + "' operation with args " + nameInOperation(operation.left())
                        + " and " + nameInOperation(operation.right())
                        + ": use type hint to disambiguate, example '(int) ?'");
    }

    private static boolean isTyped(Term term) {
        return !(term instanceof Term.Marker)
                && !(term instanceof Term.Literal literal && literal.kind() == Term.Kind.NULL);
    }

    private static String nameInOperation(Term term) {
        return term instanceof Term.Literal literal && literal.kind() == Term.Kind.NULL ? "NULL" : term.toString();
    }

    private static boolean isText(SimpleType type) {
        return type == SimpleType.TEXT || type == SimpleType.ASCII;
    }

    private interface OfTwo {
        Bytes of(Bytes left, Bytes right);
    }

    private static Expression both(CqlType type, Expression left, Expression right, OfTwo body) {
        return Expression.of(type, scope -> {
            var first = left.compute(scope);
            var second = right.compute(scope);
            return first.isPresent() && second.isPresent()
                    ? Value.of(body.of(first.bytes(), second.bytes()))
                    : Value.NULL;
        });
    }

    private static Expression arithmetic(char sign, SimpleType type, Expression left, Expression right) {
        var first = (SimpleType) left.type();
        var second = (SimpleType) right.type();
        return both(type, left, right, (a, b) -> Numbers.calculate(sign, type, first, a, second, b));
    }

    private static Expression negative(Expression of) {
        if (!(of.type() instanceof SimpleType type) || !Numbers.isOne(type)) {
            throw invalid("the '-' operation is not supported for values of type " + of.type());
        }
        return both(
                type,
                of,
                of,
                (value, same) -> Numbers.of(type, Numbers.of(type, value).negate()));
    }

    private Expression cast(Term.Cast cast) {
        var inner = infer(cast.term());
        if (!(terms.types().of(cast.type()) instanceof SimpleType type)) {
            throw CqlError.syntax("no viable alternative at input '" + cast.type() + "'");
        }
        check(inner.type() == type || !Casts.to(type, BUILTINS).isEmpty(), cast.term() + " cannot be cast to " + type);
        return inner.type() == type
                ? inner
                : apply(
                        chosen("system.cast_as_" + type, Casts.to(type, BUILTINS), List.of(cast.term())),
                        List.of(inner));
    }

    private Expression call(Term.Call call) {
        check(!isFromJson(call), call.function() + "() cannot be used in the selection clause of a SELECT statement");
        var special = terms.special(call);
        if (special.isPresent()) {
            return special.get();
        }
        if (GenericFunctions.has(call)) {
            return generic(call);
        }
        var candidates = call.keyspace().orElse("system").equals("system")
                ? BUILTINS.named(Terms.lower(call.function()))
                : List.<Function>of();
        check(
                !candidates.isEmpty(),
                "Unknown function '" + call.keyspace().map(given -> given + ".").orElse("") + call.function() + "'");
        var function = chosen(call.function(), candidates, call.arguments());
        var arguments = new ArrayList<Expression>();
        for (int i = 0; i < call.arguments().size(); i++) {
            var name = "arg" + i + "(system." + function.name() + ")";
            arguments.add(terms.of(
                    call.arguments().get(i),
                    new Receiver(name, function.arguments().get(i))));
        }
        return apply(function, arguments);
    }

    private Expression generic(Term.Call call) {
        var first = infer(call.arguments().get(0));
        var types = GenericFunctions.arguments(
                Terms.lower(call.function()), first.type(), call.arguments().size());
        var arguments = new ArrayList<Expression>(List.of(first));
        for (int i = 1; i < types.size(); i++) {
            arguments.add(terms.of(
                    call.arguments().get(i),
                    new Receiver("arg" + i + "(system." + call.function() + ")", types.get(i))));
        }
        return GenericFunctions.of(call, arguments);
    }

    private Function chosen(String name, List<Function> candidates, List<Term> arguments) {
        if (candidates.size() == 1 && candidates.get(0).arguments().size() != arguments.size()) {
            throw invalid("Invalid number of arguments in call to function system." + name + ": "
                    + candidates.get(0).arguments().size() + " required but " + arguments.size() + " provided");
        }
        return exact(candidates, arguments)
                .or(() -> candidates.stream()
                        .filter(each -> accepts(each, arguments))
                        .findFirst())
                .orElseThrow(() -> invalid("Invalid call to function " + name
                        + ", none of its type signatures match (known type signatures: "
                        + candidates.stream().map(Function::toString).collect(Collectors.joining(", ")) + ")"));
    }

    private Optional<Function> exact(List<Function> candidates, List<Term> arguments) {
        boolean isTyped = arguments.size() == 1
                && (arguments.get(0) instanceof Term.ColumnOf
                        || (arguments.get(0) instanceof Term.Literal literal && literal.kind() != Term.Kind.NULL));
        if (!isTyped) {
            return Optional.empty();
        }
        var type = infer(arguments.get(0)).type();
        return candidates.stream()
                .filter(each ->
                        each.arguments().size() == 1 && each.arguments().get(0).equals(type))
                .findFirst();
    }

    private boolean accepts(Function function, List<Term> arguments) {
        if (function.arguments().size() != arguments.size()) {
            return false;
        }
        for (int i = 0; i < arguments.size(); i++) {
            if (!terms.fits(arguments.get(i), function.arguments().get(i))) {
                return false;
            }
        }
        return true;
    }

    private static Expression apply(Function function, List<Expression> arguments) {
        return Expression.of(function.result(), scope -> {
            var values = new ArrayList<Value>(arguments.size());
            for (var argument : arguments) {
                var value = argument.compute(scope);
                if (!value.isPresent()) {
                    return Value.NULL;
                }
                values.add(value);
            }
            return function.body().call(values, scope);
        });
    }
}
