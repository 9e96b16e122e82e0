package io.ringsim.storage.sized;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringsim.data.TableId;
import io.ringsim.ring.Token.LongToken;
import io.ringsim.ring.TokenRange;
import io.ringsim.runtime.Randomness;
import io.ringsim.storage.Coverage;
import io.ringsim.storage.SizedData;
import io.ringsim.storage.WriteTimes;
import io.ringsim.storage.sized.SizedSSTable.Origin;
import io.ringsim.storage.table.SizeTiered;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

class CompactionPlanTest {
    private static final TableId TABLE = new TableId("shop", "orders");
    private static final SizeTiered TIERS = TableShape.DEFAULTS.tiers();
    private static final long MIB = 1 << 20;

    private final RunningRewrites rewrites = new RunningRewrites();

    /** The reference: it buckets all idle SSTables at once. */
    private static final class FullBucketing {
        private final List<List<SizedSSTable>> buckets;

        FullBucketing(SizedTable table, List<SizedSSTable> busy) {
            var idle = new ArrayList<>(table.sstables());
            idle.removeAll(busy);
            buckets = new ArrayList<>(TIERS.buckets(idle, SizedSSTable::bytes));
            buckets.removeIf(bucket -> bucket.size() < TIERS.minThreshold());
        }

        Optional<List<SizedSSTable>> start(long space) {
            for (var bucket : buckets) {
                int count = Math.min(bucket.size(), TIERS.maxThreshold());
                while (bytesOf(bucket.subList(0, count)) > space) {
                    count--;
                }
                if (count >= 2) {
                    var inputs = List.copyOf(bucket.subList(0, count));
                    bucket.subList(0, count).clear();
                    buckets.removeIf(rest -> rest.size() < TIERS.minThreshold());
                    return Optional.of(inputs);
                }
            }
            return Optional.empty();
        }

        long waitingBytes() {
            return buckets.stream().mapToLong(CompactionPlanTest::bytesOf).sum();
        }
    }

    private static long bytesOf(List<SizedSSTable> sstables) {
        return sstables.stream().mapToLong(SizedSSTable::bytes).sum();
    }

    private static SizedData data(long bytes) {
        var ranges = Coverage.of(List.of(new TokenRange(new LongToken(0), new LongToken(1000))));
        return SizedData.of(ranges, WriteTimes.PAST, bytes);
    }

    /** Returns up to twelve tiers, of which some are too small for a compaction, and some need several. */
    private static SizedTable randomTable(Randomness random) {
        var contents = new ArrayList<SizedData>();
        for (int tier = random.nextInt(12); tier >= 0; tier--) {
            long tierBytes = (16 * MIB) << tier;
            for (int count = random.nextInt(random.nextBoolean() ? 6 : 80); count > 0; count--) {
                contents.add(data(tierBytes + random.nextInt(8) * tierBytes / 8));
            }
        }
        random.shuffle(contents);
        return SizedTable.of(TABLE, contents);
    }

    private CompactionPlan planOf(SizedTable table, Compaction strategy) {
        var layout = SizedTables.layout(TABLE, TableShape.DEFAULTS.withCompaction(strategy), 0);
        return new CompactionPlan(
                table, layout, rewrites, WriteTimes.since(Long.MIN_VALUE), () -> new TimeWindows(table, layout));
    }

    static LongStream seeds() {
        return LongStream.range(0, 60);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void bucketingTheSmallestSSTablesGivesTheCompactionsAndBacklogsOfBucketingAll(long seed) {
        var random = Randomness.of(seed);
        var table = randomTable(random);
        if (random.nextBoolean()) {
            planOf(table, Compaction.SIZE_TIERED).start(Long.MAX_VALUE).ifPresent(rewrites::start);
        }
        var plan = planOf(table, Compaction.SIZE_TIERED);
        var reference = new FullBucketing(table, rewrites.inputs(TABLE));

        // The backlogs are read at the end, when later compactions have started.
        var backlogs = new ArrayList<>(List.of(plan.backlog()));
        var expected = new ArrayList<>(List.of(bytesOf(rewrites.inputs(TABLE)) + reference.waitingBytes()));
        for (int attempt = 0; attempt < 4 && rewrites.hasIdleThread(); attempt++) {
            long space = random.nextBoolean() ? Long.MAX_VALUE : random.nextInt(1_000) * MIB;
            var started = plan.start(space);
            started.ifPresent(rewrites::start);

            assertThat(started.map(Rewrite::inputs)).isEqualTo(reference.start(space));
            assertThat(plan.hasWaitingSSTables()).isEqualTo(reference.waitingBytes() > 0);
            backlogs.add(plan.backlog());
            expected.add(bytesOf(rewrites.inputs(TABLE)) + reference.waitingBytes());
        }

        assertThat(backlogs).map(backlog -> backlog.getAsLong()).isEqualTo(expected);
    }

    @ParameterizedTest
    @EnumSource
    void aGrowingSSTableWaitsForNoCompaction(Compaction strategy) {
        var table = SizedTable.empty(TABLE).with("flushes", data(MIB), Origin.GROWING);

        assertThat(planOf(table, strategy).hasWaitingSSTables()).isFalse();
    }
}
