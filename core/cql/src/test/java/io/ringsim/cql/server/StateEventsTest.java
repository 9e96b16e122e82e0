package io.ringsim.cql.server;

import static org.assertj.core.api.Assertions.assertThat;

import com.datastax.oss.protocol.internal.response.Event;
import com.datastax.oss.protocol.internal.response.event.SchemaChangeEvent;
import com.datastax.oss.protocol.internal.response.event.StatusChangeEvent;
import com.datastax.oss.protocol.internal.response.event.TopologyChangeEvent;
import io.ringsim.cql.ddl.SchemaCatalog;
import io.ringsim.cql.system.CqlClusterInfo;
import io.ringsim.node.Mode;
import io.ringsim.node.Node;
import io.ringsim.node.SmallRing;
import io.ringsim.operation.RingKnowledge;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Partitioner;
import io.ringsim.ring.RingView;
import io.ringsim.ring.TokenRing;
import io.ringsim.schema.Definitions;
import io.ringsim.schema.KeyspaceDefinition;
import io.ringsim.schema.Schema;
import io.ringsim.spi.NodeRecord;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Tests the events of section 4.2.6 of the native protocol. The port of a node is its number. */
class StateEventsTest {
    private static final StateEvents EVENTS = new StateEvents(new CqlClusterInfo(
            "test",
            node -> Optional.of(new InetSocketAddress(
                    InetAddress.getLoopbackAddress(),
                    Integer.parseInt(node.value().substring(1))))));

    private static List<String> between(Node.State before, Node.State after) {
        return EVENTS.between(before, after).stream()
                .map(StateEventsTest::describe)
                .toList();
    }

    private static String describe(Event event) {
        if (event instanceof SchemaChangeEvent schema) {
            return String.join(" ", schema.changeType, schema.target, schema.keyspace, schema.object)
                    .strip();
        } else if (event instanceof TopologyChangeEvent topology) {
            return topology.changeType + " n" + topology.address.getPort();
        }
        var status = (StatusChangeEvent) event;
        return status.changeType + " n" + status.address.getPort();
    }

    private static List<String> eventsOf(SimulatedConnection client, String... statements) {
        var before = client.state();
        client.execute(statements);
        return between(before, client.state());
    }

    @Test
    void eachChangeOfATypeIsAnEvent() {
        try (var client = new SimulatedConnection()) {
            assertThat(eventsOf(client, "CREATE TYPE address (street text)")).containsExactly("CREATED TYPE k address");
            assertThat(eventsOf(client, "CREATE TYPE IF NOT EXISTS address (city text)"))
                    .isEmpty();
            assertThat(eventsOf(client, "ALTER TYPE address ADD city text")).containsExactly("UPDATED TYPE k address");
            assertThat(eventsOf(client, "ALTER TYPE address RENAME city TO town"))
                    .containsExactly("UPDATED TYPE k address");
            assertThat(eventsOf(client, "DROP TYPE address")).containsExactly("DROPPED TYPE k address");
        }
    }

    @Test
    void anAlteredTypeUpdatesTheTypesAndTablesThatContainIt() {
        try (var client = new SimulatedConnection()) {
            client.execute(
                    "CREATE TYPE address (street text)",
                    "CREATE TYPE person (home frozen<address>)",
                    "CREATE TYPE unrelated (a int)",
                    "CREATE TABLE people (k int PRIMARY KEY, v list<frozen<person>>)",
                    "CREATE TABLE others (k int PRIMARY KEY, v unrelated)");

            assertThat(eventsOf(client, "ALTER TYPE address ADD city text"))
                    .containsExactly("UPDATED TYPE k address", "UPDATED TYPE k person", "UPDATED TABLE k people");
        }
    }

    @Test
    void anObjectIsCreatedAfterWhatItNeedsAndDroppedBeforeIt() {
        try (var client = new SimulatedConnection()) {
            assertThat(eventsOf(
                            client,
                            "CREATE KEYSPACE s WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 1}",
                            "CREATE TYPE s.address (street text)",
                            "CREATE TABLE s.t (k int PRIMARY KEY, v address)"))
                    .containsExactly("CREATED KEYSPACE s", "CREATED TYPE s address", "CREATED TABLE s t");
            assertThat(eventsOf(client, "TRUNCATE s.t")).isEmpty();
            assertThat(eventsOf(client, "DROP KEYSPACE s"))
                    .containsExactly("DROPPED TABLE s t", "DROPPED TYPE s address", "DROPPED KEYSPACE s");
        }
    }

    @Test
    void aChangeOfReplicationIsAnEventWhenItStartsAndNotAgainWhenItsStreamingEnds() {
        var before = Definitions.keyspace("s", 1);
        var after = Definitions.keyspace("s", 2);
        var streaming = after.inEffect(before.keyspace());

        assertThat(SchemaEvents.between(catalogWith(before), catalogWith(streaming)))
                .hasSize(1);
        assertThat(SchemaEvents.between(catalogWith(streaming), catalogWith(after)))
                .isEmpty();
    }

    private static SchemaCatalog catalogWith(KeyspaceDefinition keyspace) {
        return new SchemaCatalog(
                Schema.configured("v", List.of(), List.of()).withDefinition(keyspace), Partitioner.MURMUR3);
    }

    /** Returns the state of n1, which owns token 100, in a ring with one more node. */
    private static Node.State withPeer(String name, long token, boolean isUp) {
        var self = new NodeId("n1");
        var peer = new NodeId(name);
        var ring = TokenRing.empty(Partitioner.MURMUR3)
                .with(self, SmallRing.RACK, SmallRing.tokens(100))
                .with(peer, SmallRing.RACK, SmallRing.tokens(token));
        var up = new TreeSet<NodeId>(isUp ? List.of(peer) : List.of());
        var knowledge = new RingKnowledge(
                RingView.of(ring), up, new TreeMap<>(), true, List.of(), new TreeMap<>(), Optional.empty());
        return new Node.State(
                self, Mode.NORMAL, knowledge, NodeRecord.NEW, Schema.configured("", List.of(), List.of()));
    }

    @Test
    void aNodeWithAnotherTokenHasMoved() {
        assertThat(between(withPeer("n2", 200, true), withPeer("n2", 42, true))).containsExactly("MOVED_NODE n2");
        assertThat(between(withPeer("n2", 200, true), withPeer("n2", 200, true)))
                .isEmpty();
    }

    @Test
    void aReplacedNodeIsRemovedBeforeItsReplacementIsAdded() {
        assertThat(between(withPeer("n2", 200, false), withPeer("n3", 200, true)))
                .containsExactly("REMOVED_NODE n2", "NEW_NODE n3", "UP n3");
    }

    @Test
    void aNodeIsReportedUpOnlyWhenItIs() {
        var down = withPeer("n3", 200, false);
        var up = withPeer("n3", 200, true);

        assertThat(between(withPeer("n2", 200, false), down)).containsExactly("REMOVED_NODE n2", "NEW_NODE n3");
        assertThat(between(down, up)).containsExactly("UP n3");
        assertThat(between(up, down)).containsExactly("DOWN n3");
    }
}
