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
    /** The kinds of frozen value, each with its Cassandra class name and the brackets of its text form. */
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

    /** Returns the type of the element at an index. In a map, the key type and the value type alternate. */
    ComparatorType typeOf(int elementIndex) {
        return parts.get(elementIndex % parts.size());
    }

    /**
     * Locates the elements of a serialized value. Each key and each value of a map is one element.
     *
     * @throws IllegalArgumentException if the value is truncated
     */
    List<Element> elements(Bytes value) {
        var elements = new ArrayList<Element>();
        int offset = kind == Kind.TUPLE ? 0 : Integer.BYTES;
        while (offset < value.size()) {
            if (offset + Integer.BYTES > value.size()) {
                throw new IllegalArgumentException(value + " is truncated");
            }
            int size = value.intAt(offset);
            offset += Integer.BYTES;
            elements.add(new Element(offset, size));
            offset += Math.max(size, 0);
            if (offset > value.size() || offset < 0) {
                throw new IllegalArgumentException(value + " is truncated");
            }
        }
        return elements;
    }

    @Override
    public int compare(Bytes left, Bytes right) {
        var leftElements = elements(left);
        var rightElements = elements(right);
        for (int i = 0; i < Math.min(leftElements.size(), rightElements.size()); i++) {
            int order = compare(left, leftElements.get(i), right, rightElements.get(i), typeOf(i));
            if (order != 0) {
                return order;
            }
        }
        return kind == Kind.TUPLE && restIsNull(leftElements, rightElements)
                ? 0
                : Integer.compare(leftElements.size(), rightElements.size());
    }

    /** Compares two elements. Null sorts first. */
    private static int compare(
            Bytes left, Element leftElement, Bytes right, Element rightElement, ComparatorType type) {
        if (leftElement.isNull() || rightElement.isNull()) {
            return Boolean.compare(rightElement.isNull(), leftElement.isNull());
        }
        return type.compareParts(
                left, leftElement.from(), leftElement.size(), right, rightElement.from(), rightElement.size());
    }

    /**
     * Returns whether the additional fields of the longer tuple are all null. Such tuples are equal, because a tuple
     * that was written before fields were added to its type lacks those fields.
     */
    private static boolean restIsNull(List<Element> leftElements, List<Element> rightElements) {
        var longer = leftElements.size() > rightElements.size() ? leftElements : rightElements;
        return longer.subList(Math.min(leftElements.size(), rightElements.size()), longer.size()).stream()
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
        if (!isValidCount(value, elements.size())) {
            throw new IllegalArgumentException(value + " is not a valid " + className());
        }
        for (int i = 0; i < elements.size(); i++) {
            var element = elements.get(i);
            if (!element.isNull()) {
                typeOf(i).validate(value.slice(element.from(), element.size()));
            }
        }
    }

    /**
     * Returns whether a value has a valid number of elements. A tuple may lack trailing fields. A non-empty collection
     * must have as many entries as its header states.
     */
    private boolean isValidCount(Bytes value, int elementCount) {
        if (kind == Kind.TUPLE) {
            return elementCount <= parts.size();
        }
        if (value.isEmpty()) {
            return true;
        }
        return value.size() >= Integer.BYTES && elementCount == parts.size() * value.intAt(0);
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
