package io.ringsim.cql.term;

import io.ringsim.cql.response.CqlError;
import io.ringsim.cql.response.StatementBudget;
import io.ringsim.cql.syntax.Term;
import io.ringsim.cql.type.CqlType;
import io.ringsim.cql.type.InvalidValueException;
import io.ringsim.data.Bytes;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The bind variables of a statement, with their names and types. Variables are numbered in the order in which their
 * markers appear in the text.
 */
public final class Variables {
    /** The name and type of a bind variable, as reported to the client. */
    public record Variable(String name, CqlType type) {}

    private final SortedMap<Integer, Variable> byPosition = new TreeMap<>();
    private final StatementBudget planBudget;

    /** The keys of {@link #byPosition}, as of the last search. */
    private volatile List<Integer> positions = List.of();

    public Variables(StatementBudget planBudget) {
        this.planBudget = planBudget;
    }

    void checkDeadline() {
        planBudget.checkDeadline();
    }

    /**
     * Charges the memory of a compiled term to the budget of the statement's plan. The budget is kept here because all
     * compilers of a statement share one {@code Variables} instance.
     */
    void chargePlan(String name, CqlType type) {
        planBudget.charge(name.length() + type.heapBytes(), "its terms and their types");
    }

    /** Declares a bind variable and returns an expression for its value. The value is validated when it is bound. */
    Expression declare(Term.Marker marker, String name, CqlType type) {
        byPosition.put(marker.index(), new Variable(marker.name().orElse(name), type));
        return new BoundVariable(marker.index(), type);
    }

    /**
     * An expression for the value of a bind variable. The variable's index is known only after all markers are
     * declared, so it is computed on first use.
     */
    private final class BoundVariable implements Expression {
        private final int position;
        private final CqlType type;
        private int index = -1;

        private BoundVariable(int position, CqlType type) {
            this.position = position;
            this.type = type;
        }

        @Override
        public CqlType type() {
            return type;
        }

        @Override
        public Value compute(EvaluationScope scope) {
            scope.budget().checkDeadline();
            if (index < 0) {
                index = indexOf(position);
            }
            return scope.boundValue(index);
        }
    }

    private int indexOf(int position) {
        if (positions.size() != byPosition.size()) {
            positions = List.copyOf(byPosition.keySet());
        }
        return Collections.binarySearch(positions, position);
    }

    /** Returns the index of a marker's bind variable. Call this only after all markers are declared. */
    public int indexOf(Term.Marker marker) {
        return indexOf(marker.index());
    }

    public List<Variable> all() {
        return List.copyOf(byPosition.values());
    }

    /** Validates the values that a client sent for the variables, and sorts any sets and maps in them. */
    public static List<Value> bind(List<Variable> variables, List<Value> values, StatementBudget budget) {
        CqlError.check(values.size() == variables.size(), "Invalid amount of bind variables");
        var boundValues = new ArrayList<Value>(values.size());
        for (var value : values) {
            boundValues.add(
                    value.isPresent()
                            ? validateAndSort(variables.get(boundValues.size()).type(), value.bytes(), budget)
                            : value);
        }
        return boundValues;
    }

    private static Value validateAndSort(CqlType type, Bytes value, StatementBudget budget) {
        budget.checkDeadline();
        try {
            type.validate(value);
            return Value.of(type.sortCollections(value, budget));
        } catch (InvalidValueException e) {
            throw CqlError.invalid(String.valueOf(e.getMessage()), e);
        }
    }
}
