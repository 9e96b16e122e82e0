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

/** Derives the topology, status and schema change events for clients by comparing two states of a node. */
record StateEvents(CqlClusterInfo clusterInfo) {
    List<Event> between(Node.State before, Node.State after) {
        var events = new ArrayList<Event>();
        var oldMembers = members(before);
        var newMembers = members(after);
        for (var node : newMembers) {
            if (!oldMembers.contains(node)) {
                topology("NEW_NODE", node, events);
            }
        }
        for (var node : oldMembers) {
            if (!newMembers.contains(node)) {
                topology("REMOVED_NODE", node, events);
            } else if (isUp(before, node) != isUp(after, node)) {
                status(node, isUp(after, node), events);
            }
        }
        newMembers.stream().filter(node -> !oldMembers.contains(node)).forEach(node -> status(node, true, events));
        if (!before.schema().equals(after.schema())) {
            schema(before.schema(), after.schema(), events);
        }
        return events;
    }

    private void topology(String change, NodeId node, List<Event> events) {
        clusterInfo.addresses().apply(node).ifPresent(address -> events.add(new TopologyChangeEvent(change, address)));
    }

    private void status(NodeId node, boolean isUp, List<Event> events) {
        clusterInfo
                .addresses()
                .apply(node)
                .ifPresent(address -> events.add(new StatusChangeEvent(isUp ? "UP" : "DOWN", address)));
    }

    private static TreeSet<NodeId> members(Node.State state) {
        var members = new TreeSet<NodeId>();
        state.knowledge().view().members().stream().map(Endpoint::node).forEach(members::add);
        return members;
    }

    private static boolean isUp(Node.State state, NodeId node) {
        return node.equals(state.node()) || state.knowledge().up().contains(node);
    }

    private static void schema(Schema before, Schema after, List<Event> events) {
        SystemKeyspace.all(after).stream()
                .filter(system -> !system.equals(SystemKeyspace.of(before, system.name())))
                .forEach(system -> events.add(keyspace("UPDATED", system.name())));
        for (var keyspace : after.keyspaces()) {
            var name = keyspace.keyspace().name();
            var previous = before.keyspace(name);
            if (previous.isEmpty() || !previous.get().equals(keyspace)) {
                events.add(keyspace(previous.isEmpty() ? "CREATED" : "UPDATED", name));
            }
        }
        for (var table : after.tables()) {
            var previous = before.table(table.metadata().id());
            if (previous.isEmpty() || isRedefined(previous.get(), table)) {
                events.add(table(previous.isEmpty() ? "CREATED" : "UPDATED", table));
            }
        }
        before.tables().stream()
                .filter(table -> after.table(table.metadata().id()).isEmpty())
                .forEach(table -> events.add(table("DROPPED", table)));
        before.keyspaces().stream()
                .map(keyspace -> keyspace.keyspace().name())
                .filter(name -> after.keyspace(name).isEmpty())
                .forEach(name -> events.add(keyspace("DROPPED", name)));
    }

    /** Ignores the incarnation, because a truncation is not a schema change to clients. */
    private static boolean isRedefined(TableDefinition before, TableDefinition after) {
        return !before.id().equals(after.id())
                || !before.columns().equals(after.columns())
                || !before.indexes().equals(after.indexes())
                || !before.properties().equals(after.properties());
    }

    @SuppressWarnings("NullAway") // the object name is null for a keyspace
    private static SchemaChangeEvent keyspace(String change, String name) {
        return new SchemaChangeEvent(change, SchemaChangeTarget.KEYSPACE, name, null, null);
    }

    @SuppressWarnings("NullAway") // the arguments are null except for functions
    private static SchemaChangeEvent table(String change, TableDefinition table) {
        var id = table.metadata().id();
        return new SchemaChangeEvent(change, SchemaChangeTarget.TABLE, id.keyspace(), id.table(), null);
    }
}
