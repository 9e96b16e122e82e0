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

/**
 * Validates a SELECT statement and plans the reads, filters, grouping and ordering that execute it. The order of the
 * steps matters, because it decides which error is reported for a statement that breaks several rules.
 */
final class SelectPlanner {
    private final Statement.Select select;
    private final CqlTable table;
    private final Variables variables;
    private final TermCompiler valueTerms;
    private final WhereRules rules;
    private final WhereClause where;
    private final PrimaryKeyRestrictions restrictions;
    private final List<Statement.Ordering> orderBy;
    private final Optional<VectorSearch> vectorSearch;

    private SelectPlanner(
            Statement.Select select, CqlTable table, CqlTypeResolver types, boolean isVirtual, Variables variables) {
        this.select = select;
        this.variables = variables;
        this.table = table;
        this.valueTerms = new TermCompiler(types, variables, new ColumnValueContext(table));
        this.rules = WhereRules.ofSelect(table, select.allowsFiltering() || isVirtual);
        this.where = new WhereClause(table, valueTerms, select.where(), rules);
        this.restrictions = PrimaryKeyRestrictions.of(table, where);
        this.vectorSearch = VectorSearch.of(table, select.orderBy(), valueTerms);
        vectorSearch.ifPresent(search -> rules.add(search.shape()));
        this.orderBy = vectorSearch.isPresent() ? List.of() : lastOfEachColumn(select.orderBy());
    }

    /**
     * Removes repeated columns from ORDER BY. A repeated column keeps its first position and its last direction, as in
     * {@code SelectStatement#getOrderingColumns}.
     */
    private static List<Statement.Ordering> lastOfEachColumn(List<Statement.Ordering> orderings) {
        var byColumn = new LinkedHashMap<String, Statement.Ordering>();
        orderings.forEach(ordering -> byColumn.put(ordering.column(), ordering));
        return List.copyOf(byColumn.values());
    }

