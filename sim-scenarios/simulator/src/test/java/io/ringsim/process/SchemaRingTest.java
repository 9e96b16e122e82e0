package io.ringsim.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.client.ConsistencyLevel;
import io.ringsim.client.ReadOutcome;
import io.ringsim.client.WriteOutcome;
import io.ringsim.data.Bytes;
import io.ringsim.data.Cell;
import io.ringsim.data.Key;
import io.ringsim.data.Mutation;
import io.ringsim.data.Partition;
import io.ringsim.data.RangeQuery;
import io.ringsim.data.Row;
import io.ringsim.data.TableId;
import io.ringsim.node.ClientCommand;
import io.ringsim.node.Node;
import io.ringsim.ring.Partitioner;
import io.ringsim.schema.Definitions;
import io.ringsim.schema.Schema;
import io.ringsim.schema.SchemaOutcome;
import io.ringsim.setup.MembershipKind;
import io.ringsim.setup.RingSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests tables that clients create at run time, with every membership protocol and real storage. */
class SchemaRingTest {
    private static final TableId TABLE = new TableId("cart", "items");
    private static final int ROWS = 20;

    private static RunningRing ring(MembershipKind membership) {
        return Rings.of(3)
                .rows(10, 100)
                .seed(1)
                .settings(RingSettings.defaults().with(membership))
                .start();
    }

    private static void change(RunningRing ring, String through, UnaryOperator<Schema> change) {
        var schema = ring.nodeStates().get(0).schema();
        var changed = ring.node(through)
                .ask(SchemaOutcome.class, replyTo -> new Node.ChangeSchema(schema, change.apply(schema), replyTo));
        assertThat(ring.runUntil(changed::isDone, Duration.ofSeconds(20))).isTrue();
        assertThat(changed.outcome())
                .get()
                .isInstanceOfSatisfying(
                        SchemaOutcome.Changed.class,
                        done -> assertThat(done.late()).isEmpty());
    }

    private static void write(RunningRing ring, String through) {
        for (int i = 0; i < ROWS; i++) {
            var key = Key.of(Partitioner.MURMUR3, Bytes.utf8("cart" + i));
            var row = Row.of(Bytes.EMPTY, Cell.live(Bytes.utf8("c"), 1, Bytes.ofLong(i)));
            var written = ring.node(through).write(Mutation.of(TABLE, Partition.of(key, row)), ConsistencyLevel.ALL);
            assertThat(ring.runUntil(written::isDone, Duration.ofSeconds(5))).isTrue();
            assertThat(written.outcome()).get().isInstanceOf(WriteOutcome.Written.class);
        }
    }

    private static List<Long> read(RunningRing ring, String through) {
        var query = RangeQuery.all(TABLE, Partitioner.MURMUR3, 1_000);
        var read = ring.node(through)
                .ask(
                        ReadOutcome.class,
                        replyTo -> new ClientCommand.ReadRange(query, ConsistencyLevel.QUORUM, replyTo));
        assertThat(ring.runUntil(read::isDone, Duration.ofSeconds(20))).isTrue();
        var values = new ArrayList<Long>();
        var page = (ReadOutcome.Page) read.outcome().orElseThrow();
        page.partitions()
                .forEach(
                        partition -> values.add(partition.row(0).cell(0).value().longAt(0)));
        values.sort(null);
        return values;
    }

    @Tag("full")
    @Test
    @Tag("agent")
    void aTableIsOnAllNodesOfAnAkkaCluster() {
        aTableIsOnAllNodesAtOnceAndStaysWhenTheyStartAgain(MembershipKind.AKKA_CLUSTER);
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "AKKA_CLUSTER")
    void aTableIsOnAllNodesAtOnceAndStaysWhenTheyStartAgain(MembershipKind membership) {
        try (var ring = ring(membership)) {
            ring.runFor(Duration.ofSeconds(5));
            change(
                    ring,
                    "n1",
                    schema -> schema.withDefinition(Definitions.keyspace("cart", 3))
                            .withDefinition(Definitions.table("cart", "items", "")));
            write(ring, "n2");
            assertThat(read(ring, "n3")).hasSize(ROWS);

            ring.runFor(Duration.ofSeconds(30));
            for (var state : ring.nodeStates()) {
                assertThat(state.schema()).isEqualTo(ring.nodeStates().get(0).schema());
                assertThat(state.knowledge().otherSchema()).isEmpty();
            }
            ring.node("n2").crash();
            ring.runFor(Duration.ofMinutes(1));
            change(ring, "n1", schema -> schema.withDefinition(Definitions.keyspace("late", 1)));
            ring.node("n2").restart();
            ring.runFor(Duration.ofMinutes(1));

            assertThat(ring.nodeStates())
                    .hasSize(3)
                    .allSatisfy(
                            state -> assertThat(state.schema().keyspace("late")).isPresent());
            assertThat(read(ring, "n2")).hasSize(ROWS);
        }
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "AKKA_CLUSTER")
    void aNodeThatJoinsLearnsTheTablesAndGetsTheirRows(MembershipKind membership) {
        try (var ring = ring(membership)) {
            ring.runFor(Duration.ofSeconds(5));
            change(
                    ring,
                    "n1",
                    schema -> schema.withDefinition(Definitions.keyspace("cart", 3))
                            .withDefinition(Definitions.table("cart", "items", "")));
            write(ring, "n2");
            var node = Rings.add(ring, "n4");
            ring.runFor(Duration.ofSeconds(5));
            var joining = node.bootstrap();
            assertThat(ring.runUntil(joining::isDone, Duration.ofHours(1))).isTrue();
            ring.runFor(Duration.ofMinutes(1));

            assertThat(ring.nodeStates())
                    .hasSize(4)
                    .allSatisfy(state -> assertThat(state.schema().table(TABLE)).isPresent());
            for (var reader : List.of("n1", "n4")) {
                assertThat(read(ring, reader)).hasSize(ROWS);
            }
        }
    }
}
