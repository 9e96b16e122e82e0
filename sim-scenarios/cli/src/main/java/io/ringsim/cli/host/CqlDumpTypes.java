package io.ringsim.cli.host;

import io.ringsim.cql.ddl.DroppedColumn;
import io.ringsim.cql.ddl.SchemaCatalog;
import io.ringsim.cql.response.CqlError;
import io.ringsim.cql.schema.Column;
import io.ringsim.cql.schema.CqlTable;
import io.ringsim.cql.syntax.CqlStatementParser;
import io.ringsim.cql.type.CqlName;
import io.ringsim.cql.type.CqlType;
import io.ringsim.cql.type.Elements;
import io.ringsim.cql.type.InvalidValueException;
import io.ringsim.cql.type.JsonValues;
import io.ringsim.cql.type.ListType;
import io.ringsim.cql.type.MapType;
import io.ringsim.cql.type.SetType;
import io.ringsim.cql.type.SimpleType;
import io.ringsim.cql.type.UserType;
import io.ringsim.cql.type.ValueText;
import io.ringsim.data.Bytes;
import io.ringsim.data.Cell;
import io.ringsim.data.CompositeType;
import io.ringsim.input.MalformedTextException;
import io.ringsim.schema.TableDefinition;
import io.ringsim.storage.dump.DumpTypes;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * The CQL types of a table, which print values as {@code tools.JsonTransformer} of {@code sstabledump} does: keys and cell
 * paths as strings, and clusterings and values as JSON. Bytes that do not fit the schema are printed as hex, with a warning.
 */
final class CqlDumpTypes implements DumpTypes {
    private static final CqlType FROZEN_TEXT_LIST = new ListType(SimpleType.TEXT, /* isFrozen= */ true);

    private final CqlTable table;
    private final DumpTypes hexTypes;
    private final List<CqlType> keyTypes;
    private final List<Column> clustering;
    private final Map<String, CqlType> droppedTypes = new TreeMap<>();
    private final Consumer<String> warnings;

    CqlDumpTypes(SchemaCatalog catalog, TableDefinition definition, Consumer<String> warnings) {
        var id = definition.metadata().id();
        this.table = catalog.table(id).orElseThrow();
        this.hexTypes = DumpTypes.ofComparators(definition.metadata());
        this.keyTypes = table.partitionKey().stream().map(Column::type).toList();
        this.clustering = table.clustering();
        this.warnings = warnings;
        for (var dropped : DroppedColumn.readAll(definition.properties())) {
            try {
                droppedTypes.put(
                        dropped.name(),
                        catalog.types(id.keyspace()).resolve(CqlStatementParser.parseType(dropped.type())));
            } catch (CqlError unknownType) {
                // The column's user-defined type was dropped too. findTypeOrWarn warns if the column has cells.
            }
        }
    }

    @Override
    public List<String> key(Bytes key) {
        var parts = keyTypes.size() == 1 ? List.of(key) : split(key);
        if (parts.size() != keyTypes.size()) {
            warnings.accept("a partition key does not have the components of " + table + ", and is printed as hex");
            return hexTypes.key(key);
        }
        return IntStream.range(0, parts.size())
                .mapToObj(i -> format(keyTypes.get(i), parts.get(i)).text())
                .toList();
    }

    /** Returns the components of a composite key, or an empty list if the key is not composite. */
    private static List<Bytes> split(Bytes key) {
        try {
            return CompositeType.split(key);
        } catch (IllegalArgumentException notComposite) {
            return List.of();
        }
    }

    @Override
    public Bytes parseKey(String text) {
        if (keyTypes.size() == 1) {
            return parse(keyTypes.get(0), text);
        }
        var parts = splitKeyText(text);
        if (parts.size() != keyTypes.size()) {
            var columnNames = table.partitionKey().stream().map(Column::name).toList();
            throw new MalformedTextException(
                    "the partition key of " + table + " has " + keyTypes.size() + " components, but '" + text + "' has "
                            + parts.size(),
                    "use " + DumpTypes.joinKey(columnNames) + ", or the printed JSON array");
        }
        return CompositeType.of(IntStream.range(0, parts.size())
                .mapToObj(i -> parse(keyTypes.get(i), parts.get(i)))
                .toList());
    }

    /** Splits a composite key, which is a JSON array of strings or has the form of {@link DumpTypes#joinKey}. */
    private static List<String> splitKeyText(String text) {
        var parts = tryParse(FROZEN_TEXT_LIST, text)
                .map(array -> Elements.deserializeCollection(array, /* partsPerElement= */ 1))
                .orElseGet(() -> splitJoined(text));
        return parts.stream().map(Bytes::toUtf8).toList();
    }

    /**
     * Splits a key such as {@code eu:7} by parsing it as a composite of text components. The number of components is
     * unknown, so the composite type has as many as a text of this length can hold.
     */
    private static List<Bytes> splitJoined(String text) {
        int maxComponents = text.length() + 1;
        var textComposite = new CompositeType(Collections.nCopies(maxComponents, SimpleType.TEXT.order()));
        return CompositeType.split(textComposite.parse(text));
    }

