package io.ringsim.cql.statement;

import static io.ringsim.cql.response.CqlError.check;
import static io.ringsim.cql.response.CqlError.invalid;

import io.ringsim.cql.schema.Column;
import io.ringsim.cql.schema.CqlTable;
import io.ringsim.cql.syntax.Relation;
import io.ringsim.cql.syntax.Relation.Comparison;
import io.ringsim.cql.syntax.Statement;
import io.ringsim.cql.syntax.Term;
import io.ringsim.cql.term.EvaluationScope;
import io.ringsim.cql.term.Expression;
import io.ringsim.cql.term.Receiver;
import io.ringsim.cql.term.TermCompiler;
import io.ringsim.cql.term.Value;
import io.ringsim.cql.type.CqlType;
import io.ringsim.cql.type.Elements;
import io.ringsim.cql.type.ListType;
import io.ringsim.cql.type.MapType;
import io.ringsim.cql.type.SetType;
import io.ringsim.cql.type.SimpleType;
import io.ringsim.cql.type.UserType;
import io.ringsim.cql.type.ValueText;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;

/**
 * The IF clause of a conditional write. The write is applied only if the current row satisfies these conditions.
 *
 * @param existence true for IF EXISTS, false for IF NOT EXISTS, and empty otherwise
 * @param columns the columns that the conditions refer to
 * @param tests one filter for each column condition
 */
record WriteConditions(Optional<Boolean> existence, List<Column> columns, List<Filter> tests) {
    static final WriteConditions NONE = new WriteConditions(Optional.empty(), List.of(), List.of());

    static WriteConditions notExists() {
        return new WriteConditions(Optional.of(false), List.of(), List.of());
    }

    /** Returns true if any condition is on a non-static column. */
    boolean hasRegularColumns() {
        return columns.stream().anyMatch(column -> column.kind() != Column.Kind.STATIC);
    }

    boolean isNone() {
        return existence.isEmpty() && tests.isEmpty();
    }

    static WriteConditions of(CqlTable table, TermCompiler terms, Statement.Condition condition) {
        if (condition.ifExists()) {
            return new WriteConditions(Optional.of(true), List.of(), List.of());
        }
        var columns = new ArrayList<Column>();
        var tests = new ArrayList<Filter>();
        for (var relation : condition.tests()) {
            var name = relation instanceof Relation.ColumnComparison comparison
                    ? comparison.column()
                    : ((Relation.ColumnIn) relation).column();
            var column = table.column(name);
            check(column.type() != SimpleType.COUNTER, "Conditions on counters are not supported");
            check(!column.isPrimaryKey(), "PRIMARY KEY column '" + name + "' cannot have IF conditions");
            columns.add(column);
            tests.add(
                    relation instanceof Relation.ColumnComparison comparison
                            ? compileComparison(column, comparison, terms)
                            : compileIn(column, (Relation.ColumnIn) relation, terms));
        }
        return new WriteConditions(Optional.empty(), columns, tests);
    }

    /** Prepares the left side of a condition: a column, a collection element or a field. */
    private static Expression compileSubject(Column column, Relation.Part part, TermCompiler terms) {
        if (part.isAll()) {
            return Expression.of(column.type().frozen(), scope -> scope.column(column));
        } else if (part.field().isPresent() && column.type() instanceof UserType userType) {
            int index = userType.indexOf(part.field().get());
            check(index >= 0, "Unknown field " + part.field().get() + " for column " + column.name());
            return Expression.of(userType.fields().get(index).type(), scope -> {
                var fields = Elements.deserializeTuple(scope.column(column).bytes());
                return index < fields.size() ? Value.of(fields.get(index)) : Value.NULL;
            });
        } else if (part.key().isPresent() && column.type() instanceof MapType map) {
            var key = requireKey(
                    terms.compile(part.key().get(), new Receiver("key(" + column.name() + ")", map.key())), "map");
            return Expression.of(
                    map.value(),
                    scope -> Value.of(map.get(
                            scope.column(column).bytes(), key.compute(scope).bytes(), scope.budget())));
        } else if (part.key().isPresent() && column.type() instanceof ListType list) {
            return listElement(column, list, part.key().get(), terms);
        }
        throw invalid("Invalid element access syntax for "
                + (column.type() instanceof SetType ? "set" : "non-collection") + " column " + column.name());
    }

    private static Expression listElement(Column column, ListType list, Term indexTerm, TermCompiler terms) {
        var index = requireKey(
                terms.compile(indexTerm, new Receiver("idx(" + column.name() + ")", SimpleType.INT))
                        .emptyAsNull(),
                "list");
        return Expression.of(list.element(), scope -> {
            var elements = Elements.deserializeListOrSet(scope.column(column).bytes());
            int position = ValueText.intOf(index.compute(scope).bytes());
            check(position >= 0, "Invalid negative list index " + position);
            return position < elements.size() ? Value.of(elements.get(position)) : Value.NULL;
        });
    }

    private static Expression requireKey(Expression key, String collection) {
        var errorSuffix = " value for " + collection + " element access";
        return key.rejectNull("Invalid null" + errorSuffix).rejectUnset("Invalid unset" + errorSuffix);
    }

