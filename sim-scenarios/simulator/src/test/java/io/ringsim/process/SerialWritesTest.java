package io.ringsim.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.client.ConditionalOutcome;
import io.ringsim.client.ConditionalOutcome.Decided;
import io.ringsim.client.ConsistencyLevel;
import io.ringsim.client.ReadOutcome;
import io.ringsim.data.Bytes;
import io.ringsim.data.Cell;
import io.ringsim.data.Key;
import io.ringsim.data.Mutation;
import io.ringsim.data.Partition;
import io.ringsim.data.PartitionQuery;
import io.ringsim.data.Row;
import io.ringsim.data.TableId;
import io.ringsim.network.simulated.LinkSet;
import io.ringsim.node.ClientCommand;
import io.ringsim.ring.Partitioner;
import io.ringsim.runtime.Randomness;
import io.ringsim.runtime.TestTier;
import io.ringsim.setup.RingSettings;
import io.ringsim.storage.engine.SyncMode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/**
 * Clients increment a value by compare-and-set while nodes crash and are partitioned. No two increments may succeed
 * from the same value, and a request must see every request that ended before it started. Run more seeds with
 * {@code -Dringsim.seeds=1000}.
 */
class SerialWritesTest {
    private static final int SEEDS = 6;
    private static final TableId TABLE = new TableId("ks", "t");
    private static final Key KEY = Key.of(Partitioner.MURMUR3, Bytes.utf8("number"));
    private static final Bytes ROW = Bytes.utf8("row");
    private static final PartitionQuery QUERY = PartitionQuery.forClusterings(TABLE, KEY, List.of(ROW));

    private record Add(PendingRequest<ConditionalOutcome> request) {
        private Optional<Long> from() {
            return request.outcome()
                    .filter(outcome -> outcome instanceof Decided decided && decided.applied())
                    .map(outcome -> number(((Decided) outcome).current()));
        }
    }

    private static long number(Partition partition) {
        return partition.rows().stream()
                .flatMap(row -> row.cells().stream())
                .mapToLong(cell -> cell.value().longAt(0))
                .sum();
    }

    private static Optional<Mutation> plusOne(Partition current, long timestamp) {
        var cell = Cell.live(Bytes.utf8("n"), timestamp, Bytes.ofLong(number(current) + 1));
        return Optional.of(Mutation.of(TABLE, Partition.of(KEY, Row.of(ROW, cell))));
    }

    @Test
    void areLinearizableUnderFaults() {
        int applied = 0;
        for (long seed : TestTier.seeds(SEEDS)) {
            applied += run(seed);
        }
        assertThat(applied).isGreaterThan(TestTier.count(SEEDS));
    }

    private static int run(long seed) {
        var settings = RingSettings.defaults().with(SyncMode.batch());
        try (var ring = Rings.of(3).rows(5, 100).seed(seed).settings(settings).start()) {
            var random = Randomness.of(seed).fork("clients");
            var adds = new ArrayList<Add>();
            var reads = new ArrayList<PendingRequest<ReadOutcome>>();
            for (int i = 0; i < 4; i++) {
                ask(ring, random, adds, reads, 12);
                var node = random.pick(List.copyOf(ring.nodes()));
                if (random.nextBoolean()) {
                    node.crash();
                    ask(ring, random, adds, reads, 6);
                    node.restart();
                } else {
                    var cut = ring.network().partition(LinkSet.around(List.of(node.id())));
                    ask(ring, random, adds, reads, 6);
                    cut.heal();
                }
                ring.runFor(Duration.ofSeconds(random.nextInt(30)));
            }
            ring.runFor(Duration.ofSeconds(20));
            check(seed, adds, reads);
            return (int) adds.stream().filter(add -> add.from().isPresent()).count();
        }
    }

    private static void ask(
            RunningRing ring, Randomness random, List<Add> adds, List<PendingRequest<ReadOutcome>> reads, int count) {
        for (int i = 0; i < count; i++) {
            var running = ring.nodes().stream().filter(RunningNode::isRunning).toList();
            var node = random.pick(running);
            if (random.withProbability(0.7)) {
                adds.add(new Add(node.ask(
                        ConditionalOutcome.class,
                        replyTo -> new ClientCommand.WriteIf(
                                QUERY,
                                SerialWritesTest::plusOne,
                                ConsistencyLevel.SERIAL,
                                ConsistencyLevel.ONE,
                                replyTo))));
            } else {
                reads.add(node.read(QUERY, ConsistencyLevel.SERIAL));
            }
            if (random.withProbability(
                    0.7)) { // otherwise the next request starts at the same instant, possibly on the same node
                ring.runFor(Duration.ofMillis(random.nextInt(300)));
            }
        }
    }

    private static void check(long seed, List<Add> adds, List<PendingRequest<ReadOutcome>> reads) {
        var done = adds.stream().filter(add -> add.from().isPresent()).toList();
        assertThat(done.stream().map(add -> add.from().orElseThrow()))
                .as("seed %d: numbers that were added to", seed)
                .doesNotHaveDuplicates();
        for (var add : done) {
            long after = add.from().orElseThrow() + 1;
            var ended = add.request().endedAt().orElseThrow();
            for (var later : done) {
                if (later.request().sentAt().compareTo(ended) > 0) {
                    assertThat(later.from().orElseThrow())
                            .as("seed %d: added to after %d was there at %s", seed, after, ended)
                            .isGreaterThanOrEqualTo(after);
                }
            }
            for (var read : reads) {
                if (read.sentAt().compareTo(ended) > 0
                        && read.outcome().orElse(null) instanceof ReadOutcome.Found found) {
                    assertThat(number(found.partition()))
                            .as("seed %d: read after %d was there at %s", seed, after, ended)
                            .isGreaterThanOrEqualTo(after);
                }
            }
        }
    }
}
