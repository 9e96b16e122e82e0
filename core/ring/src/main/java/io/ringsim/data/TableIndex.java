package io.ringsim.data;

import io.ringsim.ring.Partitioner;
import io.ringsim.ring.Token;
import java.math.BigInteger;
import java.util.List;
import java.util.function.LongConsumer;

/**
 * The storage-level definition of a local secondary index. Immutable.
 *
 * <p>An index maps terms to partition keys. A term is a 64-bit hash of an indexed value. Values that their type
 * considers equal, such as the decimals 1.0 and 1.00, have the same term. Different values can share a term, so the
 * result of a lookup must be filtered.
 *
 * @param source the part of the data that is indexed
 * @param column the name of the indexed column
 * @param position the zero-based position of a primary key column in the partition key or the clustering
 * @param types the type of the indexed values; for {@link Source#ENTRY}, the key type and the value type
 */
public record TableIndex(String name, Source source, Bytes column, int position, List<ComparatorType> types) {
    /** The factor with which several hashes are combined into one: 2^64 divided by the golden ratio. */
    private static final long MULTIPLIER = 0x9E37_79B9_7F4A_7C15L;

    private static final long MERSENNE_PRIME = (1L << 61) - 1;

    /** The part of the data that an index covers. */
    public enum Source {
        /** A component of a composite partition key. */
        PARTITION_KEY,
        /** A component of a composite clustering. */
        CLUSTERING,
        /** The value of a cell: a regular or static column, a list element or a map value. */
        VALUE,
        /** The path of a cell: a set element or a map key. */
        PATH,
        /** The path and the value of a cell: a map entry. */
        ENTRY
    }

    /** Creates the definition with an immutable copy of the list. */
    public TableIndex {
        types = List.copyOf(types);
    }

    /**
     * {@return the term under which a value is indexed}
     *
     * @param values one serialized value for each of the {@link #types}
     */
    public long term(List<Bytes> values) {
        long term = 0;
        for (int i = 0; i < types.size(); i++) {
            term = term * MULTIPLIER + hash(types.get(i), values.get(i));
        }
        return term;
    }

    /**
     * Passes the terms of a row to a consumer. Tombstones have no terms. Expired cells keep theirs, so that the result
     * does not depend on a clock.
     *
     * @param row a row of the partition, or its static row
     * @param terms the consumer, which may receive a term more than once
     */
    public void forEachTerm(Key key, Row row, LongConsumer terms) {
        if (source == Source.PARTITION_KEY || source == Source.CLUSTERING) {
            var components = CompositeType.split(source == Source.CLUSTERING ? row.clustering() : key.bytes());
            // At the earliest possible time nothing has expired, so only tombstones make the row dead.
            if (position < components.size() && row.isLive(/* nowSeconds= */ Long.MIN_VALUE)) {
                terms.accept(term(List.of(components.get(position))));
            }
            return;
        }
        for (var cell : row.cells(column)) {
            // A dropped column of the same name may have left cells of another shape.
            boolean hasIndexedShape = source == Source.VALUE || cell.isElement();
            if (!cell.isTombstone() && hasIndexedShape) {
                // An index on the path has one type, so its term ignores the second value.
                var values = source == Source.VALUE ? List.of(cell.value()) : List.of(cell.element(), cell.value());
                terms.accept(term(values));
            }
        }
    }

    /** {@return a hash of this definition, which is the same in every JVM} */
    public long fingerprint() {
        var classNames = types.stream().map(ComparatorType::className).toList();
        return hash(Bytes.utf8(name + " " + source + " " + column.toHex() + " " + position + " " + classNames));
    }

    private static long hash(ComparatorType type, Bytes value) {
        try {
            return type instanceof FrozenType frozen ? hashElements(frozen, value) : hashSingle(type, value);
        } catch (IllegalArgumentException malformed) {
            return hash(value); // The value belongs to a dropped column of another type.
        }
    }

    /**
     * Hashes the elements of a frozen collection or tuple. Ignores null fields, and fields that were added to a
     * user-defined type after the index was defined.
     */
    private static long hashElements(FrozenType type, Bytes value) {
        var elements = type.elements(value);
        int count = type.kind() == FrozenType.Kind.TUPLE
                ? Math.min(elements.size(), type.parts().size())
                : elements.size();
        long hash = 0;
        for (int i = 0; i < count; i++) {
            var element = elements.get(i);
            if (!element.isNull()) {
                hash = hash * MULTIPLIER + hash(type.typeOf(i), value.slice(element.from(), element.size()));
            }
        }
        return hash;
    }

    /** Hashes a canonical form for the types in which equal values can have different bytes. */
    private static long hashSingle(ComparatorType type, Bytes value) {
        if (value.isEmpty() || !(type instanceof SingleValueType single)) {
            return hash(value);
        }
        return switch (single) {
            case INTEGER -> hash(ValueComparators.decodeVarint(value));
            case DECIMAL -> value.size() <= Integer.BYTES ? hash(value) : hashDecimal(value);
            case BOOLEAN -> value.at(0) == 0 ? 0 : 1;
            case FLOAT -> Float.floatToIntBits(Float.intBitsToFloat((int) ValueComparators.decodeLong(value)));
            case DOUBLE -> Double.doubleToLongBits(Double.longBitsToDouble(ValueComparators.decodeLong(value)));
            default -> hash(value);
        };
    }

    /**
     * Returns the numeric value of a decimal modulo a prime. The result does not depend on trailing zeros, so 1.0 and
     * 1.00 have the same hash, and a huge scale does not make it expensive to compute.
     */
    private static long hashDecimal(Bytes value) {
        var decimal = ValueComparators.decodeDecimal(value);
        var prime = BigInteger.valueOf(MERSENNE_PRIME);
        var power = BigInteger.TEN.modPow(BigInteger.valueOf(-(long) decimal.scale()), prime);
        return decimal.unscaledValue().multiply(power).mod(prime).longValue();
    }

    private static long hash(BigInteger number) {
        return hash(Bytes.wrap(number.toByteArray()));
    }

    private static long hash(Bytes bytes) {
        return ((Token.LongToken) Partitioner.MURMUR3.token(bytes.toArray())).value();
    }
}
