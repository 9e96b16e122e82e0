package io.ringsim.storage.dump;

import io.ringsim.data.Bytes;
import io.ringsim.data.Cell;
import io.ringsim.data.TableMetadata;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The types by which a dump prints the keys and values of one table. An SSTable records only the order of its rows and
 * cells, so the other types must come from the table's schema.
 */
public interface DumpTypes {

    /**
     * A value in printed form.
     *
     * @param isJson true if the text is JSON, such as a number or an array; false if JSON output must quote it
     */
    record Printed(String text, boolean isJson) {
        public static Printed string(String text) {
            return new Printed(text, /* isJson= */ false);
        }

        /** Returns {@code 0x} followed by hexadecimal digits. */
        public static Printed hex(Bytes bytes) {
            return string("0x" + bytes.toHex());
        }
    }

    /** Returns the types that an SSTable itself provides: its comparators. Keys and values are printed as hex. */
    static DumpTypes ofComparators(TableMetadata table) {
        return new ComparatorTypes(table);
    }

    /** Returns the components of a partition key. */
    List<String> key(Bytes key);

    /**
     * Parses a partition key as it is printed.
     *
     * @throws IllegalArgumentException if the text is not a key of the table
     */
    Bytes parseKey(String text);

    /** Returns one value for each clustering column. The columns that a prefix lacks are {@code *}. */
    List<Printed> clustering(Bytes clustering);

    /** Returns the name of a cell's column. */
    String column(Cell cell, boolean isStatic);

    /** Returns true if the cell is a tombstone for all elements of a collection or all fields of a user-defined type. */
    boolean isComplexDeletion(Cell cell);

    /** Returns the path of a cell that is an element. */
    String path(Cell cell);

    /** Returns the value of a cell that is not a tombstone. */
    Printed value(Cell cell);

    /** Joins the components of a key with colons, as {@code sstabledump -k} takes them. Escapes colons and backslashes. */
    static String joinKey(List<String> key) {
        return key.size() == 1
                ? key.get(0)
                : key.stream()
                        .map(part -> part.replace("\\", "\\\\").replace(":", "\\:"))
                        .collect(Collectors.joining(":"));
    }
}
