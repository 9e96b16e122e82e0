package io.ringsim.process;

import static io.ringsim.client.ConsistencyLevel.ALL;
import static io.ringsim.client.ConsistencyLevel.QUORUM;
import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.data.Bytes;
import io.ringsim.data.Cell;
import io.ringsim.data.Key;
import io.ringsim.data.Mutation;
import io.ringsim.data.Partition;
import io.ringsim.data.Row;
import io.ringsim.data.TableId;
import io.ringsim.hardware.RowsNodeDisk;
import io.ringsim.operation.Operation;
import io.ringsim.operation.Repair;
import io.ringsim.ring.Partitioner;
import io.ringsim.ring.TokenRange;
import io.ringsim.setup.RingSettings;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Repairs a keyspace in which one table is corrupt on two of three replicas, which do not salvage it. */
@Tag("full")
class PartialRepairTest {
    private static final List<String> NODES = List.of("n1", "n2", "n3");
    private static final List<String> HEALTHY = List.of("a", "z");
    private static final Key KEY = Key.of(
            Partitioner.MURMUR3, Bytes.wrap(ByteBuffer.allocate(4).putInt(1).array()));

    private static TableId id(CqlRing cql, String table) {
        return cql.ring.nodeStates().get(0).schema().tables().stream()
                .map(definition -> definition.metadata().id())
                .filter(id -> id.table().equals(table))
                .findFirst()
                .orElseThrow();
    }

    private static RowsNodeDisk disk(CqlRing cql, String node) {
        return (RowsNodeDisk) cql.ring.node(node).disk();
    }

    private static long repairedAt(CqlRing cql, String node, String table) {
        var minimum = Partitioner.MURMUR3.minimum();
        var ring = List.of(new TokenRange(minimum, minimum));
        return disk(cql, node)
                .readTable(
                        id(cql, table), store -> Optional.of(store.purgeBounds().unrepairedSinceSeconds(ring)))
                .orElseThrow()
                .orElseThrow();
    }

    /** The scheduled repair is that of the primary range. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theOtherTablesAreRepairedAndRecordedAndTheRepairFails(boolean isPrimaryRange) {
        var defaults = RingSettings.defaults();
        var tuning = defaults.tuning().with(defaults.engine().withSalvagesCorruptTables(false));
        try (var cql = new CqlRing(defaults.with(tuning), 1)) {
            HEALTHY.forEach(table -> cql.define("CREATE TABLE ks." + table + " (p int PRIMARY KEY)"));
            cql.withoutN3(
                    () -> HEALTHY.forEach(table -> cql.execute("INSERT INTO ks." + table + " (p) VALUES (1)", QUORUM)));
            // The quarantined table cannot flush this write.
            var row = Row.of(Bytes.utf8("r"), Cell.live(Bytes.utf8("c"), 1, Bytes.utf8("v")));
            var write = cql.ring.node("n1").write(Mutation.of(id(cql, "t"), Partition.of(KEY, row)), ALL);
            cql.ring.runUntil(write::isDone, Duration.ofMinutes(1));
            for (var node : List.of("n1", "n2")) {
                assertThat(disk(cql, node).corruptSSTables(100)).isPositive();
            }
            cql.execute("INSERT INTO ks.a (p) VALUES (2)", ALL);
            long start = cql.ring.clock().instant().getEpochSecond();

            for (var node : isPrimaryRange ? NODES : List.of("n3")) {
                var repair = isPrimaryRange ? Repair.of(node).withPrimaryRange() : Repair.of(node);
                var outcome = cql.operate(node, repair);
                assertThat(outcome).isInstanceOf(Operation.Failed.class);
                assertThat(outcome.reason()).contains("ks.t");
            }

            for (var table : HEALTHY) {
                assertThat(disk(cql, "n3")
                                .read(id(cql, table), KEY)
                                .orElseThrow()
                                .rows())
                        .hasSize(1);
                assertThat(NODES).allMatch(node -> repairedAt(cql, node, table) >= start);
            }
            assertThat(repairedAt(cql, "n3", "t")).isLessThan(start);
        }
    }
}
