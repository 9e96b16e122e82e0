package io.ringsim.cql.statement;

import static io.ringsim.cql.response.CqlError.check;
import static io.ringsim.cql.response.CqlError.invalid;

import io.ringsim.cql.schema.Column;
import io.ringsim.cql.schema.Column.Kind;
import io.ringsim.cql.schema.CqlTable;
import io.ringsim.cql.schema.IndexedColumn;
import io.ringsim.cql.syntax.Relation;
import io.ringsim.cql.syntax.Relation.Comparison;
import io.ringsim.cql.syntax.Term;
import io.ringsim.cql.syntax.UnsupportedFeature;
import io.ringsim.cql.term.EvaluationScope;
import io.ringsim.cql.term.Expression;
import io.ringsim.cql.term.Receiver;
import io.ringsim.cql.term.TermCompiler;
import io.ringsim.cql.term.Value;
import io.ringsim.cql.type.Elements;
import io.ringsim.cql.type.ListType;
import io.ringsim.cql.type.MapType;
import io.ringsim.cql.type.SimpleType;
import io.ringsim.cql.type.TupleType;
import io.ringsim.cql.type.UserType;
import io.ringsim.data.Bytes;
import io.ringsim.data.ComparatorType;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * A prepared WHERE clause, split into single-column restrictions, multi-column restrictions, a token restriction and
 * row filters.
 */
final class WhereClause {
    private final CqlTable table;
    private final TermCompiler terms;
    private final Map<String, Restriction> byColumn = new LinkedHashMap<>();
    private final List<Filter> filters = new ArrayList<>();
    private final WhereRules rules;
    private final List<Consumer<EvaluationScope>> checks = new ArrayList<>();
    private final List<Column> tupleStartColumns = new ArrayList<>();
    private final List<Restriction> tuples = new ArrayList<>();
    private Optional<IndexSearch> search = Optional.empty();
    private Optional<Restriction> token = Optional.empty();

    WhereClause(CqlTable table, TermCompiler terms, List<Relation> relations, WhereRules rules) {
        this.rules = rules;
        this.table = table;
        this.terms = terms;
        relations.forEach(this::add);
    }

    Optional<Restriction> of(Column column) {
        return Optional.ofNullable(byColumn.get(column.name()));
    }

    WhereRules rules() {
        return rules;
    }

    List<Restriction> all() {
        return List.copyOf(byColumn.values());
    }

    Optional<Restriction> token() {
        return token;
    }

    /** Returns the row filters for CONTAINS, map-entry and multi-column relations. */
    List<Filter> filters() {
        return filters;
    }

    /** Returns the first relation that a secondary index can answer. That relation is also a restriction or a filter. */
    Optional<IndexSearch> search() {
        return search;
    }

    private void offerSearch(Column column, IndexedColumn.Target part, Expression... values) {
        search = search.or(() -> IndexSearch.of(table, column, part, values));
    }

    private Restriction equal(Column column, Expression value) {
        offerSearch(column, IndexedColumn.Target.WHOLE, value);
        return Restriction.equal(column, value);
    }

    private void add(Relation relation) {
        if (relation instanceof Relation.ColumnComparison compares) {
            compares(compares);
        } else if (relation instanceof Relation.ColumnIn in) {
            var column = table.column(in.column());
            checkNotMultiCell(column, "IN");
            boolean isSingle =
                    in.values().marker().isEmpty() && in.values().terms().size() == 1;
            recordRelation(column, isSingle ? RelationShape.Test.EQUAL : RelationShape.Test.IN);
            restrict(
                    isSingle
                            ? equal(column, terms.of(in.values().terms().get(0), Receiver.of(column)))
                            : in(column, in.values()));
        } else if (relation instanceof Relation.TokenComparison tokenRelation) {
            compares(tokenRelation);
        } else if (relation instanceof Relation.TupleComparison tuple) {
            compares(tuple);
        } else {
            isIn((Relation.TupleIn) relation);
        }
    }

    private void recordRelation(Column column, RelationShape.Test test) {
        rules.add(new RelationShape(List.of(column), test, false));
    }

    private void restrict(Restriction restriction) {
        byColumn.merge(restriction.column().name(), restriction, Restriction::and);
    }

