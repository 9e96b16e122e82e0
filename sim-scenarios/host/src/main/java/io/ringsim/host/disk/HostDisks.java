package io.ringsim.host.disk;

import io.ringsim.ring.NodeId;
import io.ringsim.storage.disk.Disk;
import io.ringsim.storage.disk.DiskTime;
import io.ringsim.storage.disk.MemoryDisk;
import io.ringsim.storage.disk.RealDisk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.ConcurrentSkipListMap;

/**
 * The disks of a host and its nodes.
 */
public interface HostDisks {
    /**
     * The disk of one node.
     *
     * @param nanos returns the simulated I/O time since the previous call, in nanoseconds; always 0 for a real disk
     */
    record NodeDisk(Disk disk, DiskTime nanos) {}

    /**
     * A configured directory of a host.
     *
     * @param disks the host's and the nodes' files in this directory alone
     * @param hasData whether new SSTables may go to it
     * @param hasCommitLog whether new commit log segments go to it
     */
    record Root(Path path, HostDisks disks, boolean hasData, boolean hasCommitLog) {}

    /** The size of each node's reserved space on a real disk, in bytes. */
    int REAL_RESERVE = 4 << 20;

    /** The size of each node's reserved space on a simulated disk, in bytes. It is small, because it occupies the heap. */
    int SIMULATED_RESERVE = 256 << 10;

    /** Returns the directories of the host, starting with the data directory, whose path is given. */
    default List<Root> roots(Path first) {
        return List.of(new Root(first, this, /* hasData= */ true, /* hasCommitLog= */ true));
    }

    /** Returns the size of each node's reserved space, in bytes. */
    default int reserveBytes() {
        return REAL_RESERVE;
    }

    /** Opens the disk of a starting node. */
    NodeDisk of(NodeId node) throws IOException;

    /** Opens the disk for the host's own files, such as the ring identity. */
    Disk ofHost() throws IOException;

    /** Returns the nodes that have a disk, in order. */
    List<NodeId> nodes() throws IOException;

    /**
     * Cuts the power of a node's disk: unsynced writes are lost, and the node's open files fail. A real disk cannot simulate this
     * and keeps all writes.
     */
    void crash(NodeId node);

    /** Returns real disks: a subdirectory of the given directory for each node, named after the node. */
    static HostDisks inDirectory(Path directory) {
        return new HostDisks() {
            @Override
            public NodeDisk of(NodeId node) throws IOException {
                return new NodeDisk(RealDisk.of(directory.resolve(node.value())), () -> 0);
            }

            @Override
            public Disk ofHost() throws IOException {
                return RealDisk.of(directory);
            }

            @Override
            public List<NodeId> nodes() throws IOException {
                if (!Files.exists(directory)) {
                    return List.of();
                }
                try (var entries = Files.list(directory)) {
                    return entries.filter(entry -> Files.isDirectory(entry) && Files.isReadable(entry))
                            .map(entry -> String.valueOf(entry.getFileName()))
                            .filter(DirectorySettings::isHostName)
                            .sorted()
                            .map(NodeId::new)
                            .toList();
                }
            }

            @Override
            public void crash(NodeId node) {}
        };
    }

    /** Returns an in-memory disk for each node. A disk survives restarts of its node within this process. */
    static HostDisks inMemory() {
        var disks = new ConcurrentSkipListMap<NodeId, MemoryDisk>();
        var hostDisk = new MemoryDisk();
        return new HostDisks() {
            @Override
            public NodeDisk of(NodeId node) {
                return new NodeDisk(disks.computeIfAbsent(node, any -> new MemoryDisk()), () -> 0);
            }

            @Override
            public Disk ofHost() {
                return hostDisk;
            }

            @Override
            public int reserveBytes() {
                return 0;
            }

            @Override
            public List<NodeId> nodes() {
                return List.copyOf(disks.keySet());
            }

            @Override
            public void crash(NodeId node) {
                disks.computeIfPresent(node, (any, disk) -> disk.crash());
            }
        };
    }
}
