package io.ringsim.cql.type;

import io.ringsim.cql.response.StatementBudget;
import io.ringsim.data.Bytes;
import io.ringsim.data.ComparatorType;
import java.util.List;

/**
 * The CQL {@code list} type.
 *
 * @param isFrozen whether the whole list is stored in a single cell
 */
public record ListType(CqlType element, boolean isFrozen) implements CqlType {
    @Override
    public ComparatorType order() {
        return ComparatorType.list(element.order());
    }

    @Override
    public void validate(Bytes value) {
        Elements.deserializeCollection(value, Elements.LIST_OR_SET_PARTS, "list")
                .forEach(element::validate);
    }

    @Override
    public Bytes sortCollections(Bytes value, StatementBudget budget) {
        if (element.parts().isEmpty()) {
            return value;
        }
        var elements = Elements.deserializeListOrSet(value).stream()
                .map(part -> element.sortCollections(part, budget))
                .toList();
        return Elements.serializeListOrSet(elements);
    }

    @Override
    public boolean isMultiCell() {
        return !isFrozen;
    }

    @Override
    public CqlType frozen() {
        return new ListType(element.frozen(), /* isFrozen= */ true);
    }

    @Override
    public String toString() {
        return isFrozen ? "frozen<list<" + element + ">>" : "list<" + element + ">";
    }

    @Override
    public List<CqlType> parts() {
        return List.of(element);
    }
}
