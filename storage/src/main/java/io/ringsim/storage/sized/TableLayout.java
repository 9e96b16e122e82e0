package io.ringsim.storage.sized;

import io.ringsim.data.TableId;
import io.ringsim.ring.NodeId;
import io.ringsim.runtime.Randomness;
import io.ringsim.storage.SizedData;
import io.ringsim.storage.WriteTimes;
import io.ringsim.storage.table.SizeTiered;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The SSTables into which a compaction strategy divides a size-only table. Immutable.
 *
 * <p>Under STCS, the SSTables of each tier have the size of a flush times a power of four. The tier sizes are the same
 * on all nodes, and a node's load determines how many SSTables it has in each tier. The size of a flush is unknown, so
 * the layout has {@link #VARIANTS} <i>variants</i>, whose flush sizes are spread geometrically between the smallest
 * flush and four times that size. A layout is <i>uncertain</i> if its variants have different SSTables.
 *
 * <p>The other strategies have one layout. Unless its sizes are given, they are <i>assumed</i>, and {@link #largestCopy}
 * bounds the space that other sizes would need.
 */
public final class TableLayout {
    public static final int VARIANTS = 32;

    private static final int TIER_FACTOR = SizeTiered.defaults().minThreshold();

    /** The smallest flush as a share of {@code min_sstable_size}. That is 32 MiB by default. */
    private static final double MIN_FLUSH_SHARE = 0.64;

    /**
     * The tiers whose SSTables are smaller than this fraction of the table are modelled as one SSTable, so that the
     * cost of the simulation does not grow with the number of flushes.
     */
    private static final double SMALL_TIERS_SHARE = 1.0 / 128;

    /** The factor by which an SSTable of LCS or UCS may exceed the target size of its strategy. */
    private static final int SHARD_FACTOR_MAX = 2;

    private static final Duration WINDOW_MIN = Duration.ofMinutes(10);

    /**
     * The fraction of a window by which a write time may exceed the end of an initial TWCS window and still belong to
     * that window. This compensates for the rounding of the window bounds.
     */
    private static final double WINDOW_TOLERANCE = 1e-6;

    /**
     * The writes to a table.
     *
     * @param rowBytes the uncompressed size of a write
     * @param perSecond the highest rate in the whole ring
     * @param replicas the replication factor at the start; positive
     */
    public record Writes(int rowBytes, double perSecond, int replicas) {}

    /** How well the sizes of a table's SSTables are known. */
    enum Sizes {
        KNOWN,
        UNCERTAIN,
        ASSUMED
    }

    private final TableId id;
    private final TableShape shape;
    private final Writes writes;
    private final Map<NodeId, Long> loads;
    private final Function<NodeId, InitialFiles> files;
    private final LongSummaryStatistics loadStatistics;

    /** The size of a flush in bytes under each variant. */
    private final List<Double> flushSizes = new ArrayList<>();

    private final Sizes sizes;

    /**
     * Creates the layout.
     *
     * @param loads the bytes of the table on each initial member
     */
    public TableLayout(
            TableId id,
            TableShape shape,
            Writes writes,
            Map<NodeId, Long> loads,
            Function<NodeId, InitialFiles> files) {
        this.id = id;
        this.shape = shape;
        this.writes = writes;
        this.loads = loads;
        this.files = files;
        this.loadStatistics = loads.values().stream().mapToLong(Long::longValue).summaryStatistics();

        for (int i = 0; i < VARIANTS; i++) {
            flushSizes.add(minFlushBytes() * StrictMath.pow(TIER_FACTOR, (i + 0.5) / VARIANTS));
        }
        Randomness.of(0).fork(id.toString()).shuffle(flushSizes);
        if (shape.compaction() == Compaction.SIZE_TIERED) {
            this.sizes = tiersDependOnFlushSize() ? Sizes.UNCERTAIN : Sizes.KNOWN;
        } else {
            boolean areGiven =
                    shape.maxSSTableBytes() > 0 || loads.keySet().stream().allMatch(this::hasListedSSTables);
            this.sizes = areGiven ? Sizes.KNOWN : Sizes.ASSUMED;
        }
    }

    /** Returns whether the variants give different tiers to the fullest node whose SSTables are not listed. */
    private boolean tiersDependOnFlushSize() {
        long largestLoad = loads.keySet().stream()
                .filter(node -> !hasListedSSTables(node))
                .mapToLong(this::loadOf)
                .max()
                .orElse(0);
        long distinctLayouts = flushSizes.stream()
                .map(flushBytes -> fillTiers(largestLoad, flushBytes))
                .distinct()
                .count();
        return distinctLayouts > 1;
    }

    /** Returns the variant that a run with this seed simulates. */
    public static int variantOf(long seed) {
        return Randomness.of(seed).fork("SSTable layout").nextInt(VARIANTS);
    }

    public TableId id() {
        return id;
    }

    public TableShape shape() {
        return shape;
    }

    Writes writes() {
        return writes;
    }

    /** Returns whether the variants differ. */
    public boolean isUncertain() {
        return sizes == Sizes.UNCERTAIN;
    }

    /** Returns the bytes of the table on its fullest initial member. */
    long highestLoad() {
        return loadStatistics.getMax();
    }

    double flushBytes(int variant) {
        return flushSizes.get(variant);
    }

    Sizes sizes() {
        return sizes;
    }

    /**
     * Returns an upper bound, in bytes, for the temporary space of this table under TWCS, LCS or UCS. One window of TWCS
     * can hold the whole table. LCS and UCS rewrite a limited number of SSTables at once; see {@link CompactionPlan}.
     *
     * @param bytes the total output of the cleanup, or for compactions the size of the table
     */
    long largestCopy(long bytes, long tableBytes, boolean isCleanup) {
        if (!shape.compaction().isSharded()) {
            return bytes;
        }
        int compactedCount = shape.compaction() == Compaction.LEVELED
                ? shape.tiers().maxThreshold() + Compaction.LEVEL_FAN_OUT
                : RunningRewrites.THREADS * TIER_FACTOR;
        int count = isCleanup ? RunningRewrites.THREADS : compactedCount;
        return Math.min(bytes, shardBytes(tableBytes) * SHARD_FACTOR_MAX * count);
    }

    InitialFiles filesOf(NodeId node) {
        return loads.containsKey(node) ? files.apply(node) : InitialFiles.UNKNOWN;
    }

    private boolean hasListedSSTables(NodeId node) {
        return !filesOf(node).sstables().isEmpty();
    }

    private long loadOf(NodeId node) {
        return loads.getOrDefault(node, 0L);
    }

    private double minFlushBytes() {
        return MIN_FLUSH_SHARE * shape.minSSTableBytes();
    }

    /** Returns the SSTables into which a node would have divided some initial data, oldest first. */
    public List<SizedData> divide(SizedData initial, NodeId node, int variant) {
        var sizes = sizesOf(node, variant);
        double total = sizes.stream().mapToDouble(Long::doubleValue).sum();
        var sstables = new ArrayList<SizedData>();
        long olderBytes = 0;
        long largestBytes = shape.maxSSTableBytes() > 0 ? configuredLargestBytes() : Long.MAX_VALUE;
        long shardBytes = Math.min(largestBytes, shardBytes(initial.bytes()));
        for (long size : sizes) {
            var times =
                    WriteTimes.PAST.first((olderBytes + size) / total).minus(WriteTimes.PAST.first(olderBytes / total));
            boolean isOversized = olderBytes == 0 && oversizedBytes(initial.bytes()) > 0;
            sstables.addAll(isOversized ? List.of(initial.during(times)) : split(initial.during(times), shardBytes));
            olderBytes += size;
        }
        return sstables;
    }

    /**
     * Returns the relative sizes of a node's tiers, windows or levels, oldest first. A node that started without data
     * gets the sizes for the highest initial load.
     */
    private List<Long> sizesOf(NodeId node, int variant) {
        if (hasListedSSTables(node)) {
            return filesOf(node).sstables();
        }
        long load = loadOf(node) > 0 ? loadOf(node) : loadStatistics.getMax();
        long oversized = oversizedBytes(load);
        var sizes = new ArrayList<>(oversized > 0 ? List.of(oversized) : List.<Long>of());
        sizes.addAll(
                switch (shape.compaction()) {
                    case SIZE_TIERED -> fillTiers(load, flushSizes.get(variant));
                    case TIME_WINDOW -> Collections.nCopies(windowCount(), 1L);
                    case LEVELED -> fillLevels(load - oversized);
                    // The space that UCS needs depends on its shards, and hardly on its tiers.
                    case UNIFIED -> fillTiers(load - oversized, 2 * minFlushBytes());
                });
        return sizes;
    }

    /**
     * Returns the configured size of the largest SSTable if it is much larger than LCS or UCS would write, as after a
     * switch from STCS. Otherwise returns 0.
     */
    private long oversizedBytes(long load) {
        boolean isOversized =
                shape.compaction().isSharded() && shape.maxSSTableBytes() > SHARD_FACTOR_MAX * shardBytes(load);
        return isOversized ? Math.min(load, shape.maxSSTableBytes()) : 0;
    }

    /**
     * Splits a load into SSTable sizes, largest first, by taking as many SSTables from each tier as fit. The remaining
     * bytes are split equally among the last SSTables, whose number {@link #countRemainderSSTables} determines.
     */
    private List<Long> fillTiers(long load, double flushBytes) {
        var sizes = new ArrayList<Long>();
        long remainingBytes = load;
        for (long tierBytes : tierSizes(load, flushBytes)) {
            while (canTakeFromTier(tierBytes, remainingBytes, sizes.size())) {
                sizes.add(tierBytes);
                remainingBytes -= tierBytes;
            }
        }
        for (int missingCount = countRemainderSSTables(remainingBytes, sizes); missingCount > 0; missingCount--) {
            long size = remainingBytes / missingCount;
            sizes.add(size);
            remainingBytes -= size;
        }
        return sizes;
    }

    /**
     * Returns whether another SSTable of a tier fits into the remaining bytes. If the number of SSTables is configured,
     * the last SSTable is reserved for the remainder, and every later SSTable must be left the size of a flush. Only the
     * configured largest SSTable may leave less.
     *
     * @param takenCount the number of SSTables that have already been taken from the tiers
     */
    private boolean canTakeFromTier(long tierBytes, long remainingBytes, int takenCount) {
        if (tierBytes > remainingBytes) {
            return false;
        }
        if (!hasConfiguredCount()) {
            return true;
        }
        int laterCount = shape.sstables() - takenCount - 1;
        boolean isConfiguredLargest = takenCount == 0 && tierBytes == configuredLargestBytes();
        boolean leavesEnoughBytes = remainingBytes - tierBytes >= laterCount * minFlushBytes();
        return laterCount > 0 && (isConfiguredLargest || leavesEnoughBytes);
    }

    /**
     * Returns the number of SSTables for the bytes that remain after the tiers are filled. That is as many as are missing
     * from the configured number. Without a configured number it is one, or two if a single SSTable would be so large that
     * STCS would put it into the bucket of the lowest tier.
     */
    private int countRemainderSSTables(long remainingBytes, List<Long> takenSizes) {
        if (hasConfiguredCount()) {
            return shape.sstables() - takenSizes.size();
        }
        boolean isNearLowestTier = !takenSizes.isEmpty() && 2 * remainingBytes > takenSizes.get(takenSizes.size() - 1);
        return isNearLowestTier && remainingBytes > 2 * minFlushBytes() ? 2 : 1;
    }

    /** Returns whether the number of SSTables per node is configured. */
    private boolean hasConfiguredCount() {
        return shape.sstables() > 0;
    }

    /** Returns the size of an SSTable in each tier, largest first. */
    private List<Long> tierSizes(long load, double flushBytes) {
        long largest = shape.compaction().isSharded() ? 0 : Math.min(load, configuredLargestBytes());
        var sizes = new ArrayList<Long>();
        for (double size = flushBytes; size <= (largest > 0 ? largest : load); size *= TIER_FACTOR) {
            if (size >= SMALL_TIERS_SHARE * load) {
                sizes.add(0, (long) Math.ceil(size));
            }
        }
        if (largest > 0) {
            sizes.add(0, largest);
        }
        return sizes;
    }

    /**
     * Returns the configured size of the largest SSTable, or 0 if none is configured. The size is raised if a node
     * would otherwise have more than {@link Compaction#SHARDS_MAX} SSTables.
     */
    private long configuredLargestBytes() {
        return shape.maxSSTableBytes() == 0
                ? 0
                : Math.max(shape.maxSSTableBytes(), loadStatistics.getMax() / Compaction.SHARDS_MAX);
    }

    /** Returns the bytes in each level of LCS, highest level first. */
    private List<Long> fillLevels(long load) {
        var sizes = new ArrayList<Long>();
        long level = shardBytes(load);
        for (long rest = load; rest > 0; rest -= level) {
            level *= Compaction.LEVEL_FAN_OUT;
            sizes.add(0, Math.min(rest, level));
        }
        return sizes;
    }

    /**
     * Returns the size of the SSTables that LCS or UCS writes. If even the largest initial SSTable is much smaller than
     * the default size, the table must have other options, and that SSTable stands for their size.
     */
    long shardBytes(long tableBytes) {
        long defaultBytes = shape.compaction().shardBytes(loadStatistics.getMax(), /* configuredBytes= */ 0);
        boolean isImplied = shape.shardBytes() == 0 && SHARD_FACTOR_MAX * shape.maxSSTableBytes() < defaultBytes;
        return shape.compaction().shardBytes(tableBytes, isImplied ? shape.maxSSTableBytes() : shape.shardBytes());
    }

    /** Returns the SSTables that a compaction writes for some data: disjoint ones under LCS and UCS, and otherwise one. */
    List<SizedData> shards(SizedData data, long tableBytes) {
        return split(data, shardBytes(tableBytes));
    }

    private List<SizedData> split(SizedData data, long shardBytes) {
        int count = shape.compaction().isSharded() ? (int) ((data.bytes() - 1) / shardBytes + 1) : 1;
        var shards = count > 1 ? data.coverage().split(count).stream().map(data::within) : Stream.of(data);
        return shards.filter(shard -> shard.bytes() > 0).toList();
    }

    /** Returns the number of initial windows of TWCS. */
    private int windowCount() {
        if (shape.maxSSTableBytes() > 0) {
            return (int) Math.max(1, loadStatistics.getMax() / configuredLargestBytes());
        }
        return hasConfiguredCount() ? shape.sstables() : Compaction.WINDOWS;
    }

    /**
     * Returns the length of a new TWCS window, in the unit of {@link WriteTimes}. With a TTL, the windows together span
     * the TTL. Without one, a new window holds as much data as an initial window, but spans at least {@link
     * #WINDOW_MIN}.
     */
    private long windowLength() {
        double bytesPerSecond = shape.compressedBytes(writes.rowBytes * writes.perSecond);
        if (!shape.ttl().isZero()) {
            return 1 + (long) (bytesPerSecond * shape.ttl().toSeconds() / windowCount());
        }
        long initialLength = loadStatistics.getSum() / writes.replicas / windowCount();
        long minLength = (long) (bytesPerSecond * WINDOW_MIN.toSeconds());
        return 1 + Math.max(initialLength, minLength);
    }

    /** Returns the window of TWCS to which an SSTable belongs ({@code TimeWindowCompactionStrategy#getBuckets}). */
    long windowOf(SizedData sstable) {
        long newest = sstable.newest();
        return newest >= 0
                ? newest / windowLength()
                : (long) Math.floor((double) newest / WriteTimes.PAST.length() * windowCount() - WINDOW_TOLERANCE);
    }

    /**
     * Returns the size at which the aggregate, the one SSTable that stands for a table's newest flushes, is full. This
     * is the size of an SSTable in the lowest tier that is modelled.
     */
    private long aggregateBytes(SizedTable table) {
        long largest = table.largestBytes();
        double floor = Math.max(minFlushBytes(), SMALL_TIERS_SHARE * table.bytes());
        if (shape.compaction().isSharded() || largest < floor) {
            return (long) Math.ceil(2 * floor);
        }
        long tier = largest;
        while (tier >= TIER_FACTOR * floor) {
            tier /= TIER_FACTOR;
        }
        return tier;
    }

    /** Returns the part of the new writes that fits in the aggregate, which under TWCS ends with its time window. */
    SizedData partOfAggregate(SizedData writes, SizedData aggregate, SizedTable table) {
        if (shape.compaction() != Compaction.TIME_WINDOW) {
            return writes.first((double) (aggregateBytes(table) - aggregate.bytes()) / writes.bytes());
        }
        long window = windowOf(aggregate.isEmpty() ? writes : aggregate);
        return writes.during(WriteTimes.between(0, (window + 1) * windowLength()));
    }
}
