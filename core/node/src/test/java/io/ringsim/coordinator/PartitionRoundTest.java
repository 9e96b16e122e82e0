package io.ringsim.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.client.ReadOutcome;
import io.ringsim.data.Bytes;
import io.ringsim.data.ComparatorType;
import io.ringsim.data.Deletion;
import io.ringsim.data.Key;
import io.ringsim.data.LimitedPartition;
import io.ringsim.data.Partition;
import io.ringsim.data.PartitionQuery;
import io.ringsim.data.RandomPartitions;
import io.ringsim.data.Rejection;
import io.ringsim.data.Row;
import io.ringsim.data.Slice;
import io.ringsim.data.TableId;
import io.ringsim.data.TableMetadata;
import io.ringsim.data.UnfilteredRows;
import io.ringsim.ring.NodeId;
import io.ringsim.runtime.Randomness;
import io.ringsim.runtime.TestTier;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Partition reads in windows, from replicas that hold different data and have a tiny size limit. */
class PartitionRoundTest {
    private static final TableMetadata TABLE =
            TableMetadata.standard(new TableId("shop", "orders"), ComparatorType.UTF8);
    private static final Key KEY = RandomPartitions.key(1);
    private static final NodeId N1 = new NodeId("n1");
    private static final long NOW = 1_000_000;
    private static final long SIZE_LIMIT = 1 << 20;

    private int windows;

    @Tag("full")
    @Test
    void theWindowsAddUpToTheMergedDataOfAllReplicas() {
        int seeds = TestTier.count(5_000);
        for (int seed = 0; seed < seeds; seed++) {
            var random = Randomness.of(seed);
            var partitions = new RandomPartitions(random, TABLE, 30);
            var replicas = new TreeMap<NodeId, Partition>();
            List.of("n1", "n2", "n3").forEach(name -> replicas.put(new NodeId(name), Partition.empty(KEY)));
            for (int write = 0; write < 8; write++) {
                var written = partitions.next(KEY);
                replicas.replaceAll((node, held) -> random.withProbability(0.6) ? held.merge(written, TABLE) : held);
            }
            var slice = random.nextBoolean() ? Slice.ALL : partitions.slice();
            var query = new PartitionQuery(
                    TABLE.id(), KEY, List.of(slice), List.of(), random.nextBoolean(), 1 + random.nextInt(8));
            var all = replicas.values().stream().reduce(Partition.empty(KEY), (a, b) -> a.merge(b, TABLE));
            var expected = liveRows(limited(all, query, Long.MAX_VALUE).partition());

            var found = read(replicas, query, 1 + random.nextInt(400));

            assertThat(liveRows(found)).as("seed %d", seed).isEqualTo(expected);
        }
        assertThat(windows).isGreaterThan(seeds);
    }

    private Partition read(SortedMap<NodeId, Partition> replicas, PartitionQuery query, long maxBytes) {
        ReadRound round = PartitionRound.first(query, TABLE, /* tombstoneThreshold= */ 0);
        for (int rounds = 0; rounds < 1_000; rounds++) {
            var asked = ((StorageMessage.Read) round.request(1)).query();
            for (var replica : replicas.entrySet()) {
                var answer = limited(replica.getValue(), asked, maxBytes);
                var rejection = new Rejection.ReadTooLarge(0, SIZE_LIMIT, 1, answer.last());
                round = answer.isCut()
                        ? round.withRejection(replica.getKey(), rejection).orElseThrow()
                        : round.withResponse(replica.getKey(), new StorageMessage.Rows(1, answer.partition()));
            }
            var next = round.shortReadRetry(NOW);
            if (next.isEmpty()) {
                var merged = round.merge(NOW, List.of());
                if (merged.next().isEmpty()) {
                    return ((ReadOutcome.Found) merged.outcome()).partition();
                }
                windows++;
                next = merged.next();
            }
            round = next.get();
        }
        throw new AssertionError("the read does not end");
    }

    private static LimitedPartition limited(Partition held, PartitionQuery query, long maxBytes) {
        var rows = held.read(query.slices().get(0), query.reversed(), TABLE);
        var shown = UnfilteredRows.merge(List.of(rows, UnfilteredRows.empty(KEY, query.reversed())), TABLE);
        return LimitedPartition.of(shown, List.of(), query.limit(), maxBytes, NOW, TABLE.comparator());
    }

    private static List<String> liveRows(Partition partition) {
        return partition.rows().stream()
                .filter(row -> row.isLive(NOW))
                .map(row -> row.clustering().toUtf8()
                        + row.cells().stream().filter(cell -> cell.isLive(NOW)).toList())
                .toList();
    }

    private static boolean continuesAfter(Rejection rejection, int threshold) {
        return PartitionRound.first(PartitionQuery.all(TABLE.id(), KEY), TABLE, threshold)
                .withRejection(N1, rejection)
                .isPresent();
    }

    @Test
    void aReadContinuesOnlyPastTombstonesBelowTheThresholdOfAReplicaThatSaysWhereItStopped() {
        var last = Optional.of(Bytes.utf8("m"));
        var tombstones = new Rejection.ReadTooLarge(1, SIZE_LIMIT, 500, last);

        assertThat(continuesAfter(tombstones, 0)).isTrue();
        assertThat(continuesAfter(tombstones, 500)).isTrue();
        assertThat(continuesAfter(tombstones, 499)).isFalse();
        assertThat(continuesAfter(new Rejection.ReadTooLarge(500, SIZE_LIMIT, 1, last), 0))
                .isFalse();
        assertThat(continuesAfter(new Rejection.ReadTooLarge(0, SIZE_LIMIT, 0, Optional.empty()), 0))
                .isFalse();
    }

    @Test
    void theResultHoldsOnlyTheTombstonesOfTheLastWindow() {
        var rows = new ArrayList<Row>();
        for (int i = 100; i < 200; i++) {
            rows.add(Row.deleted(Bytes.utf8("r" + i), new Deletion(1, NOW)));
        }
        var replicas = new TreeMap<>(Collections.singletonMap(N1, Partition.of(KEY, rows)));

        assertThat(read(replicas, PartitionQuery.all(TABLE.id(), KEY), 280).rowCount())
                .isLessThanOrEqualTo(10);
    }
}
