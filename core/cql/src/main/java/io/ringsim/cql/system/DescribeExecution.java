package io.ringsim.cql.system;

import io.ringsim.cql.ddl.SchemaCatalog;
import io.ringsim.cql.ddl.SystemKeyspaceNames;
import io.ringsim.cql.response.CqlError;
import io.ringsim.cql.response.CqlResponse;
import io.ringsim.cql.schema.CqlTable;
import io.ringsim.cql.statement.ExecutionOptions;
import io.ringsim.cql.statement.ResultColumn;
import io.ringsim.cql.statement.RowsResponse;
import io.ringsim.cql.syntax.CqlStatementParser;
import io.ringsim.cql.syntax.QualifiedName;
import io.ringsim.cql.syntax.Statement;
import io.ringsim.cql.syntax.Statement.Describe.Target;
import io.ringsim.cql.term.Value;
import io.ringsim.cql.type.CqlName;
import io.ringsim.cql.type.CqlType;
import io.ringsim.cql.type.Elements;
import io.ringsim.cql.type.ListType;
import io.ringsim.cql.type.MapType;
import io.ringsim.cql.type.SimpleType;
import io.ringsim.cql.type.UserType;
import io.ringsim.data.Bytes;
import io.ringsim.data.TableId;
import io.ringsim.ring.Partitioner;
import io.ringsim.schema.Schema;
import io.ringsim.schema.TableDefinition;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One execution of a DESCRIBE statement, which returns either CREATE statements or a list of schema object names. The
 * methods that list or describe objects append to {@link #rows}, so an instance can be executed only once.
 */
public final class DescribeExecution {
    private static final TableId RESULT_TABLE = new TableId("system", "describe");
    private static final int PAGING_STATE_BYTES = Integer.BYTES + Long.BYTES;

    /** The name that selects all types of a keyspace, or all indexes of a table. */
    private static final String ALL_NAMES = "";

    private final Statement.Describe describe;
    private final SchemaCatalog catalog;
    private final Optional<String> currentKeyspace;
    private final List<List<Value>> rows = new ArrayList<>();

    public DescribeExecution(Statement.Describe describe, SchemaCatalog catalog, Optional<String> currentKeyspace) {
        this.describe = describe;
        this.catalog = catalog;
        this.currentKeyspace = currentKeyspace;
    }

    /** Returns the statements that create a schema, as {@code DESCRIBE SCHEMA WITH INTERNALS} lists them. */
    public static String script(Schema schema, Partitioner partitioner) {
        var statement = (Statement.Describe) CqlStatementParser.parse("DESCRIBE SCHEMA WITH INTERNALS");
        var execution = new DescribeExecution(statement, new SchemaCatalog(schema, partitioner), Optional.empty());
        execution.describeSchema();
        return execution.rows.stream()
                .map(row -> row.get(row.size() - 1).bytes().toUtf8() + "\n\n")
                .collect(Collectors.joining());
    }

    /**
     * Returns the response to the statement.
     *
     * @param owners the address of each token range's primary replica, keyed by the range's start token
     */
    public CqlResponse execute(ExecutionOptions request, String clusterName, SortedMap<String, String> owners) {
        var target = describe.target();
        switch (target) {
            case CLUSTER -> {
                return describeCluster(clusterName, owners);
            }
            case KEYSPACES, TABLES, TYPES, FUNCTIONS, AGGREGATES -> {
                listNames(target);
                return page(request, "keyspace_name", "type", "name");
            }
            case SCHEMA, FULL_SCHEMA -> describeSchema();
            case KEYSPACE -> describeKeyspaceWithContent(describedKeyspace());
            case ONLY_KEYSPACE -> describeKeyspace(describedKeyspace());
            case TABLE, INDEX, MATERIALIZED_VIEW, TYPE, FUNCTION, AGGREGATE, ANY ->
                describeByName(target, describe.name().orElseThrow());
        }
        return page(request, "keyspace_name", "type", "name", "create_statement");
    }

    /**
     * Returns the requested page of {@link #rows}. The paging state holds a row offset and the schema version for which
     * the offset is valid ({@code DescribeStatement#getOffset}).
     */
    private CqlResponse page(ExecutionOptions request, String... columnNames) {
        var columns = Stream.of(columnNames)
                .map(name -> new ResultColumn(RESULT_TABLE, name, SimpleType.TEXT))
                .toList();
        long version = Schema.uuid(catalog.schema().version()).getLeastSignificantBits();
        int offset = request.pagingState()
                .map(state -> offset(state.slice(), version))
                .orElse(0);
        var page = rows.stream().skip(offset).limit(request.pageSize()).toList();
        var next = page.size() < request.pageSize()
                ? Optional.<ByteBuffer>empty()
                : Optional.of(ByteBuffer.allocate(PAGING_STATE_BYTES)
                        .putInt(offset + page.size())
                        .putLong(version)
                        .flip());
        return RowsResponse.of(columns, page, next, List.of());
    }

    private static int offset(ByteBuffer state, long version) {
        CqlError.check(state.remaining() == PAGING_STATE_BYTES && state.getInt(0) >= 0, "Invalid paging state.");
        CqlError.check(
                state.getLong(Integer.BYTES) == version,
                "The schema has changed since the previous page of the DESCRIBE statement result."
                        + " Please retry the DESCRIBE statement.");
        return state.getInt(0);
    }

    private static Value text(String text) {
        return Value.of(Bytes.utf8(text));
    }

    private CqlResponse describeCluster(String clusterName, SortedMap<String, String> owners) {
        CqlType ownership =
                new MapType(SimpleType.TEXT, new ListType(SimpleType.TEXT, /* isFrozen= */ true), /* isFrozen= */ true);
        var columns = List.of(
                new ResultColumn(RESULT_TABLE, "cluster", SimpleType.TEXT),
                new ResultColumn(RESULT_TABLE, "partitioner", SimpleType.TEXT),
                new ResultColumn(RESULT_TABLE, "snitch", SimpleType.TEXT),
                new ResultColumn(RESULT_TABLE, "range_ownership", ownership));
        var parts = new ArrayList<Bytes>();
        owners.forEach((token, owner) -> parts.addAll(List.of(
                Bytes.utf8(token),
                Elements.serializeCollection(List.of(Bytes.utf8(owner)), /* partsPerElement= */ 1))));
        var row = List.of(
                text(clusterName),
                text(catalog.partitioner().name()),
                text("DynamicEndpointSnitch"),
                Value.of(Elements.serializeCollection(parts, /* partsPerElement= */ 2)));
        return RowsResponse.of(columns, List.of(row), Optional.empty(), List.of());
    }

    /** Adds a row to a list of names, which has no column for the CREATE statement. */
    private void addNameRow(String keyspace, String type, String name) {
        rows.add(nameValues(keyspace, type, name));
    }

    private void addRow(String keyspace, String type, String name, String statement) {
        var row = new ArrayList<>(nameValues(keyspace, type, name));
        row.add(text(statement));
        rows.add(row);
    }

    private static List<Value> nameValues(String keyspace, String type, String name) {
        return List.of(text(CqlName.quoteIfNeeded(keyspace)), text(type), text(CqlName.quoteIfNeeded(name)));
    }

    private NavigableSet<String> keyspaces() {
        var keyspaces = new TreeSet<>(SystemKeyspaceNames.ALL);
        catalog.schema()
                .keyspaces()
                .forEach(definition -> keyspaces.add(definition.keyspace().name()));
        return keyspaces;
    }

    private void listNames(Target target) {
        var keyspaces = keyspaces();
        if (target == Target.KEYSPACES) {
            keyspaces.forEach(name -> addNameRow(name, "keyspace", name));
            return;
        }
        for (var keyspace : currentKeyspace.map(List::of).orElseGet(() -> List.copyOf(keyspaces))) {
            if (target == Target.TABLES) {
                SystemTables.tablesOf(keyspace)
                        .forEach(table ->
                                addNameRow(keyspace, "table", table.id().table()));
                tables(keyspace)
                        .forEach(table -> addNameRow(
                                keyspace, "table", table.metadata().id().table()));
            } else if (target == Target.TYPES) {
                catalog.userTypes(keyspace).forEach(type -> addNameRow(keyspace, "type", type.name()));
            }
        }
    }

    private List<TableDefinition> tables(String keyspace) {
        return catalog.definitions(keyspace);
    }

    private void describeSchema() {
        for (var keyspace : keyspaces()) {
            if (describe.target() == Target.FULL_SCHEMA || !SystemTables.isSystemKeyspace(keyspace)) {
                describeKeyspaceWithContent(keyspace);
            }
        }
    }

    private String describedKeyspace() {
        return describe.name()
                .map(QualifiedName::name)
                .or(() -> currentKeyspace)
                .orElse("");
    }

    /**
     * Describes the tables, indexes or types that have the given name. If the statement does not say which kind of
     * object it means, a keyspace with that name takes precedence.
     */
    private void describeByName(Target target, QualifiedName qualifiedName) {
        String name = qualifiedName.name();
        boolean isAny = target == Target.ANY;
        boolean mayBeKeyspace = isAny && qualifiedName.keyspace().isEmpty();
        if (mayBeKeyspace && keyspaces().contains(name)) {
            describeKeyspaceWithContent(name);
            return;
        }

        var keyspace = qualifiedName
                .keyspace()
                .or(() -> currentKeyspace)
                .orElseThrow(() -> CqlError.invalid("No keyspace specified and no current keyspace"));
        if (isAny || target == Target.TABLE) {
            SystemTables.tablesOf(keyspace).stream()
                    .filter(table -> table.id().table().equals(name))
                    .forEach(this::describeSystemTable);
            tables(keyspace).stream()
                    .filter(table -> table.metadata().id().table().equals(name))
                    .forEach(this::describeTable);
        }
        if (isAny || target == Target.INDEX) {
            tables(keyspace).forEach(table -> describeIndexes(table, name));
        }
        if (isAny || target == Target.TYPE) {
            describeTypes(keyspace, name);
        }
        CqlError.check(!rows.isEmpty(), notFoundMessage(target, keyspace, name));
    }

    private static String notFoundMessage(Target target, String keyspace, String name) {
        var missing = "'" + name + "' not found in ";
        return switch (target) {
            case ANY -> missing + "keyspace '" + keyspace + "'";
            case TABLE -> "Table " + missing + "keyspace '" + keyspace + "'";
            case INDEX -> "Table for existing index " + missing + "'" + keyspace + "'";
            case MATERIALIZED_VIEW -> "Materialized view " + missing + "'" + keyspace + "'";
            default -> "User defined " + target.name().toLowerCase(Locale.ROOT) + " " + missing + "'" + keyspace + "'";
        };
    }

    private void describeSystemTable(CqlTable table) {
        addRow(table.id().keyspace(), "table", table.id().table(), CreateStatements.formatSystemTable(table));
    }

    private void describeKeyspace(String name) {
        var statement = SystemTables.isSystemKeyspace(name)
                ? CreateStatements.formatSystemKeyspace(catalog.schema(), name)
                : catalog.schema()
                        .keyspace(name)
                        .map(CreateStatements::format)
                        .orElseThrow(() -> CqlError.invalid("'" + name + "' not found in keyspaces"));
        addRow(name, "keyspace", name, statement);
    }

    private void describeKeyspaceWithContent(String name) {
        describeKeyspace(name);
        SystemTables.tablesOf(name).forEach(this::describeSystemTable);
        describeTypes(name, ALL_NAMES);
        tables(name).forEach(this::describeTable);
    }

    /** Describes user-defined types in dependency order, so that each type follows the types it uses. */
    private void describeTypes(String keyspace, String name) {
        var remaining = new ArrayList<>(catalog.userTypes(keyspace));
        remaining.removeIf(type -> !name.equals(ALL_NAMES) && !type.name().equals(name));
        while (!remaining.isEmpty()) {
            var next = remaining.stream()
                    .filter(type -> remaining.stream().noneMatch(other -> uses(type, other)))
                    .findFirst()
                    .orElse(remaining.get(0));
            remaining.remove(next);
            addRow(keyspace, "type", next.name(), CreateStatements.format(next));
        }
    }

    private static boolean uses(CqlType type, UserType other) {
        return type.parts().stream()
                .anyMatch(part ->
                        (part instanceof UserType user && user.name().equals(other.name())) || uses(part, other));
    }

    private void describeTable(TableDefinition table) {
        var id = table.metadata().id();
        var resolved = catalog.table(id).orElseThrow();
        addRow(
                id.keyspace(),
                "table",
                id.table(),
                describe.withInternals()
                        ? CreateStatements.formatWithInternals(resolved, table)
                        : CreateStatements.format(resolved, table.properties()));
        describeIndexes(table, ALL_NAMES);
    }

    private void describeIndexes(TableDefinition table, String name) {
        for (var index : table.indexes()) {
            if (name.equals(ALL_NAMES) || index.name().equals(name)) {
                addRow(table.metadata().id().keyspace(), "index", index.name(), CreateStatements.format(table, index));
            }
        }
    }
}
