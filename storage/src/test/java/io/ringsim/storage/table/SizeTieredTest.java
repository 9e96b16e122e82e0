package io.ringsim.storage.table;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.runtime.Randomness;
import io.ringsim.storage.PersistentMap;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.ToLongFunction;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SizeTieredTest {
    private static List<List<Long>> search(SizeTiered tiers, List<Long> sorted, ToLongFunction<Long> sizeOf) {
        PersistentMap<Integer, Long> sizes = PersistentMap.summing(Integer::compare, Long::longValue);
        for (long size : sorted) {
            sizes = sizes.with(sizes.size(), size);
        }
        return tiers.searchBuckets(sizes.values(), sizeOf, sizes::sumOfFirst);
    }

    /** The sizes are so small that the rounding of the averages matters. */
    @ParameterizedTest
    @CsvSource({"0.5, 1.5, 0", "0.5, 1.5, 50", "0.9, 1.1, 10", "0.2, 0.8, 10", "1, 2, 0", "1.2, 3, 10"})
    void theSearchFindsTheBucketsOfTheScan(double low, double high, long minSize) {
        var tiers = new SizeTiered(4, 32, low, high, minSize);
        var random = Randomness.of(1);
        for (int round = 0; round < 200; round++) {
            int bound = 4 << random.nextInt(16);
            var sizes = LongStream.generate(() -> random.nextInt(bound))
                    .limit(random.nextInt(80))
                    .sorted()
                    .boxed()
                    .toList();

            assertThat(search(tiers, sizes, Long::longValue)).isEqualTo(tiers.buckets(sizes, Long::longValue));
        }
    }

    @Test
    void theSearchReadsFewOfManySSTablesOfEverySize() {
        var sizes = LongStream.range(1, 20_000).map(size -> size << 20).boxed().toList();
        var reads = new AtomicInteger();

        var buckets = search(SizeTiered.defaults(), sizes, size -> {
            reads.incrementAndGet();
            return size;
        });

        assertThat(buckets).isEqualTo(SizeTiered.defaults().buckets(sizes, Long::longValue));
        assertThat(reads).hasValueLessThan(sizes.size() / 4);
    }
}
