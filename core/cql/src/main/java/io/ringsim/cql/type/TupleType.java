package io.ringsim.cql.type;

import io.ringsim.data.Bytes;
import io.ringsim.data.ComparatorType;
import java.util.List;
import java.util.stream.Collectors;

/** The CQL {@code tuple} type: a fixed number of fields, each with its own type. Tuples are always frozen. */
public record TupleType(List<CqlType> fields) implements CqlType {
    public TupleType {
        fields = List.copyOf(fields);
    }

    @Override
    public ComparatorType order() {
        return ComparatorType.tuple(fields.stream().map(CqlType::order).toList());
    }

    @Override
    public void validate(Bytes value) {
        validate(value, fields, "tuple");
    }

    static void validate(Bytes value, List<CqlType> types, String kind) {
        var parts = Elements.deserializeTuple(value);
        ValueChecks.check(
                parts.size() <= types.size(),
                "Expected " + types.size() + " fields for " + kind + ", got " + parts.size());
        for (int i = 0; i < parts.size(); i++) {
            parts.get(i).ifPresent(types.get(i)::validate);
        }
    }

    @Override
    public String toString() {
        return "frozen<" + fields.stream().map(CqlType::toString).collect(Collectors.joining(", ", "tuple<", ">"))
                + ">";
    }

    @Override
    public List<CqlType> parts() {
        return fields;
    }
}
