package io.ringsim.data;

import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;
import java.util.stream.Collectors;

/**
 * The type of frozen collections and tuples, in the encoding of the native protocol. A collection is {@code int count,
 * elements}, and a map alternates keys and values. A tuple has no count. Each element is {@code int size, bytes}, where
 * a negative size means null.
 *
 * @param parts the field types of a tuple, the key and value types of a map, or the element type of a list or set
 */
record FrozenType(Kind kind, List<ComparatorType> parts) implements ComparatorType {
    enum Kind {
        LIST("ListType", "[", "]"),
        SET("SetType", "{", "}"),
        MAP("MapType", "{", "}"),
        TUPLE("TupleType", "(", ")");

        private final String className;
        private final String begin;
        private final String end;

        Kind(String className, String begin, String end) {
            this.className = className;
            this.begin = begin;
            this.end = end;
        }

        String className() {
            return className;
        }
    }

    /** The offset and length of one element within a serialized value. */
    record Element(int from, int size) {
        boolean isNull() {
            return size < 0;
        }
    }

    FrozenType {
        parts = List.copyOf(parts);
        int collectionArity = kind == Kind.MAP ? 2 : 1;
        int expected = kind == Kind.TUPLE ? parts.size() : collectionArity;
        if (parts.size() != expected) {
            throw new IllegalArgumentException(
                    kind.className + " requires " + expected + " type parameters, not " + parts.size());
        }
    }

    ComparatorType typeOf(int element) {
        return parts.get(element % parts.size());
    }

    List<Element> elements(Bytes value) {
        var elements = new ArrayList<Element>();
        int next = kind == Kind.TUPLE ? 0 : Integer.BYTES;
        while (next < value.size()) {
            if (next + Integer.BYTES > value.size()) {
                throw new IllegalArgumentException(value + " is truncated");
            }
            int size = value.intAt(next);
            next += Integer.BYTES;
            elements.add(new Element(next, size));
            next += Math.max(size, 0);
            if (next > value.size() || next < 0) {
                throw new IllegalArgumentException(value + " is truncated");
            }
        }
        return elements;
    }

    @Override
    public int compare(Bytes left, Bytes right) {
        var fromLeft = elements(left);
        var fromRight = elements(right);
        for (int i = 0; i < Math.min(fromLeft.size(), fromRight.size()); i++) {
            int order = compare(left, fromLeft.get(i), right, fromRight.get(i), typeOf(i));
            if (order != 0) {
                return order;
            }
        }
        return kind == Kind.TUPLE && restIsNull(fromLeft, fromRight)
                ? 0
                : Integer.compare(fromLeft.size(), fromRight.size());
    }

    private static int compare(Bytes left, Element fromLeft, Bytes right, Element fromRight, ComparatorType type) {
        return fromLeft.isNull() || fromRight.isNull()
                ? Boolean.compare(fromRight.isNull(), fromLeft.isNull())
                : type.compareParts(left, fromLeft.from(), fromLeft.size(), right, fromRight.from(), fromRight.size());
    }

    /** Treats missing trailing fields as null, for tuples that were written before fields were added to their type. */
    private static boolean restIsNull(List<Element> fromLeft, List<Element> fromRight) {
        var longer = fromLeft.size() > fromRight.size() ? fromLeft : fromRight;
        return longer.subList(Math.min(fromLeft.size(), fromRight.size()), longer.size()).stream()
                .allMatch(Element::isNull);
    }

    @Override
    public String className() {
        return parts.stream()
                .map(ComparatorType::className)
                .collect(Collectors.joining(",", "FrozenType(" + kind.className + "(", "))"));
    }

    @Override
    public String print(Bytes value) {
        var text = new StringJoiner(", ", kind.begin, kind.end);
        var elements = elements(value);
        for (int i = 0; i < elements.size(); i++) {
            var element = print(value, elements.get(i), typeOf(i));
            if (kind == Kind.MAP && i + 1 < elements.size()) {
                i++;
                element += ": " + print(value, elements.get(i), typeOf(i));
            }
            text.add(element);
        }
        return text.toString();
    }

    private static String print(Bytes value, Element element, ComparatorType type) {
        return element.isNull() ? "null" : type.print(value.slice(element.from(), element.size()));
    }

    /** Parses hexadecimal only, because the printed form does not delimit elements unambiguously. */
    @Override
    public Bytes parse(String text) {
        var value = Bytes.hex(text);
        validate(value);
        return value;
    }

    @Override
    public void validate(Bytes value) {
        var elements = elements(value);
        boolean isComplete = kind == Kind.TUPLE
                ? elements.size() <= parts.size()
                : value.isEmpty()
                        || (value.size() >= Integer.BYTES && elements.size() == parts.size() * value.intAt(0));
        if (!isComplete) {
            throw new IllegalArgumentException(value + " is not a valid " + className());
        }
        for (int i = 0; i < elements.size(); i++) {
            var element = elements.get(i);
            if (!element.isNull()) {
                typeOf(i).validate(value.slice(element.from(), element.size()));
            }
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
