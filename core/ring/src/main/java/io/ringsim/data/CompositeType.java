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
    private static final byte END_OF_COMPONENT = 0;
    private static final byte END_OF_PREFIX = 1;
    private static final int MAX_COMPONENT_BYTES = 0xFFFF;
    private static final int LENGTH_BYTES = Short.BYTES;

    /** The bytes that surround the value of a component: its length and the end-of-component byte. */
    private static final int FRAMING_BYTES = LENGTH_BYTES + 1;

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
        return encode(values, END_OF_COMPONENT);
    }

    private static Bytes encode(List<Bytes> values, byte lastEndByte) {
        int size = 0;
        for (var value : values) {
            if (value.size() > MAX_COMPONENT_BYTES) {
                throw new IllegalArgumentException(
                        "a key component must be at most " + MAX_COMPONENT_BYTES + " bytes, not " + value.size());
            }
            size += FRAMING_BYTES + value.size();
        }
        var composite = ByteBuffer.allocate(size);
        for (int i = 0; i < values.size(); i++) {
            composite.putShort((short) values.get(i).size());
            values.get(i).writeTo(composite);
            composite.put(i == values.size() - 1 ? lastEndByte : END_OF_COMPONENT);
        }
        return Bytes.wrap(composite.array());
    }

    /**
     * {@return a new list of the components of a composite value}
     *
     * @param composite the composite value
     * @throws IllegalArgumentException if a component is truncated
     */
    public static List<Bytes> split(Bytes composite) {
        var values = new ArrayList<Bytes>();
        int offset = 0;
        while (offset < composite.size()) {
            int length = lengthAt(composite, offset);
            values.add(composite.slice(offset + LENGTH_BYTES, length));
            offset += FRAMING_BYTES + length;
        }
        return values;
    }

    /** Returns the length of the value of the component that starts at an offset. */
    private static int lengthAt(Bytes composite, int offset) {
        if (offset + FRAMING_BYTES > composite.size()) {
            throw new IllegalArgumentException(composite + " is truncated");
        }
        int size = (composite.at(offset) & 0xFF) << Byte.SIZE | (composite.at(offset + 1) & 0xFF);
        if (offset + FRAMING_BYTES + size > composite.size()) {
            throw new IllegalArgumentException(composite + " is truncated");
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
        return prefix.isEmpty() ? Position.TOP : Position.after(encode(prefix, END_OF_PREFIX));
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
        var from = first.map(bound -> startOf(prefix, bound)).orElse(before(prefix));
        var to = last.map(bound -> endOf(prefix, bound)).orElse(after(prefix));
        return from.compareTo(to, this) < 0 ? Optional.of(new Slice(from, to)) : Optional.empty();
    }

    private static Position startOf(List<Bytes> prefix, Bound bound) {
        return bound.inclusive() ? before(append(prefix, bound)) : after(append(prefix, bound));
    }

    private static Position endOf(List<Bytes> prefix, Bound bound) {
        return bound.inclusive() ? after(append(prefix, bound)) : before(append(prefix, bound));
    }

    private static List<Bytes> append(List<Bytes> prefix, Bound bound) {
        var values = new ArrayList<>(prefix);
        values.add(bound.value());
        return values;
    }

    /**
     * Compares two values component by component. Equal components are ordered by their end-of-component bytes, and a
     * prefix otherwise sorts before the longer value.
     */
    @Override
    public int compare(Bytes left, Bytes right) {
        int firstMismatch = left.mismatch(right);
        if (firstMismatch < 0) {
            return 0;
        }
        int leftOffset = 0;
        int rightOffset = 0;
        for (int part = 0; leftOffset < left.size() && rightOffset < right.size(); part++) {
            int leftLength = lengthAt(left, leftOffset);
            int leftStart = leftOffset + LENGTH_BYTES;
            int leftEnd = leftStart + leftLength;
            // A component that ends before the first differing byte is equal in both values.
            if (leftOffset == rightOffset && leftEnd < firstMismatch) {
                leftOffset = leftEnd + 1;
                rightOffset = leftOffset;
                continue;
            }

            int rightLength = lengthAt(right, rightOffset);
            int rightStart = rightOffset + LENGTH_BYTES;
            int rightEnd = rightStart + rightLength;
            int order = parts.get(part).compareParts(left, leftStart, leftLength, right, rightStart, rightLength);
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
    public String print(Bytes composite) {
        var text = new StringBuilder();
        var values = split(composite);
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
        // The end of the text terminates the last component like a colon.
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
    public void validate(Bytes composite) {
        var values = split(composite);
        if (values.size() > parts.size()) {
            throw new IllegalArgumentException(
                    composite + " has " + values.size() + " components, which is too many for " + className());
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
