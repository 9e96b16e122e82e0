package io.ringsim.cql.type;

import io.ringsim.data.Bytes;
import io.ringsim.data.ComparatorType;
import java.util.List;
import java.util.TreeSet;

/**
 * A set of values of one type, in the order of that type.
 *
 * @param isFrozen whether all of it is one value
 */
public record SetType(CqlType element, boolean isFrozen) implements CqlType {
    @Override
    public ComparatorType order() {
        return ComparatorType.set(element.order());
    }

    @Override
    public void validate(Bytes value) {
        Elements.ofCollection(value, 1, "set").forEach(element::validate);
    }

    @Override
    public Bytes sorted(Bytes value) {
        return of(Elements.ofCollection(value, 1).stream().map(element::sorted).toList());
    }

    /** The set of these elements, which may be in any order. */
    public Bytes of(List<Bytes> elements) {
        var sorted = new TreeSet<>(element);
        sorted.addAll(elements);
        return Elements.toCollection(sorted, 1);
    }

    @Override
    public boolean isMultiCell() {
        return !isFrozen;
    }

    @Override
    public CqlType frozen() {
        return new SetType(element.frozen(), true);
    }

    @Override
    public String toString() {
        return isFrozen ? "frozen<set<" + element + ">>" : "set<" + element + ">";
    }

    @Override
    public List<CqlType> parts() {
        return List.of(element);
    }
}
