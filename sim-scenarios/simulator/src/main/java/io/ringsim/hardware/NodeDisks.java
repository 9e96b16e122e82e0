package io.ringsim.hardware;

import io.ringsim.data.TableId;
import io.ringsim.ring.Location;
import io.ringsim.ring.NodeId;
import io.ringsim.ring.TokenRing;
import io.ringsim.runtime.Simulation;
import io.ringsim.setup.RingDesign;
import io.ringsim.setup.RingSettings;
import io.ringsim.spi.NodeRecord;
import io.ringsim.storage.Coverage;
import io.ringsim.storage.disk.DiskQueue;
import io.ringsim.storage.disk.SimulatedDisk;
import io.ringsim.storage.disk.SimulatedDiskSettings;
import io.ringsim.storage.sized.Compaction;
import io.ringsim.storage.sized.SizedDisk;
import io.ringsim.storage.sized.SizedStore;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/** Creates the disks of a ring's nodes, which hold size-only tables, tables with rows, or both. */
public final class NodeDisks {
    /** The disk time of each file operation of the storage engine. */
    public static final long NANOS_PER_OPERATION = 20_000;

    /** The memory of each node's storage engine. It is small, so that one JVM can simulate many nodes. */
    private static final long MEMORY = 4L << 20;

    private final RingDesign design;

    private final boolean hasEngine;

    private final TokenRing members;
    private final List<TableId> sizedTables;
    private final SortedMap<TableId, Compaction> strategies = new TreeMap<>();
    private final BiFunction<NodeId, Location, RingSettings> settingsOf;
    private final Simulation simulation;
    private final SortedMap<NodeId, SizedStore> initial;
    private final SortedMap<TableId, TableRows> tables = new TreeMap<>();

    public NodeDisks(
            RingDesign design,
            BiFunction<NodeId, Location, RingSettings> settingsOf,
            boolean hasEngine,
            Simulation simulation) {
        this.design = design;
        this.hasEngine = hasEngine;
        this.members = design.ring();
        this.sizedTables = design.tables().stream()
                .flatMap(table -> Stream.of(table.id(), newRowsOf(table.id())))
                .toList();
        this.settingsOf = settingsOf;
        this.simulation = simulation;
        this.initial = design.tables().isEmpty() ? new TreeMap<>() : design.stores();
        for (var table : design.tables()) {
            strategies.put(table.id(), table.compaction());
            strategies.put(newRowsOf(table.id()), table.compaction());
        }
        for (var table : design.rowTables()) {
            tables.put(table.id(), TableRows.of(table, design.partitioner(), simulation.randomness()));
        }
    }

    private RowsNodeDisk.Shared shared(RingSettings ring) {
        return new RowsNodeDisk.Shared(
                simulation.clock(),
                design.partitioner(),
                ring.engine()
                        .withMemory(MEMORY)
                        .withStreamEntireSSTables(ring.storage().model().entireSSTables()),
                tables,
                sizedTables,
                bytes -> ring.costs().readNanos(bytes, ring.storage()));
    }

    /** Returns the table for the rows that background traffic adds, so that checks of the initial data stay exact. */
    public static TableId newRowsOf(TableId table) {
        return new TableId(table.keyspace(), table.table() + "+new");
    }

    public boolean isSizeOnly(TableId table) {
        return sizedTables.contains(table);
    }

    public static long orUnlimited(long bytesPerSecond) {
        return bytesPerSecond == 0 ? Long.MAX_VALUE : bytesPerSecond;
    }

    /** Returns the size-only tables with which each initial member started. */
    public SortedMap<NodeId, SizedStore> initial() {
        return initial;
    }

    /** Creates the disk of an initial member, loaded with its data. */
    public NodeDisk ofMember(NodeId member) {
        var disk = disk(member, members.location(member), initial.getOrDefault(member, SizedStore.EMPTY));
        if (disk instanceof RowsNodeDisk withRows) {

            for (var keyspace : design.keyspaces()) {
                var owned = Coverage.of(keyspace.replication().rangesOf(members, member));
                design.tablesOf(keyspace.name()).stream()
                        .flatMap(table -> Stream.ofNullable(tables.get(table)))
                        .forEach(rows -> withRows.load(rows, owned));
            }
        }
        return disk;
    }

    /** Creates an empty disk. */
    public NodeDisk empty(NodeId node, Location location) {
        return disk(node, location, SizedStore.EMPTY);
    }

    private NodeDisk disk(NodeId node, Location location, SizedStore store) {
        var own = settingsOf.apply(node, location);
        var settings = own.storage();
        var queue = new DiskQueue(
                settings.readBytesPerSecond(), simulation.randomness().fork("disk queue of " + node));
        var sized = new SizedNodeDisk(
                new SizedDisk(store, NodeRecord.NEW, queue),
                settings.withCapacity(settings.capacityOf(node)),
                simulation.clock());
        sized.disk().setStrategies(table -> strategies.getOrDefault(table, Compaction.SIZE_TIERED));
        if (!hasEngine) {
            return sized;
        }
        var files = SimulatedDisk.empty(new SimulatedDiskSettings(
                settings.capacityOf(node),
                orUnlimited(settings.readBytesPerSecond()),
                orUnlimited(settings.writeBytesPerSecond()),
                NANOS_PER_OPERATION,
                settings.syncTime().toNanos()));
        return new RowsNodeDisk(
                node, shared(own), files, sized, simulation.randomness().fork("disk of " + node));
    }
}
