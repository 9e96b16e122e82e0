package io.ringsim.cql.server;

import com.datastax.oss.protocol.internal.ProtocolConstants.SchemaChangeTarget;
import com.datastax.oss.protocol.internal.response.Event;
import com.datastax.oss.protocol.internal.response.event.SchemaChangeEvent;
import io.ringsim.cql.ddl.SchemaCatalog;
import io.ringsim.cql.ddl.SystemKeyspace;
import io.ringsim.cql.system.SystemTables;
import io.ringsim.schema.Described;
import io.ringsim.schema.TableDefinition;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Derives the schema change events for clients by comparing two schemas. As in Cassandra's {@code SchemaChangeNotifier},
 * a keyspace is created before its types and these before its tables, and they are dropped in the reverse order. An
 * altered type also updates the types and tables that contain it.
 */
final class SchemaEvents {
    private final SchemaCatalog before;
    private final SchemaCatalog after;
    private final List<Event> events = new ArrayList<>();

    private SchemaEvents(SchemaCatalog before, SchemaCatalog after) {
        this.before = before;
        this.after = after;
    }

    static List<Event> between(SchemaCatalog before, SchemaCatalog after) {
        var changes = new SchemaEvents(before, after);
        changes.addDefinitions();
        changes.addDrops();
        return changes.events;
    }

    private void addDefinitions() {
        for (var systemKeyspace : SystemKeyspace.all(after.schema())) {
            if (!systemKeyspace.equals(SystemKeyspace.of(before.schema(), systemKeyspace.name()))) {
                addKeyspaceEvent("UPDATED", systemKeyspace.name());
            }
        }
        var withChangedTypes = new TreeSet<String>();
        for (var keyspace : after.schema().keyspaces()) {
            var name = keyspace.keyspace().name();
            var previous = before.schema().keyspace(name);
            // Clients see only the options, so the end of the streaming is no change. An event for it would restart the
            // Java driver's wait for further events, and so let the ALTER KEYSPACE itself time out.
            boolean isChanged = previous.isEmpty()
                    || !previous.get().inEffect(keyspace.keyspace()).equals(keyspace);
            if (isChanged && !SystemTables.isSystemKeyspace(name)) {
                addKeyspaceEvent(previous.isEmpty() ? "CREATED" : "UPDATED", name);
            }
            if (!storedTypes(before, name).equals(storedTypes(after, name))) {
                withChangedTypes.add(name);
                addTypeDefinitions(name);
            }
        }
        for (var table : after.schema().tables()) {
            var id = table.metadata().id();
            var previous = before.schema().table(id);
            boolean hasOtherTypes = withChangedTypes.contains(id.keyspace()) && !after.hasSameColumnTypes(id, before);
            if (previous.isEmpty() || isRedefined(previous.get(), table) || hasOtherTypes) {
                add(previous.isEmpty() ? "CREATED" : "UPDATED", SchemaChangeTarget.TABLE, id.keyspace(), id.table());
            }
        }
    }

    private void addTypeDefinitions(String keyspace) {
        var oldNames = typeNames(before, keyspace);
        var oldTypes = before.userTypes(keyspace);
        for (var type : after.userTypes(keyspace)) {
            if (!oldTypes.contains(type)) {
                add(
                        oldNames.contains(type.name()) ? "UPDATED" : "CREATED",
                        SchemaChangeTarget.TYPE,
                        keyspace,
                        type.name());
            }
        }
    }

    private void addDrops() {
        for (var table : before.schema().tables()) {
            var id = table.metadata().id();
            if (after.schema().table(id).isEmpty()) {
                add("DROPPED", SchemaChangeTarget.TABLE, id.keyspace(), id.table());
            }
        }
        for (var keyspace : before.schema().keyspaces()) {
            var name = keyspace.keyspace().name();
            var droppedTypes = typeNames(before, name);
            droppedTypes.removeAll(typeNames(after, name));
            droppedTypes.forEach(type -> add("DROPPED", SchemaChangeTarget.TYPE, name, type));
            if (after.schema().keyspace(name).isEmpty()) {
                addKeyspaceEvent("DROPPED", name);
            }
        }
    }

    private static List<Described> storedTypes(SchemaCatalog catalog, String keyspace) {
        return catalog.schema().describedObjects(Described.TYPE, keyspace);
    }

    private static SortedSet<String> typeNames(SchemaCatalog catalog, String keyspace) {
        return storedTypes(catalog, keyspace).stream()
                .map(Described::title)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /**
     * Returns true if clients see a table as changed. The storage metadata is not compared, because TRUNCATE changes the
     * incarnation in it, and a truncation is not a schema change to clients.
     */
    private static boolean isRedefined(TableDefinition before, TableDefinition after) {
        return !before.id().equals(after.id())
                || !before.columns().equals(after.columns())
                || !before.indexes().equals(after.indexes())
                || !before.properties().equals(after.properties());
    }

    private void addKeyspaceEvent(String change, String name) {
        add(change, SchemaChangeTarget.KEYSPACE, name, /* object= */ "");
    }

    private void add(String change, String target, String keyspace, String object) {
        events.add(new SchemaChangeEvent(change, target, keyspace, object, /* arguments= */ List.of()));
    }
}
