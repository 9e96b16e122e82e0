package io.ringsim.storage.sized;

import io.ringsim.data.MerkleTree;
import io.ringsim.ring.TokenRange;
import io.ringsim.runtime.Randomness;
import io.ringsim.storage.Coverage;
import io.ringsim.storage.SizedData;
import io.ringsim.storage.StreamableFile;
import io.ringsim.storage.WriteTimes;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The difference between two replicas of a size-only table, as a repair sees it. Immutable.
 *
 * <p>A repair streams every Merkle leaf that differs. With <i>m</i> missed writes in <i>L</i> leaves, that is the share
 * 1 - e^(-m/L) of a range. Each leaf is sent as whole compression chunks of every SSTable that has a partition in it.
 */
final class TableDifference {
    /**
     * The memory for each leaf ({@code MerkleTree#estimatedMaxDepthForBytes}), including the part that stays unused because
     * a tree's depth is rounded down.
     */
    private static final double LEAF_BYTES = 280;

    /** {@code ValidationManager#createMerkleTrees} rounds the number of partitions up to a power of two. */
    private static final double LEAVES_PER_PARTITION = 1.44;

    /**
     * Token ranges in which the replicas differ.
     *
     * @param leaves the number of Merkle tree leaves that cover the ranges
     * @param differingShare the fraction of those leaves whose hashes differ
     */
    private record Region(Coverage ranges, double leaves, double differingShare) {}

    private final TableShape shape;
    private final SizedData peer;
    private final double partitionBytes;
    private final List<Region> regions = new ArrayList<>();

    /** Compares the unexpired data of the local replica and of its peer in the ranges of a repair session. */
    TableDifference(SizedData local, SizedData peer, TableLayout layout) {
        this.shape = layout.shape();
        this.peer = peer;
        double rowBytes = shape.compressedBytes(layout.writes().rowBytes());
        this.partitionBytes =
                shape.partitionBytes() > 0 ? shape.compressedBytes((double) shape.partitionBytes()) : rowBytes;

        var allData = local.plus(peer);
        double leavesMax =
                shape.repairSessionBytes() / LEAF_BYTES / layout.writes().replicas();
        double leavesPerByte = Math.min(LEAVES_PER_PARTITION / partitionBytes, leavesMax / allData.bytes());

        var missed = local.minus(peer).plus(peer.minus(local));
        while (!missed.isEmpty()) {
            var ranges = missed.pieces().get(0).ranges();
            double leaves = Math.max(1, leavesPerByte * allData.within(ranges).bytes());
            double writes = missed.within(ranges).bytes() / rowBytes;
            regions.add(new Region(ranges, leaves, hitShare(writes / leaves)));
            missed = missed.outside(ranges);
        }
    }

    /**
     * Returns the file that the repair streams from a local SSTable, if any. The file has the data that the peer lacks,
     * and the common data that lies in differing leaves.
     */
    Optional<StreamableFile> fileOf(SizedSSTable sstable, WriteTimes unexpired, SizeModel model) {
        var parts = new ArrayList<SizedData>();
        double surplus = 0;
        for (var region : regions) {
            var data = sstable.data().within(region.ranges);
            var missing = data.during(unexpired).minus(peer);
            var common = data.minus(missing);
            parts.add(missing);
            parts.add(common.first(region.differingShare));
            if (common.bytes() > 0) {
                surplus +=
                        common.bytes() * (1 - region.differingShare) * hitShare(sectionsPerChunk(region, data, model));
            }
        }
        return sstable.fileOf(SizedData.union(parts), surplus, shape, model);
    }

    /** Returns the mean number of streamed sections in a compression chunk of an SSTable's data in a region. */
    private double sectionsPerChunk(Region region, SizedData data, SizeModel model) {
        double leaves = region.leaves
                * data.coverage().width().doubleValue()
                / Math.max(1, region.ranges.width().doubleValue());
        double occupiedShare = hitShare(data.bytes() / partitionBytes / leaves);
        return leaves
                * region.differingShare
                * occupiedShare
                * shape.compressedBytes(model.chunkBytes())
                / data.bytes();
    }

    /** Returns the share of bins with at least one item if the items are spread randomly: 1 - e^(-itemsPerBin). */
    private static double hitShare(double itemsPerBin) {
        return -StrictMath.expm1(-itemsPerBin);
    }

    /** Returns a Merkle tree with one leaf. Its hash is a sum, and so does not depend on how the data is cut into pieces. */
    static MerkleTree buildTree(SizedData data, TokenRange range) {
        long hash = 0;
        for (var piece : data.within(Coverage.of(List.of(range))).pieces()) {
            long rangesHash = hashRanges(piece.ranges());
            var times = piece.times().bounds();
            for (int i = 0; i < times.size(); i += 2) {
                hash += rangesHash * (scramble(times.get(i + 1)) - scramble(times.get(i)));
            }
        }
        var tree = MerkleTree.leaf(range);
        tree.add(
                range.right(), ByteBuffer.allocate(2 * Long.BYTES).putLong(hash).array());
        return tree;
    }

    /** Sums the differences of the hashed bounds, so that the shared bound of two adjacent ranges cancels out. */
    private static long hashRanges(Coverage coverage) {
        long hash = 0;
        for (var range : coverage.ranges()) {
            long right = range.right().isMinimum()
                    ? 0
                    : scramble(range.right().toString().hashCode());
            hash += right - scramble(range.left().toString().hashCode());
        }
        return hash;
    }

    private static long scramble(long value) {
        return Randomness.of(value).nextLong();
    }
}
