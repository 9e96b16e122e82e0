package io.ringsim.host.disk;

import io.ringsim.host.cluster.LinesFile;
import io.ringsim.ring.NodeId;
import io.ringsim.storage.disk.Disk;
import io.ringsim.storage.disk.DiskTime;
import io.ringsim.storage.engine.StorageEngine;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * A directory that can contain {@link IdentityFile}s: a configured directory of the host, or the {@code data} or
 * {@code commitlog} directory of a node.
 *
 * @param owner the name of the node, or {@value #HOST_OWNER} for a directory of the host itself
 * @param path the path that the catalog and error messages show
 * @param nameOnDisk the directory's name on {@code disk}; empty for the root of the disk
 * @param needsIdentity whether the directory is given an identity if it has none
 */
record IdentityDirectory(
        String owner, Path path, Disk disk, DiskTime ioTime, String nameOnDisk, boolean needsIdentity) {
    /** The owner of the host's own directories. No node has this name, because it does not end in a number. */
    private static final String HOST_OWNER = "host";

    private static final String DATA_DIRECTORY = "data";
    private static final DiskTime NO_IO_TIME = () -> 0;

    /** Returns the directories of a host and of its nodes, whether or not they exist. */
    static List<IdentityDirectory> listAll(DirectorySettings settings, HostDisks disks) throws IOException {
        var directories = new ArrayList<IdentityDirectory>();
        var roots = disks.roots(settings.directory());
        for (var root : roots) {
            boolean needsIdentity = roots.indexOf(root) > 0; // the first directory has the catalog instead
            directories.add(new IdentityDirectory(
                    HOST_OWNER, root.path(), root.disks().ofHost(), NO_IO_TIME, /* nameOnDisk= */ "", needsIdentity));
            for (var node : DirectoryIdentities.nodes(settings, disks)) {
                var nodePath = root.path().resolve(node.value());
                var nodeDisk = root.disks().of(node);
                directories.add(ofNode(node, nodePath, nodeDisk, DATA_DIRECTORY, root.hasData()));
                directories.add(ofNode(node, nodePath, nodeDisk, StorageEngine.LOG_DIRECTORY, root.hasCommitLog()));
            }
        }
        return directories;
    }

    private static IdentityDirectory ofNode(
            NodeId node, Path nodePath, HostDisks.NodeDisk nodeDisk, String name, boolean needsIdentity) {
        return new IdentityDirectory(
                node.value(), nodePath.resolve(name), nodeDisk.disk(), nodeDisk.nanos(), name, needsIdentity);
    }

    boolean isOwnedByHost() {
        return owner.equals(HOST_OWNER);
    }

    boolean isCommitLog() {
        return nameOnDisk.equals(StorageEngine.LOG_DIRECTORY);
    }

    List<String> listFileNames() throws IOException {
        return disk.list(nameOnDisk);
    }

    LinesFile file(String fileName) {
        return new LinesFile(disk, nameOnDisk.isEmpty() ? fileName : nameOnDisk + "/" + fileName);
    }
}
