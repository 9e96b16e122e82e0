package io.ringsim.cql.schema;

import io.ringsim.cql.response.CqlError;
import io.ringsim.data.Bytes;
import io.ringsim.data.ComparatorType;
import io.ringsim.data.CompositeType;
import io.ringsim.data.CompositeType.Bound;
import io.ringsim.data.Position;
import io.ringsim.data.Slice;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Converts between the clustering values of a row and the row name under which the storage engine stores the row. */
public sealed interface ClusteringCodec {

    /** Encodes clustering values as a row name. */
    Bytes encode(List<Bytes> values);

    /** Decodes a row name into its clustering values. */
    List<Bytes> decode(Bytes name);

    /** Returns the slice of all rows with the given clustering prefix. */
    Slice startingWith(List<Bytes> prefix);

    /**
     * Returns the slice of rows that have the given clustering prefix and whose next clustering value is within the
     * bounds. Returns empty if no value can satisfy the bounds.
     */
    Optional<Slice> between(List<Bytes> prefix, Optional<Bound> lower, Optional<Bound> upper);

    /** The encoding for tables created with CQL: the row name is a composite of any number of clustering values. */
    record Composite(CompositeType order) implements ClusteringCodec {
        private static final int MAX_VALUE_BYTES = 0xFFFF;

        @Override
        public Bytes encode(List<Bytes> values) {
            values.forEach(Composite::checkSize);
            return values.isEmpty() ? Bytes.EMPTY : CompositeType.of(values);
        }

        @Override
        public List<Bytes> decode(Bytes name) {
            return name.isEmpty() ? List.of() : CompositeType.split(name);
        }

        @Override
        public Slice startingWith(List<Bytes> prefix) {
            prefix.forEach(Composite::checkSize);
            return CompositeType.startingWith(prefix);
        }

        @Override
        public Optional<Slice> between(List<Bytes> prefix, Optional<Bound> lower, Optional<Bound> upper) {
            Stream.concat(lower.stream(), upper.stream()).map(Bound::value).forEach(Composite::checkSize);
            prefix.forEach(Composite::checkSize);
            return order.between(prefix, lower, upper);
        }

        private static void checkSize(Bytes value) {
            if (value.size() > MAX_VALUE_BYTES) {
                throw CqlError.invalid(
                        "a key value must not be longer than " + MAX_VALUE_BYTES + " bytes, got " + value.size());
            }
        }
    }

    /** The encoding for Thrift-style column families: the row name is the value of the only clustering column. */
    record Single(ComparatorType order) implements ClusteringCodec {
        @Override
        public Bytes encode(List<Bytes> values) {
            if (values.isEmpty()) {
                return Bytes.EMPTY;
            }
            CqlError.check(!values.get(0).isEmpty(), "Invalid empty or null value for column column1");
            return values.get(0);
        }

        @Override
        public List<Bytes> decode(Bytes name) {
            return List.of(name);
        }

        @Override
        public Slice startingWith(List<Bytes> prefix) {
            return prefix.isEmpty() ? Slice.ALL : Slice.of(prefix.get(0));
        }

        @Override
        public Optional<Slice> between(List<Bytes> prefix, Optional<Bound> lower, Optional<Bound> upper) {
            var from = lower.map(bound -> positionNextTo(bound.value(), bound.inclusive()))
                    .orElse(Position.BOTTOM);
            var to = upper.map(bound -> positionNextTo(bound.value(), !bound.inclusive()))
                    .orElse(Position.TOP);
            return from.compareTo(to, order) < 0 ? Optional.of(new Slice(from, to)) : Optional.empty();
        }

        private static Position positionNextTo(Bytes name, boolean isBefore) {
            return isBefore ? Position.before(name) : Position.after(name);
        }
    }
}
