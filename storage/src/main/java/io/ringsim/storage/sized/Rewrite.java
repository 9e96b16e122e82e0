package io.ringsim.storage.sized;

import io.ringsim.data.TableId;
import io.ringsim.storage.Coverage;
import io.ringsim.storage.SizedData;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * The work of one compaction thread: it writes new SSTables of one table, and then deletes the inputs.
 *
 * @param inputs not empty
 * @param origin the origin of the new SSTables
 * @param bytes the size of the outputs
 */
record Rewrite(List<SizedSSTable> inputs, List<SizedData> outputs, SizedSSTable.Origin origin, long bytes) {
    Rewrite(List<SizedSSTable> inputs, List<SizedData> outputs, SizedSSTable.Origin origin) {
        this(
                inputs,
                outputs,
                origin,
                outputs.stream().mapToLong(SizedData::bytes).sum());
    }

    /**
     * Returns the work of a cleanup. The SSTables outside the owned ranges are deleted, and those that lie partly outside
     * are rewritten, smallest first ({@code CompactionManager#performCleanup}).
     */
    static List<Rewrite> ofCleanup(SizedTable table, Coverage owned) {
        var rewrites = new ArrayList<Rewrite>();
        for (var sstable : table.sstables()) {
            var ownedData = sstable.data().within(owned);
            if (!ownedData.equals(sstable.data())) {
                rewrites.add(new Rewrite(List.of(sstable), List.of(ownedData), sstable.origin()));
            }
        }
        // An SSTable without owned data comes first, because it is only deleted.
        rewrites.sort(Comparator.comparingLong(
                rewrite -> rewrite.bytes == 0 ? 0 : rewrite.inputs.get(0).bytes()));
        return rewrites;
    }

    TableId table() {
        return inputs.get(0).table();
    }
}
