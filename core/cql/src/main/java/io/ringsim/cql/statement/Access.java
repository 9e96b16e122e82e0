package io.ringsim.cql.statement;

import io.ringsim.cql.schema.Column;
import io.ringsim.cql.schema.Table;
import io.ringsim.cql.term.Scope;
import io.ringsim.data.Bytes;
import io.ringsim.data.CompositeType;
import io.ringsim.data.Slice;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The keys and clusterings of a statement: they say where in a table its rows are.
 *
 * @param keys what each part of the partition key may be; empty when not all are given
 * @param prefix what the first clustering columns may be, one by one or as tuples
 * @param range a range of the next one
 * @param tuples ranges of the next ones together
 */
record Access(
        Table table,
        List<Restriction> keys,
        List<Restriction> prefix,
        Optional<Restriction> range,
        List<Restriction> tuples) {
    static Access of(Table table, Where where) {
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
                    .filter(each -> !each.isRange())
                    .findFirst();
            if (choice.isEmpty()) {
                return new Access(table, whole, prefix, where.of(column), where.tuples(column));
            }
            prefix.add(choice.get());
        }
        return new Access(table, whole, prefix, Optional.empty(), List.of());
    }

    /** How many columns these are about. */
    private static int width(List<Restriction> parts) {
        return parts.stream()
                .mapToInt(part -> part.isOfTuple() ? -part.column().position() : 1)
                .sum();
    }

    boolean hasKeys() {
        return !keys.isEmpty();
    }

    boolean isOfSeveralKeys() {
        return keys.stream().anyMatch(Restriction::isIn);
    }

    /** Whether it names single rows. */
    boolean isOfRows() {
        return width(prefix) == table.clustering().size();
    }

    /** Whether it is about whole partitions. */
    boolean isOfPartitions() {
        return prefix.isEmpty() && range.isEmpty() && tuples.isEmpty();
    }

    /** Whether that column was made use of, so that it needs no filter. */
    boolean uses(Column column) {
        return keys.stream().anyMatch(key -> key.column().equals(column))
                || prefix.stream().anyMatch(part -> part.column().equals(column))
                || range.filter(part -> part.column().equals(column)).isPresent();
    }

    /** The partition keys, in the order of their values. */
    List<Bytes> keys(Scope scope) {
        return combinations(keys, scope).stream().map(KeyTokens::keyOf).toList();
    }

    private static List<List<Bytes>> combinations(List<Restriction> parts, Scope scope) {
        var all = List.of(List.<Bytes>of());
        for (var part : parts) {
            var values = part.values(scope);
            var longer = new ArrayList<List<Bytes>>();
            for (var begin : all) {
                for (var value : values) {
                    var next = new ArrayList<>(begin);
                    next.addAll(part.isOfTuple() ? TupleSlices.parts(part, value) : List.of(value));
                    longer.add(next);
                }
            }
            all = longer;
        }
        return all;
    }

    /** The clusterings of the rows, in the order of the table; it must name single ones. */
    List<Bytes> clusterings(Scope scope) {
        combinations(prefix, scope).forEach(KeyTokens::checkLength);
        return beginnings(scope).stream().map(table.rowNames()::of).toList();
    }

    /** The values that the clusterings begin with, in the order of the table. */
    private List<List<Bytes>> beginnings(Scope scope) {
        var all = new ArrayList<>(combinations(prefix, scope));
        all.removeIf(parts -> KeyTokens.length(parts) > KeyTokens.LENGTH_MAX); // no row has these
        return all.size() < 2
                ? all
                : all.stream()
                        .sorted(Comparator.comparing(table.rowNames()::of, table.order()))
                        .toList();
    }

    /** The rows within a partition, in the order of the table. */
    List<Slice> slices(Scope scope) {
        var names = table.rowNames();
        if (isOfPartitions()) {
            return List.of(Slice.ALL);
        } else if (!tuples.isEmpty()) {
            var ranges = new ArrayList<>(tuples);
            range.ifPresent(ranges::add);
            return beginnings(scope).stream()
                    .flatMap(parts -> TupleSlices.of(table, parts, ranges, scope).stream())
                    .toList();
        }
        return beginnings(scope).stream()
                .flatMap(parts -> range
                        .map(between -> names.between(
                                parts, bound(between, between.lower(), scope), bound(between, between.upper(), scope)))
                        .orElseGet(() -> Optional.of(names.startingWith(parts)))
                        .stream())
                .toList();
    }

    private static Optional<CompositeType.Bound> bound(Restriction of, Optional<Restriction.Bound> bound, Scope scope) {
        return bound.map(given -> new CompositeType.Bound(of.value(given, scope), given.isInclusive()));
    }
}
