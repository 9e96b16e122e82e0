package io.ringsim.cql.statement;

import io.ringsim.cql.schema.Column;
import io.ringsim.cql.schema.CqlTable;
import io.ringsim.cql.term.EvaluationScope;
import io.ringsim.data.Bytes;
import io.ringsim.data.CompositeType;
import io.ringsim.data.Slice;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The primary key restrictions of a statement, which determine the partitions and rows that it accesses.
 *
 * @param keys the restriction on each partition key column; empty unless the whole partition key is restricted
 * @param prefix the EQ and IN restrictions on the leading clustering columns, either single-column or multi-column
 * @param range the range restriction on the first clustering column after the prefix
 * @param tuples the multi-column range restrictions that start at the first clustering column after the prefix
 */
record PrimaryKeyRestrictions(
        CqlTable table,
        List<Restriction> keys,
        List<Restriction> prefix,
        Optional<Restriction> range,
        List<Restriction> tuples) {
    /** The estimated heap of a key, clustering or slice and of the objects that hold it, without its values. */
    private static final long COMBINATION_BYTES = 256;

    static PrimaryKeyRestrictions of(CqlTable table, WhereClause where) {
        var keys = new ArrayList<Restriction>();
        for (var column : table.partitionKey()) {
            where.restrictionOn(column)
                    .filter(restriction -> !restriction.isRange())
                    .ifPresent(keys::add);
        }
        var prefix = new ArrayList<Restriction>();
        var completeKey = keys.size() == table.partitionKey().size() ? keys : List.<Restriction>of();
        var clustering = table.clustering();
        for (int next = 0; next < clustering.size(); next = columnCount(prefix)) {
            var column = clustering.get(next);
            var eqOrIn = Stream.concat(where.restrictionOn(column).stream(), where.tuplesStartingAt(column).stream())
                    .filter(restriction -> !restriction.isRange())
                    .findFirst();
            if (eqOrIn.isEmpty()) {
                return new PrimaryKeyRestrictions(
                        table, completeKey, prefix, where.restrictionOn(column), where.tuplesStartingAt(column));
            }
            prefix.add(eqOrIn.get());
        }
        return new PrimaryKeyRestrictions(table, completeKey, prefix, Optional.empty(), List.of());
    }

    /** Returns the number of columns that the restrictions cover. */
    private static int columnCount(List<Restriction> parts) {
        return parts.stream().mapToInt(Restriction::columnCount).sum();
    }

    boolean hasKeys() {
        return !keys.isEmpty();
    }

    boolean hasKeyInRestriction() {
        return keys.stream().anyMatch(Restriction::isIn);
    }

    /**
     * Returns true if all clustering columns are restricted by EQ or IN, so that the statement selects individual rows.
     */
    boolean selectsSingleRows() {
        return columnCount(prefix) == table.clustering().size();
    }

    /** Returns true if no clustering column is restricted, so that the statement selects whole partitions. */
    boolean selectsWholePartitions() {
        return prefix.isEmpty() && range.isEmpty() && tuples.isEmpty();
    }

    /** Returns true if the restriction on the column is applied by the key lookup, so that it needs no row filter. */
    boolean uses(Column column) {
        return keys.stream().anyMatch(key -> key.column().equals(column))
                || prefix.stream().anyMatch(part -> part.column().equals(column))
                || range.filter(part -> part.column().equals(column)).isPresent();
    }

    /** Returns the selected partition keys, sorted by value. */
    List<Bytes> keys(EvaluationScope scope) {
        return combinations(keys, scope).stream().map(KeyTokens::keyOf).toList();
    }

    /** Returns the Cartesian product of the restrictions' values, with one value per column in each combination. */
    private static List<List<Bytes>> combinations(List<Restriction> parts, EvaluationScope scope) {
        var prefixes = List.of(List.<Bytes>of());
        for (var part : parts) {
            var values = part.values(scope);
            scope.budget()
                    .charge(COMBINATION_BYTES * prefixes.size() * values.size(), "the combinations of its IN values");
            var extended = new ArrayList<List<Bytes>>(values.size());
            for (var shorter : prefixes) {
                for (var value : values) {
                    var next = new ArrayList<>(shorter);
                    next.addAll(TupleSlices.splitValue(part, value));
                    scope.budget().charge((long) Long.BYTES * next.size() + KeyTokens.length(next), "its key values");
                    extended.add(next);
                }
            }
            prefixes = extended;
        }
        return prefixes;
    }

    /** Returns the selected clusterings in clustering order. All clustering columns must be restricted by EQ or IN. */
    List<Bytes> clusterings(EvaluationScope scope) {
        var combinations = combinations(prefix, scope);
        combinations.forEach(KeyTokens::checkLength);
        return inOrder(combinations).stream()
                .map(table.clusteringCodec()::encode)
                .toList();
    }

    /** Returns the selected clustering prefixes in clustering order. */
    private List<List<Bytes>> clusteringPrefixes(EvaluationScope scope) {
        var prefixes = new ArrayList<>(combinations(prefix, scope));
        // An oversized prefix cannot match any row.
        prefixes.removeIf(parts -> KeyTokens.length(parts) > KeyTokens.MAX_LENGTH);
        return inOrder(prefixes);
    }

    private List<List<Bytes>> inOrder(List<List<Bytes>> prefixes) {
        return prefixes.size() < 2
                ? prefixes
                : prefixes.stream()
                        .sorted(Comparator.comparing(table.clusteringCodec()::encode, table.order()))
                        .toList();
    }

    /** Returns the selected slices of each partition, in clustering order. */
    List<Slice> slices(EvaluationScope scope) {
        if (selectsWholePartitions()) {
            return List.of(Slice.ALL);
        }
        var slices = new ArrayList<Slice>();
        for (var values : clusteringPrefixes(scope)) {
            for (var slice : slicesWithPrefix(values, scope)) {
                chargeSlice(slice, scope);
                slices.add(slice);
            }
        }
        return List.copyOf(slices);
    }

    private List<Slice> slicesWithPrefix(List<Bytes> values, EvaluationScope scope) {
        if (!tuples.isEmpty()) {
            var ranges = new ArrayList<>(tuples);
            range.ifPresent(ranges::add);
            return TupleSlices.of(table, values, ranges, scope);
        }
        if (range.isEmpty()) {
            return List.of(table.clusteringCodec().startingWith(values));
        }
        var lower = evaluateBound(range.get(), range.get().lower(), scope);
        var upper = evaluateBound(range.get(), range.get().upper(), scope);
        return table.clusteringCodec().between(values, lower, upper).stream().toList();
    }

    private static Optional<CompositeType.Bound> evaluateBound(
            Restriction restriction, Optional<Restriction.Bound> bound, EvaluationScope scope) {
        return bound.map(limit -> new CompositeType.Bound(restriction.value(limit, scope), limit.isInclusive()));
    }

    private static void chargeSlice(Slice slice, EvaluationScope scope) {
        long bytes = COMBINATION_BYTES
                + slice.from().clustering().size()
                + slice.to().clustering().size();
        scope.budget().charge(bytes, "clustering ranges");
    }
}
