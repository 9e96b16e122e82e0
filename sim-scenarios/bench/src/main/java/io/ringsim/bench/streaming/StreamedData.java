package io.ringsim.bench.streaming;

import io.ringsim.bench.harness.Quiet;
import io.ringsim.bench.storage.PutCase;
import io.ringsim.bench.storage.SampleRows;
import io.ringsim.data.Bytes;
import io.ringsim.data.Cell;
import io.ringsim.data.Key;
import io.ringsim.data.Partition;
import io.ringsim.data.Row;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.Partitioner;
import io.ringsim.ring.TokenRange;
import io.ringsim.ring.movement.Transfer;
import io.ringsim.storage.engine.EngineSettings;
import io.ringsim.storage.engine.StorageEngine;
import io.ringsim.storage.sstable.SSTableOrigin;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/** Generates SSTables of incompressible 1 KiB rows, so that the size on disk equals the size of the data. */
final class StreamedData {
    private static final int KEY_BYTES = 16;
    private static final int VALUE_BYTES = 1 << 10;
    private static final Bytes COLUMN = Bytes.utf8("v");

    private StreamedData() {}

    /** Returns host settings with compaction disabled, so that the SSTables stay unchanged. */
    static StreamingHost.Settings settings() {
        return StreamingHost.Settings.of(
                Quiet.CONFIG,
                List.of(SampleRows.TABLE),
                EngineSettings.defaults().withCompaction(PutCase.NO_COMPACTION));
    }

    /** Returns the transfers of the given ranges from one node to another. */
    static List<Transfer> transfers(String from, String to, List<TokenRange> ranges) {
        return ranges.stream()
                .map(range -> new Transfer(SampleRows.TABLE.id().keyspace(), range, new NodeId(from), new NodeId(to)))
                .toList();
    }

    /** Adds SSTables of about the given size each to a storage engine. */
    static void write(StorageEngine engine, int sstableCount, long bytes) {
        var table = engine.table(SampleRows.TABLE.id());
        int rowsPerSSTable = (int) (bytes / (KEY_BYTES + VALUE_BYTES));
        try {
            for (int i = 0; i < sstableCount; i++) {
                var random = new SplittableRandom(i);
                var keys = IntStream.range(0, rowsPerSSTable)
                        .mapToObj(any -> Key.of(Partitioner.MURMUR3, randomBytes(random, KEY_BYTES)))
                        .sorted()
                        .toList();
                var writer = table.newIngestWriter(rowsPerSSTable);
                for (var key : keys) {
                    var value = randomBytes(random, VALUE_BYTES);
                    var partition = Partition.of(key, Row.of(COLUMN, Cell.live(COLUMN, 1, value)));
                    writer.append(partition.read(SampleRows.TABLE));
                }
                table.ingest(List.of(writer.finish(SSTableOrigin.NONE)));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Bytes randomBytes(SplittableRandom random, int length) {
        var bytes = new byte[length];
        random.nextBytes(bytes);
        return Bytes.wrap(bytes);
    }

    /** Returns the {@code Data.db} files below a node's directory. */
    static List<Path> files(Path directory) {
        try (var paths = Files.walk(directory)) {
            return paths.filter(path -> path.toString().endsWith("Data.db"))
                    .sorted()
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
