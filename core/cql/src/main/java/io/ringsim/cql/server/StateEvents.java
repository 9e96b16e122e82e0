package io.ringsim.cql.server;

import com.datastax.oss.protocol.internal.ProtocolConstants.SchemaChangeTarget;
import com.datastax.oss.protocol.internal.response.Event;
import com.datastax.oss.protocol.internal.response.event.SchemaChangeEvent;
import com.datastax.oss.protocol.internal.response.event.StatusChangeEvent;
import com.datastax.oss.protocol.internal.response.event.TopologyChangeEvent;
import io.ringsim.cql.ddl.SystemKeyspace;
import io.ringsim.cql.system.CqlClusterInfo;
import io.ringsim.node.Node;
import io.ringsim.ring.Endpoint;
import io.ringsim.ring.NodeId;
import io.ringsim.schema.Schema;
import io.ringsim.schema.TableDefinition;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Derives the topology, status and schema change events for clients by comparing two states of a node. */
record StateEvents(CqlClusterInfo clusterInfo) {
    List<Event> between(Node.State before, Node.State after) {
        var events = new ArrayList<Event>();
        var oldMembers = members(before);
        var newMembers = members(after);
        for (var node : newMembers) {
            if (!oldMembers.contains(node)) {
                addTopologyEvent("NEW_NODE", node, events);
            }
        }
        for (var node : oldMembers) {
            if (!newMembers.contains(node)) {
                addTopologyEvent("REMOVED_NODE", node, events);
            } else if (isUp(before, node) != isUp(after, node)) {
                addStatusEvent(node, isUp(after, node), events);
            }
        }
        for (var node : newMembers) {
            if (!oldMembers.contains(node)) {
                addStatusEvent(node, /* isUp= */ true, events);
            }
        }
        if (!before.schema().equals(after.schema())) {
            addSchemaEvents(before.schema(), after.schema(), events);
        }
        return events;
    }

    private void addTopologyEvent(String change, NodeId node, List<Event> events) {
        clusterInfo.addresses().apply(node).ifPresent(address -> events.add(new TopologyChangeEvent(change, address)));
    }

    private void addStatusEvent(NodeId node, boolean isUp, List<Event> events) {
        clusterInfo
                .addresses()
                .apply(node)
                .ifPresent(address -> events.add(new StatusChangeEvent(isUp ? "UP" : "DOWN", address)));
    }

    private static TreeSet<NodeId> members(Node.State state) {
        return state.knowledge().view().members().stream()
                .map(Endpoint::node)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static boolean isUp(Node.State state, NodeId node) {
        return node.equals(state.node()) || state.knowledge().up().contains(node);
    }

    private static void addSchemaEvents(Schema before, Schema after, List<Event> events) {
        for (var systemKeyspace : SystemKeyspace.all(after)) {
            if (!systemKeyspace.equals(SystemKeyspace.of(before, systemKeyspace.name()))) {
                events.add(keyspaceEvent("UPDATED", systemKeyspace.name()));
            }
        }
        for (var keyspace : after.keyspaces()) {
            var name = keyspace.keyspace().name();
            var previous = before.keyspace(name);
            if (previous.isEmpty() || !previous.get().equals(keyspace)) {
                events.add(keyspaceEvent(previous.isEmpty() ? "CREATED" : "UPDATED", name));
            }
        }
        for (var table : after.tables()) {
            var previous = before.table(table.metadata().id());
            if (previous.isEmpty() || isRedefined(previous.get(), table)) {
                events.add(tableEvent(previous.isEmpty() ? "CREATED" : "UPDATED", table));
            }
        }
        // Tables are dropped before their keyspace.
        for (var table : before.tables()) {
            if (after.table(table.metadata().id()).isEmpty()) {
                events.add(tableEvent("DROPPED", table));
            }
        }
        for (var keyspace : before.keyspaces()) {
            var name = keyspace.keyspace().name();
            if (after.keyspace(name).isEmpty()) {
                events.add(keyspaceEvent("DROPPED", name));
            }
        }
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

    @SuppressWarnings("NullAway") // the object name is null for a keyspace
    private static SchemaChangeEvent keyspaceEvent(String change, String name) {
        return new SchemaChangeEvent(change, SchemaChangeTarget.KEYSPACE, name, null, null);
    }

    @SuppressWarnings("NullAway") // the arguments are null except for functions
    private static SchemaChangeEvent tableEvent(String change, TableDefinition table) {
        var id = table.metadata().id();
        return new SchemaChangeEvent(change, SchemaChangeTarget.TABLE, id.keyspace(), id.table(), null);
    }
}
