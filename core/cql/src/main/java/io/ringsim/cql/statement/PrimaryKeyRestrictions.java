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
            where.of(column).filter(restriction -> !restriction.isRange()).ifPresent(keys::add);
        }
        var prefix = new ArrayList<Restriction>();
        var whole = keys.size() == table.partitionKey().size() ? keys : List.<Restriction>of();
        var clustering = table.clustering();
        for (int next = 0; next < clustering.size(); next = width(prefix)) {
            var column = clustering.get(next);
            var choice = Stream.concat(where.of(column).stream(), where.tuples(column).stream())
                    .filter(restriction -> !restriction.isRange())
                    .findFirst();
            if (choice.isEmpty()) {
                return new PrimaryKeyRestrictions(table, whole, prefix, where.of(column), where.tuples(column));
            }
            prefix.add(choice.get());
        }
        return new PrimaryKeyRestrictions(table, whole, prefix, Optional.empty(), List.of());
    }

    /** Returns the number of columns that the restrictions cover. */
    private static int width(List<Restriction> parts) {
        return parts.stream()
                .mapToInt(part -> part.isMultiColumn() ? -part.column().position() : 1)
                .sum();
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
        return width(prefix) == table.clustering().size();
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

    private static List<List<Bytes>> combinations(List<Restriction> parts, EvaluationScope scope) {
        var prefixes = List.of(List.<Bytes>of());
        for (var part : parts) {
            var values = part.values(scope);
            scope.budget()
                    .charge(COMBINATION_BYTES * prefixes.size() * values.size(), "the combinations of its IN values");
            var longer = new ArrayList<List<Bytes>>();
            for (var begin : prefixes) {
                for (var value : values) {
                    var next = new ArrayList<>(begin);
                    next.addAll(part.isMultiColumn() ? TupleSlices.parts(part, value) : List.of(value));
                    scope.budget().charge(8L * next.size() + KeyTokens.length(next), "its key values");
                    longer.add(next);
                }
            }
            prefixes = longer;
        }
        return prefixes;
    }

    /** Returns the selected clusterings in clustering order. All clustering columns must be restricted by EQ or IN. */
    List<Bytes> clusterings(EvaluationScope scope) {
        long mark = scope.budget().used();
        combinations(prefix, scope).forEach(KeyTokens::checkLength);
        scope.budget().resetTo(mark);
        return clusteringPrefixes(scope).stream()
                .map(table.clusteringCodec()::of)
                .toList();
    }

    /** Returns the selected clustering prefixes in clustering order. */
    private List<List<Bytes>> clusteringPrefixes(EvaluationScope scope) {
        var prefixes = new ArrayList<>(combinations(prefix, scope));
        prefixes.removeIf(
                parts -> KeyTokens.length(parts) > KeyTokens.MAX_LENGTH); // an oversized prefix cannot match any row
        return prefixes.size() < 2
                ? prefixes
                : prefixes.stream()
                        .sorted(Comparator.comparing(table.clusteringCodec()::of, table.order()))
                        .toList();
    }

    /** Returns the selected slices of each partition, in clustering order. */
    List<Slice> slices(EvaluationScope scope) {
        var names = table.clusteringCodec();
        if (selectsWholePartitions()) {
            return List.of(Slice.ALL);
        } else if (!tuples.isEmpty()) {
            var ranges = new ArrayList<>(tuples);
            range.ifPresent(ranges::add);
            return clusteringPrefixes(scope).stream()
                    .flatMap(parts -> TupleSlices.of(table, parts, ranges, scope).stream())
                    .map(slice -> charged(slice, scope))
                    .toList();
        }
        return clusteringPrefixes(scope).stream()
                .flatMap(parts -> range
                        .map(between -> names.between(
                                parts, bound(between, between.lower(), scope), bound(between, between.upper(), scope)))
                        .orElseGet(() -> Optional.of(names.startingWith(parts)))
                        .stream())
                .map(slice -> charged(slice, scope))
                .toList();
    }

    private static Optional<CompositeType.Bound> bound(
            Restriction of, Optional<Restriction.Bound> bound, EvaluationScope scope) {
        return bound.map(limit -> new CompositeType.Bound(of.value(limit, scope), limit.isInclusive()));
    }

    private static Slice charged(Slice slice, EvaluationScope scope) {
        scope.budget()
                .charge(
                        COMBINATION_BYTES
                                + slice.from().clustering().size()
                                + slice.to().clustering().size(),
                        "clustering ranges");
        return slice;
    }
}
