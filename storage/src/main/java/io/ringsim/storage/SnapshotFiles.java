package io.ringsim.storage;

import io.ringsim.data.Bytes;
import io.ringsim.data.TableId;
import io.ringsim.data.TableMetadata;
import io.ringsim.network.wire.UnreadableException;
import io.ringsim.network.wire.WireCodec;
import io.ringsim.ring.Partitioner;
import io.ringsim.spi.Snapshots;
import io.ringsim.storage.disk.CorruptFileException;
import io.ringsim.storage.disk.Disk;
import io.ringsim.storage.disk.RealDisk;
import io.ringsim.storage.disk.WholeFiles;
import io.ringsim.storage.engine.TableDirectories;
import io.ringsim.storage.sstable.SSTableId;
import io.ringsim.storage.sstable.SSTableReader;
import io.ringsim.storage.sstable.SSTableVerifier;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The files of the snapshots on one disk. All methods block on the disk.
 *
 * <pre>
 * snapshots/NAME/KEYSPACE/TABLE/rs-N-big-*   hard links to the SSTables
 * snapshots/NAME/schema.cql                  the schema, for people
 * snapshots/NAME/snapshot-manifest           written last and deleted first, so it marks a complete snapshot
 * </pre>
 */
public record SnapshotFiles(Disk disk) {
    /** The directory of the snapshots, relative to the root of the disk. */
    public static final String ROOT = "snapshots";

    private static final String MANIFEST = "snapshot-manifest";
    private static final String NEWER_FORMAT_REMEDY =
            "use the release of RingSim that took the snapshot, or a later one";
    private static final String MISSING_FILE_REMEDY =
            "copy the whole snapshot, and merge its parts from all data directories of its node into one directory";
    private static final int MAX_BYTES = 16 << 20;
    private static final WireCodec CODEC = new WireCodec(MAX_BYTES);

    /** The depth to which a backup directory is searched. */
    private static final int MAX_DEPTH = 8;

    /** Returns the snapshots below a directory of the host, or this instance if no directory is given. */
    SnapshotFiles rootedAt(Optional<Path> root) throws IOException {
        return root.isPresent() ? new SnapshotFiles(backupAt(root.get())) : this;
    }

    private static RealDisk backupAt(Path root) throws IOException {
        if (!Files.isDirectory(root)) {
            throw new IOException(root.toAbsolutePath() + " is not a directory on this host; copy the snapshots there");
        }
        return RealDisk.at(root);
    }

    private static String directoryOf(String name) {
        return ROOT + "/" + name;
    }

    private static String child(String directory, String name) {
        return directory.isEmpty() ? name : directory + "/" + name;
    }

    private static String directoryOf(String snapshotDirectory, TableId table) {
        return child(snapshotDirectory, table.keyspace() + "/" + table.table());
    }

    boolean exists(String name) throws IOException {
        return disk.exists(child(directoryOf(name), MANIFEST));
    }

    /** Links the SSTables of a table into a snapshot, durably. */
    Snapshots.TableFiles link(String name, TableId table, List<SSTableReader> sstables) throws IOException {
        var directory = directoryOf(directoryOf(name), table);
        for (var sstable : sstables) {
            for (var component : sstable.components()) {
                disk.link(sstable.path(component), child(directory, sstable.id().fileName(component)));
            }
        }
        if (!sstables.isEmpty()) {
            disk.syncDirectory(directory);
        }
        return new Snapshots.TableFiles(
                table,
                sstables.stream().map(sstable -> sstable.id().generation()).toList(),
                sstables.stream().mapToLong(SSTableReader::onDiskBytes).sum(),
                sstables.stream()
                        .filter(sstable -> !sstable.oldCopy().isEmpty())
                        .map(sstable -> new Snapshots.OldCopy(sstable.id().generation(), sstable.oldCopy()))
                        .toList());
    }

