package io.ringsim.cql.statement;

import static io.ringsim.cql.response.CqlError.check;

import io.ringsim.cql.response.CqlError;
import io.ringsim.cql.schema.Catalog;
import io.ringsim.cql.schema.Column;
import io.ringsim.cql.schema.Column.Kind;
import io.ringsim.cql.schema.CqlTable;
import io.ringsim.cql.schema.CqlTypeResolver;
import io.ringsim.cql.schema.IndexedColumn;
import io.ringsim.cql.syntax.Statement;
import io.ringsim.cql.syntax.Term;
import io.ringsim.cql.term.Expression;
import io.ringsim.cql.term.Receiver;
import io.ringsim.cql.term.TermCompiler;
import io.ringsim.cql.term.Variables;
import io.ringsim.cql.type.SimpleType;
import io.ringsim.data.Partition;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Supplier;

/** Validates a SELECT statement and plans the reads, filters, grouping and ordering that execute it. */
final class SelectPlanner {
    private final Statement.Select select;
    private final CqlTable table;
    private final Variables variables = new Variables();
    private final TermCompiler values;
    private final WhereRules rules;
    private final WhereClause where;
    private final PrimaryKeyRestrictions restrictions;
    private final List<Statement.Ordering> orderBy;
    private final Optional<VectorSearch> vectorSearch;

    private SelectPlanner(Statement.Select select, CqlTable table, CqlTypeResolver types, boolean isVirtual) {
        this.select = select;
        this.table = table;
        this.values = new TermCompiler(types, variables, new ColumnValueContext(table));
        this.rules = WhereRules.ofSelect(table, select.allowsFiltering() || isVirtual);
        this.where = new WhereClause(table, values, select.where(), rules);
        this.restrictions = PrimaryKeyRestrictions.of(table, where);
        this.vectorSearch = VectorSearch.of(table, select.orderBy(), values);
        vectorSearch.ifPresent(search -> rules.add(search.shape()));
        this.orderBy = vectorSearch.isPresent() ? List.of() : lastOfEachColumn(select.orderBy());
    }

    /** A repeated column keeps its first position and its last direction ({@code SelectStatement#getOrderingColumns}). */
    private static List<Statement.Ordering> lastOfEachColumn(List<Statement.Ordering> orderings) {
        var byColumn = new LinkedHashMap<String, Statement.Ordering>();
        orderings.forEach(ordering -> byColumn.put(ordering.column(), ordering));
        return List.copyOf(byColumn.values());
    }

    static SelectPlan plan(Statement.Select select, CqlTable table, Catalog catalog) {
        var types = catalog.types(table.id().keyspace());
        var virtual = catalog.virtualRows(table);
        var planner = new SelectPlanner(select, table, types, virtual.isPresent());
        var context = new SelectionContext(table);
        var terms = new TermCompiler(types, planner.variables, context);

        var selection = SelectClause.of(table, select.selectors(), terms, context);
        return planner.plan(
                select.isJson() ? selection.asJson(table) : selection, terms, virtual, catalog.readWarnings(table));
    }

    private SelectPlan plan(
            SelectClause selection,
            TermCompiler rowTerms,
            Optional<Supplier<List<Partition>>> virtual,
            List<String> warnings) {
        rules.checkSelect(selectsOnlyStatics());
        if (select.isDistinct()) {
            checkDistinct();
        }
        var groupBy = groupBy(rowTerms);
        check(
                select.perPartitionLimit().isEmpty() || !selection.isAggregate() || !groupBy.isEmpty(),
                "PER PARTITION LIMIT is not allowed with aggregate queries.");
        boolean isReversed = isReversed();
        rules.checkFiltering();
        boolean isAggregation = virtual.isEmpty() && (selection.isAggregate() || !groupBy.isEmpty());
        return new SelectPlan(
                table,
                selection,
                restrictions,
                where,
                rules.of(Kind.CLUSTERING, Kind.REGULAR).isEmpty(),
                filters(virtual.isPresent()),
                groupBy,
                isReversed,
                sorting(),
                vectorSearch,
                rules.usesIndex(),
                select.isDistinct(),
                limit(select.perPartitionLimit(), "[per_partition_limit]"),
                limit(select.limit(), "[limit]"),
                variables.all(),
                PartitionMarkers.of(table, select.where(), variables),
                isAggregation ? aggregationWarnings() : warnings,
                virtual);
    }

