package io.ringsim.cql.type;

import io.ringsim.cql.response.CqlError;
import io.ringsim.cql.response.StatementBudget;
import io.ringsim.data.Bytes;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Serializes and deserializes collections and tuples. A collection is an element count followed by the elements; a
 * tuple is just its fields. Each element or field is prefixed with its length, and a length of -1 means null.
 */
public final class Elements {
    static final int LIST_OR_SET_PARTS = 1;
    static final int MAP_PARTS = 2;

    private static final int NULL_LENGTH = -1;

    private Elements() {}

    /** Returns the number of serialized values per element of a collection: a key and a value for a map, otherwise one. */
    public static int partsPerElement(CqlType type) {
        return type instanceof MapType ? MAP_PARTS : LIST_OR_SET_PARTS;
    }

    public static List<Bytes> deserializeListOrSet(Bytes value) {
        return deserializeCollection(value, LIST_OR_SET_PARTS);
    }

    /** Returns the alternating keys and values of a map. */
    public static List<Bytes> deserializeMap(Bytes value) {
        return deserializeCollection(value, MAP_PARTS);
    }

    public static Bytes serializeListOrSet(Collection<Bytes> elements) {
        return serializeCollection(elements, LIST_OR_SET_PARTS);
    }

    /**
     * Deserializes the elements of a list or set, or the alternating keys and values of a map.
     *
     * @param partsPerElement 2 for a map, otherwise 1
     * @throws InvalidValueException if the bytes are not a valid collection
     */
    public static List<Bytes> deserializeCollection(Bytes value, int partsPerElement) {
        return value.isEmpty() ? new ArrayList<>() : deserializeCollection(value, partsPerElement, "collection");
    }

    /**
     * Deserializes a collection that a client sent, which must not be zero-length. {@code kind} names the collection
     * type in error messages.
     */
    static List<Bytes> deserializeCollection(Bytes value, int partsPerElement, String kind) {
        var buffer = ByteBuffer.wrap(value.toArray());
        var elements = new ArrayList<Bytes>();
        try {
            long count = (long) buffer.getInt() * partsPerElement;
            if (count < 0) {
                throw new InvalidValueException("The data cannot be deserialized as a " + kind);
            } else if (count * Integer.BYTES > buffer.remaining()) {
                throw new BufferUnderflowException();
            }
            StatementBudget.checkValueCount(count);
            while (elements.size() < count) {
                // A null element is always a client error: the client either sent it, or passed a list built by toList
                // to a function.
                elements.add(readElement(buffer)
                        .orElseThrow(() -> CqlError.invalid("null is not supported inside collections")));
            }
        } catch (BufferUnderflowException e) {
            throw new InvalidValueException("Not enough bytes to read a " + kind, e);
        }
        if (buffer.hasRemaining()) {
            throw new InvalidValueException("Unexpected extraneous bytes after " + kind + " value");
        }
        return elements;
    }

    /** Serializes a collection from its elements, or from alternating keys and values. */
    public static Bytes serializeCollection(Collection<Bytes> elements, int partsPerElement) {
        int size = Integer.BYTES * (1 + elements.size());
        for (var element : elements) {
            size += element.size();
        }
        var buffer = ByteBuffer.allocate(size).putInt(elements.size() / partsPerElement);
        for (var element : elements) {
            element.writeTo(buffer.putInt(element.size()));
        }
        return Bytes.wrap(buffer.array());
    }

    /**
     * Deserializes the fields of a tuple. Trailing fields that were not serialized are absent from the result.
     *
     * @throws InvalidValueException if the bytes are not a valid tuple
     */
    public static List<Optional<Bytes>> deserializeTuple(Bytes value) {
        var buffer = ByteBuffer.wrap(value.toArray());
        var fields = new ArrayList<Optional<Bytes>>();
        try {
            while (buffer.hasRemaining()) {
                fields.add(readElement(buffer));
            }
        } catch (BufferUnderflowException e) {
            throw new InvalidValueException("Not enough bytes to read " + (fields.size() + 1) + "th field", e);
        }
        return fields;
    }

    /** Serializes a list that may contain nulls. Such lists occur only in query results. */
    public static Bytes serializeNullableList(List<Optional<Bytes>> elements) {
        var parts = serializeTuple(elements);
        return Bytes.wrap(ByteBuffer.allocate(Integer.BYTES + parts.size())
                .putInt(elements.size())
                .put(parts.toBuffer())
                .array());
    }

    /**
     * Returns the index in {@code parts} of a map key or set element, or -1 if it is absent. Takes the type's
     * comparator, because equal values can have different bytes, such as 1.0 and 1.00.
     */
    public static int indexOf(List<Bytes> parts, int partsPerElement, Comparator<Bytes> order, Bytes key) {
        for (int i = 0; i < parts.size(); i += partsPerElement) {
            if (order.compare(parts.get(i), key) == 0) {
                return i;
            }
        }
        return -1;
    }

    public static Bytes serializeTuple(List<Optional<Bytes>> fields) {
        int size = Integer.BYTES * fields.size();
        for (var field : fields) {
            size += field.map(Bytes::size).orElse(0);
        }
        var buffer = ByteBuffer.allocate(size);
        for (var field : fields) {
            buffer.putInt(field.map(Bytes::size).orElse(NULL_LENGTH));
            field.ifPresent(bytes -> bytes.writeTo(buffer));
        }
        return Bytes.wrap(buffer.array());
    }

    private static Optional<Bytes> readElement(ByteBuffer buffer) {
        int length = buffer.getInt();
        if (length > buffer.remaining()) {
            throw new BufferUnderflowException();
        }
        return length < 0 ? Optional.empty() : Optional.of(Bytes.read(buffer, length));
    }
}
