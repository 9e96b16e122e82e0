package io.ringsim.data;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * A type whose values consist of several components, each with its own type. Used for the clusterings of CQL tables and
 * for composite partition keys. Immutable.
 *
 * <p>Each component is encoded as a two-byte length, the value, and an end-of-component byte of 0. In the last
 * component of a prefix, that byte can be 1. Such a prefix sorts after all values that start with it, and marks the end
 * of a slice. Follows Cassandra's {@code db.marshal.CompositeType}.
 *
 * @param parts the component types, in order
 */
public record CompositeType(List<ComparatorType> parts) implements ComparatorType {
    private static final byte WITHIN = 0;
    private static final byte AFTER = 1;
    private static final int VALUE_MAX = 0xFFFF;

    /**
     * A lower or upper bound on one component.
     *
     * @param value the serialized component value
     * @param inclusive whether the bound includes the value
     */
    public record Bound(Bytes value, boolean inclusive) {}

    /** Creates the type with an immutable copy of the list. */
    public CompositeType {
        parts = List.copyOf(parts);
    }

    /**
     * {@return the composite encoding of the given components}
     *
     * @param values the serialized components; fewer than the type has yield a prefix
     * @throws IllegalArgumentException if a component is longer than 65,535 bytes
     */
    public static Bytes of(List<Bytes> values) {
        return of(values, WITHIN);
    }

    private static Bytes of(List<Bytes> values, byte end) {
        int size = 0;
        for (var value : values) {
            if (value.size() > VALUE_MAX) {
                throw new IllegalArgumentException(
                        "a key component must be at most " + VALUE_MAX + " bytes, not " + value.size());
            }
            size += 3 + value.size();
        }
        var name = ByteBuffer.allocate(size);
        for (int i = 0; i < values.size(); i++) {
            name.putShort((short) values.get(i).size());
            values.get(i).writeTo(name);
            name.put(i == values.size() - 1 ? end : WITHIN);
        }
        return Bytes.wrap(name.array());
    }

    /**
     * {@return a new list of the components of a composite value}
     *
     * @param name the composite value
     * @throws IllegalArgumentException if a component is truncated
     */
    public static List<Bytes> split(Bytes name) {
        var values = new ArrayList<Bytes>();
        for (int next = 0; next < name.size(); next += 3 + size(name, next)) {
            values.add(name.slice(next + 2, size(name, next)));
        }
        return values;
    }

    private static int size(Bytes name, int from) {
        int size = (name.at(from) & 0xFF) << Byte.SIZE | (name.at(from + 1) & 0xFF);
        if (from + 3 + size > name.size()) {
            throw new IllegalArgumentException(name + " is truncated");
        }
        return size;
    }

    /**
     * {@return the position just before all rows with the given clustering prefix}
     *
     * @param prefix the leading components; may be empty
     */
    public static Position before(List<Bytes> prefix) {
        return prefix.isEmpty() ? Position.BOTTOM : Position.before(of(prefix));
    }

    /**
     * {@return the position just after all rows with the given clustering prefix}
     *
     * @param prefix the leading components; may be empty
     */
    public static Position after(List<Bytes> prefix) {
        return prefix.isEmpty() ? Position.TOP : Position.after(of(prefix, AFTER));
    }

    /**
     * {@return the slice of all rows with the given clustering prefix}
     *
     * @param prefix the leading components; may be empty
     */
    public static Slice startingWith(List<Bytes> prefix) {
        return new Slice(before(prefix), after(prefix));
    }