    private void compares(Relation.ColumnComparison relation) {
        var column = table.column(relation.column());
        if (relation.part().key().isPresent()) {
            entry(column, relation);
            return;
        }
        switch (relation.comparison()) {
            case NOT_EQUAL ->
                throw invalid(
                        relation.value() instanceof Term.Literal literal && literal.kind() == Term.Kind.NULL
                                ? "Unsupported restriction: " + relation.column() + " IS NOT NULL"
                                : "Unsupported \"!=\" relation: " + relation);
            case LIKE ->
                throw invalid("LIKE restriction is only supported on properly indexed columns. " + relation
                        + " is not valid. " + UnsupportedFeature.SASI.message());
            case CONTAINS, CONTAINS_KEY -> contains(column, relation);
            default -> {
                checkOrdered(column, relation.comparison());
                checkNotMultiCell(column, relation.comparison().toString());
                recordRelation(column, RelationShape.Test.of(relation.comparison()));
                if (column.kind() == Kind.CLUSTERING && relation.comparison().isBound() && isNull(relation.value())) {
                    if (!relation.comparison().isLower()) {
                        restrict(Restriction.in(
                                column, scope -> List.of())); // no value is less than null, so no row matches
                    }
                    return;
                }
                restrict(compare(column, relation.comparison(), terms.of(relation.value(), Receiver.of(column))));
            }
        }
    }

    private static boolean isNull(Term term) {
        return term instanceof Term.Literal literal && literal.kind() == Term.Kind.NULL;
    }

    /** Rejects a comparison with a whole non-frozen collection or user-defined type. */
    private static void checkNotMultiCell(Column column, String comparison) {
        var subject = " column '" + column.name() + "' (" + column.type() + ") cannot be restricted by ";
        check(
                !column.type().isMultiCell(),
                column.type() instanceof UserType
                        ? "Non-frozen UDT" + subject + "any relation"
                        : "Collection" + subject + "a '" + comparison + "' relation");
    }

    private static void checkOrdered(Column column, Comparison comparison) {
        var type = column.type();
        check(
                !comparison.isBound() || !type.hasDuration(),
                "Slice restrictions are not supported on "
                        + (type == SimpleType.DURATION ? "duration columns" : type.describeWithDurations()));
    }

    private Restriction compare(Column column, Comparison comparison, Expression value) {
        return comparison == Comparison.EQUAL ? equal(column, value) : Restriction.range(column, comparison, value);
    }

    private Restriction in(Column column, Relation.Values values) {
        if (values.marker().isPresent()) {
            var list = terms.of(
                    values.marker().get(),
                    new Receiver(
                            column.name().startsWith("(") ? "in" + column.name() : "in(" + column.name() + ")",
                            new ListType(column.type().frozen(), false)));
            return Restriction.in(column, scope -> {
                var inList = list.compute(scope);
                if (!inList.isPresent()) {
                    throw invalid("Invalid " + inList + " value for "
                            + (column.name().startsWith("(") ? "in" : "column ") + column.name());
                }
                return Elements.ofCollection(inList.bytes(), 1).stream()
                        .map(Value::of)
                        .toList();
            });
        }
        var expressions = values.terms().stream()
                .map(term -> terms.of(term, Receiver.of(column)))
                .toList();
        return Restriction.in(
                column,
                scope -> expressions.stream()
                        .map(expression -> expression.compute(scope))
                        .toList());
    }

    private void contains(Column column, Relation.ColumnComparison relation) {
        var contains = ContainsFilter.of(column, relation, terms);
        recordRelation(column, RelationShape.Test.of(relation.comparison()));
        checks.add(scope -> Restriction.required(column, contains.element().compute(scope)));
        var part = contains.isContainsKey() ? IndexedColumn.Target.KEYS : IndexedColumn.Target.VALUES;
        filters.add(SaiTerms.of(table, column, part)
                .<Filter>map(index -> row -> contains.accepts(row, index::matches))
                .orElse(contains));
        offerSearch(column, part, contains.element());
    }