    private static void checkOrdered(Comparison comparison, CqlType type) {
        check(
                !comparison.isBound() || !type.hasDuration(),
                type == SimpleType.DURATION
                        ? "Slice conditions ( " + comparison + " ) are not supported on durations"
                        : "Slice conditions are not supported on " + type.describeWithDurations());
    }

    private static Filter compileComparison(Column column, Relation.ColumnComparison relation, TermCompiler terms) {
        if (relation.comparison().isContains()) {
            return compileContains(column, relation, terms);
        }
        var subject = compileSubject(column, relation.part(), terms);
        checkOrdered(relation.comparison(), subject.type());
        var value = terms.compile(relation.value(), receiver(column, relation.part(), subject));
        return scope -> {
            var expected = value.compute(scope);
            check(!expected.isUnset(), "Invalid 'unset' value in condition");
            check(
                    !expected.isNull() || !relation.comparison().isBound(),
                    "Invalid comparison with null for operator \"" + relation.comparison() + "\"");
            var comparand = emptyCollectionAsNull(column, relation.part(), expected);
            check(
                    comparand.isPresent() || !relation.comparison().isBound(),
                    "Invalid comparison with an empty "
                            + column.type().toString().replaceFirst("<.*", "") + " for operator \""
                            + relation.comparison() + "\"");
            return isSatisfied(relation.comparison(), subject.type(), subject.compute(scope), comparand);
        };
    }

    private static Receiver receiver(Column column, Relation.Part part, Expression subject) {
        var name = part.key().isPresent()
                ? "value(" + column.name() + ")"
                : column.name() + part.field().map(field -> "." + field).orElse("");
        return new Receiver(name, subject.type());
    }

    /** Converts an empty non-frozen collection to null, because such a collection has no cells and reads as null. */
    private static Value emptyCollectionAsNull(Column column, Relation.Part part, Value value) {
        boolean isMultiCellCollection =
                part.isAll() && column.type().isMultiCell() && !(column.type() instanceof UserType);
        if (!isMultiCellCollection || !value.isPresent()) {
            return value;
        }
        int partsPerElement = Elements.partsPerElement(column.type());
        return Elements.deserializeCollection(value.bytes(), partsPerElement).isEmpty() ? Value.NULL : value;
    }

    private static Filter compileContains(Column column, Relation.ColumnComparison relation, TermCompiler terms) {
        check(relation.part().isAll(), "IF ... CONTAINS is not supported on a part of column " + column.name());
        var contains = ContainsFilter.of(column, relation, terms);
        return scope -> {
            check(
                    contains.element().compute(scope).isPresent(),
                    "Invalid comparison with null for operator \"" + relation.comparison() + "\"");
            return contains.accepts(scope);
        };
    }

    private static boolean isSatisfied(Comparison comparison, CqlType type, Value actual, Value expected) {
        if (!actual.isPresent() || !expected.isPresent()) {
            boolean isSame = actual.isPresent() == expected.isPresent();
            return comparison == Comparison.NOT_EQUAL ? !isSame : comparison == Comparison.EQUAL && isSame;
        }
        int order = type.compare(actual.bytes(), expected.bytes());
        return switch (comparison) {
            case LESS -> order < 0;
            case AT_MOST -> order <= 0;
            case GREATER -> order > 0;
            case AT_LEAST -> order >= 0;
            case NOT_EQUAL -> order != 0;
            default -> order == 0;
        };
    }

    private static Filter compileIn(Column column, Relation.ColumnIn relation, TermCompiler terms) {
        var subject = compileSubject(column, relation.part(), terms);
        var receiver = receiver(column, relation.part(), subject);
        BiPredicate<EvaluationScope, Value> equalsSubject = (scope, candidate) -> isSatisfied(
                Comparison.EQUAL,
                subject.type(),
                subject.compute(scope),
                emptyCollectionAsNull(column, relation.part(), candidate));
        if (relation.values().marker().isPresent()) {
            Term marker = relation.values().marker().get();
            var list = terms.compile(
                            marker,
                            new Receiver(
                                    "in(" + receiver.name() + ")", new ListType(subject.type(), /* isFrozen= */ false)))
                    .rejectUnset("Invalid 'unset' value in condition")
                    .rejectNull("Invalid null list in IN condition");
            return scope -> Elements.deserializeListOrSet(list.compute(scope).bytes()).stream()
                    .anyMatch(element -> equalsSubject.test(scope, Value.of(element)));
        }
        var values = relation.values().terms().stream()
                .map(term -> terms.compile(term, receiver))
                .toList();
        return scope -> values.stream()
                .map(expression -> expression.compute(scope))
                .filter(candidate -> !candidate.isUnset())
                .anyMatch(candidate -> equalsSubject.test(scope, candidate));
    }

    boolean areSatisfied(EvaluationScope row, boolean exists) {
        return existence.filter(expected -> expected != exists).isEmpty()
                && tests.stream().allMatch(test -> test.accepts(row));
    }
}
