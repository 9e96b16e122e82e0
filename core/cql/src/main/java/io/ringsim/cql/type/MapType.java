package io.ringsim.cql.type;

import io.ringsim.data.Bytes;
import io.ringsim.data.ComparatorType;
import java.util.List;

/**
 * A map, in the order of its keys.
 *
 * @param isFrozen whether all of it is one value
 */
public record MapType(CqlType key, CqlType value, boolean isFrozen) implements CqlType {
    @Override
    public ComparatorType order() {
        return ComparatorType.map(key.order(), value.order());
    }

    @Override
    public void validate(Bytes map) {
        var parts = Elements.ofCollection(map, 2);
        for (int i = 0; i < parts.size(); i++) {
            (i % 2 == 0 ? key : value).validate(parts.get(i));
        }
    }

    @Override
    public boolean isMultiCell() {
        return !isFrozen;
    }

    @Override
    public CqlType frozen() {
        return new MapType(key.frozen(), value.frozen(), true);
    }

    @Override
    public String toString() {
        var map = "map<" + key + ", " + value + ">";
        return isFrozen ? "frozen<" + map + ">" : map;
    }

    @Override
    public List<CqlType> parts() {
        return List.of(key, value);
    }
}
