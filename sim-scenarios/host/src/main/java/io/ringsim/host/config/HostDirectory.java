package io.ringsim.host.config;

import io.ringsim.host.DataFormat;
import io.ringsim.host.HostSettings;
import io.ringsim.host.cluster.LinesFile;
import io.ringsim.storage.disk.Disk;
import io.ringsim.storage.disk.RealDisk;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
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
     * @throws IOException if another process has locked it, it has another {@link DataFormat}, it belongs to another ring, or it cannot be written
     */
    public static HostDirectory take(Path directory, HostSettings.RingSettings ring) throws IOException {
        DataFormat.claim(directory); // before the lock, which writes to the directory
        var disk = RealDisk.at(directory);
        var lock = disk.lock();
        try {
            check(disk, directory, List.of(ring.cluster(), ring.partitioner().name()));
            makePrivate(disk, directory);
            return new HostDirectory(lock);
        } catch (IOException refused) {
            lock.close();
            throw refused;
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

    private static void check(Disk disk, Path directory, List<String> wanted) throws IOException {
        var file = new LinesFile(disk, FILE);
        var found = file.read();
        if (found.isEmpty()) {
            file.write(wanted);
        } else if (!found.equals(wanted)) {
            throw new IOException(directory + " belongs to the ring " + found + ", not to " + wanted
                    + "; use another data-directory, or restore the previous cluster-name and partitioner");
        }
    }

    @Override
    public void close() throws IOException {
        lock.close();
    }
}
