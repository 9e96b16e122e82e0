package io.ringsim.cql.statement;

import io.ringsim.cql.term.Value;
import io.ringsim.cql.type.CqlType;
import io.ringsim.cql.type.Elements;
import io.ringsim.cql.type.ListType;
import io.ringsim.cql.type.MapType;
import io.ringsim.cql.type.SetType;
import io.ringsim.cql.type.UserType;
import io.ringsim.data.Bytes;
import io.ringsim.data.Cell;
import io.ringsim.data.ComparatorType;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Reads multi-cell values: non-frozen collections and user-defined types, which store one cell per element or field.
 */
final class MultiCellValues {
    private MultiCellValues() {}

    /** Returns the live element cells, sorted in the collection's element order. */
    static List<Cell> liveElements(CqlType type, List<Cell> cells, long nowSeconds) {
        return cells.stream()
                .filter(cell -> cell.isElement() && cell.isLive(nowSeconds))
                .sorted(Comparator.comparing(Cell::element, elementOrder(type)))
                .toList();
    }

    private static Comparator<Bytes> elementOrder(CqlType type) {
        if (type instanceof ListType) {
            return ComparatorType.TIME_UUID; // the path of a list element is a time UUID
        } else if (type instanceof SetType set) {
            return set.element();
        }
        return type instanceof MapType map ? map.key() : Comparator.naturalOrder();
    }

    /** Assembles the serialized value from its live cells. Returns a CQL null if there are no cells. */
    static Value compose(CqlType type, List<Cell> liveCells) {
        if (liveCells.isEmpty()) {
            return Value.NULL;
        }
        var parts = new ArrayList<Bytes>();
        if (type instanceof UserType user) {
            var fields = new ArrayList<>(Collections.nCopies(user.fields().size(), Optional.<Bytes>empty()));
            liveCells.forEach(cell -> fields.set(fieldIndexOf(cell), Optional.of(cell.value())));
            return Value.of(Elements.serializeTuple(fields));
        }
        for (var cell : liveCells) {
            if (!(type instanceof ListType)) {
                parts.add(cell.element());
            }
            if (!(type instanceof SetType)) {
                parts.add(cell.value());
            }
        }
        return Value.of(Elements.serializeCollection(parts, Elements.partsPerElement(type)));
    }

    private static int fieldIndexOf(Cell cell) {
        return (cell.element().at(0) & 0xFF) << 8 | (cell.element().at(1) & 0xFF);
    }

    /** Returns the cell path for the field of a user-defined type at the given index. */
    static Bytes fieldPath(int index) {
        return Bytes.of((byte) (index >> 8), (byte) index);
    }
}
