package io.ringsim.storage.sized;

import io.ringsim.data.TableId;
import io.ringsim.ring.NodeId;
import io.ringsim.storage.FileIdentity;
import io.ringsim.storage.StreamableFile;
import io.ringsim.storage.disk.DiskQueue;
import io.ringsim.storage.sized.TableLayout.Sizes;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** The size-only tables of a ring, and the disks of its nodes. Not thread-safe. */
public final class SizedRing {
    private final Map<TableId, TableLayout> layouts = new LinkedHashMap<>();
    private final boolean hasUnknownSizes;
    private final Map<NodeId, SizedDisk> disks = new TreeMap<>();

    /** For each table, the write time before which its data has expired. New disks start with these. */
    private final SortedMap<TableId, Long> expiries = new TreeMap<>();

    /** The selected files that may keep their levels. The header of a streamed file has no place for that. */
    private final Set<FileIdentity> leveledFiles = new HashSet<>();

    private final DiskForecast forecast;
    private final Bundles bundles = new Bundles();
    private Runnable flush = () -> {};

    public SizedRing(List<TableLayout> tables) {
        tables.stream().sorted(Comparator.comparing(TableLayout::id)).forEach(table -> layouts.put(table.id(), table));
        this.hasUnknownSizes = tables.stream().anyMatch(table -> table.sizes() != Sizes.KNOWN);
        this.forecast = new DiskForecast(tables);
    }

    /**
     * Creates the disk of a node, which replaces any earlier one.
     *
     * @param queue the queue of the disk, which tables with rows may share
     */
    public SizedDisk newDisk(NodeId node, SizedStore initial, DiskQueue queue, StorageSettings settings) {
        var journal = new DiskJournal(this, node, initial, settings.capacity());
        var disk = new SizedDisk(this, new SizedFiles(this, node, initial), journal, queue, settings);
        SizedDisk replaced = disks.put(node, disk);
        if (replaced != null) {
            replaced.retire();
        }
        expiries.forEach(disk::expire);
        forecast.add(journal);
        if (settings.capacity() != Long.MAX_VALUE) {
            forecast.replayAllVariants();
        }
        return disk;
    }

    /** Returns the layout of a table, which must be size-only. */
    public TableLayout layout(TableId table) {
        return Objects.requireNonNull(layouts.get(table), table::toString);
    }

    /** Returns the tables, sorted. */
    public Set<TableId> tables() {
        return Collections.unmodifiableSet(layouts.keySet());
    }

    boolean isUncertain(TableId table) {
        return sizesOf(table) == Sizes.UNCERTAIN;
    }

    Sizes sizesOf(TableId table) {
        var layout = layouts.get(table);
        return layout == null ? Sizes.KNOWN : layout.sizes();
    }

    /** Returns whether the SSTable sizes of any table are uncertain or assumed. */
    boolean hasUnknownSizes() {
        return hasUnknownSizes;
    }

    public Bundles bundles() {
        return bundles;
    }

    public DiskForecast forecast() {
        return forecast;
    }

    /**
     * Returns the disk of a node. A repair reads its peer's disk directly to find the differing data, because size-only
     * tables have no partitions from which to build detailed Merkle trees.
     */
    SizedDisk disk(NodeId node) {
        return Objects.requireNonNull(disks.get(node));
    }

    /**
     * Sets the task that stores all pending background writes on the disks. The task runs wherever Cassandra would
     * flush memtables, such as before streaming, a snapshot or a cleanup.
     */
    public void setFlush(Runnable task) {
        flush = task;
    }

    /** Records whether the receiver of a selected file may keep its level. */
    void setLeveled(StreamableFile file, boolean isLeveled) {
        if (isLeveled) {
            leveledFiles.add(file.identity());
        } else {
            leveledFiles.remove(file.identity());
        }
    }

    boolean isLeveled(StreamableFile file) {
        return leveledFiles.contains(file.identity());
    }

    void flush() {
        flush.run();
    }

    /** Expires the writes to a table before a write time, on all disks. */
    public void expire(TableId table, long time) {
        expiries.put(table, time);
        disks.values().forEach(disk -> disk.expire(table, time));
    }
}
