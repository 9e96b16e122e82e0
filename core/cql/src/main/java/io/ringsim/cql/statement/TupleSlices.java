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

/**
 * Converts a multi-column range on clustering columns into slices of a partition. One range needs several slices if the
 * columns have mixed clustering orders, or if the two bounds differ in length.
 */
final class TupleSlices {
    /** A bound of the range. The bound may have fewer values than the table has clustering columns. */
    private record TupleBound(List<Bytes> values, boolean isInclusive) {}

    private final CqlTable table;
    private final int begin;
    private final List<Slice> slices = new ArrayList<>();

    private TupleSlices(CqlTable table, int begin) {
        this.table = table;
        this.begin = begin;
    }

    /**
     * Returns the slices for the rows that have the given clustering prefix and lie within the ranges.
     *
     * @param ranges the multi-column ranges, and any single-column range on their first column
     */
    static List<Slice> of(CqlTable table, List<Bytes> prefix, List<Restriction> ranges, EvaluationScope scope) {
        var collector = new TupleSlices(table, prefix.size());
        collector.add(prefix, end(ranges, true, scope), end(ranges, false, scope));
        var order = table.order();
        collector.slices.sort((slice, other) -> slice.from().compareTo(other.from(), order));
        return collector.slices;
    }

    private static Optional<TupleBound> end(List<Restriction> ranges, boolean isLower, EvaluationScope scope) {
        return ranges.stream()
                .flatMap(range -> (isLower ? range.lower() : range.upper())
                                .map(bound ->
                                        new TupleBound(parts(range, range.value(bound, scope)), bound.isInclusive()))
                                .stream())
                .findFirst();
    }

    /** Returns the components of a multi-column value, or a one-element list for a single-column restriction. */
    static List<Bytes> parts(Restriction restriction, Bytes value) {
        if (!restriction.isMultiColumn()) {
            return List.of(value);
        }
        return Elements.ofTuple(value).stream()
                .map(part -> part.orElseThrow(() -> CqlError.invalid("Invalid null value in condition for columns "
                        + restriction.column().name())))
                .toList();
    }

    private void add(List<Bytes> prefix, Optional<TupleBound> lower, Optional<TupleBound> upper) {
        int next = prefix.size() - begin;
        if (lower.filter(end -> end.values().size() == next).isPresent()) {
            addWithin(prefix, lower.get(), Optional.empty(), upper);
        } else if (upper.filter(end -> end.values().size() == next).isPresent()) {
            addWithin(prefix, upper.get(), lower, Optional.empty());
        } else if (lower.isEmpty() && upper.isEmpty()) {
            slices.add(table.clusteringCodec().startingWith(prefix));
        } else {
            addFrom(prefix, lower, upper, next);
        }
    }

    /**
     * Handles a bound that the prefix matches completely: rows with this prefix are included only if the bound is
     * inclusive.
     */
    private void addWithin(List<Bytes> prefix, TupleBound end, Optional<TupleBound> lower, Optional<TupleBound> upper) {
        if (end.isInclusive()) {
            add(prefix, lower, upper);
        }
    }

    /**
     * Splits the range at the next column. Rows that equal a bound in this column are further limited by the bound's
     * remaining values; rows strictly between the bounds are all included.
     */
    private void addFrom(List<Bytes> prefix, Optional<TupleBound> lower, Optional<TupleBound> upper, int next) {
        var low = lower.map(end -> end.values().get(next));
        var high = upper.map(end -> end.values().get(next));
        var type = table.clustering().get(prefix.size()).order();
        int order = low.isPresent() && high.isPresent() ? type.compare(low.get(), high.get()) : -1;
        if (order == 0) {
            add(with(prefix, low.orElseThrow()), lower, upper);
        } else if (order < 0) {
            low.ifPresent(value -> add(with(prefix, value), lower, Optional.empty()));
            table.clusteringCodec()
                    .between(prefix, low.map(TupleSlices::open), high.map(TupleSlices::open))
                    .ifPresent(slices::add);
            high.ifPresent(value -> add(with(prefix, value), Optional.empty(), upper));
        }
    }

    private static CompositeType.Bound open(Bytes value) {
        return new CompositeType.Bound(value, false);
    }

    static List<Bytes> with(List<Bytes> prefix, Bytes value) {
        var longer = new ArrayList<>(prefix);
        longer.add(value);
        return longer;
    }
}