    private List<String> aggregationWarnings() {
        if (!restrictions.hasKeys()) {
            return List.of("Aggregation query used without partition key");
        }
        return restrictions.hasKeyInRestriction()
                ? List.of("Aggregation query used on multiple partition keys (IN restriction)")
                : List.of();
    }

    private Optional<Expression> limit(Optional<Term> limit, String name) {
        return limit.map(term -> {
            check(
                    !(term instanceof Term.Literal literal) || !literal.text().matches("-\\d+|0+"),
                    "LIMIT must be strictly positive");
            return values.of(term, new Receiver(name, SimpleType.INT)).emptyAsNull();
        });
    }

    private void checkDistinct() {
        check(select.perPartitionLimit().isEmpty(), "PER PARTITION LIMIT is not allowed with SELECT DISTINCT queries");
        check(
                rules.of(Kind.CLUSTERING, Kind.REGULAR).isEmpty(),
                "SELECT DISTINCT with WHERE clause only supports restriction by partition key and/or static columns.");
        var requested = new TreeSet<String>();
        select.selectors().forEach(selector -> Term.collectColumns(selector.term(), requested));
        if (select.selectors().isEmpty()) {
            table.columns().forEach(column -> checkDistinct(column));
        }
        requested.forEach(name -> checkDistinct(table.column(name)));
        for (var column : table.partitionKey()) {
            check(
                    requested.contains(column.name()) || select.selectors().isEmpty() || !rules.isScan(),
                    "SELECT DISTINCT queries must request all the partition key columns (missing " + column.name()
                            + ")");
        }
    }

    private static void checkDistinct(Column column) {
        check(
                column.kind() == Kind.PARTITION_KEY || column.kind() == Kind.STATIC,
                "SELECT DISTINCT queries must only request partition key columns and/or static columns (not "
                        + column.name() + ")");
    }

    /** Builds a row filter for each restriction that the key lookup does not apply. */
    private List<Filter> filters(boolean isVirtual) {
        var filters = new ArrayList<>(where.filters());
        for (var restriction : where.all()) {
            if (isVirtual || !isUsed(restriction)) {
                filters.add(filter(restriction));
            }
        }
        where.token()
                .filter(token -> isVirtual
                        || restrictions.hasKeys()
                        || table.partitioner().preservesOrder())
                .ifPresent(token -> {
                    var rowToken = KeyTokens.of(
                            table,
                            new TermCompiler(values.types(), variables, new SelectionContext(table)),
                            table.partitionKey().stream()
                                    .map(column -> (Term) new Term.ColumnRef(column.name()))
                                    .toList());
                    filters.add(row -> restrictions.hasKeys()
                            ? token.accepts(rowToken.compute(row), row)
                            : TokenBounds.of(table.partitioner(), Optional.of(token), row)
                                    .contains(rowToken.compute(row).bytes()));
                });
        return filters;
    }

    /** An equality that a storage-attached index answers compares the terms of that index instead of the values. */
    private Filter filter(Restriction restriction) {
        var column = restriction.column();
        return SaiTerms.of(table, column, IndexedColumn.Target.WHOLE)
                .filter(index -> !restriction.isRange() && !restriction.isIn())
                .<Filter>map(index -> row -> row.column(column).isPresent()
                        && index.matches(
                                row.column(column).bytes(),
                                restriction.values(row).first()))
                .orElse(row -> restriction.accepts(row.column(column), row));
    }

    /**
     * Returns true if the key lookup applies the restriction. Clustering restrictions narrow the read only if the
     * partition key is fully restricted.
     */
    private boolean isUsed(Restriction restriction) {
        return restrictions.hasKeys() && restrictions.uses(restriction.column());
    }

    /** Returns true if the statement selects static columns and, apart from those, only partition key columns. */
    private boolean selectsOnlyStatics() {
        var requested = new TreeSet<String>();
        select.selectors().forEach(selector -> Term.collectColumns(selector.term(), requested));
        var kinds = requested.stream().map(name -> table.column(name).kind()).toList();
        return kinds.contains(Kind.STATIC) && !kinds.contains(Kind.CLUSTERING) && !kinds.contains(Kind.REGULAR);
    }

