package io.ringsim.cql.ddl;

import static io.ringsim.cql.response.CqlError.check;

import io.ringsim.cql.response.CqlError;
import io.ringsim.cql.schema.Catalog;
import io.ringsim.cql.schema.Column;
import io.ringsim.cql.schema.Column.Kind;
import io.ringsim.cql.schema.IndexedColumn;
import io.ringsim.cql.schema.SaiOptions;
import io.ringsim.cql.syntax.QualifiedName;
import io.ringsim.cql.syntax.Statement;
import io.ringsim.cql.type.CqlName;
import io.ringsim.cql.type.CqlType;
import io.ringsim.cql.type.ListType;
import io.ringsim.cql.type.MapType;
import io.ringsim.cql.type.SetType;
import io.ringsim.cql.type.SimpleType;
import io.ringsim.cql.type.UserType;
import io.ringsim.cql.type.VectorType;
import io.ringsim.data.TableId;
import io.ringsim.data.TableIndex;
import io.ringsim.data.TableIndex.Source;
import io.ringsim.schema.IndexDefinition;
import io.ringsim.schema.Schema;
import io.ringsim.schema.TableDefinition;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/** Computes the schema changes for CREATE INDEX and DROP INDEX. */
final class IndexChanges {
    private final Schema schema;
    private final Optional<String> currentKeyspace;

    IndexChanges(Schema schema, Optional<String> currentKeyspace) {
        this.schema = schema;
        this.currentKeyspace = currentKeyspace;
    }

    /** Returns the name of the indexed column, from a target such as {@code tags} or {@code keys(tags)}. */
    static String columnOf(IndexDefinition index) {
        return CqlName.unquote(index.options().getOrDefault("target", "").replaceFirst("^\\w+\\((.*)\\)$", "$1"));
    }

    /**
     * Returns the indexes that the storage engine maintains for a table. The engine can only look up equal values, so
     * indexes on vectors and on transformed (for example, case-insensitive) text are left out. Queries that use such an
     * index scan the table instead.
     */
    static List<TableIndex> storageIndexes(List<IndexDefinition> indexes, List<Column> columns) {
        var storageIndexes = new ArrayList<TableIndex>();
        for (var index : indexes) {
            if (SaiOptions.of(index.options()).transformsText()) {
                continue;
            }
            for (var column : columns) {
                if (column.name().equals(columnOf(index)) && !(column.type() instanceof VectorType)) {
                    storageIndexes.add(toStorageIndex(index, column));
                }
            }
        }
        return List.copyOf(storageIndexes);
    }

    private static TableIndex toStorageIndex(IndexDefinition index, Column column) {
        var target = IndexedColumn.Target.of(index.options().getOrDefault("target", ""));
        var types = target.types(column.type()).stream().map(CqlType::order).toList();
        var cellSource = switch (target) {
            case WHOLE -> Source.VALUE;
            case KEYS -> Source.PATH;
            case VALUES -> column.type() instanceof SetType ? Source.PATH : Source.VALUE;
            case ENTRIES -> Source.ENTRY;
        };
        var source = switch (column.kind()) {
            case PARTITION_KEY -> Source.PARTITION_KEY;
            case CLUSTERING -> Source.CLUSTERING;
            case STATIC, REGULAR -> cellSource;
        };
        return new TableIndex(index.name(), source, column.id(), column.isPrimaryKey() ? column.position() : 0, types);
    }

    SchemaChange create(Statement.CreateIndex create) {
        var id = new TableChanges(schema, currentKeyspace).idOf(create.table());
        var table = requireIndexableTable(id);
        var column = requireIndexableColumn(id, table, create);

        var saiClassName = saiClassName(create);
        boolean isSai = saiClassName.isPresent();
        var userOptions = parseOptions(create.properties(), isSai);
        var target = formatTarget(column, create.part());
        var options = new TreeMap<>(userOptions);
        saiClassName.ifPresent(className -> options.put("class_name", className));
        options.put("target", target);

        var name = indexName(id, create);
        var conflict = describeConflict(table, name, options);
        if (conflict.isPresent()) {
            check(create.ifNotExists(), conflict.get());
            return SchemaChange.NO_CHANGE;
        }

        List<String> warnings = List.of();
        if (isSai) {
            warnings = SaiRules.validate(column, IndexedColumn.Target.of(target), userOptions);
            check(
                    !hasSaiOn(table, target),
                    "Cannot create more than one storage-attached index on the same column: " + column.name());
        }

        var indexes = new ArrayList<>(table.indexes());
        indexes.add(new IndexDefinition(name, isSai ? "CUSTOM" : "COMPOSITES", options));
        indexes.sort(Comparator.comparing(IndexDefinition::name));
        return replaceIndexes(table, indexes, warnings);
    }