    static SelectPlan plan(Statement.Select select, CqlTable table, Catalog catalog, Variables variables) {
        var types = catalog.types(table.id().keyspace());
        var virtual = catalog.virtualRows(table);
        var planner = new SelectPlanner(select, table, types, virtual.isPresent(), variables);
        var context = new SelectionContext(table);
        var terms = new TermCompiler(types, variables, context);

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
        var groupBy = compileGroupBy(rowTerms);
        boolean isSingleAggregate = selection.isAggregate() && groupBy.isEmpty();
        check(
                select.perPartitionLimit().isEmpty() || !isSingleAggregate,
                "PER PARTITION LIMIT is not allowed with aggregate queries.");
        boolean isReversed = resolveIsReversed();
        rules.checkFiltering();
        boolean isAggregation = virtual.isEmpty() && (selection.isAggregate() || !groupBy.isEmpty());
        boolean includesStaticOnlyPartitions =
                rules.relationsOn(Kind.CLUSTERING, Kind.REGULAR).isEmpty();
        var filtering = new SelectPlan.Filtering(
                where, buildFilters(virtual.isPresent()), includesStaticOnlyPartitions, rules.usesIndex());
        var ordering = new SelectPlan.Ordering(isReversed, sorting(), vectorSearch);
        var limits = new SelectPlan.Limits(
                select.isDistinct(),
                compileLimit(select.perPartitionLimit(), "[per_partition_limit]"),
                compileLimit(select.limit(), "[limit]"));
        return new SelectPlan(
                table,
                selection,
                restrictions,
                filtering,
                groupBy,
                ordering,
                limits,
                variables.all(),
                PartitionMarkers.findIndexes(table, select.where(), variables),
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

    private Optional<Expression> compileLimit(Optional<Term> limit, String name) {
        return limit.map(term -> {
            check(
                    !(term instanceof Term.Literal literal) || !literal.text().matches("-\\d+|0+"),
                    "LIMIT must be strictly positive");
            return valueTerms.compile(term, new Receiver(name, SimpleType.INT)).emptyAsNull();
        });
    }

    private void checkDistinct() {
        check(select.perPartitionLimit().isEmpty(), "PER PARTITION LIMIT is not allowed with SELECT DISTINCT queries");
        check(
                rules.relationsOn(Kind.CLUSTERING, Kind.REGULAR).isEmpty(),
                "SELECT DISTINCT with WHERE clause only supports restriction by partition key and/or static columns.");
        var requestedNames = new TreeSet<String>();
        select.selectors().forEach(selector -> Term.collectColumns(selector.term(), requestedNames));
        if (select.selectors().isEmpty()) {
            table.columns().forEach(SelectPlanner::checkDistinct);
        }
        requestedNames.forEach(name -> checkDistinct(table.column(name)));
        boolean mustRequestKey = !select.selectors().isEmpty() && rules.isScan();
        for (var column : table.partitionKey()) {
            check(
                    !mustRequestKey || requestedNames.contains(column.name()),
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
    private List<Filter> buildFilters(boolean isVirtual) {
        var filters = new ArrayList<>(where.filters());
        for (var restriction : where.columnRestrictions()) {
            if (isVirtual || !isAppliedByKeyLookup(restriction)) {
                filters.add(buildFilter(restriction));
            }
        }
        // A scan with a hashing partitioner reads exactly the token range, so it needs no token filter.
        boolean needsTokenFilter =
                isVirtual || restrictions.hasKeys() || table.partitioner().preservesOrder();
        if (needsTokenFilter && where.token().isPresent()) {
            filters.add(buildTokenFilter(where.token().get()));
        }
        return filters;
    }

    private Filter buildTokenFilter(Restriction token) {
        var rowTerms = new TermCompiler(valueTerms.types(), variables, new SelectionContext(table));
        List<Term> keyColumns = table.partitionKey().stream()
                .<Term>map(column -> new Term.ColumnRef(column.name()))
                .toList();
        var rowToken = KeyTokens.compileTokenCall(table, rowTerms, keyColumns);
        if (restrictions.hasKeys()) {
            return row -> token.accepts(rowToken.compute(row), row);
        }
        return row -> TokenBounds.of(table.partitioner(), Optional.of(token), row)
                .contains(rowToken.compute(row).bytes());
    }

    /**
     * Builds the row filter for a restriction. An equality on a column with a storage-attached index is compared as the
     * index compares it, for example without regard to case.
     */
    private Filter buildFilter(Restriction restriction) {
        var column = restriction.column();
        var index = SaiTerms.of(table, column, IndexedColumn.Target.WHOLE);
        boolean isEquality = !restriction.isRange() && !restriction.isIn();
        if (isEquality && index.isPresent()) {
            return row -> row.column(column).isPresent()
                    && index.get()
                            .matches(
                                    row.column(column).bytes(),
                                    restriction.values(row).first());
        }
        return row -> restriction.accepts(row.column(column), row);
    }

    /**
     * Returns true if the key lookup applies the restriction. Clustering restrictions narrow the read only if the
     * partition key is fully restricted.
     */
    private boolean isAppliedByKeyLookup(Restriction restriction) {
        return restrictions.hasKeys() && restrictions.uses(restriction.column());
    }

    /** Returns true if the statement selects static columns and, apart from those, only partition key columns. */
    private boolean selectsOnlyStatics() {
        var requestedNames = new TreeSet<String>();
        select.selectors().forEach(selector -> Term.collectColumns(selector.term(), requestedNames));
        var kinds =
                requestedNames.stream().map(name -> table.column(name).kind()).toList();
        return kinds.contains(Kind.STATIC) && !kinds.contains(Kind.CLUSTERING) && !kinds.contains(Kind.REGULAR);
    }

    /** Checks that GROUP BY follows the order of the primary key columns, and compiles its terms. */
    private List<Expression> compileGroupBy(TermCompiler rowTerms) {
        var keys = new ArrayList<>(table.partitionKey());
        keys.addAll(table.clustering());
        int nextKeyIndex = 0;
        boolean hasFunction = false;
        for (var term : select.groupBy()) {
            check(!hasFunction, "Functions are only supported on the last element of the GROUP BY clause");
            hasFunction = !(term instanceof Term.ColumnRef);
            var column = groupByColumn(term);
            nextKeyIndex = skipRestrictedByEq(keys, nextKeyIndex, column);
            check(
                    nextKeyIndex < keys.size() && keys.get(nextKeyIndex).equals(column),
                    "Group by currently only support groups of columns following their declared order in the PRIMARY"
                            + " KEY");
            nextKeyIndex++;
        }
        int partitionKeySize = table.partitionKey().size();
        check(
                nextKeyIndex == 0 || nextKeyIndex >= partitionKeySize,
                "Group by is not supported on only a part of the partition key");
        check(
                nextKeyIndex <= partitionKeySize || !select.isDistinct(),
                "Grouping on clustering columns is not allowed for SELECT DISTINCT queries");
        return select.groupBy().stream().map(rowTerms::infer).toList();
    }

    /**
     * Returns the column of a GROUP BY term. The only function allowed is {@code floor}, because it preserves the row
     * order.
     */
    private Column groupByColumn(Term term) {
        if (term instanceof Term.ColumnRef reference) {
            var column = table.column(reference.name());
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

    /**
     * Returns the first index from {@code start} whose column is the target or is not restricted by EQ. GROUP BY and
     * ORDER BY may omit columns that have a single value.
     */
    private int skipRestrictedByEq(List<Column> columns, int start, Column target) {
        for (int i = start; i < columns.size(); i++) {
            if (columns.get(i).equals(target) || !isRestrictedByEq(columns.get(i))) {
                return i;
            }
        }
        return columns.size();
    }

    private boolean isRestrictedByEq(Column column) {
        return rules.relationsOn(column.kind()).stream()
                .anyMatch(relation -> relation.test() == RelationShape.Test.EQUAL
                        && relation.columns().contains(column));
    }

    /** Validates ORDER BY and returns true if it reverses the clustering order. */
    private boolean resolveIsReversed() {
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
        int nextKeyIndex = 0;
        for (var ordering : orderBy) {
            var column = table.column(ordering.column());
            nextKeyIndex = skipRestrictedByEq(clustering, nextKeyIndex, column);
            check(
                    nextKeyIndex < clustering.size()
                            && clustering.get(nextKeyIndex).equals(column),
                    "Order by currently only supports the ordering of columns following their declared order in the"
                            + " PRIMARY KEY");
            nextKeyIndex++;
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