    private List<Expression> groupBy(TermCompiler rowTerms) {
        var keys = new ArrayList<>(table.partitionKey());
        keys.addAll(table.clustering());
        int next = 0;
        boolean hasFunction = false;
        for (var term : select.groupBy()) {
            check(!hasFunction, "Functions are only supported on the last element of the GROUP BY clause");
            hasFunction = !(term instanceof Term.ColumnRef);
            var column = grouped(term);
            while (next < keys.size() && !keys.get(next).equals(column) && isRestrictedByEq(keys.get(next))) {
                next++;
            }
            check(
                    next < keys.size() && keys.get(next).equals(column),
                    "Group by currently only support groups of columns following their declared order in the PRIMARY"
                            + " KEY");
            next++;
        }
        int partitionKeySize = table.partitionKey().size();
        check(next == 0 || next >= partitionKeySize, "Group by is not supported on only a part of the partition key");
        check(
                next <= partitionKeySize || !select.isDistinct(),
                "Grouping on clustering columns is not allowed for SELECT DISTINCT queries");
        return select.groupBy().stream().map(rowTerms::infer).toList();
    }

    /**
     * Returns the column of a GROUP BY term. The only function allowed is {@code floor}, because it preserves the row
     * order.
     */
    private Column grouped(Term term) {
        if (term instanceof Term.ColumnRef of) {
            var column = table.column(of.name());
            check(
                    column.isPrimaryKey(),
                    "Group by is currently only supported on the columns of the PRIMARY KEY, got " + column.name());
            return column;
        }
        if (!(term instanceof Term.Call call) || !call.function().equals("floor")) {
            throw CqlError.unsupported("GROUP BY " + term);
        }
        var names = new TreeSet<String>();
        Term.collectColumns(term, names);
        check(names.size() == 1, "GROUP BY functions must have one clustering column name as parameter");
        var column = table.column(names.first());
        check(
                column.kind() == Kind.CLUSTERING,
                "Group by functions are only supported on clustering columns, got " + column.name());
        return column;
    }

    private boolean isRestrictedByEq(Column column) {
        return rules.of(column.kind()).stream()
                .anyMatch(relation -> relation.test() == RelationShape.Test.EQUAL
                        && relation.columns().contains(column));
    }

    /** Validates ORDER BY and returns true if it reverses the clustering order. */
    private boolean isReversed() {
        if (orderBy.isEmpty()) {
            return false;
        }
        var columns = orderBy.stream()
                .map(ordering -> table.column(ordering.column()))
                .toList();
        check(!rules.usesIndex(), "ORDER BY with 2ndary indexes is not supported, except for ANN queries.");
        check(!rules.isScan(), "ORDER BY is only supported when the partition key is restricted by an EQ or an IN.");
        for (var column : columns) {
            check(
                    column.kind() == Kind.CLUSTERING,
                    "Order by is currently only supported on the clustered columns of the PRIMARY KEY, got "
                            + column.name());
        }
        var clustering = table.clustering();
        Optional<Boolean> reversed = Optional.empty();
        int next = 0;
        for (var ordering : orderBy) {
            var column = table.column(ordering.column());
            while (next < clustering.size()
                    && !clustering.get(next).equals(column)
                    && isRestrictedByEq(clustering.get(next))) {
                next++;
            }
            check(
                    next < clustering.size() && clustering.get(next).equals(column),
                    "Order by currently only supports the ordering of columns following their declared order in the"
                            + " PRIMARY KEY");
            next++;
            boolean isColumnReversed = ordering.isDescending() != column.isDescending();
            check(reversed.filter(before -> before != isColumnReversed).isEmpty(), "Unsupported order by relation");
            reversed = Optional.of(isColumnReversed);
        }
        return reversed.orElse(false);
    }

    /**
     * Returns the ORDER BY columns if the query may read several partitions, whose rows must then be sorted together.
     * Otherwise returns an empty list.
     */
    private List<Column> sorting() {
        return restrictions.hasKeyInRestriction()
                ? orderBy.stream()
                        .map(ordering -> table.column(ordering.column()))
                        .toList()
                : List.of();
    }
}
