package io.ringsim.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.client.ConsistencyLevel;
import io.ringsim.client.NotCoordinated;
import io.ringsim.client.ReadOutcome.Found;
import io.ringsim.client.WriteOutcome.Written;
import io.ringsim.data.Bytes;
import io.ringsim.data.Cell;
import io.ringsim.data.Key;
import io.ringsim.data.Mutation;
import io.ringsim.data.Partition;
import io.ringsim.data.PartitionQuery;
import io.ringsim.data.Row;
import io.ringsim.data.TableId;
import io.ringsim.operation.Operation;
import io.ringsim.operation.OperationSettings;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Token;
import io.ringsim.schema.Definitions;
import io.ringsim.schema.Schema;
import io.ringsim.schema.SchemaOutcome.Changed;
import io.ringsim.schema.SchemaOutcome.Outdated;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the propagation of schema changes that clients make. */
class SchemaChangesTest {
    private static final TableId TABLE = new TableId("cart", "items");
    private static final Key KEY = new Key(new Token.LongToken(50), Bytes.utf8("key"));

    private static SmallRing three() {
        var ring = new SmallRing(1, 3);
        ring.members(3);
        return ring;
    }

    private static Schema schema(SmallRing ring, String node) {
        return ring.state(node).schema();
    }

    private static Schema withTable(Schema schema) {
        return schema.withDefinition(Definitions.keyspace("cart", 3))
                .withDefinition(Definitions.table("cart", "items", ""));
    }

    private static Mutation write() {
        return Mutation.of(
                TABLE, Partition.of(KEY, Row.of(Bytes.EMPTY, Cell.live(Bytes.utf8("c"), 1, Bytes.utf8("v")))));
    }

    @Test
    void allNodesHaveANewTableWhenTheChangeIsAcknowledged() {
        try (var ring = three()) {
            assertThat(ring.write("n3", write(), ConsistencyLevel.ALL))
                    .containsExactly(new NotCoordinated("Keyspace cart does not exist"));
            var before = schema(ring, "n1");

            var outcome = ring.change("n1", before, withTable(before));

            assertThat(outcome)
                    .singleElement()
                    .isInstanceOfSatisfying(
                            Changed.class, changed -> assertThat(changed.late()).isEmpty());
            assertThat(ring.write("n3", write(), ConsistencyLevel.ALL))
                    .singleElement()
                    .isInstanceOf(Written.class);
            for (var node : List.of("n1", "n2", "n3")) {
                assertThat(schema(ring, node).version())
                        .isEqualTo(schema(ring, "n1").version());
                assertThat(ring.state(node).knowledge().otherSchema()).isEmpty();
            }
        }
    }

    @Test
    void aChangeBasedOnAnOldSchemaIsOutdated() {
        try (var ring = three()) {
            var before = schema(ring, "n1");
            ring.change("n1", before, withTable(before));

            assertThat(ring.change("n2", before, before.withDefinition(Definitions.keyspace("late", 1))))
                    .containsExactly(new Outdated(schema(ring, "n2")));
        }
    }

    @Test
    void aNodeThatWasDownPullsAndSavesTheSchema() {
        try (var ring = three()) {
            ring.crash("n3");
            var before = schema(ring, "n1");
            ring.change("n1", before, withTable(before));
            ring.start("n3");
            ring.runFor(Duration.ofSeconds(5));

            assertThat(schema(ring, "n3").table(TABLE)).isPresent();

            ring.crash("n1");
            ring.crash("n2");
            ring.crash("n3");
            ring.start("n3");
            assertThat(schema(ring, "n3").table(TABLE)).isPresent();
        }
    }

    @Test
    void aJoiningNodeProceedsOnSchemaAgreement() {
        try (var ring = three()) {
            var before = schema(ring, "n1");
            ring.change("n1", before, withTable(before));
            ring.network.partition(List.of(new NodeId("n4"))); // so that the node's first schema pull is lost
            ring.start("n4");
            ring.bootstrap("n4", 350);
            assertThat(ring.received).noneMatch(step -> step.startsWith("n4 JOINING"));

            ring.network.partition(List.of());
            ring.runFor(Duration.ofSeconds(5));

            assertThat(ring.received).contains("n4 NORMAL: bootstrap completed");
        }
    }

    @Test
    void anUnresponsivePeerIsReportedAfterTheTimeout() {
        try (var ring = three()) {
            ring.network.detach(new NodeId("n2"));
            var before = schema(ring, "n1");

            var outcome = ring.change("n1", before, withTable(before));
            ring.runFor(Duration.ofSeconds(11));

            assertThat(outcome)
                    .singleElement()
                    .isInstanceOfSatisfying(
                            Changed.class, changed -> assertThat(changed.late()).containsExactly(new NodeId("n2")));
        }
    }

    @Test
    void aRecreatedTableHasNoneOfTheOldRows() {
        try (var ring = three()) {
            var before = schema(ring, "n1");
            ring.change("n1", before, withTable(before));
            ring.write("n1", write(), ConsistencyLevel.ALL);

            var now = schema(ring, "n2");
            ring.change("n2", now, now.drop(Definitions.table("cart", "items", "")));
            assertThat(ring.read("n1", PartitionQuery.all(TABLE, KEY), ConsistencyLevel.ONE))
                    .containsExactly(new NotCoordinated("unconfigured table items"));
            var dropped = schema(ring, "n3");
            ring.change("n3", dropped, dropped.withDefinition(Definitions.table("cart", "items", "")));

            assertThat(ring.read("n1", PartitionQuery.all(TABLE, KEY), ConsistencyLevel.ALL))
                    .singleElement()
                    .isInstanceOfSatisfying(
                            Found.class,
                            found -> assertThat(found.partition().isEmpty()).isTrue());
        }
    }

    @Test
    void aJoiningNodeWaitsForAKeyspaceThatArrivesLate() {
        try (var ring = new SmallRing(1, 3).withTopologyByGossip()) {
            ring.members(3);
            ring.start("n4");
            var outcomes = ring.bootstrap("n4", 150);
            ring.runFor(OperationSettings.defaults().ringDelay().minusSeconds(1));
            ring.network.partition(List.of(new NodeId("n4")));
            ring.change("n1", schema(ring, "n1"), withTable(schema(ring, "n1")));

            ring.runFor(Duration.ofSeconds(2));
            assertThat(ring.streams.asked()).isEmpty();
            ring.network.partition(List.of());
            ring.runFor(Duration.ofSeconds(5));

            assertThat(outcomes).singleElement().isInstanceOf(Operation.Completed.class);
            assertThat(ring.streams.asked().get(0).transfers())
                    .anyMatch(transfer -> transfer.keyspace().equals("cart"));
        }
    }

    @Test
    void aNodeRetriesTheSchemaPullWhileALivePeerDisagrees() {
        try (var ring = three()) {
            ring.network.partition(List.of(new NodeId("n3")));
            ring.change("n1", schema(ring, "n1"), withTable(schema(ring, "n1")));
            ring.runFor(Duration.ofSeconds(15));

            ring.network.partition(List.of());
            ring.runFor(Duration.ofSeconds(15));

            assertThat(schema(ring, "n3").table(TABLE)).isPresent();
        }
    }
}
