package io.ringsim.storage.engine;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.ringsim.data.Bytes;
import io.ringsim.data.Cell;
import io.ringsim.data.Partition;
import io.ringsim.data.PartitionQuery;
import io.ringsim.data.Row;
import io.ringsim.data.Slice;
import io.ringsim.data.TableMetadata;
import io.ringsim.data.TableOptions;
import io.ringsim.ring.Partitioner;
import io.ringsim.runtime.Randomness;
import io.ringsim.spi.Tracing;
import io.ringsim.storage.disk.Disk;
import io.ringsim.storage.disk.SimulatedDisk;
import io.ringsim.storage.disk.SimulatedDiskSettings;
import io.ringsim.storage.sstable.SSTableWriter;
import io.ringsim.storage.table.CompactionSettings;
import io.ringsim.storage.table.ResourceLimits;
import io.ringsim.storage.table.SizeTiered;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/** Shows the effect of the sizes, thresholds and directories that a {@code storage-conf.xml} sets. */
class ResourceLimitsTest extends TableWorld {
    private static final int KIB = 1 << 10;
    private static final int MIB = 1 << 20;
    private static final int WIDE_ROWS = 400;
    private static final String DIRECTORY = "data/shop/orders";
    private static final TableOptions SMALL_CHUNKS =
            TableOptions.defaults().withCompression(TableOptions.Compression.NONE, 4 * KIB);

    private static ResourceLimits limits(int slice, int data, int index, long warning) {
        return new ResourceLimits(0, 0, slice, data, index, warning, new TreeMap<>());
    }

    private void startEmpty(ResourceLimits limits, TableOptions options) throws IOException {
        disk = SimulatedDisk.empty();
        start(disk, limits, options);
    }

    private void start(Disk on, ResourceLimits limits, TableOptions options) throws IOException {
        engine = StorageEngine.open(
                on,
                world.io(),
                world,
                Partitioner.MURMUR3,
                List.of(TableMetadata.standard(ORDERS.id()).withOptions(options)),
                EngineSettings.simulated()
                        .withSync(SyncMode.batch())
                        .withCompaction(new CompactionSettings(SizeTiered.defaults(), false, 0))
                        .withLimits(limits),
                SSTableWriter.Options.DEFAULT);
        orders = engine.table(ORDERS.id());
    }

    private static Bytes name(int row) {
        return Bytes.utf8("%04d".formatted(row));
    }

    /** Writes a partition of about 200 KB. */
    private void writeWide(int number) {
        for (int row = 0; row < WIDE_ROWS; row += 20) {
            var rows = IntStream.range(row, row + 20)
                    .mapToObj(each -> Row.of(name(each), Cell.live(COLUMN, 1, Bytes.utf8("v".repeat(500)))))
                    .toList();
            write(ORDERS.id(), Partition.of(key(number), rows));
        }
    }

    private long operationsOfFlush(int dataBuffer, int indexBuffer) throws IOException {
        startEmpty(limits(0, dataBuffer, indexBuffer, MIB), SMALL_CHUNKS.withColumnIndexSize(1));
        for (int i = 0; i < 4; i++) {
            writeWide(i);
        }
        long before = disk.operations();
        flush();
        long operations = disk.operations() - before;
        assertThat(all(orders)).hasSize(4).allMatch(partition -> partition.rowCount() == WIDE_ROWS);
        return operations;
    }

    @Test
    void smallerFlushBuffersNeedMoreWrites() throws IOException {
        long large = operationsOfFlush(MIB, MIB);

        assertThat(operationsOfFlush(8 * KIB, MIB)).isGreaterThan(large + 100);
        assertThat(operationsOfFlush(MIB, KIB)).isGreaterThan(large + 2);
    }

    /** Returns the simulated disk time of a query for one row of a wide partition. */
    private long costOfRead(int sliceBuffer, int columnIndexSize, Slice slice) throws IOException {
        startEmpty(limits(sliceBuffer, MIB, MIB, MIB), SMALL_CHUNKS.withColumnIndexSize(columnIndexSize));
        writeWide(1);
        flush();
        disk.takeCost();
        assertThat(orders.read(PartitionQuery.slice(ORDERS.id(), key(1), slice, 1), Tracing.NONE)
                        .rowCount())
                .isOne();
        return disk.takeCost();
    }