    /**
     * Returns the slice of rows that have the given clustering prefix and whose next component is within the bounds.
     * Takes the sort direction of that component into account.
     *
     * @param prefix the leading components; may be empty
     * @param lower the lower bound of the next component, or empty for none
     * @param upper the upper bound of the next component, or empty for none
     * @return the slice, or empty if no value is within the bounds
     */
    public Optional<Slice> between(List<Bytes> prefix, Optional<Bound> lower, Optional<Bound> upper) {
        boolean isDescending = parts.get(prefix.size()) instanceof ReversedType;
        var first = isDescending ? upper : lower;
        var last = isDescending ? lower : upper;
        var from = first.map(bound -> bound.inclusive() ? before(with(prefix, bound)) : after(with(prefix, bound)))
                .orElse(before(prefix));
        var to = last.map(bound -> bound.inclusive() ? after(with(prefix, bound)) : before(with(prefix, bound)))
                .orElse(after(prefix));
        return from.compareTo(to, this) < 0 ? Optional.of(new Slice(from, to)) : Optional.empty();
    }

    private static List<Bytes> with(List<Bytes> prefix, Bound bound) {
        var values = new ArrayList<>(prefix);
        values.add(bound.value());
        return values;
    }

    /** Compares component by component, skipping the components before the first differing byte. */
    @Override
    public int compare(Bytes left, Bytes right) {
        int firstMismatch = left.mismatch(right);
        if (firstMismatch < 0) {
            return 0;
        }
        int leftOffset = 0;
        int rightOffset = 0;
        for (int part = 0; leftOffset < left.size() && rightOffset < right.size(); part++) {
            int leftLength = size(left, leftOffset);
            int leftEnd = leftOffset + 2 + leftLength;
            if (leftOffset == rightOffset && leftEnd < firstMismatch) {
                leftOffset = leftEnd + 1;
                rightOffset = leftOffset;
                continue;
            }
            int rightLength = size(right, rightOffset);
            int rightEnd = rightOffset + 2 + rightLength;
            int order =
                    parts.get(part).compareParts(left, leftOffset + 2, leftLength, right, rightOffset + 2, rightLength);
            order = order != 0 ? order : Byte.compare(left.at(leftEnd), right.at(rightEnd));
            if (order != 0) {
                return order;
            }
            leftOffset = leftEnd + 1;
            rightOffset = rightEnd + 1;
        }
        return Integer.compare(left.size() - leftOffset, right.size() - rightOffset);
    }

    @Override
    public String className() {
        return parts.stream().map(ComparatorType::className).collect(Collectors.joining(",", "CompositeType(", ")"));
    }

    /**
     * Returns the components separated by colons. Colons and backslashes within a component are escaped with a
     * backslash.
     */
    @Override
    public String print(Bytes name) {
        var text = new StringBuilder();
        var values = split(name);
        for (int i = 0; i < values.size(); i++) {
            var value = parts.get(i).print(values.get(i));
            text.append(i == 0 ? "" : ":").append(value.replace("\\", "\\\\").replace(":", "\\:"));
        }
        return text.toString();
    }

    @Override
    public Bytes parse(String text) {
        var values = new ArrayList<Bytes>();
        var value = new StringBuilder();
        for (int i = 0; i <= text.length() && !text.isEmpty(); i++) {
            char next = i == text.length() ? ':' : text.charAt(i);
            if (next == '\\' && i + 1 < text.length()) {
                i++;
                value.append(text.charAt(i));
            } else if (next == ':' && values.size() < parts.size()) {
                values.add(parts.get(values.size()).parse(value.toString()));
                value.setLength(0);
            } else {
                value.append(next);
            }
        }
        if (!value.isEmpty()) {
            throw new IllegalArgumentException(
                    "\"" + text + "\" has more than the " + parts.size() + " components of " + className());
        }
        return of(values);
    }

    @Override
    public void validate(Bytes name) {
        var values = split(name);
        if (values.size() > parts.size()) {
            throw new IllegalArgumentException(
                    name + " has " + values.size() + " components, which is too many for " + className());
        }
        for (int i = 0; i < values.size(); i++) {
            parts.get(i).validate(values.get(i));
        }
    }

    @Override
    public int compareParts(Bytes left, int leftFrom, int leftSize, Bytes right, int rightFrom, int rightSize) {
        return compare(left.slice(leftFrom, leftSize), right.slice(rightFrom, rightSize));
    }

    @Override
    public ComparatorType descending() {
        return new ReversedType(this);
    }
}
