package io.ringsim.storage.sized;

import io.ringsim.data.TableId;
import io.ringsim.ring.NodeId;
import io.ringsim.runtime.Randomness;
import io.ringsim.storage.Coverage;
import io.ringsim.storage.SizedData;
import io.ringsim.storage.StreamableFile;
import io.ringsim.storage.WriteTimes;
import io.ringsim.storage.disk.DiskQueue;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Creates size-only tables and their disks. */
public final class SizedTables {
    static final NodeId NODE = new NodeId("n1");

    private SizedTables() {}

    /** Returns a table of equal SSTables. */
    public static SizedTable evenly(TableId id, long bytes, int sstables, Coverage ranges) {
        var data = SizedData.of(ranges, WriteTimes.PAST, bytes);
        var contents = new ArrayList<SizedData>();
        for (int i = 0; i < sstables; i++) {
            contents.add(data.first((i + 1.0) / sstables).minus(data.first((double) i / sstables)));
        }
        return SizedTable.of(id, contents);
    }

    static TableLayout layout(TableId id, TableShape shape, long load) {
        return new TableLayout(
                id, shape, new TableLayout.Writes(1024, 0, 3), Map.of(NODE, load), node -> InitialFiles.UNKNOWN);
    }

    public static SizedDisk disk(SizedTable table, Compaction strategy) {
        var ring = new SizedRing(List.of(layout(table.id(), TableShape.DEFAULTS.withCompaction(strategy), 0)));
        var settings = StorageSettings.defaults();
        return ring.newDisk(
                NODE,
                SizedStore.EMPTY.withTable(table),
                new DiskQueue(settings.readBytesPerSecond(), Randomness.of(0)),
                settings);
    }

    static List<StreamableFile> filesFor(SizedTable table, Coverage ranges, SizeModel model) {
        return table.sstables().stream()
                .flatMap(sstable -> sstable.fileFor(ranges, TableShape.DEFAULTS, model).stream())
                .toList();
    }
}
