package io.ringsim.cql.system;

import io.ringsim.client.TracedRequest;
import io.ringsim.cql.ddl.Roles;
import io.ringsim.cql.ddl.SchemaCatalog;
import io.ringsim.cql.ddl.SystemKeyspaceNames;
import io.ringsim.cql.schema.CqlTable;
import io.ringsim.cql.schema.CqlTypeResolver;
import io.ringsim.cql.schema.TableColumns;
import io.ringsim.cql.syntax.CqlStatementParser;
import io.ringsim.cql.syntax.Statement;
import io.ringsim.data.Partition;
import io.ringsim.data.TableId;
import io.ringsim.data.TableMetadata;
import io.ringsim.node.Node;
import io.ringsim.ring.Partitioner;
import io.ringsim.ring.Token;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;

/**
 * The tables of the system keyspaces. Their columns are defined in {@code system.cql}, and their rows are generated on
 * each read.
 */
public final class SystemTables {
    private static final String CREATE = "CREATE TABLE ";

    /** The CREATE TABLE statement of each table, which is parsed on first use. */
    private static final SortedMap<TableId, String> DEFINITIONS = loadDefinitions();

    private static final ConcurrentSkipListMap<TableId, CqlTable> TABLES = new ConcurrentSkipListMap<>();

    private final CqlClusterInfo clusterInfo;
    private final CqlServerInfo server;

    public SystemTables(CqlClusterInfo clusterInfo, CqlServerInfo server) {
        this.server = server;
        this.clusterInfo = clusterInfo;
    }

    private static SortedMap<TableId, String> loadDefinitions() {
        var definitions = new TreeMap<TableId, String>();
        var createStatements =
                readScript().lines().filter(line -> line.startsWith(CREATE)).toList();
        for (var line : createStatements) {
            var name = line.substring(CREATE.length(), line.indexOf(" (")).split("\\.", 2);
            definitions.put(new TableId(name[0], name[1].replace("\"", "")), line);
        }
        return Collections.unmodifiableSortedMap(definitions);
    }

    private static CqlTable parseTable(TableId id, String text) {
        var create = (Statement.CreateTable) CqlStatementParser.parse(text);
        var columns = TableColumns.of(create, new CqlTypeResolver(id.keyspace(), name -> Optional.empty()));
        return new CqlTable(
                TableMetadata.standard(id, TableColumns.orderOf(columns)),
                columns,
                List.of(),
                SystemKeyspaceNames.isVirtual(id.keyspace()) ? Partitioner.BYTE_ORDERED : Partitioner.MURMUR3,
                /* hasDroppedColumns= */ false);
    }

    private static String readScript() {
        try (var file = SystemTables.class.getResourceAsStream("system.cql")) {
            if (file == null) {
                throw new IllegalStateException("the resource system.cql is missing from the class path");
            }
            return new String(file.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public static boolean isSystemKeyspace(String name) {
        return SystemKeyspaceNames.ALL.contains(name);
    }

    public Optional<CqlTable> table(TableId id) {
        return Optional.ofNullable(DEFINITIONS.get(id)).map(text -> getOrParse(id, text));
    }

    /** Returns the system tables that Cassandra stores on disk, as opposed to its virtual tables. */
    public static List<CqlTable> storedTables() {
        return SystemKeyspaceNames.ALL.stream()
                .filter(keyspace -> !SystemKeyspaceNames.isVirtual(keyspace))
                .flatMap(keyspace -> tablesOf(keyspace).stream())
                .toList();
    }

    /** Returns the tables of a system keyspace, sorted by name, or an empty list for any other keyspace. */
    static List<CqlTable> tablesOf(String keyspace) {
        return DEFINITIONS.entrySet().stream()
                .filter(entry -> entry.getKey().keyspace().equals(keyspace))
                .map(entry -> getOrParse(entry.getKey(), entry.getValue()))
                .toList();
    }

    private static CqlTable getOrParse(TableId id, String text) {
        return TABLES.computeIfAbsent(id, any -> parseTable(id, text));
    }

    /** Returns the address of each token range's primary replica, keyed by the range's start token. */
    public SortedMap<String, String> owners(Node.State node) {
        var byToken = new TreeMap<Token, String>();
        for (var member : node.knowledge().view().members()) {
            var address = clusterInfo
                    .addresses()
                    .apply(member.node())
                    .map(socket -> socket.getAddress().getHostAddress())
                    .orElse("0.0.0.0");
            member.tokens().forEach(token -> byToken.put(token, "/" + address + ":" + RingTables.STORAGE_PORT));
        }
        var owners = new TreeMap<String, String>();
        if (!byToken.isEmpty()) {
            // The ranges of a single owner are merged into one.
            boolean hasSeveralOwners = byToken.values().stream().distinct().count() > 1;
            var startToken = byToken.firstKey().minimum();
            for (var range : byToken.entrySet()) {
                if (owners.isEmpty() || hasSeveralOwners) {
                    owners.put(startToken.toString(), range.getValue());
                }
                startToken = range.getKey();
            }
        }
        return owners;
    }

    /** Returns true for the {@code system_traces} tables, whose content must first be fetched from the node. */
    public static boolean isTraceTable(TableId table) {
        return table.keyspace().equals("system_traces");
    }

    /** Returns a client warning for a table that is empty although the events that it lists may have happened. */
    public static List<String> warnings(TableId table) {
        return isSystemKeyspace(table.keyspace()) && table.table().endsWith("_history")
                ? List.of(table + " is always empty, because RingSim does not record this history")
                : List.of();
    }

    /**
     * Generates the current rows of a system table.
     *
     * @param traces the recorded traces; used only for the {@code system_traces} tables
     */
    public List<Partition> rows(CqlTable table, Node.State node, SchemaCatalog catalog, List<TracedRequest> traces) {
        var builder = new VirtualTableBuilder(table);
        String name = table.id().table();
        switch (table.id().keyspace()) {
            case "system" -> {
                if (name.equals("IndexInfo")) {
                    new SchemaTables(catalog).fillBuiltIndexes(builder);
                } else {
                    new RingTables(clusterInfo, node, catalog.schema()).fill(name, builder);
                }
            }
            case "system_schema" -> {
                SchemaTables.fillForSystemTables(name, storedTables(), builder);
                new SchemaTables(catalog).fill(name, builder);
            }
            case "system_traces" -> new TraceTables(clusterInfo, traces).fill(name, builder);
            case "system_auth" -> new AuthTables(new Roles(catalog.schema(), server.superusers())).fill(name, builder);
            case "system_views" -> new ViewTables(clusterInfo, server, node, catalog).fill(name, builder);
            case "system_virtual_schema" -> fillVirtualSchema(name, builder);
            default -> {
                // All other system tables exist but are empty.
            }
        }
        return builder.partitions();
    }

    private static void fillVirtualSchema(String table, VirtualTableBuilder builder) {
        for (var keyspace : SystemKeyspaceNames.ALL) {
            if (!SystemKeyspaceNames.isVirtual(keyspace)) {
                continue;
            }
            if (table.equals("keyspaces")) {
                builder.addValues(keyspace);
            } else {
                SchemaTables.fillForSystemTables(table, tablesOf(keyspace), builder);
            }
        }
    }
}