    private TableDefinition requireIndexableTable(TableId id) {
        check(schema.keyspace(id.keyspace()).isPresent(), "Keyspace '" + id.keyspace() + "' doesn't exist");
        var table = schema.table(id).orElseThrow(() -> CqlError.invalid("Table '" + id.table() + "' doesn't exist"));
        ConfiguredTables.checkAlterable(table);
        return table;
    }

    private Column requireIndexableColumn(TableId id, TableDefinition table, Statement.CreateIndex create) {
        var columns = SchemaCatalog.columnsOf(schema, table);
        check(
                columns.stream().noneMatch(column -> column.type() == SimpleType.COUNTER),
                "Secondary indexes on counter tables aren't supported");
        var column = columns.stream()
                .filter(candidate -> candidate.name().equals(create.column()))
                .findFirst()
                .orElseThrow(() -> CqlError.invalid("Undefined column name " + create.column() + " in table " + id));
        checkTarget(column, columns, create.part());
        return column;
    }

    /** Formats the {@code target} option. An index on a non-frozen collection covers its values by default. */
    private static String formatTarget(Column column, String requestedPart) {
        var quotedName = CqlName.quoteIfNeeded(column.name());
        var part = requestedPart.isEmpty() && column.type().isMultiCell() ? "values" : requestedPart;
        return part.isEmpty() ? quotedName : part + "(" + quotedName + ")";
    }

    private String indexName(TableId id, Statement.CreateIndex create) {
        var name = create.name().map(QualifiedName::name).orElseGet(() -> generateName(id, create.column()));
        if (!name.matches("\\w+")) {
            throw CqlError.config("Illegal index name " + name);
        }
        return name;
    }

    /** Returns an error message if the keyspace has an index of this name, or the table has one with these options. */
    private Optional<String> describeConflict(TableDefinition table, String name, SortedMap<String, String> options) {
        if (findTableWithIndex(table.metadata().id().keyspace(), name).isPresent()) {
            return Optional.of("Index '" + name + "' already exists");
        }
        return table.indexes().stream()
                .filter(index -> index.options().equals(options))
                .findFirst()
                .map(duplicate -> "Index " + name + " is a duplicate of existing index " + duplicate.name());
    }

    private static boolean hasSaiOn(TableDefinition table, String target) {
        return table.indexes().stream()
                .anyMatch(index -> index.kind().equals("CUSTOM")
                        && target.equals(index.options().get("target")));
    }

    /** Returns the options of the WITH clause, checked as by {@code IndexAttributes#validate}. */
    private static SortedMap<String, String> parseOptions(Statement.Properties properties, boolean isCustom) {
        var invalidNames = new TreeSet<>(properties.maps().keySet());
        invalidNames.remove("options");
        invalidNames.addAll(properties.texts().keySet());
        if (!invalidNames.isEmpty()) {
            throw CqlError.syntax("Invalid property '" + invalidNames.first() + "'; an index takes OPTIONS = {...}");
        }
        check(isCustom || properties.maps().isEmpty(), "Cannot specify options for a non-CUSTOM index");
        var options = properties.maps().getOrDefault("options", new TreeMap<>());
        for (var reserved : List.of("class_name", "target")) {
            check(!options.containsKey(reserved), "Cannot specify " + reserved + " as a CUSTOM option");
        }
        return options;
    }

    /** Generates a name for an unnamed index, with a numeric suffix if the default name is already in use. */
    private String generateName(TableId id, String column) {
        var defaultName = id.table() + "_" + column.replaceAll("\\W", "") + "_idx";
        var name = defaultName;
        for (int suffix = 1; findTableWithIndex(id.keyspace(), name).isPresent(); suffix++) {
            name = defaultName + "_" + suffix;
        }
        return name;
    }

