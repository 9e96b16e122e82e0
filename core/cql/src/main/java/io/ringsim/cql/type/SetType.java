package io.ringsim.cql.type;

import io.ringsim.cql.response.StatementBudget;
import io.ringsim.data.Bytes;
import io.ringsim.data.ComparatorType;
import java.util.List;
import java.util.TreeSet;

/**
 * The CQL {@code set} type. Elements are sorted by their type's order.
 *
 * @param isFrozen whether the whole set is stored in a single cell
 */
public record SetType(CqlType element, boolean isFrozen) implements CqlType {
    @Override
    public ComparatorType order() {
        return ComparatorType.set(element.order());
    }

    @Override
    public void validate(Bytes value) {
        Elements.deserializeCollection(value, Elements.LIST_OR_SET_PARTS, "set").forEach(element::validate);
    }

    @Override
    public Bytes sortCollections(Bytes value, StatementBudget budget) {
        return serialize(
                Elements.deserializeListOrSet(value).stream()
                        .map(part -> element.sortCollections(part, budget))
                        .toList(),
                budget);
    }

    /** Serializes a set from elements that need not be sorted. */
    public Bytes serialize(List<Bytes> elements, StatementBudget budget) {
        var sorted = new TreeSet<>(budget.checking(element));
        sorted.addAll(elements);
        return Elements.serializeListOrSet(sorted);
    }

    @Override
    public boolean isMultiCell() {
        return !isFrozen;
    }

    @Override
    public CqlType frozen() {
        return new SetType(element.frozen(), /* isFrozen= */ true);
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
