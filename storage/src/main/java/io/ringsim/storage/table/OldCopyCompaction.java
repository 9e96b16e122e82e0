package io.ringsim.storage.table;

import io.ringsim.data.Key;
import io.ringsim.data.Slice;
import io.ringsim.data.UnfilteredRows;
import io.ringsim.probe.Probe;
import io.ringsim.storage.sstable.IndexEntry;
import io.ringsim.storage.sstable.PartitionScanner;
import io.ringsim.storage.sstable.SSTableOrigin;
import io.ringsim.storage.sstable.SSTableReader;
import io.ringsim.storage.sstable.SSTableWriter;
import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The part of a compaction that handles the old copies of its inputs, which are their data in token ranges that have
 * been set aside.
 *
 * <p>A partition of an old copy is dropped if the table's live SSTables supersede it. Any other partition was either
 * deleted so long ago that its tombstone has been purged, or holds data that exists nowhere else. The node cannot tell
 * these cases apart, so it keeps such partitions in a separate SSTable, which is again an old copy.
 */
final class OldCopyCompaction implements Closeable {

    private final TableStore store;
    private final List<SSTableReader> inputs;
    private final MergedPartitions partitions;
    private @Nullable SSTableWriter writer;

    OldCopyCompaction(TableStore store, List<SSTableReader> inputs, List<PartitionScanner> scanners) {
        this.store = store;
        this.inputs = inputs;
        this.partitions = new MergedPartitions(store.table(), scanners);
    }

    /** Writes the next partition to the output, or drops it if it is superseded. Returns false if there is none. */
    boolean advance() throws IOException {
        if (!partitions.hasNext()) {
            return false;
        }
        var partition = partitions.next();
        if (isSuperseded(partition.key())) {
            Probe.OLD_COPY_DISCARDED.reach();
            return true;
        }
        if (writer == null) {
            writer = store.newSSTable(inputs.stream()
                    .mapToLong(input -> input.stats().partitions())
                    .sum());
        }
        writer.append(partition);
        return true;
    }

    /**
     * Returns whether the partition is the same in the live SSTables alone as when it is merged with the inputs of the
     * compaction. Memtables are ignored, because their data may not be durable.
     */
    private boolean isSuperseded(Key key) throws IOException {
        try (var snapshot = Snapshot.of(store)) {
            var liveSSTables = snapshot.sstables().stream()
                    .filter(sstable -> sstable.isLive(key))
                    .toList();
            var liveOnly = read(liveSSTables, key);
            var withInputs =
                    read(Stream.concat(liveSSTables.stream(), inputs.stream()).toList(), key);
            return haveSameContent(withInputs, liveOnly);
        }
    }

    private static boolean haveSameContent(UnfilteredRows left, UnfilteredRows right) {
        if (!left.deletion().equals(right.deletion()) || !left.staticRowData().equals(right.staticRowData())) {
            return false;
        }
        while (left.hasNext()) {
            if (!right.hasNext() || !left.nextData().equals(right.nextData())) {
                return false;
            }
        }
        return !right.hasNext();
    }

    private UnfilteredRows read(List<SSTableReader> sstables, Key key) throws IOException {
        var versions = new ArrayList<>(List.of(UnfilteredRows.empty(key, /* reversed= */ false)));
        for (var sstable : sstables) {
            var entry = sstable.mayContain(key) ? sstable.locate(key) : Optional.<IndexEntry>empty();
            if (entry.isPresent()) {
                versions.add(sstable.read(entry.get(), key, List.of(Slice.ALL), /* reversed= */ false));
            }
        }
        return UnfilteredRows.merge(versions, store.table());
    }

    /** Completes the SSTable, all of which is an old copy. Returns empty if no partition remains. */
    Optional<SSTableReader> finish() throws IOException {
        if (writer == null || writer.partitions() == 0) {
            return Optional.empty();
        }
        var sstable = writer.finish(SSTableOrigin.NONE);
        sstable.setOldCopy(store.wholeRing());
        return Optional.of(sstable);
    }

    @Override
    public void close() throws IOException {
        if (writer != null) {
            writer.close();
        }
    }
}
