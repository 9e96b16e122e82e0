package io.ringsim.cql.ddl;

import static io.ringsim.cql.response.CqlError.check;

import io.ringsim.cql.response.CqlError;
import io.ringsim.cql.schema.Catalog;
import io.ringsim.cql.schema.Column;
import io.ringsim.cql.schema.Column.Kind;
import io.ringsim.cql.schema.IndexedColumn;
import io.ringsim.cql.schema.SaiOptions;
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

    /** Returns the name of the indexed column. */
    static String columnOf(IndexDefinition index) {
        return CqlName.unquoted(index.options().getOrDefault("target", "").replaceFirst("^\\w+\\((.*)\\)$", "$1"));
    }

    /**
     * Returns the definitions of a table's indexes for the storage engine, which finds equal values only. Queries on
     * vectors and on transformed text scan the table instead.
     */
    static List<TableIndex> stored(List<IndexDefinition> indexes, List<Column> columns) {
        return indexes.stream()
                .filter(index -> !SaiOptions.of(index.options()).transformsText())
                .flatMap(index -> columns.stream()
                        .filter(column -> column.name().equals(columnOf(index)))
                        .filter(column -> !(column.type() instanceof VectorType))
                        .map(column -> stored(index, column)))
                .toList();
    }

    private static TableIndex stored(IndexDefinition index, Column column) {
        var target = IndexedColumn.Target.of(index.options().getOrDefault("target", ""));
        var types = target.types(column.type()).stream().map(CqlType::order).toList();
        var inCell = switch (target) {
            case WHOLE -> Source.VALUE;
            case KEYS -> Source.PATH;
            case VALUES -> column.type() instanceof SetType ? Source.PATH : Source.VALUE;
            case ENTRIES -> Source.ENTRY;
        };
        var source = switch (column.kind()) {
            case PARTITION_KEY -> Source.PARTITION_KEY;
            case CLUSTERING -> Source.CLUSTERING;
            case STATIC, REGULAR -> inCell;
        };
        return new TableIndex(index.name(), source, column.id(), column.isPrimaryKey() ? column.position() : 0, types);
    }

    SchemaChange create(Statement.CreateIndex create) {
        var tables = new TableChanges(schema, currentKeyspace);
        var id = tables.idOf(create.table());
        check(schema.keyspace(id.keyspace()).isPresent(), "Keyspace '" + id.keyspace() + "' doesn't exist");
        var existingTable = tables.find(id);
        check(existingTable.isPresent(), "Table '" + id.table() + "' doesn't exist");
        var table = existingTable.orElseThrow();
        ConfiguredTables.checkAlterable(table);
        var columns = SchemaCatalog.columnsOf(schema, table);
        check(
                columns.stream().noneMatch(column -> column.type() == SimpleType.COUNTER),
                "Secondary indexes on counter tables aren't supported");
        var column = columns.stream()
                .filter(candidate -> candidate.name().equals(create.column()))
                .findFirst()
                .orElseThrow(() -> CqlError.invalid("Undefined column name " + create.column() + " in table " + id));
        checkTarget(column, columns, create.part());
        var className = className(create);
        boolean isSai = !className.isEmpty();
        var givenOptions = options(create.properties(), isSai);
        var options = new TreeMap<>(givenOptions);
        if (isSai) {
            options.put("class_name", className);
        }
        var quoted = CqlName.quoted(create.column());
        var part = create.part().isEmpty() && column.type().isMultiCell() ? "values" : create.part();
        var target = part.isEmpty() ? quoted : part + "(" + quoted + ")";
        options.put("target", target);
        var name = create.name().map(indexName -> indexName.name()).orElseGet(() -> generateName(id, create.column()));
        if (!name.matches("\\w+")) {
            throw CqlError.config("Illegal index name " + name);
        }
        var duplicate = table.indexes().stream()
                .filter(index -> index.options().equals(options))
                .findFirst();
        boolean nameExists = find(id.keyspace(), name).isPresent();
        if (nameExists || duplicate.isPresent()) {
            check(
                    create.ifNotExists(),
                    nameExists
                            ? "Index '" + name + "' already exists"
                            : "Index " + name + " is a duplicate of existing index "
                                    + duplicate.orElseThrow().name());
            return SchemaChange.NO_CHANGE;
        }
        var warnings =
                isSai ? SaiRules.validate(column, IndexedColumn.Target.of(target), givenOptions) : List.<String>of();
        check(
                !isSai
                        || table.indexes().stream()
                                .noneMatch(index -> index.kind().equals("CUSTOM")
                                        && target.equals(index.options().get("target"))),
                "Cannot create more than one storage-attached index on the same column: " + column.name());
        var indexes = new ArrayList<>(table.indexes());
        indexes.add(new IndexDefinition(name, isSai ? "CUSTOM" : "COMPOSITES", options));
        indexes.sort(Comparator.comparing(IndexDefinition::name));
        return changed(table, indexes, warnings);
    }

    /** Returns the options of the WITH clause, checked as by {@code IndexAttributes#validate}. */
    private static SortedMap<String, String> options(Statement.Properties properties, boolean isCustom) {
        var names = new TreeSet<>(properties.maps().keySet());
        names.remove("options");
        names.addAll(properties.texts().keySet());
        if (!names.isEmpty()) {
            throw CqlError.syntax("Invalid property '" + names.first() + "'; an index takes OPTIONS = {...}");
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
        var name = id.table() + "_" + column.replaceAll("\\W", "") + "_idx";
        int number = 0;
        while (find(id.keyspace(), number == 0 ? name : name + "_" + number).isPresent()) {
            number++;
        }
        return number == 0 ? name : name + "_" + number;
    }

    private static void checkTarget(Column column, List<Column> columns, String part) {
        boolean isOnlyKey = column.kind() == Kind.PARTITION_KEY
                && columns.stream()
                                .filter(keyColumn -> keyColumn.kind() == Kind.PARTITION_KEY)
                                .count()
                        == 1;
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
                        + CqlName.quoted(column.name()) + ")' modifier");
        check(isFrozen || !part.equals("full"), "full() indexes can only be created on frozen collections");
        check(
                isCollection || part.isEmpty(),
                "Cannot create " + part + "() index on " + column.name()
                        + ". Non-collection columns only support simple indexes");
        check(
                type instanceof MapType || !(part.equals("keys") || part.equals("entries")),
                "Cannot create index on " + part + " of column " + column.name() + " with non-map type");
        check(
                !(type instanceof UserType) || !type.isMultiCell(),
                "Cannot create index on non-frozen UDT column " + column.name());
    }

    /** Returns the class of a storage-attached index as it was written, or an empty string for a legacy index. */
    private static String className(Statement.CreateIndex create) {
        var name = create.using().isEmpty() ? "legacy_local_table" : create.using();
        if (!create.isCustom() && name.equalsIgnoreCase("legacy_local_table")) {
            return "";
        } else if (!name.matches(
                "(?i:sai|StorageAttachedIndex)|org\\.apache\\.cassandra\\.index\\.sai\\.StorageAttachedIndex")) {
            throw CqlError.config("Unable to find custom indexer class '" + name + "'");
        }
        return name;
    }

    private SchemaChange changed(TableDefinition table, List<IndexDefinition> indexes, List<String> warnings) {
        var id = table.metadata().id();
        var metadata = table.metadata().indexing(stored(indexes, SchemaCatalog.columnsOf(schema, table)));
        var next = new TableDefinition(table.id(), metadata, table.columns(), indexes, table.properties());
        return SchemaChange.of(schema.with(next), "UPDATED", TableChanges.TARGET, id.keyspace(), id.table(), warnings);
    }

    Optional<TableDefinition> find(String keyspace, String index) {
        return schema.tables(keyspace).stream()
                .filter(table -> table.indexes().stream()
                        .anyMatch(existing -> existing.name().equals(index)))
                .findFirst();
    }

    SchemaChange drop(Statement.DropIndex drop) {
        var keyspace = Catalog.keyspaceOf(drop.name(), currentKeyspace);
        var table = find(keyspace, drop.name().name());
        if (table.isEmpty()) {
            check(drop.ifExists(), "Index '" + keyspace + "." + drop.name().name() + "' doesn't exist'");
            return SchemaChange.NO_CHANGE;
        }
        return changed(
                table.get(),
                table.get().indexes().stream()
                        .filter(index -> !index.name().equals(drop.name().name()))
                        .toList(),
                List.of());
    }
}
