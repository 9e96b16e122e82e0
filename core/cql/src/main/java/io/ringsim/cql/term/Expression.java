package io.ringsim.cql.term;

import io.ringsim.cql.response.CqlError;
import io.ringsim.cql.response.StatementBudget;
import io.ringsim.cql.type.CqlType;

/** A type-checked term, which can be evaluated for a request and optionally a row. */
public interface Expression {
    CqlType type();

    Value compute(EvaluationScope scope);

    /** Computes the input of a function, and charges the memory that the function needs to process it. */
    default Value computeArgument(EvaluationScope scope) {
        var value = compute(scope);
        scope.budget().charge(type().workingBytes(value.bytes()), "function arguments");
        return value;
    }

    /** Returns an expression that rejects an unset value with the given error message. */
    default Expression rejectUnset(String message) {
        return of(type(), scope -> {
            var value = compute(scope);
            CqlError.check(!value.isUnset(), message);
            return value;
        });
    }

    /** Returns an expression that rejects a null value with the given error message. */
    default Expression rejectNull(String message) {
        return of(type(), scope -> {
            var value = compute(scope);
            CqlError.check(!value.isNull(), message);
            return value;
        });
    }

    /** Returns an expression that treats a zero-length value as null, for use where a number or a time is required. */
    default Expression emptyAsNull() {
        return of(type(), scope -> {
            var value = compute(scope);
            return value.isPresent() && value.bytes().isEmpty() ? Value.NULL : value;
        });
    }

    static Expression of(CqlType type, Computation computation) {
        return new Expression() {
            @Override
            public CqlType type() {
                return type;
            }

            @Override
            public Value compute(EvaluationScope scope) {
                // The intermediate values are garbage once the result is computed, so only the result stays charged to
                // the budget.
                var budget = scope.budget();
                long mark = budget.usedBytes();
                var value = computation.evaluate(scope);
                budget.resetTo(mark);
                budget.charge((long) StatementBudget.VALUE_BYTES + value.bytes().size(), "computed values");
                return value;
            }
        };
    }

    /** The function that evaluates an expression. */
    @FunctionalInterface
    interface Computation {
        Value evaluate(EvaluationScope scope);
    }
}
