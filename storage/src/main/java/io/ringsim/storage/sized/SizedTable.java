package io.ringsim.storage.sized;

import io.ringsim.data.TableId;
import io.ringsim.storage.Coverage;
import io.ringsim.storage.PersistentMap;
import io.ringsim.storage.SizedData;
import io.ringsim.storage.WriteTimes;
import io.ringsim.storage.sized.SizedSSTable.Origin;
import java.util.List;
import java.util.Optional;

/** The live SSTables of a size-only table on one node, in the order of their creation. Immutable. */
public final class SizedTable {
    private static final PersistentMap<Integer, SizedSSTable> NO_POSITIONS = PersistentMap.empty(Integer::compare);
    private static final PersistentMap<SizedSSTable, SizedSSTable> NO_SIZES =
            PersistentMap.summing(SizedSSTable::compareBySize, SizedSSTable::bytes);

    private final TableId id;
    private final PersistentMap<Integer, SizedSSTable> byPosition;

    /** All SSTables but the growing one. */
    private final PersistentMap<SizedSSTable, SizedSSTable> bySize;

    private final Optional<SizedSSTable> growing;
    private final long bytes;

    private SizedTable(
            TableId id,
            PersistentMap<Integer, SizedSSTable> byPosition,
            PersistentMap<SizedSSTable, SizedSSTable> bySize,
            Optional<SizedSSTable> growing,
            long bytes) {
        this.id = id;
        this.byPosition = byPosition;
        this.bySize = bySize;
        this.growing = growing;
        this.bytes = bytes;
    }

    static SizedTable empty(TableId id) {
        return new SizedTable(id, NO_POSITIONS, NO_SIZES, Optional.empty(), 0);
    }

    /** Returns a table with one initial SSTable for each element. */
    public static SizedTable of(TableId id, List<SizedData> contents) {
        var table = empty(id);
        for (int i = 0; i < contents.size(); i++) {
            table = table.with(nameOf(i + 1), contents.get(i), Origin.COMPACTED);
        }
        return table;
    }

    /** Returns a copy with a new SSTable. A table has at most one that is growing. */
    SizedTable with(String name, SizedData data, Origin origin) {
        var sstables = sstables();
        int position =
                sstables.isEmpty() ? 0 : sstables.get(sstables.size() - 1).position() + 1;
        var sstable = new SizedSSTable(id, name, data, origin, position);
        boolean isGrowing = origin == Origin.GROWING;
        return new SizedTable(
                id,
                byPosition.with(position, sstable),
                isGrowing ? bySize : bySize.with(sstable, sstable),
                isGrowing ? Optional.of(sstable) : growing,
                bytes + data.bytes());
    }

    /** Returns a copy without a live SSTable. */
    SizedTable without(SizedSSTable sstable) {
        return new SizedTable(
                id,
                byPosition.without(sstable.position()),
                bySize.without(sstable),
                sstable.origin() == Origin.GROWING ? Optional.empty() : growing,
                bytes - sstable.bytes());
    }

    boolean contains(SizedSSTable sstable) {
        return byPosition.find(sstable.position()).equals(Optional.of(sstable));
    }

    Optional<SizedSSTable> growing() {
        return growing;
    }

    /** Returns the SSTables that no longer grow, smallest first. Those of equal size are in the order of creation. */
    List<SizedSSTable> smallestFirst() {
        return bySize.values();
    }

    /** Returns the total size of the first SSTables of {@link #smallestFirst}. */
    long bytesOfSmallest(int count) {
        return bySize.sumOfFirst(count);
    }

    static String nameOf(int generation) {
        return "nb-" + generation + "-big-Data.db";
    }

    public TableId id() {
        return id;
    }

    public List<SizedSSTable> sstables() {
        return byPosition.values();
    }

    public long bytes() {
        return bytes;
    }

    /** Returns the size of the largest SSTable that no longer grows, or 0. */
    public long largestBytes() {
        var sstables = smallestFirst();
        return sstables.isEmpty() ? 0 : sstables.get(sstables.size() - 1).bytes();
    }

    /** Returns the bytes in some ranges, including duplicates. */
    public long bytesIn(Coverage ranges) {
        long sum = 0;
        for (var sstable : sstables()) {
            sum += sstable.data().bytesIn(ranges);
        }
        return sum;
    }

    /** Returns the data that was written at some times, without duplicates. */
    public SizedData dataDuring(WriteTimes times) {
        return SizedData.union(sstables().stream()
                .map(SizedSSTable::data)
                .filter(data -> data.newest() >= times.oldest())
                .map(data -> data.during(times))
                .toList());
    }
}
