package io.ringsim.coordinator;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.client.ReadOutcome;
import io.ringsim.data.ComparatorType;
import io.ringsim.data.Key;
import io.ringsim.data.Partition;
import io.ringsim.data.RandomPartitions;
import io.ringsim.data.RangePage;
import io.ringsim.data.RangeQuery;
import io.ringsim.data.TableId;
import io.ringsim.data.TableMetadata;
import io.ringsim.data.UnfilteredRows;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Partitioner;
import io.ringsim.runtime.Randomness;
import io.ringsim.runtime.TestTier;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Paged range reads from replicas that hold different data. */
@Tag("full")
class RangeRoundTest {
    private static final TableMetadata TABLE =
            TableMetadata.standard(new TableId("shop", "orders"), ComparatorType.UTF8);
    private static final long NOW = 1_000_000;

    @Test
    void thePagesAddUpToTheMergedDataOfAllReplicas() {
        for (int seed = 0; seed < TestTier.count(2_000); seed++) {
            var random = Randomness.of(seed);
            var partitions = new RandomPartitions(random, TABLE, 8);
            var replicas = new TreeMap<NodeId, NavigableMap<Key, Partition>>();
            var all = new TreeMap<Key, Partition>();
            for (int i = 1; i <= 3; i++) {
                var known = new TreeMap<Key, Partition>();
                for (int key = random.nextInt(2); key < 6; key += 1 + random.nextInt(2)) {
                    known.put(RandomPartitions.key(key), shown(partitions.next(RandomPartitions.key(key))));
                }
                known.forEach((key, partition) -> all.merge(key, partition, (a, b) -> a.merge(b, TABLE)));
                replicas.put(new NodeId("n" + i), known);
            }
            int perPartition = random.withProbability(0.3) ? 1 + random.nextInt(3) : Integer.MAX_VALUE;
            var ring = RangeQuery.all(TABLE.id(), Partitioner.MURMUR3, 1 + random.nextInt(6));
            var query = new RangeQuery(
                    ring.table(),
                    ring.range(),
                    ring.after(),
                    ring.slices(),
                    ring.columns(),
                    perPartition,
                    ring.limit());

            var expected = new ArrayList<String>();
            all.forEach((key, partition) -> expected.addAll(rows(shown(partition), 0, perPartition)));

            assertThat(pages(replicas, query)).as("seed %d", seed).isEqualTo(expected);
        }
    }

    private static List<String> pages(SortedMap<NodeId, NavigableMap<Key, Partition>> replicas, RangeQuery query) {
        var found = new ArrayList<String>();
        for (var next = Optional.of(query); next.isPresent(); ) {
            var asked = next.get();
            ReadRound round = RangeRound.first(asked, asked.limit(), TABLE);
            for (var replica : replicas.entrySet()) {
                var request = (StorageMessage.ReadRange) round.request(1);
                round = round.withResponse(
                        replica.getKey(), new StorageMessage.Page(1, answer(replica.getValue(), request.query())));
            }
            var merged = round.merge(NOW, List.copyOf(replicas.keySet()));
            merged.repairs()
                    .forEach((replica, missing) -> missing.forEach(mutation -> requireNonNull(replicas.get(replica))
                            .merge(
                                    mutation.key(),
                                    mutation.updates().get(0).partition(),
                                    (a, b) -> shown(a.merge(b, TABLE)))));
            var page = (ReadOutcome.Page) merged.outcome();
            int before = found.size();
            for (var partition : page.partitions()) {
                found.addAll(rows(partition, asked.rowsBefore(partition.key()), Integer.MAX_VALUE));
            }
            assertThat(page.rows()).isEqualTo(found.size() - before).isLessThanOrEqualTo(asked.limit());
            next = page.next();
        }
        return found;
    }

    private static RangePage answer(NavigableMap<Key, Partition> known, RangeQuery query) {
        var from = query.after()
                .map(place -> known.tailMap(place.key(), place.clustering().isPresent()))
                .orElse(known);
        var partitions = new ArrayList<UnfilteredRows>();
        from.values().forEach(partition -> partitions.add(partition.read(TABLE)));
        return RangePage.of(partitions.iterator(), query, TABLE, NOW);
    }

    private static List<String> rows(Partition partition, int before, int limit) {
        var live = partition.rows().stream()
                .filter(row -> row.isLive(NOW))
                .map(row -> partition.key().bytes().toUtf8() + " "
                        + row.clustering().toUtf8() + " "
                        + row.cells().stream().filter(cell -> cell.isLive(NOW)).toList())
                .limit(limit)
                .toList();
        return live.isEmpty() && before == 0 && partition.staticRow().isLive(NOW)
                ? List.of(partition.key().bytes().toUtf8() + " static")
                : live;
    }

    private static Partition shown(Partition partition) {
        return Partition.of(UnfilteredRows.merge(
                List.of(partition.read(TABLE), UnfilteredRows.empty(partition.key(), false)), TABLE));
    }
}
