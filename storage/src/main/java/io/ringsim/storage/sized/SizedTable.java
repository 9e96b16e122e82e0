package io.ringsim.storage.sized;

import io.ringsim.data.MerkleTree;
import io.ringsim.data.TableId;
import io.ringsim.ring.TokenRange;
import io.ringsim.storage.Coverage;
import io.ringsim.storage.StreamableFile;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;

/** A table modelled by the sizes of its SSTables, oldest first. */
public record SizedTable(TableId id, List<SizedSSTable> sstables) {
    /** The approximate size of a flushed SSTable, as measured on a Cassandra cluster. */
    private static final long FLUSH_BYTES = 32L << 20;

    private static final int UNCOMPACTED = 8;
    private static final int TIER = 4;

    public SizedTable {
        sstables = List.copyOf(sstables);
        for (var sstable : sstables) {
            if (!sstable.table().equals(id)) {
                throw new IllegalArgumentException(sstable + " does not belong to table " + id);
            }
        }
    }

    public static SizedTable empty(TableId id) {
        return new SizedTable(id, List.of());
    }

    /**
     * Returns a table with the SSTables that a compaction strategy produces.
     *
     * @param sstables the number of SSTables, unless the strategy {@linkplain Compaction#isSharded determines it}
     */
    public static SizedTable of(TableId id, long bytes, int sstables, Compaction compaction, Coverage coverage) {
        if (!compaction.isSharded() || bytes == 0 || coverage.isEmpty()) {
            return evenly(id, bytes, sstables, coverage);
        }
        var whole = new SizedSSTable(id, nameOf(0), bytes, coverage);
        var shards = new ArrayList<SizedSSTable>();
        for (var part : coverage.split((int) Math.min(bytes, compaction.shards(bytes)))) {
            shards.add(new SizedSSTable(id, nameOf(shards.size() + 1), whole.bytesIn(part), part));
        }
        return new SizedTable(id, shards);
    }

    /**
     * Returns a table whose bytes are split evenly over the given number of SSTables, each of which spans the whole
     * coverage. SSTable sizes differ by at most one byte. The table has no SSTables if the size is 0 or the coverage is
     * empty.
     */
    public static SizedTable evenly(TableId id, long bytes, int sstables, Coverage coverage) {
        if (sstables < 1) {
            throw new IllegalArgumentException(id + " needs at least one SSTable, not " + sstables);
        }
        var split = new ArrayList<SizedSSTable>();
        for (int i = 0; i < sstables && bytes > 0 && !coverage.isEmpty(); i++) {
            long share = bytes / sstables + (i < bytes % sstables ? 1 : 0);
            if (share > 0) {
                split.add(new SizedSSTable(id, nameOf(i + 1), share, coverage));
            }
        }
        return new SizedTable(id, split);
    }

    /**
     * Estimates the number of SSTables of a table from its size: one per flush up to 8, plus up to 3 for each size tier
     * (a factor of 4) of size-tiered compaction. The estimate affects only the number of sections streamed.
     */
    public static int likelySSTables(long bytes) {
        long flushes = Math.max(1, (bytes + FLUSH_BYTES - 1) / FLUSH_BYTES);
        int count = (int) Math.min(flushes, UNCOMPACTED);
        for (long tier = flushes / UNCOMPACTED; tier >= TIER; tier /= TIER) {
            count += TIER - 1;
        }
        return count;
    }

    static String nameOf(int generation) {
        return "nb-" + generation + "-big-Data.db";
    }

    public long bytes() {
        return sstables.stream().mapToLong(SizedSSTable::bytes).sum();
    }

    public long bytesIn(Coverage requested) {
        long sum = 0;
        long bytes = 0;
        for (int i = 0; i < sstables.size(); i++) {
            bytes = repeats(i) ? bytes : sstables.get(i).bytesIn(requested);
            sum += bytes;
        }
        return sum;
    }

    /** Returns the SSTables, with those that compaction has merged as one. */
    List<SizedFile> files() {
        var parts = new LinkedHashMap<String, List<SizedSSTable>>();
        for (var sstable : sstables) {
            parts.computeIfAbsent(sstable.file(), any -> new ArrayList<>()).add(sstable);
        }
        return parts.values().stream().map(SizedFile::new).toList();
    }

    /** Returns the ranges that any SSTable covers. */
    public Coverage coverage() {
        var ranges = new ArrayList<TokenRange>();
        var previous = Coverage.NONE;
        for (var sstable : sstables) {
            if (!sstable.coverage().equals(previous)) {
                previous = sstable.coverage();
                ranges.addAll(previous.ranges());
            }
        }
        return ranges.size() == previous.ranges().size() ? previous : Coverage.of(ranges);
    }

    /** Returns whether an SSTable is like its predecessor. Most are, and reusing a result saves the exact arithmetic. */
    public boolean repeats(int index) {
        return index > 0 && sstables.get(index).isLike(sstables.get(index - 1));
    }

    /**
     * Returns a single-leaf Merkle tree for each range. Two replicas have equal hashes if their data covers the same
     * parts of the range.
     */
    List<MerkleTree> trees(List<TokenRange> ranges) {
        var covered = coverage();
        var trees = new ArrayList<MerkleTree>();
        for (var range : ranges) {
            var tree = MerkleTree.leaf(range);
            var held = covered.intersect(Coverage.of(List.of(range)));
            if (!held.isEmpty()) {
                var hash = ByteBuffer.allocate(2 * Long.BYTES);
                hash.putLong(1).putLong(held.ranges().toString().hashCode());
                tree.add(range.right(), hash.array());
            }
            trees.add(tree);
        }
        return trees;
    }

    /** Returns the files to stream for the requested ranges: one per SSTable that has data in them. */
    public List<StreamableFile> filesFor(Coverage requested, SizeModel model) {
        var files = new ArrayList<StreamableFile>();
        var covered = Coverage.NONE;
        var sections = Coverage.NONE;
        var file = Optional.<StreamableFile>empty();
        for (int i = 0; i < sstables.size(); i++) {
            var sstable = sstables.get(i);
            if (!sstable.coverage().equals(covered)) {
                covered = sstable.coverage();
                sections = covered.intersect(requested);
            }
            file = repeats(i)
                    ? file.map(same -> new StreamableFile(
                            id, sstable.name(), same.sections(), same.bytes(), same.stored(), same.components()))
                    : sstable.fileOf(sections, model);
            file.ifPresent(files::add);
        }
        return List.copyOf(files);
    }
}
