package io.ringsim.cql.statement;

import static io.ringsim.cql.response.CqlError.check;

import io.ringsim.cql.response.CqlError;
import io.ringsim.cql.schema.Column;
import io.ringsim.cql.syntax.Relation.Comparison;
import io.ringsim.cql.term.EvaluationScope;
import io.ringsim.cql.term.Expression;
import io.ringsim.cql.term.Value;
import io.ringsim.data.Bytes;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;

/**
 * The WHERE restriction on one column: either a set of allowed values or a range.
 *
 * @param allowed the allowed values; empty for a range restriction
 */
record Restriction(Column column, Optional<AllowedValues> allowed, Optional<Bound> lower, Optional<Bound> upper) {
    /** The allowed values of an EQ or IN restriction. */
    record AllowedValues(boolean isIn, Values values) {}

    interface Values {
        List<Value> of(EvaluationScope scope);
    }

    record Bound(Expression value, boolean isInclusive) {}

    static Restriction equal(Column column, Expression value) {
        return new Restriction(
                column,
                Optional.of(new AllowedValues(false, scope -> List.of(value.compute(scope)))),
                Optional.empty(),
                Optional.empty());
    }

    static Restriction in(Column column, Values values) {
        return new Restriction(
                column, Optional.of(new AllowedValues(true, values)), Optional.empty(), Optional.empty());
    }

    static Restriction range(Column column, Comparison comparison, Expression value) {
        var bound = Optional.of(new Bound(value, comparison.isInclusive()));
        return comparison.isLower()
                ? new Restriction(column, Optional.empty(), bound, Optional.empty())
                : new Restriction(column, Optional.empty(), Optional.empty(), bound);
    }

    /** Returns true for a multi-column restriction. */
    boolean isMultiColumn() {
        return column.kind() == Column.Kind.CLUSTERING && column.position() < 0;
    }

    boolean isRange() {
        return allowed.isEmpty();
    }

    boolean isIn() {
        return allowed.filter(AllowedValues::isIn).isPresent();
    }

    /** Merges two restrictions on the same column. Only a lower bound and an upper bound can be merged. */
    Restriction and(Restriction other) {
        return and(other, column.name());
    }

    /** Merges two restrictions, using {@code name} for the column in error messages. */
    Restriction and(Restriction other, String name) {
        check(
                isRange() && other.isRange(),
                name + " cannot be restricted by more than one relation if it includes "
                        + (isIn() || other.isIn() ? "a IN" : "an Equal"));
        var twice = "More than one restriction was found for the ";
        check(lower.isEmpty() || other.lower.isEmpty(), twice + "start bound on " + name);
        check(upper.isEmpty() || other.upper.isEmpty(), twice + "end bound on " + name);
        return new Restriction(column, allowed, lower.or(other::lower), upper.or(other::upper));
    }

    /** Returns the distinct allowed values, in the column's clustering order. */
    NavigableSet<Bytes> values(EvaluationScope scope) {
        var order = column.order();
        var sorted = new TreeSet<Bytes>(column.isDescending() ? order.descending() : order);
        allowed.orElseThrow().values().of(scope).stream()
                .filter(value -> !value.isNull() || !isIn() || column.isPrimaryKey())
                .forEach(value -> sorted.add(required(value)));
        return sorted;
    }

    /** Rejects null or unset values in the restriction. */
    void checkValues(EvaluationScope scope) {
        allowed.ifPresent(any -> values(scope));
        lower.ifPresent(bound -> value(bound, scope));
        upper.ifPresent(bound -> value(bound, scope));
    }

    private Bytes required(Value value) {
        return required(column, value);
    }

    /** Returns the bytes of a value, and rejects a null or unset value. */
    static Bytes required(Column column, Value value) {
        if (value.isPresent()) {
            return value.bytes();
        }
        var invalidKey = value.isUnset() ? "Invalid unset value" : "Invalid null value in condition";
        var errorPrefix = column.isPrimaryKey() ? invalidKey : "Unsupported " + value + " value";
        throw CqlError.invalid(errorPrefix + " for "
                + (column.position() < 0 && column.isPrimaryKey() ? "tuple " : "column ") + column.name());
    }

    Bytes value(Bound bound, EvaluationScope scope) {
        return required(bound.value().compute(scope));
    }

    /** Returns true if the value satisfies the restriction. */
    boolean accepts(Value value, EvaluationScope scope) {
        if (!value.isPresent()) {
            return false;
        }
        if (allowed.isPresent()) {
            return values(scope).contains(value.bytes());
        }
        return within(lower, value.bytes(), scope, 1) && within(upper, value.bytes(), scope, -1);
    }

    private boolean within(Optional<Bound> bound, Bytes value, EvaluationScope scope, int side) {
        if (bound.isEmpty()) {
            return true;
        }
        int order = column.order().compare(value, value(bound.get(), scope)) * side;
        return order > 0 || (order == 0 && bound.get().isInclusive());
    }
}