    /** Writes the schema file and then the manifest. The SSTables must already be {@linkplain #link linked}. */
    void complete(Snapshots.Manifest manifest, String cql) throws IOException {
        var directory = directoryOf(manifest.spec().name());
        WholeFiles.write(disk, child(directory, "schema.cql"), cql.getBytes(StandardCharsets.UTF_8));
        disk.syncDirectory(directory);
        var body = CODEC.write(manifest);
        if (Integer.BYTES + body.length > MAX_BYTES) {
            throw new IOException("the manifest of the snapshot would be too large; take one snapshot per keyspace");
        }
        var content = ByteBuffer.allocate(Integer.BYTES + body.length);
        content.putInt(Bytes.wrap(body).crc32c()).put(body);
        WholeFiles.replace(disk, child(directory, MANIFEST), content.array());
    }

    private Snapshots.Manifest readManifest(String directory) throws IOException {
        var path = child(directory, MANIFEST);
        var remedy = "use another copy of the snapshot, or delete it";
        var content = WholeFiles.read(disk, path, Integer.BYTES, MAX_BYTES, remedy);
        var body = Arrays.copyOfRange(content, Integer.BYTES, content.length);
        if (Bytes.wrap(body).crc32c() != ByteBuffer.wrap(content).getInt()) {
            throw new CorruptFileException(path, 0, "checksum mismatch", remedy);
        }
        try {
            return CODEC.read(Snapshots.Manifest.class, body);
        } catch (UnreadableException unreadable) {
            // The checksum is valid, so the snapshot must not be deleted as corrupt.
            throw new CorruptFileException(
                    path,
                    Integer.BYTES,
                    "unknown content: " + unreadable.getMessage(),
                    NEWER_FORMAT_REMEDY,
                    unreadable);
        }
    }

    /** Returns the complete snapshots, as {@link Snapshots.Find} describes. */
    public Snapshots.Found find(Optional<Path> root) throws IOException {
        var search = new Search(root, new ArrayList<>(), new ArrayList<>(), new TreeSet<>());
        if (root.isPresent()) {
            var backup = backupAt(root.get());
            new SnapshotFiles(backup).searchBackup(backup, search, /* directory= */ "", List.of());
        } else {
            for (var name : names()) {
                if (disk.list(directoryOf(name)).contains(MANIFEST)) {
                    addSnapshot(search, directoryOf(name));
                }
            }
        }
        return new Snapshots.Found(search.snapshots(), search.problems());
    }

    /**
     * The results of a search so far.
     *
     * @param problems a message for each damaged snapshot
     * @param visited the real paths of the searched directories, to which several symbolic links can lead
     */
    private record Search(
            Optional<Path> root, List<Snapshots.Stored> snapshots, List<String> problems, Set<Path> visited) {
        void addProblem(String startingWithPath) {
            problems.add(prefixOf(root) + startingWithPath);
        }
    }

    private void addSnapshot(Search search, String directory) throws IOException {
        try {
            search.snapshots().add(new Snapshots.Stored(search.root(), directory, readManifest(directory)));
        } catch (CorruptFileException corrupt) {
            search.addProblem(String.valueOf(corrupt.getMessage()));
        }
    }

    /**
     * Searches a directory of a backup recursively.
     *
     * @param ancestors the real paths of the directories through which the search has reached this one
     */
    private void searchBackup(RealDisk backup, Search search, String directory, List<Path> ancestors)
            throws IOException {
        var realPath = backup.realPath(directory);
        if (ancestors.stream().anyMatch(ancestor -> ancestor.startsWith(realPath))) {
            search.addProblem(directory + " is a symbolic link to a directory above it; remove the link");
            return;
        } else if (!search.visited().add(realPath)) {
            return;
        }
        var names = disk.list(directory);
        if (names.contains(MANIFEST)) {
            addSnapshot(search, directory);
        } else if (containsSSTables(names)) {
            search.addProblem(
                    directory + " has SSTables, but their " + MANIFEST + " is missing; " + MISSING_FILE_REMEDY);
        } else if (ancestors.size() < MAX_DEPTH) {
            var path = Stream.concat(ancestors.stream(), Stream.of(realPath)).toList();
            for (var name : TableDirectories.subdirectories(disk, directory)) {
                if (mayHoldSnapshots(directory, name)) {
                    searchBackup(backup, search, child(directory, name), path);
                }
            }
        }
    }

