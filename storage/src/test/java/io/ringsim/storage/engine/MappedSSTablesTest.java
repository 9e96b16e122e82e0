package io.ringsim.storage.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ringsim.data.Bytes;
import io.ringsim.data.Cell;
import io.ringsim.data.Deletion;
import io.ringsim.data.Key;
import io.ringsim.data.Liveness;
import io.ringsim.data.Mutation;
import io.ringsim.data.Partition;
import io.ringsim.data.PartitionQuery;
import io.ringsim.data.Row;
import io.ringsim.data.TableId;
import io.ringsim.data.TableMetadata;
import io.ringsim.data.TableOptions;
import io.ringsim.data.TableOptions.Compression;
import io.ringsim.ring.Partitioner;
import io.ringsim.ring.TokenRange;
import io.ringsim.spi.Tracing;
import io.ringsim.storage.disk.CorruptFileException;
import io.ringsim.storage.disk.RealDisk;
import io.ringsim.storage.sstable.Component;
import io.ringsim.storage.sstable.ContentSource;
import io.ringsim.storage.table.CompactionSettings;
import io.ringsim.storage.table.FlushReason;
import io.ringsim.storage.table.RangeScan;
import io.ringsim.storage.table.Selection;
import io.ringsim.storage.table.TableStore;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The lifetime of the memory maps of SSTables, on real files. */
@Tag("full")
@Timeout(300)
class MappedSSTablesTest {
    private static final TableId TABLE = new TableId("shop", "orders");
    private static final TokenRange ALL = new TokenRange(Partitioner.MURMUR3.minimum(), Partitioner.MURMUR3.minimum());
    private static final int COMPACTIONS = 4;
    private static final int PIECE_BYTES = 8 << 10;

    /** The table's content in token order. Two rows are so large that their cells are read lazily. */
    private static final List<Partition> PARTITIONS = IntStream.range(0, 300)
            .mapToObj(number -> partition(number, /* cells= */ number < 2 ? 1_000 : 1))
            .sorted(Comparator.comparing(Partition::key))
            .toList();

    private interface Reader {
        void read() throws IOException;
    }

    @TempDir
    private Path directory;

    @ParameterizedTest
    @EnumSource(Compression.class)
    void readsAndStreamsSurviveTheCompactionsThatDeleteTheirSSTables(Compression compression) throws Exception {
        try (var opened = open(compression)) {
            var table = opened.engine().table(TABLE);
            var readBefore = readAll(table);

            // One at a time, or the references of one reader would protect the others.
            compactDuring(table, () -> assertThat(readAll(table)).isEqualTo(PARTITIONS));
            compactDuring(
                    table,
                    () -> assertThat(table.scan(RangeScan.of(ALL, PARTITIONS.size())))
                            .isEqualTo(PARTITIONS));
            compactDuring(table, () -> stream(table, /* isEntire= */ false));
            compactDuring(table, () -> stream(table, /* isEntire= */ true));
            compactDuring(table, () -> readAfterRelease(table));

            assertThat(readBefore).isEqualTo(PARTITIONS);
            assertThat(dataFiles()).hasSize(1);
        }
    }

