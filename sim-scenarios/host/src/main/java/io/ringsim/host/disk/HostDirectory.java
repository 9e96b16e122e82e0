package io.ringsim.host.disk;

import io.ringsim.host.cluster.FoundingState;
import io.ringsim.host.cluster.LinesFile;
import io.ringsim.operation.JoinRequest;
import io.ringsim.ring.Endpoint;
import io.ringsim.ring.Location;
import io.ringsim.ring.NodeId;
import io.ringsim.spi.NodeRecord;
import io.ringsim.storage.NodeRecordFile;
import io.ringsim.storage.disk.CorruptFileException;
import io.ringsim.storage.disk.RealDisk;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.slf4j.LoggerFactory;

/**
 * The lock on a host's data directory. Only one process can hold it, and the directory belongs to one ring permanently.
 * The file {@value #FILE} stores the cluster name and the partitioner. Once a node is a member, the file
 * {@value io.ringsim.host.cluster.ClusterFormation#IDENTITY} stores the ring's identity.
 */
public final class HostDirectory implements Closeable {
    private static final String FILE = "ring";

    private final Closeable lock;

    private HostDirectory(Closeable lock) {
        this.lock = lock;
    }

    /**
     * Locks the directory, and checks that it belongs to the ring.
     *
     * @throws IOException if another process has locked it, {@link #check} fails, or it cannot be written
     */
    public static HostDirectory acquire(DirectorySettings settings) throws IOException {
        var directory = settings.directory();
        DataFormat.claim(directory); // before the lock, which writes to the directory
        var disk = RealDisk.at(directory);
        var lock = disk.lock();
        try {
            claim(settings, HostDisks.inDirectory(directory));
            makePrivate(disk, directory);
            return new HostDirectory(lock);
        } catch (IOException failure) {
            lock.close();
            throw failure;
        }
    }

    /** Checks that real or simulated disks belong to the ring, or assigns them to it if they are new. */
    public static void claim(DirectorySettings settings, HostDisks disks) throws IOException {
        if (disks.ofHost().exists(FILE)) {
            check(settings, disks);
        } else {
            new LinesFile(disks.ofHost(), FILE).write(linesOf(settings));
        }
    }

    private static void makePrivate(RealDisk disk, Path directory) {
        try {
            disk.makePrivate();
        } catch (IOException notOwner) {
            LoggerFactory.getLogger(HostDirectory.class)
                    .info(
                            "Cannot close {} to other users ({}); the files that the host creates in it are private",
                            directory,
                            notOwner.getMessage());
        }
    }

    private static List<String> linesOf(DirectorySettings settings) {
        return List.of(settings.cluster(), settings.partitioner().name());
    }

    /**
     * Checks that a host may start on its directory. Changes nothing, and needs no lock.
     *
     * @throws IOException if the directory has another {@link DataFormat}, belongs to another ring, or holds a member that
     *     the settings omit or place elsewhere
     */
    public static void check(DirectorySettings settings) throws IOException {
        var directory = settings.directory();
        DataFormat.check(directory);
        if (Files.exists(directory.resolve(FILE))) {
            check(settings, HostDisks.inDirectory(directory));
        }
    }

    private static void check(DirectorySettings settings, HostDisks disks) throws IOException {
        var directory = settings.directory();
        var recorded = new LinesFile(disks.ofHost(), FILE).read();
        var configured = linesOf(settings);
        if (!recorded.equals(configured)) {
            throw new DataFormat.Unsupported(directory + " belongs to the ring " + recorded + ", not to " + configured
                    + "; use another data-directory, or restore the previous cluster-name and partitioner");
        }
        checkFiles(settings, disks);
        var addedNodes =
                AddedNodes.read(settings, disks).stream().map(JoinRequest::node).toList();
        for (var node : disks.nodes()) {
            if (!addedNodes.contains(node)) {
                var location = locationOfMember(node, disks, settings);
                if (location.isPresent()) {
                    checkMember(node, location.get(), settings);
                }
            }
        }
    }

    /**
     * Checks the files without which the host's actor would fail as it starts. Changes no file.
     *
     * @throws DataFormat.Unsupported if one of them is corrupt
     */
    public static void checkFiles(DirectorySettings settings, HostDisks disks) throws IOException {
        var directory = settings.directory();
        try {
            FoundingState.check(disks.ofHost());
            for (var addedNode : AddedNodes.read(settings, disks)) {
                directory = settings.directory().resolve(addedNode.node().value());
                new NodeRecordFile(disks.of(addedNode.node()).disk(), settings.partitioner()).read();
            }
        } catch (CorruptFileException corrupt) {
            throw new DataFormat.Unsupported(directory + "/" + corrupt.getMessage(), corrupt);
        } catch (NodeRecordFile.NewerFormat newer) {
            throw refusal(directory, newer);
        }
    }

    private static DataFormat.Unsupported refusal(Path directory, NodeRecordFile.NewerFormat newer) {
        return new DataFormat.Unsupported(directory + ": " + newer.getMessage() + ". Nothing was changed", newer);
    }

    /** Returns the datacenter and rack that a node has stored, or empty if the node is not a member of the ring. */
    public static Optional<Location> locationOfMember(NodeId node, HostDisks disks, DirectorySettings settings)
            throws IOException {
        if (!disks.nodes().contains(node)) {
            return Optional.empty();
        }
        NodeRecord record;
        try {
            record = new NodeRecordFile(disks.of(node).disk(), settings.partitioner()).read();
        } catch (CorruptFileException reportedByTheNode) {
            return Optional.empty();
        } catch (NodeRecordFile.NewerFormat newer) {
            throw refusal(settings.directory().resolve(node.value()), newer);
        }
        return record.peers().stream()
                .filter(saved -> record.isMember() && saved.node().equals(node))
                .map(Endpoint::location)
                .findFirst();
    }

    /**
     * Checks that a ring member is still configured, with the same datacenter and rack. A member that changed its
     * location would own other ranges without having their data.
     */
    private static void checkMember(NodeId node, Location savedLocation, DirectorySettings settings)
            throws DataFormat.Unsupported {
        var location = settings.nodes().get(node);
        if (location == null) {
            throw new DataFormat.Unsupported(settings.directory().resolve(node.value())
                    + " holds a member of the ring, but the configuration starts only "
                    + settings.nodes().keySet() + ". Restore the previous name and nodes, and decommission " + node
                    + " first. If it has already been removed, move its directory aside");
        }
        if (settings.choosesRack()) {
            location = new Location(location.datacenter(), savedLocation.rack());
        }
        if (!savedLocation.equals(location)) {
            throw new DataFormat.Unsupported(
                    node + " joined the ring in " + savedLocation + ", but the configuration says " + location
                            + ". Restore the previous datacenter and rack. To move a host, decommission it and join it again");
        }
    }

    @Override
    public void close() throws IOException {
        lock.close();
    }
}
