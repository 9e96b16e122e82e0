package io.ringsim.cql.type;

import io.ringsim.data.Bytes;
import io.ringsim.data.ComparatorType;
import java.util.List;

/**
 * A user-defined type (UDT), which has named and typed fields.
 *
 * @param isFrozen whether the whole value is stored in a single cell
 */
public record UserType(String keyspace, String name, List<Field> fields, boolean isFrozen) implements CqlType {
    public record Field(String name, CqlType type) {}

    public UserType {
        fields = List.copyOf(fields);
    }

    public List<CqlType> types() {
        return fields.stream().map(Field::type).toList();
    }

    /** Returns the index of the named field, or -1 if there is no such field. */
    public int indexOf(String field) {
        return fields.stream().map(Field::name).toList().indexOf(field);
    }

    @Override
    public ComparatorType order() {
        return ComparatorType.tuple(types().stream().map(CqlType::order).toList());
    }

    @Override
    public void validate(Bytes value) {
        TupleType.validate(value, types(), "type " + name);
    }

    @Override
    public boolean isMultiCell() {
        return !isFrozen;
    }

    @Override
    public CqlType frozen() {
        if (isFrozen) {
            return this;
        }
        return new UserType(
                keyspace,
                name,
                fields.stream()
                        .map(field -> new Field(field.name(), field.type().frozen()))
                        .toList(),
                /* isFrozen= */ true);
    }

    @Override
    public String toString() {
        return isFrozen ? "frozen<" + CqlName.quoteIfNeeded(name) + ">" : CqlName.quoteIfNeeded(name);
    }

    @Override
    public List<CqlType> parts() {
        return types();
    }

    @Override
    public long heapBytes() {
        return CqlType.super.heapBytes()
                + name.length()
                + fields.stream().mapToLong(field -> field.name().length()).sum();
    }
}
