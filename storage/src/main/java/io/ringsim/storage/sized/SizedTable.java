package io.ringsim.storage.sized;

import io.ringsim.data.TableId;
import io.ringsim.storage.Coverage;
import io.ringsim.storage.SizedData;
import io.ringsim.storage.WriteTimes;
import java.util.ArrayList;
import java.util.List;

/** The live SSTables of a size-only table on one node, in the order of their creation. Immutable. */
public final class SizedTable {
    private final TableId id;
    private final List<SizedSSTable> sstables;
    private final long bytes;
    private final long largestBytes;

    SizedTable(TableId id, List<SizedSSTable> sstables) {
        long sum = 0;
        long largest = 0;
        for (var sstable : sstables) {
            sum += sstable.bytes();
            if (sstable.origin() != SizedSSTable.Origin.GROWING) {
                largest = Math.max(largest, sstable.bytes());
            }
        }
        this.id = id;
        this.sstables = List.copyOf(sstables);
        this.bytes = sum;
        this.largestBytes = largest;
    }

    /** Returns a table with one initial SSTable for each element. */
    public static SizedTable of(TableId id, List<SizedData> contents) {
        var sstables = new ArrayList<SizedSSTable>();
        for (var data : contents) {
            sstables.add(new SizedSSTable(id, nameOf(sstables.size() + 1), data, SizedSSTable.Origin.COMPACTED));
        }
        return new SizedTable(id, sstables);
    }

    static String nameOf(int generation) {
        return "nb-" + generation + "-big-Data.db";
    }

    public TableId id() {
        return id;
    }

    public List<SizedSSTable> sstables() {
        return sstables;
    }

    public long bytes() {
        return bytes;
    }

    /** Returns the size of the largest SSTable that no longer grows, or 0. */
    public long largestBytes() {
        return largestBytes;
    }

    /** Returns the bytes in some ranges, including duplicates. */
    public long bytesIn(Coverage ranges) {
        return sstables.stream()
                .mapToLong(sstable -> sstable.data().within(ranges).bytes())
                .sum();
    }

    /** Returns the data that was written at some times, without duplicates. */
    public SizedData dataDuring(WriteTimes times) {
        return SizedData.union(sstables.stream()
                .map(SizedSSTable::data)
                .filter(data -> data.newest() >= times.oldest())
                .map(data -> data.during(times))
                .toList());
    }
}
