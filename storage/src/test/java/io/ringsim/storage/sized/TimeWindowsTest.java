package io.ringsim.storage.sized;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.ringsim.data.TableId;
import io.ringsim.ring.Token.LongToken;
import io.ringsim.ring.TokenRange;
import io.ringsim.runtime.Randomness;
import io.ringsim.storage.Coverage;
import io.ringsim.storage.SizedData;
import io.ringsim.storage.WriteTimes;
import io.ringsim.storage.sized.SizedSSTable.Origin;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TimeWindowsTest {
    private static final TableId TABLE = new TableId("logs", "events");
    private static final long SPACE = 1L << 50;

    /** Without a load and writes, each write time from 0 on is a window of its own. */
    private static final TableLayout LAYOUT =
            SizedTables.layout(TABLE, TableShape.DEFAULTS.withCompaction(Compaction.TIME_WINDOW), 0);

    private static SizedFiles emptyFiles() {
        return new SizedFiles(new SizedRing(List.of(LAYOUT)), SizedTables.NODE, SizedStore.EMPTY);
    }

    private static Coverage tokens(long from, long to) {
        return Coverage.of(List.of(new TokenRange(new LongToken(from), new LongToken(to))));
    }

    private static SizedData data(int window, long bytes) {
        return SizedData.of(tokens(0, 1L << 60), WriteTimes.between(window, window + 1L), bytes);
    }

    private static long allocatedBytes() {
        return ((ThreadMXBean) ManagementFactory.getThreadMXBean()).getCurrentThreadAllocatedBytes();
    }

    /** Returns the bytes that the compactions allocate. Every other window has one streamed SSTable, which stays. */
    private static long workOfCompacting(int windows, int sstablesPerWindow) {
        var files = emptyFiles();
        for (int i = 0; i < windows; i++) {
            files.add(TABLE, Collections.nCopies(sstablesPerWindow, data(2 * i, 1_000)), Origin.STREAMED);
            files.add(TABLE, List.of(data(2 * i + 1, 1_000)), Origin.STREAMED);
        }

        long before = allocatedBytes();
        files.finishRewrites(
                SPACE,
                () -> files.takeBacklogs(
                        (table, backlog) -> assertThat(backlog.getAsLong()).isNotNegative()));
        long work = allocatedBytes() - before;

        assertThat(files.store().table(TABLE).sstables())
                .filteredOn(CompactionPlan::isNew)
                .hasSize(windows);
        return work;
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 40})
    void eightTimesTheWindowsTakeAboutEightTimesTheWork(int sstablesPerWindow) {
        int windows = 400 / sstablesPerWindow;
        workOfCompacting(1, sstablesPerWindow); // loads the classes

        long few = workOfCompacting(windows, sstablesPerWindow);

        assertThat(workOfCompacting(8 * windows, sstablesPerWindow)).isLessThan(16 * few);
    }

    /** The reference: it groups all SSTables at once. */
    private static List<List<SizedSSTable>> dueWindows(SizedFiles files) {
        var windows = new TreeMap<Long, List<SizedSSTable>>(Comparator.reverseOrder());
        for (var sstable : files.store().table(TABLE).smallestFirst()) {
            windows.computeIfAbsent(LAYOUT.windowOf(sstable.data()), any -> new ArrayList<>())
                    .add(sstable);
        }
        return windows.values().stream()
                .filter(window -> window.size() > 1 || window.getFirst().origin() == Origin.FLUSHED)
                .filter(window -> window.stream().anyMatch(sstable -> sstable.origin() != Origin.COMPACTED))
                .toList();
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5})
    void theWindowsFollowEachChangeOfTheTable(long seed) {
        var random = Randomness.of(seed);
        var origins = List.of(Origin.FLUSHED, Origin.STREAMED, Origin.COMPACTED);
        var files = emptyFiles();
        for (int step = 0; step < 100; step++) {
            var data = data(step / 4 + random.nextInt(8), 1_000 + random.nextInt(5));
            if (files.isRewriting()) {
                files.copy(files.rewrites().bytesUntilNextCompletion());
                files.completeRewrites();
            }
            files.abandonRewrites();
            switch (random.nextInt(8)) {
                case 0 -> files.expire(TABLE, step / 4 - 2);
                case 1 -> files.removeRanges(TABLE, tokens(0, (step + 1L) << 50));
                case 2 -> files.write(TABLE, data);
                case 3 -> files.add(TABLE, Collections.nCopies(70, data), Origin.STREAMED);
                default -> files.add(TABLE, List.of(data), origins.get(random.nextInt(3)));
            }
            files.add(TABLE, List.of(), Origin.STREAMED); // has the backlog reported
            var due = dueWindows(files);
            var backlogs = new ArrayList<Long>();

            files.startRewrites(SPACE);
            files.takeBacklogs((table, backlog) -> backlogs.add(backlog.getAsLong()));

            var waiting = due.stream().flatMap(List::stream).toList();
            var started = files.rewrites().inputs(TABLE);
            assertThat(backlogs)
                    .containsExactly(
                            waiting.stream().mapToLong(SizedSSTable::bytes).sum());
            assertThat(waiting.stream().filter(started::contains)).containsExactlyElementsOf(started);
            assertThat(started.stream().findFirst()).isEqualTo(waiting.stream().findFirst());
        }
    }
}