    /**
     * Rejects a column that cannot be indexed, or whose type does not have the requested part.
     *
     * @param part the function around the column name: keys, values, entries or full; empty if there is none
     */
    private static void checkTarget(Column column, List<Column> columns, String part) {
        long partitionKeySize = columns.stream()
                .filter(other -> other.kind() == Kind.PARTITION_KEY)
                .count();
        boolean isOnlyKey = column.kind() == Kind.PARTITION_KEY && partitionKeySize == 1;
        check(!isOnlyKey, "Cannot create secondary index on the only partition key column " + column.name());
        var type = column.type();
        check(
                !type.hasDuration(),
                "Secondary indexes are not supported on "
                        + (type == SimpleType.DURATION ? "duration columns" : type.describeWithDurations()));
        boolean isCollection = type instanceof ListType || type instanceof SetType || type instanceof MapType;
        boolean isFrozen = isCollection && !type.isMultiCell();
        var targetKind = part.isEmpty() ? "values" : part;
        check(
                !isFrozen || part.equals("full"),
                "Cannot create " + targetKind + "() index on frozen column " + column.name()
                        + ". Frozen collections are immutable and must be fully indexed by using the 'full("
                        + CqlName.quoteIfNeeded(column.name()) + ")' modifier");
        check(isFrozen || !part.equals("full"), "full() indexes can only be created on frozen collections");
        check(
                isCollection || part.isEmpty(),
                "Cannot create " + part + "() index on " + column.name()
                        + ". Non-collection columns only support simple indexes");
        boolean requiresMap = part.equals("keys") || part.equals("entries");
        check(
                !requiresMap || type instanceof MapType,
                "Cannot create index on " + part + " of column " + column.name() + " with non-map type");
        check(
                !(type instanceof UserType) || !type.isMultiCell(),
                "Cannot create index on non-frozen UDT column " + column.name());
    }

    /** Returns the class name of a storage-attached index (SAI) as the statement spells it, or empty for a legacy index. */
    private static Optional<String> saiClassName(Statement.CreateIndex create) {
        var name = create.using().isEmpty() ? "legacy_local_table" : create.using();
        if (!create.isCustom() && name.equalsIgnoreCase("legacy_local_table")) {
            return Optional.empty();
        } else if (!name.matches(
                "(?i:sai|StorageAttachedIndex)|org\\.apache\\.cassandra\\.index\\.sai\\.StorageAttachedIndex")) {
            throw CqlError.config("Unable to find custom indexer class '" + name + "'");
        }
        return Optional.of(name);
    }

    private SchemaChange replaceIndexes(TableDefinition table, List<IndexDefinition> indexes, List<String> warnings) {
        var id = table.metadata().id();
        var metadata = table.metadata().withIndexes(storageIndexes(indexes, SchemaCatalog.columnsOf(schema, table)));
        var updatedTable = new TableDefinition(table.id(), metadata, table.columns(), indexes, table.properties());
        return SchemaChange.of(
                schema.withDefinition(updatedTable),
                "UPDATED",
                TableChanges.TARGET,
                id.keyspace(),
                id.table(),
                warnings);
    }

    Optional<TableDefinition> findTableWithIndex(String keyspace, String index) {
        return schema.tables(keyspace).stream()
                .filter(table -> table.indexes().stream()
                        .anyMatch(existing -> existing.name().equals(index)))
                .findFirst();
    }

    SchemaChange drop(Statement.DropIndex drop) {
        var keyspace = Catalog.keyspaceOf(drop.name(), currentKeyspace);
        var table = findTableWithIndex(keyspace, drop.name().name());
        if (table.isEmpty()) {
            check(drop.ifExists(), "Index '" + keyspace + "." + drop.name().name() + "' doesn't exist'");
            return SchemaChange.NO_CHANGE;
        }
        return replaceIndexes(
                table.get(),
                table.get().indexes().stream()
                        .filter(index -> !index.name().equals(drop.name().name()))
                        .toList(),
                List.of());
    }
}
