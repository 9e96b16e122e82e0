package io.ringsim.cql.statement;

import static io.ringsim.cql.response.CqlError.check;
import static io.ringsim.cql.response.CqlError.invalid;

import io.ringsim.cql.response.CqlError;
import io.ringsim.cql.schema.Column;
import io.ringsim.cql.schema.Column.Kind;
import io.ringsim.cql.schema.CqlTable;
import io.ringsim.cql.schema.IndexedColumn;
import io.ringsim.cql.type.VectorType;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Cassandra 5.0's validation rules for a WHERE clause: which relations can be combined, when a secondary index is used,
 * and when ALLOW FILTERING is required. See Cassandra's {@code StatementRestrictions}.
 *
 * <p>All relations must be added before the checks and queries are called. A SELECT is checked in two parts,
 * {@link #checkSelect} and {@link #checkFiltering}, because its other clauses are validated in between.
 */
final class WhereRules {
    private static final String NEEDS_FILTERING =
            "Cannot execute this query as it might involve data filtering and thus may have unpredictable performance."
                    + " If you want to execute this query despite the performance unpredictability, use ALLOW FILTERING";

    private final CqlTable table;
    private final List<IndexedColumn> indexes;
    private final boolean allowsFiltering;
    private final List<RelationShape> relations = new ArrayList<>();
    private boolean hasToken;

    private WhereRules(CqlTable table, List<IndexedColumn> indexes, boolean allowsFiltering) {
        this.table = table;
        this.indexes = indexes;
        this.allowsFiltering = allowsFiltering;
    }

    static WhereRules ofSelect(CqlTable table, boolean allowsFiltering) {
        return new WhereRules(table, table.indexes(), allowsFiltering);
    }

    static WhereRules ofWrite(CqlTable table) {
        return new WhereRules(table, List.of(), /* allowsFiltering= */ false);
    }

    void addToken() {
        hasToken = true;
    }

    /** Adds a relation, or rejects it if it conflicts with an earlier relation. */
    void add(RelationShape next) {
        relations.forEach(earlier -> earlier.checkCompatibleWith(next));
        if (next.first().kind() == Kind.CLUSTERING && !allowsFiltering && !isIndexed(next)) {
            checkRangeIsLast(next);
        }
        relations.add(next);
    }

    /** Rejects a new clustering relation if, with it, a restricted column would follow a column that has a range. */
    private void checkRangeIsLast(RelationShape next) {
        var earlier = relationsOn(Kind.CLUSTERING);
        int position = next.first().position();
        var later = earlier.stream()
                .filter(relation -> relation.first().position() > position)
                .findFirst();
        if (later.isPresent() && next.isRange()) {
            throw precedingRangeError("PRIMARY KEY", later.get(), next);
        }
        var last = earlier.isEmpty() ? next : earlier.get(earlier.size() - 1);
        if (last.isRange() && last.first().position() < position) {
            throw precedingRangeError("Clustering", next, last);
        }
    }

    private static CqlError precedingRangeError(String kind, RelationShape later, RelationShape range) {
        return invalid(kind + " column \"" + later.first().name() + "\" cannot be restricted (preceding column \""
                + range.first().name() + "\" is restricted by a non-EQ relation)");
    }

    /** Returns the relations on columns of the given kinds, in the table's column order. */
    List<RelationShape> relationsOn(Kind... kinds) {
        return relations.stream()
                .filter(relation -> List.of(kinds).contains(relation.first().kind()))
                .sorted(Comparator.comparingInt(relation -> table.columns().indexOf(relation.first())))
                .toList();
    }

    /** Returns the restricted columns of the given kinds, in the table's column order. */
    List<Column> columns(Kind... kinds) {
        return relationsOn(kinds).stream()
                .flatMap(relation -> relation.columns().stream())
                .distinct()
                .toList();
    }

    /** Rejects a restriction on a clustering column if a preceding clustering column is unrestricted. */
    void checkNoGap() {
        var restricted = columns(Kind.CLUSTERING);
        for (int i = 0; i < restricted.size(); i++) {
            check(
                    restricted.get(i).position() == i,
                    "PRIMARY KEY column \"" + restricted.get(i).name()
                            + "\" cannot be restricted as preceding column \""
                            + table.clustering().get(i).name() + "\" is not restricted");
        }
    }

    /** Runs the checks on a SELECT's WHERE clause that precede the validation of its other clauses. */
    void checkSelect(boolean selectsOnlyStatics) {
        checkVectors();
        boolean mustUseKeys = !allowsFiltering && relations.stream().noneMatch(this::isIndexed);
        check(!mustUseKeys || !filtersPartitions(), NEEDS_FILTERING);
        check(
                !selectsOnlyStatics || relationsOn(Kind.CLUSTERING).isEmpty(),
                "Cannot restrict clustering columns when selecting only static columns");
        if (mustUseKeys) {
            check(
                    relationsOn(Kind.CLUSTERING).stream().noneMatch(RelationShape::isOnElements),
                    "Clustering columns can only be restricted with CONTAINS with a secondary index or filtering");
            checkNoGap();
            check(relationsOn(Kind.STATIC, Kind.REGULAR).isEmpty(), NEEDS_FILTERING);
        }
        check(
                !usesIndex()
                        || relationsOn(Kind.PARTITION_KEY).stream()
                                .noneMatch(relation -> relation.test() == RelationShape.Test.IN),
                "Select on indexed columns and with IN clause for the PRIMARY KEY are not supported");
    }

    /**
     * Checks the rules for vector indexes. Without ANN OF, an indexed vector column must not be restricted. With ANN OF,
     * every restriction must be served by the primary key or by an index.
     */
    private void checkVectors() {
        var nonKeyColumns = columns(Kind.STATIC, Kind.REGULAR);
        if (relations.stream().noneMatch(relation -> relation.test() == RelationShape.Test.NEAREST)) {
            check(
                    nonKeyColumns.stream().noneMatch(column -> column.type() instanceof VectorType && hasIndex(column)),
                    "Vector indexes only support ANN queries");
            return;
        }
        boolean readsSlices = !isScan() && unsliceableRelations().isEmpty();
        boolean filtersClustering =
                !readsSlices && !columns(Kind.CLUSTERING).stream().allMatch(this::hasIndex);
        boolean filtersRows = filtersClustering || !nonKeyColumns.stream().allMatch(this::hasIndex);
        check(
                !filtersPartitions() && !filtersRows,
                "ANN ordering by vector requires all restricted column(s) to be indexed");
    }

    private boolean hasIndex(Column column) {
        return indexes.stream().anyMatch(index -> index.column().equals(column.name()));
    }

    /**
     * Runs the final check of a SELECT: each restriction that the primary key cannot serve needs an index or ALLOW
     * FILTERING.
     */
    void checkFiltering() {
        var filteredRelations = new ArrayList<>(relationsOn(Kind.STATIC, Kind.REGULAR));
        if (filtersPartitions()) {
            filteredRelations.addAll(relationsOn(Kind.PARTITION_KEY));
        }
        boolean filtersRows = usesIndexForKeys() || !unsliceableRelations().isEmpty();
        if (filtersRows) {
            filteredRelations.addAll(relationsOn(Kind.CLUSTERING));
        }
        if (!allowsFiltering && (isScan() || usesIndex())) {
            check(
                    filteredRelations.isEmpty()
                            ? relationsOn(Kind.CLUSTERING).isEmpty()
                            : areServedByIndexes(filteredRelations),
                    NEEDS_FILTERING);
        }
        filteredRelations.forEach(this::checkTupleFilter);
    }

    /** Rejects a multi-column range or IN that would have to be evaluated as a filter. */
    private void checkTupleFilter(RelationShape relation) {
        if (relation.isTuple() && (isIndexed(relation) || unsliceableRelations().contains(relation))) {
            check(!relation.isRange(), "Multi-column slice restrictions cannot be used for filtering.");
            check(
                    relation.test() != RelationShape.Test.IN
                            || relation.columns().size() == 1,
                    "Multicolumn IN filters are not supported");
        }
    }

    /**
     * Returns true if indexes can serve all the relations. A legacy secondary index serves only one relation per query,
     * whereas storage-attached indexes can be combined.
     */
    private boolean areServedByIndexes(List<RelationShape> columnRelations) {
        for (var relation : columnRelations) {
            boolean allowsLegacyIndex =
                    columnRelations.size() == 1 && relation.columns().size() == 1;
            boolean isServed = indexes.stream()
                    .filter(index -> allowsLegacyIndex || index.isStorageAttached())
                    .anyMatch(relation::isServedBy);
            if (!isServed) {
                return false;
            }
        }
        return true;
    }

    /** Returns true if the query scans a token range instead of reading specific partitions. */
    boolean isScan() {
        return relationsOn(Kind.PARTITION_KEY).isEmpty() || filtersPartitions();
    }

    /**
     * Returns true if the query filters on several non-key columns, or several times on static columns, and indexes alone
     * cannot answer these relations. Follows {@code RowFilter#isMutableIntersection}.
     */
    boolean filtersSeveralMutableColumns() {
        if (!allowsFiltering) {
            return false;
        }
        boolean hasSeveral = columns(Kind.STATIC, Kind.REGULAR).size() > 1
                || relationsOn(Kind.STATIC).size() > 1;
        return hasSeveral && !areServedByIndexes(relationsOn(Kind.STATIC, Kind.REGULAR));
    }

    /** Returns true if Cassandra would answer the query from a secondary index. */
    boolean usesIndex() {
        return usesIndexForKeys()
                || (relations.stream().anyMatch(this::isIndexed)
                        && !relationsOn(Kind.STATIC, Kind.REGULAR).isEmpty());
    }

    /** Returns true if an index is used because the primary key restrictions alone cannot locate the rows. */
    private boolean usesIndexForKeys() {
        boolean areKeysInsufficient = filtersPartitions()
                || (!hasToken && relationsOn(Kind.PARTITION_KEY).isEmpty())
                || !unsliceableRelations().isEmpty();
        return (areKeysInsufficient && relations.stream().anyMatch(this::isIndexed))
                || (isScan() && relationsOn(Kind.CLUSTERING).stream().anyMatch(this::isIndexed));
    }

    private boolean isIndexed(RelationShape relation) {
        return indexes.stream().anyMatch(relation::isServedBy);
    }

    /** Returns true if the partition key is restricted, but not by EQ or IN on all of its columns. */
    private boolean filtersPartitions() {
        var keys = relationsOn(Kind.PARTITION_KEY);
        return !keys.isEmpty()
                && keys.stream().filter(RelationShape::isEqOrIn).count()
                        < table.partitionKey().size();
    }

    /** Returns the clustering column relations that cannot be turned into slices, and therefore need filtering. */
    private List<RelationShape> unsliceableRelations() {
        var unsliceable = new ArrayList<RelationShape>();
        int nextPosition = 0;
        for (var relation : relationsOn(Kind.CLUSTERING)) {
            if (relation.isOnElements() || relation.first().position() != nextPosition) {
                unsliceable.add(relation);
            } else if (relation.isEqOrIn()) {
                nextPosition += relation.columns().size();
            }
        }
        return unsliceable;
    }
}