    private void entry(Column column, Relation.ColumnComparison relation) {
        check(
                !(column.type() instanceof ListType),
                "Indexes on list entries (" + column.name() + "[index] = value) are not currently supported.");
        if (!(column.type() instanceof MapType map)) {
            throw invalid("Column " + column.name() + " cannot be used as a map");
        }
        check(
                map.isMultiCell(),
                "Map-entry equality predicates on frozen map column " + column.name() + " are not supported");
        check(relation.comparison() == Comparison.EQUAL, "Only EQ relations are supported on map entries");
        var key = terms.of(relation.part().key().orElseThrow(), new Receiver("key(" + column.name() + ")", map.key()));
        var value = terms.of(relation.value(), new Receiver("value(" + column.name() + ")", map.value()));
        recordRelation(column, RelationShape.Test.ENTRY);
        offerSearch(column, IndexedColumn.Target.ENTRIES, key, value);
        checks.add(scope -> {
            checkGiven(key.compute(scope), "map key", column);
            checkGiven(value.compute(scope), "map value", column);
        });
        filters.add(scope -> map.get(
                        scope.column(column).bytes(), key.compute(scope).bytes())
                .filter(entryValue ->
                        map.value().compare(entryValue, value.compute(scope).bytes()) == 0)
                .isPresent());
    }

    private static void checkGiven(Value value, String subject, Column column) {
        if (!value.isPresent()) {
            throw invalid("Unsupported " + value + " " + subject + " for column " + column.name());
        }
    }

    /** Rejects null and unset comparison values up front, so that the error is reported even if no row is read. */
    void checkValues(EvaluationScope request) {
        checks.forEach(check -> check.accept(request));
        byColumn.values().forEach(restriction -> restriction.checkValues(request));
        tuples.forEach(restriction -> restriction.checkValues(request));
    }

    private void compares(Relation.TokenComparison relation) {
        checkNotUnequal(relation.comparison(), relation);
        var key = table.partitionKey().stream().map(Column::name).toList();
        relation.columns().forEach(table::column);
        check(
                relation.columns().stream().distinct().count()
                        == relation.columns().size(),
                "The token() function contains duplicate partition key components");
        check(
                relation.columns().containsAll(key),
                "The token() function must be applied to all partition key components or none of them");
        check(key.containsAll(relation.columns()), "The token() function must contains only partition key components");
        check(
                relation.columns().equals(key),
                "The token function arguments must be in the partition key order: " + String.join(", ", key));
        var column = new Column(
                "partition key token",
                Kind.PARTITION_KEY,
                0,
                false,
                TokenType.of(table.partitioner()).type());
        var value = terms.of(relation.value(), Receiver.of(column)).rejectNull("Invalid null token value");
        var next = compare(column, relation.comparison(), value);
        rules.addToken();
        token = Optional.of(
                token.map(before -> before.and(next, String.join(", ", key))).orElse(next));
    }

    /**
     * Resolves the columns of a multi-column relation, which must be consecutive clustering columns in primary key
     * order.
     */
    private List<Column> columns(List<String> names, Relation relation) {
        var columns = names.stream().map(table::column).toList();
        for (int i = 0; i < columns.size(); i++) {
            var column = columns.get(i);
            check(
                    column.kind() == Kind.CLUSTERING,
                    "Multi-column relations can only be applied to clustering columns but was applied to: "
                            + column.name());
            check(
                    names.indexOf(names.get(i)) == i,
                    "Column \"" + column.name() + "\" appeared twice in a relation: " + relation);
            check(
                    i == 0 || column.position() == columns.get(i - 1).position() + 1,
                    "Clustering columns must appear in the PRIMARY KEY order in multi-column relations: " + relation);
        }
        return columns;
    }

    private static TupleType tupleOf(List<Column> columns) {
        return new TupleType(columns.stream().map(Column::type).toList());
    }

    private static Bytes valuesOf(List<Column> columns, EvaluationScope row) {
        return Elements.toTuple(
                columns.stream().map(column -> row.column(column).toOptional()).toList());
    }

    private static void checkNotUnequal(Comparison comparison, Relation relation) {
        check(comparison != Comparison.NOT_EQUAL, "Unsupported \"!=\" relation: " + relation);
    }

