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
import io.ringsim.cql.syntax.Statement;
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
import java.util.NavigableSet;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Executes a DESCRIBE statement, which returns either CREATE statements or a list of schema object names. */
public final class DescribeExecution {
    private static final TableId TABLE = new TableId("system", "describe");
    private static final int PAGING_STATE_BYTES = Integer.BYTES + Long.BYTES;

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
        execution.describe();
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
        if (describe.target().equals("cluster")) {
            return cluster(clusterName, owners);
        }
        boolean isList = describe.target().endsWith("s");
        if (isList) {
            list(describe.target());
        } else {
            describe();
        }
        var columns = new ArrayList<ResultColumn>();
        for (var name :
                List.of("keyspace_name", "type", "name", "create_statement").subList(0, isList ? 3 : 4)) {
            columns.add(new ResultColumn(TABLE, name, SimpleType.TEXT));
        }
        return page(columns, request);
    }

    /** The paging state is a row offset, and is valid for one schema version ({@code DescribeStatement#getOffset}). */
    private CqlResponse page(List<ResultColumn> columns, ExecutionOptions request) {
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

    private CqlResponse cluster(String clusterName, SortedMap<String, String> owners) {
        CqlType ownership = new MapType(SimpleType.TEXT, new ListType(SimpleType.TEXT, true), true);
        var columns = List.of(
                new ResultColumn(TABLE, "cluster", SimpleType.TEXT),
                new ResultColumn(TABLE, "partitioner", SimpleType.TEXT),
                new ResultColumn(TABLE, "snitch", SimpleType.TEXT),
                new ResultColumn(TABLE, "range_ownership", ownership));
        var parts = new ArrayList<Bytes>();
        owners.forEach((token, owner) ->
                parts.addAll(List.of(Bytes.utf8(token), Elements.toCollection(List.of(Bytes.utf8(owner)), 1))));
        var row = List.of(
                text(clusterName),
                text(catalog.partitioner().name()),
                text("DynamicEndpointSnitch"),
                Value.of(Elements.toCollection(parts, 2)));
        return RowsResponse.of(columns, List.of(row), Optional.empty(), List.of());
    }

    private void add(String keyspace, String type, String name, String statement) {
        var row = new ArrayList<>(List.of(text(CqlName.quoted(keyspace)), text(type), text(CqlName.quoted(name))));
        if (!statement.isEmpty()) {
            row.add(text(statement));
        }
        rows.add(row);
    }

    private NavigableSet<String> keyspaces() {
        var keyspaces = new TreeSet<>(SystemKeyspaceNames.ALL);
        catalog.schema()
                .keyspaces()
                .forEach(definition -> keyspaces.add(definition.keyspace().name()));
        return keyspaces;
    }

    private void list(String target) {
        var keyspaces = keyspaces();
        if (target.equals("keyspaces")) {

            keyspaces.forEach(name -> add(name, "keyspace", name, ""));
            return;
        }
        for (var keyspace : currentKeyspace.map(List::of).orElseGet(() -> List.copyOf(keyspaces))) {
            if (target.equals("tables")) {
                SystemTables.of(keyspace)
                        .forEach(table -> add(keyspace, "table", table.id().table(), ""));
                tables(keyspace)
                        .forEach(table ->
                                add(keyspace, "table", table.metadata().id().table(), ""));
            } else if (target.equals("types")) {
                catalog.userTypes(keyspace).forEach(type -> add(keyspace, "type", type.name(), ""));
            }
        }
    }

    private List<TableDefinition> tables(String keyspace) {
        return catalog.definitions(keyspace);
    }

    private void describe() {
        if (describe.target().endsWith("schema")) {
            keyspaces().stream()
                    .filter(name -> describe.target().equals("full schema") || !SystemTables.isSystemKeyspace(name))
                    .forEach(name -> keyspace(name, false));
            return;
        } else if (describe.target().equals("keyspace")) {
            keyspace(
                    describe.name()
                            .map(name -> name.name())
                            .or(() -> currentKeyspace)
                            .orElse(""),
                    describe.isOnly());
            return;
        }
        var name = describe.name().orElseThrow();
        if (describe.target().equals("any")
                && name.keyspace().isEmpty()
                && keyspaces().contains(name.name())) {
            keyspace(name.name(), false);
            return;
        }
        var keyspace = name.keyspace()
                .or(() -> currentKeyspace)
                .orElseThrow(() -> CqlError.invalid("No keyspace specified and no current keyspace"));
        boolean isAny = describe.target().equals("any");
        if (isAny || describe.target().equals("table")) {
            SystemTables.of(keyspace).stream()
                    .filter(table -> table.id().table().equals(name.name()))
                    .forEach(this::systemTable);
            tables(keyspace).stream()
                    .filter(table -> table.metadata().id().table().equals(name.name()))
                    .forEach(this::table);
        }
        if (isAny || describe.target().equals("index")) {
            tables(keyspace).forEach(table -> indexes(table, name.name()));
        }
        if (isAny || describe.target().equals("type")) {
            types(keyspace, name.name());
        }
        var missing = "'" + name.name() + "' not found in ";
        CqlError.check(
                !rows.isEmpty(),
                switch (describe.target()) {
                    case "any" -> missing + "keyspace '" + keyspace + "'";
                    case "table" -> "Table " + missing + "keyspace '" + keyspace + "'";
                    case "index" -> "Table for existing index " + missing + "'" + keyspace + "'";
                    case "materialized" -> "Materialized view " + missing + "'" + keyspace + "'";
                    default -> "User defined " + describe.target() + " " + missing + "'" + keyspace + "'";
                });
    }

    private void systemTable(CqlTable table) {
        add(table.id().keyspace(), "table", table.id().table(), CreateStatements.ofSystemTable(table));
    }

    private void keyspace(String name, boolean isOnly) {
        var statement = SystemTables.isSystemKeyspace(name)
                ? CreateStatements.ofSystemKeyspace(catalog.schema(), name)
                : catalog.schema()
                        .keyspace(name)
                        .map(CreateStatements::of)
                        .orElseThrow(() -> CqlError.invalid("'" + name + "' not found in keyspaces"));
        add(name, "keyspace", name, statement);
        if (!isOnly) {
            SystemTables.of(name).forEach(this::systemTable);
            types(name, "");
            tables(name).forEach(this::table);
        }
    }

    /** Describes user-defined types in dependency order, so that each type follows the types it uses. */
    private void types(String keyspace, String name) {
        var remaining = new ArrayList<>(catalog.userTypes(keyspace));
        remaining.removeIf(type -> !name.isEmpty() && !type.name().equals(name));
        while (!remaining.isEmpty()) {
            var next = remaining.stream()
                    .filter(type -> remaining.stream().noneMatch(other -> uses(type, other)))
                    .findFirst()
                    .orElse(remaining.get(0));
            remaining.remove(next);
            add(keyspace, "type", next.name(), CreateStatements.of(next));
        }
    }

    private static boolean uses(CqlType type, UserType other) {
        return type.parts().stream()
                .anyMatch(part ->
                        (part instanceof UserType user && user.name().equals(other.name())) || uses(part, other));
    }

    private void table(TableDefinition table) {
        var id = table.metadata().id();
        var resolved = catalog.table(id).orElseThrow();
        add(
                id.keyspace(),
                "table",
                id.table(),
                describe.withInternals()
                        ? CreateStatements.withInternals(resolved, table)
                        : CreateStatements.of(resolved, table.properties()));
        indexes(table, "");
    }

    private void indexes(TableDefinition table, String name) {
        for (var index : table.indexes()) {
            if (name.isEmpty() || index.name().equals(name)) {
                add(table.metadata().id().keyspace(), "index", index.name(), CreateStatements.of(table, index));
            }
        }
    }
}
