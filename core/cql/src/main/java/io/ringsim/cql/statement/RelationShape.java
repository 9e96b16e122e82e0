package io.ringsim.cql.statement;

import static io.ringsim.cql.response.CqlError.check;

import io.ringsim.cql.schema.Column;
import io.ringsim.cql.schema.IndexedColumn;
import io.ringsim.cql.syntax.Relation.Comparison;
import io.ringsim.cql.type.SimpleType;
import java.util.List;
import java.util.stream.Collectors;

/**
 * A WHERE relation without its values: the restricted columns and the operator. This is enough to decide whether a
 * statement is valid.
 *
 * @param columns a single column, or several clustering columns in clustering order
 * @param isTuple whether the columns are written in parentheses, as a multi-column relation
 */
record RelationShape(List<Column> columns, Test test, boolean isTuple) {
    /** The types for which a storage-attached index does not support range queries. */
    private static final List<SimpleType> UNORDERED =
            List.of(SimpleType.TEXT, SimpleType.ASCII, SimpleType.BOOLEAN, SimpleType.UUID);

    enum Test {
        EQUAL,
        IN,
        LOWER_BOUND,
        UPPER_BOUND,
        CONTAINS,
        CONTAINS_KEY,
        ENTRY,
        /** ORDER BY ... ANN OF, which restricts a query to the rows in a vector index. */
        NEAREST;

        static Test of(Comparison comparison) {
            return switch (comparison) {
                case EQUAL -> EQUAL;
                case GREATER, AT_LEAST -> LOWER_BOUND;
                case LESS, AT_MOST -> UPPER_BOUND;
                case CONTAINS -> CONTAINS;
                case CONTAINS_KEY -> CONTAINS_KEY;
                case NOT_EQUAL, LIKE ->
                    throw new IllegalArgumentException(comparison + " is not a supported restriction operator");
            };
        }
    }

    Column first() {
        return columns.get(0);
    }

    boolean isRange() {
        return test == Test.LOWER_BOUND || test == Test.UPPER_BOUND;
    }

    /** Returns true for an EQ or IN relation. */
    boolean isEqOrIn() {
        return test == Test.EQUAL || test == Test.IN;
    }

    /** Returns true for a relation on collection elements: CONTAINS, CONTAINS KEY or map-entry equality. */
    boolean isOnElements() {
        return !isRange() && !isEqOrIn() && test != Test.NEAREST;
    }

    boolean isServedBy(IndexedColumn index) {
        var target = index.target();
        return columns.stream().anyMatch(column -> column.name().equals(index.column()))
                && switch (test) {
                    case EQUAL -> target == IndexedColumn.Target.WHOLE;
                    case IN -> false;
                    case NEAREST -> index.isStorageAttached();
                    case LOWER_BOUND, UPPER_BOUND ->
                        index.isStorageAttached()
                                && first().type() instanceof SimpleType type
                                && !UNORDERED.contains(type);
                    case CONTAINS -> target == IndexedColumn.Target.VALUES;
                    case CONTAINS_KEY -> target == IndexedColumn.Target.KEYS;
                    case ENTRY -> target == IndexedColumn.Target.ENTRIES;
                };
    }

    /**
     * Rejects a second relation on the same column, unless the two form the bounds of a range or both restrict
     * collection elements.
     */
    void checkCompatibleWith(RelationShape later) {
        var sharedColumns = columns.stream()
                .filter(later.columns::contains)
                .map(Column::name)
                .collect(Collectors.joining(" ,"));
        if (sharedColumns.isEmpty()) {
            return;
        }
        if (isOnElements()) {
            check(
                    later.isOnElements(),
                    "Collection column " + sharedColumns
                            + " can only be restricted by CONTAINS, CONTAINS KEY, or map-entry equality");
            return;
        }
        check(
                isRange(),
                sharedColumns + " cannot be restricted by more than one relation if it includes "
                        + (test == Test.IN ? "a IN" : "an Equal"));
        check(
                later.isRange(),
                "Column \"" + sharedColumns + "\" cannot be restricted by both an equality and an inequality relation");
        var second = first().position() > later.first().position() ? first() : later.first();
        check(
                first().equals(later.first()),
                "Column \"" + second.name()
                        + "\" cannot be restricted by two inequalities not starting with the same column");
        check(
                test != later.test,
                "More than one restriction was found for the " + (test == Test.LOWER_BOUND ? "start" : "end")
                        + " bound on " + sharedColumns);
    }
}
