package io.ringsim.cql.type;

import io.ringsim.cql.response.CqlError;
import io.ringsim.cql.response.StatementBudget;
import io.ringsim.data.Bytes;
import io.ringsim.data.ComparatorType;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/** The CQL {@code vector} type: a fixed number of non-null elements of one type. Vectors are always frozen. */
public record VectorType(CqlType element, int dimension) implements CqlType {
    /**
     * Deserializes the elements. Fixed-size elements are concatenated, and variable-size elements are each prefixed
     * with their length.
     *
     * @throws InvalidValueException if the value has too few or too many bytes
     */
    public List<Bytes> elementsOf(Bytes value) {
        long fixedSize = sizeOf(element);
        ValueChecks.check(
                fixedSize == 0 || value.size() == fixedSize * dimension,
                "Invalid vector: expected " + fixedSize * dimension + " bytes, got " + value.size());
        StatementBudget.checkValueCount(Math.min(dimension, value.size()));
        var buffer = ByteBuffer.wrap(value.toArray());
        var elements = new ArrayList<Bytes>();
        try {
            for (int i = 0; i < dimension; i++) {
                long elementSize = fixedSize > 0 ? fixedSize : VariableInts.read(buffer);
                ValueChecks.check(
                        elementSize >= 0 && elementSize <= buffer.remaining(), "Not enough bytes to read a vector");
                elements.add(Bytes.read(buffer, (int) elementSize));
            }
        } catch (BufferUnderflowException e) {
            throw new InvalidValueException("Not enough bytes to read a vector", e);
        }
        ValueChecks.check(
                !buffer.hasRemaining(), "Unexpected " + buffer.remaining() + " extraneous bytes after a vector");
        return elements;
    }

    public Bytes serialize(List<Bytes> elements) {
        boolean hasLengths = sizeOf(element) == 0;
        CqlError.check(
                hasLengths || elements.stream().noneMatch(Bytes::isEmpty),
                "An empty " + element + " is not supported inside vectors");
        var buffer = ByteBuffer.allocate(elements.stream()
                .mapToInt(serialized -> serialized.size() + (hasLengths ? VariableInts.MAX_SIZE : 0))
                .sum());
        for (var serialized : elements) {
            if (hasLengths) {
                VariableInts.write(buffer, serialized.size());
            }
            serialized.writeTo(buffer);
        }
        return Bytes.read(buffer.flip(), buffer.limit());
    }

    /** Returns the serialized size of a fixed-size type in bytes, or 0 for a variable-size type. */
    private static long sizeOf(CqlType type) {
        if (type instanceof VectorType vector) {
            return sizeOf(vector.element) * vector.dimension;
        }
        if (!(CustomType.representationOf(type) instanceof SimpleType simple)) {
            return 0;
        }
        return switch (simple) {
            case BOOLEAN -> 1;
            case FLOAT, INT -> 4;
            case BIGINT, DOUBLE, TIMESTAMP -> 8;
            case TIMEUUID, UUID -> 16;
            default -> 0;
        };
    }

    @Override
    public ComparatorType order() {
        return ComparatorType.BYTES;
    }

    @Override
    public void validate(Bytes value) {
        elementsOf(value).forEach(element::validate);
    }

    @Override
    public Bytes sortCollections(Bytes value, StatementBudget budget) {
        return element.parts().isEmpty()
                ? value
                : serialize(elementsOf(value).stream()
                        .map(part -> element.sortCollections(part, budget))
                        .toList());
    }

    @Override
    public String toString() {
        return "vector<" + element + ", " + dimension + ">";
    }

    @Override
    public List<CqlType> parts() {
        return List.of(element);
    }
}