    private static boolean containsSSTables(List<String> fileNames) {
        return fileNames.stream().anyMatch(name -> SSTableId.ofFile(name).isPresent());
    }

    /** Returns false for the subdirectories that a search skips: the live tables of a node, and {@code lost+found}. */
    private boolean mayHoldSnapshots(String directory, String name) throws IOException {
        boolean holdsLiveTables = name.equals(TableDirectories.ROOT) && disk.exists(child(directory, RealDisk.LOCK));
        return !holdsLiveTables && !name.equals("lost+found");
    }

    /** Returns the text that turns a path below the root into a path of the host. */
    private static String prefixOf(Optional<Path> root) {
        return root.map(path -> path.toAbsolutePath() + "/").orElse("");
    }

    /** Reads a whole SSTable of a snapshot and returns true. Throws if one of its files is missing or corrupt. */
    boolean verify(Snapshots.Stored snapshot, TableId table, long generation) throws IOException {
        var source = rootedAt(snapshot.root()).disk;
        var directory = directoryOf(snapshot.directory(), table);
        var prefix = prefixOf(snapshot.root());
        List<CorruptFileException> problems;
        try {
            problems = SSTableVerifier.verify(source, directory, new SSTableId(generation));
        } catch (IllegalArgumentException invalid) {
            var manifest = prefix + child(snapshot.directory(), MANIFEST);
            throw new IOException(manifest + " lists an invalid SSTable; use another copy of the snapshot", invalid);
        }
        if (problems.isEmpty()) {
            return true;
        }
        var corrupt = problems.get(0);
        var remedy = "replace the file with an intact copy, or move " + prefix + snapshot.directory()
                + " away to load only the snapshots of the other nodes";
        throw new IOException(
                prefix + corrupt.finding() + "; " + (source.exists(corrupt.path()) ? remedy : MISSING_FILE_REMEDY));
    }

    /**
     * Opens an SSTable of a snapshot, and marks the ranges in which the manifest lists it as an old copy (see
     * {@code Maintenance.SetAside}). The caller must release the reader.
     */
    public SSTableReader open(Snapshots.Stored snapshot, TableMetadata table, long generation, Partitioner partitioner)
            throws IOException {
        var directory = directoryOf(snapshot.directory(), table.id());
        var sstable = SSTableReader.open(
                rootedAt(snapshot.root()).disk, directory, new SSTableId(generation), table, partitioner);
        for (var files : snapshot.manifest().tables()) {
            if (!files.table().withoutIncarnation().equals(table.id().withoutIncarnation())) {
                continue;
            }
            for (var copy : files.oldCopies()) {
                if (copy.generation() == generation) {
                    sstable.setOldCopy(copy.ranges());
                }
            }
        }
        return sstable;
    }

    /** Deletes a snapshot, even an incomplete one. Returns false if there is no such directory. */
    boolean delete(String name) throws IOException {
        var directory = directoryOf(name);
        if (!disk.exists(directory)) {
            return false;
        }
        disk.delete(child(directory, MANIFEST));
        disk.syncDirectory(directory);
        TableDirectories.delete(disk, directory);
        return true;
    }

    /** Returns the names of all snapshots, including incomplete ones. */
    List<String> names() throws IOException {
        return TableDirectories.subdirectories(disk, ROOT);
    }

    /** Returns whether a snapshot has expired, or was left incomplete by a crash. */
    boolean isObsolete(String name, Instant now) throws IOException {
        return !exists(name)
                || readManifest(directoryOf(name))
                        .expiryTime()
                        .filter(now::isAfter)
                        .isPresent();
    }
}