    private static Bytes parse(CqlType type, String text) {
        return tryParse(type, text)
                .orElseThrow(() -> new MalformedTextException(
                        "'" + text + "' is not a key value of type " + type, "use a key as ringsim dump -e prints it"));
    }

    /** Parses a printed value. Returns empty if the text is not a valid value of the type. */
    private static Optional<Bytes> tryParse(CqlType type, String text) {
        try {
            return type instanceof SimpleType simple
                    ? Optional.of(ValueText.parse(simple, text))
                    : JsonValues.read(type, text);
        } catch (InvalidValueException invalid) {
            return Optional.empty();
        }
    }

    @Override
    public List<Printed> clustering(Bytes name) {
        // The name can be a prefix, such as the bound of a range tombstone. A missing component is printed as "*".
        var values = table.clusteringCodec().decode(name);
        return IntStream.range(0, clustering.size())
                .mapToObj(
                        i -> i < values.size() ? format(clustering.get(i).type(), values.get(i)) : Printed.string("*"))
                .toList();
    }

    @Override
    public String column(Cell cell, boolean isStatic) {
        return CqlName.quoteIfNeeded(cell.column().toUtf8());
    }

    /**
     * Returns the type that the cell's column had when the cell was written. Warns and returns empty if the schema does
     * not have that type.
     */
    private Optional<CqlType> findTypeOrWarn(Cell cell) {
        var name = cell.column().toUtf8();
        var type = table.find(name)
                .filter(column -> cell.timestamp() > column.droppedAt())
                .map(Column::type)
                .or(() -> Optional.ofNullable(droppedTypes.get(name)));
        if (type.isEmpty()) {
            warnings.accept(
                    "the schema of " + table + " has no type for column " + name + ", whose values are printed as hex");
        }
        return type;
    }

    @Override
    public boolean isComplexDeletion(Cell cell) {
        return cell.isTombstone()
                && !cell.isElement()
                && findTypeOrWarn(cell).filter(CqlType::isMultiCell).isPresent();
    }

    @Override
    public String path(Cell cell) {
        var type = findTypeOrWarn(cell).orElse(SimpleType.BLOB);
        if (type instanceof UserType userType) {
            return findFieldOrWarn(userType, cell).map(UserType.Field::name).orElseGet(() -> hexTypes.path(cell));
        }
        return format(pathType(type), cell.element()).text();
    }

    private static CqlType pathType(CqlType columnType) {
        if (columnType instanceof ListType) {
            return SimpleType.TIMEUUID;
        }
        if (columnType instanceof SetType || columnType instanceof MapType) {
            return columnType.parts().get(0);
        }
        // The path of a counter cell names the node and generation that own the shard.
        return columnType == SimpleType.COUNTER ? SimpleType.TEXT : SimpleType.BLOB;
    }

    /**
     * Returns the field that a cell of a non-frozen user-defined type stores. The cell's path is the index of the
     * field. Warns and returns empty if the type has no such field.
     */
    private Optional<UserType.Field> findFieldOrWarn(UserType type, Cell cell) {
        // A path of another size is not an index, and is treated as out of range.
        int index = cell.element().size() == Short.BYTES
                ? Short.toUnsignedInt(cell.element().toBuffer().getShort())
                : Integer.MAX_VALUE;
        if (index >= type.fields().size()) {
            warnings.accept("a cell is no field of type " + type + ", and is printed as hex");
            return Optional.empty();
        }
        return Optional.of(type.fields().get(index));
    }

    @Override
    public Printed value(Cell cell) {
        var type = findTypeOrWarn(cell).orElse(SimpleType.BLOB);
        if (!cell.isElement()) {
            return format(type, cell.value());
        }
        // The element of a set is the path of its cell, and the value is empty.
        return type instanceof SetType ? Printed.string("") : format(elementType(type, cell), cell.value());
    }

    private CqlType elementType(CqlType columnType, Cell cell) {
        if (columnType instanceof UserType userType) {
            return findFieldOrWarn(userType, cell).map(UserType.Field::type).orElse(SimpleType.BLOB);
        }
        if (columnType instanceof ListType list) {
            return list.element();
        }
        return columnType instanceof MapType map ? map.value() : columnType;
    }

    /** Formats a value as a string or as JSON. Warns and falls back to hex if the value is not valid for the type. */
    private Printed format(CqlType type, Bytes value) {
        if (value.isEmpty() && type != SimpleType.BLOB) {
            return Printed.string("");
        }
        try {
            type.validate(value);
        } catch (InvalidValueException invalid) {
            warnings.accept(
                    "a value is not of type " + type + " as the schema of " + table + " says, and is printed as hex");
            return Printed.hex(value);
        }
        if (type == SimpleType.BLOB) {
            return Printed.hex(value);
        }
        var json = JsonValues.print(type, value);
        // JSON has no NaN or infinity, which would be printed as null.
        boolean needsString = json.startsWith("\"") || json.equals("null");
        return type instanceof SimpleType simple && needsString
                ? Printed.string(ValueText.print(simple, value))
                : new Printed(json, /* isJson= */ true);
    }
}
