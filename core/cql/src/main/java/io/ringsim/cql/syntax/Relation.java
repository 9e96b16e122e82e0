package io.ringsim.cql.syntax;

import io.ringsim.cql.type.CqlName;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** A relation in a WHERE or IF clause, which restricts one column, several columns or the partition token. */
public sealed interface Relation {
    enum Comparison {
        EQUAL("="),
        LESS("<"),
        AT_MOST("<="),
        GREATER(">"),
        AT_LEAST(">="),
        NOT_EQUAL("!="),
        CONTAINS("CONTAINS"),
        CONTAINS_KEY("CONTAINS KEY"),
        LIKE("LIKE");

        private final String symbol;

        Comparison(String symbol) {
            this.symbol = symbol;
        }

        public static Comparison of(String symbol) {
            for (var operator : values()) {
                if (operator.symbol.equals(symbol)) {
                    return operator;
                }
            }
            throw new IllegalArgumentException("unknown comparison operator " + symbol);
        }

        /** Returns true for CONTAINS and CONTAINS KEY. */
        public boolean isContains() {
            return this == CONTAINS || this == CONTAINS_KEY;
        }

        /** Returns true for the range operators {@code <}, {@code <=}, {@code >} and {@code >=}. */
        public boolean isBound() {
            return this == LESS || this == AT_MOST || isLowerBound();
        }

        public boolean isLowerBound() {
            return this == GREATER || this == AT_LEAST;
        }

        public boolean isInclusive() {
            return this == AT_MOST || this == AT_LEAST;
        }

        @Override
        public String toString() {
            return symbol;
        }
    }

    /**
     * The right side of an IN relation: either a list of terms in parentheses, or one bind marker for the whole list.
     */
    record Values(List<Term> terms, Optional<Term.Marker> marker) {
        @Override
        public String toString() {
            return marker.map(Term.Marker::toString)
                    .orElseGet(() -> terms.stream().map(Term::toString).collect(Collectors.joining(", ", "(", ")")));
        }
    }

    /**
     * Selects part of a column: a collection element by key, or a field by name. If both are empty, the whole column is
     * selected.
     */
    record Part(Optional<Term> key, Optional<String> field) {
        public static final Part ALL = new Part(Optional.empty(), Optional.empty());

        public boolean isAll() {
            return key.isEmpty() && field.isEmpty();
        }

        @Override
        public String toString() {
            return key.map(keyTerm -> "[" + keyTerm + "]").orElse("")
                    + field.map(fieldName -> "." + CqlName.quoteIfNeeded(fieldName))
                            .orElse("");
        }
    }

    record ColumnComparison(String column, Part part, Comparison comparison, Term value) implements Relation {
        @Override
        public String toString() {
            return CqlName.quoteIfNeeded(column) + part + " " + comparison + " " + value;
        }
    }

    record ColumnIn(String column, Part part, Values values) implements Relation {
        @Override
        public String toString() {
            return CqlName.quoteIfNeeded(column) + part + " IN " + values;
        }
    }

    /** A comparison with the token of the partition key. */
    record TokenComparison(List<String> columns, Comparison comparison, Term value) implements Relation {
        @Override
        public String toString() {
            return "token" + inParentheses(columns) + " " + comparison + " " + value;
        }
    }

    record TupleComparison(List<String> columns, Comparison comparison, Term value) implements Relation {
        @Override
        public String toString() {
            return inParentheses(columns) + " " + comparison + " " + value;
        }
    }

    record TupleIn(List<String> columns, Values values) implements Relation {
        @Override
        public String toString() {
            return inParentheses(columns) + " IN " + values;
        }
    }

    private static String inParentheses(List<String> columns) {
        return columns.stream().map(CqlName::quoteIfNeeded).collect(Collectors.joining(", ", "(", ")"));
    }
}
