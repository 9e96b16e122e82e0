package io.ringsim.hardware;

import io.ringsim.data.TableId;
import io.ringsim.ring.Location;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.TokenRing;
import io.ringsim.runtime.Simulation;
import io.ringsim.setup.RingDesign;
import io.ringsim.setup.RingSettings;
import io.ringsim.storage.Coverage;
import io.ringsim.storage.disk.DiskQueue;
import io.ringsim.storage.disk.SimulatedDisk;
import io.ringsim.storage.disk.SimulatedDiskSettings;
import io.ringsim.storage.engine.EngineSettings;
import io.ringsim.storage.sized.DiskForecast;
import io.ringsim.storage.sized.SizedRing;
import io.ringsim.storage.sized.SizedStore;
import io.ringsim.storage.sized.TableShape;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiFunction;

/** Creates the disks of a ring's nodes, which hold size-only tables, tables with rows, or both. */
public final class NodeDisks {
    /** The disk time of each file operation of the storage engine. */
    public static final long NANOS_PER_OPERATION = 20_000;

    /** The memory of each node's storage engine. It is small, so that one JVM can simulate many nodes. */
    private static final long ENGINE_MEMORY_BYTES = 4L << 20;

    /** All that determines the initial files of a member. Members for which it is equal share the memory of the files. */
    private record Contents(Map<TableId, Coverage> ranges, EngineSettings settings, long capacity) {}

    private final RingDesign design;

    /** Whether each node runs a storage engine, which it needs for tables with rows. */
    private final boolean hasEngine;

    private final TokenRing members;
    private final SizedRing sized;
    private final BiFunction<NodeId, Location, RingSettings> settingsOf;
    private final Simulation simulation;
    private final SortedMap<NodeId, SizedStore> initialStores;
    private final NavigableMap<TableId, TableRows> rowsByTable = new TreeMap<>();

    public NodeDisks(
            RingDesign design,
            BiFunction<NodeId, Location, RingSettings> settingsOf,
            boolean hasEngine,
            Simulation simulation,
            int layoutVariant) {
        this.design = design;
        this.hasEngine = hasEngine;
        this.members = design.ring();
        this.settingsOf = settingsOf;
        this.simulation = simulation;
        this.initialStores = design.tables().isEmpty() ? new TreeMap<>() : design.createStores(layoutVariant);
        this.sized = new SizedRing(design.layouts());
        for (var table : design.rowTables()) {
            rowsByTable.put(table.id(), TableRows.of(table, design.partitioner(), simulation.randomness()));
        }
    }

    private RowsNodeDisk.Shared sharedSettings(RingSettings ring) {
        return new RowsNodeDisk.Shared(
                simulation.clock(),
                design.partitioner(),
                ring.engine()
                        .withMemory(ENGINE_MEMORY_BYTES)
                        .withStreamEntireSSTables(ring.storage().model().entireSSTables()),
                rowsByTable,
                sized.tables(),
                bytes -> ring.costs().readNanos(bytes, ring.storage()));
    }

    public SizedRing sized() {
        return sized;
    }

    public DiskForecast forecast() {
        return sized.forecast();
    }

    /** Returns the shape of a size-only table, or the defaults for a table with rows. */
    public TableShape shapeOf(TableId table) {
        return isSizeOnly(table) ? sized.layout(table).shape() : TableShape.DEFAULTS;
    }

    public boolean isSizeOnly(TableId table) {
        return sized.tables().contains(table);
    }

    /** Converts a rate from the settings, where 0 means unlimited, to a rate that can be used as a divisor. */
    public static long orUnlimited(long bytesPerSecond) {
        return bytesPerSecond == 0 ? Long.MAX_VALUE : bytesPerSecond;
    }

    /** Returns the size-only tables with which each initial member started. */
    public SortedMap<NodeId, SizedStore> initial() {
        return initialStores;
    }

    /** Creates the disks of the initial members, loaded with their data. */
    public SortedMap<NodeId, NodeDisk> createForMembers() {
        var disks = new TreeMap<NodeId, NodeDisk>();
        var loadedDisks = new HashMap<Contents, RowsNodeDisk>();
        for (var member : design.members()) {
            var node = member.node();
            var disk = newDisk(node, members.location(node), initialStores.getOrDefault(node, SizedStore.EMPTY));
            if (disk instanceof RowsNodeDisk rowsDisk && design.hasRows()) {
                var contents = contentsOf(node);
                var twin = loadedDisks.putIfAbsent(contents, rowsDisk);
                if (twin == null) {
                    rowsDisk.load(contents.ranges());
                } else {
                    rowsDisk.copyFilesOf(twin);
                }
            }
            disks.put(node, disk);
        }
        return disks;
    }

    private Contents contentsOf(NodeId member) {
        var ranges = new LinkedHashMap<TableId, Coverage>();
        var tables = design.tablesByKeyspace();
        for (var keyspace : design.keyspaces()) {
            var ownedRanges = Coverage.of(keyspace.replication().rangesOf(members, member));
            tables.getOrDefault(keyspace.name(), List.of()).stream()
                    .filter(rowsByTable::containsKey)
                    .forEach(table -> ranges.put(table, ownedRanges));
        }
        var settings = settingsOf.apply(member, members.location(member));
        return new Contents(
                ranges, sharedSettings(settings).settings(), settings.storage().capacityOf(member));
    }

    /** Creates an empty disk. */
    public NodeDisk createEmpty(NodeId node, Location location) {
        return newDisk(node, location, SizedStore.EMPTY);
    }

    private NodeDisk newDisk(NodeId node, Location location, SizedStore store) {
        var nodeSettings = settingsOf.apply(node, location);
        var settings = nodeSettings.storage();
        var queue = new DiskQueue(
                settings.readBytesPerSecond(), simulation.randomness().fork("disk queue of " + node));
        // Each copy of the settings would otherwise copy the capacities of all nodes.
        var nodeStorage = settings.withCapacities(Collections.emptySortedMap()).withCapacity(settings.capacityOf(node));
        var disk = new SizedNodeDisk(sized.newDisk(node, store, queue, nodeStorage), nodeStorage, simulation.clock());
        if (!hasEngine) {
            return disk;
        }
        var files = SimulatedDisk.empty(new SimulatedDiskSettings(
                settings.capacityOf(node),
                orUnlimited(settings.readBytesPerSecond()),
                orUnlimited(settings.writeBytesPerSecond()),
                NANOS_PER_OPERATION,
                settings.syncTime().toNanos()));
        return new RowsNodeDisk(
                node,
                sharedSettings(nodeSettings),
                files,
                disk,
                simulation.randomness().fork("disk of " + node));
    }
}
