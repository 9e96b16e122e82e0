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
        for (var dropped : DroppedColumn.of(definition.properties())) {
            try {
                droppedTypes.put(
                        dropped.name(), catalog.types(id.keyspace()).of(CqlStatementParser.parseType(dropped.type())));
            } catch (CqlError unknownType) {
                // The column's user-defined type was dropped too. typeOf warns if the column still has cells.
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
                .mapToObj(i -> print(keyTypes.get(i), parts.get(i)).text())
                .toList();
    }

    private static List<Bytes> split(Bytes key) {
        try {
            return CompositeType.split(key);
        } catch (IllegalArgumentException | IndexOutOfBoundsException notComposite) {
            return List.of();
        }
    }

    @Override
    public Bytes parseKey(String text) {
        if (keyTypes.size() == 1) {
            return parse(keyTypes.get(0), text);
        }
        var parts = components(text);
        if (parts.size() != keyTypes.size()) {
            throw new MalformedTextException(
                    "the partition key of " + table + " has " + keyTypes.size() + " components, but '" + text + "' has "
                            + parts.size(),
                    "use "
                            + DumpTypes.joined(table.partitionKey().stream()
                                    .map(Column::name)
                                    .toList()) + ", or the printed JSON array");
        }
        return CompositeType.of(IntStream.range(0, parts.size())
                .mapToObj(i -> parse(keyTypes.get(i), parts.get(i)))
                .toList());
    }

    /** Splits a composite key, which is a JSON array of strings or has the form of {@link DumpTypes#joined}. */
    private static List<String> components(String text) {
        var parts = tryParse(new ListType(SimpleType.TEXT, true), text)
                .map(array -> Elements.ofCollection(array, 1))
                .orElseGet(() -> splitJoined(text));
        return parts.stream().map(Bytes::toUtf8).toList();
    }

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

    /** Parses a printed value. Returns empty if the text is no value of the type. */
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
        var values = table.clusteringCodec().split(name);
        return IntStream.range(0, clustering.size())
                .mapToObj(i -> i < values.size() ? print(clustering.get(i).type(), values.get(i)) : Printed.string("*"))
                .toList();
    }

    @Override
    public String column(Cell cell, boolean isStatic) {
        return CqlName.quoted(cell.column().toUtf8());
    }

    /** Returns the type that the cell's column had when the cell was written. */
    private Optional<CqlType> typeOf(Cell cell) {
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
                && typeOf(cell).filter(CqlType::isMultiCell).isPresent();
    }

    @Override
    public String path(Cell cell) {
        var type = typeOf(cell).orElse(SimpleType.BLOB);
        if (type instanceof UserType user) {
            return field(user, cell).map(UserType.Field::name).orElseGet(() -> hexTypes.path(cell));
        }
        return print(pathType(type), cell.element()).text();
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

    private Optional<UserType.Field> field(UserType type, Cell cell) {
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
        var type = typeOf(cell).orElse(SimpleType.BLOB);
        if (cell.isElement()) {
            if (type instanceof SetType) {
                return Printed.string("");
            } else if (type instanceof UserType user) {
                type = field(user, cell).map(UserType.Field::type).orElse(SimpleType.BLOB);
            } else if (type instanceof ListType list) {
                type = list.element();
            } else if (type instanceof MapType map) {
                type = map.value();
            }
        }
        return print(type, cell.value());
    }

    private Printed print(CqlType type, Bytes value) {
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
        return type instanceof SimpleType simple && (json.startsWith("\"") || json.equals("null"))
                ? Printed.string(ValueText.print(simple, value))
                : new Printed(json, true);
    }
}