    @Test
    void aSliceReadsAheadByItsBufferSize() throws IOException {
        assertThat(costOfRead(128 * KIB, 64 * KIB, Slice.ALL)).isGreaterThan(4 * costOfRead(KIB, 64 * KIB, Slice.ALL));
    }

    @Test
    void aFinerColumnIndexReadsLessOfAWidePartition() throws IOException {
        var last = Slice.of(name(WIDE_ROWS - 1));

        assertThat(costOfRead(0, MIB, last)).isGreaterThan(4 * costOfRead(0, 4 * KIB, last));
    }

    @Test
    void compactionWarnsOfPartitionsAboveTheThreshold() throws IOException {
        startEmpty(limits(0, MIB, MIB, 100 * KIB), SMALL_CHUNKS);
        writeWide(1);
        flush();
        write(2, 5, 1);
        flush();
        var logger = (Logger) LoggerFactory.getLogger("io.ringsim.storage.table.CompactionTask");
        var log = new ListAppender<ILoggingEvent>();
        log.start();
        logger.addAppender(log);
        try {
            settled(orders::compactAll);
        } finally {
            logger.detachAppender(log);
        }

        assertThat(log.list)
                .extracting(ILoggingEvent::getFormattedMessage)
                .singleElement()
                .asString()
                .matches("Large row 0x6b657931 in shop.orders: 2\\d{5} bytes");
    }

    private boolean isCached(int number) throws IOException {
        var steps = new ArrayList<String>();
        orders.read(PartitionQuery.all(ORDERS.id(), key(number)), steps::add);
        return steps.contains("Row cache hit");
    }

    @Test
    void aRelativeRowCacheHoldsItsFractionOfThePartitions() throws IOException {
        var tenth = new TreeMap<>(Map.of(ORDERS.id(), new ResourceLimits.CacheFractions(0, 0.1)));
        startEmpty(new ResourceLimits(0, 0, 0, MIB, MIB, MIB, tenth), SMALL_CHUNKS);
        write(0, 30, 1);
        flush();
        for (int i = 0; i < 4; i++) {
            read(i);
        }

        assertThat(List.of(isCached(3), isCached(2), isCached(1), isCached(0)))
                .containsExactly(true, true, true, false);
    }

    private void start(List<SimulatedDisk> data, SimulatedDisk log) throws IOException {
        start(new MultiDirectoryDisk(List.copyOf(data), Optional.of(log)), ResourceLimits.defaults(), SMALL_CHUNKS);
    }

    private static long sstables(Disk directory) throws IOException {
        return directory.list(DIRECTORY).stream()
                .filter(name -> name.contains("Data"))
                .count();
    }

    @Test
    void sstablesAreSpreadOverTheDataDirectoriesAndSurviveACrash() throws IOException {
        var data = List.of(SimulatedDisk.empty(), SimulatedDisk.empty());
        var log = SimulatedDisk.empty();
        start(data, log);
        for (int i = 0; i < 2; i++) {
            write(10 * i, 10 * i + 10, 1);
            flush();
        }
        write(20, 30, 1);

        assertThat(List.of(sstables(data.get(0)), sstables(data.get(1)))).containsExactly(1L, 1L);
        assertThat(log.list("commitlog")).isNotEmpty();
        assertThat(data.get(0).list("commitlog")).isEmpty();

        var random = Randomness.of(1);
        var crashed = data.stream().map(each -> each.crash(random)).toList();
        start(crashed, log.crash(random));
        assertThat(all(orders)).hasSize(30);

        settled(orders::compactAll);
        assertThat(sstables(crashed.get(0)) + sstables(crashed.get(1))).isOne();
        assertThat(all(orders)).hasSize(30);
    }

    @Test
    void aNewSSTableGoesToTheDirectoryWithTheMostFreeSpace() throws IOException {
        var small = SimulatedDisk.empty(SimulatedDiskSettings.defaults().withCapacity(100 * MIB));
        var large = SimulatedDisk.empty();
        start(List.of(small, large), SimulatedDisk.empty());
        for (int i = 0; i < 2; i++) {
            write(10 * i, 10 * i + 10, 1);
            flush();
        }

        assertThat(List.of(sstables(small), sstables(large))).containsExactly(0L, 2L);
    }
}
