package io.ringsim.host.disk;

import io.ringsim.host.cluster.ClusterFormation;
import io.ringsim.host.cluster.LinesFile;
import io.ringsim.input.Source;
import io.ringsim.ring.NodeId;
import io.ringsim.storage.disk.Disk;
import io.ringsim.storage.disk.PlatformFiles;
import io.ringsim.storage.disk.RealDisk;
import io.ringsim.storage.engine.MultiDirectoryDisk;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The directories of a process, each with a subdirectory for every node. The first data directory is the
 * {@link HostDirectory}. {@link DirectoryIdentities} ties the others to it. In the other data directories, the file {@value #FIRST_DIRECTORY_FILE} of each node leads to the node's first directory,
 * where tools find the schema.
 *
 * @param data the directories for SSTables, at least one
 * @param commitLog the directory for commit logs; if empty, the first data directory
 */
public record DataDirectories(List<Path> data, Optional<Path> commitLog) {

    private static final String FIRST_DIRECTORY_FILE = "first-directory";

    public DataDirectories {
        data = List.copyOf(data);
    }

    /** Returns all directories as absolute paths, starting with the first data directory. */
    public List<Path> absolute() {
        return Stream.concat(data.stream(), commitLog.stream())
                .map(path -> path.toAbsolutePath().normalize())
                .toList();
    }

    private List<Path> otherDirectories() {
        var paths = absolute();
        return paths.subList(1, paths.size());
    }

    /**
     * Checks that a host may start on the directories. Changes nothing, and needs no lock.
     *
     * @throws IOException if a directory is missing, empty, foreign or older than the others, or the first one is no longer first
     */
    public void check(DirectorySettings settings) throws IOException {
        for (var other : otherDirectories()) {
            if (Files.exists(other.resolve(DataFormat.FILE))) {
                throw new DataFormat.Unsupported(
                        other + " is the first data directory of a host, but the configuration starts with "
                                + data.get(0) + ". List it first, or use another directory");
            }
        }
        HostDirectory.check(settings);
        DirectoryIdentities.check(settings, disks());
    }

    /**
     * Checks that each directory is absolute, or already holds data of a ring. In another working directory, a relative
     * path would look like the disk of a new host, which may found an empty ring. Changes nothing.
     *
     * @throws IOException with the absolute path of the directory
     */
    public void checkAbsolute() throws IOException {
        boolean hasRing = Files.exists(data.get(0).resolve(ClusterFormation.IDENTITY));
        for (var path : Stream.concat(data.stream(), commitLog.stream()).toList()) {
            if (!path.isAbsolute()
                    && (!hasRing || HostDisks.inDirectory(path).nodes().isEmpty())) {
                throw new DataFormat.Unsupported(keyOf(path) + " is the relative path " + path + ", and "
                        + path.toAbsolutePath().normalize() + " holds no data of a ring. A host that listens beyond"
                        + " loopback needs an absolute path, so that another working directory cannot start it without"
                        + " its data. Set the absolute path of the host's data, or of a new directory for a new host");
            }
        }
    }

    private String keyOf(Path path) {
        if (path.equals(data.get(0))) {
            return "data-directory";
        }
        return data.contains(path) ? "an entry of more-data-directories" : "commitlog-directory";
    }

    /**
     * Returns a node's subdirectory in the first data directory, given its subdirectory in another one. Returns empty for
     * any other directory.
     *
     * @throws IOException if the file that names the first directory cannot be read
     */
    public static Optional<Path> firstOf(Path nodeDirectory) throws IOException {
        var file = nodeDirectory.resolve(FIRST_DIRECTORY_FILE);
        if (!Files.isRegularFile(file)) {
            return Optional.empty();
        }
        try {
            var target = new String(Source.readBytes(file, Source.MAX_SETTINGS_BYTES), StandardCharsets.UTF_8);
            return Optional.of(nodeDirectory.toRealPath().resolve(target).normalize());
        } catch (InvalidPathException corrupt) {
            return Optional.empty(); // The next start rewrites the file.
        }
    }

    /**
     * Records in a node's other directory where its first directory is. The path is relative if possible, so that a
     * copy of all directories does not refer to the original.
     */
    private static synchronized void link(Path other, Path first) throws IOException {
        var from = other.toRealPath();
        var to = first.toRealPath();
        if (!firstOf(from).equals(Optional.of(to))) {
            var target = Objects.equals(from.getRoot(), to.getRoot()) ? from.relativize(to) : to;
            new LinesFile(RealDisk.at(from), FIRST_DIRECTORY_FILE).write(List.of(PlatformFiles.withSlashes(target)));
        }
    }

    /**
     * Creates the missing directories, and returns the disks in them. The caller has passed {@link #check}, and holds the
     * {@link HostDirectory}.
     *
     * @throws IOException if a directory cannot be created
     */
    public HostDisks open() throws IOException {
        for (var other : otherDirectories()) {
            RealDisk.at(other); // creates the directory
        }
        return disks();
    }

    private HostDisks disks() {
        var first = HostDisks.inDirectory(data.get(0));
        if (otherDirectories().isEmpty()) {
            return first;
        }
        return new MultiDirectoryDisks(data, commitLog, first);
    }

    /** The disks of a host with several directories. The host's own files are in the first one. */
    private record MultiDirectoryDisks(List<Path> data, Optional<Path> commitLog, HostDisks first)
            implements HostDisks {
        @Override
        public List<Root> roots(Path ignored) {
            var roots = new ArrayList<Root>();
            for (var path : data) {
                boolean hasCommitLog = roots.isEmpty() && commitLog.isEmpty();
                roots.add(new Root(path, HostDisks.inDirectory(path), /* hasData= */ true, hasCommitLog));
            }
            commitLog.ifPresent(path -> roots.add(
                    new Root(path, HostDisks.inDirectory(path), /* hasData= */ false, /* hasCommitLog= */ true)));
            return roots;
        }

        @Override
        public NodeDisk of(NodeId node) throws IOException {
            var disks = new ArrayList<Disk>();
            for (var directory : data) {
                disks.add(RealDisk.at(directory.resolve(node.value())));
            }
            for (var directory : data.subList(1, data.size())) {
                link(directory.resolve(node.value()), data.get(0).resolve(node.value()));
            }
            Optional<Disk> log = commitLog.isPresent()
                    ? Optional.of(RealDisk.at(commitLog.get().resolve(node.value())))
                    : Optional.empty();
            return new NodeDisk(new MultiDirectoryDisk(disks, log), () -> 0);
        }

        @Override
        public Disk ofHost() throws IOException {
            return first.ofHost();
        }

        @Override
        public List<NodeId> nodes() throws IOException {
            return first.nodes();
        }

        @Override
        public void crash(NodeId node) {
            first.crash(node);
        }
    }
}