    /** Prepares a tuple with one value for each of the given columns. */
    private Expression tuple(List<Column> columns, Term term) {
        var type = tupleOf(columns);
        if (!(term instanceof Term.TupleLiteral tuple)) {
            return terms.of(term, new Receiver(inParentheses(columns), type));
        }
        checkWidth(columns, term);
        var values = new ArrayList<Expression>();
        for (int i = 0; i < columns.size(); i++) {
            values.add(field(tuple, i, columns));
        }
        return Expression.of(type, scope -> {
            var fields = new ArrayList<Optional<Bytes>>();
            for (int i = 0; i < columns.size(); i++) {
                fields.add(Optional.of(
                        Restriction.required(columns.get(i), values.get(i).compute(scope))));
            }
            return Value.of(Elements.toTuple(fields));
        });
    }

    private static void checkWidth(List<Column> columns, Term term) {
        int fieldCount =
                term instanceof Term.TupleLiteral tuple ? tuple.fields().size() : columns.size();
        check(
                fieldCount == columns.size(),
                "Expected " + columns.size() + " elements in value tuple, but got " + fieldCount + ": " + term);
    }

    private Expression field(Term.TupleLiteral tuple, int index, List<Column> columns) {
        return terms.of(tuple.fields().get(index), Receiver.of(columns.get(index)))
                .rejectUnset("Invalid unset value for tuple field number " + index);
    }

    /** Returns the multi-column restrictions that start at the given column. */
    List<Restriction> tuples(Column begin) {
        var matching = new ArrayList<Restriction>();
        for (int i = 0; i < tuples.size(); i++) {
            if (tupleStartColumns.get(i).equals(begin)) {
                matching.add(tuples.get(i));
            }
        }
        return matching;
    }

    private static Column whole(List<Column> columns) {
        return new Column(inParentheses(columns), Kind.CLUSTERING, -columns.size(), false, tupleOf(columns))
                .orderedBy(
                        ComparatorType.tuple(columns.stream().map(Column::order).toList()));
    }

    private void compares(Relation.TupleComparison relation) {
        checkNotUnequal(relation.comparison(), relation);
        var columns = columns(relation.columns(), relation);
        checkWidth(columns, relation.value());
        rules.add(new RelationShape(columns, RelationShape.Test.of(relation.comparison()), true));
        if (relation.value() instanceof Term.TupleLiteral tuple
                && (columns.size() == 1 || relation.comparison() == Comparison.EQUAL)) {
            for (int i = 0; i < columns.size(); i++) {
                restrict(compare(columns.get(i), relation.comparison(), field(tuple, i, columns)));
            }
            return;
        }
        var order = whole(columns).order();
        var value = tuple(columns, relation.value());
        tupleStartColumns.add(columns.get(0));
        tuples.add(compare(whole(columns), relation.comparison(), value));
        filters.add(scope -> isSatisfied(
                relation.comparison(),
                order.compare(valuesOf(columns, scope), value.compute(scope).bytes())));
    }

    private static String inParentheses(List<Column> columns) {
        return "(" + columns.stream().map(Column::name).collect(Collectors.joining(",")) + ")";
    }

    private static boolean isSatisfied(Comparison comparison, int order) {
        return switch (comparison) {
            case LESS -> order < 0;
            case AT_MOST -> order <= 0;
            case GREATER -> order > 0;
            case AT_LEAST -> order >= 0;
            default -> order == 0;
        };
    }

    private void isIn(Relation.TupleIn relation) {
        if (relation.values().terms().size() == 1) {
            compares(new Relation.TupleComparison(
                    relation.columns(),
                    Comparison.EQUAL,
                    relation.values().terms().get(0)));
            return;
        }
        var columns = columns(relation.columns(), relation);
        rules.add(new RelationShape(columns, RelationShape.Test.IN, true));
        var whole = whole(columns);
        var values = relation.values();
        var tupleExpressions =
                values.terms().stream().map(term -> tuple(columns, term)).toList();
        var restriction = values.marker().isPresent()
                ? in(whole, values)
                : Restriction.in(
                        whole,
                        scope -> tupleExpressions.stream()
                                .map(expression -> expression.compute(scope))
                                .toList());
        tupleStartColumns.add(columns.get(0));
        tuples.add(restriction);
        filters.add(scope -> restriction.accepts(Value.of(valuesOf(columns, scope)), scope));
    }
}
