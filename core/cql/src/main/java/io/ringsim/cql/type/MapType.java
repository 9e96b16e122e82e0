package io.ringsim.cql.type;

import io.ringsim.cql.response.StatementBudget;
import io.ringsim.data.Bytes;
import io.ringsim.data.ComparatorType;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The CQL {@code map} type. Entries are sorted by key.
 *
 * @param isFrozen whether the whole map is stored in a single cell
 */
public record MapType(CqlType key, CqlType value, boolean isFrozen) implements CqlType {
    @Override
    public ComparatorType order() {
        return ComparatorType.map(key.order(), value.order());
    }

    @Override
    public void validate(Bytes map) {
        var parts = Elements.deserializeCollection(map, Elements.MAP_PARTS, "map");
        for (int i = 0; i < parts.size(); i++) {
            (i % 2 == 0 ? key : value).validate(parts.get(i));
        }
    }

    @Override
    public Bytes sortCollections(Bytes map, StatementBudget budget) {
        var parts = Elements.deserializeMap(map);
        for (int i = 0; i < parts.size(); i++) {
            parts.set(i, (i % 2 == 0 ? key : value).sortCollections(parts.get(i), budget));
        }
        return serialize(parts, budget);
    }

    /**
     * Serializes a map from alternating keys and values, which need not be sorted. For duplicate keys, the last value
     * wins.
     */
    public Bytes serialize(List<Bytes> keysAndValues, StatementBudget budget) {
        var sorted = new TreeMap<Bytes, Bytes>(budget.checking(key));
        for (int i = 0; i < keysAndValues.size(); i += 2) {
            sorted.put(keysAndValues.get(i), keysAndValues.get(i + 1));
        }
        var parts = new ArrayList<Bytes>();
        sorted.forEach((entryKey, entryValue) -> parts.addAll(List.of(entryKey, entryValue)));
        return Elements.serializeCollection(parts, Elements.MAP_PARTS);
    }

    /** Looks up a key in a serialized map. */
    public Optional<Bytes> get(Bytes map, Bytes lookupKey, StatementBudget budget) {
        var parts = Elements.deserializeMap(map);
        int index = Elements.indexOf(parts, Elements.MAP_PARTS, budget.checking(key), lookupKey);
        return index < 0 ? Optional.empty() : Optional.of(parts.get(index + 1));
    }

    @Override
    public boolean isMultiCell() {
        return !isFrozen;
    }

    @Override
    public CqlType frozen() {
        return new MapType(key.frozen(), value.frozen(), /* isFrozen= */ true);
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
