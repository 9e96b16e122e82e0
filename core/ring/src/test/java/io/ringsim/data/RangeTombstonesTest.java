package io.ringsim.data;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.runtime.Randomness;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RangeTombstonesTest {
    private static final TableMetadata TABLE =
            TableMetadata.standard(new TableId("shop", "orders"), ComparatorType.UTF8);
    private static final Key KEY = RandomPartitions.key(1);
    private static final int COUNT = 10_000;

    private int comparisons;
    private final Comparator<Bytes> counting = (a, b) -> {
        comparisons++;
        return TABLE.comparator().compare(a, b);
    };

    private static RangeTombstone range(int from, int to, long timestamp) {
        var slice = new Slice(
                Position.before(Bytes.utf8("r" + (100_000 + from))), Position.before(Bytes.utf8("r" + (100_000 + to))));
        return new RangeTombstone(slice, new Deletion(timestamp, 1));
    }

    /** The strides give ascending, descending and scattered deletions. */
    @ParameterizedTest
    @ValueSource(ints = {1, COUNT - 1, 3_001})
    void aDeletionOrTheStartOfAReadComparesLogarithmicallyManyBounds(int stride) {
        var ranges = RangeTombstones.NONE;
        for (int i = 0; i < COUNT; i++) {
            int from = 2 * (i * stride % COUNT);
            ranges = ranges.merge(new RangeTombstones(List.of(range(from, from + 1, i))), counting);
        }
        assertThat(ranges.ranges()).hasSize(COUNT);
        assertThat(comparisons).isLessThan(50 * COUNT);

        comparisons = 0;
        assertThat(ranges.markers(Slice.ALL, /* reversed= */ true, counting)
                        .next()
                        .closes())
                .isTrue();
        assertThat(comparisons).isLessThan(50);
    }

    @Test
    void mergingOneByOneEqualsMergingIterators() {
        for (int seed = 0; seed < 50; seed++) {
            var random = Randomness.of(seed);
            var merged = Partition.empty(KEY);
            var sources = new ArrayList<UnfilteredRows>();
            for (int i = 0; i < 100; i++) {
                int from = random.nextInt(300);
                int length = 1 + random.nextInt(random.withProbability(0.1) ? 60 : 4);
                var update = Partition.deleted(KEY, range(from, from + length, random.nextInt(5)));
                merged = merged.merge(update, TABLE);
                sources.add(update.read(TABLE));
            }

            assertThat(merged).as("seed %d", seed).isEqualTo(Partition.of(UnfilteredRows.merge(sources, TABLE)));
        }
    }

    @Test
    void restrictingAnIteratorEqualsReadingItsSlices() {
        for (int seed = 0; seed < 1_000; seed++) {
            var random = new RandomPartitions(Randomness.of(seed), TABLE, 8);
            var whole = random.next(KEY).merge(random.next(KEY), TABLE);
            var split = random.name();
            var selected = List.of(random.slice());
            var slices = new ArrayList<>(Slice.between(selected, Position.BOTTOM, Position.before(split), counting));
            slices.addAll(Slice.between(selected, Position.after(split), Position.TOP, counting));
            var expected = new ArrayList<Unfiltered>();
            slices.forEach(
                    slice -> whole.read(slice, /* reversed= */ false, TABLE).forEachRemaining(expected::add));

            assertThat(whole.read(TABLE).restrictTo(slices, counting))
                    .toIterable()
                    .as("seed %d", seed)
                    .containsExactlyElementsOf(expected);
        }
    }
}