    @Test
    void aCancelledStreamDoesNotReportItsDeletedSSTableAsCorrupt() throws IOException {
        try (var opened = open(Compression.LZ4)) {
            var table = opened.engine().table(TABLE);
            var source = table.liveSSTables().getFirst().entireSource();

            RealWorldEngine.<Long>await(table::compactAll);

            assertThatThrownBy(() -> source.read(0, (int) source.length()))
                    .isExactlyInstanceOf(IOException.class)
                    .hasMessageEndingWith("was deleted after its stream had ended");
        }
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void theLastReferenceUnmapsAnSSTable() throws IOException {
        try (var opened = open(Compression.LZ4)) {
            var table = opened.engine().table(TABLE);
            ContentSource source;
            try (var selection = table.select(List.of(ALL))) {
                var part = selection.parts().getFirst();
                source = part.sstable().source(part.sections());
                RealWorldEngine.<Long>await(table::compactAll);

                assertThat(receive(table, source)).isEqualTo(PARTITIONS);
                assertThat(mappings())
                        .anyMatch(line -> line.endsWith(part.sstable().path(Component.DATA)));
            }

            assertThat(mappings()).noneMatch(line -> line.endsWith("(deleted)"));
            assertThatThrownBy(() -> source.read(0, (int) source.length())).isInstanceOf(IOException.class);
        }
        assertThat(mappings()).isEmpty();
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void aFileThatIsNeverClosedIsUnmappedOnceItIsUnreachable() throws Exception {
        Files.write(directory.resolve("file"), new byte[1]);
        RealDisk.at(directory).openRead("file").readMapped(ByteBuffer.allocate(1), 0);

        for (int attempt = 0; attempt < 500 && !mappings().isEmpty(); attempt++) {
            System.gc();
            Thread.sleep(20);
        }

        assertThat(mappings()).isEmpty();
    }

    /** A truncation causes the same signal as a device error. */
    @Test
    @EnabledOnOs(OS.LINUX)
    void aFaultInTheMapFailsTheRead() throws IOException {
        try (var opened = open(Compression.NONE)) {
            var table = opened.engine().table(TABLE);
            var scanner = table.liveSSTables().getFirst().scan(List.of());
            scanner.next();
            try (var file = FileChannel.open(dataFiles().getFirst(), StandardOpenOption.WRITE)) {
                file.truncate(0);
            }

            assertThatThrownBy(() -> scanner.forEachRemaining(Partition::of))
                    .isInstanceOf(UncheckedIOException.class)
                    .hasMessageContaining("I/O error while reading a memory-mapped file");
        }
    }

    /** Opens an engine whose table has all partitions in one SSTable, and no caches. */
    private RealWorldEngine open(Compression compression) throws IOException {
        var options = TableOptions.defaults().withCaches(0, 0).withCompression(compression, 4 << 10);
        var manual = new CompactionSettings(
                CompactionSettings.defaults().strategy(), /* automatic= */ false, /* throughput= */ 0);
        var opened = new RealWorldEngine(
                RealDisk.at(directory),
                List.of(TableMetadata.standard(TABLE).withOptions(options)),
                EngineSettings.defaults().withSync(SyncMode.periodic()).withCompaction(manual));
        for (var partition : PARTITIONS) {
            opened.engine().applyAndWait(Mutation.of(TABLE, partition));
        }
        RealWorldEngine.<Long>await(then -> opened.engine().tables().flush(FlushReason.USER_FORCED, then));
        return opened;
    }

    private static Partition partition(int number, int cells) {
        var value = Bytes.utf8("%05d".formatted(number).repeat(40));
        var columns = IntStream.range(0, cells)
                .mapToObj(column -> Cell.live(Bytes.utf8("%04d".formatted(column)), 1, value))
                .toList();
        var row = Row.of(Bytes.utf8("row"), Liveness.NONE, Deletion.LIVE, columns);
        return Partition.of(Key.of(Partitioner.MURMUR3, Bytes.utf8("k" + number)), row);
    }

    /** Repeats a reader until another thread has replaced the table's SSTable several times. */
    private static void compactDuring(TableStore table, Reader reader) throws Exception {
        try (var pool = Executors.newSingleThreadExecutor()) {
            var compactions = pool.submit(() -> {
                for (int i = 0; i < COMPACTIONS; i++) {
                    RealWorldEngine.<Long>await(table::compactAll);
                }
            });
            do {
                reader.read();
            } while (!compactions.isDone());
            compactions.get();
        }
    }

    private static Partition read(TableStore table, Key key) throws IOException {
        return table.read(PartitionQuery.all(TABLE, key), Tracing.NONE);
    }

    private static List<Partition> readAll(TableStore table) throws IOException {
        var partitions = new ArrayList<Partition>();
        for (var partition : PARTITIONS) {
            partitions.add(read(table, partition.key()));
        }
        return partitions;
    }

    private static void stream(TableStore table, boolean isEntire) throws IOException {
        try (var selection = table.select(List.of(ALL))) {
            var source = isEntire ? selection.parts().getFirst().sstable().entireSource() : sectionsOf(selection);
            assertThat(receive(table, source)).isEqualTo(PARTITIONS);
        }
    }

    private static ContentSource sectionsOf(Selection selection) throws IOException {
        var part = selection.parts().getFirst();
        return part.sstable().source(part.sections());
    }

    /** Reads like the sender of a cancelled stream, whose reference is gone. Each read is right or fails. */
    private static void readAfterRelease(TableStore table) throws IOException {
        ContentSource source;
        Bytes expected;
        try (var selection = table.select(List.of(ALL))) {
            source = sectionsOf(selection);
            expected = sectionsOf(selection).read(0, (int) source.length());
        }
        try {
            assertThat(source.read(0, expected.size())).isEqualTo(expected);
        } catch (IOException closed) {
            assertThat(closed).isNotInstanceOf(CorruptFileException.class);
        }
    }

    /** Streams a file piece by piece into a new SSTable, and returns its partitions. */
    private static List<Partition> receive(TableStore table, ContentSource source) throws IOException {
        try (var receiver = table.beginReceiving()) {
            for (long offset = 0; offset < source.length(); offset += PIECE_BYTES) {
                var piece = source.read(offset, (int) Math.min(PIECE_BYTES, source.length() - offset));
                receiver.append(ByteBuffer.wrap(piece.toArray()));
            }
            var received = receiver.finish();
            try {
                var partitions = new ArrayList<Partition>();
                received.scan(List.of()).forEachRemaining(rows -> partitions.add(Partition.of(rows)));
                return partitions;
            } finally {
                received.markObsolete();
                received.release();
            }
        }
    }

    private List<Path> dataFiles() throws IOException {
        try (var files = Files.walk(directory)) {
            return files.filter(file -> file.toString().endsWith(Component.DATA.suffix()))
                    .toList();
        }
    }

    /** Returns the memory maps that this process has of the engine's files. */
    private List<String> mappings() throws IOException {
        var root = directory.toRealPath().toString();
        return Files.readAllLines(Path.of("/proc/self/maps")).stream()
                .filter(line -> line.contains(root))
                .toList();
    }
}
