package io.ringsim.cql.term;

import com.datastax.oss.protocol.internal.response.error.FunctionFailure;
import io.ringsim.cql.response.CqlError;
import io.ringsim.cql.type.DurationValue;
import io.ringsim.cql.type.SimpleType;
import io.ringsim.data.Bytes;
import java.time.DateTimeException;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BinaryOperator;

/**
 * The arithmetic operators as functions, with one overload for each supported pair of operand types. See Cassandra's
 * {@code OperationFcts}.
 */
final class Operators {
    private static final SortedMap<Character, List<CqlFunction>> BY_OPERATOR = new TreeMap<>();

    /** The overloads of unary minus. */
    static final List<CqlFunction> NEGATIONS = Numbers.TYPES.stream()
            .map(type -> CqlFunction.unary(
                    "_negate", type, Numbers.commonType(type, type), value -> Numbers.negate(type, value)))
            .toList();

    static {
        for (char operator : "+-*/%".toCharArray()) {
            BY_OPERATOR.put(operator, defineOverloads(operator));
        }
    }

    private Operators() {}

    /** Returns the overloads of a binary operator: {@code + - * / %}. */
    static List<CqlFunction> of(char operator) {
        return BY_OPERATOR.getOrDefault(operator, List.of());
    }

    private static List<CqlFunction> defineOverloads(char operator) {
        var overloads = new ArrayList<CqlFunction>();
        for (var left : Numbers.TYPES) {
            for (var right : Numbers.TYPES) {
                var result = Numbers.commonType(left, right);
                overloads.add(define(
                        operator,
                        left,
                        right,
                        result,
                        (a, b) -> Numbers.calculate(operator, result, left, a, right, b)));
            }
        }
        if (operator == '+' || operator == '-') {
            for (var time : List.of(SimpleType.TIMESTAMP, SimpleType.DATE)) {
                overloads.add(
                        define(operator, time, SimpleType.DURATION, time, (a, b) -> shiftTime(operator, time, a, b)));
            }
        }
        if (operator == '+') {
            overloads.addAll(concatenations());
        }
        return List.copyOf(overloads);
    }

    private static List<CqlFunction> concatenations() {
        var overloads = new ArrayList<CqlFunction>();
        var texts = List.of(SimpleType.TEXT, SimpleType.ASCII);
        for (var left : texts) {
            for (var right : texts) {
                var result = left == right ? left : SimpleType.TEXT;
                overloads.add(define('+', left, right, result, (a, b) -> Bytes.utf8(a.toUtf8() + b.toUtf8())));
            }
        }
        return overloads;
    }

    private static Bytes shiftTime(char operator, SimpleType type, Bytes time, Bytes serializedDuration) {
        var duration = DurationValue.of(serializedDuration);
        if (type == SimpleType.DATE && duration.nanos() != 0) {
            throw new ArithmeticException("The duration must have a day precision. Was: " + duration);
        } else if (duration.nanos() % TimeUnit.MILLISECONDS.toNanos(1) != 0) {
            throw new ArithmeticException("The duration must have a millisecond precision. Was: " + duration);
        }
        return Numbers.addDuration(
                type,
                time,
                operator == '+'
                        ? duration
                        : new DurationValue(-duration.months(), -duration.days(), -duration.nanos()));
    }

    private static CqlFunction define(
            char operator, SimpleType left, SimpleType right, SimpleType result, BinaryOperator<Bytes> body) {
        return new CqlFunction(nameOf(operator), List.of(left, right), result, (arguments, scope) -> {
            try {
                return Value.of(
                        body.apply(arguments.get(0).bytes(), arguments.get(1).bytes()));
            } catch (ArithmeticException | DateTimeException e) {
                throw new CqlError(
                        new FunctionFailure(
                                "the operation '" + left + " " + operator + " " + right + "' failed: " + e.getMessage(),
                                "system",
                                nameOf(operator),
                                List.of(left.toString(), right.toString())),
                        e);
            }
        });
    }

    /**
     * Returns Cassandra's internal function name for an operator, including its misspelling. The name appears in the
     * names of bind variables.
     */
    private static String nameOf(char operator) {
        return switch (operator) {
            case '+' -> "_add";
            case '-' -> "_substract";
            case '*' -> "_multiply";
            case '/' -> "_divide";
            default -> "_modulo";
        };
    }
}
