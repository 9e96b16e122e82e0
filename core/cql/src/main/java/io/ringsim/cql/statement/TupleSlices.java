package io.ringsim.cql.statement;

import io.ringsim.cql.response.CqlError;
import io.ringsim.cql.schema.CqlTable;
import io.ringsim.cql.term.EvaluationScope;
import io.ringsim.cql.type.Elements;
import io.ringsim.data.Bytes;
import io.ringsim.data.CompositeType;
import io.ringsim.data.Slice;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Converts a multi-column range on clustering columns into slices of a partition. One range needs several slices if the
 * columns have mixed clustering orders, or if the two bounds differ in length.
 */
final class TupleSlices {
    /** A bound of the range. The bound may have fewer values than the table has clustering columns. */
    private record TupleBound(List<Bytes> values, boolean isInclusive) {}

    private final CqlTable table;
    private final int firstColumnIndex;
    private final List<Slice> slices = new ArrayList<>();

    private TupleSlices(CqlTable table, int firstColumnIndex) {
        this.table = table;
        this.firstColumnIndex = firstColumnIndex;
    }

    /**
     * Returns the slices for the rows that have the given clustering prefix and lie within the ranges.
     *
     * @param ranges the multi-column ranges, and any single-column range on their first column
     */
    static List<Slice> of(CqlTable table, List<Bytes> prefix, List<Restriction> ranges, EvaluationScope scope) {
        var collector = new TupleSlices(table, prefix.size());
        collector.add(
                prefix, findBound(ranges, Restriction::lower, scope), findBound(ranges, Restriction::upper, scope));
        var order = table.order();
        collector.slices.sort((slice, other) -> slice.from().compareTo(other.from(), order));
        return collector.slices;
    }

    private static Optional<TupleBound> findBound(
            List<Restriction> ranges, Function<Restriction, Optional<Restriction.Bound>> side, EvaluationScope scope) {
        for (var range : ranges) {
            var bound = side.apply(range);
            if (bound.isPresent()) {
                var values = splitValue(range, range.value(bound.get(), scope));
                return Optional.of(new TupleBound(values, bound.get().isInclusive()));
            }
        }
        return Optional.empty();
    }

    /** Returns the components of a multi-column value, or a one-element list for a single-column restriction. */
    static List<Bytes> splitValue(Restriction restriction, Bytes value) {
        if (!restriction.isMultiColumn()) {
            return List.of(value);
        }
        return Elements.deserializeTuple(value).stream()
                .map(part -> part.orElseThrow(() -> CqlError.invalid("Invalid null value in condition for columns "
                        + restriction.column().name())))
                .toList();
    }

    /**
     * Adds the slices for the rows that start with {@code prefix}. Each level of the recursion extends the prefix by one
     * column. A bound is present only while the prefix equals the bound's leading values, because otherwise the bound no
     * longer limits the rows.
     */
    private void add(List<Bytes> prefix, Optional<TupleBound> lower, Optional<TupleBound> upper) {
        int boundIndex = prefix.size() - firstColumnIndex;
        if (lower.filter(bound -> bound.values().size() == boundIndex).isPresent()) {
            addIfInclusive(prefix, lower.get(), Optional.empty(), upper);
        } else if (upper.filter(bound -> bound.values().size() == boundIndex).isPresent()) {
            addIfInclusive(prefix, upper.get(), lower, Optional.empty());
        } else if (lower.isEmpty() && upper.isEmpty()) {
            slices.add(table.clusteringCodec().startingWith(prefix));
        } else {
            splitAtColumn(prefix, lower, upper, boundIndex);
        }
    }

    /**
     * Handles a bound that the prefix matches completely: rows with this prefix are included only if the bound is
     * inclusive.
     */
    private void addIfInclusive(
            List<Bytes> prefix, TupleBound bound, Optional<TupleBound> lower, Optional<TupleBound> upper) {
        if (bound.isInclusive()) {
            add(prefix, lower, upper);
        }
    }

    /**
     * Splits the range at the next column. Rows that equal a bound in this column are further limited by the bound's
     * remaining values; rows strictly between the bounds are all included.
     */
    private void splitAtColumn(
            List<Bytes> prefix, Optional<TupleBound> lower, Optional<TupleBound> upper, int boundIndex) {
        var low = lower.map(bound -> bound.values().get(boundIndex));
        var high = upper.map(bound -> bound.values().get(boundIndex));
        var comparator = table.clustering().get(prefix.size()).order();
        int order = low.isPresent() && high.isPresent() ? comparator.compare(low.get(), high.get()) : -1;
        if (order == 0) {
            add(append(prefix, low.orElseThrow()), lower, upper);
        } else if (order < 0) {
            low.ifPresent(value -> add(append(prefix, value), lower, Optional.empty()));
            table.clusteringCodec()
                    .between(prefix, low.map(TupleSlices::exclusiveBound), high.map(TupleSlices::exclusiveBound))
                    .ifPresent(slices::add);
            high.ifPresent(value -> add(append(prefix, value), Optional.empty(), upper));
        }
    }

    private static CompositeType.Bound exclusiveBound(Bytes value) {
        return new CompositeType.Bound(value, /* inclusive= */ false);
    }

    private static List<Bytes> append(List<Bytes> prefix, Bytes value) {
        var longer = new ArrayList<>(prefix);
        longer.add(value);
        return longer;
    }
}
